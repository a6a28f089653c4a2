package labs

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	faultyRuns  = 4 // of each lab
	faultySteps = 4000
)

// A visitor goes back in a preset and adds faults and orders while it is busy. The page then shows what
// the run's link shows, and "Why?" has an answer to everything, from nothing that comes later.
func TestRandomFaults(t *testing.T) {
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		luck, all, runs := rand.New(rand.NewSource(1)), presets(l), faultyRuns
		if testing.Short() {
			runs = 1
		}
		for range runs {
			run := runOf(l, all[luck.Intn(len(all))])
			if !isCrowded(run) {
				forkAndAsk(t, luck, run)
			}
		}
	})
}

func forkAndAsk(t *testing.T, luck *rand.Rand, run lab.Run) {
	p := open(t, run)
	p.Advance(sim.Forever, faultySteps)
	end := p.Now()
	insert := func(at sim.Time, do string) {
		if err := p.SeekFrom(at); err != nil {
			t.Fatal(err)
		}
		p.Advance(at, 2*faultySteps)
		_ = p.Insert(do) // not every preset has a node that takes the order
	}
	for range 1 + luck.Intn(3) {
		at := sim.Time(luck.Int63n(int64(end)))
		do, mending := randomAction(luck, p)
		insert(at, do)
		if mending != "" && luck.Intn(4) > 0 {
			insert(at+(end-at)>>luck.Intn(8), mending)
		}
	}
	p.Advance(sim.Forever, faultySteps)
	p.Advance(p.Now(), 1<<20) // to the end of this instant

	run.Script, _ = p.Script()
	run.Scripted, run.Once = true, true
	linked := open(t, run)
	linked.Advance(p.Now(), 1<<20)
	if got, want := seenAndSaid(p), seenAndSaid(linked); got != want {
		t.Errorf("%s, by forks and as a link:\n%s", say(run), difference(got, want))
	}
	askAll(t, say(run), recall(p))
}

// randomAction is one of the lab's orders, or a fault and what ends it.
func randomAction(luck *rand.Rand, p *lab.Play) (do, mending string) {
	net, orders := p.World.Net, p.Lab.Orders
	node := net.Name(sim.NodeID(luck.Intn(net.Nodes())))
	if len(orders) == 0 || luck.Intn(2) == 0 {
		do = []string{"crash ", "pause ", "cut "}[luck.Intn(3)] + node
		return do, sim.Mending(do)
	}
	order := orders[luck.Intn(len(orders))]
	if order.Role != "" {
		node = order.Role + "/0"
	}
	do = strings.ReplaceAll(order.Form, "{a}", node)
	for _, f := range order.Fields {
		do = strings.ReplaceAll(do, "{"+f.Name+"}", f.Example)
	}
	return do, ""
}

// seenAndSaid adds to seen what the play has gathered on its way: verdicts and captions.
func seenAndSaid(p *lab.Play) string {
	all := seen(p)
	for _, s := range p.Checks() {
		all += fmt.Sprintln(s.Check.Name, s.State, s.At, s.Detail)
	}
	for _, m := range p.Moments() {
		if m.At <= p.Now() {
			all += fmt.Sprintln(m.At, m.Text)
		}
	}
	return all
}
