package session

import (
	"fmt"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// maxRecalledNodes is up to where a tab has memory for the run a second time.
const maxRecalledNodes = 100_000

// inquiry finds the answer to a visitor's "why?".
type inquiry struct {
	answer api.Answer
	past   *lab.Past // nil until the visitor's play has arrived where it was going
	found  lab.Causes
}

func (s *Session) doWhy(c api.Command) error {
	s.inquiry = nil
	q, w := c.Question, s.play.World
	switch {
	case q == nil:
		return nil
	case w.Net.Nodes() > maxRecalledNodes:
		return lab.Say("to say why, the run is played once more, and there is room for that with up to %d nodes: choose fewer", "要回答为什么，得把运行重放一遍，最多只能放下 %d 个节点：请减少节点数", maxRecalledNodes)
	case q.About == api.AboutEvent, q.About == api.AboutMessage && w.Trace != nil && q.Number < 1<<31,
		q.About == api.AboutNode && q.Number < uint64(w.Net.Nodes()), q.About == api.AboutCheck && q.Number < uint64(len(w.Checks)):
		s.inquiry = &inquiry{answer: api.Answer{Frame: "answer", Question: *q}}
		return nil
	}
	return fmt.Errorf("why: this run has no %s %d; expected an event, a node, a message or a check", q.About, q.Number)
}

// slice plays on for a few milliseconds, and reports whether the answer is found.
func (i *inquiry) slice(p *lab.Play, clock func() int64) bool {
	if i.past == nil {
		i.begin(p)
	}
	for until := clock() + sliceMicros; !i.past.Advance(chunkSteps); {
		if clock() >= until {
			return false
		}
	}
	i.found = i.causes()
	for _, c := range i.found.Clauses() {
		i.answer.Clauses = append(i.answer.Clauses, api.Clause{At: int64(c.At), Text: text(c.Text), Depth: c.Depth, And: c.And})
	}
	return true
}

// begin notes what is asked about as the visitor sees it now.
func (i *inquiry) begin(p *lab.Play) {
	a, q, until := &i.answer, &i.answer.Question, p.Now()
	a.At = int64(p.Now())
	switch q.About {
	case api.AboutEvent:
		if q.At > 0 {
			until = sim.Time(q.At)
		}
	case api.AboutNode:
		name, state := p.World.Net.Name(sim.NodeID(q.Number)), stateOf(p, sim.NodeID(q.Number))
		a.Subject = text(lab.Say("%s: %s", "%s：%s", name, state))
	case api.AboutMessage:
		a.Subject = text(lab.Say("#%d: %s", "#%d：%s", q.Number, p.World.Trace(int(q.Number)).Fate))
	case api.AboutCheck:
		s := &p.Checks()[q.Number]
		if s.State == lab.Failed && !s.MovedOn() {
			until = s.At
		}
		found := s.Found()
		if found.En == "" {
			found = s.Check.Claim
		}
		a.Subject = text(found)
	}
	i.past = p.Recall(until)
}

// stateOf is a node's state in the legend's words.
func stateOf(p *lab.Play, node sim.NodeID) lab.Text {
	switch w := p.World; {
	case !w.Net.Up(node):
		return lab.Text{En: "crashed", Zh: "已崩溃"}
	case w.Net.Paused(node):
		return lab.Text{En: "paused", Zh: "已暂停"}
	case w.State == nil:
		return lab.Text{En: "running", Zh: "运行中"}
	default:
		return p.Lab.States[w.State(node)&api.StateMask].Label
	}
}

func (i *inquiry) causes() lab.Causes {
	past, q := i.past, &i.answer.Question
	switch q.About {
	case api.AboutNode:
		return past.WhyNode(sim.NodeID(q.Number))
	case api.AboutMessage:
		return past.WhyMessage(int(q.Number))
	case api.AboutCheck:
		return past.WhyCheck(int(q.Number))
	}
	e := past.Find(sim.EventID(q.Number))
	if e == nil {
		return nil
	}
	// Of a packet a visitor asks how it ended.
	if end := past.Fate(e); end != nil {
		e = end
	}
	if told := past.Told(e); told != nil {
		i.answer.Subject = text(told[0].Text)
	}
	return past.WhyEvent(e)
}
