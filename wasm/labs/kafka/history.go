package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// history is what became of each record, and of partitions and groups. The
// checks ask it.
type history struct {
	messages.History

	acks        []int      // that each producer has had
	lastAck     []sim.Time // and when
	beyond      int        // reads at or above the high watermark
	firstBeyond int        // the record of the first of them
	shared      int        // times that a partition had two owners in one generation
	truncated   int64      // records that brokers cut off their logs
	repeated    int64      // records that brokers were sent again, and did not write again
	elections   int        // of partitions' leaders, beyond the first
	rebalances  int
	revoked     int // partitions that members gave up for them

	writes []write // in their order
	looked int     // how many records were read from the logs to find the writes

	generations []int32      // of the groups
	members     int32        // the size of the group that rebalanced last
	memberships []membership // of all generations, in their order
	leaves      []leave

	owners     map[owned]owner                // only looked up
	partitions map[partitionID]*partitionPast // only looked up
}

// partitionID names a partition by the number of its topic.
type partitionID struct {
	topic     uint8
	partition int32
}

// partitionPast is how far a partition has come.
type partitionPast struct {
	watermark int64 // the highest that any leader said
	start     int64 // of its log: the highest that any broker said
	found     [messages.MaxGroups][]int32
	instead   []finding                 // what groups have found later where they had found another record
	isInstead map[finding]bool          // the same; only looked up
	committed [messages.MaxGroups]int64 // as the groups' members were last told
	epoch     int32                     // the highest leader epoch
	leader    int                       // in that epoch
	terms     int                       // how often somebody became its leader
	ledSince  sim.Time                  // when that last happened
	disputed  int64                     // the offset behind what deposed leaders have written
	inSync    []inSync
	followed  []followed
}

// followed is whom a follower was told to follow: its note has the partition alone.
type followed struct {
	note   sim.EventID
	leader int // -1: nobody
}

// finding is a record that a group has found at an offset.
type finding struct {
	group  int
	offset int64
	number int
}

// inSync are a partition's in-sync replicas from a leader's note on, which has only their count.
type inSync struct {
	note     sim.EventID
	replicas []int32
}

func newHistory(producers, size int) history {
	return history{History: messages.New(producers, size, lab.Text{En: "record", Zh: "记录"}, lab.Text{En: "partition", Zh: "分区"}),
		acks: make([]int, producers), lastAck: make([]sim.Time, producers),
		owners: map[owned]owner{}, partitions: map[partitionID]*partitionPast{}}
}

// generation writes down a generation of a group; false: that is the one it is
// in already, of which a static member has come back.
func (h *history) generation(group int, number int32) bool {
	for len(h.generations) <= group {
		h.generations = append(h.generations, 0)
	}
	if h.generations[group] == number {
		return false
	}
	h.generations[group] = number
	h.rebalances++
	return true
}

// read writes down that a group has worked on the record that is at an offset.
func (h *history) read(now sim.Time, number, group, topic int, partition int32, offset int64) {
	p := h.partition(topic, partition)
	again := p.find(group, offset, number)
	if !again && offset >= p.watermark {
		if h.beyond == 0 {
			h.firstBeyond = number
		}
		h.beyond++
	}
	h.Read(now, number, group, topic<<16|int(partition), again)
}

// find writes down which record a group has found at an offset, and says whether
// it had found that one there before.
func (p *partitionPast) find(group int, offset int64, number int) bool {
	found := p.found[group]
	for int64(len(found)) <= offset {
		found = append(found, -1)
	}
	p.found[group] = found
	if found[offset] < 0 {
		found[offset] = int32(number)
		return false
	}
	if found[offset] == int32(number) {
		return true
	}
	f := finding{group, offset, number} // the log has lost the first, and gone on from there
	again := p.isInstead[f]
	if !again {
		p.instead, p.isInstead[f] = append(p.instead, f), true
	}
	return again
}

// owned is a partition as one of a group's.
type owned struct {
	group, topic uint8
	partition    int32
}

type owner struct {
	consumer   int
	generation int32
}

// own writes down that a member thinks it owns a partition.
func (h *history) own(group, topic int, partition int32, consumer int, generation int32) {
	at := owned{uint8(group), uint8(topic), partition}
	if before, ok := h.owners[at]; ok && before.consumer != consumer && before.generation == generation {
		h.shared++
	}
	h.owners[at] = owner{consumer, generation}
}

// disown writes down that it does not any more.
func (h *history) disown(group, topic int, partition int32, consumer int) {
	at := owned{uint8(group), uint8(topic), partition}
	if h.owners[at].consumer == consumer {
		delete(h.owners, at)
	}
}

func (h *history) partition(topic int, partition int32) *partitionPast {
	at := partitionID{uint8(topic), partition}
	if h.partitions[at] == nil {
		h.partitions[at] = &partitionPast{epoch: -1, leader: -1, isInstead: map[finding]bool{}}
	}
	return h.partitions[at]
}

// followedAt is whom a note's broker was told to follow; -1: nobody.
func (h *history) followedAt(e *sim.Event) (leader int, known bool) {
	topic, partition, _ := unpack(e.Value)
	for _, f := range h.partition(topic, partition).followed {
		if f.note == e.ID {
			return f.leader, true
		}
	}
	return 0, false
}

// leads writes down a leader of a partition.
func (h *history) leads(topic int, partition, epoch int32, broker int) {
	p := h.partition(topic, partition)
	if p.terms++; epoch > p.epoch {
		if p.leader >= 0 && p.leader != broker {
			h.elections++
		}
		p.epoch, p.leader = epoch, broker
	}
}

// watermark writes down a high watermark.
func (h *history) watermark(topic int, partition int32, at int64) {
	p := h.partition(topic, partition)
	p.watermark = max(p.watermark, at)
}
