package wire

import (
	"encoding/binary"
)

// The compact protocol (doc/specs/thrift-compact-protocol.md of Apache Thrift):
// numbers are varints, signed ones zigzag; a double is little-endian.

const (
	compactID      = 0x82
	compactVersion = 1
	inHeader       = 15 // the longest step of a field that its header holds; a list's holds lengths below it
)

// The compact protocol's own numbers for the types. A field that is a bool has
// its value in them.
const (
	compactTrue  = 1
	compactFalse = 2
)

// compactTypes are the types by those numbers.
var compactTypes = [...]Type{Stop, Bool, Bool, I8, I16, I32, I64, Double, String, List, Set, Map, Struct, UUID}

func compactType(t Type) byte {
	for i, one := range compactTypes {
		if one == t {
			return byte(i) // of a bool: compactTrue, as in a list's header
		}
	}
	return 0
}

type compactWriter struct {
	b     []byte
	last  int16   // the field written last
	outer []int16 // the same of the structs around
	flag  int16   // a bool field whose header waits for its value
	waits bool
}

func (w *compactWriter) Bytes() []byte { return w.b }

func (w *compactWriter) Reset(b []byte) { *w = compactWriter{b: b, outer: w.outer[:0]} }

func (w *compactWriter) varint(v uint64) { w.b = binary.AppendUvarint(w.b, v) }

func (w *compactWriter) Message(m Message) {
	w.b = append(w.b, compactID, compactVersion|byte(m.Type)<<5)
	w.varint(uint64(uint32(m.Seq)))
	w.String(m.Name)
}

func (w *compactWriter) Struct() {
	w.outer = append(w.outer, w.last)
	w.last = 0
}

func (w *compactWriter) Stop() {
	w.b = append(w.b, byte(Stop))
	w.last = w.outer[len(w.outer)-1]
	w.outer = w.outer[:len(w.outer)-1]
}

func (w *compactWriter) End() {}

func (w *compactWriter) Field(id int16, t Type) {
	if t == Bool {
		w.flag, w.waits = id, true
		return
	}
	w.header(id, compactType(t))
}

func (w *compactWriter) header(id int16, t byte) {
	if step := int(id) - int(w.last); step > 0 && step <= inHeader {
		w.b = append(w.b, byte(step)<<4|t)
	} else {
		w.b = append(w.b, t)
		w.I16(id)
	}
	w.last = id
}

func (w *compactWriter) Bool(v bool) {
	t := byte(compactFalse)
	if v {
		t = compactTrue
	}
	if w.waits {
		w.waits = false
		w.header(w.flag, t)
		return
	}
	w.b = append(w.b, t)
}

func (w *compactWriter) List(of Type, n int) {
	if n < inHeader {
		w.b = append(w.b, byte(n)<<4|compactType(of))
		return
	}
	w.b = append(w.b, inHeader<<4|compactType(of))
	w.varint(uint64(n))
}

func (w *compactWriter) Set(of Type, n int) { w.List(of, n) }

func (w *compactWriter) Map(key, value Type, n int) {
	w.varint(uint64(n))
	if n > 0 {
		w.b = append(w.b, compactType(key)<<4|compactType(value))
	}
}

func (w *compactWriter) I8(v int8)       { w.b = append(w.b, byte(v)) }
func (w *compactWriter) I16(v int16)     { w.I64(int64(v)) }
func (w *compactWriter) I32(v int32)     { w.I64(int64(v)) }
func (w *compactWriter) I64(v int64)     { w.b = binary.AppendVarint(w.b, v) }
func (w *compactWriter) Double(v Bits)   { w.b = binary.LittleEndian.AppendUint64(w.b, uint64(v)) }
func (w *compactWriter) UUID(v [16]byte) { w.b = append(w.b, v[:]...) }

func (w *compactWriter) String(v string) {
	w.varint(uint64(len(v)))
	w.b = append(w.b, v...)
}

func (w *compactWriter) Binary(v []byte) {
	w.varint(uint64(len(v)))
	w.b = append(w.b, v...)
}

