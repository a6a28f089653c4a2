package trees

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/plumtree"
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
	return g.net.Now() >= last+g.config.rest() && !slices.ContainsFunc(g.messages, g.underWay) && !g.comesLate() && !g.comesTwice()
}

// comesTwice says whether a copy is on its way that will be the first to break the check "once".
func (g *group) comesTwice() (some bool) {
	g.net.Flights(func(f sim.Flight) bool {
		if g.repeats == 0 && f.Kind == kindMessage && f.Why == sim.Alive && g.net.Up(f.To) && !g.net.Paused(f.To) {
			b, _ := g.net.Payload(f.ID)
			m, _ := plumtree.Read(b)
			some = g.nodes[f.To].has(m.Number) && !g.forms(f.To, m.Number)
		}
		return !some
	})
	return some
}

// comesLate says whether a running node may still get a message that it has missed.
// Over slowed links, that takes longer than underWay allows.
func (g *group) comesLate() (some bool) {
	lacks := func(id sim.NodeID) bool { return g.net.Up(id) && !g.net.Paused(id) && g.missed(id) != 0 }
	g.net.Flights(func(f sim.Flight) bool {
		helps := (f.Kind == kindMessage || f.Kind == kindIHave) && lacks(f.To) || f.Kind == kindGraft && lacks(f.From)
		some = helps && f.Why == sim.Alive && !g.net.Paused(f.To)
		return !some
	})
	for i := 0; i < len(g.nodes) && !some; i++ {
		some = g.nodes[i].tree.Deadline() != machine.Never && lacks(sim.NodeID(i)) // it is going to graft
	}
	return some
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
