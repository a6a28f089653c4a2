package zeromq

import "slices"

// queue is one direction of a pipe. Its writer counts by what the reader has told it
// last, and the reader tells it after each half of the mark: so a queue that was
// full takes nothing until half of it was read. These are libzmq's high and low
// water marks.
type queue struct {
	waiting  []Message
	mark     int // 0: no limit
	conflate bool
	written  int
	read     int
	told     int  // what the writer knows of read
	shut     bool // the writer found it full
	idle     bool // the reader found it empty
}

// full says whether the writer has to wait. If so, pop tells when it may go on.
func (q *queue) full() bool {
	q.shut = q.mark > 0 && q.written-q.told >= q.mark
	return q.shut
}

// push adds a message, and returns one that it replaces.
func (q *queue) push(m Message) (replaced Message) {
	if q.conflate {
		m = m[len(m)-1:] // of several parts the last is the newest
		if len(q.waiting) > 0 {
			replaced, q.waiting[0] = q.waiting[0], m
			return replaced
		}
	}
	q.written++
	q.waiting = append(q.waiting, m)
	return nil
}

// pop takes the oldest message. opened: the writer, who found it full, may go on.
func (q *queue) pop() (m Message, opened bool) {
	m, q.waiting[0] = q.waiting[0], nil
	if q.waiting = q.waiting[1:]; len(q.waiting) == 0 {
		q.waiting = nil
	}
	q.read++
	if q.mark > 0 && q.read%((q.mark+1)/2) == 0 {
		q.told = q.read
		opened, q.shut = q.shut, false
	}
	return m, opened
}

// clear forgets all, and returns what waited.
func (q *queue) clear() []Message {
	waited := q.waiting
	q.waiting, q.written, q.read, q.told, q.shut = nil, 0, 0, 0, false
	return waited
}

// ring takes turns among pipes, in libzmq's order: the first active ones of the
// list can go on, and the others come back behind them.
type ring struct {
	pipes   []*pipe
	active  int
	current int
}

func (r *ring) swap(i, j int) { r.pipes[i], r.pipes[j] = r.pipes[j], r.pipes[i] }

func (r *ring) add(p *pipe) {
	r.pipes = append(r.pipes, p)
	r.wake(p)
}

// wake brings back a pipe that could not go on.
func (r *ring) wake(p *pipe) {
	if i := slices.Index(r.pipes, p); i >= r.active {
		r.swap(i, r.active)
		r.active++
	}
}

func (r *ring) remove(p *pipe) {
	i := slices.Index(r.pipes, p)
	if i < 0 {
		return
	}
	if i < r.active {
		r.active--
		r.swap(i, r.active)
		if i = r.active; r.current == r.active {
			r.current = 0
		}
	}
	last := len(r.pipes) - 1
	r.pipes[i], r.pipes[last] = r.pipes[last], nil
	r.pipes = r.pipes[:last]
}

// next returns the pipe whose turn it is, of those that can go on; nil: none can.
func (r *ring) next(can func(p *pipe) bool) *pipe {
	for r.active > 0 {
		if p := r.pipes[r.current]; can(p) {
			r.current = (r.current + 1) % r.active
			return p
		}
		r.active--
		r.swap(r.current, r.active)
		if r.current == r.active {
			r.current = 0
		}
	}
	return nil
}
