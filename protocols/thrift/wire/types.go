package wire

import (
	"errors"
	"fmt"
)

// Protocol is a way to write values as bytes.
type Protocol uint8

// The protocols. Binary and OldBinary read alike: they differ in how a message
// that they write begins.
const (
	Binary    Protocol = iota // a message begins with its version ("strict")
	OldBinary                 // it begins with the length of its name
	Compact
	JSON
)

// String names the protocol as Thrift's own programs do.
func (p Protocol) String() string {
	return [...]string{"binary", "old binary", "compact", "json"}[p]
}

// Type is the type of a value, as the binary protocol numbers it.
type Type uint8

// The types. Stop is the end of a struct; a binary is a String.
const (
	Stop   Type = 0
	Bool   Type = 2
	I8     Type = 3
	Double Type = 4
	I16    Type = 6
	I32    Type = 8
	I64    Type = 10
	String Type = 11
	Struct Type = 12
	Map    Type = 13
	Set    Type = 14
	List   Type = 15
	UUID   Type = 16
)

// String names the type as interface descriptions do.
func (t Type) String() string {
	switch t {
	case Stop:
		return "stop"
	case Bool:
		return "bool"
	case I8:
		return "i8"
	case Double:
		return "double"
	case I16:
		return "i16"
	case I32:
		return "i32"
	case I64:
		return "i64"
	case String:
		return "string"
	case Struct:
		return "struct"
	case Map:
		return "map"
	case Set:
		return "set"
	case List:
		return "list"
	case UUID:
		return "uuid"
	}
	return fmt.Sprintf("type %d", uint8(t))
}

// Bits is a double by its bits (IEEE 754), as math.Float64bits gives them.
type Bits uint64

// MessageType says what a message is.
type MessageType uint8

// The types of messages.
const (
	Call MessageType = iota + 1
	Reply
	Exception // the answer to a call that could not be answered
	Oneway    // a call that is never answered
)

// String names the type in lower case.
func (t MessageType) String() string {
	if t < Call || t > Oneway {
		return fmt.Sprintf("message type %d", uint8(t))
	}
	return [...]string{"call", "reply", "exception", "oneway"}[t-1]
}

// Message is what a message begins with. A struct follows: the arguments, the
// result, or the exception.
type Message struct {
	Name string // of the function
	Type MessageType
	Seq  int32 // the client's number for the call; the answer repeats it
}

// ErrShort says that the bytes end before the value does.
var ErrShort = errors.New("thrift: the bytes end before the message does")

// A Fault is what is wrong with bytes that were written by somebody else.
type Fault struct {
	Offset int
	Text   string
}

func (f *Fault) Error() string { return fmt.Sprintf("thrift: byte %d: %s", f.Offset, f.Text) }

// Writer writes values behind one another. It takes what it is given: that a
// struct's values come in order is its caller's duty.
type Writer interface {
	// Message begins a message, and End ends it.
	Message(m Message)
	// Struct begins a struct. Field comes before each value in it, Stop ends it.
	Struct()
	Field(id int16, t Type)
	Stop()
	// List, Set and Map say how many elements follow, and of what type; a map's
	// are key, value, key, value. End ends each of them.
	List(of Type, n int)
	Set(of Type, n int)
	Map(key, value Type, n int)
	End()

	Bool(v bool)
	I8(v int8)
	I16(v int16)
	I32(v int32)
	I64(v int64)
	Double(v Bits)
	String(v string)
	Binary(v []byte)
	UUID(v [16]byte)

	// Bytes returns all that was written.
	Bytes() []byte
	// Reset makes the writer a new one that appends to b.
	Reset(b []byte)
}

// NewWriter returns a writer that appends to b.
func NewWriter(p Protocol, b []byte) Writer {
	switch p {
	case Compact:
		return &compactWriter{b: b}
	case JSON:
		return &jsonWriter{b: b}
	}
	return &binaryWriter{b: b, old: p == OldBinary}
}

