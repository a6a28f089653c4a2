package kafka

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// midst is a preset's run until an instant in milliseconds; a script takes the place of its own.
func midst(t *testing.T, l *lab.Lab, preset string, ms sim.Time, script ...lab.Action) *lab.Past {
	t.Helper()
	run := lab.Run{Lab: l, Seed: 1}
	if i := slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return p.ID == preset }); i >= 0 {
		run.Settings, run.Script = l.Presets[i].Settings, l.Presets[i].Script
	}
	if script != nil {
		run.Script = script
	}
	run.Scripted = run.Script != nil
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(ms*sim.Millisecond, 1<<20)
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	return past
}

func nodeNamed(past *lab.Past, name string) (node sim.NodeID) {
	for past.World().Net.Name(node) != name {
		node++
	}
	return node
}

func wantCause(t *testing.T, causes lab.Causes, want, not string) {
	t.Helper()
	said := ""
	for _, c := range causes.Clauses() {
		said += c.Text.En + "\n"
	}
	if !strings.Contains(said, want) || strings.Contains(said, not) {
		t.Errorf("want %q and not %q in\n%s", want, not, said)
	}
}

func TestWhyOfNodesInMidRun(t *testing.T) {
	for _, c := range []struct {
		lab             *lab.Lab
		preset          string
		ms              sim.Time
		script          []lab.Action
		node, want, not string
	}{
		{&Groups, "", 7818, nil, "consumer/0", "until its group has shared them out", "all that it has fetched"},
		{&Groups, "cooperative", 4400, nil, "consumer/1", "“Assignor”", "none is left"},
		{&Groups, "idle", 14000, nil, "consumer/4", "none is left", "“Assignor”"},
		{&Kafka, "", 1000, nil, "consumer/0", "until all brokers have joined", "come after"},
		{&Kafka, "expired", 5000, nil, "consumer/0", "come after", "all brokers"},
		{&Kafka, "compacted", 8000, nil, "broker/2", "neither leads nor copies", "timer"},
		{&Idempotence, "", 5000, nil, "producer/0", "is cut", "consumer/0"},
		{&PubSub, "", 7000, []lab.Action{{At: 5 * sim.Second, Do: "send consumer/0 close"}}, "consumer/0", "consumer/0 close", "timer"},
	} {
		past := midst(t, c.lab, c.preset, c.ms, c.script...)
		wantCause(t, past.WhyNode(nodeNamed(past, c.node)), c.want, c.not)
	}
}

// Another subscriber, which is only behind, is not why one has missed a record.
func TestWhyIsAboutWhoHasMissedIt(t *testing.T) {
	wantCause(t, midst(t, &PubSub, "away", 7333).WhyMessage(10), "consumer/2 keeps no offset", "consumer/1")
}

func TestALoneReaderHasNoCommitToLose(t *testing.T) {
	past := midst(t, &Idempotence, "", 9000, lab.Action{At: 5 * sim.Second, Do: "crash consumer/0"}, lab.Action{At: 6 * sim.Second, Do: "restart consumer/0"})
	wantCause(t, past.WhyMessage(0), "keeps no offset", "no commit")
}

// A follower may hear of an election before the new leader does, and of a partition that has no leader.
func TestNobodyFollowsBecauseOfAFormerLeader(t *testing.T) {
	clean := midst(t, &Replicas, "clean", 18000)
	wantCause(t, clean.Event(clean.Last(nil, lab.Noted(nodeNamed(clean, "broker/1"), noteFollows))), "has no leader\nbroker/0 crashes", "broker/0 leads")

	p, _, err := lab.Open(lab.Run{Lab: &Replicas, Seed: 3})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(10*sim.Second, 1<<20)
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	wantCause(t, past.Event(past.Last(nil, lab.Noted(nodeNamed(past, "broker/2"), noteFollows))), "has made broker/1 the leader\nbroker/0 crashes", "broker/0 leads")
}

func TestNobodyFollowsWhereNobodyLeads(t *testing.T) {
	past := midst(t, &Replicas, "clean", 18000)
	node := nodeNamed(past, "broker/1")
	wantCause(t, past.Told(past.First(nil, lab.Noted(node, noteFollows))), "follows in partition 0", "nobody")
	wantCause(t, past.Told(past.Last(nil, lab.Noted(node, noteFollows))), "has nobody to follow in partition 0", "follows")
}

func TestWhatAnIdleConsumerWaitsFor(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	for _, c := range []struct {
		past      *lab.Past
		want, not string
	}{
		{midst(t, &Replicas, "", 12000, at(5000, "crash broker/2")), "waits for more", "crashes"},
		{midst(t, &Replicas, "clean", 6200, at(5000, "crash broker/1")), "only what is committed\nbroker/1 crashes", "no leader"},
		{midst(t, &Replicas, "", 5500, at(5000, "crash broker/0")), "broker/0 crashes", "transaction"},
		{midst(t, &Replicas, "", 6000, at(5000, "cut consumer/0 broker/0")), "is cut", "transaction"},
		{midst(t, &Idempotence, "committed", 6000, at(4000, "crash producer/0")), "a transaction is still open", "broker"},
		{midst(t, &Idempotence, "dirty", 6000, at(4000, "crash producer/0")), "waits for more", "transaction"},
	} {
		wantCause(t, c.past.WhyNode(nodeNamed(c.past, "consumer/0")), c.want, c.not)
	}
}

func TestUsingADiskIsNotItsOwnCause(t *testing.T) {
	past := midst(t, &Disk, "batches", 600)
	wantCause(t, past.WhyNode(nodeNamed(past, "table/0")), "has yet to finish", "uses its disk")
}

func TestAnOldPauseIsNotWhyALeaderIsReplaced(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	for fault, want := range map[string]string{"cut broker/0 broker/1-2": "is cut", "crash broker/0": "broker/0 crashes"} {
		past := midst(t, &Replicas, "clean", 15000, at(4000, "pause broker/0"), at(4500, "resume broker/0"), at(10000, fault))
		wantCause(t, past.Event(past.Last(nil, lab.Noted(nodeNamed(past, "broker/1"), noteLeads))), want, "paused")
	}
}

func TestAProducerGetsThroughUntilItIsCutOff(t *testing.T) {
	cut := lab.Action{At: 2350 * sim.Millisecond, Do: "cut producer/0"}
	past := midst(t, &Kafka, "", 3700, cut)
	causes := past.WhyNode(nodeNamed(past, "producer/0"))
	wantCause(t, causes, "does not get through", "crashes")
	for _, c := range causes.Clauses() {
		if strings.Contains(c.Text.En, "does not get through") && c.At != cut.At {
			t.Errorf("at %v: %s", c.At, c.Text.En)
		}
	}
}
