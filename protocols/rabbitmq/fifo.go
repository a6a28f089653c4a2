package rabbitmq

import (
	"cmp"
	"slices"
)

// fifo is a line of entries by their ids, that mostly grows at the end and shrinks
// at the front.
type fifo struct{ line[*entry] }

func (f *fifo) first() *entry {
	if f.len() == 0 {
		return nil
	}
	return f.all()[0]
}

// find returns where among all an entry is, or would be.
func (f *fifo) find(id uint64) (at int, found bool) {
	if first := f.first(); first == nil || id <= first.id {
		return 0, first != nil && id == first.id
	}
	return slices.BinarySearchFunc(f.all(), id, func(e *entry, id uint64) int { return cmp.Compare(e.id, id) })
}

// add puts an entry to where its id belongs: mostly at an end.
func (f *fifo) add(e *entry) {
	if n := f.len(); n == 0 || f.all()[n-1].id < e.id {
		f.push(e)
		return
	}
	at, _ := f.find(e.id)
	f.insert(at, e)
}

// get returns an entry; nil: it is not there.
func (f *fifo) get(id uint64) *entry {
	if at, found := f.find(id); found {
		return f.all()[at]
	}
	return nil
}

// remove takes out an entry that is there.
func (f *fifo) remove(e *entry) {
	at, _ := f.find(e.id)
	f.cut(at, at+1)
}
