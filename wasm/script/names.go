package script

import (
	"math/big"
	"reflect"

	"github.com/dop251/goja"
)

// limitWithNames is the replacer for JSON.stringify(value, names). That takes either names or
// a replacer, and only a replacer can limit it. So it gets each object as a proxy that has just those fields.
func (r *Realm) limitWithNames(list *goja.Object) native {
	names, field := r.namesIn(list), r.descriptor(goja.Undefined())
	traps := r.vm.CreateObject(nil)
	r.define(traps, "ownKeys", func(goja.FunctionCall) goja.Value { return names })
	r.define(traps, "getOwnPropertyDescriptor", func(goja.FunctionCall) goja.Value { return field })
	r.define(traps, "get", func(c goja.FunctionCall) goja.Value {
		return r.fields.get(c.Argument(0).(*goja.Object).Prototype(), c.Argument(1))
	})
	proxies := map[*goja.Object]*goja.Object{} // one for each, so that circles are found; only looked up
	return func(c goja.FunctionCall) goja.Value {
		if goja.IsUndefined(c.Argument(1)) { // a name that an object lacks costs no letters
			return c.Argument(1)
		}
		if object, is := c.Argument(1).(*goja.Object); is && writtenByFields(object) {
			if proxies[object] == nil {
				// The target is an empty heir: a proxy must not hide the fields of a frozen one.
				proxy, err := r.vm.New(r.proxy, r.vm.CreateObject(object), traps)
				must(err)
				proxies[object] = proxy
			}
			c.Arguments[1] = proxies[object]
		}
		return r.limit(c)
	}
}

// namesIn lists the texts and numbers of a list, as texts, each once.
func (r *Realm) namesIn(list *goja.Object) *goja.Object {
	var names []any
	seen := r.vm.CreateObject(nil)
	if r.sizeOf(list) > maxSize {
		list = r.compacted(list)
	}
	for i := range r.sizeOf(list) {
		name := list.GetIdx(i)
		if box, is := name.(*goja.Object); goja.IsNumber(name) || is && (box.ClassName() == "Number" || box.ClassName() == "String") {
			name = r.vm.ToValue(name.String())
		}
		if goja.IsString(name) && goja.IsUndefined(r.fields.get(seen, name)) {
			r.setOwn(seen, name, name)
			names = append(names, name)
		}
	}
	return r.vm.NewArray(names...)
}

// writtenByFields reports whether JSON has an object as {...}.
func writtenByFields(object *goja.Object) bool {
	switch object.ClassName() {
	case "Array", "Number", "String", "Boolean", "RawJSON":
		return false
	}
	_, function := goja.AssertFunction(object)
	return !function && object.ExportType() != reflect.TypeFor[*big.Int]()
}
