package stub

import (
	"fmt"
	"strings"

	"grapevine/protocols/thrift/wire"
)

// Struct is a generated one: it names its fields to f, in their order.
type Struct interface{ Fields(f *Fields) }

// Fields goes through the fields of a struct: it has a writer, a reader, or a
// description to fill in.
type Fields struct {
	w     wire.Writer
	text  *text // w, if that writes for people
	r     wire.Reader
	about *description

	required bool // the next field has to come

	// Of the struct that is being read:
	id    int16 // the field that has come
	typ   wire.Type
	taken bool
	over  bool // none comes any more
	count int  // required fields before the next one
	seen  uint64
	depth int
	of    Struct
}

// Required says that the next field has to come.
func (f *Fields) Required() *Fields {
	f.required = true
	return f
}

// next says whether a field's value is to be carried now. has: there is one to write.
func (f *Fields) next(id int16, name string, t wire.Type, has bool) bool {
	required := f.required
	f.required = false
	if f.about != nil {
		f.about.field(id, name)
		return true
	}
	if f.w != nil {
		switch {
		case !has:
		case f.text != nil:
			f.text.field(name)
		default:
			f.w.Field(id, t)
		}
		return has
	}
	var bit uint64
	if required {
		bit = 1 << f.count
		f.count++
	}
	switch {
	case f.over:
		if required && f.seen&bit == 0 {
			f.r.Fail("the required field %s of %s is missing", name, nameOf(f.of))
		}
		return false
	case f.taken || f.id != id || f.typ != t:
		return false
	}
	f.taken = true
	f.seen |= bit
	return true
}

// nameOf is a struct's name without its package's.
func nameOf(s Struct) string {
	name := fmt.Sprintf("%T", s)
	return name[strings.LastIndexByte(name, '.')+1:]
}

// Write writes a struct.
func Write(w wire.Writer, s Struct) { (&Fields{w: w}).carry(s) }

// Read reads a struct. What does not come has its default.
func Read(r wire.Reader, s Struct) { (&Fields{r: r}).carry(s) }

// carry writes or reads a whole struct.
func (f *Fields) carry(s Struct) {
	if f.w != nil {
		if f.text != nil {
			f.text.begin(nameOf(s))
		}
		f.w.Struct()
		s.Fields(f)
		f.w.Stop()
		return
	}
	if f.about != nil {
		f.about.structure(s)
		return
	}
	if f.depth == wire.MaxDepth {
		f.r.Fail("structs lie in one another more than %d deep", wire.MaxDepth)
		return
	}
	if d, ok := s.(interface{ Defaults() }); ok {
		d.Defaults()
	}
	around := *f
	*f = Fields{r: f.r, depth: f.depth + 1, of: s}
	f.r.Struct()
	for f.id, f.typ = f.r.Field(); f.typ != wire.Stop; f.id, f.typ = f.r.Field() {
		f.taken, f.count = false, 0
		s.Fields(f)
		if !f.taken {
			wire.Skip(f.r, f.typ)
		}
	}
	f.over, f.count = true, 0
	s.Fields(f)
	*f = around
}

// Value carries a field that always has a value.
func Value[T any](f *Fields, id int16, name string, v *T, k Kind[T]) {
	if f.next(id, name, k.wire, true) {
		k.carry(f, v)
	}
}

// Pointer carries a field that is nil if there is none.
func Pointer[T any](f *Fields, id int16, name string, v **T, k Kind[T]) {
	if f.next(id, name, k.wire, *v != nil) {
		if f.w == nil {
			*v = new(T)
		}
		k.carry(f, *v)
	}
}

// Slice carries a field that is a nil slice if there is none.
func Slice[S ~[]E, E any](f *Fields, id int16, name string, v *S, k Kind[S]) {
	if f.next(id, name, k.wire, *v != nil) {
		k.carry(f, v)
	}
}
