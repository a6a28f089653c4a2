package stub

import (
	"encoding/hex"
	"strconv"
	"strings"

	"grapevine/protocols/thrift/wire"
)

// Text writes a struct for people: Item{name: "tea", count: 2}.
func Text(s Struct) string {
	t := &text{}
	(&Fields{w: t, text: t}).carry(s)
	return t.b.String()
}

// text is a writer for people.
type text struct {
	b        strings.Builder
	follows  bool   // something stands before the next value that a comma must part it from
	brackets string // those that are open, the innermost last
}

func (t *text) write(value string) {
	if t.follows {
		t.b.WriteString(", ")
	}
	t.b.WriteString(value)
	t.follows = true
}

func (t *text) open(bracket, end string) {
	t.write(bracket)
	t.follows = false
	t.brackets += end
}

func (t *text) close() {
	last := len(t.brackets) - 1
	t.b.WriteString(t.brackets[last:])
	t.brackets, t.follows = t.brackets[:last], true
}

// field writes a field's name, and colon what stands between a key and its value.
func (t *text) field(name string) {
	t.write(name)
	t.colon()
}

func (t *text) colon() {
	t.b.WriteString(": ")
	t.follows = false
}

// begin writes a struct's name.
func (t *text) begin(name string) {
	t.write(name)
	t.follows = false
}

// Never called: they complete wire.Writer. Embedding that would add 20 functions to the download.
func (t *text) Message(wire.Message)   {}
func (t *text) Field(int16, wire.Type) {}
func (t *text) Reset([]byte)           {}
func (t *text) Bytes() []byte          { return nil }

func (t *text) Struct()                       { t.open("{", "}") }
func (t *text) Stop()                         { t.close() }
func (t *text) List(wire.Type, int)           { t.open("[", "]") }
func (t *text) Set(wire.Type, int)            { t.open("{", "}") }
func (t *text) Map(wire.Type, wire.Type, int) { t.open("{", "}") }
func (t *text) End()                          { t.close() }

func (t *text) Bool(v bool)        { t.write(strconv.FormatBool(v)) }
func (t *text) I8(v int8)          { t.I64(int64(v)) }
func (t *text) I16(v int16)        { t.I64(int64(v)) }
func (t *text) I32(v int32)        { t.I64(int64(v)) }
func (t *text) I64(v int64)        { t.write(strconv.FormatInt(v, 10)) }
func (t *text) Double(v wire.Bits) { t.write(v.String()) }
func (t *text) String(v string)    { t.write(strconv.Quote(v)) }
func (t *text) Binary(v []byte)    { t.write(hex.EncodeToString(v)) }
func (t *text) UUID(v [16]byte)    { t.write(hex.EncodeToString(v[:])) }
