package session

import (
	"slices"
	"sort"

	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// How many nodes of a crowd have lanes: what can be told apart on a phone.
const (
	fewLanes    = 8
	maxWayLanes = 14 // a message's way is worth narrower ones
)

// lanes are the nodes that a sequence shows, from left to right. In a crowd the
// others share one more.
type lanes struct {
	nodes  []sim.NodeID
	crowd  bool
	centre sim.NodeID // in a crowd: whose packets are shown, or Nobody
	fixed  int        // so many of nodes are asked for; the rest are those whom they have to do with
}

func (l *lanes) has(node sim.NodeID) bool { return !l.crowd || slices.Contains(l.nodes, node) }

func (l *lanes) count() int { return len(l.nodes) + int(bit(l.crowd)) }

// of is the lane in which a node is drawn.
func (l *lanes) of(node sim.NodeID) int {
	if !l.crowd {
		return int(node)
	}
	if i := slices.Index(l.nodes, node); i >= 0 {
		return i
	}
	return len(l.nodes)
}

func (l *lanes) add(node sim.NodeID) {
	if node != sim.Nobody && !slices.Contains(l.nodes, node) {
		l.nodes = append(l.nodes, node)
	}
}

// chooseLanes gives each node a lane or, in a crowd, those around what is picked; then it
// leaves out the packets that have nothing to do with that.
func (q *sequence) chooseLanes() {
	s, l := q.session, &q.lanes
	net := s.play.World.Net
	q.out.Centre = -1
	if l.crowd = net.Nodes() > api.MaxLanes; !l.crowd {
		for node := range net.Nodes() {
			l.nodes = append(l.nodes, sim.NodeID(node))
		}
		return
	}
	ends := q.pickedEnds()
	l.centre = q.centre(ends)
	// Of the way to a node, a journal that follows it has only the last step.
	if q.told != nil && net.Journal.Level() == sim.All {
		for _, node := range q.told.Way[max(0, len(q.told.Way)-maxWayLanes):] {
			l.add(sim.NodeID(node))
		}
	}
	l.add(l.centre)
	l.fixed = len(l.nodes)
	l.fill(&s.history.shown, q.partners())
	s.history.shown = *l
	l.nodes = slices.Clone(l.nodes)
	l.add(ends[0])
	l.add(ends[1])

	q.packets = slices.DeleteFunc(q.packets, func(p *passage) bool { return !q.shows(p) })
	for _, node := range l.nodes {
		add(&q.out.Lanes, uint32(node))
	}
	q.out.Others = net.Nodes() - len(l.nodes)
	if l.centre != sim.Nobody {
		q.out.Centre = int(l.centre)
	}
}

// pickedEnds are the node of the picked event and its peer; Nobody where there is none.
func (q *sequence) pickedEnds() [2]sim.NodeID {
	net := q.session.play.World.Net
	ends := [2]sim.NodeID{sim.Nobody, sim.Nobody}
	if e, ok := net.Journal.Find(sim.EventID(q.session.packet)); ok {
		for i, node := range [...]sim.NodeID{e.Node, e.Peer} {
			if int(node) < net.Nodes() {
				ends[i] = node
			}
		}
	}
	return ends
}

// centre is the picked node; without one, and without a message, a node of the picked event.
func (q *sequence) centre(ends [2]sim.NodeID) sim.NodeID {
	s := q.session
	switch {
	case s.node >= 0:
		return sim.NodeID(s.node)
	case s.story != nil || s.play.World.Net.Journal.Level() != sim.All:
		return sim.Nobody
	case s.history.shown.crowd && s.history.shown.centre == ends[1] && ends[1] != sim.Nobody:
		return ends[1] // going from packet to packet, the diagram stays
	}
	return ends[0]
}

// partners are the nodes that deserve a lane in this window, the most deserving first: with
// whom the centre has most that is new, or where the message comes first.
func (q *sequence) partners() []sim.NodeID {
	var all []sim.NodeID
	news := map[sim.NodeID]int{}
	meet := func(node sim.NodeID, more uint8) {
		if _, met := news[node]; !met {
			all = append(all, node)
		}
		news[node] += int(more)
	}
	centre, net := q.lanes.centre, q.session.play.World.Net
	if centre != sim.Nobody {
		for _, p := range q.packets {
			switch centre {
			case p.from:
				meet(p.to, bit(!p.routine()))
			case p.to:
				meet(p.from, bit(!p.routine()))
			}
		}
		sort.SliceStable(all, func(i, j int) bool { return news[all[i]] > news[all[j]] })
		return all
	}
	if q.told == nil || net.Journal.Level() != sim.All {
		return nil
	}
	// A window in which nothing happens to the message shows where its story begins.
	for _, from := range [...]sim.Time{q.from, 0} {
		for _, told := range q.told.Events {
			e, ok := net.Journal.Find(sim.EventID(told.ID))
			if !ok || int(e.Node) >= net.Nodes() || len(all) > 0 && e.At > q.to || e.At < from {
				continue
			}
			if cause, ok := net.Journal.Find(e.Cause); ok && cause.Kind == sim.KindDeliver {
				meet(cause.Peer, 0)
			}
			meet(e.Node, 0)
		}
		if len(all) > 0 {
			break
		}
	}
	return all
}

// fill gives the lanes that are left to partners. So that nothing jumps while the run plays,
// a node keeps the lane that it had until it is no partner any more and another needs it.
func (l *lanes) fill(before *lanes, partners []sim.NodeID) {
	if before.crowd && slices.Equal(before.nodes[:before.fixed], l.nodes) {
		l.nodes = append(l.nodes, before.nodes[l.fixed:]...)
	}
	for _, node := range partners {
		if len(l.nodes) < fewLanes || l.has(node) {
			l.add(node)
			continue
		}
		idle := slices.IndexFunc(l.nodes[l.fixed:], func(n sim.NodeID) bool { return !slices.Contains(partners, n) })
		if idle < 0 {
			return
		}
		l.nodes[l.fixed+idle] = node
	}
}

// shows reports whether a packet is drawn in a crowd.
func (q *sequence) shows(p *passage) bool {
	l := &q.lanes
	if p.from == l.centre || p.to == l.centre {
		return true
	}
	from, to := l.has(p.from), l.has(p.to)
	return (from || to) && (q.story[p.id] || float64(p.id) == q.out.Picked) || from && to && l.centre == sim.Nobody
}
