package hessian

import "strconv"

// Kind says what a Value is.
type Kind uint8

const (
	NullKind Kind = iota
	BoolKind
	IntKind  // of 32 bits
	LongKind // of 64
	DoubleKind
	DateKind
	StringKind
	BinaryKind
	ListKind
	MapKind
	ObjectKind
	RefKind // a list, map or object that was there before, or that this is in
)

var kindNames = [...]string{"null", "boolean", "int", "long", "double", "date", "string", "binary", "list", "map", "object", "reference"}

// String names the kind as Hessian does.
func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return "kind " + strconv.Itoa(int(k))
}

// Value is anything that Hessian can say. The zero Value is null.
type Value struct {
	Kind Kind
	// Bits is a boolean as 0 or 1, an int or a long in two's complement, a double as
	// IEEE 754 has it, a date in milliseconds since 1970, and of a reference the
	// number of what is meant: lists, maps and objects of a body are counted from
	// 0 on as they begin.
	Bits  uint64
	Text  string   // a string, or a binary's bytes
	Class string   // of an object; of a list or a map, if it says one
	Names []string // an object's fields
	Items []Value  // what is in a list; an object's fields; a map's key, value, key, value
}

// The constructors.

func Bool(is bool) Value {
	if is {
		return Value{Kind: BoolKind, Bits: 1}
	}
	return Value{Kind: BoolKind}
}

func Int(n int32) Value          { return Value{Kind: IntKind, Bits: uint64(int64(n))} }
func Long(n int64) Value         { return Value{Kind: LongKind, Bits: uint64(n)} }
func Double(bits uint64) Value   { return Value{Kind: DoubleKind, Bits: bits} }
func Date(millis int64) Value    { return Value{Kind: DateKind, Bits: uint64(millis)} }
func Text(s string) Value        { return Value{Kind: StringKind, Text: s} }
func Binary(b []byte) Value      { return Value{Kind: BinaryKind, Text: string(b)} }
func Reference(number int) Value { return Value{Kind: RefKind, Bits: uint64(number)} }

// ListOf is a list. Java's arrays have a class: "[string", "[int", "[grapevine.Order".
func ListOf(class string, items ...Value) Value {
	return Value{Kind: ListKind, Class: class, Items: items}
}

// MapOf is a map, of key, value, key, value.
func MapOf(class string, items ...Value) Value {
	return Value{Kind: MapKind, Class: class, Items: items}
}

// Object is an object of a Java class, with as many names as items.
func Object(class string, names []string, items ...Value) Value {
	return Value{Kind: ObjectKind, Class: class, Names: names, Items: items}
}

// Get is an object's field, or a map's value under a text; null if there is none.
func (v Value) Get(name string) Value {
	switch v.Kind {
	case ObjectKind:
		for i, n := range v.Names {
			if n == name && i < len(v.Items) {
				return v.Items[i]
			}
		}
	case MapKind:
		for i := 0; i+1 < len(v.Items); i += 2 {
			if k := &v.Items[i]; k.Kind == StringKind && k.Text == name {
				return v.Items[i+1]
			}
		}
	}
	return Value{}
}

// Number is an int, a long, a date or a boolean as a number.
func (v Value) Number() int64 { return int64(v.Bits) }

// IsNull says whether there is nothing.
func (v Value) IsNull() bool { return v.Kind == NullKind }
