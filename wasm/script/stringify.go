package script

import (
	"slices"
	"strconv"

	"github.com/dop251/goja"
)

// What nearly all messages are made of is written here, several times faster than by
// JSON.stringify, and with the same bytes. Each value of another kind is left to that.

// maxWriteDepth also is where a circle is left to JSON.stringify, which knows what to say.
const maxWriteDepth = 20

// write is a value as JSON; nil: it has none, as undefined.
func (r *Realm) write(v goja.Value) []byte {
	if text := r.appendValue(make([]byte, 0, 96), "", v, 0); len(text) > 0 {
		return text
	}
	return nil
}

// writeWith is the same for a body with one field more. keys are its plainKeys: most bodies
// need not be copied.
func (r *Realm) writeWith(body goja.Value, keys []string, name string, value goja.Value) []byte {
	if keys == nil || slices.Contains(keys, name) {
		return r.write(mustCall(r.withField, body, r.vm.ToValue(name), value))
	}
	text := r.appendFields(make([]byte, 0, 96), body.(*goja.Object), keys, 0)
	return append(r.appendField(text, name, value, 0), '}')
}

// plainKeys are the names in an object like {}, if all have plain letters; nil: it is another
// value, or has none.
func (r *Realm) plainKeys(v goja.Value) []string {
	object, is := v.(*goja.Object)
	if !is || object.Prototype() != r.plain || object.ClassName() != "Object" || object.Get("toJSON") != nil {
		return nil
	}
	keys := object.Keys()
	if slices.ContainsFunc(keys, func(name string) bool { return plainLetters(name) < len(name) }) {
		return nil
	}
	return keys
}

// appendValue appends nothing for what JSON leaves out. name is what a toJSON is told.
func (r *Realm) appendValue(text []byte, name string, v goja.Value, depth int) []byte {
	switch v := v.(type) {
	case nil, *goja.Symbol: // nil: a hole in a list
		return text
	case goja.String:
		if s := v.String(); plainLetters(s) == len(s) {
			return append(append(append(text, '"'), s...), '"')
		}
	case *goja.Object:
		if depth > maxWriteDepth {
			break
		}
		if v.ClassName() == "Array" && v.Get("toJSON") == nil {
			return r.appendList(text, v, depth)
		}
		if keys := r.plainKeys(v); keys != nil {
			return append(r.appendFields(text, v, keys, depth), '}')
		}
	default:
		if goja.IsUndefined(v) {
			return text
		}
		if goja.IsNaN(v) || goja.IsInfinity(v) {
			return append(text, "null"...)
		}
		if !goja.IsBigInt(v) {
			return append(text, v.String()...) // a number, true, false or null
		}
	}
	holder := r.vm.CreateObject(nil)
	must(holder.Set(name, v))
	field := mustCall(r.stringify, holder).String()
	if field == "{}" {
		return text
	}
	return append(text, field[len(`{"":`)+len(name):len(field)-1]...)
}

func (r *Realm) appendList(text []byte, list *goja.Object, depth int) []byte {
	length := list.Get("length").ToInteger()
	if length > maxSize {
		r.spent.work += maxWork // so post stops the code, and sends nothing
		length = 0
	}
	text = append(text, '[')
	for i := range length {
		if i > 0 {
			text = append(text, ',')
		}
		before := len(text)
		if text = r.appendValue(text, strconv.FormatInt(i, 10), list.GetIdx(i), depth+1); len(text) == before {
			text = append(text, "null"...)
		}
	}
	return append(text, ']')
}

// appendFields leaves the object open.
func (r *Realm) appendFields(text []byte, object *goja.Object, keys []string, depth int) []byte {
	text = append(text, '{')
	for _, name := range keys {
		text = r.appendField(text, name, object.Get(name), depth)
	}
	return text
}

func (r *Realm) appendField(text []byte, name string, v goja.Value, depth int) []byte {
	before := len(text)
	if text[before-1] != '{' {
		text = append(text, ',')
	}
	text = append(append(append(text, '"'), name...), `":`...)
	named := len(text)
	if text = r.appendValue(text, name, v, depth+1); len(text) == named {
		return text[:before]
	}
	return text
}
