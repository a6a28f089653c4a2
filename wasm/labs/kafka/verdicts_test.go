package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// played is a run at its end. Its script is written as on the command line.
func played(t *testing.T, l *lab.Lab, script string, settings ...string) *lab.Play {
	t.Helper()
	run := lab.Run{Lab: l, Seed: 1, Settings: lab.Settings(settings...), Scripted: true}
	for line := range strings.SplitSeq(script, "; ") {
		if when, do, ok := strings.Cut(line, " "); ok {
			at, err := sim.ParseTime(when)
			if err != nil {
				t.Fatal(err)
			}
			run.Script = append(run.Script, lab.Action{At: at, Do: do})
		}
	}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	return p
}

func TestWhatChecksFind(t *testing.T) {
	const lostAnswers = "3.5s cut broker/0 to producer; 6.5s heal broker/0 to producer; "
	plain, dirty := []string{"idempotent", "false"}, []string{"txn", "30", "every", "3s", "isolation", "uncommitted"}
	for _, c := range []struct {
		what     string
		lab      *lab.Lab
		settings []string
		script   string
		check    string
		found    string
	}{
		{"copies that nobody reads", &Idempotence, plain, lostAnswers + "3.9s crash consumer/0", "no-copies", "records in the log at a second offset: 5 (#12 … #16)"},
		{"copies that TCP brings late", &Idempotence, plain, lostAnswers + "3.6s cut producer/0; 10.6s heal producer/0", "no-copies", "records read at a second offset: 5 (#12 …)"},
		{"a transaction that takes too long", &Idempotence, dirty, "", "only-committed", "records read and taken back: 21 (#0 … #20)"},
		{"all brokers down", &Replicas, []string{"records", "4"}, "8s crash broker", "read-stays", "records read and now out of reach: 4 (#0 #1 #2 #3); their partitions have no leader"},
		{"no acknowledgement", &PubSub, []string{"delay", "300ms"}, "5.92s crash producer/0", "all-read", "no record was acknowledged"},
		{"two groups come too late", &Kafka, []string{"groups", "2", "late", "20s", "retention", "4s", "segment", "500"}, "", "read-in-time", "records deleted unread: 60 (#0 … #59)"},
	} {
		found := "no such check"
		for _, s := range played(t, c.lab, c.script, c.settings...).Checks() {
			if s.Check.Name == c.check {
				found = s.Detail.En
			}
		}
		if found != c.found {
			t.Errorf("%s: %s finds %q, expected %q", c.what, c.check, found, c.found)
		}
	}
}

// Records that were written are read, though their producer crashed before it heard of them.
func TestUnacknowledgedRecordsAreWaitedFor(t *testing.T) {
	if n := counts(t, &PubSub, lab.Settings("delay", "300ms"), lab.Action{At: 5920 * sim.Millisecond, Do: "crash producer/0"}); n["acked"] != 0 || n["read"] != 33 {
		t.Errorf("%v; expected no acknowledgement, and 11 records for each of three subscribers", n)
	}
}

// What a log gets rid of as its topic asks is not lost, and will not be worked on.
func TestFatesOfRemovedRecords(t *testing.T) {
	for fate, settings := range map[string][]string{"compacted away": {"cleanup", "compact", "keys", "1"}, "deleted from its log": {"retention", "2s"}} {
		p := played(t, &Kafka, "", append(settings, "late", "9s", "segment", "300", "brokers", "1", "partitions", "1", "records", "8")...)
		if got := p.World.Trace(0).Fate.En; !strings.HasPrefix(got, fate) {
			t.Errorf("%v: #0 is %q, expected %q", settings, got, fate)
		}
	}
}

// A producer that takes a transaction back goes on, though it does not know what the coordinator has heard of it.
func TestAnAbortInDoubt(t *testing.T) {
	n := counts(t, &Idempotence, lab.Settings("txn", "4", "aborts", "40%", "partitions", "2"),
		lab.Action{At: 5040 * sim.Millisecond, Do: "cut producer/0"}, lab.Action{At: 8040 * sim.Millisecond, Do: "heal producer/0"})
	if n["sent"] != 30 {
		t.Errorf("%d records are sent, expected all 30", n["sent"])
	}
}

// Where producers wait for no acknowledgement, no text says that they have one, or wait for one.
func TestNothingIsAcknowledged(t *testing.T) {
	for _, script := range []string{"", "4s crash broker"} {
		p := played(t, &Replicas, script, "acks", "0", "records", "8")
		kept := p.Checks()[0]
		texts := []lab.Text{kept.Check.Claim, kept.Detail}
		for _, row := range p.World.Card(0).Rows {
			texts = append(texts, row.Label)
		}
		for _, f := range p.World.Inspect(0) {
			texts = append(texts, f.Label)
		}
		for _, text := range texts {
			if strings.Contains(text.En, "acknowledged") || strings.Contains(text.Zh, "确认") {
				t.Errorf("%q: %v", script, text)
			}
		}
	}
}

// Transactions make a producer idempotent, whatever that setting says.
func TestWhyARepetitionIsKnown(t *testing.T) {
	p := played(t, &Idempotence, "3.5s cut broker/0 to producer; 6.5s heal broker/0 to producer", "idempotent", "false", "txn", "30")
	past, repeated := p.Recall(p.Now()), 0
	for !past.Advance(1 << 20) {
	}
	past.World().Net.Journal.Walk(func(e *sim.Event) bool {
		if lab.Noted(sim.Nobody, noteRepeated)(e) {
			repeated++
			if causes := past.WhyEvent(e); causes[len(causes)-1].Text != past.Setting("txn")[0].Text {
				t.Errorf("at %v the broker knows a repetition, because %s", e.At, causes[len(causes)-1].Text.En)
			}
		}
		return true
	})
	if repeated == 0 {
		t.Error("nothing is sent again")
	}
}

// A leader that has lost its followers writes batches, and acknowledges none. When their producer
// gives the oldest up, the next must not come to that leader under new numbers.
func TestGivingUpWritesNothingTwice(t *testing.T) {
	for _, script := range []string{"5s crash broker/0-1", "5s pause broker/0-1", "8s crash broker/1-2"} {
		for _, s := range played(t, &Replicas, script).Checks() {
			if s.Check.Name == "no-copies" && s.Detail.En != "" {
				t.Errorf("%s: %s", script, s.Detail.En)
			}
		}
	}
}
