package codec

import (
	"strings"

	"grapevine/protocols/field"
)

// Sizes returns how many bytes of a message belong to each field of a schema,
// with tags, keys and lengths; and how many to none: brackets, commas, fields
// that are not known. f is the Field of a Reading by that schema.
func Sizes(s *Schema, f field.Field) (fields []int, others int) {
	fields, others = make([]int, len(s.Fields)), f.Length
	for _, child := range f.Children {
		if i := s.fieldOf(child); i >= 0 {
			fields[i] += child.Length
			others -= child.Length
		}
	}
	return fields, others
}

// fieldOf is the field that a part of a message belongs to, -1 for none.
func (s *Schema) fieldOf(part field.Field) int {
	name, _, _ := strings.Cut(strings.TrimPrefix(part.Name, "key of "), "[")
	return s.byName(name)
}

// BytesOf returns the bytes of a message that belong to one field of a schema. f is the
// Field of its Reading by that schema.
func BytesOf(s *Schema, i int, f field.Field, message []byte) (b []byte) {
	for _, child := range f.Children {
		if s.fieldOf(child) == i {
			b = append(b, message[child.Offset:child.Offset+child.Length]...)
		}
	}
	return b
}
