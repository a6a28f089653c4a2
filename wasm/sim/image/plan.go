package image

import (
	"reflect"
	"strings"
	"unsafe"
)

// plan says how values of a type are copied, and where they name other memory.
type plan struct {
	of     reflect.Type
	size   uintptr // 0: its values are left alone
	salt   uint64  // hashed with an address, so that types at one place get different slots
	bare   bool    // there is no pointer in it: it is bytes
	direct bool    // an interface holds the value, not its address
	links  []link  // to be followed
	parts  []link  // the fields that are kept, where they are met one by one
	row    int     // an array's length: it is met as a row of elem
	key    *plan   // of a map
	elem   *plan   // of a map or an array
	spare  entries // to read maps into
}

// link is a place in a value that names other memory, or one of its parts.
type link struct {
	offset uintptr
	kind   kind
	to     *plan
	count  int // of an array's elements
}

type kind uint8

const (
	toPart kind = iota
	toPointer
	toSlice
	toMap
	toInterface
	toArray // whose elements have links
)

// largeStruct is the size in bytes from which on a struct's fields are kept one by one.
const largeStruct = 1 << 10

// plans makes each type's plan once.
type plans struct {
	bytes  *plan
	byType map[reflect.Type]*plan
	byWord map[unsafe.Pointer]*plan // by what an interface says of the type it holds
}

func newPlans() plans {
	s := plans{byType: map[reflect.Type]*plan{}, byWord: map[unsafe.Pointer]*plan{}}
	s.bytes = s.of(reflect.TypeFor[byte]())
	return s
}

func (s *plans) of(t reflect.Type) *plan {
	if p := s.byType[t]; p != nil {
		return p
	}
	p := &plan{of: t, size: t.Size(), salt: uint64(len(s.byType)) << 48, bare: bare(t), direct: direct(t)}
	s.byType[t] = p // before its links, which may lead back here
	if isRuntime(t) {
		p.size = 0
		return p
	}
	switch t.Kind() {
	case reflect.Map:
		p.key, p.elem = s.of(t.Key()), s.of(t.Elem())
	case reflect.Array:
		p.row, p.elem = t.Len(), s.of(t.Elem())
	case reflect.Struct:
		p.parts = s.parts(t)
	}
	p.links = s.links(nil, t, 0)
	return p
}

// parts are a struct's fields, if some are left out, or it is large.
func (s *plans) parts(t reflect.Type) (parts []link) {
	if !leavesOut(t) && (bare(t) || t.Size() < largeStruct) {
		return nil
	}
	parts = []link{}
	for i := range t.NumField() {
		switch f := t.Field(i); f.Tag.Get("image") {
		case "-":
		case "fixed": // the slice is kept, and leads nowhere
			parts = append(parts, link{offset: f.Offset, to: &plan{of: f.Type, size: f.Type.Size()}})
		default:
			parts = append(parts, link{offset: f.Offset, to: s.of(f.Type)})
		}
	}
	return parts
}

// leavesOut says that not all of a value is kept.
func leavesOut(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Array:
		return leavesOut(t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			if f := t.Field(i); f.Tag.Get("image") == "-" || leavesOut(f.Type) {
				return true
			}
		}
	}
	return false
}

// links adds to all where a value at an offset names other memory.
func (s *plans) links(all []link, t reflect.Type, offset uintptr) []link {
	add := func(kind kind, to *plan, count int) {
		if to.size > 0 {
			all = append(all, link{offset, kind, to, count})
		}
	}
	switch t.Kind() {
	case reflect.Pointer:
		add(toPointer, s.of(t.Elem()), 1)
	case reflect.Slice:
		add(toSlice, s.of(t.Elem()), 0)
	case reflect.Map:
		add(toMap, s.of(t), 1)
	case reflect.Interface:
		add(toInterface, s.of(t), 1)
	case reflect.Array:
		// Not the links of the element's plan: in a recursive type they may not be known yet.
		if len(s.links(nil, t.Elem(), 0)) > 0 {
			add(toArray, s.of(t.Elem()), t.Len())
		}
	case reflect.Struct:
		for i := 0; i < t.NumField() && !isRuntime(t); i++ {
			if f := t.Field(i); f.Tag.Get("image") == "" {
				all = s.links(all, f.Type, offset+f.Offset)
			}
		}
	}
	return all
}

// behind is the plan of what an interface at some place holds.
func (s *plans) behind(at unsafe.Pointer, as *plan) *plan {
	word := (*face)(at).word
	p := s.byWord[word]
	if p == nil {
		p = s.of(reflect.NewAt(as.of, at).Elem().Elem().Type())
		s.byWord[word] = p
	}
	return p
}

// isRuntime says that a type is the business of Go's runtime.
func isRuntime(t reflect.Type) bool {
	top, _, _ := strings.Cut(t.PkgPath(), "/")
	return top == "reflect" || top == "internal" || top == "sync" || top == "runtime"
}

// direct says that an interface holds a type's values themselves, not their addresses.
// Go's rule for that changes between its versions, so a zero value is looked at.
func direct(t reflect.Type) bool {
	if t.Size() != unsafe.Sizeof(uintptr(0)) {
		return false
	}
	zero := reflect.Zero(t).Interface()
	return (*face)(unsafe.Pointer(&zero)).data == nil
}

// bare says that a type has no pointers.
func bare(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Array:
		return bare(t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			if !bare(t.Field(i).Type) {
				return false
			}
		}
		return true
	}
	return t.Kind() <= reflect.Complex128
}

func (p *plan) alloc(count int) unsafe.Pointer {
	return reflect.MakeSlice(reflect.SliceOf(p.of), count, count).UnsafePointer()
}

func (p *plan) copy(to, from unsafe.Pointer, count int) {
	if p.bare {
		copy(raw(to, count*int(p.size)), raw(from, count*int(p.size)))
		return
	}
	reflect.Copy(reflect.SliceAt(p.of, to, count), reflect.SliceAt(p.of, from, count))
}
