package session

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// A sequence says of every packet of its window what the journal says.
func TestSequence(t *testing.T) {
	p := newPage(t)
	p.open(0, api.Setting{Name: "loss", Value: "20%"}, api.Setting{Name: "tokens", Value: "12"}, api.Setting{Name: "notes", Value: "true"})
	p.order(api.Command{Verb: api.Act, Do: "duplicate node/0-9 node/0-9 50%"})
	p.order(api.Command{Verb: api.Seek, At: int64(70 * sim.Millisecond)})
	p.settle()
	p.order(api.Command{Verb: api.Act, Do: "crash node/5"})
	p.order(api.Command{Verb: api.Seek, At: int64(150 * sim.Millisecond)})
	p.settle()
	p.order(api.Command{Verb: api.Watch, Span: int64(120 * sim.Millisecond)})
	f := p.bulk("sequence")
	n := column(t, f, "id")
	for _, name := range []string{"sender", "receiver", "sent", "end", "kind", "fate", "copy", "way", "routine"} {
		if got := column(t, f, name); got != n {
			t.Errorf("the column %s has %d elements, id has %d", name, got, n)
		}
	}
	for _, group := range [][]string{{"span_node", "span_from", "span_to", "span_doing"}, {"mark_id", "mark_node", "mark_at", "mark_kind", "mark_way"}} {
		for _, name := range group {
			if column(t, f, name) != column(t, f, group[0]) {
				t.Errorf("the columns %s and %s differ in length", name, group[0])
			}
		}
	}

	q := p.session.sequence()
	net := p.session.play.World.Net
	now := net.Now()
	if sim.Time(q.Now) != now || sim.Time(q.From) != now-120*sim.Millisecond || n != len(q.ID) {
		t.Fatalf("from %v to %v, %d and %d packets", q.From, q.Now, n, len(q.ID))
	}
	samePackets(t, q, net)
	coverOnce(t, q)

	p.drain()
	p.order(api.Command{Verb: api.Watch})
	p.order(api.Command{Verb: api.Step})
	for _, f := range p.drain() {
		if m, ok := f.(map[string]any); ok && m["frame"] == "sequence" {
			t.Error("a sequence came after it was told not to")
		}
	}
}

// samePackets holds the packets of a sequence against the journal.
func samePackets(t *testing.T, q *api.Sequence, net *sim.Network) {
	t.Helper()
	ends := map[sim.EventID]*sim.Event{}
	net.Journal.Walk(func(e *sim.Event) bool {
		if e.Kind == sim.KindDeliver || e.Kind == sim.KindDrop {
			kept := *e
			ends[e.Cause] = &kept
		}
		return true
	})
	var fates [5]int
	copies := 0
	for i, id := range q.ID {
		sent, _ := net.Journal.Find(sim.EventID(id))
		if sent.Node != sim.NodeID(q.Sender[i]) || sent.Peer != sim.NodeID(q.Receiver[i]) || sent.At != sim.Time(q.Sent[i]) || (sent.Kind == sim.KindCopy) != (q.Copy[i] == 1) {
			t.Errorf("packet %v is %+v in the journal", id, sent)
		}
		fates[q.Fate[i]]++
		copies += int(q.Copy[i])
		want := uint8(api.FateArrived)
		end := ends[sim.EventID(id)]
		switch {
		case end == nil:
			want = api.FateFlying
		case end.Why == sim.WhyDown:
			want = api.FateRefused
		case end.Kind == sim.KindDrop:
			want = api.FateLost
		}
		if end == nil != (sim.Time(q.End[i]) > net.Now()) || end != nil && end.At != sim.Time(q.End[i]) || q.Fate[i] != want && (want != api.FateFlying || q.Fate[i] != api.FateDoomed) {
			t.Errorf("packet %v has the fate %d at %v, in the journal it ends as %+v", id, q.Fate[i], q.End[i], end)
		}
		if i > 0 && q.ID[i-1] >= id {
			t.Errorf("packet %v comes after %v", id, q.ID[i-1])
		}
	}
	for fate, count := range fates {
		if count == 0 {
			t.Errorf("no packet has the fate %d: the test sees too little", fate)
		}
	}
	if copies == 0 {
		t.Error("the test sees no copy")
	}
}

