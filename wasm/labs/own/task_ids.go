package own

import (
	"encoding/json"
	"slices"
	"strings"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ids: each request gets an ID that no other ever gets.
type ids struct {
	baseTask
	given map[string]int // by ID: the request; only looked up
	twice fault
}

func (*ids) ask(int, int, func(int) int) any { return onlyType{"generate"} }

func (t *ids) told(o *op) {
	if o.fate != answered {
		return
	}
	var answer struct {
		ID json.RawMessage `json:"id"`
	}
	if !o.read(&answer) || len(answer.ID) == 0 {
		t.twice.show(o, lab.Say("the answer to #%d has no id: %s", "#%d 的应答里没有 id：%s", o.number, inWords(o.answer)), o.number)
		return
	}
	id := maelstrom.Canonical(answer.ID)
	if before := t.given[string(id)]; before > 0 {
		t.twice.show(o, lab.Say("#%d and #%d both got the ID %s", "#%d 和 #%d 得到了同一个 ID：%s", before, o.number, answer.ID), before, o.number)
	}
	t.given[string(id)] = o.number
}

func (t *ids) checks() []lab.Check {
	return []lab.Check{t.twice.check("unique", lab.Always, lab.Text{En: "No ID is given twice.", Zh: "没有两个请求得到同一个 ID。"})}
}

var idsLab = newLab(lab.Lab{
	ID: "own/unique-ids", Title: lab.Text{En: "Your own: unique IDs", Zh: "自己写：唯一 ID"},
	Version: 8, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: lab.Mentions("program")}, // code passed that asked another node, and gave no IDs during a cut
		{Version: 2, Touches: mayAskNothing},
		{Version: 3, Touches: mayBeMisread},
		{Version: 4, Touches: mayExcuseAll},
		{Version: 5, Touches: lab.Mentions("program")}, // an object passed as another ID with its fields in another order
		{Version: 6, Touches: mayMisreadChainOrHole},
		{Version: 6, Touches: mayHaveHalves},
		{Version: 7, Touches: mayParseWithNull},
		{Version: 8, Touches: mayHaveHalves},
		{Version: 8, Touches: mayAskInTwoLives("ids")},
	},
	Claim: lab.Text{En: "Three nodes hand out IDs, without asking one another, and none may ever be given twice.", Zh: "三个节点各自发放 ID，互不商量，却永远不能发出重复的。"},
	Presets: []lab.Preset{
		{ID: "answer", Label: lab.Text{En: "An answer", Zh: "参考答案"}, Settings: lab.Settings("program", "answer")},
		{ID: "cut", Label: lab.Text{En: "The nodes cannot reach one another", Zh: "节点之间互相连不上"}, Settings: lab.Settings("program", "answer"),
			Script: []lab.Action{{At: 100 * sim.Millisecond, Do: "cut n n"}}},
	},
}, defaults{nodes: 3, clients: 6, ops: 60, every: 7 * sim.Millisecond, available: true}, "ids", func(plan) task { return &ids{given: map[string]int{}} })

// mayExcuseAll reports whether a fault may come early enough to excuse every request.
// Before version 4, such a run passed the check.
func mayExcuseAll(v lab.Values, script []lab.Action) bool {
	firstOver := starts + 100*sim.Millisecond
	if len(v.Settings(false)) > 0 || lab.Mentions("program")(v, script) { // its answer may be late, or lost
		firstOver = sim.Forever
	}
	return slices.ContainsFunc(script, func(a lab.Action) bool { return a.At <= firstOver && !strings.HasPrefix(a.Do, "send ") })
}
