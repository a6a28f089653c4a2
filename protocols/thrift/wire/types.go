package wire

import "fmt"

// Protocol is a way to write values as bytes.
type Protocol uint8

// The protocols. Binary and OldBinary read alike: they differ in how a message
// that they write begins.
const (
	Binary    Protocol = iota // a message begins with its version ("strict")
	OldBinary                 // it begins with the length of its name
	Compact
	JSON
)

// String names the protocol as Thrift's own programs do.
func (p Protocol) String() string {
	return [...]string{"binary", "old binary", "compact", "json"}[p]
}

// Type is the type of a value, as the binary protocol numbers it.
type Type uint8

// The types. Stop is the end of a struct; a binary is a String.
const (
	Stop   Type = 0
	Bool   Type = 2
	I8     Type = 3
	Double Type = 4
	I16    Type = 6
	I32    Type = 8
	I64    Type = 10
	String Type = 11
	Struct Type = 12
	Map    Type = 13
	Set    Type = 14
	List   Type = 15
	UUID   Type = 16
)

// String names the type as interface descriptions do.
func (t Type) String() string {
	switch t {
	case Stop:
		return "stop"
	case Bool:
		return "bool"
	case I8:
		return "i8"
	case Double:
		return "double"
	case I16:
		return "i16"
	case I32:
		return "i32"
	case I64:
		return "i64"
	case String:
		return "string"
	case Struct:
		return "struct"
	case Map:
		return "map"
	case Set:
		return "set"
	case List:
		return "list"
	case UUID:
		return "uuid"
	}
	return fmt.Sprintf("type %d", uint8(t))
}

// Bits is a double by its bits (IEEE 754), as math.Float64bits gives them.
type Bits uint64

// MessageType says what a message is.
type MessageType uint8

// The types of messages.
const (
	Call MessageType = iota + 1
	Reply
	Exception // the answer to a call that could not be answered
	Oneway    // a call that is never answered
)

// String names the type in lower case.
func (t MessageType) String() string {
	if t < Call || t > Oneway {
		return fmt.Sprintf("message type %d", uint8(t))
	}
	return [...]string{"call", "reply", "exception", "oneway"}[t-1]
}

// Message is what a message begins with. A struct follows: the arguments, the
// result, or the exception.
type Message struct {
	Name string // of the function
	Type MessageType
	Seq  int32 // the client's number for the call; the answer repeats it
}
