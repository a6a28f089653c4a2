package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"unsafe"

	"grapevine/protocols/kafka/schema"
)

// read checks bytes and fills a new body with them; what is behind it is ignored, as Kafka
// does. Record batches stay where they are, all else is copied.
func (m *message) read(body any, version int16, b []byte, maxElements int) error {
	end, elements, err := m.Check(b, version)
	if err != nil {
		return err
	}
	if elements > maxElements {
		return fmt.Errorf("its arrays have %d elements, expected at most %d", elements, maxElements)
	}
	r := bodyReader{b: b[:end:end], version: version, flexible: version >= m.Flexible}
	r.structure(reflect.ValueOf(body).UnsafePointer(), m.layout)
	return nil
}

// bodyReader reads bytes that have passed Check, so it checks no lengths.
type bodyReader struct {
	b        []byte
	version  int16
	flexible bool
}

func (r *bodyReader) structure(s unsafe.Pointer, l *layout) {
	l.setDefaults(s)
	for i := range l.fields {
		if f := &l.fields[i]; f.In(r.version) {
			r.field(unsafe.Add(s, f.at), f)
		}
	}
	if r.flexible {
		for range r.uvarint() {
			r.tag(s, l)
		}
	}
}

func (r *bodyReader) tag(s unsafe.Pointer, l *layout) {
	tag := r.uvarint()
	content := r.take(int(r.uvarint()))
	if tag >= uint64(len(l.tagged)) {
		l.unknownTags(s).Set(uint32(tag), bytes.Clone(content))
		return
	}
	f := &l.tagged[tag]
	inner := bodyReader{b: content, version: r.version, flexible: true}
	inner.field(unsafe.Add(s, f.at), f)
}

func (r *bodyReader) field(at unsafe.Pointer, f *place) {
	switch {
	case f.Array:
		r.array((*slice)(at), f)
	case f.Kind != schema.Struct:
		r.value(at, f)
	case !f.pointer:
		r.structure(at, f.of)
	case int8(r.take(1)[0]) >= 0:
		s := reflect.New(f.made).UnsafePointer()
		r.structure(s, f.of)
		*(*unsafe.Pointer)(at) = s
	}
}

func (r *bodyReader) array(s *slice, f *place) {
	count := r.length(4)
	if count <= 0 && (f.Null < 0 || count < 0 && f.Nullable(r.version)) {
		*s = slice{} // Only where null means something else, empty is not nil.
		return
	}
	count = max(count, 0)
	*s = slice{reflect.MakeSlice(f.made, count, count).UnsafePointer(), count, count}
	for i := range count {
		if at := unsafe.Add(s.first, uintptr(i)*f.step); f.Kind == schema.Struct {
			r.structure(at, f.of)
		} else {
			r.value(at, f)
		}
	}
}

// value reads a field, or an element, that is neither array nor structure.
func (r *bodyReader) value(at unsafe.Pointer, f *place) {
	switch f.Kind {
	case schema.Bool:
		*(*bool)(at) = r.take(1)[0] != 0
	case schema.Int8:
		*(*byte)(at) = r.take(1)[0]
	case schema.Int16, schema.Uint16:
		*(*uint16)(at) = binary.BigEndian.Uint16(r.take(2))
	case schema.Int32:
		*(*uint32)(at) = binary.BigEndian.Uint32(r.take(4))
	case schema.Int64:
		*(*uint64)(at) = binary.BigEndian.Uint64(r.take(8))
	case schema.UUID:
		copy((*[16]byte)(at)[:], r.take(16))
	case schema.String:
		r.text(at, f)
	default:
		b := (*[]byte)(at)
		if n := r.length(4); n >= 0 {
			*b = r.take(n)
		} else if f.Null < 0 {
			*b = []byte{}
		}
		if f.Kind != schema.Records {
			*b = bytes.Clone(*b)
		}
	}
}

func (r *bodyReader) text(at unsafe.Pointer, f *place) {
	n := r.length(2)
	switch {
	case !f.pointer && n < 0:
		*(*string)(at) = ""
	case !f.pointer:
		*(*string)(at) = string(r.take(n))
	case n < 0:
		*(**string)(at) = nil
	default:
		s := string(r.take(n))
		*(**string)(at) = &s
	}
}

// length reads a length, -1 for null.
func (r *bodyReader) length(prefix int) int {
	switch {
	case r.flexible:
		return int(r.uvarint()) - 1
	case prefix == 2:
		return int(int16(binary.BigEndian.Uint16(r.take(2))))
	}
	return int(int32(binary.BigEndian.Uint32(r.take(4))))
}

func (r *bodyReader) take(n int) []byte {
	b := r.b[:n:n]
	r.b = r.b[n:]
	return b
}

func (r *bodyReader) uvarint() uint64 {
	n, size := binary.Uvarint(r.b)
	r.b = r.b[size:]
	return n
}