type compactReader struct {
	source
	last  int16
	outer []int16
	flag  byte // the value of a bool field, from its header

	before struct { // at a Finder's mark
		last  int16
		depth int
		flag  byte
	}
}

func (r *compactReader) Reset(b []byte) {
	r.source.Reset(b)
	r.last, r.outer, r.flag = 0, r.outer[:0], 0
}

// varint reads a number of at most so many bits.
func (r *compactReader) varint(bits int) uint64 {
	if r.err != nil {
		return 0
	}
	v, n := binary.Uvarint(r.b[r.at:])
	switch {
	case n == 0:
		r.err = ErrShort
		return 0
	case n < 0 || bits < 64 && v>>bits != 0:
		r.Fail("a number of more than %d bits", bits)
		return 0
	}
	r.at += n
	return v
}

func (r *compactReader) signed(bits int) int64 {
	v := r.varint(bits)
	return int64(v>>1) ^ -int64(v&1)
}

func (r *compactReader) Message() Message {
	if id := r.byte(); id != compactID {
		r.Fail("a message begins with %#02x, expected %#02x, the compact protocol's", id, compactID)
	}
	b := r.byte()
	if version := b & 0x1f; version != compactVersion {
		r.Fail("version %d, expected %d", version, compactVersion)
	}
	return Message{Type: MessageType(b >> 5), Seq: int32(r.varint(32)), Name: r.called(r.text())}
}

func (r *compactReader) Struct() {
	r.outer = append(r.outer, r.last)
	r.last = 0
}

func (r *compactReader) typeOf(number byte) Type {
	if int(number) >= len(compactTypes) {
		r.Fail("%d is the number of no type", number)
		return Stop
	}
	return compactTypes[number]
}

func (r *compactReader) Field() (id int16, t Type) {
	header := r.byte()
	if t = r.typeOf(header & 0xf); t == Stop || r.err != nil {
		if n := len(r.outer); n > 0 {
			r.last, r.outer = r.outer[n-1], r.outer[:n-1]
		}
		return 0, Stop
	}
	if step := header >> 4; step > 0 {
		r.last += int16(step)
	} else {
		r.last = r.I16()
	}
	if r.err != nil {
		return 0, Stop
	}
	if t == Bool {
		r.flag = header & 0xf
	}
	return r.last, t
}

func (r *compactReader) End() {}

func (r *compactReader) List() (of Type, n int) {
	header := r.byte()
	size := int64(header >> 4)
	if size == inHeader {
		size = int64(r.varint(31))
	}
	return r.typeOf(header & 0xf), r.count(size)
}

func (r *compactReader) Set() (of Type, n int) { return r.List() }

func (r *compactReader) Map() (key, value Type, n int) {
	if n = r.count(int64(r.varint(31))); n == 0 {
		return Stop, Stop, 0
	}
	types := r.byte()
	return r.typeOf(types >> 4), r.typeOf(types & 0xf), n
}

func (r *compactReader) Bool() bool {
	flag := r.flag
	if r.flag = 0; flag == 0 {
		flag = r.byte()
	}
	return flag == compactTrue
}

func (r *compactReader) I8() int8   { return int8(r.byte()) }
func (r *compactReader) I16() int16 { return int16(r.signed(16)) }
func (r *compactReader) I32() int32 { return int32(r.signed(32)) }
func (r *compactReader) I64() int64 { return r.signed(64) }

func (r *compactReader) Double() Bits {
	if b := r.take(8); b != nil {
		return Bits(binary.LittleEndian.Uint64(b))
	}
	return 0
}

func (r *compactReader) UUID() (id [16]byte) {
	copy(id[:], r.take(len(id)))
	return id
}

func (r *compactReader) text() []byte { return r.take(int(r.varint(bitsOfLength))) }

// bitsOfLength are those of the longest string there can be.
const bitsOfLength = 31

func (r *compactReader) String() string { return string(r.text()) }
func (r *compactReader) Binary() []byte { return append([]byte(nil), r.text()...) }
