package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// lineage is the causal past and future of an event, by Lamport's happened-before: an
// event led to all that its node did later, and a packet's sending to its arrival.
// As a node's events are in order, one bound for each node says it all.
type lineage struct {
	of     sim.EventID
	past   map[sim.NodeID]sim.EventID // by node: its latest event that led to it, 0 for none
	future map[sim.NodeID]sim.EventID // by node: its first event that it led to, 0 for none
	seen   sim.EventID
}

// trace brings the lineage of an event up to the present; nil if the journal does not have it.
func (l *lineage) trace(n *sim.Network, of sim.EventID) *lineage {
	event, ok := n.Journal.Find(of)
	if !ok || int(event.Node) >= n.Nodes() {
		return nil
	}
	if l == nil || l.of != of || l.seen > sim.EventID(n.Journal.Total()) {
		l = &lineage{of: of, past: map[sim.NodeID]sim.EventID{event.Node: of}, future: map[sim.NodeID]sim.EventID{event.Node: of}, seen: of}
		n.Journal.Walk(func(e *sim.Event) bool {
			if e.ID <= of && e.Kind == sim.KindDeliver && e.ID <= l.past[e.Node] {
				l.past[e.Peer] = max(l.past[e.Peer], e.Cause)
			}
			return true
		})
	}
	n.Journal.WalkOn(l.seen, func(e *sim.Event) {
		l.seen = e.ID
		if e.Kind != sim.KindDeliver || l.future[e.Node] != 0 {
			return
		}
		if first := l.future[e.Peer]; first != 0 && first <= e.Cause {
			l.future[e.Node] = e.ID
		}
	})
	return l
}

// way says whether a packet or a mark lies in the event's past, its future, or both. It began at
// the node from with the event first, and ended at to with last; last is 0 if it has not arrived.
func (l *lineage) way(to sim.NodeID, last sim.EventID, from sim.NodeID, first sim.EventID) (way uint8) {
	if last != 0 && last <= l.past[to] {
		way = api.WayPast
	}
	if bound := l.future[from]; bound != 0 && bound <= first {
		way |= api.WayFuture
	}
	return way
}

// bounds are the instants of the bounds of some nodes, -1 for none.
func (l *lineage) bounds(j *sim.Journal, nodes []sim.NodeID) (past, future api.Float64s) {
	at := func(id sim.EventID) float64 {
		if e, ok := j.Find(id); ok && id != 0 {
			return float64(e.At)
		}
		return -1
	}
	for _, node := range nodes {
		add(&past, at(l.past[node]))
		add(&future, at(l.future[node]))
	}
	return past, future
}
