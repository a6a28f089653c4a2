package swim

import "encoding/binary"

// The little of MessagePack that memberlist's messages need. Texts and bytes are
// alike: it writes the format's older form, which has no difference.

const (
	isNil   = 0xc0
	isFalse = 0xc2
	isTrue  = 0xc3
)

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, isTrue)
	}
	return append(b, isFalse)
}

func appendUint(b []byte, v uint32) []byte {
	switch {
	case v < 0x80:
		return append(b, byte(v))
	case v < 1<<8:
		return append(b, 0xcc, byte(v))
	case v < 1<<16:
		return binary.BigEndian.AppendUint16(append(b, 0xcd), uint16(v))
	}
	return binary.BigEndian.AppendUint32(append(b, 0xce), v)
}

func appendText(b []byte, s string) []byte {
	switch {
	case len(s) < 32:
		b = append(b, 0xa0|byte(len(s)))
	case len(s) < 1<<16:
		b = binary.BigEndian.AppendUint16(append(b, 0xda), uint16(len(s)))
	default:
		b = binary.BigEndian.AppendUint32(append(b, 0xdb), uint32(len(s)))
	}
	return append(b, s...)
}

// reader reads values one after another. After the first that is not there or not
// what was expected it reads nothing more.
type reader struct {
	b     []byte
	at    int
	short bool   // there would have to be more bytes
	wrong string // what came in place of what was expected
}

func (r *reader) ok() bool { return !r.short && r.wrong == "" }

func (r *reader) fail(expected string) {
	if r.ok() {
		r.wrong = "expected " + expected
	}
}

// take is the next n bytes; nil if they are not there.
func (r *reader) take(n int) []byte {
	if !r.ok() {
		return nil
	}
	if n > len(r.b)-r.at {
		r.short = true
		return nil
	}
	r.at += n
	return r.b[r.at-n : r.at]
}

// value reads a value's head: its kind, and its number or its length. The kinds are n: number,
// m: map, l: list, t: text, b: bool, 0: nil, -: a small negative number, which nobody needs.
func (r *reader) value() (kind byte, n uint64) {
	head := r.take(1)
	if head == nil {
		return 0, 0
	}
	switch c := head[0]; {
	case c < 0x80:
		return 'n', uint64(c)
	case c < 0x90:
		return 'm', uint64(c & 15)
	case c < 0xa0:
		return 'l', uint64(c & 15)
	case c < 0xc0:
		return 't', uint64(c & 31)
	case c == isNil:
		return '0', 0
	case c == isFalse || c == isTrue:
		return 'b', uint64(c - isFalse)
	case c >= 0xe0:
		return '-', 0
	default:
		if h := heads[c-0xc0]; h.kind != 0 {
			for _, b := range r.take(int(h.bytes)) {
				n = n<<8 | uint64(b)
			}
			return h.kind, n
		}
	}
	r.fail("a value of MessagePack")
	return 0, 0
}

// heads are the first bytes from 0xc0 on that a number or a length follows.
var heads = [0x20]struct {
	kind  byte // as value returns it
	bytes uint8
}{
	0x04: {'t', 1}, 0x05: {'t', 2}, 0x06: {'t', 4}, 0x0c: {'n', 1}, 0x0d: {'n', 2}, 0x0e: {'n', 4}, 0x0f: {'n', 8},
	0x10: {'n', 1}, 0x11: {'n', 2}, 0x12: {'n', 4}, 0x13: {'n', 8}, 0x19: {'t', 1}, 0x1a: {'t', 2}, 0x1b: {'t', 4},
	0x1c: {'l', 2}, 0x1d: {'l', 4}, 0x1e: {'m', 2}, 0x1f: {'m', 4},
}

func (r *reader) mapLength() int {
	kind, n := r.value()
	if kind != 'm' || n > maxFields {
		r.fail("the fields of a message")
		return 0
	}
	return int(n)
}

const (
	maxFields = 32 // of a message
	maxDepth  = 4  // of a value that is skipped
)

// text reads a text or bytes; nil is "".
func (r *reader) text() string {
	kind, n := r.value()
	if kind != 't' && kind != '0' {
		r.fail("a text")
		return ""
	}
	return string(r.take(int(min(n, 1<<31-1))))
}

func (r *reader) number(most uint32) uint32 {
	kind, n := r.value()
	if kind != 'n' || n > uint64(most) {
		r.fail("a smaller number")
		return 0
	}
	return uint32(n)
}

func (r *reader) truth() bool {
	kind, n := r.value()
	if kind != 'b' {
		r.fail("true or false")
	}
	return n == 1
}

// skip passes over a value of any kind.
func (r *reader) skip(depth int) {
	kind, n := r.value()
	switch kind {
	case 't':
		r.take(int(min(n, 1<<31-1)))
	case 'm', 'l':
		if kind == 'm' {
			n *= 2
		}
		if depth == maxDepth || n > 1<<16 {
			r.fail("a simpler value")
			return
		}
		for i := uint64(0); i < n && r.ok(); i++ {
			r.skip(depth + 1)
		}
	}
}
