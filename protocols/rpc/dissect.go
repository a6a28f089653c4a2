package rpc

import (
	"fmt"
	"strconv"

	"grapevine/protocols/field"
	"grapevine/protocols/field/shape"
)

func sayKind(v uint64) string { return fmt.Sprintf("%d (%v)", v, FrameKind(v)) }
func sayHex(v uint64) string  { return fmt.Sprintf("%08x", v) }
func sayCode(v uint64) string { return fmt.Sprintf("%d (%v)", v, Code(v)) }

func sayBoot(v uint64) string {
	if v == 0 {
		return "0 (not known yet)"
	}
	return strconv.FormatUint(v, 10)
}

func sayBudget(v uint64) string {
	if v == 0 {
		return "0 (for ever)"
	}
	return fmt.Sprintf("%d µs", v)
}

var (
	kindShape = shape.Shape{Name: "kind", Say: sayKind}
	bootShape = shape.Shape{Name: "boot", Say: sayBoot}
)

// frameShapes are the frames of wire.go, by kind.
var frameShapes = [frameKinds]shape.Shape{
	Request: {Name: "request", Parts: []shape.Shape{kindShape, {Name: "client"}, {Name: "number"}, {Name: "attempt"}, bootShape, {Name: "call ID"},
		{Name: "signature", Say: sayHex}, {Name: "budget", Say: sayBudget}, {Name: "arguments"}}},
	Reply:   {Name: "reply", Parts: []shape.Shape{kindShape, {Name: "client"}, {Name: "number"}, bootShape, {Name: "result"}}},
	Failure: {Name: "error", Parts: []shape.Shape{kindShape, {Name: "client"}, {Name: "number"}, bootShape, {Name: "code", Say: sayCode}, {Name: "text"}}},
	Cancel:  {Name: "cancel", Parts: []shape.Shape{kindShape, {Name: "client"}, {Name: "number"}}},
}

var (
	argumentsShape = shape.Shape{Name: "arguments", Each: &shape.Shape{Name: "argument"}}
	resultShape    = shape.Shape{Name: "result"}
)

// Dissect names every byte of a frame. Bytes that are no frame come out as one
// field that says why.
func Dissect(b []byte) field.Field {
	frame, err := ReadFrame(b)
	if err != nil {
		return shape.Unread(b, err)
	}
	f := frameShapes[frame.Kind].Field(b)
	f.Value = fmt.Sprintf("call %d of client %d", frame.Call.Number, frame.Call.Client)
	switch frame.Kind {
	case Request:
		openBody(&f, b, &argumentsShape, len(frame.Body))
	case Reply:
		openBody(&f, b, &resultShape, len(frame.Body))
	}
	return f
}

// openBody shows the CBOR inside a frame's last element, a byte string of size bytes.
func openBody(f *field.Field, b []byte, s *shape.Shape, size int) {
	last := &f.Children[len(f.Children)-1]
	at := len(b) - size
	if size == 0 || at <= last.Offset {
		return
	}
	inner, end := s.FieldAt(b, at)
	last.Value = ""
	last.Children = []field.Field{{Name: "byte string", Value: fmt.Sprintf("of %d", size), Offset: last.Offset, Length: at - last.Offset}, inner}
	if end < len(b) {
		last.Children = append(last.Children, field.Field{Name: "not understood", Value: fmt.Sprintf("%d bytes", len(b)-end), Offset: end, Length: len(b) - end})
	}
}
