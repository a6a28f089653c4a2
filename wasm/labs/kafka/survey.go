package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/labs/messages"
)

// survey is what is found in the logs of the partitions' leaders, at one
// instant of the run.
type survey struct {
	step         uint64 // of the network
	there        int    // acknowledged records that are at their offset
	lost         int    // that are not, and were not deleted by retention
	firstLost    int
	away         int          // of the lost: their partition has no leader, so nobody can read them
	vanished     []int        // records that a group has read, where something else is now, or nothing
	vanishedAway int          // of those: their partition has no leader
	copies       []int        // records that a log has once more, for each further time
	replaced     int          // that compaction took away: later ones with their keys are there
	deleted      int          // that were deleted by retention, read or not
	expired      []int        // acknowledged records that were deleted by retention before a group had read them
	leaderless   []string     // partitions
	unheld       []int        // where producers ask for no acknowledgement: the lost records, but for stranded ones
	held         map[int]bool // likewise: the records in the logs; nil if some log has deleted any
}

// survey looks through the logs, once for each instant that it is asked about.
func (w *cluster) survey() *survey {
	if w.surveyed != nil && w.surveyed.step == w.net.Steps() {
		return w.surveyed
	}
	s := &survey{step: w.net.Steps()}
	w.surveyed = s
	if w.unconfirmed() && !w.compacts() {
		s.held = map[int]bool{}
	}
	for topic, name := range w.plan.topics {
		for part := range w.plan.settings.Partitions {
			w.surveyPartition(s, topic, name, part)
		}
	}
	if s.held != nil {
		w.surveyUnacked(s)
	}
	return s
}

// surveyUnacked counts records whose producers wait for no acknowledgement, and so know no
// offsets: such a record counts as written wherever it is.
func (w *cluster) surveyUnacked(s *survey) {
	stranded := w.stranded()
	for number := range w.history.All {
		switch {
		case w.history.All[number].Fate != messages.Acked:
		case s.held[number]:
			s.there++
		default:
			if !stranded[number] {
				s.unheld = append(s.unheld, number)
			}
			if s.lost++; s.lost == 1 {
				s.firstLost = number
			}
		}
	}
}

// stranded are the records in the replicas of partitions without a leader: they may come back. It is only looked up.
func (w *cluster) stranded() map[int]bool {
	found, topic := map[int]bool{}, w.plan.topics[0]
	for part := range w.plan.settings.Partitions {
		if leader, _ := w.leader(topic, part); leader != nil {
			continue
		}
		for _, b := range w.lives {
			if b != nil && b.broker != nil {
				p, _ := b.keeper().broker.Partition(topic, part)
				b.keeper().look(&p, p.Start, p.End, func(r logRecord) { found[r.number] = true })
			}
		}
	}
	return found
}

// surveyPartition compares one partition with what is known of it.
func (w *cluster) surveyPartition(s *survey, topic int, name string, part int32) {
	l := &w.history
	leader, state := w.leader(name, part)
	held := map[int64]int{}
	if !w.led(name, part) {
		s.leaderless = append(s.leaderless, name+"-"+itoa(part))
	}
	if leader != nil {
		seen := make([]bool, len(l.All))
		leader.look(&state, state.Start, state.End, func(r logRecord) {
			if r.number >= 0 {
				if seen[r.number] {
					s.copies = append(s.copies, r.number)
				}
				seen[r.number] = true
			}
			if held[r.offset] = r.number; s.held != nil {
				s.held[r.number] = true
			}
		})
	}
	if state.Start > 0 {
		s.held = nil
	}
	latest := w.latestOfKeys(leader, &state)
	for number := range l.All {
		o := &l.All[number]
		if o.Fate != messages.Acked || o.Offset < 0 || int(o.Topic) != topic || o.Partition != part {
			continue
		}
		if o.Offset < state.Start {
			s.deleted++
			if l.Missing(o) > 0 {
				s.expired = append(s.expired, number)
			}
			continue
		}
		if at, ok := held[o.Offset]; ok && at == number {
			s.there++
			continue
		}
		if o.Offset < latest[o.Key] {
			s.replaced++
			continue
		}
		if s.lost == 0 || number < s.firstLost { // another partition may have lost a later one
			s.firstLost = number
		}
		if leader == nil {
			s.away++
		}
		s.lost++
	}
	seek := func(offset int64, number int) {
		if at, ok := held[offset]; number >= 0 && offset >= state.Start && (!ok || at != number) {
			if s.vanished = append(s.vanished, number); leader == nil {
				s.vanishedAway++
			}
		}
	}
	p := l.partition(topic, part)
	for g := range l.Groups {
		for offset, number := range p.found[g] {
			seek(int64(offset), int(number))
		}
	}
	for _, f := range p.instead {
		seek(f.offset, f.number)
	}
}

// latestOfKeys is the offset of the last record of each key in a log that is compacted: it has
// replaced the earlier ones, acknowledged or not. It is only looked up.
func (w *cluster) latestOfKeys(leader *brokerNode, state *broker.PartitionState) map[int32]int64 {
	if !w.compacts() || leader == nil {
		return nil
	}
	latest := map[int32]int64{}
	leader.look(state, state.Start, state.End, func(r logRecord) {
		if r.number >= 0 {
			latest[w.history.All[r.number].Key] = r.offset
		}
	})
	return latest
}

// compacts says whether logs keep only the latest record of each key.
func (w *cluster) compacts() bool { return w.plan.settings.CleanupPolicy == "compact" }
