package thrift

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"

	"grapevine/protocols/field"
	"grapevine/protocols/thrift/wire"
)

// values shows what a protocol writes: it reads the message, and whatever the
// reader has gone over since the last leaf is the next one.
type values struct {
	*dissection
	r    wire.Reader
	from int // of the message
}

// body shows a message without what is around it.
func (s *dissection) body(f *field.Field, fromClient bool) {
	v := values{s, wire.NewReader(s.protocol, s.said[s.at:s.end]), s.at}
	if m := title(f, v.r); v.r.Err() == nil {
		v.begin(&f.Children, m)
		v.fields(&f.Children, s.about(m, fromClient), 0)
		v.r.End()
		v.passed(&f.Children, "end", "")
	}
	var fault *wire.Fault
	switch err := v.r.Err(); {
	case errors.As(err, &fault):
		s.fault = fault.Text
	case err != nil && s.end < len(s.said):
		s.fault = "the message ends too early"
	case err != nil:
		s.short = true
	}
}

// title reads a message's beginning and, if it can be read, names f after it.
func title(f *field.Field, r wire.Reader) wire.Message {
	m := r.Message()
	if r.Err() == nil {
		f.Name, f.Value = m.Name, fmt.Sprintf("%v %d", m.Type, m.Seq)
	}
	return m
}

// about returns what is known of a message's struct.
func (s *dissection) about(m wire.Message, fromClient bool) *Description {
	name := m.Name
	if s.Method != nil && !fromClient {
		if called := s.Method(m.Seq); called != "" {
			name = called
		}
	}
	switch {
	case m.Type == wire.Exception:
		return describedError
	case s.Describe == nil:
		return nil
	}
	return s.Describe(name, !fromClient)
}

// passed shows what the reader went over, if anything.
func (v *values) passed(to *[]field.Field, name, value string) {
	if v.r.Err() == nil {
		v.leaf(to, name, value, v.from+v.r.Offset()-v.at)
	}
}

// begin shows what a message begins with. The reader has gone over it.
func (v *values) begin(to *[]field.Field, m wire.Message) {
	seq, kind := strconv.Itoa(int(m.Seq)), m.Type.String()
	switch {
	case v.protocol == wire.JSON:
		v.jsonBegin(to, "version", "name", "type", "sequence ID")
		return
	case v.protocol == wire.Compact:
		v.leaf(to, "protocol ID", "82", 1)
		v.leaf(to, "type and version", kind+", version 1", 1)
		_, n := binary.Uvarint(v.said[v.at:]) // a negative ID has more bits than v.varint takes
		v.leaf(to, "sequence ID", seq, n)
		v.varint(to, "length of name", strconv.Itoa)
	case v.said[v.at] == 0x80:
		v.leaf(to, "version", "1", 2)
		v.leaf(to, "type", kind, 2)
		v.number(to, "length of name", 4)
		v.leaf(to, "name", m.Name, len(m.Name))
	default:
		v.number(to, "length of name", 4)
		v.leaf(to, "name", m.Name, len(m.Name))
		v.leaf(to, "type", kind, 1)
	}
	if v.protocol == wire.Compact {
		v.passed(to, "name", m.Name)
	} else {
		v.passed(to, "sequence ID", seq)
	}
}

// jsonBegin shows an array's first elements, each with what stands before it.
func (v *values) jsonBegin(to *[]field.Field, names ...string) {
	b := v.said[v.at : v.from+v.r.Offset()]
	start, quoted := 0, false
	for i := 1; i < len(b) && len(names) > 1; i++ {
		switch {
		case b[i] == '\\':
			i++
		case b[i] == '"':
			quoted = !quoted
		case b[i] == ',' && !quoted:
			v.leaf(to, names[0], show(b[start+1:i]), i-start)
			names, start = names[1:], i
		}
	}
	v.passed(to, names[0], show(b[min(start+1, len(b)):]))
}

