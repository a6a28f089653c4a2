package gossip

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// everybodyHears is the check of the labs in which nobody loses interest.
func everybodyHears(p *population) lab.Check {
	return lab.Check{Name: "all", Kind: lab.Finally,
		Claim: lab.Text{
			En: "In the end every living node has heard.",
			Zh: "最后，每个存活的节点都听说了消息。"},
		Holds: p.everyone,
		Detail: func() lab.Text {
			if p.living == 0 {
				return noneRuns
			}
			if p.everyone() {
				return lab.Say("%d of %d "+lab.Plural(int(p.knowing), "has", "have")+" heard", "%[2]d 个节点中有 %[1]d 个听说了", lab.Count(p.knowing), lab.Count(p.living))
			}
			return lab.Say("%d of %d "+lab.Plural(int(p.knowing), "has", "have")+" heard, but not %s", "%[2]d 个节点中有 %[1]d 个听说了，没听说的是 %[3]s", lab.Count(p.knowing), lab.Count(p.living), p.deaf())
		}}
}

// deaf names the first of the living nodes that have not heard.
func (p *population) deaf() string {
	var names []string
	for i := range p.sites {
		if id := sim.NodeID(i); len(names) < 4 && p.net.Up(id) && p.sites[i].State() == gossip.Susceptible {
			names = append(names, p.net.Name(id))
		}
	}
	return lab.Some(names)
}

// logarithmic is the check that the time to everyone grows with log N: twice
// what push to one partner takes (Pittel 1987: log2 n + ln n + O(1)), and ten
// rounds, after the last fault so far. ln n is 0.7 log2 n.
func logarithmic(p *population) lab.Check {
	most := int64(2*bits.Len(uint(len(p.sites)))*17/10 + 10)
	took := func() int64 {
		var script []lab.Action
		for _, a := range p.net.Script() {
			if a.At <= p.net.Now() {
				script = append(script, lab.Action{At: a.At, Do: a.Text})
			}
		}
		start := p.round(lastFaultOf(script)) - 1
		return max(p.rounds()-start, 0)
	}
	return lab.Check{Name: "log", Kind: lab.Finally,
		Claim: lab.Say("Whoever hears does so within %d rounds after the last fault: about 2 (log2 n + ln n) + 10.",
			"最后一次故障之后，凡是听到的节点，都在 %d 轮之内听到：约为 2(log2 n + ln n) + 10。", most),
		Holds: func() bool { return took() <= most },
		Detail: func() lab.Text {
			if !p.everyone() {
				return lab.Say("rounds: %d, at most %d allowed, not counting those that never heard", "用了 %d 轮，上限 %d 轮；始终没听到的节点不算在内", took(), most)
			}
			return lab.Say("rounds: %d, at most %d allowed", "用了 %d 轮，上限 %d 轮", took(), most)
		}}
}

// lastFaultOf is the instant of a sorted script's last action. A "heal" does not count if no link
// has been harmed since the beginning, since all were healed, or since the same "heal".
func lastFaultOf(script []lab.Action) (at sim.Time) {
	healed := []string{"heal"} // the heals since the last harm; at first, all links are whole
	for _, a := range script {
		switch verb, _, _ := strings.Cut(a.Do, " "); verb {
		case "heal":
			if slices.Contains(healed, "heal") || slices.Contains(healed, a.Do) {
				continue
			}
			healed = append(healed, a.Do)
		case "crash", "restart", "pause", "resume":
		default:
			healed = nil
		}
		at = a.At
	}
	return at
}

// healsNothingLast reports whether a script ends with a "heal" that does not count. Older versions
// counted the rounds of the check "log" from it.
func healsNothingLast(_ lab.Values, script []lab.Action) bool {
	sorted := slices.SortedStableFunc(slices.Values(script), func(a, b lab.Action) int { return cmp.Compare(a.At, b.At) })
	return len(sorted) > 0 && lastFaultOf(sorted) < sorted[len(sorted)-1].At
}

// actsAfter is version 4 of a lab with this time limit. Older ones counted the rounds of the
// check "log" also from an action that comes after the limit, and so never happens.
func actsAfter(limit func(lab.Values) sim.Time) lab.Correction {
	return lab.Correction{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
		end := limit(v)
		return lab.ActsAfter(script, end)
	}}
}

// noneRuns is what a check about all running nodes has found where there are none.
var noneRuns = lab.Text{En: "no node is running, so there is nothing to check", Zh: "没有节点在运行，无从检验"}

// rumorChecks are the checks of gossip/rumor, in which nodes lose interest.
func rumorChecks(p *population) []lab.Check {
	allowed := allowedResidue(p.config)
	return []lab.Check{
		{Name: "hears", Kind: lab.Finally,
			Claim: lab.Say("The rumour misses at most %d nodes.", "谣言最多漏掉 %d 个节点。", lab.Count(allowed)),
			Holds: func() bool { return p.living-p.knowing <= allowed },
			Detail: func() lab.Text {
				if p.living == 0 {
					return noneRuns
				}
				missed := p.living - p.knowing
				if missed == 0 {
					return lab.Say("all %d heard", "%d 个节点全都听到了", lab.Count(p.living))
				}
				bound := lab.Say("and up to %d are allowed here", "这里最多允许 %d 个", lab.Count(allowed))
				if missed > allowed {
					bound = lab.Say("but only %d are allowed here", "但这里只允许 %d 个", lab.Count(allowed))
				}
				if p.net.Journal.Count(sim.KindStart) > uint64(p.config.Sites) {
					bound = lab.Say("%s; a node that has forgotten it in a crash counts among them", "%s；因崩溃而忘掉的节点也算在内", bound)
				}
				return lab.Say("%d of %d never heard (%s); a rumour may miss some, %s", "%[2]d 个节点中有 %[1]d 个没听到（%[3]s）；谣言难免漏掉一些，%[4]s", lab.Count(missed), lab.Count(p.living), p.deaf(), bound)
			}},
		{Name: "quiet", Kind: lab.Finally,
			Claim: lab.Text{
				En: "In the end nobody spreads the rumour any more.",
				Zh: "最后没有节点再传播谣言。"},
			Holds: func() bool { return p.infective == 0 },
			Detail: func() lab.Text {
				return lab.Say(lab.Plural(int(p.infective), "%d still spreads it", "%d still spread it"), "还有 %d 个在传播", lab.Count(p.infective))
			}},
		{Name: "drops", Kind: lab.Sometimes,
			Claim: lab.Text{
				En: "Some node loses interest.",
				Zh: "有节点失去兴趣，不再传播。"},
			Holds: func() bool { return p.removed > 0 },
			Detail: func() lab.Text {
				if p.removed == 0 {
					return lab.Text{En: "no node has lost interest", Zh: "没有节点失去兴趣"}
				}
				return lab.Text{En: "at least one has lost interest", Zh: "至少有一个失去了兴趣"}
			}},
	}
}
