package swim

import (
	"encoding/binary"
	"fmt"
	"slices"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// group is the nodes of gossip/membership, and what somebody knows who sees them all.
type group struct {
	net              *sim.Network
	config           swim.Config // what all have in common
	lag              sim.Time    // how late an overloaded node reads
	link             sim.Link
	n                int // members at the beginning; behind them comes the newcomer
	hosts            [2]*sim.Hosts[*member]
	names            []string    // by node: under which it is, or was last, a member
	addrs            []swim.Addr // by node
	seen             []seen      // by node
	suspicions       []suspicion
	latest           []int        // by node: the number of its latest suspicion; 0: none
	joined           []bool       // by node: it is up and takes part
	running          int          // so many are
	subject          sim.NodeID   // the latest one that came under suspicion
	changed          sim.Time     // when somebody last changed its mind
	compared, agrees bool         // agreed was asked since anything changed; what it said
	searched         bool         // willFindOut was asked since anything changed
	misled           []sim.NodeID // whom it found
	tally            memberTally
	programs
}

// seen is how many members take a node for suspect, and how many for faulty.
type seen struct{ suspect, faulty int }

// memberTally is what the metrics are made of.
type memberTally struct {
	suspicions, refuted, refused int
	wrong                        int        // declared faulty, and well
	wrongOne                     int        // the number of the suspicion that led to the latest of these
	wrongAt                      sim.Time   // the first of these
	excused                      []int      // the suspicions that ended so, but for a cut in the network
	fellAt                       sim.Time   // the latest crash of a member
	fell                         sim.NodeID // sim.Nobody: none has
	suspected, declared, known   sim.Time   // how long after it
	unlisted                     sim.Time   // stands in for known: see timeUnlisting
	lister                       int        // the member that was last found to list the crashed one
	served                       sim.Time   // for load: the sum of the instants at which members went, less the sum of those at which they came
}

func newGroup(v lab.Values, seed uint64, guest sim.Role) *group {
	n := v.Int("n")
	names := append(memberNames(n), "newcomer/0")
	addrs := make([]swim.Addr, n+1)
	for i := range addrs {
		addrs[i] = swim.Addr{IP: swim.Bytes(binary.BigEndian.AppendUint32(nil, 10<<24+uint32(i)+1)), Port: swimPort}
	}
	g := &group{net: sim.New(seed), n: n, lag: v.Time("lag"), names: names, addrs: addrs, seen: make([]seen, n+1), latest: make([]int, n+1), joined: make([]bool, n+1)}
	g.link = lab.Physics(v)
	g.config, g.tally.fell = configOf(v), sim.Nobody
	g.config.Roster = swim.NewRoster(names[:n:n], addrs[:n])
	g.names = append([]string(nil), names...) // the roster keeps its own
	var roles [2]sim.RoleID
	for i, count := range []int{n, 1} {
		g.hosts[i] = sim.NewHosts(count, func(int) *member { return &member{group: g} })
		g.hosts[i].Marks = lab.TransportMarks(kindStream)
		role := sim.Role(memberHosts{g.hosts[i], g, sim.NodeID(i * n)})
		if i == 1 && guest != nil {
			role = guest
		}
		roles[i] = g.net.AddRole([]string{"member", "newcomer"}[i], count, role)
	}
	for _, from := range roles {
		for _, to := range roles {
			g.net.Connect(from, to, g.link)
		}
	}
	g.net.Finished = g.over
	return g
}

func memberNames(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprint("member/", i))
	}
	return names
}

// memberHosts tells the group of crashes.
type memberHosts struct {
	*sim.Hosts[*member]
	group *group
	first sim.NodeID
}

// Crash takes a node's opinions out of the count.
func (r memberHosts) Crash(i int) {
	g, node := r.group, r.first+sim.NodeID(i)
	if m := r.Member(i); m.swim != nil && g.joined[node] {
		g.part(node, m.swim)
		if int(node) < g.n {
			g.tally.fell, g.tally.fellAt = node, g.net.Now()
			g.tally.suspected, g.tally.declared, g.tally.known, g.tally.unlisted = 0, 0, 0, 0
		}
	}
}

// part takes a node that has left or crashed, and its opinions, out of the counts.
func (g *group) part(node sim.NodeID, s *swim.Member) {
	s.Changes(func(e swim.Entry) { g.count(g.nodeAt(e.Addr), e.State, -1) })
	g.joined[node] = false
	g.running--
	g.tally.served += g.net.Now()
	g.change()
	if g.tally.unlisted == 0 {
		g.timeUnlisting()
	}
}

// change notes that a list has changed, or that somebody is gone.
func (g *group) change() { g.changed, g.compared, g.searched = g.net.Now(), false, false }

// count adds to what is seen of a node. A suspicion begins when that leaves zero, and ends when it returns there.
func (g *group) count(node sim.NodeID, s swim.State, by int) {
	if node == sim.Nobody {
		return
	}
	now := &g.seen[node]
	before := *now
	switch s {
	case swim.Suspect:
		now.suspect += by
	case swim.Faulty:
		now.faulty += by
	}
	if before == (seen{}) && *now != before {
		g.accuse(node)
	} else if *now == (seen{}) && *now != before {
		g.current(node).over = g.net.Now()
	}
}

// nodeAt finds a node by its address: 10.0.0.1 is the first. A guest may speak of
// others, which are nobody here.
func (g *group) nodeAt(a swim.Addr) sim.NodeID {
	if g.nodes != nil {
		if node, found := g.nodes[a]; found {
			return node
		}
		return sim.Nobody
	}
	if len(a.IP) == 4 {
		if node := sim.NodeID(binary.BigEndian.Uint32([]byte(a.IP))) - 10<<24 - 1; int(node) < len(g.seen) {
			return node
		}
	}
	return sim.Nobody
}

