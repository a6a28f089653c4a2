package wire

import (
	"encoding/base64"
	"strconv"
)

// The JSON protocol, as Apache Thrift's TJSONProtocol has it:
//
//	[1,"price",1,7,{"1":{"rec":{"1":{"str":"tea"}}}}]   version, name, type, seq, arguments
//	["i32",2,3,4]                                       a list or a set: type, length, elements
//	["str","i32",1,{"tea":3}]                           a map
//
// An object's keys are strings, so a number that is one stands in quotes. The reader
// also takes numbers in quotes elsewhere, and bytes in base64 with or without padding.

const jsonVersion = 1

// jsonTypes are the types' names.
var jsonTypes = [...]string{
	Bool: "tf", I8: "i8", I16: "i16", I32: "i32", I64: "i64", Double: "dbl", String: "str",
	Struct: "rec", Map: "map", Set: "set", List: "lst", UUID: "uid",
}

func jsonType(name string) (Type, bool) {
	for t, one := range jsonTypes {
		if one == name && name != "" {
			return Type(t), true
		}
	}
	return Stop, false
}

// A place is where the next value stands: in an array, or in an object, where
// every other one is a key.
type place struct {
	object bool
	field  bool // the object {"type": value} around a field's value
	n      int  // values before it
}

func (p *place) isKey() bool { return p.object && p.n%2 == 0 }

// sign is what stands before the next value, 0 for nothing.
func (p *place) sign() byte {
	switch {
	case p.n == 0:
		return 0
	case p.object && p.n%2 == 1:
		return ':'
	}
	return ','
}

type jsonWriter struct {
	b      []byte
	places []place // from the outermost to the one that is written to
}

func (w *jsonWriter) Bytes() []byte  { return w.b }
func (w *jsonWriter) Reset(b []byte) { w.b, w.places = b, w.places[:0] }

// next writes what stands before a value, and says whether that is a key.
func (w *jsonWriter) next() (isKey bool) {
	if len(w.places) == 0 {
		return false
	}
	p := &w.places[len(w.places)-1]
	if sign := p.sign(); sign != 0 {
		w.b = append(w.b, sign)
	}
	isKey = p.isKey()
	p.n++
	return isKey
}

func (w *jsonWriter) open(bracket byte, field bool) {
	w.next()
	w.b = append(w.b, bracket)
	w.places = append(w.places, place{object: bracket == '{', field: field})
}

func (w *jsonWriter) close() {
	bracket := byte(']')
	if w.places[len(w.places)-1].object {
		bracket = '}'
	}
	w.b = append(w.b, bracket)
	w.places = w.places[:len(w.places)-1]
}

func (w *jsonWriter) Message(m Message) {
	w.open('[', false)
	w.I8(jsonVersion)
	w.String(m.Name)
	w.I8(int8(m.Type))
	w.I32(m.Seq)
}

func (w *jsonWriter) Struct() { w.open('{', false) }

// endField closes the object around the value of the field before.
func (w *jsonWriter) endField() {
	if w.places[len(w.places)-1].field {
		w.close()
	}
}

func (w *jsonWriter) Field(id int16, t Type) {
	w.endField()
	w.I16(id)
	w.open('{', true)
	w.String(jsonTypes[t])
}

func (w *jsonWriter) Stop() {
	w.endField()
	w.close()
}

func (w *jsonWriter) List(of Type, n int) {
	w.open('[', false)
	w.String(jsonTypes[of])
	w.I32(int32(n))
}

func (w *jsonWriter) Set(of Type, n int) { w.List(of, n) }

func (w *jsonWriter) Map(key, value Type, n int) {
	w.open('[', false)
	w.String(jsonTypes[key])
	w.String(jsonTypes[value])
	w.I32(int32(n))
	w.open('{', false)
}

func (w *jsonWriter) End() {
	if w.places[len(w.places)-1].object { // a map's
		w.close()
	}
	w.close()
}

func (w *jsonWriter) I64(v int64) {
	isKey := w.next()
	if isKey {
		w.b = append(w.b, '"')
	}
	w.b = strconv.AppendInt(w.b, v, 10)
	if isKey {
		w.b = append(w.b, '"')
	}
}

func (w *jsonWriter) Bool(v bool) {
	if v {
		w.I64(1)
	} else {
		w.I64(0)
	}
}

func (w *jsonWriter) I8(v int8)   { w.I64(int64(v)) }
func (w *jsonWriter) I16(v int16) { w.I64(int64(v)) }
func (w *jsonWriter) I32(v int32) { w.I64(int64(v)) }

func (w *jsonWriter) Double(v Bits) {
	isKey := w.next()
	w.b = appendDouble(w.b, v, isKey)
}

func (w *jsonWriter) String(v string) {
	w.next()
	w.b = append(w.b, '"')
	for i := range len(v) {
		switch c := v[i]; {
		case c == '"' || c == '\\':
			w.b = append(w.b, '\\', c)
		case c < ' ':
			const digits = "0123456789abcdef"
			w.b = append(w.b, '\\', 'u', '0', '0', digits[c>>4], digits[c&0xf])
		default:
			w.b = append(w.b, c)
		}
	}
	w.b = append(w.b, '"')
}

func (w *jsonWriter) Binary(v []byte) {
	w.next()
	w.b = append(w.b, '"')
	w.b = base64.StdEncoding.AppendEncode(w.b, v)
	w.b = append(w.b, '"')
}

func (w *jsonWriter) UUID(v [16]byte) { w.String(uuidText(v)) }
