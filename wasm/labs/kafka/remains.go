package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What a crash leaves, and what it takes. A dead broker's machine still says
// what was in its memory; its disk says what it will find when it is back.

// remains is the card of a node that is down. Its rows are those of its card.
func (w *cluster) remains(node sim.NodeID) lab.Card {
	card := w.card(node)
	switch role, _ := w.split(node); {
	case role == 'b':
		return card // made of what is on the disk
	case role == 't' && card.Rows != nil:
		card.Rows[0].Cells, card.Rows[0].More = nil, 0 // the rows written last may not have reached it
	}
	for i := range card.Rows {
		forget(&card.Rows[i])
	}
	return card
}

// forget leaves of a client's row what is not lost with its memory: the records
// that it was to send or to read, and the one that its death cut short.
func forget(row *lab.Row) {
	switch {
	case row.Form == lab.Tail:
	case row.Form == lab.Strip && len(row.Cells) == 1 && row.Cells[0].Max > 0:
		row.Cells[0] = messages.CutShort(row.Cells[0])
	default:
		row.Cells = nil
	}
}

// down says whether a life of a broker has ended.
func (w *cluster) down(b *brokerNode) bool {
	return !w.net.Up(w.brokerID(b.member)) || b != w.lives[b.member]
}

// keeper is the life of a broker that knows what is on its disk. A new one opens its logs only
// when the controller has told it of them, seconds later.
func (b *brokerNode) keeper() *brokerNode {
	if b.former != nil && b.broker != nil && !b.unfenced && len(b.broker.Partitions()) == 0 {
		return b.former
	}
	return b
}

// end is where a replica's log ends: that of a dead broker on its disk.
func (b *brokerNode) end(p *broker.PartitionState) int64 {
	if !b.w.down(b) {
		return p.End
	}
	at := topicPart{p.Topic, p.Part}
	end, ok := b.left[at]
	if !ok {
		end = p.Start
		b.look(p, p.Start, p.End, func(r logRecord) { end = r.offset + 1 })
		if b.left == nil {
			b.left = map[topicPart]int64{}
		}
		b.left[at] = end
	}
	return end
}

// cutOff says of each of a replica's records whether the partition's leader
// has another one there, or none. Who follows a new leader cuts such off.
func (w *cluster) cutOff(b *brokerNode, p *broker.PartitionState, records []logRecord) []bool {
	gone := make([]bool, len(records))
	leader, state := w.leader(p.Topic, p.Part)
	if leader == nil || leader == b || len(records) == 0 {
		return gone
	}
	if !w.down(b) && slices.Contains(state.InSync, int32(b.member)) && p.LeaderEpoch == state.LeaderEpoch {
		return gone // it follows
	}
	for i := range gone {
		gone[i] = records[i].offset >= state.Start
	}
	leader.look(&state, max(records[0].offset, state.Start), min(state.End, records[len(records)-1].offset+1), func(r logRecord) {
		for i := range records {
			if k := &records[i]; k.offset == r.offset && k.number == r.number && k.marker == r.marker {
				gone[i] = false
			}
		}
	})
	return gone
}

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

// adds says what a crash puts at risk, and what a new leader does not have.
func (w *cluster) adds(e *sim.Event) lab.Text {
	switch {
	case !w.plan.losses:
	case e.Kind == sim.KindCrash:
		if role, member := w.split(e.Node); role == 'b' {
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
