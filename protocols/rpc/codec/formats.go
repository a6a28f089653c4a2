package codec

import (
	"fmt"

	"grapevine/protocols/field"
)

// The limits of what is read.
const (
	MaxMessageBytes = 64 << 10
	maxDepth        = 16 // of what is in what
)

// Format is one way to write structures as bytes.
type Format struct {
	ID   string
	Name string
	// By says what in a message tells the reader which field a value belongs to.
	By Key
	// Write writes a value; it panics if the value does not fit the schema.
	Write func(s *Schema, v Value) []byte
	// Read takes any bytes.
	Read func(s *Schema, b []byte) Reading
}

// Key is what tells which field is which.
type Key uint8

// The keys.
const (
	ByNumber Key = iota
	ByName
	ByPosition
)

// Formats are all there are.
var Formats = []Format{
	{"protobuf", "Protocol Buffers", ByNumber, writeProtobuf, readProtobuf},
	{"cbor-positions", "CBOR, array", ByPosition, positional.write, positional.read},
	{"cbor-numbers", "CBOR, numbers", ByNumber, numbered.write, numbered.read},
	{"cbor", "CBOR, names", ByName, named.write, named.read},
	{"json", "JSON", ByName, writeJSON, readJSON},
	{"hessian", "Hessian 2", ByName, writeHessian, readHessian},
	{"thrift", "Thrift, binary", ByNumber, thriftBinary.write, thriftBinary.read},
	{"thrift-compact", "Thrift, compact", ByNumber, thriftCompact.write, thriftCompact.read},
}

// FormatNamed returns the format with this ID, or nil.
func FormatNamed(id string) *Format {
	for i := range Formats {
		if Formats[i].ID == id {
			return &Formats[i]
		}
	}
	return nil
}

// Reading is what a reader makes of a message.
type Reading struct {
	// Value has the reader's fields; Absent is what the message did not have.
	Value Value
	// Field names every byte of the message, whether or not it could be read.
	Field field.Field
	// Unknown counts the values that the reader's schema has no field for.
	Unknown int
	// Err is the first reason to refuse the message: bytes that are not of the
	// format, or a value that is not of the field's type.
	Err error
}

// Mismatch is the error about a value that is not of its field's type.
type Mismatch struct {
	At    int // the byte at which the value begins
	Def   *Def
	Found string // in the format's own words: "a long"
}

func (m *Mismatch) Error() string {
	return fmt.Sprintf("byte %d: %s is %s, expected %s", m.At, m.Def.Name, m.Found, m.Def.Kind())
}
