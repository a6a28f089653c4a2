package wire

import (
	"encoding/base64"
	"encoding/hex"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

type jsonReader struct {
	source
	places []place
}

func (r *jsonReader) Reset(b []byte) {
	r.source.Reset(b)
	r.places = r.places[:0]
}

// look returns the next byte that is no white space, and does not take it; 0
// when there is none.
func (r *jsonReader) look() byte {
	if r.err != nil {
		return 0
	}
	for r.at < len(r.b) && strings.IndexByte(" \t\r\n", r.b[r.at]) >= 0 {
		r.at++
	}
	if r.at == len(r.b) {
		r.err = ErrShort
		return 0
	}
	return r.b[r.at]
}

func (r *jsonReader) expect(sign byte) {
	switch got := r.look(); {
	case r.err != nil:
	case got != sign:
		r.Fail("got %q, expected %q", got, sign)
	default:
		r.at++
	}
}

// next passes over what stands before a value.
func (r *jsonReader) next() {
	if len(r.places) == 0 {
		return
	}
	p := &r.places[len(r.places)-1]
	if sign := p.sign(); sign != 0 {
		r.expect(sign)
	}
	p.n++
}

func (r *jsonReader) open(bracket byte, field bool) {
	r.next()
	r.expect(bracket)
	r.places = append(r.places, place{object: bracket == '{', field: field})
}

func (r *jsonReader) close() {
	if len(r.places) == 0 {
		r.Fail("more ends than began")
		return
	}
	bracket := byte(']')
	if r.places[len(r.places)-1].object {
		bracket = '}'
	}
	r.expect(bracket)
	r.places = r.places[:len(r.places)-1]
}

func (r *jsonReader) Message() Message {
	r.open('[', false)
	if version := r.I8(); version != jsonVersion {
		r.Fail("version %d, expected %d", version, jsonVersion)
	}
	return Message{Name: r.String(), Type: MessageType(r.I8()), Seq: r.I32()}
}

func (r *jsonReader) Struct() { r.open('{', false) }

func (r *jsonReader) Field() (id int16, t Type) {
	if r.err != nil || len(r.places) == 0 {
		return 0, Stop
	}
	if r.places[len(r.places)-1].field {
		r.close()
	}
	if r.look() == '}' {
		r.close()
		return 0, Stop
	}
	id = r.I16()
	r.open('{', true)
	if t = r.typeName(); r.err != nil {
		return 0, Stop
	}
	return id, t
}

func (r *jsonReader) typeName() Type {
	name := r.String()
	t, ok := jsonType(name)
	if !ok {
		r.Fail("%q is the name of no type", name)
	}
	return t
}

func (r *jsonReader) List() (of Type, n int) {
	r.open('[', false)
	return r.typeName(), r.count(int64(r.I32()))
}

func (r *jsonReader) Set() (of Type, n int) { return r.List() }

func (r *jsonReader) Map() (key, value Type, n int) {
	r.open('[', false)
	key, value = r.typeName(), r.typeName()
	n = r.count(int64(r.I32()))
	r.open('{', false)
	return key, value, n
}

func (r *jsonReader) End() {
	if r.err != nil || len(r.places) == 0 {
		return
	}
	if r.places[len(r.places)-1].object {
		r.close()
	}
	r.close()
}

// number returns a number's characters.
func (r *jsonReader) number() string {
	r.next()
	quoted := r.look() == '"'
	if quoted {
		r.at++
	}
	from := r.at
	for r.err == nil && r.at < len(r.b) && strings.IndexByte("+-.0123456789eEINafinty", r.b[r.at]) >= 0 {
		r.at++
	}
	if r.err == nil && r.at == len(r.b) {
		r.err = ErrShort // it may go on
	}
	text := string(r.b[from:r.at])
	if quoted {
		r.expect('"')
	}
	return text
}

func (r *jsonReader) integer(bits int) int64 {
	text := r.number()
	v, err := strconv.ParseInt(text, 10, bits)
	if err != nil {
		r.Fail("%q is no whole number of %d bits", text, bits)
		return 0
	}
	return v
}

func (r *jsonReader) Bool() bool { return r.integer(8) != 0 }
func (r *jsonReader) I8() int8   { return int8(r.integer(8)) }
func (r *jsonReader) I16() int16 { return int16(r.integer(16)) }
func (r *jsonReader) I32() int32 { return int32(r.integer(32)) }
func (r *jsonReader) I64() int64 { return r.integer(64) }

func (r *jsonReader) Double() Bits {
	text := r.number()
	v, ok := parseDouble(text)
	if !ok {
		r.Fail("%q is no number", text)
	}
	return v
}

func (r *jsonReader) String() string {
	r.next()
	r.expect('"')
	if r.err != nil {
		return ""
	}
	rest := r.b[r.at:]
	for i := 0; i < len(rest); i++ {
		switch rest[i] {
		case '"':
			r.at += i + 1
			return string(rest[:i])
		case '\\':
			return r.escaped()
		}
	}
	r.err = ErrShort
	return ""
}

// escaped reads a string that has a backslash in it.
func (r *jsonReader) escaped() string {
	var text []byte
	for r.err == nil {
		switch c := r.byte(); c {
		case '"':
			return string(text)
		case '\\':
			text = r.escape(text)
		default:
			text = append(text, c)
		}
	}
	return ""
}

func (r *jsonReader) escape(text []byte) []byte {
	c := r.byte()
	if c == 'u' {
		one := r.unit()
		if utf16.IsSurrogate(one) && r.at+1 < len(r.b) && r.b[r.at] == '\\' && r.b[r.at+1] == 'u' {
			r.at += 2
			one = utf16.DecodeRune(one, r.unit())
		}
		return utf8.AppendRune(text, one)
	}
	const signs, means = `"\/bfnrt`, "\"\\/\b\f\n\r\t"
	i := strings.IndexByte(signs, c)
	if i < 0 {
		r.Fail("%q after a backslash", c)
		return text
	}
	return append(text, means[i])
}

// unit reads the four digits behind \u.
func (r *jsonReader) unit() rune {
	digits := r.take(4)
	v, err := strconv.ParseUint(string(digits), 16, 16)
	if err != nil {
		r.Fail("%q after \\u, expected four hexadecimal digits", digits)
	}
	return rune(v)
}

func (r *jsonReader) Binary() []byte {
	text := r.String()
	b, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "="))
	if err != nil {
		r.Fail("bytes that are not base64: %v", err)
	}
	return b
}

func (r *jsonReader) UUID() (id [16]byte) {
	text := r.String()
	b, err := hex.DecodeString(strings.ReplaceAll(text, "-", ""))
	if err != nil || len(b) != len(id) {
		r.Fail("%q is no UUID", text)
	}
	copy(id[:], b)
	return id
}

func uuidText(id [16]byte) string {
	s := hex.EncodeToString(id[:])
	return s[:8] + "-" + s[8:12] + "-" + s[12:16] + "-" + s[16:20] + "-" + s[20:]
}
