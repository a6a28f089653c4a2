package kafka

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A leader that is cut off goes on acknowledging records when another has taken its place. The
// other has records of its own at their offsets.
func TestWhatADeposedLeaderWritesIsLost(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Replicas, Seed: 1, Settings: lab.Settings("acks", "1", "partitions", "1"), Script: []lab.Action{
		{At: 6 * sim.Second, Do: "cut broker/0 broker/1-2"}, {At: 12 * sim.Second, Do: "heal"}}})
	if err != nil {
		t.Fatal(err)
	}
	const number = 21 // sent at 10.9 s, and broker/1 leads from 9.7 s on
	p.Advance(10*sim.Second, 1<<20)
	p.World.Trace(0) // as the page does, it looks before the end
	p.Advance(sim.Forever, 1<<20)
	trace := p.World.Trace(number)
	if !strings.HasPrefix(trace.Fate.En, "lost") {
		t.Errorf("its fate is %q, expected that it is lost", trace.Fate.En)
	}
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	want := []string{"broker/0 has #21 in its log of partition 0 now", "broker/0 cuts #21 off its log of partition 0: the leader does not have it"}
	if story := inTheLogs(past, number); !slices.Equal(story, want) {
		t.Errorf("its story is %q, expected %q", story, want)
	}
}

// What a deposed leader has written is lost for that reason, also while nobody leads.
func TestADeposedLeadersWriteIsLostWithoutALeader(t *testing.T) {
	p := played(t, &Replicas, "6s cut broker/0 broker/1-2; 12s heal; 16s crash broker/1; 24s crash broker", "acks", "1", "partitions", "1")
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	const number = 21
	wantCause(t, past.WhyMessage(number), "broker/0 writes #21, and does not know yet that it no longer leads", "memory")
	want := []string{"broker/0 has #21 in its log of partition 0 now", "broker/0 cuts #21 off its log of partition 0: the leader does not have it"}
	if story := inTheLogs(past, number); !slices.Equal(story, want) {
		t.Errorf("its story is %q, expected %q", story, want)
	}
}

// A leader that was paused writes the request that has waited for it, at the offset where its
// successor has written the same record meanwhile. That is no second copy, and nothing is lost.
func TestADeposedLeaderMakesNoCopy(t *testing.T) {
	p := played(t, &Replicas, "5s pause broker/2; 9s resume broker/2")
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	const number = 7
	if got, want := past.WhyMessage(number).Clauses()[0].Text.En, "consumer/0 reads record #7 of partition 2, offset 4"; got != want {
		t.Errorf("why: %q, expected %q", got, want)
	}
	want := []string{
		"broker/0 has #7 in its log of partition 2 now",
		"broker/1 has #7 in its log of partition 2 now",
		"broker/0 moves the high watermark of partition 2 past #7: consumers may read it",
		"broker/2 has #7 in its log of partition 2 now",
		"broker/2 cuts its own copy of #7 off its log of partition 2: only the leader's log counts",
		"broker/2 has #7 in its log of partition 2 now",
	}
	if story := inTheLogs(past, number); !slices.Equal(story, want) {
		t.Errorf("its story is %q, expected %q", story, want)
	}
}

// With two producers, a deposed leader has other records at the offsets than its successor.
func TestAStoryLeavesOutWhatADeposedLeaderWritesThere(t *testing.T) {
	p := played(t, &Replicas, "4s pause broker/0; 9s resume broker/0", "producers", "2")
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	for number := range 80 {
		for _, said := range inTheLogs(past, number) {
			if strings.HasSuffix(said, "the leader does not have it") {
				t.Errorf("%s; expected no such thing, since all records are kept", said)
			}
		}
	}
}

// inTheLogs is what a record's story says of the brokers' logs.
func inTheLogs(past *lab.Past, number int) (story []string) {
	w := past.World()
	trace := w.Trace(number)
	w.Net.Journal.WalkOn(0, func(e *sim.Event) {
		if trace.Has(e) && e.Kind == sim.KindNote {
			story = append(story, w.Net.Name(e.Node)+" "+trace.Words(e).En)
		}
	})
	return story
}

// A leader that is cut off from the other brokers still answers its consumer, who so never asks for another.
func TestWhyAConsumerStaysWithADeposedLeader(t *testing.T) {
	const stays = "consumer/0 still takes broker/0 for the leader of partition 0\n"
	at := func(s sim.Time, do string) lab.Action { return lab.Action{At: s * sim.Second, Do: do} }
	idle := func(past *lab.Past) lab.Causes { return past.WhyNode(nodeNamed(past, "consumer/0")) }

	cut := midst(t, &Replicas, "clean", 14000, at(5, "cut broker/0 broker/1-2"))
	wantCause(t, idle(cut), stays+"the link between broker/0 and broker/1-2 is cut", "committed")
	wantCause(t, cut.WhyMessage(15), stays+"the link between broker/0 and broker/1-2 is cut", "committed")

	pause := at(5, "pause broker/0")
	wantCause(t, idle(midst(t, &Replicas, "clean", 9500, pause)), stays+"broker/0 is paused", "committed")
	wantCause(t, idle(midst(t, &Replicas, "clean", 12000, pause)), "waits for more", "broker/0")
}

// The controller knows of a paused leader's successor before the successor does: the run goes on until then.
func TestARunWaitsForTheSuccessor(t *testing.T) {
	run := lab.Run{Lab: &Replicas, Version: 11, Seed: 3, Settings: lab.Settings("records", "4", "delay", "300ms"), Scripted: true,
		Script: []lab.Action{{At: 30 * sim.Second, Do: "pause broker/0"}}}
	if run.Repeats() {
		t.Error("older links get no notice")
	}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(200*sim.Second, 1<<30)
	for _, s := range p.Checks() {
		if !s.Check.Holds() {
			t.Errorf("%s: %s", s.Check.Name, s.Detail.En)
		}
	}
}
