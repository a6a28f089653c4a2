package rabbitmq

import "slices"

// line is a first-in, first-out list. When it is empty it keeps its memory, unless
// that is much.
type line[T any] struct {
	items []T
	gone  int // of items
	keeps int // how many places it keeps when it is empty; 0: maxKept
}

// maxKept is how many places an empty line keeps.
const maxKept = 64 << 10

func (l *line[T]) len() int { return len(l.items) - l.gone }

func (l *line[T]) all() []T { return l.items[l.gone:] }

func (l *line[T]) push(v T) { l.items = append(l.items, v) }

// next takes the first one of a line that is not empty.
func (l *line[T]) next() T {
	v := l.items[l.gone]
	l.drop(1)
	return v
}

// drop takes away the first n.
func (l *line[T]) drop(n int) {
	clear(l.items[l.gone : l.gone+n])
	switch l.gone += n; {
	case l.gone < len(l.items) && l.gone <= len(l.items)/2:
	case l.gone == len(l.items) && cap(l.items) > max(l.keeps, maxKept):
		l.items, l.gone = nil, 0
	default:
		left := copy(l.items, l.all())
		clear(l.items[max(left, l.gone):])
		l.items, l.gone = l.items[:left], 0
	}
}

// insert puts one before a place. Those at the nearer end make room, if they can.
func (l *line[T]) insert(at int, v T) {
	if l.gone == 0 || at >= l.len()-at {
		l.items = slices.Insert(l.items, l.gone+at, v)
		return
	}
	l.gone--
	all := l.all()
	copy(all, all[1:at+1])
	all[at] = v
}

// cut takes away those from one place up to another. Those at the nearer end close up.
func (l *line[T]) cut(from, to int) {
	all := l.all()
	if from <= len(all)-to {
		copy(all[to-from:], all[:from])
		l.drop(to - from)
		return
	}
	clear(all[from+copy(all[from:], all[to:]):])
	l.items = l.items[:len(l.items)-(to-from)]
}