// coverOnce: what each node did covers no instant twice, and follows its notes.
func coverOnce(t *testing.T, q *api.Sequence) {
	t.Helper()
	busy := map[uint32][][2]float64{}
	for i, node := range q.SpanNode {
		from, to := q.SpanFrom[i], q.SpanTo[i]
		if from < q.From || to > q.Now || from >= to {
			t.Errorf("node %d is busy from %v to %v", node, from, to)
		}
		for _, other := range busy[node] {
			if from < other[1] && other[0] < to {
				t.Errorf("node %d does two things from %v and %v", node, from, other[0])
			}
		}
		busy[node] = append(busy[node], [2]float64{from, to})
		if q.SpanDoing[i] == api.DoingDown && (node != 5 || from < 70_000 || from > 70_100 || to != q.Now) {
			t.Errorf("node %d is down from %v to %v", node, from, to)
		}
	}
	if len(busy[3]) == 0 || len(busy[4]) == 0 || len(busy[5]) == 0 {
		t.Errorf("the nodes did %v", busy)
	}
}

// What a node was doing when the window began is known from before.
func TestSequenceKnowsEarlierDoings(t *testing.T) {
	p := newPage(t)
	p.open(70*sim.Millisecond, api.Setting{Name: "notes", Value: "true"}, api.Setting{Name: "tokens", Value: "1"})
	p.order(api.Command{Verb: api.Act, Do: "crash node/8"})
	p.order(api.Command{Verb: api.Act, Do: "pause node/9"})
	p.order(api.Command{Verb: api.Seek, At: int64(sim.Second)})
	p.settle()
	p.order(api.Command{Verb: api.Watch, Span: 10_000})
	q := p.session.sequence()
	doing := map[uint32]uint8{}
	for i, node := range q.SpanNode {
		doing[node] = q.SpanDoing[i]
		if q.SpanFrom[i] != q.From || q.SpanTo[i] != q.Now {
			t.Errorf("node %d is busy from %v to %v of %v to %v", node, q.SpanFrom[i], q.SpanTo[i], q.From, q.Now)
		}
	}
	if doing[8] != api.DoingDown || doing[9] != api.DoingHeld {
		t.Errorf("the nodes do %v", doing)
	}
}

// A node may have been paused before the journal begins.
func TestSequenceKnowsAForgottenPause(t *testing.T) {
	p := newPage(t)
	p.open(0, api.Setting{Name: "n", Value: "500"}, api.Setting{Name: "tokens", Value: "3000"})
	p.order(api.Command{Verb: api.Act, Do: "pause node/499"})
	p.order(api.Command{Verb: api.Seek, At: int64(4 * sim.Second)})
	p.settle()
	p.order(api.Command{Verb: api.Inspect, Node: 499})
	p.order(api.Command{Verb: api.Watch, Span: 10_000})
	if _, since := p.session.play.World.Net.Journal.Begins(); since < sim.Millisecond {
		t.Fatal("the journal still has the pause: the test sees too little")
	}
	for _, when := range []string{"during the pause", "after it"} {
		if q := p.session.sequence(); len(q.SpanDoing) != 1 || q.SpanDoing[0] != api.DoingHeld || q.SpanFrom[0] != q.From {
			t.Errorf("%s the nodes %v do %v from %v", when, q.SpanNode, q.SpanDoing, q.SpanFrom)
		}
		p.order(api.Command{Verb: api.Act, Do: "resume node/499"})
	}
}

// The journal of a large network begins when a node is picked.
func TestSequenceKnowsFaultsBeforeANodeWasPicked(t *testing.T) {
	for _, c := range []struct {
		before, after string
		want          []uint8
	}{
		{"pause", "pause", []uint8{api.DoingHeld}},
		{"pause", "restart", []uint8{api.DoingHeld}},
		{"pause", "crash", []uint8{api.DoingHeld, api.DoingDown}},
		{"crash", "pause", []uint8{api.DoingDown}},
		{"crash", "resume", []uint8{api.DoingDown}},
	} {
		p := newPage(t)
		p.open(0, api.Setting{Name: "n", Value: "2001"})
		for i, verb := range []string{c.before, c.after} {
			p.order(api.Command{Verb: api.Act, Do: verb + " node/2000"})
			p.session.play.Advance(sim.Time(i+1)*20*sim.Millisecond, chunkSteps*10)
			p.order(api.Command{Verb: api.Inspect, Node: 2000})
		}
		p.session.watch = sim.Second
		q := p.session.sequence()
		if !slices.Equal(q.SpanDoing, c.want) || q.SpanFrom[0] != q.From || q.SpanTo[len(c.want)-1] != q.Now {
			t.Errorf("%s, then %s: the node does %v from %v to %v", c.before, c.after, q.SpanDoing, q.SpanFrom, q.SpanTo)
		}
	}
}

