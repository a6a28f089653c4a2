package labs

import (
	"cmp"
	"errors"
	"flag"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/city"
	"grapevine/wasm/labs/kafka"
	"grapevine/wasm/labs/rabbitmq"
	"grapevine/wasm/sim"
)

var everyPreset = flag.Bool("presets", false, "TestVerdictsAreSettled tries every preset, and not only each lab's own run")

// A run ends when its verdict is settled: if it is let go on, no check changes. Each role
// has each fault, short, long and for good, at the start of the run, in its middle and near its end.
func TestVerdictsAreSettled(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		if l.ID == "queue/kafka-disk" {
			t.Skip("it judges rates over a given time")
		}
		tried := presets(l)
		if !*everyPreset {
			tried = tried[:1]
		}
		for _, preset := range tried {
			for _, run := range withFaults(t, runOf(l, preset)) {
				staysSettled(t, run)
			}
		}
	})
}

// Runs with more nodes or steps than these would take most of the test's time.
const settledNodes, settledSteps = 100, 10_000

// withFaults is a run once for each fault that is added to its script.
func withFaults(t *testing.T, run lab.Run) (all []lab.Run) {
	run.Once = true
	p := open(t, run)
	net := p.World.Net
	script, _ := p.Script()
	neverSettles := run.Lab.ID == "gossip/membership" && lab.Physics(p.Values).Loss > 0 // false alarms go on
	if neverSettles || net.Nodes() > settledNodes || p.Advance(sim.Forever, settledSteps) != sim.Finished {
		return nil
	}
	seen := map[string]bool{}
	for node := range sim.NodeID(net.Nodes()) {
		name := net.Name(node)
		role, _, _ := strings.Cut(name, "/")
		if seen[role] {
			continue
		}
		seen[role] = true
		for _, fault := range settledFaults {
			fault = strings.NewReplacer("NODE", name, "ROLE", role).Replace(fault)
			if _, err := net.ParseAction(0, fault); errors.Is(err, sim.ErrNoDisks) {
				continue
			}
			for _, added := range timings(fault, p.Now()) {
				run.Script, run.Scripted = slices.Concat(script, added), true
				slices.SortStableFunc(run.Script, func(a, b lab.Action) int { return cmp.Compare(a.At, b.At) })
				all = append(all, run)
			}
		}
	}
	return all
}

var settledFaults = []string{"crash NODE", "pause NODE", "cut NODE", "slow NODE 500ms", "slow NODE 3s", "lose NODE 30%",
	"crash ROLE", "pause ROLE", "slow ROLE to ROLE 2s", "slow disk ROLE 1000x"}

// timings are the scripts of one fault in a run of this length.
func timings(fault string, length sim.Time) (scripts [][]lab.Action) {
	for _, at := range []sim.Time{0, length / 3, length * 4 / 5} {
		for _, lasts := range []sim.Time{sim.Second, 7 * sim.Second} {
			scripts = append(scripts, []lab.Action{{At: at, Do: fault}, {At: at + lasts, Do: sim.Mending(fault)}})
		}
		if !strings.HasPrefix(fault, "lose") { // lasting losses can cost a consumer its group at any later time
			scripts = append(scripts, []lab.Action{{At: at, Do: fault}})
		}
	}
	return scripts
}

func staysSettled(t *testing.T, run lab.Run) {
	p := open(t, run)
	if p.Advance(sim.Forever, settledSteps) != sim.Finished || p.CutOff() {
		return
	}
	end, verdict := p.Now(), slices.Clone(p.Checks())
	var held []bool
	for _, c := range p.World.Checks {
		held = append(held, c.Holds())
	}
	p.World.Net.Finished = nil
	p.World.Net.Advance(end+60*sim.Second, settledSteps/4)
	for i, c := range p.World.Checks {
		// What has failed on the way stays failed, whatever the check says later.
		if decides := (verdict[i].State == lab.Held) == held[i]; decides && c.Holds() != held[i] {
			t.Errorf("%s ends at %v, where %q has %v: %s; that changes by %v", say(run), end, c.Name, verdict[i].State, verdict[i].Detail, p.Now())
		}
	}
}

// Runs of presets that once ended too early, in a way that no lab's own run shows.
func TestLateEventsAreAwaited(t *testing.T) {
	const ms = sim.Millisecond
	for _, run := range []lab.Run{
		{Lab: &city.Shop, Seed: 1, Settings: lab.Settings("period", "3s"),
			Script: []lab.Action{{At: 2900 * ms, Do: "crash shop/1"}, {At: 10539 * ms, Do: "slow customer/0 3s"}}},
		{Lab: &kafka.PTP, Seed: 1, Settings: lab.Settings("commit", "auto"),
			Script: []lab.Action{{Do: "lose broker/0 30%"}, {At: 5000 * ms, Do: "crash consumer/0"}}},
		{Lab: &kafka.PTP, Seed: 3, Settings: lab.Settings("commit", "auto"),
			Script: []lab.Action{{At: 2230 * ms, Do: "slow broker/0 500ms"}, {At: 5000 * ms, Do: "crash consumer/0"}}},
		{Lab: &rabbitmq.Mirrors, Seed: 1, Settings: lab.Settings("messages", "4", "confirms", "false", "delay", "500ms"), Scripted: true},
	} {
		staysSettled(t, run)
	}
}

// The last transaction ends one pause after its last record, which may be longer than the silence that ends a run.
func TestLastTransactionIsRead(t *testing.T) {
	p := open(t, lab.Run{Lab: &kafka.Idempotence, Seed: 1, Settings: lab.Settings("txn", "2", "records", "2", "every", "10s")})
	p.Advance(sim.Forever, settledSteps)
	for _, m := range p.World.Metrics() {
		if m.Name == "read" && m.Value != 2 {
			t.Errorf("the run ends at %v with %v of 2 committed records read", p.Now(), m.Value)
		}
	}
}
