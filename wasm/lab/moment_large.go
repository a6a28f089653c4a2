package lab

import "grapevine/wasm/sim"

// In a large network no single node is the story, and looking at every event would slow the run.
// There the play halts at each instant at which the script crashes nodes, and counts them.

// isLarge reports whether the network has too many nodes for its events to be looked at.
func (p *Play) isLarge() bool { return p.World.Net.Nodes() > maxMomentNodes }

// nextCrashes is the next instant at which to count; sim.Forever if there is none.
func (p *Play) nextCrashes() sim.Time {
	if p.isLarge() {
		script := p.World.Net.Script()
		for i := range script {
			if a := &script[i]; a.At >= p.moments.uncounted && a.Verb() == "crash" {
				return a.At
			}
		}
	}
	return sim.Forever
}

// countCrashes makes one moment of the crashes that none has told yet.
func (p *Play) countCrashes() {
	m, net := &p.moments, p.World.Net
	m.uncounted = net.Now() + 1
	all := int(net.Journal.Count(sim.KindCrash))
	n := all
	for i := range m.all {
		n -= m.all[i].crashes
	}
	if n <= 0 {
		return
	}
	if len(m.all) == 0 { // the page replays from the first moment, and would skip all before the crashes
		m.add(Happened{Text: Say("%d nodes start.", "%d 个节点启动。", Count(net.Nodes())), opens: true})
	}
	en := Plural(n, "%d node crashes", "%d nodes crash")
	text := Say(en+".", "%d 个节点崩溃。", Count(n))
	if n < all {
		text = Say(en+": %d crashes so far.", "%d 个节点崩溃，至此累计崩溃 %d 次。", Count(n), Count(all))
	}
	m.add(Happened{At: net.Now(), Text: text, row: crashRow, event: sim.EventID(net.Journal.Total()), crashes: n})
}
