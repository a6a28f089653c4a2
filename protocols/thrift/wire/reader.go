package wire

import (
	"errors"
	"fmt"
)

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

// ErrShort says that the bytes end before the value does.
var ErrShort = errors.New("thrift: the bytes end before the message does")

// A Fault is what is wrong with bytes that were written by somebody else.
type Fault struct {
	Offset int
	Text   string
}

func (f *Fault) Error() string { return fmt.Sprintf("thrift: byte %d: %s", f.Offset, f.Text) }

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
	name string // of the message read last: the same name again allocates nothing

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
