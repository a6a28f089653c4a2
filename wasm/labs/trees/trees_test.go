package trees

import (
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/hyparview"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// open builds a group with its script, at time 0; nil stands for the lab's own.
func open(t *testing.T, seed uint64, script []lab.Action, settings ...string) *group {
	t.Helper()
	v := Trees.Defaults()
	for _, s := range lab.Settings(settings...) {
		if err := v.Set(s.Name, s.Value); err != nil {
			t.Fatal(err)
		}
	}
	g := newGroup(configOf(v), lab.Physics(v), seed)
	if script == nil {
		script = scriptTrees(v, seed)
	}
	for _, a := range script {
		parsed, err := g.net.ParseAction(a.At, a.Do)
		if err == nil {
			err = g.net.Schedule(parsed)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return g
}

func (g *group) run(until sim.Time) {
	for g.net.Advance(until, 1<<20) == sim.Budget {
	}
}

// The paper's figures: 10,000 nodes, 5 neighbours, 30 known beside them. After one
// message that floods, each node gets each message once.
func TestTreeOfTenThousand(t *testing.T) {
	if testing.Short() {
		t.Skip("it plays 10,000 nodes")
	}
	for seed := range uint64(5) {
		g := open(t, seed, nil, "n", "10000", "messages", "3", "crash", "0%")
		g.run(20 * sim.Second)
		for number, b := range g.messages[1:] {
			t.Logf("seed %d, message %d: sent %d times, reached %d in %d hops, %d IHAVE, GRAFT and PRUNE", seed, number+1, b.payload, b.reached, b.hops, b.control)
			if b.reached != 9999 || number > 0 && b.payload != 9999 {
				t.Errorf("seed %d: message %d was sent %d times and reached %d nodes, expected 9,999 of both", seed, number+1, b.payload, b.reached)
			}
		}
	}
}

// However many of 10,000 nodes die at once, up to 70 %, two periods later a message
// reaches all that live.
func TestManyDie(t *testing.T) {
	if testing.Short() {
		t.Skip("it plays 10,000 nodes")
	}
	for _, share := range []string{"30%", "50%", "70%"} {
		for seed := range uint64(3) {
			// Messages 3, 5 and 7 come at once, and one and two periods after the crash.
			g := open(t, seed, nil, "n", "10000", "messages", "7", "interval", "10s", "crash", share)
			g.run(80 * sim.Second)
			reached := func(number int) float64 { return 100 * lab.Per(g.messages[number].reached, g.messages[number].living) }
			t.Logf("%s die, seed %d: %.3f %% of the living reached at once, %.3f %% after a period, %.3f %% after two", share, seed, reached(3), reached(5), reached(7))
			if reached(7) != 100 {
				t.Errorf("%s die, seed %d: after two periods a message reaches %.3f %%", share, seed, reached(7))
			}
		}
	}
}

// The presets show what they promise, whatever the seed, and the setting that is
// offered as a remedy keeps every claim.
func TestPresetsWithManySeeds(t *testing.T) {
	seeds := uint64(20)
	if testing.Short() {
		seeds = 10
	}
	for _, preset := range append([]lab.Preset{{ID: "default"}}, Trees.Presets...) {
		if preset.ID == "ten-thousand" {
			continue
		}
		told, mended := uint64(0), uint64(0)
		for seed := uint64(1); seed <= seeds; seed++ {
			run := lab.Run{Lab: &Trees, Seed: seed, Script: preset.Script, Scripted: preset.Script != nil, Settings: preset.Settings}
			if holds(t, run) == (preset.Fails == "") {
				told++
			}
			if name, value, ok := strings.Cut(preset.Remedy, "="); ok {
				run.Settings = append(slices.Clone(preset.Settings), lab.Setting{Name: name, Value: value})
				if holds(t, run) {
					mended++
				}
			}
		}
		t.Logf("%s: as told in %d of %d runs, and mended in %d", preset.ID, told, seeds, mended)
		if told < seeds*8/10 || preset.Remedy != "" && mended < seeds*8/10 { // luck can still be very good, or bad
			t.Errorf("%s: as told in %d of %d runs, and mended in %d", preset.ID, told, seeds, mended)
		}
	}
}

func holds(t *testing.T, run lab.Run) bool {
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	return !slices.ContainsFunc(p.Checks(), func(s lab.Standing) bool { return s.State != lab.Held })
}

// Many senders have longer ways on a tree that one of them has made.
func TestManySendersHaveLongerWays(t *testing.T) {
	hops := [2]int{}
	for seed := range uint64(10) {
		for i, senders := range []string{"1", "10"} {
			g := open(t, seed, nil, "n", "100", "messages", "10", "graft", "5s", "crash", "0%", "senders", senders)
			g.run(60 * sim.Second)
			for _, b := range g.messages[2:] {
				hops[i] += b.hops
			}
		}
	}
	t.Logf("hops to the last node, on average: %.1f by one sender, %.1f by ten", float64(hops[0])/90, float64(hops[1])/90)
	if 4*hops[1] < 5*hops[0] {
		t.Errorf("%d hops by one sender, %d by ten: expected a quarter more at least", hops[0], hops[1])
	}
}

// A tree that was mended in haste gets shorter again, by the optimisation, and stays a
// tree.
func TestShorten(t *testing.T) {
	hops := [2]int{}
	for seed := range uint64(10) {
		for i, by := range []string{"0", "1"} {
			g := open(t, seed, halfDie, "n", "200", "interval", "8s", "messages", "8", "shorten", by)
			g.run(80 * sim.Second)
			last := g.messages[8]
			if last.payload != 99 || last.reached != 99 {
				t.Errorf("seed %d, shorten by %s: the last message is sent %d times and reaches %d, expected 99 of both", seed, by, last.payload, last.reached)
			}
			hops[i] += last.hops
		}
	}
	t.Logf("hops to the last node, on average: %.1f, and %.1f with the optimisation", float64(hops[0])/10, float64(hops[1])/10)
	if hops[1] >= hops[0] {
		t.Errorf("%d hops, and %d with the optimisation", hops[0], hops[1])
	}
}

// When a calm run is over, neighbours know of each other, what is pushed along a link
// is the same from both ends, and the strong ones are a tree.
func TestViewsAreSymmetric(t *testing.T) {
	for seed := range uint64(20) {
		g := open(t, seed, []lab.Action{{At: 6 * sim.Second, Do: "crash node/7-12"}, {At: 13 * sim.Second, Do: "restart node/9"}}, "messages", "9")
		g.run(45 * sim.Second)
		strong := 0
		g.edges(func(a, b sim.NodeID, s bool) {
			x, y := &g.nodes[a], &g.nodes[b]
			if x.views.Place(hyparview.ID(b)) != hyparview.Active || y.views.Place(hyparview.ID(a)) != hyparview.Active {
				t.Errorf("seed %d: only one of %d and %d takes the other for a neighbour", seed, a, b)
			}
			if x.tree.Eager(plumtree.ID(b)) != y.tree.Eager(plumtree.ID(a)) {
				t.Errorf("seed %d: between %d and %d one end is eager", seed, a, b)
			}
			if s {
				strong++
			}
		})
		if strong != g.living-1 {
			t.Errorf("seed %d: %d nodes are joined by %d branches", seed, g.living, strong)
		}
	}
}

// What is counted as it happens is what the nodes have.
func TestCountsAreTrue(t *testing.T) {
	script := []lab.Action{{At: sim.Second, Do: "crash node/3-5"}, {At: 6 * sim.Second, Do: "restart node/3"}, {At: 7 * sim.Second, Do: "crash node/9"},
		{At: 8 * sim.Second, Do: "cut node/10-14"}, {At: 12 * sim.Second, Do: "heal"}, {At: 12 * sim.Second, Do: "send node/20 message"}}
	for seed := range uint64(10) {
		g := open(t, seed, script)
		for at := sim.Time(0); at < 30*sim.Second; at += sim.Second / 2 {
			g.run(at)
			living, latest := 0, 0
			for i := range g.nodes {
				if n := &g.nodes[i]; g.net.Up(sim.NodeID(i)) {
					living++
					if g.newest() > 0 && n.tree.State(g.newest()) == plumtree.Held {
						latest++
					}
				}
			}
			if living != g.living || latest != g.latest {
				t.Fatalf("seed %d at %v: counted %d nodes, %d with the latest message; there are %d and %d", seed, at, g.living, g.latest, living, latest)
			}
		}
	}
}

// A message's way to any node begins at its sender, also where a copy comes back to that.
func TestWaysBeginAtTheSender(t *testing.T) {
	g := open(t, 1, nil, "n", "1000")
	g.net.Journal.Keep(sim.All)
	g.run(25 * sim.Second)
	var sender []sim.NodeID
	for node := sim.NodeID(3); node < 1000; node += 73 {
		trace := g.traceTo(3, node)
		g.net.Journal.WalkOn(0, func(e *sim.Event) { trace.Tell(e) })
		if way := trace.Way(); len(way) > 1 {
			if sender == nil {
				sender = way[:1]
			}
			if way[0] != sender[0] || len(way) > 50 {
				t.Errorf("#3 came to node %d from %d in %d hops, and to another from %d", node, way[0], len(way), sender[0])
			}
		}
	}
	if sender == nil {
		t.Error("#3 has come to nobody")
	}
}

// A node that was down when a message was sent, and gets it, does not make more than all.
func TestNoMoreThanAllAreReached(t *testing.T) {
	g := open(t, 4, []lab.Action{{At: 500 * sim.Millisecond, Do: "crash node/3"}, {At: 501 * sim.Millisecond, Do: "restart node/3"}})
	g.net.Advance(4*sim.Second, 1<<20)
	for _, m := range g.metrics() {
		if m.Name == "reached" && m.Value != 1 {
			t.Errorf("it has reached a share of %v, expected 1", m.Value)
		}
	}
}

// While the first message still floods there is no tree, so a second one may come twice.
func TestNoTreeDuringTheFlood(t *testing.T) {
	g := open(t, 1, []lab.Action{{At: 944 * sim.Millisecond, Do: "send node/1 message"}})
	g.net.Advance(30*sim.Second, 1<<20)
	if check := g.checkOnce(); !check.Holds() {
		t.Error(check.Detail().En)
	}
}

// A cut before the first message excuses none.
func TestACutBeforeAllMessages(t *testing.T) {
	g := open(t, 1, []lab.Action{{At: 0, Do: "cut node/1"}, {At: 400 * sim.Millisecond, Do: "heal"}})
	g.net.Advance(600*sim.Millisecond, 1<<20)
	if found := g.checkAllHear().Detail().En; found == "" || strings.Contains(found, "not counted") {
		t.Errorf("%q, expected who lacks #1 and no more", found)
	}
}

// A cut between two nodes that the sender reaches hides no fault that has another cause.
func TestACutElsewhereExcusesNothing(t *testing.T) {
	g := open(t, 1, []lab.Action{{Do: "cut node/1 node/2"}, {At: 10 * sim.Second, Do: "crash node/20-39"}}, "timeout", "60s", "graft", "0s")
	g.run(sim.Forever)
	for _, check := range []lab.Check{g.checkAllHear(), g.checkOnce()} {
		if check.Holds() {
			t.Errorf("%s holds: %q", check.Name, check.Detail().En)
		}
	}
}

// A check that holds says which messages it has not looked at.
func TestAllHearSaysWhatItLeavesOut(t *testing.T) {
	for _, c := range []struct{ fault, detail string }{
		{"cut node/39", "no message that counts was missed; missed while cut off from the sender, and so not counted: #1 … #5"},
		{"pause node/39", "no message that counts was missed; not counted, as paused: node/39"},
		{"crash node/0", "nothing has been broadcast"},
	} {
		g := open(t, 1, []lab.Action{{Do: c.fault}})
		g.run(sim.Forever)
		if check := g.checkAllHear(); !check.Holds() || check.Detail().En != c.detail {
			t.Errorf("%s: %v, %q", c.fault, check.Holds(), check.Detail().En)
		}
	}
}

// Behind one gap there may be another, and at each a node waits before it grafts.
func TestRunWaitsForGrafts(t *testing.T) {
	g := open(t, 2, nil, "loss", "10%", "graft", "4s")
	g.run(200 * sim.Second)
	if check := g.checkAllHear(); !check.Holds() || !g.over() {
		t.Errorf("at %v: %s", g.net.Now(), check.Detail().En)
	}
}

// What a message has cost is not told as final while it is still under way.
func TestCostOfAMessageUnderWay(t *testing.T) {
	for interval, want := range map[string]string{
		"5s":    "#1 was sent 155 times to reach 39 nodes.",
		"500ms": "#1 is still under way: so far it was sent 65 times, and has reached 15 nodes.",
	} {
		g := open(t, 1, nil, "interval", interval)
		g.run(firstMessage + g.config.interval)
		if got := g.adds(&sim.Event{Kind: sim.KindNote, Code: noteSends, Value: 2 << 32}).En; got != want {
			t.Errorf("interval=%s: %q, expected %q", interval, got, want)
		}
	}
}

// #1 has reached all when the network is cut: there is nothing to excuse.
func TestCutExcusesOnlyWhatIsMissing(t *testing.T) {
	g := open(t, 1, split, "crash", "0%", "messages", "6")
	g.run(sim.Forever)
	if detail := g.checkAllHear().Detail().En; !strings.HasSuffix(detail, "cut off from the sender, and so not counted: #2 #3 #4 #5") {
		t.Error(detail)
	}
}

// One node that is cut off hides neither what the others miss nor what they get twice.
func TestACutOffNodeExcusesOnlyItself(t *testing.T) {
	script := []lab.Action{{Do: "cut node/1"}, {At: 10 * sim.Second, Do: "crash node/20-39"}}
	g := open(t, 1, script, "timeout", "60s")
	g.run(sim.Forever)
	if check := g.checkAllHear(); check.Holds() || strings.Contains(check.Detail().En, "node/1:") {
		t.Errorf("all-hear: %v, %q", check.Holds(), check.Detail().En)
	}
	g = open(t, 1, script[:1], "graft", "0s")
	if g.run(sim.Forever); g.checkOnce().Holds() {
		t.Error("once holds, though all graft at once")
	}
	if (lab.Run{Lab: &Trees, Version: 3, Script: script}).Repeats() {
		t.Error("a link of version 3 gets no notice")
	}
}

// A PRUNE bears no number. It counts for the message that it answers, though later ones are under way.
func TestPrunesCountForTheirMessage(t *testing.T) {
	g := open(t, 1, nil, "interval", "500ms", "crash", "0%")
	g.run(20 * sim.Second)
	if b := g.messages[1]; b.control != b.payload-b.reached {
		t.Errorf("the first message came %d times too often, and %d PRUNE count for it", b.payload-b.reached, b.control)
	}
}

// A message readies the tree only where it gets to. The first one in another part floods that part.
func TestATreeFormsInEachPart(t *testing.T) {
	for name, script := range map[string][]lab.Action{
		"other half":     append(slices.Clone(split), lab.Action{At: 23 * sim.Second, Do: "send node/25 message"}),
		"sender cut off": {{At: 2 * sim.Second, Do: "cut node/0"}, {At: 23 * sim.Second, Do: "send node/25 message"}},
	} {
		g := open(t, 1, script, "crash", "0%", "messages", "6")
		if g.run(sim.Forever); !g.messages[6].pruned || !g.checkOnce().Holds() {
			t.Errorf("%s: pruned %v, %s", name, g.messages[6].pruned, g.checkOnce().Detail().En)
		}
	}
}

// A part that is cut off does not hide what the sender's side misses.
func TestACutOffPartExcusesOnlyItself(t *testing.T) {
	script := []lab.Action{{Do: "cut node/1-2"}, {At: 10 * sim.Second, Do: "crash node/20-39"}}
	g := open(t, 1, script, "timeout", "60s")
	g.run(sim.Forever)
	if check := g.checkAllHear(); check.Holds() || g.missed(1)|g.missed(2) != 0 {
		t.Errorf("all-hear: %v, %q", check.Holds(), check.Detail().En)
	}
	if (lab.Run{Lab: &Trees, Version: 4, Script: script}).Repeats() {
		t.Error("a link of version 4 gets no notice")
	}
	script[0].Do = "cut node/1"
	if !(lab.Run{Lab: &Trees, Version: 4, Script: script}).Repeats() {
		t.Error("a link of version 4 that cuts off one node gets a notice")
	}
}

// "#1 #2 #3 …" would hide which one is missing.
func TestInspectShowsAGapInTheMessages(t *testing.T) {
	g := open(t, 1, []lab.Action{{At: 14 * sim.Second, Do: "cut node/9"}, {At: 17 * sim.Second, Do: "heal"}}, "messages", "7")
	g.run(35 * sim.Second)
	if has := g.inspect(9)[3].Parts[0].Value.En; has != "#1 #2 #3 #5 #6 #7" {
		t.Errorf("node/9 has %q, expected all but #4", has)
	}
}

// Slow links lose nothing, so the run waits for what is on them.
func TestRunWaitsForSlowLinks(t *testing.T) {
	for _, slow := range []string{"slow node to node 2s", "slow node/7 8s"} {
		for seed := range uint64(5) {
			g := open(t, seed, []lab.Action{{At: 19 * sim.Second, Do: slow}}, "crash", "0%")
			g.run(60 * sim.Second)
			if check := g.checkAllHear(); !check.Holds() || !g.over() {
				t.Errorf("%s, seed %d, at %v: %s", slow, seed, g.net.Now(), check.Detail().En)
			}
		}
	}
}

// A cut does not excuse the misses of a message that had stopped spreading before.
func TestALateCutExcusesNothing(t *testing.T) {
	g := open(t, 1, []lab.Action{{At: 10300 * sim.Millisecond, Do: "crash node/12-39"}, {At: 16 * sim.Second, Do: "cut node/0"}}, "messages", "3")
	g.run(60 * sim.Second)
	if check := g.checkAllHear(); check.Holds() {
		t.Errorf("#3 has reached nobody, and the check holds: %s", check.Detail().En)
	}
}

// A second copy is still on a slowed link when all have the message.
func TestASlowCopyIsAwaited(t *testing.T) {
	g := open(t, 38, []lab.Action{{At: 26931 * sim.Millisecond, Do: "slow node/10 9s"}, {At: 27 * sim.Second, Do: "send node/16 message"}},
		"reorder", "5%", "passive", "3", "timeout", "900ms")
	g.run(sim.Forever)
	if g.checkOnce().Holds() {
		t.Errorf("the run ends at %v, before the second copy has come", g.net.Now())
	}
}

// An IHAVE is still held up when its receiver is cut off: without the cut, the message would come.
func TestACutExcusesWhatWasHeldUp(t *testing.T) {
	const s = sim.Second
	for _, hold := range []string{"slow node/33 9s", "pause node/33"} {
		for _, cut := range []bool{false, true} {
			script := []lab.Action{{At: 9 * s, Do: hold}, {At: 10300 * sim.Millisecond, Do: "crash node/20-27"}, {At: 20 * s, Do: "resume node/33"}}
			if cut {
				script = append(script, lab.Action{At: 16 * s, Do: "cut node/33"})
			}
			g := open(t, 8, script, "messages", "3")
			g.run(60 * s)
			if check := g.checkAllHear(); !check.Holds() || g.nodes[33].has(3) == cut {
				t.Errorf("%s, cut %v: %s", hold, cut, check.Detail().En)
			}
		}
	}
}

// Only nodes that the cut excuses are about to get #1. They pass it on to the sender's side.
func TestAMessageComesBackOverAHealedCut(t *testing.T) {
	script := append([]lab.Action{{Do: "slow node to node 20s"}, {At: 1100 * sim.Millisecond, Do: "pause node/0"}}, split...)
	g := open(t, 1, script, "messages", "6", "crash", "0%")
	g.run(60 * sim.Second)
	if check := g.checkAllHear(); !check.Holds() {
		t.Errorf("at %v: %s", g.net.Now(), check.Detail().En)
	}
}

// The cut would excuse a miss, but the copies that were sent before it still arrive.
func TestAHeldUpMessageIsAwaitedDespiteACut(t *testing.T) {
	g := open(t, 2, []lab.Action{{At: 5 * sim.Second, Do: "slow node/0 20s"}, {At: 9 * sim.Second, Do: "cut node/0"}}, "messages", "2")
	g.run(60 * sim.Second)
	if !g.nodes[1].has(2) {
		t.Errorf("the run ends at %v, before #2 has come", g.net.Now())
	}
}
