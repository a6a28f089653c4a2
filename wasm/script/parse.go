package script

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/dop251/goja"
)

// replaceParse gives the code a JSON.parse with the values and errors of goja's. That one loses halves of
// surrogate pairs, throws at a reviver of null, and recurses without a limit: an overflow of the stack ends the program.
func (r *Realm) replaceParse() {
	owner, syntaxError := r.vm.Get("JSON").(*goja.Object), r.vm.Get("SyntaxError")
	call := owner.Get("parse").(*goja.Object).Get("call").Export().(native) // a goja.Callable may run promises' jobs too early
	r.define(owner, "parse", func(c goja.FunctionCall) goja.Value {
		text := c.Argument(0).ToString()
		if _, is := text.(*goja.Symbol); is {
			panic(r.vm.NewTypeError("Cannot convert a Symbol value to a string"))
		}
		source, is := text.(goja.String)
		if !is { // ToString leaves numbers and their like as they are
			source = r.vm.ToValue(text.String()).(goja.String)
		}
		value, wrong := r.decode(source)
		if wrong != "" {
			thrown, err := r.vm.New(syntaxError, r.vm.ToValue(wrong))
			must(err)
			panic(thrown)
		}
		if _, is := goja.AssertFunction(c.Argument(1)); is {
			reviver := func(thisAndArgs ...goja.Value) goja.Value {
				return call(goja.FunctionCall{This: c.Argument(1), Arguments: thisAndArgs})
			}
			return r.revive(reviver, r.objectOf([]any{"", value}), r.vm.ToValue(""), 0)
		}
		return value
	})
}

// decode returns a text's value, or what is wrong with it.
func (r *Realm) decode(source goja.String) (value goja.Value, wrong string) {
	text := source.String()
	halves, afterString := mayHaveHalves(text), 0
	in := json.NewDecoder(strings.NewReader(text))
	in.UseNumber()
	parts := make([]any, 0, 16) // of all lists and objects that are open
	open := make([]int, 0, 8)   // where each one's parts begin
	for len(open) > 0 || len(parts) == 0 {
		token, err := in.Token()
		if errors.Is(err, io.EOF) {
			return nil, "Unexpected end of JSON input (EOF)"
		} else if err != nil {
			return nil, err.Error()
		}
		switch t := token.(type) {
		case string:
			if halves {
				token, afterString = nextString(source, afterString)
			}
		case json.Number:
			token, _ = t.Float64() // one that is too large is infinite
		case json.Delim:
			if t == '[' || t == '{' {
				open = append(open, len(parts))
				continue
			}
			from := open[len(open)-1]
			if t == ']' {
				token = r.vm.NewArray(parts[from:]...)
			} else {
				token = r.objectOf(parts[from:])
			}
			parts, open = parts[:from], open[:len(open)-1]
		}
		parts = append(parts, token)
	}
	if token, err := in.Token(); err != io.EOF {
		return nil, fmt.Sprintf("Unexpected token at the end: %v", token)
	}
	return r.vm.ToValue(parts[0]), ""
}

// objectOf makes an object of names and values in turn.
func (r *Realm) objectOf(parts []any) *goja.Object {
	object := r.vm.NewObject()
	for i := 0; i < len(parts); i += 2 {
		r.setOwn(object, r.vm.ToValue(parts[i]), r.vm.ToValue(parts[i+1]))
	}
	return object
}

// revive hands a field to the reviver, after all that is in it.
func (r *Realm) revive(reviver func(...goja.Value) goja.Value, owner *goja.Object, name goja.Value, depth int) goja.Value {
	if depth > maxTicks { // each level will cost one
		r.abort(&Mistake{r.Line(), ErrEndless.Text})
	}
	relieveStack(depth)
	value := r.fields.get(owner, name)
	if object, is := value.(*goja.Object); is {
		visit := func(name goja.Value) {
			if v := r.revive(reviver, object, name, depth+1); goja.IsUndefined(v) {
				r.fields.remove(object, name)
			} else {
				r.setOwn(object, name, v)
			}
		}
		if object.ClassName() == "Array" {
			for i := range r.sizeOf(object) {
				visit(r.vm.ToValue(strconv.FormatInt(i, 10)))
			}
		} else {
			names := r.fields.keys(object).(*goja.Object)
			for i := range r.sizeOf(names) {
				visit(names.GetIdx(i))
			}
		}
	}
	return reviver(owner, name, value)
}
