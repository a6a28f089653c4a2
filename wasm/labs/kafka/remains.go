package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What a crash leaves. A dead broker's machine still says
// what was in its memory; its disk says what it will find when it is back.

// remains is the card of a node that is down. Its rows are those of its card.
func (w *cluster) remains(node sim.NodeID) lab.Card {
	card := w.card(node)
	switch role, _ := w.split(node); {
	case role == roleBroker:
		return card // made of what is on the disk
	case role == roleTable && card.Rows != nil:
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
