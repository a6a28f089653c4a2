package session

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// Of a crowd there are the picked node's packets, or those of the picked packet's sender.
func TestLanesOfACrowd(t *testing.T) {
	p := newPage(t)
	p.open(sim.Second, api.Setting{Name: "n", Value: "65"}, api.Setting{Name: "notes", Value: "true"}, api.Setting{Name: "tokens", Value: "2"})
	p.order(api.Command{Verb: api.Watch, Span: int64(sim.Second)})
	if q := p.session.sequence(); len(q.Lanes) != 0 || q.Others != 65 || len(q.ID)+len(q.MarkID)+len(q.SpanNode) > 0 {
		t.Errorf("nothing is picked, and there are the lanes %v with %d packets", q.Lanes, len(q.ID))
	}
	p.order(api.Command{Verb: api.Inspect, Node: 7})
	q := p.session.sequence()
	if !slices.Equal(q.Lanes, []uint32{7, 6, 8}) || q.Others != 62 || q.Centre != 7 || q.Total != 4 || len(q.MarkID) != 6 {
		t.Fatalf("the lanes %v and %d others have %v packets and %d marks", q.Lanes, q.Others, q.Total, len(q.MarkID))
	}
	first, last := q.ID[0], q.ID[3]
	p.order(api.Command{Verb: api.Inspect, Node: -1})
	for _, packet := range []float64{last, first} { // 7 sent the one, and got the other
		p.order(api.Command{Verb: api.Follow, Packet: uint64(packet)})
		if q = p.session.sequence(); q.Centre != 7 || len(q.PastTo) != 3 {
			t.Errorf("packet %v has the lanes %v, and a past in %d", packet, q.Lanes, len(q.PastTo))
		}
	}
	if q.PastTo[1] != q.Sent[0] || q.FutureFrom[0] != q.End[0] || q.PastTo[2] != -1 {
		t.Errorf("of a packet from %v to %v, the lanes' past is %v and their future %v", q.Sent[0], q.End[0], q.PastTo, q.FutureFrom)
	}
}

// A node keeps its lane while it is a partner, and until another needs it.
func TestLanesStay(t *testing.T) {
	before := lanes{}
	for _, c := range []struct{ partners, want []sim.NodeID }{
		{[]sim.NodeID{1, 2, 3, 4, 5, 6, 7, 8}, []sim.NodeID{99, 1, 2, 3, 4, 5, 6, 7}},
		{[]sim.NodeID{8, 7, 6, 5, 4, 3, 2, 1}, []sim.NodeID{99, 1, 2, 3, 4, 5, 6, 7}},
		{[]sim.NodeID{8, 1, 4}, []sim.NodeID{99, 1, 8, 3, 4, 5, 6, 7}},
	} {
		l := lanes{nodes: []sim.NodeID{99}, crowd: true, fixed: 1}
		if l.fill(&before, c.partners); !slices.Equal(l.nodes, c.want) {
			t.Errorf("with the partners %v the lanes %v become %v", c.partners, before.nodes, l.nodes)
		}
		before = l
	}
}
