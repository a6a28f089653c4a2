package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Which acknowledged records a new leader lacks, and the captions that say so.

// recountLost searches the log of a partition's new leader, which may also have what the last one lacked.
func (w *cluster) recountLost(topic int, part int32) {
	at := partitionID{uint8(topic), part}
	if leader, _ := w.leader(w.plan.topics[topic], part); leader == nil {
		return
	}
	w.lost = slices.DeleteFunc(w.lost, func(number int) bool { return ackedIn(&w.history.All[number]) == at })
	w.countLost(at, w.ackedOf(at))
}

// ackedLate says whether a record that is acknowledged only now may have been written by a former leader.
func (w *cluster) ackedLate(m *messages.Message) bool {
	p := w.history.partition(int(m.Topic), m.Partition)
	return m.Offset >= 0 && (m.Offset < p.disputed || p.terms > 1 && m.Sent <= p.ledSince)
}

// countLate searches for such records, once for each stretch of one partition.
func (w *cluster) countLate(numbers []int) {
	for len(numbers) > 0 {
		at, n := ackedIn(&w.history.All[numbers[0]]), 1
		for n < len(numbers) && ackedIn(&w.history.All[numbers[n]]) == at {
			n++
		}
		w.countLost(at, numbers[:n])
		numbers = numbers[n:]
	}
}

// countLost adds to the lost records those of these that their partition's leader lacks.
func (w *cluster) countLost(at partitionID, numbers []int) {
	if leader, state := w.leader(w.plan.topics[at.topic], at.partition); leader != nil && len(numbers) > 0 {
		w.lost = append(w.lost, w.lacking(leader, &state, numbers)...)
		slices.Sort(w.lost)
	}
}

// lacking are those of some acknowledged records that a broker's log should have, and has not.
func (w *cluster) lacking(b *brokerNode, state *broker.PartitionState, numbers []int) (lost []int) {
	from, below := state.End, state.Start
	for _, number := range numbers {
		offset := w.history.All[number].Offset
		from, below = min(from, offset), max(below, offset+1)
	}
	held, latest := map[int64]int{}, w.latestOfKeys(b, state) // only looked up
	b.look(state, max(from, state.Start), min(below, state.End), func(r logRecord) { held[r.offset] = r.number })
	for _, number := range numbers {
		m := &w.history.All[number]
		if found, ok := held[m.Offset]; (!ok || found != number) && m.Offset >= max(state.Start, latest[m.Key]) {
			lost = append(lost, number)
		}
	}
	return lost
}

// ackedOf are the records that were acknowledged with an offset in a partition.
func (w *cluster) ackedOf(at partitionID) []int {
	return w.history.Where(func(m *messages.Message) bool { return m.Fate == messages.Acked && m.Offset >= 0 && ackedIn(m) == at })
}

// ackedIn is the partition that a record's acknowledgement has named.
func ackedIn(m *messages.Message) partitionID { return partitionID{m.Topic, m.Partition} }

// adds says what a crash puts at risk, and what a new leader does not have.
func (w *cluster) adds(e *sim.Event) lab.Text {
	switch {
	case !w.plan.losses:
	case e.Kind == sim.KindCrash:
		if role, member := w.split(e.Node); role == roleBroker {
			alone, followed := w.alone(member)
			if !followed {
				return naming(alone, "So far it alone has %s, all acknowledged.", "此刻只有它存着 %s，都已确认。")
			}
			return naming(alone, "So far it alone has %s, all acknowledged; some may be on their way to the others.", "此刻只有它存着 %s，都已确认；有些可能还在复制途中。")
		}
	case e.Code == noteLeads:
		topic, partition, _ := unpack(e.Value)
		elsewhere := func(number int) bool { return ackedIn(&w.history.All[number]) != partitionID{uint8(topic), partition} }
		return naming(slices.DeleteFunc(slices.Clone(w.lost), elsewhere), "Acknowledged before, and not in it: %s.", "确认过、其中却没有的记录：%s。")
	}
	return lab.Text{}
}

// naming is a sentence about some records; none if there are none.
func naming(numbers []int, en, zh string) lab.Text {
	if len(numbers) == 0 {
		return lab.Text{}
	}
	return lab.Say(en, zh, lab.Numbers(numbers))
}

// alone are the acknowledged records that a broker has and no other; none if no
// other is up. followed says that one which is up has a replica for some of them.
func (w *cluster) alone(member int) (alone []int, followed bool) {
	for topic, at := range w.plan.topics {
		for part := range w.plan.settings.Partitions {
			var own, others int64 // where the logs end
			some, follower := false, false
			for i := range w.plan.brokers {
				b := w.brokers.Member(i)
				if b == nil || b.broker == nil {
					continue
				}
				up := !w.down(b)
				b = b.keeper()
				p, has := b.broker.Partition(at, part)
				if i == member {
					own = p.End
					continue
				}
				others, some, follower = max(others, b.end(&p)), some || up, follower || up && has
			}
			for number := range w.history.All {
				o := &w.history.All[number]
				if some && o.Fate == messages.Acked && int(o.Topic) == topic && o.Partition == part && o.Offset >= others && o.Offset < own {
					alone, followed = append(alone, number), followed || follower
				}
			}
		}
	}
	return alone, followed
}

// shownLost are the records that count as written and are lost. Those that nobody acknowledges
// may be on their way until the run is over, or its time is up.
func (w *cluster) shownLost() []int {
	if w.unconfirmed() && (w.over() || w.outside == nil && w.net.TimeIsUp(w.plan.end)) {
		return w.survey().unheld
	}
	return w.lost
}
