package stub

import (
	"errors"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/wire"
)

// Arguments are those of one call: the fields of a struct that has no name.
type Arguments func(f *Fields)

// Fields names them to f.
func (a Arguments) Fields(f *Fields) { a(f) }

// Write writes them.
func (a Arguments) Write(w wire.Writer) { Write(w, a) }

// Read reads them.
func (a Arguments) Read(r wire.Reader) { Read(r, a) }

// result is what a call returns or throws: a struct of which one field is there.
type result struct {
	success func(f *Fields) // nil: void
	came    bool            // a success was read
	throws  []Exception
	thrown  error
}

func (r *result) Fields(f *Fields) {
	if r.success != nil && r.thrown == nil {
		r.success(f)
		r.came = r.came || f.taken
	}
	for _, carry := range r.throws {
		carry(f, &r.thrown)
	}
}

func (r *result) Write(w wire.Writer)   { Write(w, r) }
func (r *result) Read(from wire.Reader) { Read(from, r) }

// Exception is one that a function is declared to throw. It writes err if that is of its
// type, or reads into err. It returns whether err was of its type; with a nil f that is all.
type Exception func(f *Fields, err *error) bool

// Throws is the exception T, as a field of the result.
func Throws[T any, P interface {
	*T
	Struct
	error
}](id int16, name string) Exception {
	return func(f *Fields, err *error) bool {
		var x P
		is := errors.As(*err, &x)
		if f != nil {
			t := (*T)(x)
			if Pointer(f, id, name, &t, StructOf[T, P]()); t != nil {
				*err = P(t)
			}
		}
		return is
	}
}

// Result returns what a call came to.
func Result[T any](e thrift.Event, k Kind[T], throws ...Exception) (success T, err error) {
	err = read(e, func(f *Fields) { Value(f, 0, "success", &success, k) }, throws)
	return success, err
}

// ResultStruct is the Result of a function that returns a struct.
func ResultStruct[T any](e thrift.Event, k Kind[T], throws ...Exception) (success *T, err error) {
	err = read(e, func(f *Fields) { Pointer(f, 0, "success", &success, k) }, throws)
	return success, err
}

// ResultVoid is the Result of a function that returns nothing.
func ResultVoid(e thrift.Event, throws ...Exception) error { return read(e, nil, throws) }

func read(e thrift.Event, success func(f *Fields), throws []Exception) error {
	if e.Err != nil {
		return e.Err
	}
	r := result{success: success, throws: throws}
	if err := e.Read(&r); err != nil {
		return err
	}
	if r.thrown == nil && success != nil && !r.came {
		return &thrift.ApplicationError{Code: thrift.MissingResult, Text: e.Method + " failed: unknown result"}
	}
	return r.thrown
}

// Function is one of a server's, ready for one call.
type Function struct {
	arguments Arguments
	call      func() error
	result    result
	oneway    bool
}

// Returns is a function that returns a value.
func Returns[T any](k Kind[T], call func() (T, error), throws ...Exception) *Function {
	var success T
	return &Function{
		call:   func() (err error) { success, err = call(); return err },
		result: result{success: func(f *Fields) { Value(f, 0, "success", &success, k) }, throws: throws},
	}
}

// ReturnsStruct is one that returns a struct.
func ReturnsStruct[T any](k Kind[T], call func() (*T, error), throws ...Exception) *Function {
	var success *T
	return &Function{
		call:   func() (err error) { success, err = call(); return err },
		result: result{success: func(f *Fields) { Pointer(f, 0, "success", &success, k) }, throws: throws},
	}
}

// ReturnsVoid is one that returns nothing.
func ReturnsVoid(call func() error, throws ...Exception) *Function {
	return &Function{call: call, result: result{throws: throws}}
}

// Oneway is one that nobody waits for.
func Oneway(call func() error) *Function { return &Function{call: call, oneway: true} }

// Takes says which arguments it has.
func (f *Function) Takes(a Arguments) *Function {
	f.arguments = a
	return f
}

// Process answers a call with what find finds for its method. What the function is
// declared to throw is part of the result; other errors are returned.
func Process(e *thrift.Event, find func(method string) *Function) (thrift.Struct, error) {
	_, method := thrift.Split(e.Method)
	f := find(method)
	if f == nil {
		return nil, &thrift.ApplicationError{Code: thrift.UnknownMethod, Text: "Unknown function " + method}
	}
	if err := e.Read(f.arguments); err != nil {
		return nil, &thrift.ApplicationError{Code: thrift.ProtocolError, Text: err.Error()}
	}
	err := f.call()
	if f.oneway { // also of a client that does not say so in its message, as thriftpy
		return nil, err
	}
	declared := err == nil
	for _, is := range f.result.throws {
		declared = declared || is(nil, &err)
	}
	if !declared {
		return nil, err
	}
	f.result.thrown = err
	return &f.result, nil
}
