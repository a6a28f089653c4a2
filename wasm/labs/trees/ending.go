package trees

import (
	"slices"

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
	return g.net.Now() >= last+g.config.rest() && !slices.ContainsFunc(g.messages, g.underWay)
}

// underWay says whether a message that some lack may get further: who is told of it waits, and then asks.
func (g *group) underWay(b broadcast) bool {
	c := &g.config
	return b.reached < b.living && g.net.Now() <= b.spoken+c.trip+sim.Time(max(c.tree.WaitMicros, c.tree.AgainMicros))
}

// rest is how long a message can take.
func (c *config) rest() sim.Time {
	return max(c.interval, 8*c.trip) + sim.Time(c.tree.WaitMicros)
}
