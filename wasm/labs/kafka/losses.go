package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Which acknowledged records a new leader lacks, and the captions that say so.

// lost are the acknowledged records that a new leader of their partition did not
// have, by number.
func (w *cluster) lost() []int {
	fresh := false
	for topic, name := range w.plan.topics {
		for part := range w.plan.settings.Partitions {
			s := w.history.partition(topic, part)
			if s.terms == s.searched {
				continue
			}
			if leader, state := w.leader(name, part); leader != nil {
				s.searched, fresh = s.terms, true
				s.lost = w.lostIn(s.lost[:0], topic, part, leader, &state)
			}
		}
	}
	if fresh {
		w.lostRecords = w.lostRecords[:0]
		for topic := range w.plan.topics {
			for part := range w.plan.settings.Partitions {
				w.lostRecords = append(w.lostRecords, w.history.partition(topic, part).lost...)
			}
		}
		slices.Sort(w.lostRecords)
	}
	return w.lostRecords
}

// lostIn appends the lost records of one partition.
func (w *cluster) lostIn(lost []int, topic int, part int32, leader *brokerNode, state *broker.PartitionState) []int {
	held, latest := map[int64]int{}, w.latestOfKeys(leader, state) // only looked up
	leader.look(state, state.Start, state.End, func(r logRecord) { held[r.offset] = r.number })
	for number := range w.history.All {
		o := &w.history.All[number]
		if o.Fate != messages.Acked || o.Offset < state.Start || int(o.Topic) != topic || o.Partition != part {
			continue
		}
		if at, ok := held[o.Offset]; (!ok || at != number) && o.Offset >= latest[o.Key] {
			lost = append(lost, number)
		}
	}
	return lost
}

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
		w.lost() // looks the leader's log through
		return naming(w.history.partition(topic, partition).lost, "Acknowledged before, and not in it: %s.", "确认过、其中却没有的记录：%s。")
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
// may be on their way until the run is over.
func (w *cluster) shownLost() []int {
	if w.unconfirmed() && w.over() {
		return w.survey().unheld
	}
	return w.lost()
}
