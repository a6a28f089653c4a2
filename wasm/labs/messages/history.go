package messages

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// History is what somebody knows who sees all nodes: of every message, who has
// sent, acknowledged and read it.
type History struct {
	// Word is what the labs call a message, and Lane that within which messages
	// are to be read in order: a queue, a partition.
	Word, Lane lab.Text

	All     []Message // by number
	Made    []int     // messages of each producer, over its lives
	Waiting []int     // those of them that are not settled
	Ordered []int     // its messages beside those: see Unplanned
	Groups  []string
	ReadsOf []int    // of each group, repetitions included
	Changed sim.Time // when the last of all this happened
	// AwaitedUntil is when a slow packet's message has had its time to be read. queue/compare keeps
	// it here, where the nodes reach it, so that going back restores it.
	AwaitedUntil sim.Time

	Acked, Failed int
	Assumed       int // of Acked: their producers asked for no acknowledgement
	Withdrawn     int // were acknowledged, before their transaction was taken back
	Aborted       int
	Unread        int // acknowledged messages that a group has not read: each counts for each group
	Reads         int // by all groups, repetitions included
	Again         int // reads of what the group had read before
	Copies        int // reads of a message that the group had read somewhere else
	Disordered    int // messages that were read after a later one of their producer's in the same lane
	Scattered     int // messages that were read after a later one with the same key
	Dirty         int // reads of messages whose transaction was taken back

	repeated, copied                             int // the messages that Again and Copies are about
	firstScattered, firstDisordered, firstCopied int // messages

	withdrawnTook, withdrawnWorst sim.Time // the acknowledgements of Withdrawn: all together, and the slowest

	size int                // bytes of a body
	last map[sequence]int32 // the highest message that was read there; only looked up
}

// Message is one message, from the moment at which its producer thinks of it.
type Message struct {
	Producer, Key int32 // Key: -1 if it has none
	Partition     int32 // where it lies, as acknowledged, if the broker says
	Topic         uint8 // or queue
	Fate          Fate
	Again         bool             // a group has read it more than once
	Forgotten     bool             // it is Failed because its producer has crashed
	Offset        int64            // as acknowledged; -1: nobody knows
	Sent, Settled sim.Time         // by the producer
	Done          sim.Time         // when somebody had worked on it first; 0: nobody has
	ReadBy        [MaxGroups]uint8 // how often each group has; 255 stands for more as well

	copied, disordered, scattered bool // the History has counted it so
}

// MaxGroups is how many groups (and consumers for themselves) a run may have.
const MaxGroups = 8

// Fate is what the producer knows of a message.
type Fate uint8

// The fates.
const (
	Waiting Fate = iota
	Acked
	Failed
	Aborted // with its transaction
)

// sequence is what a reader wants in order: a producer's messages of a lane, or of
// a key.
type sequence struct {
	group    uint8
	ofKey    bool
	producer int32
	at       int32 // the lane or the key
}

// New makes the History of a run with so many producers, and bodies of size bytes.
func New(producers, size int, word, lane lab.Text) History {
	return History{Word: word, Lane: lane, size: size, Made: make([]int, producers), Waiting: make([]int, producers), Ordered: make([]int, producers), last: map[sequence]int32{}}
}

// Group is the number of a group: of those who share messages among them.
// Groups beyond MaxGroups share the last one.
func (h *History) Group(name string) int {
	if i := slices.Index(h.Groups, name); i >= 0 {
		return i
	}
	if len(h.Groups) < MaxGroups {
		h.Groups, h.ReadsOf = append(h.Groups, name), append(h.ReadsOf, 0)
	}
	return len(h.Groups) - 1
}

// Begin writes down a new message and returns its number.
func (h *History) Begin(now sim.Time, producer, key, topic int) int {
	h.Changed = now
	h.Made[producer]++
	h.Waiting[producer]++
	h.All = lab.Append(h.All, Message{Producer: int32(producer), Key: int32(key), Topic: uint8(topic), Offset: -1, Sent: now})
	return len(h.All) - 1
}

// Unplanned has a producer's message, which a visitor has ordered, count in Ordered and not in Made.
func (h *History) Unplanned(producer int) {
	h.Made[producer]--
	h.Ordered[producer]++
}

