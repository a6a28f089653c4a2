package script

import (
	"strconv"
	"strings"

	"github.com/dop251/goja"
)

// A text of JavaScript may hold half a surrogate pair, as after slice. In a string of Go's,
// that becomes U+FFFD. What is here reads texts and reaches fields without such strings.

// mayHaveHalves reports whether a JSON text may have a half, escaped or not.
func mayHaveHalves(text string) bool {
	return strings.Contains(text, `\u`) || strings.Contains(text, "\ufffd")
}

// nextString reads the first string of a JSON text from an index on, which has to be valid.
func nextString(text goja.String, at int) (value goja.String, end int) {
	for text.CharAt(at) != '"' {
		at++
	}
	var units []uint16
	for at++; text.CharAt(at) != '"'; at++ {
		unit := text.CharAt(at)
		if unit == '\\' {
			at++
			if i := strings.IndexByte(`"\/bfnrt`, byte(text.CharAt(at))); i >= 0 {
				unit = uint16("\"\\/\b\f\n\r\t"[i])
			} else {
				code, _ := strconv.ParseUint(text.Substring(at+1, at+5).String(), 16, 16)
				unit, at = uint16(code), at+4
			}
		}
		units = append(units, unit)
	}
	return goja.StringFromUTF16(units), at + 1
}

// fields has Object.keys and functions of Reflect, as they were before any code ran.
type fields struct {
	keys, get, define, remove func(...goja.Value) goja.Value
}

func fieldsOf(vm *goja.Runtime) fields {
	builtin := func(owner, name string) func(...goja.Value) goja.Value {
		f := vm.Get(owner).(*goja.Object).Get(name).Export().(native)
		return func(args ...goja.Value) goja.Value {
			if v := f(goja.FunctionCall{Arguments: args}); v != nil {
				return v
			}
			return goja.Undefined()
		}
	}
	return fields{builtin("Object", "keys"), builtin("Reflect", "get"), builtin("Reflect", "defineProperty"), builtin("Reflect", "deleteProperty")}
}

// setOwn calls no setter, and does nothing to an object that is frozen.
func (r *Realm) setOwn(object *goja.Object, name, v goja.Value) {
	if s := name.String(); plainLetters(s) == len(s) { // this way is faster
		_ = object.DefineDataProperty(s, v, goja.FLAG_TRUE, goja.FLAG_TRUE, goja.FLAG_TRUE)
	} else {
		r.fields.define(object, name, r.descriptor(v))
	}
}

// descriptor describes an ordinary field.
func (r *Realm) descriptor(v goja.Value) *goja.Object {
	d := r.vm.CreateObject(nil)
	must(d.Set("value", v))
	for _, flag := range []string{"writable", "enumerable", "configurable"} {
		must(d.Set(flag, true))
	}
	return d
}
