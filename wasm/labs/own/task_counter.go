package own

import (
	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// counter: a number that only grows, whoever adds to it.
type counter struct {
	baseTask
	sum, maybe int // what was surely added; what may have been
	wrong      fault
	short      bool // the first wrong value is too small
	over       bool // it is too great
	overwrites *overwrites
}

type add struct {
	Type  string `json:"type"`
	Delta int    `json:"delta"`
}

func (*counter) ask(_, _ int, draw func(int) int) any {
	if draw(3) == 0 {
		return onlyType{"read"}
	}
	return add{"add", 1 + draw(5)}
}

func (*counter) last(_ int, before *op) any {
	if before != nil {
		return nil
	}
	return onlyType{"read"}
}

func (t *counter) told(o *op) {
	if a, is := o.asked.(add); is {
		switch o.fate {
		case answered:
			t.sum += a.Delta
		case unknown:
			t.maybe += a.Delta
		}
		return
	}
	var is struct {
		Value *int `json:"value"`
	}
	legible := o.fate == answered && o.read(&is) && is.Value != nil
	if o.number > 0 && (legible || o.fate != answered) {
		return // before the end, any whole number will do
	}
	if legible && t.wrong.count == 0 {
		t.short, t.over = *is.Value < t.sum, *is.Value > t.sum+t.maybe
	}
	switch {
	case o.answer == nil: // the check "answered" tells who is to blame
	case o.fate == unknown && o.code == maelstrom.Timeout: // its own question to a service may have been lost
	case !legible:
		t.wrong.show(o, orText(o, lab.Say("n/%d does not say its value: %s", "n/%d 没说它的值：%s", o.node, inWords(o.answer))))
	case *is.Value > t.sum+t.maybe && t.maybe > 0:
		t.wrong.show(o, lab.Say("n/%d says the counter is %d, but at most %d were added", "n/%d 说计数器是 %d，实际最多加了 %d", o.node, *is.Value, t.sum+t.maybe))
	case *is.Value < t.sum || *is.Value > t.sum+t.maybe:
		t.wrong.show(o, lab.Say("n/%d says the counter is %d, but %d were added", "n/%d 说计数器是 %d，实际加了 %d", o.node, *is.Value, t.sum))
	}
}

func (t *counter) checks() []lab.Check {
	check := t.wrong.check("sum", lab.Finally, lab.Text{En: "At the end every node says the sum of all that was added.", Zh: "最后，每个节点说出的都是全部增量之和。"})
	wrong := check.Detail
	check.Detail = func() lab.Text {
		said, why := wrong(), t.overwrites.first
		if !t.short {
			return said
		}
		read := t.wrong.clue.shownBy
		node := t.w.idOf(t.w.nodeID(read.node))
		switch key := t.overwrites.olderPart(node, read.began); {
		case why.En != "":
		case t.overwrites.withheld(t.sum, node, read.began):
			why = lab.Say(". The service has %d: it gave an older value, as it may", "。服务里已经是 %d：它给出了旧值，而这是允许的", t.sum)
		case key != "":
			why = lab.Say(". The service gave it an older value of the key %s, as it may", "。服务给它的是键 %s 的旧值，而这是允许的", key)
		}
		return joined(said, why)
	}
	return []lab.Check{check}
}

var counterLab = newLab(lab.Lab{
	ID: "own/counter", Title: lab.Text{En: "Your own: a counter", Zh: "自己写：计数器"},
	Version: 11, SameSince: 3, // seq-kv answered otherwise than Maelstrom's in all runs of the older ones
	Corrections: []lab.Correction{
		{Version: 4, Touches: mayBeMisread},
		{Version: 5, Touches: lab.Mentions("program")}, // reads before the last passed without a number
		{Version: 6, Touches: lab.Mentions("program")}, // the service took a key with its fields in another order for another key
		{Version: 7, Touches: mayMisreadChainOrHole},
		{Version: 7, Touches: mayHaveHalves},
		{Version: 8, Touches: mayAskService},
		{Version: 9, Touches: mayParseWithNull},
		{Version: 10, Touches: mayHaveHalves},
		{Version: 10, Touches: mayAskInTwoLives("counter")},
		{Version: 11, Touches: mayAskService},
	},
	Claim: lab.Text{En: "Three nodes count together. They have a service, seq-kv, that keeps values for them, and may answer from the past.", Zh: "三个节点一起计数。服务 seq-kv 替它们保存数据，但读到的可能是旧值。"},
	Presets: []lab.Preset{
		{ID: "answer", Label: lab.Text{En: "An answer", Zh: "参考答案"}, Settings: lab.Settings("program", "answer")},
	},
}, defaults{nodes: 3, clients: 3, ops: 40, every: 40 * sim.Millisecond, calm: counterCalm, service: seqKV, frail: true, converges: true}, "counter", func(p plan) task { return &counter{overwrites: p.overwrites} })

// counterCalm is how long the nodes have for the last addition.
const counterCalm = 3 * sim.Second
