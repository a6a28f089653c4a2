package image

import (
	"reflect"
	"slices"
	"unsafe"
)

// Images are what memory held at several instants.
type Images struct {
	roots   []reach
	plans   plans
	objects objects
	copies  copies

	kept  []ID // those that can be loaded, the oldest first
	last  ID
	stale bool // some were dropped since the last sweep

	walk    uint32 // numbers the walks, to know what the present one has met
	loading ID     // what the present walk loads; 0: it takes an image
	todo    []reach
	work    int
}

// ID names an image; later ones are greater.
type ID uint32

// reach is memory that is in the image, and whose links are to be followed.
type reach struct {
	at    unsafe.Pointer
	plan  *plan
	count int
}

// New prepares for images of all that can be reached from some pointers.
func New(roots ...any) *Images {
	m := &Images{plans: newPlans()}
	for _, r := range roots {
		v := reflect.ValueOf(r)
		m.roots = append(m.roots, reach{v.UnsafePointer(), m.plans.of(v.Type().Elem()), 1})
	}
	return m
}

// Take remembers the present.
func (m *Images) Take() ID {
	m.sweep()
	m.last++
	m.kept = append(m.kept, m.last)
	m.visitAll(0)
	return m.last
}

// Load puts back what memory held when an image was taken.
func (m *Images) Load(id ID) {
	if !slices.Contains(m.kept, id) {
		panic("image: it was dropped, or never taken")
	}
	m.visitAll(id)
}

// Drop gives up an image, and before long the memory that only it needs.
func (m *Images) Drop(id ID) {
	m.kept = slices.DeleteFunc(m.kept, func(kept ID) bool { return kept == id })
	m.stale = true
}

// Bytes is about how much memory the images take.
func (m *Images) Bytes() int {
	m.sweep()
	return m.copies.bytes + m.objects.bytes()
}

// Work is how much the last Take or Load had to look at: in bytes compared.
// An object or a map's entry counts as many bytes as take equally long.
func (m *Images) Work() int { return m.work }

const (
	objectWork = 500  // of meeting an object
	entryWork  = 1500 // of reading a map's entry
)

func (m *Images) visitAll(loading ID) {
	m.loading = loading
	m.walk++
	m.work = 0
	for _, r := range m.roots {
		m.visit(r.at, r.plan, r.count)
	}
	for len(m.todo) > 0 {
		r := m.todo[len(m.todo)-1]
		m.todo = m.todo[:len(m.todo)-1]
		for value := range r.count {
			for i := range r.plan.links {
				l := &r.plan.links[i]
				m.follow(unsafe.Add(r.at, uintptr(value)*r.plan.size+l.offset), l)
			}
		}
	}
	clear(m.todo[:cap(m.todo)]) // it would keep garbage alive
}

// slice and face are how Go keeps slices and interfaces.
type (
	slice struct {
		data     unsafe.Pointer
		len, cap int
	}
	face struct{ word, data unsafe.Pointer }
)

// follow visits the memory that the link at an address leads to.
func (m *Images) follow(at unsafe.Pointer, l *link) {
	switch l.kind {
	case toPointer:
		if p := *(*unsafe.Pointer)(at); p != nil {
			m.visit(p, l.to, 1)
		}
	case toMap:
		if p := *(*unsafe.Pointer)(at); p != nil {
			m.meetMap(p, l.to)
		}
	case toSlice:
		if s := (*slice)(at); s.len > 0 {
			m.visit(s.data, l.to, s.len)
		}
	case toArray:
		m.todo = append(m.todo, reach{at, l.to, l.count})
	case toInterface:
		f := (*face)(at)
		if f.word == nil {
			return
		}
		if p := m.plans.behind(at, l.to); len(p.links) > 0 {
			value := f.data // immutable itself, but what it points to may change
			if p.direct {
				value = unsafe.Pointer(&f.data)
			}
			m.todo = append(m.todo, reach{value, p, 1})
		}
	}
}

// pageBytes is how finely long rows are compared and kept.
const pageBytes = 1024

// visit meets the values of a row. Long rows are cut where addresses are
// multiples of pageBytes: one that has grown, or lost its first values, still has
// most of its pages.
func (m *Images) visit(at unsafe.Pointer, p *plan, count int) {
	switch {
	case p.size == 0 || count == 0:
		return
	case p.parts != nil:
		for value := range count {
			for _, part := range p.parts {
				if part.to.size > 0 {
					m.visit(unsafe.Add(at, uintptr(value)*p.size+part.offset), part.to, 1)
				}
			}
		}
		return
	case p.row > 0:
		m.visit(at, p.elem, count*p.row)
		return
	case p.bare:
		p, count = m.plans.bytes, count*int(p.size)
	}
	for count > 1 && count*int(p.size) > pageBytes {
		room := pageBytes - int(uintptr(at)%pageBytes)
		n := (room + int(p.size) - 1) / int(p.size)
		if n >= count {
			break
		}
		m.meet(at, p, n)
		at = unsafe.Add(at, n*int(p.size)) // never behind the row: that would be a pointer to something else
		count -= n
	}
	m.meet(at, p, count)
}

// meet keeps an object or puts it back, the first time that a walk comes by, and
// again if it is longer than the walk has known.
func (m *Images) meet(at unsafe.Pointer, p *plan, count int) {
	o := m.objects.find(at, p)
	met := 0
	if o.walk == m.walk {
		if met = int(o.met); met >= count {
			return
		}
	}
	o.walk, o.met = m.walk, int32(count)
	size := count * int(p.size)
	m.work += objectWork + size
	if m.loading != 0 {
		if v := o.at(m.loading); !same(v.copy, at, size) {
			p.copy(at, v.copy, count)
		}
	} else {
		o.seen = m.last
		if int(o.count) < count || !same(o.copy, at, size) {
			o.renew(m.last, count, m.copies.of(at, p, count))
		}
	}
	if len(p.links) > 0 {
		m.todo = append(m.todo, reach{unsafe.Add(at, met*int(p.size)), p, count - met})
	}
}

// sweep forgets what no image needs.
func (m *Images) sweep() {
	if !m.stale {
		return
	}
	m.stale = false
	m.copies.forget()
	m.objects.sweep(m.kept, &m.copies)
}
