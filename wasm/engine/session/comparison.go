package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// comparison plays the visitor's run and another one of the lab side by side, to find
// what differed first, and how it ended.
type comparison struct {
	here, there *teller
	out         api.Compared
	said        int64
}

// teller plays a run and keeps what its nodes did and said, until that is compared.
type teller struct {
	play *lab.Play
	seen sim.EventID
	told []sim.Event
	over bool
}

func (s *Session) doCompare(c api.Command) error {
	s.comparison = nil
	if c.Run == nil || c.Run.Lab != s.play.Lab.ID {
		return lab.Text{En: "compare: expected another run of this lab", Zh: "只能比较同一实验的两次运行"}
	}
	tooLarge := lab.Say("runs are compared if both have up to %d nodes: choose fewer", "两次运行都不超过 %d 个节点才能比较：请减少节点数", maxScoutNodes)
	if s.play.World.Net.Nodes() > maxScoutNodes {
		return tooLarge
	}
	run := runs.Of(s.play.Lab, *c.Run)
	run.Once = true
	there, _, err := lab.Open(run)
	if err != nil {
		return err
	}
	if there.World.Net.Nodes() > maxScoutNodes {
		return tooLarge
	}
	s.comparison = &comparison{here: newTeller(openAgain(s.run())), there: newTeller(there), out: api.Compared{Frame: "compared"}}
	return nil
}

func newTeller(p *lab.Play) *teller {
	p.World.Net.Journal.Keep(sim.All)
	return &teller{play: p}
}

func (t *teller) advance(s *Session) {
	t.over = s.playChunk(t.play, sim.Forever, trialSteps) == sim.Finished
	t.play.World.Net.Journal.WalkOn(t.seen, func(e *sim.Event) {
		t.seen = e.ID
		switch e.Kind {
		case sim.KindNote, sim.KindStart, sim.KindCrash, sim.KindPause, sim.KindResume, sim.KindRule, sim.KindOrder:
			t.told = append(t.told, *e)
		}
	})
}

var errLongRuns = lab.Text{En: "runs are compared if both end within a million steps: choose shorter ones", Zh: "两次运行都在一百万步之内结束才能比较：请缩短运行"}

// slice plays on for a few milliseconds.
func (c *comparison) slice(s *Session) error {
	clock := s.config.Clock
	for until := clock() + trialMicros; !c.out.Over && clock() < until; {
		if max(c.here.play.World.Net.Steps(), c.there.play.World.Net.Steps()) >= maxTrialSteps {
			return errLongRuns
		}
		// Who is behind goes on: the other's events wait.
		if one := c.here; !one.over && (c.there.over || one.play.Now() <= c.there.play.Now()) {
			one.advance(s)
		} else if !c.there.over {
			c.there.advance(s)
		}
		c.compare()
		if c.here.over && c.there.over {
			c.out.Over = true
			c.out.HereMetrics, c.out.HereChecks = Metrics(c.here.play.World), checksOf(c.here.play)
			c.out.ThereMetrics, c.out.ThereChecks = Metrics(c.there.play.World), checksOf(c.there.play)
		}
	}
	return nil
}

// compare looks for the first events that differ.
func (c *comparison) compare() {
	if c.out.Here != nil || c.out.There != nil {
		c.here.told, c.there.told = nil, nil
		return
	}
	n := 0
	for n < min(len(c.here.told), len(c.there.told)) && c.alike(&c.here.told[n], &c.there.told[n]) {
		n++
	}
	c.here.told, c.there.told = c.here.told[n:], c.there.told[n:]
	ended := c.here.over && c.there.over
	if len(c.here.told) > 0 && (len(c.there.told) > 0 || ended) {
		e := eventReport(c.here.play, &c.here.told[0])
		c.out.Here = &e
	}
	if len(c.there.told) > 0 && (len(c.here.told) > 0 || ended) {
		e := eventReport(c.there.play, &c.there.told[0])
		c.out.There = &e
	}
}

// alike goes by the nodes' names: one more node in a role gives all behind it other numbers.
// Of a rule or an order, Sum is the hash of its words.
func (c *comparison) alike(here, there *sim.Event) bool {
	return here.At == there.At && here.Kind == there.Kind && here.Code == there.Code && here.Value == there.Value && here.Sum == there.Sum &&
		c.here.play.World.Net.Name(here.Node) == c.there.play.World.Net.Name(there.Node)
}
