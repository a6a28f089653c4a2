package swim

import (
	"slices"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// over ends a run when nobody has changed its mind for a while: a long one, if their
// lists are not yet the same.
func (g *group) over() bool {
	period := sim.Time(g.config.PeriodMicros)
	last, least := g.changed, 25*period
	if script := g.net.Script(); len(script) > 0 {
		least = script[len(script)-1].At
		last = max(last, least)
	}
	now := g.net.Now()
	if now < least || now < last+3*period {
		return false
	}
	if g.suspects() > 0 {
		return now >= last+max(patience(&g.config, g.n, g.lag), longestSuspicion(&g.config, g.n))
	}
	if now >= last+patience(&g.config, g.n, g.lag) {
		return !g.willFindOut() && !g.joinsSlowly()
	}
	return g.agreed() && !g.anyPaused()
}

// willFindOut says whether a member that runs still lists one who is gone. It has missed the
// news, but is going to probe that one itself, which may take two walks through its list.
func (g *group) willFindOut() bool {
	if !g.searched {
		g.searched, g.misled = true, nil
		out := others(g.joined)
		for i, joined := range g.joined {
			if joined && g.listsAny(sim.NodeID(i), out) {
				g.misled = append(g.misled, sim.NodeID(i))
			}
		}
	}
	return slices.ContainsFunc(g.misled, func(node sim.NodeID) bool { return !g.net.Paused(node) })
}

// joinsSlowly says whether a node that waits for its first list is getting through over a slowed
// link. Such a member is about to raise the first false alarm, or to suffer it.
func (g *group) joinsSlowly() (some bool) {
	if g.tally.wrong > 0 {
		return false
	}
	g.net.Flights(func(f sim.Flight) bool {
		some = f.Why == sim.Alive && g.advancesSlowJoin(f) && lab.Reaches(g.net, f.From, f.To)
		return !some
	})
	return some
}

// advancesSlowJoin says whether a packet is a list of such a join, or part of its handshake, and in time.
func (g *group) advancesSlowJoin(f sim.Flight) bool {
	const givesUp = (1 + 2 + 4 + 8 + 16) * sim.Second // when either end drops a half-open connection, by sim.DefaultLimits
	waits := func(node sim.NodeID) bool { return g.joined[node] && g.member(node).asks }
	if !waits(f.From) && !waits(f.To) {
		return false
	}
	there, back := g.net.VerdictBetween(f.From, f.To).After, g.net.VerdictBetween(f.To, f.From).After
	if f.Kind == kindList {
		return there > 0 && (waits(f.To) || f.Due-f.Sent < givesUp)
	}
	return f.Kind == kindStream && g.joined[f.From] && g.joined[f.To] && there > 0 && there+back+2*g.link.Delay < givesUp
}

// anyPaused says whether a member holds still. While the lists agree, nobody has noticed that yet.
func (g *group) anyPaused() bool {
	for i, joined := range g.joined {
		if joined && g.net.Paused(sim.NodeID(i)) {
			return true
		}
	}
	return false
}

// suspects counts the members that somebody suspects.
func (g *group) suspects() (count int) {
	for i := range g.seen {
		if g.seen[i].suspect > 0 {
			count++
		}
	}
	return count
}

// exchange is how often a member exchanges lists with another.
func (g *group) exchange() sim.Time {
	return sim.Time(swim.ExchangeEvery(g.n, g.config.ExchangeMicros))
}

// patience is how long a run waits for lists that are not the same.
func patience(c *swim.Config, n int, lag sim.Time) sim.Time {
	return sim.Time(12*c.PeriodMicros+3*c.ReconnectMicros+3*swim.ExchangeEvery(n, c.ExchangeMicros)) + 2*lag
}

// longestSuspicion is after how long a suspect of n members and the newcomer is surely judged.
func longestSuspicion(c *swim.Config, n int) sim.Time {
	if c.Lifeguard {
		return sim.Time(swim.SharedSuspicionMicros(c.SuspicionMult, n+1, c.PeriodMicros, 0) + c.PeriodMicros)
	}
	return sim.Time(swim.SuspicionMicros(c.SuspicionMult, n+1, c.PeriodMicros) + c.PeriodMicros)
}
