package session

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

// goTo seeks, and stays until the session has nothing left to do.
func (p *page) goTo(at sim.Time) {
	p.t.Helper()
	p.order(api.Command{Verb: api.Seek, At: int64(at)})
	for p.session.Slice() != Idle {
		p.drain()
	}
}

// To the end, back to 0 and to the end again: the run is there from its beginning.
func TestJumpsLeaveNoGap(t *testing.T) {
	p := newPage(t)
	p.open(10*sim.Second, api.Setting{Name: "tokens", Value: "170"}) // more than lies between two keyframes
	for _, at := range []sim.Time{0, 10 * sim.Second} {
		p.goTo(at)
	}
	net, kept := p.session.play.World.Net, uint64(0)
	net.Journal.WalkOn(0, func(*sim.Event) { kept++ })
	if kept != net.Journal.Total() || net.Steps() < 50_000 {
		t.Errorf("%d events of %d are kept, after %d steps", kept, net.Journal.Total(), net.Steps())
	}
}

// In a run that is longer than the journal has room for, it has as much of the past as it can.
func TestJumpsInALongRun(t *testing.T) {
	p := newPage(t)
	p.open(10*sim.Second, api.Setting{Name: "tokens", Value: "1000"})
	p.order(api.Command{Verb: api.Watch, Span: int64(10 * sim.Second)})
	j := &p.session.play.World.Net.Journal
	digest := j.Digest()
	p.goTo(2 * sim.Second)
	if q := p.session.sequence(); q.From != 0 || q.Earlier != 0 || q.Total != float64(j.Count(sim.KindSend)) {
		t.Errorf("at 2 s there are %v packets of %d, from %v on", q.Total, j.Count(sim.KindSend), q.From)
	}
	p.order(api.Command{Verb: api.Seek, At: int64(10 * sim.Second)})
	for p.session.seeking {
		p.session.Slice()
	}
	if q := p.session.sequence(); q.Earlier != api.EarlierComing {
		t.Errorf("just arrived, the sequence begins at %v because of %d", q.From, q.Earlier)
	}
	p.goTo(10 * sim.Second)
	if q := p.session.sequence(); q.Earlier != api.EarlierForgotten || q.Total < 150_000 || j.Digest() != digest {
		t.Errorf("at the end there are %v packets from %v on, because of %d", q.Total, q.From, q.Earlier)
	}
}

// Of a large network the journal has one node, also from before it was picked.
func TestFollowedNodeIsRefilled(t *testing.T) {
	p := newPage(t)
	p.open(sim.Second, api.Setting{Name: "n", Value: "2001"})
	p.order(api.Command{Verb: api.Watch, Span: int64(sim.Second)})
	for _, c := range []struct {
		node, packets int
		lanes         []uint32
	}{{5, 6, []uint32{5, 4, 6}}, {0, 3, []uint32{0, 1}}} { // node 0 sends as it starts
		p.order(api.Command{Verb: api.Inspect, Node: c.node})
		if q := p.session.sequence(); q.Earlier != api.EarlierComing || q.Total != 0 {
			t.Errorf("node %d, just picked: %v packets, and nothing earlier because of %d", c.node, q.Total, q.Earlier)
		}
		p.goTo(sim.Second)
		if q := p.session.sequence(); q.Earlier != 0 || len(q.ID) != c.packets || !slices.Equal(q.Lanes, c.lanes) {
			t.Errorf("node %d: %d packets from %v on, in the lanes %v", c.node, len(q.ID), q.From, q.Lanes)
		}
	}
}

// A node is drawn as down also where its crash is older than the journal.
func TestCrashBeforeTheJournal(t *testing.T) {
	p := newPage(t)
	p.open(0)
	p.order(api.Command{Verb: api.Act, Do: "crash node/8-9"})
	p.goTo(50 * sim.Millisecond)
	j := &p.session.play.World.Net.Journal
	j.Keep(sim.Count)
	j.Keep(sim.All)
	p.order(api.Command{Verb: api.Act, Do: "restart node/8"})
	p.order(api.Command{Verb: api.Watch, Span: int64(sim.Second)})
	if q := p.session.sequence(); q.From == 0 || !slices.Equal(q.SpanNode, []uint32{8, 9}) || !slices.Equal(q.SpanFrom, []float64{q.From, q.From}) {
		t.Errorf("from %v on, the nodes %v are down since %v", q.From, q.SpanNode, q.SpanFrom)
	}
}

// This lab counts the lost records when it writes the caption of a new leader, who then crashes.
func TestFiguresAreTheSameTheSecondTime(t *testing.T) {
	p := newPage(t)
	p.session.config.Labs = labs.All
	p.session.OpenLink("queue/kafka-replicas?partitions=1&replicas=2&min-insync=1&unclean=true&t=0s" +
		"&do=4s+crash+broker/1;12s+crash+broker/0;13s+restart+broker/1;18s+crash+broker")
	for pass := range 2 {
		p.goTo(0)
		p.goTo(19 * sim.Second)
		all := Metrics(p.session.play.World)
		if lost := all[slices.IndexFunc(all, func(m api.Metric) bool { return m.Name == "lost" })]; lost.Value != 21 {
			t.Errorf("pass %d: %v records are lost, expected 21", pass+1, lost.Value)
		}
	}
}
