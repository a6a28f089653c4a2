package session

import (
	"slices"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Limits of one picture.
const (
	maxFlights   = 10_000
	maxCuts      = 2_000
	maxFlyNodes  = 50_000  // with more nodes packets are too small to be drawn
	maxFlyLooked = 400_000 // with more in flight even looking costs too much
)

// picture is the present instant, valid until it is asked for again.
func (s *Session) picture() *api.Picture {
	w := s.play.World
	n := w.Net
	p := &s.last
	*p = api.Picture{Frame: "picture", Now: float64(n.Now()), States: s.states(), ID: p.ID[:0], From: p.From[:0], To: p.To[:0],
		Sent: p.Sent[:0], Due: p.Due[:0], Kind: p.Kind[:0], Lost: p.Lost[:0], Copy: p.Copy[:0],
		EdgeFrom: p.EdgeFrom[:0], EdgeTo: p.EdgeTo[:0], EdgeStrong: p.EdgeStrong[:0]}
	p.Hidden = n.InFlight()
	if n.Nodes() <= maxFlyNodes && n.InFlight() <= maxFlyLooked {
		n.Flights(func(f sim.Flight) bool {
			p.ID = append(p.ID, float64(f.ID))
			p.From = append(p.From, uint32(f.From))
			p.To = append(p.To, uint32(f.To))
			p.Sent = append(p.Sent, float64(f.Sent))
			p.Due = append(p.Due, float64(f.Due))
			p.Kind = append(p.Kind, f.Kind)
			p.Lost = append(p.Lost, bit(f.Why != sim.Alive))
			p.Copy = append(p.Copy, s.isCopy(f.ID))
			p.Hidden--
			return len(p.ID) < maxFlights
		})
	}
	addCuts(p, n.Rules())
	if w.EdgesNow != nil {
		w.EdgesNow(func(a, b sim.NodeID, strong bool) {
			p.EdgeFrom, p.EdgeTo, p.EdgeStrong = append(p.EdgeFrom, uint32(a)), append(p.EdgeTo, uint32(b)), append(p.EdgeStrong, bit(strong))
		})
	}
	return p
}

// states returns the byte of each node for a picture, valid until it is asked
// for again.
func (s *Session) states() api.Uint8s {
	w := s.play.World
	if len(s.column) != w.Net.Nodes() {
		s.column = make(api.Uint8s, w.Net.Nodes())
	}
	if w.States != nil {
		w.States(s.column)
	} else {
		for i := range s.column {
			s.column[i] = w.State(sim.NodeID(i)) & api.StateMask
		}
	}
	w.Net.Health(s.column, api.StateDown, api.StatePaused)
	return s.column
}

// addCuts lists the pairs of nodes between which nothing gets through. Of too many it lists
// one for each sender: all that are cut off are to look so, not only the first.
func addCuts(p *api.Picture, rules []sim.Rule) {
	cuts := slices.DeleteFunc(slices.Clone(rules), func(r sim.Rule) bool { return r.Verdict.Drop == sim.Alive || pairsOf(r) == 0 })
	all := 0
	for _, r := range cuts {
		all += pairsOf(r)
	}
	for _, r := range cuts {
		for from := r.From.First; r.From.Has(from) && len(p.CutFrom) < maxCuts; from++ {
			receivers := r.To
			if all > maxCuts {
				receivers = sim.Span{First: r.To.First + sim.NodeID(r.To.Count/2), Count: 1}
			}
			for to := receivers.First; receivers.Has(to); to++ {
				if from != to {
					p.CutFrom, p.CutTo = append(p.CutFrom, uint32(from)), append(p.CutTo, uint32(to))
				}
			}
		}
	}
	p.CutsHidden = all - len(p.CutFrom)
	apart := sideOf(cuts)
	p.ApartFirst, p.ApartCount = int(apart.First), int(apart.Count)
}

// sideOf is the nodes that every cut has at one end. If both ends are such, it is the smaller; if neither, it is empty.
func sideOf(cuts []sim.Rule) sim.Span {
	if len(cuts) == 0 {
		return sim.Span{}
	}
	sides := []sim.Span{cuts[0].From, cuts[0].To}
	if sides[1].Count < sides[0].Count {
		slices.Reverse(sides)
	}
	for _, side := range sides {
		if !slices.ContainsFunc(cuts, func(r sim.Rule) bool { return r.From != side && r.To != side }) {
			return side
		}
	}
	return sim.Span{}
}

// pairsOf is between how many senders and receivers a rule holds; nobody is cut off from itself.
func pairsOf(r sim.Rule) int {
	from, to := int(r.From.First), int(r.To.First)
	both := min(from+int(r.From.Count), to+int(r.To.Count)) - max(from, to)
	return int(r.From.Count)*int(r.To.Count) - max(both, 0)
}

// isCopy is 1 for a packet that the network made of another, in worlds small
// enough for it to be shown.
func (s *Session) isCopy(id sim.EventID) uint8 {
	n := s.play.World.Net
	if n.Nodes() > lab.MaxCardNodes {
		return 0
	}
	e, ok := n.Journal.Find(id)
	return bit(ok && e.Kind == sim.KindCopy)
}
