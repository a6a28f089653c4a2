package hessian

import (
	"encoding/binary"
	"fmt"
	"unicode/utf16"
	"unicode/utf8"
)

// The limits of a body. Beyond them a Decoder ends with an error.
const (
	MaxDepth  = 256     // of values within values
	MaxValues = 1 << 20 // a byte may become a Value, which takes a hundred
)

// Decoder reads the values of one body.
type Decoder struct {
	s       string
	at      int
	err     error
	classes []class
	types   []string
	refs    int // how many lists, maps and objects have begun
	values  int
	trace   *trace
}

// NewDecoder reads b, which is the caller's again at once.
func NewDecoder(b []byte) *Decoder { return &Decoder{s: string(b)} }

// Error says where a body is not as it should be.
type Error struct {
	At    int  // the byte, counted from 0
	Short bool // the body ends too early
	Text  string
}

func (e *Error) Error() string { return fmt.Sprintf("hessian: byte %d: %s", e.At, e.Text) }

// Err is what was wrong, if anything was.
func (d *Decoder) Err() error { return d.err }

// More says whether there are bytes that were not read.
func (d *Decoder) More() bool { return d.err == nil && d.at < len(d.s) }

// Value reads the next value; null after an error.
func (d *Decoder) Value() Value { return d.Named("value") }

// Named does the same, and tells a Tracer what the value is called.
func (d *Decoder) Named(name string) (v Value) {
	if d.read(&v, name, 0); d.err != nil {
		return Value{}
	}
	return v
}

func (d *Decoder) fail(at int, format string, args ...any) {
	if d.err == nil {
		d.err = &Error{At: at, Text: fmt.Sprintf(format, args...)}
	}
}

// take reads n bytes, or none.
func (d *Decoder) take(n int) string {
	if d.err != nil {
		return ""
	}
	if d.left() < n {
		d.err = &Error{At: len(d.s), Short: true, Text: fmt.Sprintf("the end, where %d more bytes were expected", n-d.left())}
		return ""
	}
	s := d.s[d.at : d.at+n]
	d.at += n
	return s
}

// code reads a value's first byte. Without one it is that of null.
func (d *Decoder) code() byte {
	if s := d.take(1); s != "" {
		return s[0]
	}
	return 'N'
}

// number reads n bytes, in two's complement.
func (d *Decoder) number(n int) int64 {
	var b [8]byte
	s := d.take(n)
	copy(b[:], s)
	return int64(binary.BigEndian.Uint64(b[:])) >> (64 - 8*n)
}

// length reads n bytes, without a sign.
func (d *Decoder) length(n int) int { return int(d.number(n) & (1<<(8*n) - 1)) }

// read reads a value into an empty one.
func (d *Decoder) read(v *Value, name string, depth int) {
	at := d.at
	c := d.code()
	for c == 'C' {
		d.define(at)
		at = d.at
		c = d.code()
	}
	if d.values++; depth > MaxDepth || d.values > MaxValues {
		d.fail(at, "a body of more than %d values, or one within %d others", MaxValues, MaxDepth)
	}
	if d.err != nil {
		return
	}
	switch {
	case isText(c):
		v.Kind, v.Text = StringKind, d.text(c)
	case isBinary(c):
		v.Kind, v.Text = BinaryKind, d.binary(c)
	case c == 'N':
	case c == 'T' || c == 'F':
		*v = Bool(c == 'T')
	case isInt(c):
		*v = Int(d.int(c))
	case 0x38 <= c && c <= 0x3f:
		*v = Long((int64(c)-0x3c)<<16 + int64(d.length(2)))
	case 0xd8 <= c && c <= 0xef:
		*v = Long(int64(c) - 0xe0)
	case 0xf0 <= c:
		*v = Long((int64(c)-0xf8)<<8 + int64(d.length(1)))
	case c == 'Y':
		*v = Long(d.number(4))
	case c == 'L':
		*v = Long(d.number(8))
	case c == 'J':
		*v = Date(d.number(8))
	case c == 'K':
		*v = Date(d.number(4) * 60_000)
	case c == 'D':
		*v = Double(uint64(d.number(8)))
	case c == 0x5b || c == 0x5c: // 0 and 1
		*v = Double(ofWhole(int32(c) - 0x5b))
	case c == 0x5d || c == 0x5e: // whole ones of one and two bytes
		*v = Double(ofWhole(int32(d.number(int(c) - 0x5c))))
	case c == 0x5f:
		*v = Double(ofThousandths(int32(d.number(4))))
	case c == 'Q':
		number := d.wantInt("a reference's number")
		if *v = Reference(int(number)); number < 0 || int(number) >= d.refs {
			d.fail(at, "a reference to number %d of the lists, maps and objects, of which %d have begun", number, d.refs)
		}
	case c == 'H' || c == 'M':
		d.readMap(v, name, at, c, depth)
		return
	case 'U' <= c && c <= 'X' || 0x70 <= c && c <= 0x7f:
		d.readList(v, name, at, c, depth)
		return
	case c == 'O' || 0x60 <= c && c <= 0x6f:
		d.readObject(v, name, at, c, depth)
		return
	default:
		d.fail(at, "%#02x begins no value", c)
	}
	d.leaf(name, at, v)
}

