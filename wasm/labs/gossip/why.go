package gossip

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What all gossip labs need to answer "why?": by whom news came to a node, and where it got
// stuck on its way to one. The files *_why.go ask this of each role.

// hop is one node's telling another.
type hop struct {
	at       sim.Time // 0: the journal no longer knows
	from, to sim.NodeID
}

// hopOf is the packet that made a node note something, and its sending: what the sender knew
// lies before that event. It is nil if no packet did, or the journal has forgotten it.
func hopOf(past *lab.Past, note *sim.Event) (hop, *sim.Event) {
	if note == nil {
		return hop{}, nil
	}
	step := past.Step(note)
	if step.Kind != sim.KindDeliver {
		return hop{}, nil
	}
	h := hop{step.At, step.Peer, step.Node}
	if sent := past.Find(step.Cause); sent != nil {
		return h, sent
	}
	return h, step
}

// maxHopsTold is how many are told one by one: the rest would only hide where it all began.
const maxHopsTold = 4

// passedOn tells the way of some news backwards, down to its origin.
func passedOn(past *lab.Past, what any, way []hop, origin lab.Causes) lab.Causes {
	name := past.World().Net.Name
	if len(way) > maxHopsTold+1 {
		rest := way[maxHopsTold:]
		origin = lab.At(rest[0].at, "%s gets %s in %d more steps from %s", "%[2]s从 %[4]s 又经过 %[3]d 步才传到 %[1]s", name(rest[0].to), spaced(what, false), len(rest), name(rest[len(rest)-1].from)).Because(origin)
		way = way[:maxHopsTold]
	}
	for _, h := range slices.Backward(way) {
		origin = lab.At(h.at, "%s passes %s on to %s", "%s 把%s传给 %s", name(h.from), spaced(what, true), name(h.to)).Because(origin)
	}
	return origin
}

// spaced sets a name apart from the Chinese around it; a lab.Text needs no spaces.
func spaced(what any, before bool) lab.Text {
	name, is := what.(string)
	if !is {
		return what.(lab.Text)
	}
	if before {
		return lab.Text{En: name, Zh: " " + name + " "}
	}
	return lab.Text{En: name, Zh: name + " "}
}

// search looks for where some news got stuck.
type search struct {
	past    *lab.Past
	carries func(kind uint8, payload []byte) bool
	since   sim.Time // what was lost before does not count
}

// astray tells of one copy for some nodes that is on its way, and of one that was lost. Of
// several, that for the node which is named first counts.
func (s search) astray(nodes ...sim.NodeID) (coming, lost lab.Causes) {
	net := s.past.World().Net
	rank := make(map[sim.NodeID]int, len(nodes)) // from 1; only looked up
	for i, node := range nodes {
		rank[node] = i + 1
	}
	var next sim.Flight
	net.Flights(func(f sim.Flight) bool {
		if r, best := rank[f.To], rank[next.To]; r > 0 && (next.ID == 0 || r < best || r == best && f.ID < next.ID) {
			if payload, _ := net.Payload(f.ID); s.carries(f.Kind, payload) {
				next = f
			}
		}
		return true
	})
	if from, to := net.Name(next.From), net.Name(next.To); next.ID != 0 && next.Why == sim.Alive {
		coming = lab.At(next.Sent, "a copy from %s is still on its way to %s", "%s 发给 %s 的那一份还在路上", from, to).Because(s.past.StoppedNow(next.To))
		if slices.ContainsFunc(net.FaultsBetween(next.From, next.To, next.Sent, next.Sent), func(a sim.Action) bool { return a.Verb() == "slow" }) {
			coming = coming.Because(s.past.Between(next.From, next.To, next.Sent, next.Sent))
		}
		if now := s.past.Now(); now >= s.past.World().Net.Limit(s.past.World().End) {
			coming = lab.All(coming, lab.At(now, "the run's time is up", "运行的时间用完了"))
		}
	} else if next.ID != 0 {
		lost = lab.At(next.Sent, "a copy from %s is not going to reach %s", "%s 发给 %s 的那一份到不了", from, to).Because(s.past.Between(next.From, next.To, next.Sent, next.Sent))
	}
	var drop *sim.Event
	net.Journal.Walk(func(e *sim.Event) bool {
		if e.Kind == sim.KindDrop && e.At >= s.since && rank[e.Node] > 0 && (drop == nil || rank[e.Node] < rank[drop.Node]) && s.isIn(e.Code, e.Cause) {
			drop = e
		}
		return e.At >= s.since && (drop == nil || rank[drop.Node] > 1)
	})
	if drop != nil {
		lost = s.past.Event(drop)
	}
	return coming, lost
}

