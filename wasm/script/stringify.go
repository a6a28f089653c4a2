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
	return r.appendOther(text, name, v)
}

// appendOther leaves a value to JSON.stringify.
func (r *Realm) appendOther(text []byte, name string, v goja.Value) []byte {
	holder := r.vm.CreateObject(nil)
	must(holder.Set(name, v))
	replacer := goja.Undefined()
	if _, is := v.(*goja.Object); is {
		replacer = r.limiter
	}
	field := r.withLimit(func() goja.Value { return mustCall(r.stringify, holder, replacer) }).String()
	if field == "{}" {
		return text
	}
	return append(text, field[len(`{"":`)+len(name):len(field)-1]...)
}

// affords reports whether one call may send so many letters. If not, it uses the call's
// work up: the rest of the value is skipped, and post stops the code and sends nothing.
func (r *Realm) affords(letters int64) bool {
	if max(r.spent.work, letters*spelling.letter) <= r.maxWork {
		return true
	}
	r.spent.work = maxWork + 1
	return false
}

// JSON.stringify compares each object with all its parents, to find circles. So many count as a letter.
const parentsInLetter = 16

// writing is how far one call of JSON.stringify has come.
type writing struct {
	letters int64 // an estimate
	parents []goja.Value
}

// withLimit calls JSON.stringify with a count of its own: a toJSON may call it again.
func (r *Realm) withLimit(stringify func() goja.Value) goja.Value {
	defer func(outer writing) { r.writing = outer }(r.writing)
	r.writing = writing{}
	return stringify()
}

// limit is a replacer for JSON.stringify, which cannot be stopped in another way.
// It ends the call once the letters are too many.
func (r *Realm) limit(c goja.FunctionCall) goja.Value {
	w := &r.writing
	if c.This.(*goja.Object).ClassName() != "Array" {
		w.letters += int64(len(c.Argument(0).String()) + len(`"":`))
	}
	switch v := c.Argument(1).(type) {
	case goja.String:
		w.letters += int64(v.Length())
	case *goja.Object:
		for len(w.parents) > 0 && w.parents[len(w.parents)-1] != c.This {
			w.parents = w.parents[:len(w.parents)-1]
		}
		w.letters += int64(len(w.parents) / parentsInLetter)
		r.descend(len(w.parents))
		w.parents = append(w.parents, v)
		if v.ClassName() == "Array" {
			w.letters += r.lengthToWrite(v) * int64(len("0,"))
		}
	}
	if !r.affords(w.letters) {
		r.abort(&Mistake{r.Line(), ErrTooMuch.Text})
	}
	return c.Argument(1)
}

// lengthToWrite is a list's length. One beyond maxSize uses the work up.
func (r *Realm) lengthToWrite(list *goja.Object) int64 {
	length := list.Get("length").ToInteger()
	if length > maxSize {
		r.spent.work = maxWork + 1
	}
	return length
}

func (r *Realm) appendList(text []byte, list *goja.Object, depth int) []byte {
	text = append(text, '[')
	for i := range r.lengthToWrite(list) {
		if !r.affords(int64(len(text))) {
			break
		}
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
		if !r.affords(int64(len(text))) {
			break
		}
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