// Settle writes down what the producer was told of a message, once.
func (h *History) Settle(now sim.Time, number int, to Fate, partition int32, offset int64) {
	h.Changed = now
	m := &h.All[number]
	if m.Fate != Waiting {
		return
	}
	h.Waiting[m.Producer]--
	m.Fate, m.Settled, m.Partition, m.Offset = to, now, partition, offset
	if to == Acked {
		h.Acked++
		h.Unread += h.Missing(m)
	} else {
		h.Failed++
	}
}

// Assume settles a message whose producer asks for no acknowledgement, and takes it for written.
func (h *History) Assume(now sim.Time, number int) {
	h.Settle(now, number, Acked, 0, -1)
	h.Assumed++
}

// Missing is how many groups have not read a message.
func (h *History) Missing(m *Message) (n int) {
	for g := range h.Groups {
		if m.ReadBy[g] == 0 {
			n++
		}
	}
	return n
}

// Forget settles what a producer has forgotten in a crash: nobody will tell
// whether it was written.
func (h *History) Forget(now sim.Time, producer int) {
	for i := len(h.All) - 1; i >= 0 && h.Waiting[producer] > 0; i-- {
		if m := &h.All[i]; m.Fate == Waiting && int(m.Producer) == producer {
			m.Forgotten = true
			h.Settle(now, i, Failed, -1, -1)
		}
	}
}

// Unsettled are the messages of which their producer has heard nothing yet.
func (h *History) Unsettled(producer int) []int {
	return h.Where(func(m *Message) bool { return m.Fate == Waiting && int(m.Producer) == producer })
}

// Where are the numbers of the messages that pass a test, in order.
func (h *History) Where(is func(*Message) bool) (numbers []int) {
	for i := range h.All {
		if is(&h.All[i]) {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// Read writes down that a group has worked on a message. again says that it has
// worked on this very copy before.
func (h *History) Read(now sim.Time, number, group, lane int, again bool) {
	h.Changed = now
	h.Reads++
	h.ReadsOf[group]++
	m := &h.All[number]
	before := m.ReadBy[group]
	m.ReadBy[group] = min(before, 254) + 1
	if again {
		h.Again++
		countOnce(&h.repeated, &m.Again)
		return
	}
	if before > 0 {
		if h.Copies == 0 {
			h.firstCopied = number
		}
		h.Copies++
		countOnce(&h.copied, &m.copied)
		return
	}
	if m.Done == 0 {
		m.Done = now
	}
	switch m.Fate {
	case Acked:
		h.Unread--
	case Aborted:
		h.Dirty++
	}
	if m.Key >= 0 && h.overtaken(number, sequence{uint8(group), true, m.Producer, m.Key}) {
		if h.Scattered == 0 {
			h.firstScattered = number
		}
		countOnce(&h.Scattered, &m.scattered)
	}
	if h.overtaken(number, sequence{uint8(group), false, m.Producer, int32(lane)}) {
		if h.Disordered == 0 {
			h.firstDisordered = number
		}
		countOnce(&h.Disordered, &m.disordered)
	}
}

// countOnce counts a message, however often and by however many groups it is read so.
func countOnce(count *int, counted *bool) {
	if !*counted {
		*counted = true
		*count++
	}
}

// overtaken says whether a later message was read there before.
func (h *History) overtaken(number int, t sequence) bool {
	if last, ok := h.last[t]; ok && last > int32(number) {
		return true
	}
	h.last[t] = int32(number)
	return false
}

// FirstDisordered is the first message that Disordered has counted, if any.
func (h *History) FirstDisordered() int { return h.firstDisordered }

// FirstScattered is the first message that Scattered has counted, if any.
func (h *History) FirstScattered() int { return h.firstScattered }

// Abort writes down that a message's transaction was taken back.
func (h *History) Abort(now sim.Time, number int) {
	h.Changed = now
	m := &h.All[number]
	switch m.Fate {
	case Waiting:
		h.Waiting[m.Producer]--
	case Acked:
		h.Acked--
		h.Withdrawn++
		h.withdrawnTook += m.Settled - m.Sent
		h.withdrawnWorst = max(h.withdrawnWorst, m.Settled-m.Sent)
		h.Unread -= h.Missing(m)
	case Failed:
		h.Failed--
	}
	h.Aborted++
	m.Fate, m.Settled = Aborted, now
	for _, n := range m.ReadBy {
		if n > 0 {
			h.Dirty++
		}
	}
}