func (s search) isIn(kind uint16, packet sim.EventID) bool {
	payload, _ := s.past.World().Net.Journal.Payload(packet)
	return s.carries(uint8(kind), payload)
}

// mostlyLost says so if half of all copies were, whomever they were for. Its cause is that
// of the last loss of the commonest kind.
func (s search) mostlyLost() lab.Causes {
	var last *sim.Event
	all, lost := 0, 0
	alike := map[sim.Why]int{} // only looked up
	s.past.World().Net.Journal.WalkOn(0, func(e *sim.Event) {
		if (e.Kind == sim.KindDrop || e.Kind == sim.KindDeliver) && e.At >= s.since && s.isIn(e.Code, e.Cause) {
			if all++; e.Kind == sim.KindDrop {
				lost++
				if alike[e.Why]++; last == nil || alike[e.Why] >= alike[last.Why] {
					last = e
				}
			}
		}
	})
	if lost == 0 || 2*lost < all {
		return nil
	}
	if all == 1 {
		return s.past.Event(last)
	}
	return lab.At(0, "of all %[2]d packets with it, %[1]d get lost", "发往各处的 %[2]d 份里丢了 %[1]d 份", lost, all).Because(s.past.WhyEvent(last))
}

// upstream are a node and those by which news could come to it, as far as they have never had
// it, the nearest first; border are the ways from the others to these.
func upstream(node sim.NodeID, feeders [][]sim.NodeID, had func(sim.NodeID) bool) (without []sim.NodeID, border []hop) {
	seen := make([]bool, len(feeders))
	without, seen[node] = []sim.NodeID{node}, true
	for i := 0; i < len(without); i++ {
		for _, from := range feeders[without[i]] {
			switch {
			case seen[from]:
			case had(from):
				border = append(border, hop{from: from, to: without[i]})
			default:
				without, seen[from] = append(without, from), true
			}
		}
	}
	return without, border
}

// cutOff says so if a cut stands between a node and each of the running nodes that have some
// news; asks: it needs the way to them, too.
func cutOff(past *lab.Past, node sim.NodeID, has func(sim.NodeID) bool, asks bool) lab.Causes {
	net, one := past.World().Net, sim.Nobody
	for other := range sim.NodeID(net.Nodes()) {
		if !net.Up(other) || !has(other) {
			continue
		}
		if one = other; !slices.ContainsFunc(net.Rules(), func(r sim.Rule) bool {
			return r.Verdict.Drop != sim.Alive && (r.From.Has(other) && r.To.Has(node) || asks && r.From.Has(node) && r.To.Has(other))
		}) {
			return nil
		}
	}
	if one == sim.Nobody {
		return nil
	}
	return lab.At(0, "%s is cut off from all that have it", "%s 与已经收到的节点全都不通", net.Name(node)).Because(past.Between(one, node, past.Now(), past.Now()))
}

// allLost says so if no packet has reached a node since an instant, and chance has taken the last.
func allLost(past *lab.Past, node sim.NodeID, since sim.Time) lab.Causes {
	if past.Last(nil, lab.During(since, past.Now(), lab.OfKind(node, sim.KindDeliver))) != nil {
		return nil
	}
	drop := past.Last(nil, lab.During(since, past.Now(), lab.OfKind(node, sim.KindDrop)))
	if drop == nil || drop.Why != sim.WhyLoss {
		return nil
	}
	return lab.At(0, "no packet gets through to %s", "没有一个数据包到得了 %s", past.World().Net.Name(node)).Because(past.WhyEvent(drop))
}

// allStopped is why none of some nodes runs now, told of the first two; nil if one does.
func allStopped(past *lab.Past, is func(sim.NodeID) bool) (causes lab.Causes) {
	net := past.World().Net
	for node := range sim.NodeID(net.Nodes()) {
		switch {
		case !is(node):
		case net.Up(node) && !net.Paused(node):
			return nil
		case len(causes) < 2:
			causes = lab.All(causes, past.StoppedNow(node))
		}
	}
	return causes
}

// firstNode is the first node that is up and passes a test.
func firstNode(net *sim.Network, is func(sim.NodeID) bool) (sim.NodeID, bool) {
	for node := range sim.NodeID(net.Nodes()) {
		if net.Up(node) && is(node) {
			return node, true
		}
	}
	return 0, false
}
