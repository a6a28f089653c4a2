package amqp

import (
	"encoding/binary"
	"fmt"
)

// frequent does m.Arguments(see) for the methods of which there is one for each message.
// Called on the concrete types, see does not escape, and so is not allocated.
func frequent(m Method, see func(name string, value any)) bool {
	switch m := m.(type) {
	case *BasicPublish:
		m.Arguments(see)
	case *BasicDeliver:
		m.Arguments(see)
	case *BasicAck:
		m.Arguments(see)
	default:
		return false
	}
	return true
}

// reader takes values from the front of b. After an error it gives zeros.
type reader struct {
	b    []byte
	bits uint8 // of those packed into one octet, the ones not read yet
	left int   // how many these are
	err  error
}

func (r *reader) fail(format string, args ...any) {
	if r.err == nil {
		r.err = Errorf(FrameError, format, args...)
	}
	r.b = nil
}

// bytes returns the next n, which stay where they are.
func (r *reader) bytes(n int) []byte {
	if n < 0 || n > len(r.b) {
		r.fail("%d bytes were to follow, and there are %d", uint32(n), len(r.b))
		return nil
	}
	b := r.b[:n]
	r.b = r.b[n:]
	return b
}

// part is a reader of the next n bytes alone; check takes its error over.
func (r *reader) part(n int) reader { return reader{b: r.bytes(n), err: r.err} }

func (r *reader) check(part *reader) {
	if part.err != nil {
		r.err, r.b = part.err, nil
	}
}

// has says whether n more bytes are there. The functions below take them without a
// further call: a message has dozens of such values.
func (r *reader) has(n int) bool {
	if len(r.b) < n {
		r.bytes(n)
		return false
	}
	return true
}

func (r *reader) uint8() (v uint8) {
	if r.has(1) {
		v, r.b = r.b[0], r.b[1:]
	}
	return v
}

func (r *reader) uint16() (v uint16) {
	if r.has(2) {
		v, r.b = binary.BigEndian.Uint16(r.b), r.b[2:]
	}
	return v
}

func (r *reader) uint32() (v uint32) {
	if r.has(4) {
		v, r.b = binary.BigEndian.Uint32(r.b), r.b[4:]
	}
	return v
}

func (r *reader) uint64() (v uint64) {
	if r.has(8) {
		v, r.b = binary.BigEndian.Uint64(r.b), r.b[8:]
	}
	return v
}

// end looks whether all of a method was read.
func (r *reader) end(m Method) {
	if len(r.b) > 0 {
		r.fail("%d bytes follow the arguments of %v", len(r.b), m.ID())
	}
}

func (r *reader) shortString() string { return string(r.bytes(int(r.uint8()))) }

// argument reads what Arguments shows. A string that is there already is kept, so
// that a method which is read again and again needs no memory for it.
func (r *reader) argument(_ string, value any) {
	if bit, ok := value.(*bool); ok {
		if r.left == 0 {
			r.bits, r.left = r.uint8(), 8
		}
		if bit != nil {
			*bit = r.bits&1 != 0
		}
		r.bits >>= 1
		r.left--
		return
	}
	r.left = 0
	switch v := value.(type) {
	case *uint8:
		*v = r.uint8()
	case *uint16:
		if n := r.uint16(); v != nil {
			*v = n
		}
	case *uint32:
		*v = r.uint32()
	case *uint64:
		*v = r.uint64()
	case *Time:
		*v = Time(r.uint64())
	case *string:
		if b := r.bytes(int(r.uint8())); v != nil && string(b) != *v {
			*v = string(b)
		}
	case *LongString:
		if b := r.bytes(int(r.uint32())); v != nil {
			*v = LongString(b)
		}
	case *Table:
		*v = r.table(1)
	default:
		panic(fmt.Sprintf("amqp: an argument of the type %T", value))
	}
}

// writer appends values to b.
type writer struct {
	b    []byte
	bits int // how many are in the last octet
}

func (w *writer) method(m Method) {
	if !frequent(m, w.argument) {
		other := *w
		m.Arguments(other.argument)
		*w = other
	}
}

// argument writes what Arguments shows.
func (w *writer) argument(_ string, value any) {
	if bit, ok := value.(*bool); ok {
		if w.bits == 0 || w.bits == 8 {
			w.b, w.bits = append(w.b, 0), 0
		}
		if bit != nil && *bit {
			w.b[len(w.b)-1] |= 1 << w.bits
		}
		w.bits++
		return
	}
	w.bits = 0
	order := binary.BigEndian
	switch v := value.(type) {
	case *uint8:
		w.b = append(w.b, *v)
	case *uint16:
		if v == nil {
			v = new(uint16)
		}
		w.b = order.AppendUint16(w.b, *v)
	case *uint32:
		w.b = order.AppendUint32(w.b, *v)
	case *uint64:
		w.b = order.AppendUint64(w.b, *v)
	case *Time:
		w.b = order.AppendUint64(w.b, uint64(*v))
	case *string:
		if v == nil {
			v = new(string)
		}
		w.b = appendShort(w.b, *v)
	case *LongString:
		if v == nil {
			v = new(LongString)
		}
		w.b = appendLong(w.b, *v)
	case *Table:
		w.b = appendTable(w.b, *v)
	default:
		panic(fmt.Sprintf("amqp: an argument of the type %T", value))
	}
}