func (g *group) member(node sim.NodeID) *member {
	if int(node) < g.n {
		return g.hosts[0].Member(int(node))
	}
	return g.hosts[1].Member(int(node) - g.n)
}

// opinion is one member's change of mind about another.
func (g *group) opinion(h *sim.Host, e *swim.Event, own bool) {
	node := g.nodeAt(e.Addr)
	s, t := &g.seen[node], &g.tally
	before := *s
	g.count(node, e.Is, +1) // first: it may be suspected still, only otherwise
	g.count(node, e.Was, -1)
	g.change()
	crashed := node == t.fell && !g.net.Up(node)
	if own && (e.Is == swim.Suspect || e.Is == swim.Faulty) {
		c := g.current(node)
		c.cut = c.cut || g.wasCut(c, h.Self())
	}
	switch {
	case e.Is == swim.Suspect && own:
		t.suspicions++
		if before != (seen{}) {
			h.Note(noteSuspectsToo, int64(node))
			break
		}
		g.subject, g.current(node).judge = node, h.Self()
		h.Note(noteSuspects, int64(node))
		if crashed && t.suspected == 0 {
			t.suspected = h.Now() - t.fellAt
		}
	case e.Is == swim.Faulty && own:
		if before.suspect == 0 && before.faulty == 0 {
			g.subject = node
		}
		if before.faulty > 0 {
			break
		}
		g.current(node).declared, g.current(node).judge = true, h.Self()
		g.current(node).incarnations[h.Now()] = e.Incarnation
		well := g.well(node) && e.Node == g.names[node] // declaring a former name faulty is no false alarm
		if well && g.current(node).cut {
			t.excused = append(t.excused, g.latest[node])
		} else if well {
			if t.wrong++; t.wrong == 1 {
				t.wrongAt = h.Now()
			}
			t.wrongOne = g.latest[node]
		}
		h.Note(noteDeclares, int64(node))
		if crashed && t.declared == 0 {
			t.declared = h.Now() - t.fellAt
		}
	}
	if crashed && e.Is == swim.Faulty && s.faulty == g.running && t.known == 0 {
		t.known = h.Now() - t.fellAt
		h.Note(noteAllKnow, int64(node))
	}
	if crashed && e.Is == swim.Faulty && e.Was.Here() {
		g.timeUnlisting()
	}
}

// timeUnlisting takes the time if nobody lists the crashed member any more. Not all may ever take it
// for faulty: one who joins meanwhile is not told of it, and the last who lists it may go.
func (g *group) timeUnlisting() {
	t := &g.tally
	if t.declared == 0 || t.known != 0 || g.net.Up(t.fell) || g.seen[t.fell].faulty == 0 {
		return
	}
	for range g.joined { // from where the last search stopped: each of thousands asks
		if g.joined[t.lister] && g.listsAny(sim.NodeID(t.lister), []int{int(t.fell)}) {
			return
		}
		t.lister = (t.lister + 1) % len(g.joined)
	}
	t.unlisted = g.net.Now() - t.fellAt
}

// illPeriods is how long after a trouble its consequences may still come to light.
const illPeriods = 12

// well says that a node gives no reason to take it for faulty: for a while it has run
// and read what it got.
func (g *group) well(node sim.NodeID) bool {
	if !g.joined[node] {
		return false
	}
	m, least := g.member(node), g.net.Now()-illPeriods*sim.Time(g.config.PeriodMicros)
	stopped := len(g.net.FaultsOf(node, least, g.net.Now())) > 0
	return !stopped && !m.busy && (m.illAt == 0 || m.illAt < least)
}

// wasCut says whether a member was cut off from a suspect, during the suspicion or shortly before:
// it cannot tell that from a crash.
func (g *group) wasCut(s *suspicion, member sim.NodeID) bool {
	from, now := s.from-illPeriods*sim.Time(g.config.PeriodMicros), g.net.Now()
	faults := slices.Concat(g.net.FaultsBetween(member, s.node, from, now), g.net.FaultsBetween(s.node, member, from, now))
	return slices.ContainsFunc(faults, func(a sim.Action) bool { return a.Verb() == "cut" || a.Verb() == "cut udp" })
}

// agreed says whether all who take part have the same list: that of all who do.
func (g *group) agreed() bool {
	if !g.compared {
		g.compared, g.agrees = true, g.listJust(g.joined)
	}
	return g.agrees
}

// staying says by node whether it takes part and has not said goodbye. One that has goes only when
// it has no news left to pass on, which in a restless group may be never.
func (g *group) staying() (stays []bool, count int) {
	stays = make([]bool, len(g.joined))
	for i, joined := range g.joined {
		if stays[i] = joined && g.member(sim.NodeID(i)).swim.Of(g.names[i]).State != swim.Left; stays[i] {
			count++
		}
	}
	return stays, count
}

// listJust says whether each of some members lists all of them, and nobody else.
func (g *group) listJust(some []bool) bool {
	out := others(some)
	for i, is := range some {
		if node := sim.NodeID(i); is && (g.member(node).swim.Members() != len(some)-len(out) || g.listsAny(node, out)) {
			return false
		}
	}
	return true
}

// others are the nodes that are not among some.
func others(some []bool) (out []int) {
	for i, is := range some {
		if !is {
			out = append(out, i)
		}
	}
	return out
}

// listsAny says whether a member takes one of these nodes for a member.
func (g *group) listsAny(node sim.NodeID, nodes []int) bool {
	s := g.member(node).swim
	return slices.ContainsFunc(nodes, func(o int) bool {
		e := s.Of(g.names[o])
		return e.State.Here() && e.Addr == g.addrs[o]
	})
}
