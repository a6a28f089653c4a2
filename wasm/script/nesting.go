package script

import (
	"fmt"
	"runtime"
	"strings"

	"github.com/dop251/goja"
)

// Some of goja's functions recurse on Go's stack alone, where maxCallDepth does not see it:
// yield*, chained iterators, and those that go into nested data.

const (
	maxNesting    = 10_000
	levelsInStack = 50 // see relieveStack
)

func tooDeep(line, limit int) *Mistake {
	return &Mistake{line, fmt.Sprintf("functions call one another more than %d deep", limit)}
}

// relieveStack empties the stack of WebAssembly at some depths. In a browser it is much
// smaller than Go's, and the program ends if it overflows.
func relieveStack(depth int) {
	if runtime.GOARCH == "wasm" && depth%levelsInStack == levelsInStack-1 {
		runtime.Gosched()
	}
}

// abort ends the call at once. An interrupt alone waits until JavaScript runs again.
func (r *Realm) abort(why *Mistake) {
	r.vm.Interrupt(why)
	mustCall(r.brief)
}

var recursing = goja.MustCompile("", `({
	generators: Object.getPrototypeOf(function* () {}).prototype, iterators: Object.getPrototypeOf([].values().drop(0)),
	arrays: Array.prototype, errors: Error.prototype, JSON })`, true)

// limitNesting replaces those functions with ones that can be stopped.
func (r *Realm) limitNesting() {
	owners, err := r.vm.RunProgram(recursing)
	must(err)
	wrap := func(kind, names string, call func(native, goja.FunctionCall) goja.Value) {
		owner := owners.(*goja.Object).Get(kind).(*goja.Object)
		for name := range strings.FieldsSeq(names) {
			f := owner.Get(name).Export().(native)
			r.define(owner, name, func(c goja.FunctionCall) goja.Value { return call(f, c) })
		}
	}
	wrap("generators", "next return throw", r.nest)
	wrap("arrays", "toLocaleString", r.nest)
	wrap("arrays", "join", r.join)
	wrap("arrays", "flat", r.flat)
	wrap("errors", "toString", r.nest)
	wrap("iterators", "next return", r.nest)
	r.limiter = r.vm.ToValue(r.limit)
	wrap("JSON", "stringify", r.limitedStringify)
}

// native is a function of JavaScript that is written in Go.
type native = func(goja.FunctionCall) goja.Value

// descend ends the call if it may not go on at that depth.
func (r *Realm) descend(depth int) {
	if depth > maxNesting {
		r.abort(tooDeep(r.Line(), maxNesting))
	}
	if depth > maxCallDepth {
		r.spent.work += itemCopied // each item of a generator passes all levels above it
	}
	if depth > 0 && r.spent.work > r.maxWork {
		r.abort(&Mistake{r.Line(), ErrTooMuch.Text})
	}
	relieveStack(depth)
}

// nest calls f one level deeper.
func (r *Realm) nest(f native, c goja.FunctionCall) goja.Value {
	r.descend(r.nesting)
	r.nesting++
	value, thrown := attempt(f, c)
	r.nesting--
	if thrown != nil {
		panic(thrown) // goja panics again within its deferred calls, which alone takes quadratic time
	}
	return value
}

func attempt(f native, c goja.FunctionCall) (value goja.Value, thrown any) {
	defer func() { thrown = recover() }()
	return f(c), nil
}

// join is list.join(separator). It stops at once if the separators alone are too many letters.
func (r *Realm) join(original native, c goja.FunctionCall) goja.Value {
	if list, is := c.This.(*goja.Object); is && list.ClassName() == "Array" && r.sizeOf(list)-1 > maxSize {
		if c.Argument(0).String() != "" {
			r.abort(&Mistake{r.Line(), ErrTooMuch.Text})
		}
		c.This = r.compacted(list)
	}
	return r.nest(original, c)
}

// compacted is a list's own items without its holes: one large index makes billions of them.
func (r *Realm) compacted(list *goja.Object) *goja.Object {
	var items []any
	for _, name := range list.GetOwnPropertyNames() {
		if name == "length" { // the indexes come before it
			break
		}
		items = append(items, list.Get(name))
	}
	return r.vm.NewArray(items...)
}

// flat is list.flat(levels). Other uses, as on a subclass, are left to goja's.
func (r *Realm) flat(original native, c goja.FunctionCall) goja.Value {
	list, is := c.This.(*goja.Object)
	if !is || list.Prototype() != r.vm.NewArray().Prototype() {
		return original(c)
	}
	levels := int64(1)
	if !goja.IsUndefined(c.Argument(0)) {
		levels = c.Argument(0).ToInteger()
	}
	var items []any
	var passed int64
	limited := goja.IsNumber(c.Argument(0)) // released programs may pass any number of holes in flat()
	var walk func(list *goja.Object, depth int)
	walk = func(list *goja.Object, depth int) {
		r.descend(depth)
		length := list.Get("length").ToInteger()
		if length > maxSize && list.ClassName() == "Array" {
			list = r.compacted(list)
			length = r.sizeOf(list)
		}
		if passed += length; len(items) > maxSize || limited && passed*searching.item > maxWork {
			r.abort(&Mistake{r.Line(), ErrTooMuch.Text})
		}
		for i := range length {
			item := list.GetIdx(i)
			if inner, is := item.(*goja.Object); is && int64(depth) < levels && inner.ClassName() == "Array" {
				walk(inner, depth+1)
			} else if item != nil {
				items = append(items, item)
			}
		}
	}
	walk(list, 0)
	return r.vm.NewArray(items...)
}

// limitedStringify is the code's own JSON.stringify, with the limiter after its replacer.
func (r *Realm) limitedStringify(original native, c goja.FunctionCall) goja.Value {
	if _, is := c.Argument(0).(*goja.Object); !is && len(c.Arguments) == 1 {
		return original(c)
	}
	replacer := r.limiter
	if list, is := c.Argument(1).(*goja.Object); is && list.ClassName() == "Array" {
		return original(c) // it takes either names or a replacer
	}
	if _, is := goja.AssertFunction(c.Argument(1)); is {
		replace, is := c.Argument(1).Export().(native)
		if !is {
			return original(c)
		}
		replacer = r.vm.ToValue(func(c goja.FunctionCall) goja.Value {
			c.Arguments = []goja.Value{c.Argument(0), replace(c)}
			return r.limit(c)
		})
	}
	c.Arguments = []goja.Value{c.Argument(0), replacer, c.Argument(2)}
	return r.withLimit(func() goja.Value { return r.nest(original, c) })
}
