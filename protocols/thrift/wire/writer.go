package wire

// Writer writes values behind one another. It takes what it is given: that a
// struct's values come in order is its caller's duty.
type Writer interface {
	// Message begins a message, and End ends it.
	Message(m Message)
	// Struct begins a struct. Field comes before each value in it, Stop ends it.
	Struct()
	Field(id int16, t Type)
	Stop()
	// List, Set and Map say how many elements follow, and of what type; a map's
	// are key, value, key, value. End ends each of them.
	List(of Type, n int)
	Set(of Type, n int)
	Map(key, value Type, n int)
	End()

	Bool(v bool)
	I8(v int8)
	I16(v int16)
	I32(v int32)
	I64(v int64)
	Double(v Bits)
	String(v string)
	Binary(v []byte)
	UUID(v [16]byte)

	// Bytes returns all that was written.
	Bytes() []byte
	// Reset makes the writer a new one that appends to b.
	Reset(b []byte)
}

// NewWriter returns a writer that appends to b.
func NewWriter(p Protocol, b []byte) Writer {
	switch p {
	case Compact:
		return &compactWriter{b: b}
	case JSON:
		return &jsonWriter{b: b}
	}
	return &binaryWriter{b: b, old: p == OldBinary}
}