// fields shows a struct's fields, and its end.
func (v *values) fields(to *[]field.Field, about *Description, depth int) {
	v.r.Struct()
	v.passed(to, "begin", "")
	for v.r.Err() == nil {
		id, t := v.r.Field()
		if v.protocol == wire.JSON && v.r.Err() == nil && v.said[v.at] == '}' && v.from+v.r.Offset() > v.at+1 {
			v.leaf(to, "end of field", "", 1)
		}
		if t == wire.Stop {
			v.passed(to, "stop", "")
			return
		}
		f := field.Field{Name: "field " + strconv.Itoa(int(id)), Offset: v.at}
		known := about.field(id)
		if known != nil {
			f.Name = known.Name
		} else {
			known = &DescribedField{}
		}
		if v.protocol == wire.Binary || v.protocol == wire.OldBinary {
			v.leaf(&f.Children, "type", t.String(), 1)
			v.passed(&f.Children, "field", strconv.Itoa(int(id)))
		} else {
			v.passed(&f.Children, "field and type", fmt.Sprintf("%d, %v", id, t))
		}
		v.value(&f, t, known, depth)
		v.add(to, f)
	}
}

// add closes a field and adds it, if it has any bytes.
func (v *values) add(to *[]field.Field, f field.Field) {
	if len(f.Children) == 1 && f.Value != "" { // which says it all
		f.Children = nil
	}
	if f.Length = v.at - f.Offset; f.Length > 0 {
		*to = append(*to, f)
	}
}

// value shows a value as the rest of f.
func (v *values) value(f *field.Field, t wire.Type, about *DescribedField, depth int) {
	if depth++; depth >= wire.MaxDepth {
		v.r.Fail("values lie in one another more than %d deep", wire.MaxDepth)
		return
	}
	switch t {
	case wire.Struct:
		if about.Struct != nil {
			f.Value = about.Struct.Name
		}
		v.fields(&f.Children, about.Struct, depth)
	case wire.List, wire.Set:
		of, n := v.r.List()
		f.Value = fmt.Sprintf("%d of %v", n, of)
		v.passed(&f.Children, "size and type", f.Value)
		v.elements(&f.Children, n, func(one *field.Field) { v.value(one, of, about, depth) })
	case wire.Map:
		key, value, n := v.r.Map()
		if f.Value = "empty"; n > 0 {
			f.Value = fmt.Sprintf("%d of %v to %v", n, key, value)
		}
		v.passed(&f.Children, "size and types", f.Value)
		v.elements(&f.Children, n, func(one *field.Field) {
			for i, t := range [2]wire.Type{key, value} {
				part := field.Field{Name: [2]string{"key", "value"}[i], Offset: v.at}
				v.value(&part, t, [2]*DescribedField{{Struct: about.Key}, about}[i], depth)
				v.add(&one.Children, part)
			}
		})
	case wire.String:
		v.text(f)
	default:
		f.Value = v.simple(t)
		v.passed(&f.Children, "value", f.Value)
	}
}

// maxElements is how many elements of a list, a set or a map are shown one by one.
const maxElements = 200

func (v *values) elements(to *[]field.Field, n int, show func(one *field.Field)) {
	for i := 0; i < n && v.r.Err() == nil; i++ {
		one := field.Field{Name: "[" + strconv.Itoa(i) + "]", Offset: v.at}
		show(&one)
		if i < maxElements {
			v.add(to, one)
			continue
		}
		last := &(*to)[len(*to)-1]
		if i == maxElements {
			*to = append(*to, field.Field{Name: "more", Offset: one.Offset})
			last = &(*to)[len(*to)-1]
		}
		last.Value, last.Length = fmt.Sprintf("%d elements", i+1-maxElements), v.at-last.Offset
	}
	v.r.End()
	v.passed(to, "end", "")
}

// text shows a string, and before it its length, where the protocol has one.
func (v *values) text(f *field.Field) {
	text := v.r.String()
	if v.r.Err() != nil {
		return
	}
	f.Value = show([]byte(text))
	if v.protocol != wire.JSON {
		v.leaf(&f.Children, "length", strconv.Itoa(len(text)), v.from+v.r.Offset()-v.at-len(text))
	}
	v.passed(&f.Children, "string", f.Value)
}

func (v *values) simple(t wire.Type) string {
	switch t {
	case wire.Bool:
		return strconv.FormatBool(v.r.Bool())
	case wire.I8:
		return strconv.Itoa(int(v.r.I8()))
	case wire.I16:
		return strconv.Itoa(int(v.r.I16()))
	case wire.I32:
		return strconv.Itoa(int(v.r.I32()))
	case wire.I64:
		return strconv.FormatInt(v.r.I64(), 10)
	case wire.Double:
		return v.r.Double().String()
	case wire.UUID:
		return fmt.Sprintf("%x", v.r.UUID())
	}
	v.r.Fail("%s is the type of no value", t)
	return ""
}
