package trees

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// over ends a run some time after its last message, or the script's last action, once
// no message is still making its way.
func (g *group) over() bool {
	last := g.config.first + sim.Time(g.config.count-1)*g.config.interval
	last = max(last, g.messages[len(g.messages)-1].at)
	if script := g.net.Script(); len(script) > 0 {
		last = max(last, script[len(script)-1].At)
	}
	return g.net.Now() >= last+g.config.rest() && !slices.ContainsFunc(g.messages, g.underWay) && !g.waits()
}

// awaited is what kept a run from ending when it was last looked for.
type awaited struct {
	late, twice sim.Flight
	number      plumtree.Number // of the message in twice
	grafter     sim.NodeID
}

// waits says whether a check may still change. Over slowed links, that takes longer than underWay
// allows. It is asked after every event, so it searches only when what it found last no longer holds.
func (g *group) waits() bool {
	a, now := &g.awaited, g.net.Now()
	return a.late.Due > now && g.helps(a.late, g.lacks) || g.grafts(a.grafter) ||
		a.twice.Due > now && g.mayRepeat(a.twice) && g.hasAlready(a.twice.To, a.number) ||
		g.comesLate() || g.comesTwice()
}

// comesTwice says whether a copy is on its way that will be the first to break the check "once".
func (g *group) comesTwice() (some bool) {
	g.net.Flights(func(f sim.Flight) bool {
		if g.mayRepeat(f) && g.nodes[f.To].heard != 0 { // Payload searches all packets
			b, _ := g.net.Payload(f.ID)
			m, _ := plumtree.Read(b)
			g.awaited.twice, g.awaited.number, some = f, m.Number, g.hasAlready(f.To, m.Number)
		}
		return !some
	})
	return some
}

func (g *group) mayRepeat(f sim.Flight) bool {
	return g.repeats == 0 && f.Kind == kindMessage && lab.Arrives(g.net, f)
}

// hasAlready says whether a node has got a message along a tree that was ready.
func (g *group) hasAlready(id sim.NodeID, number plumtree.Number) bool {
	return g.nodes[id].has(number) && !g.forms(id, number)
}

// comesLate says whether a running node may still get a message that it has missed.
func (g *group) comesLate() (some bool) {
	lacksNothing := make([]bool, len(g.nodes)) // remembered: finding out may take a look at all others
	lacks := func(id sim.NodeID) bool {
		lacksNothing[id] = lacksNothing[id] || !g.lacks(id)
		return !lacksNothing[id]
	}
	g.net.Flights(func(f sim.Flight) bool {
		g.awaited.late, some = f, g.helps(f, lacks)
		return !some
	})
	for id := sim.NodeID(0); int(id) < len(g.nodes) && !some; id++ {
		g.awaited.grafter, some = id, g.grafts(id)
	}
	return some
}

// helps says whether a packet may bring a missed message nearer.
func (g *group) helps(f sim.Flight, lacks func(sim.NodeID) bool) bool {
	return serves(f, lacks) && !g.net.Paused(f.To)
}

// serves says whether a packet brings, announces or asks for a message on behalf of such a node.
func serves(f sim.Flight, such func(sim.NodeID) bool) bool {
	return f.Why == sim.Alive && ((f.Kind == kindMessage || f.Kind == kindIHave) && such(f.To) || f.Kind == kindGraft && such(f.From))
}

// grafts says whether a node is going to ask for a missed message.
func (g *group) grafts(id sim.NodeID) bool {
	return g.nodes[id].tree.Deadline() != machine.Never && g.lacks(id)
}

// lacks says whether a running node needs a message, for itself or to pass it on.
func (g *group) lacks(id sim.NodeID) bool {
	if !g.runs(id) {
		return false
	}
	var excused uint64
	for n, number := &g.nodes[id], g.newest(); number > 0; number-- {
		switch {
		case n.has(number):
		case among(g.messages[number].beyond, id):
			excused |= 1 << number
		case number >= n.from:
			return true
		}
	}
	return excused != 0 && g.mayPassOn(id, excused)
}

func (g *group) runs(id sim.NodeID) bool { return g.net.Up(id) && !g.net.Paused(id) }

// mayPassOn says whether a node reaches another that has missed one of these messages, given as bits.
func (g *group) mayPassOn(id sim.NodeID, messages uint64) bool {
	for other := range sim.NodeID(len(g.nodes)) {
		if messages&^g.nodes[other].heard != 0 && g.runs(other) && g.missed(other)&messages != 0 && g.net.VerdictBetween(id, other).Drop == sim.Alive {
			return true
		}
	}
	return false
}

// underWay says whether a message that some lack may get further: who is told of it waits, and then asks.
func (g *group) underWay(b broadcast) bool {
	return b.reached < b.living && g.net.Now() <= b.spoken+g.config.silence()
}

// silence is how long no packet may be sent about a message that still spreads.
func (c *config) silence() sim.Time {
	return c.trip + sim.Time(max(c.tree.WaitMicros, c.tree.AgainMicros))
}

// rest is how long a message can take.
func (c *config) rest() sim.Time {
	return max(c.interval, 8*c.trip) + sim.Time(c.tree.WaitMicros)
}
