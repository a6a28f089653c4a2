package thrift

import "grapevine/protocols/thrift/wire"

// Kind is the kind of an Event.
type Kind uint8

// The kinds.
const (
	// Returned: a call is over (client). Err says whether there is a result to Read.
	Returned Kind = iota + 1
	// Called: a call came in (server). Read gives its arguments; Reply or Fail ends it.
	Called
	// Ended is the last event: the connection is of no use any more, and is to be
	// closed when all Output is sent. Err says why; nil: in good order.
	Ended
)

// String names the kind in lower case.
func (k Kind) String() string { return [...]string{"", "returned", "called", "ended"}[k] }

// Event is something that happened.
type Event struct {
	Kind   Kind
	Method string
	Seq    int32 // of the call
	Answer int32 // client: the sequence ID that the answer had
	Oneway bool  // server: nobody waits for an answer
	// Err is, of a call: an *ApplicationError that the server sent or that was found
	// here, ErrTimeout, ErrLost, or what was wrong with the answer.
	Err   error
	Bytes int    // of the message, with all that the transport puts around it
	Info  []Info // what the header transport brought beside it

	value *value
}

// Struct is what the generated structs are. Read's errors are r.Err().
type Struct interface {
	Write(w wire.Writer)
	Read(r wire.Reader)
}

// value is the struct of the message that was read last.
type value struct {
	reader wire.Reader
	body   []byte // the whole message
	read   bool   // the struct was read before
}

// Read reads the result, or the arguments; where there are none, it returns Err. It
// can do so until the next call of a method of the machine.
func (e *Event) Read(into Struct) error {
	v := e.value
	if v == nil || e.Err != nil {
		return e.Err
	}
	if v.read {
		v.reader.Reset(v.body)
		v.reader.Message()
	}
	v.read = true
	into.Read(v.reader)
	v.reader.End()
	return v.reader.Err()
}
