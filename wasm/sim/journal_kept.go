package sim

import (
	"slices"
	"sort"
	"unsafe"
)

// Limits of what a journal keeps. Beyond them goes first what lies ahead, then the oldest.
const (
	maxJournalBytes  = 24 << 20 // of memory: some 300,000 events with short payloads
	leastEvents      = 100_000  // before the present; to have room for them, old payloads go
	chunkEvents      = 1 << 12
	maxChunkPayloads = 1 << 20 // bytes: a chunk of long payloads has fewer events
)

// chunk is a run of kept events, with the payloads of those that sent one.
type chunk struct {
	events   []Event
	ends     []uint32 // where the payload of each event ends in payloads; nil: they are forgotten
	payloads []byte
}

func (c *chunk) full() bool {
	return len(c.events) == chunkEvents || len(c.payloads) >= maxChunkPayloads || c.ends == nil
}

// bytes is the memory that the chunk takes, used or not.
func (c *chunk) bytes() int {
	return cap(c.events)*int(unsafe.Sizeof(Event{})) + cap(c.ends)*4 + cap(c.payloads)
}

// until are its events up to and including one.
func (c *chunk) until(id EventID) []Event {
	// Where every event is kept, its ID says where it is.
	if i := id - c.events[0].ID; i < EventID(len(c.events)) && c.events[i].ID == id {
		return c.events[:i+1]
	}
	return c.events[:sort.Search(len(c.events), func(i int) bool { return c.events[i].ID > id })]
}

// chunkOf is the last chunk that begins with an event or before it, -1 for none.
func (j *Journal) chunkOf(id EventID) int {
	return sort.Search(len(j.kept), func(i int) bool { return j.kept[i].events[0].ID > id }) - 1
}

// find returns the chunk and the place in it of a kept event that has happened.
func (j *Journal) find(id EventID) (*chunk, int) {
	n := j.chunkOf(id)
	if n < 0 || id > j.total {
		return nil, 0
	}
	c := &j.kept[n]
	i := len(c.until(id)) - 1
	if c.events[i].ID != id {
		return nil, 0
	}
	return c, i
}

// repeats reports whether an event is what happened the last time that the run came here.
// If not, the run has forked, whatever the reason, and what lay ahead is forgotten.
func (j *Journal) repeats(e *Event, wanted bool) bool {
	c, i := j.find(e.ID)
	if c == nil && !wanted || c != nil && c.events[i] == *e {
		return true
	}
	j.forgetAfter(e.ID - 1)
	return false
}

// forget gives up the chunks from one place to before another.
func (j *Journal) forget(from, to int) {
	for _, c := range j.kept[from:to] {
		j.reuse(c)
	}
	j.kept = slices.Delete(j.kept, from, to)
}

func (j *Journal) reuse(c chunk) {
	if c.ends != nil {
		j.spare = append(j.spare, chunk{c.events[:0], c.ends[:0], c.payloads[:0]})
	}
}

func (j *Journal) forgetAfter(id EventID) {
	j.ahead = id
	n := j.chunkOf(id)
	j.forget(n+1, len(j.kept))
	if n < 0 {
		return
	}
	c := &j.kept[n]
	if c.events = c.until(id); c.ends != nil {
		c.ends = c.ends[:len(c.events)]
		c.payloads = c.payloads[:c.ends[len(c.ends)-1]]
	}
}

func (j *Journal) keep(e *Event, payload []byte) {
	// What was kept at another level has chunks of its own, so that prepend can drop it.
	if n := len(j.kept) - 1; n < 0 || j.kept[n].full() || j.kept[n].events[0].ID <= j.after {
		c := j.room() // before j.kept is read, which it changes
		j.kept = append(j.kept, c)
	}
	c := &j.kept[len(j.kept)-1]
	c.payloads = append(c.payloads, payload...)
	c.events = append(c.events, *e)
	c.ends = append(c.ends, uint32(len(c.payloads)))
}

// room is an empty chunk.
func (j *Journal) room() chunk {
	j.trim()
	if n := len(j.spare) - 1; n >= 0 {
		c := j.spare[n]
		j.spare = slices.Delete(j.spare, n, n+1)
		return c
	}
	c := chunk{events: make([]Event, 0, chunkEvents), ends: make([]uint32, 0, chunkEvents)}
	if n := len(j.kept); n > 0 { // payloads are mostly like those before
		c.payloads = make([]byte, 0, len(j.kept[n-1].payloads)*9/8)
	}
	return c
}

// size is the memory of all chunks up to that of an event, and how many events there are until it.
func (j *Journal) size(until EventID) (bytes, events int) {
	last := j.chunkOf(until)
	for n := range last {
		bytes, events = bytes+j.kept[n].bytes(), events+len(j.kept[n].events)
	}
	if last < 0 {
		return 0, 0
	}
	return bytes + j.kept[last].bytes(), events + len(j.kept[last].until(until))
}

// Full reports whether what the journal has of the past leaves no room for more of it.
func (j *Journal) Full() bool {
	bytes, events := j.size(j.total)
	oldBytes, oldEvents := j.size(j.after) // of another level
	// trim may free a chunk more than it must, and none is as large as this margin.
	return events-oldEvents >= leastEvents && bytes-oldBytes > maxJournalBytes-2*maxChunkPayloads
}

// trim brings the journal within its limit.
func (j *Journal) trim() {
	bytes, _ := j.size(max(j.total, j.ahead))
	_, events := j.size(j.total)
	for bytes > maxJournalBytes {
		first, last := j.kept[0], j.kept[len(j.kept)-1]
		switch {
		case last.events[0].ID > j.total:
			bytes -= last.bytes()
			j.forgetAfter(last.events[0].ID - 1)
		case events-len(first.events) >= leastEvents:
			bytes, events = bytes-first.bytes(), events-len(first.events)
			if end := first.events[len(first.events)-1]; end.ID > j.after {
				j.after, j.since = end.ID, end.At
			}
			j.forget(0, 1)
		default:
			c := &j.kept[slices.IndexFunc(j.kept, func(c chunk) bool { return c.ends != nil })]
			bare := chunk{events: slices.Clone(c.events)}
			bytes += bare.bytes() - c.bytes()
			j.reuse(*c)
			*c = bare
		}
		j.spare = slices.Delete(j.spare, 0, max(0, len(j.spare)-1)) // more would be beyond the limit
	}
}

// prepend takes over what another journal of the same run has of the time before this one begins.
func (j *Journal) prepend(earlier *Journal) {
	earlier.forgetAfter(j.after)
	j.kept = append(earlier.kept, j.kept[j.chunkOf(j.after)+1:]...)
	if earlier.after < j.after {
		j.after, j.since = earlier.after, earlier.since
	}
	earlier.kept = nil
	j.trim()
}
