package thrift

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/field"
	"grapevine/protocols/thrift/wire"
)

// order is a struct with what structs have.
type order struct{}

func (order) Write(w wire.Writer) {
	w.Struct()
	w.Field(1, wire.Struct)
	w.Struct()
	w.Field(1, wire.String)
	w.String("tea")
	w.Field(2, wire.Bool)
	w.Bool(true)
	w.Field(3, wire.List)
	w.List(wire.Struct, 1)
	w.Struct()
	w.Field(1, wire.I32)
	w.I32(300)
	w.Stop()
	w.End()
	w.Stop()
	w.Field(40, wire.Map)
	w.Map(wire.I64, wire.String, 1)
	w.I64(-1)
	w.String("")
	w.End()
	w.Field(41, wire.Set)
	w.Set(wire.I8, 0)
	w.End()
	w.Stop()
}
func (order) Read(r wire.Reader) { wire.Skip(r, wire.Struct) }

func described(method string, result bool) *Description {
	if method != "Orders:place" || result {
		return nil
	}
	item := &Description{Name: "Item", Fields: []DescribedField{{ID: 1, Name: "count"}}}
	return &Description{Name: "place_args", Fields: []DescribedField{{ID: 1, Name: "order", Struct: &Description{
		Name: "Order", Fields: []DescribedField{{ID: 1, Name: "customer"}, {ID: 3, Name: "items", Struct: item}}}}}}
}

func tree(b *strings.Builder, fields []field.Field, said []byte, depth int) {
	for _, f := range fields {
		fmt.Fprintf(b, "%s%s", strings.Repeat("  ", depth), f.Name)
		if f.Value != "" {
			fmt.Fprintf(b, ": %s", f.Value)
		}
		if len(f.Children) == 0 {
			fmt.Fprintf(b, " | %q", said[f.Offset:f.Offset+f.Length])
		}
		b.WriteString("\n")
		tree(b, f.Children, said, depth+1)
	}
}

func covered(t testing.TB, fields []field.Field, said []byte) {
	t.Helper()
	if len(said) == 0 {
		return
	}
	if gap := field.Gaps(field.Field{Children: fields}, len(said)); gap != "" {
		var b strings.Builder
		tree(&b, fields, said, 0)
		t.Fatalf("%s\n%s", gap, b.String())
	}
}

func TestDissect(t *testing.T) {
	all(t, func(t *testing.T, config Config) {
		c := NewClient(config)
		c.Call(0, "Orders:place", order{}, Options{})
		said := append([]byte(nil), c.Output()...)
		d := Dissector{Protocol: config.Protocol, Transport: config.Transport, Describe: described}
		var b strings.Builder
		tree(&b, d.Dissect(said, true), said, 0)
		for _, want := range []string{"Orders:place: call 1\n", "  order: Order\n", "    customer: tea", "    field 2: true", "    items: 1 of struct\n", "        count: 300", "  field 40: 1 of i64 to string\n", ": -1", "0 of i8"} {
			if !strings.Contains(b.String(), want) {
				t.Errorf("%q is not in\n%s", want, b.String())
			}
		}
		if strings.Contains(b.String(), "not understood") || strings.Contains(b.String(), "left over") {
			t.Error(b.String())
		}
		said = append(said, said...)
		for n := range said {
			covered(t, d.Dissect(said[:n], true), said[:n])
		}
		if testing.Verbose() && config.Transport == Header {
			t.Log(b.String())
		}
	})
}

// Node's client sends a call as one chunk; others cut it where they like.
func TestDissectChunks(t *testing.T) {
	c := NewClient(Config{Transport: Buffered})
	c.Call(0, "Orders:place", order{}, Options{})
	call := c.Output()
	const head = "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
	said := fmt.Appendf(nil, head+"%x\r\n%s\r\n0\r\n\r\n", len(call), call)
	said = fmt.Appendf(said, head+"3;a=b\r\n%s\r\n%x\r\n%s\r\n0\r\nA: b\r\n\r\n", call[:3], len(call)-3, call[3:])
	d := Dissector{Transport: HTTP, Describe: described}
	top := d.Dissect(said, true)
	var b strings.Builder
	tree(&b, top, said, 0)
	if got := b.String(); len(top) != 2 || !strings.Contains(got, "    customer: tea") || strings.Count(got, "part of a message") != 2 || strings.Contains(got, "not understood") {
		t.Errorf("expected a call with its fields, and one in two parts:\n%s", got)
	}
	for n := range len(said) + 1 {
		covered(t, d.Dissect(said[:n], true), said[:n])
	}
}

func FuzzDissect(f *testing.F) {
	for p := range wire.Protocol(4) {
		for by := range Transport(4) {
			c := NewClient(Config{Protocol: p, Transport: by})
			c.Call(0, "Orders:place", order{}, Options{})
			f.Add(uint8(p)<<2|uint8(by), c.Output())
		}
	}
	f.Add(uint8(HTTP), []byte("POST /\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n!\r\n0\r\n\r\n"))
	f.Fuzz(func(t *testing.T, how uint8, said []byte) {
		d := Dissector{Protocol: wire.Protocol(how >> 2 & 3), Transport: Transport(how & 3), Describe: described}
		covered(t, d.Dissect(said, how>>4&1 == 0), said)
	})
}

// Sequence IDs turn negative when a client's counter wraps.
func TestDissectNegativeSequenceID(t *testing.T) {
	for _, elements := range []int{1, maxElements + 1} {
		w := wire.NewWriter(wire.Compact, nil)
		w.Message(wire.Message{Name: "sum", Type: wire.Call, Seq: -7})
		w.Struct()
		w.Field(1, wire.List)
		w.List(wire.I8, elements)
		for range elements {
			w.I8(1)
		}
		w.Stop()
		var b strings.Builder
		tree(&b, Dissector{Protocol: wire.Compact}.Dissect(w.Bytes(), true), w.Bytes(), 0)
		if got := b.String(); !strings.Contains(got, "sequence ID: -7") || !strings.Contains(got, `name: sum | "sum"`) {
			t.Errorf("expected the ID and the name, got\n%s", got)
		}
	}
}

// A frame may hold several messages, or a part of one.
func TestDissectFrames(t *testing.T) {
	for p := range wire.Protocol(4) {
		c := NewClient(Config{Protocol: p, Transport: Buffered})
		c.Call(0, "Orders:place", order{}, Options{})
		call := c.Output()
		calls := bytes.Repeat(call, 3)
		d := Dissector{Protocol: p, Transport: Framed, Describe: described}
		for cut := 1; cut < len(calls); cut++ {
			var said []byte
			for _, part := range [][]byte{calls[:cut], calls[cut:]} {
				said = append(binary.BigEndian.AppendUint32(said, uint32(len(part))), part...)
			}
			whole := 2
			if cut%len(call) == 0 {
				whole = 3
			}
			top := d.Dissect(said, true)
			var b strings.Builder
			tree(&b, top, said, 0)
			if got := b.String(); len(top) != 3 || strings.Count(got, "Orders:place: call 1\n") != 3 ||
				strings.Count(got, "    customer: tea") != whole || strings.Contains(got, "not understood") {
				t.Fatalf("%v, cut at %d: expected 3 calls, %d with their fields:\n%s", p, cut, whole, got)
			}
			for _, n := range []int{cut, cut + frameHead, cut + frameHead + 2, len(said) - 1, len(said)} {
				covered(t, d.Dissect(said[:n], true), said[:n])
			}
		}
	}
}