func isInt(c byte) bool { return c == 'I' || 0x80 <= c && c <= 0xd7 }

func (d *Decoder) int(c byte) int32 {
	switch {
	case c == 'I':
		return int32(d.number(4))
	case c < 0xc0:
		return int32(c) - 0x90
	case c < 0xd0:
		return (int32(c)-0xc8)<<8 + int32(d.length(1))
	}
	return (int32(c)-0xd4)<<16 + int32(d.length(2))
}

// wantInt reads an int where nothing else can be.
func (d *Decoder) wantInt(what string) int32 {
	at := d.at
	c := d.code()
	if !isInt(c) {
		d.fail(at, "%#02x, where %s was expected", c, what)
		return 0
	}
	return d.int(c)
}

// count reads how many things follow.
func (d *Decoder) count(what string) int {
	at := d.at
	n := int(d.wantInt(what))
	if n < 0 {
		d.fail(at, "%s is %d", what, n)
		return 0
	}
	return n
}

func (d *Decoder) left() int { return len(d.s) - d.at }

func isText(c byte) bool { return c < 0x20 || 0x30 <= c && c <= 0x33 || c == 'R' || c == 'S' }

// text reads a string, whose pieces but for the last begin with R.
func (d *Decoder) text(c byte) string {
	var pieces []byte
	for {
		n := int(c)
		if c == 'R' || c == 'S' {
			n = d.length(2)
		} else if c >= 0x30 {
			n = int(c-0x30)<<8 + d.length(1)
		}
		from := d.at
		d.units(n)
		piece := d.s[from:d.at]
		if c != 'R' || d.err != nil {
			return mend(whole(pieces, piece))
		}
		pieces = append(pieces, piece...)
		at := d.at
		if c = d.code(); !isText(c) {
			d.fail(at, "%#02x, where the string goes on", c)
			return ""
		}
	}
}

func whole(pieces []byte, last string) string {
	if pieces == nil { // nearly always
		return last
	}
	return string(append(pieces, last...))
}

// units passes over n characters, each of which is one unit of UTF-16.
func (d *Decoder) units(n int) {
	for ; n > 0; n-- {
		size := 1
		if d.at < len(d.s) {
			size = unitSize(d.s[d.at])
		}
		if size == 0 {
			d.fail(d.at, "%#02x begins no character", d.s[d.at])
			return
		}
		if d.left() < size {
			d.take(size)
			return
		}
		d.at += size
	}
}

func unitSize(c byte) int {
	switch {
	case c < 0x80:
		return 1
	case c&0xe0 == 0xc0:
		return 2
	case c&0xf0 == 0xe0:
		return 3
	}
	return 0
}

// mend joins the pairs of units that are one character.
func mend(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	var units []uint16
	for len(s) > 0 {
		size := unitSize(s[0])
		unit := uint16(s[0]) & [...]uint16{1: 0x7f, 2: 0x1f, 3: 0x0f}[size]
		for _, c := range []byte(s[1:size]) {
			unit = unit<<6 | uint16(c&0x3f)
		}
		units, s = append(units, unit), s[size:]
	}
	return string(utf16.Decode(units))
}

func isBinary(c byte) bool {
	return 0x20 <= c && c <= 0x2f || 0x34 <= c && c <= 0x37 || c == 'A' || c == 'B'
}

// binary reads bytes, whose pieces but for the last begin with A.
func (d *Decoder) binary(c byte) string {
	var pieces []byte
	for {
		n := int(c) - 0x20
		if c == 'A' || c == 'B' {
			n = d.length(2)
		} else if c >= 0x34 {
			n = int(c-0x34)<<8 + d.length(1)
		}
		piece := d.take(n)
		if c != 'A' || d.err != nil {
			return whole(pieces, piece)
		}
		pieces = append(pieces, piece...)
		at := d.at
		if c = d.code(); !isBinary(c) {
			d.fail(at, "%#02x, where the binary goes on", c)
			return ""
		}
	}
}