// Reader reads values in the order in which they were written.
type Reader interface {
	Message() Message
	Struct()
	// Field returns the next field's number and type; Stop at the struct's end,
	// and after an error.
	Field() (id int16, t Type)
	List() (of Type, n int)
	Set() (of Type, n int)
	Map() (key, value Type, n int)
	End()

	Bool() bool
	I8() int8
	I16() int16
	I32() int32
	I64() int64
	Double() Bits
	String() string
	// Binary returns bytes that are the caller's to keep.
	Binary() []byte
	UUID() [16]byte

	// Err returns the first error: ErrShort, or a *Fault.
	Err() error
	// Offset is how many bytes were read.
	Offset() int
	// Fail makes an error of what the caller found wrong with a value.
	Fail(format string, args ...any)
	// Reset makes the reader a new one of b.
	Reset(b []byte)
}

// NewReader returns a reader of b. It takes any bytes.
func NewReader(p Protocol, b []byte) Reader {
	switch p {
	case Compact:
		return &compactReader{source: source{b: b}}
	case JSON:
		return &jsonReader{source: source{b: b}}
	}
	return &binaryReader{source{b: b}}
}

// MaxDepth is how deep structs and containers may lie in one another.
const MaxDepth = 64

// Skip passes over a value.
func Skip(r Reader, t Type) { skip(r, t, MaxDepth) }

func skip(r Reader, t Type, depth int) {
	if depth == 0 {
		r.Fail("values lie in one another more than %d deep", MaxDepth)
	}
	if r.Err() != nil {
		return
	}
	switch t {
	case Bool:
		r.Bool()
	case I8:
		r.I8()
	case I16:
		r.I16()
	case I32:
		r.I32()
	case I64:
		r.I64()
	case Double:
		r.Double()
	case String:
		if quick, ok := r.(resumable); ok {
			quick.passText()
		} else {
			_ = r.String()
		}
	case UUID:
		r.UUID()
	case Struct:
		r.Struct()
		for _, t := r.Field(); t != Stop; _, t = r.Field() {
			skip(r, t, depth-1)
		}
	case List, Set:
		read := r.List
		if t == Set {
			read = r.Set
		}
		of, n := read()
		for i := 0; i < n && r.Err() == nil; i++ {
			skip(r, of, depth-1)
		}
		r.End()
	case Map:
		key, value, n := r.Map()
		for i := 0; i < n && r.Err() == nil; i++ {
			skip(r, key, depth-1)
			skip(r, value, depth-1)
		}
		r.End()
	default:
		r.Fail("%s is the type of no value", t)
	}
}

// source is the bytes that a reader goes through.
type source struct {
	b    []byte
	at   int
	err  error
	name string // of the message read last: who hears the same one again needs no new string

	// Of a Finder: what a message may have, and the place to come back to.
	most, marked int
}

func (s *source) Reset(b []byte) { s.b, s.at, s.err = b, 0, nil }

// called returns a message's name.
func (s *source) called(name []byte) string {
	if s.name != string(name) {
		s.name = string(name)
	}
	return s.name
}

func (s *source) Err() error  { return s.err }
func (s *source) Offset() int { return s.at }

func (s *source) Fail(format string, args ...any) {
	if s.err == nil {
		s.err = &Fault{s.at, fmt.Sprintf(format, args...)}
	}
}

// take returns the next n bytes, or nil.
func (s *source) take(n int) []byte {
	if s.err != nil {
		return nil
	}
	if s.exceeds(int64(n)) {
		return nil
	}
	s.at += n
	return s.b[s.at-n : s.at : s.at]
}

// exceeds makes it an error if n more bytes are not there, or too many for a message.
func (s *source) exceeds(n int64) bool {
	switch {
	case s.most > 0 && int64(s.at)+n > int64(s.most):
		s.Fail("%d more bytes are announced; a message may have %d", n, s.most)
	case n > int64(len(s.b)-s.at):
		s.err = ErrShort
	}
	return s.err != nil
}

// byte returns the next byte, or 0.
func (s *source) byte() byte {
	if b := s.take(1); b != nil {
		return b[0]
	}
	return 0
}

// count checks how many elements are announced: each takes a byte at least.
func (s *source) count(n int64) int {
	switch {
	case s.err != nil:
		return 0
	case n < 0:
		s.Fail("%d elements: expected none or more", n)
		return 0
	case s.exceeds(n):
		return 0
	}
	return int(n)
}