// What is too much for arrows is told as shares of time, of all that happened.
func TestSequenceLimits(t *testing.T) {
	p := newPage(t)
	p.open(200*sim.Millisecond, api.Setting{Name: "tokens", Value: "1000"})
	p.order(api.Command{Verb: api.Watch, Span: int64(10 * sim.Second)})
	q := p.session.sequence()
	if len(q.ID) != 0 || q.From != 0 || q.Bins != sequenceBins || len(q.Sends) != 10*sequenceBins || q.Total < 5000 {
		t.Errorf("%d packets of %v from %v to %v, %d bins", len(q.ID), q.Total, q.From, q.Until, q.Bins)
	}
	// At first all tokens are on their way from node 0, and none from node 5.
	if q.Sends[2] != 255 || q.Sends[5*sequenceBins+2] != 0 {
		t.Errorf("node 0 sends for %d/255 of the time, node 5 for %d/255", q.Sends[2], q.Sends[5*sequenceBins+2])
	}
}

// A window that ends before the present says the same of its time as one that ended there then.
func TestSequenceOfThePast(t *testing.T) {
	p := newPage(t)
	p.open(100*sim.Millisecond, api.Setting{Name: "notes", Value: "true"})
	p.order(api.Command{Verb: api.Watch, Span: int64(50 * sim.Millisecond)})
	then := p.session.sequence()
	p.order(api.Command{Verb: api.Seek, At: int64(sim.Second)})
	p.settle()
	p.order(api.Command{Verb: api.Watch, Span: int64(50 * sim.Millisecond), At: int64(100 * sim.Millisecond)})
	q := p.session.sequence()
	if q.Now != 1e6 || q.Until != 1e5 || !slices.Equal(q.ID, then.ID) || !slices.Equal(q.SpanTo, then.SpanTo) || len(q.ID) == 0 {
		t.Errorf("at %v the window until %v has the packets %v, then it had %v", q.Now, q.Until, q.ID, then.ID)
	}
	p.order(api.Command{Verb: api.Watch, Span: int64(sim.Second), Hide: 1})
	if q := p.session.sequence(); q.Total != 0 {
		t.Errorf("%v packets of a hidden kind", q.Total)
	}
	// Going back forgets what has not happened yet.
	p.order(api.Command{Verb: api.Seek, At: int64(100 * sim.Millisecond)})
	p.settle()
	p.order(api.Command{Verb: api.Watch, Span: int64(50 * sim.Millisecond)})
	if q := p.session.sequence(); !slices.Equal(q.ID, then.ID) || !slices.Equal(q.End, then.End) {
		t.Errorf("after going back the packets are %v, not %v", q.ID, then.ID)
	}
}

// The causal past and future of an event are those that its dumb twin finds, which goes
// from event to event.
func TestLineage(t *testing.T) {
	p := newPage(t)
	p.open(200*sim.Millisecond, api.Setting{Name: "notes", Value: "true"}, api.Setting{Name: "loss", Value: "10%"})
	net := p.session.play.World.Net
	var events []sim.Event
	net.Journal.WalkOn(0, func(e *sim.Event) { events = append(events, *e) })
	ledTo := make([][]bool, len(events)+1) // by IDs
	last := map[sim.NodeID]sim.EventID{}
	for _, e := range events {
		ledTo[e.ID] = make([]bool, len(events)+1)
		ledTo[e.ID][e.ID] = true
		if e.Kind == sim.KindDrop {
			continue // nobody hears of it
		}
		before := []sim.EventID{last[e.Node]}
		if e.Kind == sim.KindDeliver {
			before = append(before, e.Cause)
		}
		for _, b := range before {
			for i, is := range ledTo[b] {
				ledTo[e.ID][i] = ledTo[e.ID][i] || is
			}
		}
		last[e.Node] = e.ID
	}
	p.order(api.Command{Verb: api.Watch, Span: int64(200 * sim.Millisecond)})
	seen := map[uint8]int{}
	for _, of := range []sim.EventID{events[len(events)/3].ID, events[len(events)/2].ID, events[len(events)/2+1].ID} {
		p.order(api.Command{Verb: api.Follow, Packet: uint64(of)})
		q := p.session.sequence()
		check := func(what string, id, arrival float64, got uint8) {
			want := uint8(0)
			if arrival > 0 && ledTo[of][int(arrival)] {
				want = api.WayPast
			}
			if ledTo[int(id)][of] {
				want |= api.WayFuture
			}
			seen[got]++
			if got != want {
				t.Errorf("%s %v has to do with event %d: %d, expected %d", what, id, of, got, want)
			}
		}
		for i, id := range q.ID {
			arrival := 0.0
			for _, e := range events {
				if e.Kind == sim.KindDeliver && float64(e.Cause) == id {
					arrival = float64(e.ID)
				}
			}
			check("packet", id, arrival, q.Way[i])
		}
		for i, id := range q.MarkID {
			check("mark", id, id, q.MarkWay[i])
		}
	}
	if seen[0] == 0 || seen[api.WayPast] == 0 || seen[api.WayFuture] == 0 {
		t.Errorf("the test sees too little: %v", seen)
	}
}
