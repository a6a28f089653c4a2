package kafka

import (
	"slices"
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
		{"copies that TCP brings late", &Idempotence, plain, lostAnswers + "3.6s cut producer/0; 10.6s heal producer/0", "no-copies", "records read again at another offset: 5 (#12 …)"},
		{"a transaction that takes too long", &Idempotence, dirty, "", "only-committed", "records read whose transaction was taken back: 21 (#0 … #20)"},
		{"all brokers down", &Replicas, []string{"records", "4"}, "8s crash broker", "read-stays", "records read and now out of reach: 4 (#0 #1 #2 #3); their partitions have no leader"},
		{"records that are worked on three times", &Groups, []string{"commit", "never"}, "12s send consumer/0 close", "once", "records worked on again: 38 (#0 #1 #2 …)"},
		{"four groups that read alike", &Kafka, []string{"groups", "4", "consumers", "8", "partitioner", "round-robin", "work", "500ms"}, "", "key-order", "records read after a later one with the same key: 18 (#3 …)"},
		{"losses in several partitions", &Replicas, []string{"sync", "false"}, "8s crash broker; 9s restart broker", "kept", "6 of 40 acknowledged records are lost, the first is #8"},
		{"no acknowledgement", &PubSub, []string{"delay", "300ms"}, "5.92s crash producer/0", "all-read", "no record was acknowledged"},
		{"deleted, and then the brokers crash", &Kafka, []string{"late", "20s", "retention", "4s"}, "19s crash broker", "read-in-time", "records deleted unread: 60 (#0 … #59)"},
		{"deleted, and then the brokers crash", &Kafka, []string{"late", "20s", "retention", "4s"}, "19s crash broker", "kept", "0 acknowledged records are there, 60 were deleted as too old, as retention asks"},
		{"the only replica is cut off", &Replicas, []string{"replicas", "1", "records", "4"}, "6s cut broker/0", "led", "partitions without a leader: 1 (orders-0)"},
		{"the only replica is paused", &Replicas, []string{"replicas", "1", "records", "4"}, "6s pause broker/0", "led", "partitions without a leader: 1 (orders-0)"},
		{"all brokers are paused", &Replicas, []string{"records", "4"}, "6s pause broker", "led", "partitions without a leader: 3 (orders-0, orders-1, orders-2)"},
		{"too few run to depose the paused", &Replicas, []string{"records", "4"}, "6s pause broker/0-1", "led", "partitions without a leader: 2 (orders-0, orders-1)"},
		{"a broker dies before the topic is made", &Replicas, []string{"partitions", "1"}, "2.478s crash broker/0", "led", "partitions without a leader: 1 (orders-0); the topic is not made: in this lab its 3 replicas need as many brokers that run and reach one another"},
		{"a broker never joins", &Replicas, []string{"partitions", "1", "replicas", "2"}, "1s crash broker/2", "led", "partitions without a leader: 1 (orders-0); the topic is not made: the programs begin when all brokers have joined the cluster"},
		{"nobody asks for the topic", &Replicas, []string{"partitions", "1"}, "1s crash producer; 1s crash consumer", "led", "partitions without a leader: 1 (orders-0); the topic is not made"},
		{"a paused leader is deposed", &Replicas, []string{"records", "4"}, "6s pause broker/0", "led", ""},
		{"it is deposed late", &Replicas, []string{"records", "4"}, "6s pause broker/0; 6s slow disk broker/1 36x", "led", ""},
		{"the only replica is back", &Replicas, []string{"replicas", "1", "records", "4"}, "6s cut broker/0; 12s heal", "led", ""},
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

// What a producer has given up during a cut does not come later, and end its next transaction or its epoch.
func TestNoLateRequestStopsAProducer(t *testing.T) {
	for _, script := range []string{"3320ms cut broker/0; 8546ms heal", "1137ms cut producer/0 to broker/0; 4149ms heal"} {
		if said := played(t, &Idempotence, script, "txn", "4", "aborts", "40%", "partitions", "2").Checks()[0].Detail.En; said != "" {
			t.Errorf("%s: %s", script, said)
		}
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

// A check that holds because the run did not get so far says that.
func TestWhatDidNotHappenIsTold(t *testing.T) {
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
		script   string
		check    int
		found    string
	}{
		{&Kafka, []string{"delay", "10s"}, "", 0, "nothing was sent: the programs begin when all brokers have joined the cluster, and broker/"},
		{&PTP, []string{"delay", "5s"}, "", 0, "records sent: 14, and none is acknowledged"},
		{&Groups, nil, "100ms crash broker/0", 0, "records sent: 48, and none is acknowledged"},
		{&Idempotence, []string{"txn", "4", "every", "20s"}, "", 0, "producer/0 has stopped after 4 of 30 records: its transaction was open for more than 60 s"},
		{&Idempotence, []string{"txn", "100", "records", "100", "every", "1s"}, "", 0, "producer/0 has stopped after 62 of 100 records: its transaction"},
		{&Idempotence, []string{"txn", "4", "isolation", "uncommitted"}, "4.5s crash producer/0", 2, "records read whose transaction has not ended yet: "},
	} {
		if s := played(t, c.lab, c.script, c.settings...).Checks()[c.check]; s.State != lab.Held || !strings.HasPrefix(s.Detail.En, c.found) {
			t.Errorf("%s %v %s: %s has %v with %q, expected %q", c.lab.ID, c.settings, c.script, s.Check.Name, s.State, s.Detail.En, c.found)
		}
	}
}

// A transaction may time out before any record of it is in a log: no marker names one then.
func TestAFencedProducerSaysWhy(t *testing.T) {
	const reason = "its transaction was open for more than 60 s"
	for script, fault := range map[string]string{
		"5s cut broker/0 to producer; 80s heal":      "cut",
		"5s pause producer/0; 80s resume producer/0": "pause",
		"4s pause producer/0; 80s resume producer/0": "pause",
	} {
		p := played(t, &Idempotence, script, "txn", "4")
		if said := p.Checks()[0].Detail.En; !strings.Contains(said, reason) {
			t.Errorf("%s: the verdict is %q", script, said)
		}
		past, causes := p.Recall(p.Now()), ""
		for !past.Advance(1 << 20) {
		}
		for _, clause := range past.WhyNode(0).Clauses() {
			causes += clause.Text.En + "\n"
		}
		if !strings.Contains(causes, reason) || !strings.Contains(causes, fault) {
			t.Errorf("%s: expected the timeout and the %s among\n%s", script, fault, causes)
		}
	}
}

func TestWhyChecksFail(t *testing.T) {
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
		script   string
		check    int
		cause    string
	}{
		{&PubSub, []string{"durable", "0"}, "4.6s crash consumer/2; 6s restart consumer/2", 0, "consumer/2 goes away before it has worked on #3"},
		{&PubSub, []string{"durable", "0"}, "4.6s send consumer/2 close; 8s send consumer/2 join", 0, "consumer/2 goes away before it has worked on #4"},
		{&PubSub, []string{"durable", "0"}, "4s send consumer/0 close; 8s send consumer/0 join", 0, "consumer/0 is not there to read it"},
		{&Groups, []string{"assignor", "cooperative-sticky"}, "6.86s send consumer/1 close", 1, "consumer/1 leaves in the midst of a rebalance"},
		{&Disk, []string{"cache", "16"}, "", 0, "“Page cache in KB” is set to"},
		{&Disk, []string{"cache", "256", "sync", "true"}, "", 0, "“Sync to disk” is switched on"},
		{&Disk, []string{"delay", "100ms"}, "", 0, "“Delay” is set to"},
		{&Disk, []string{"brokers", "9", "partitions", "2", "consumers", "1"}, "", 0, "consumers read from the disk"},
		{&Disk, []string{"size", "10000"}, "", 0, "“Segment size” is set to"},
	} {
		p := played(t, c.lab, c.script, c.settings...)
		past, causes := p.Recall(p.Checks()[c.check].At), ""
		for !past.Advance(1 << 20) {
		}
		for _, clause := range past.WhyCheck(c.check).Clauses() {
			causes += clause.Text.En + "\n"
		}
		if !strings.Contains(causes, c.cause) {
			t.Errorf("%s %v %s: expected %q among\n%s", c.lab.ID, c.settings, c.script, c.cause, causes)
		}
	}
}

// Over a long link both sides write five records in a round trip.
func TestAFarRace(t *testing.T) {
	for delay, want := range map[string]float64{"500ms": 5, "1s": 2.5} {
		n := counts(t, &Disk, lab.Settings("delay", delay))
		for _, side := range []string{"log_rate", "table_rate"} {
			if got := float64(n[side]); got < want-1 || got > want+1 {
				t.Errorf("delay=%s: %s is %v, expected about %v", delay, side, got, want)
			}
		}
	}
}

// Four brokers take four times as many, also where their controllers are far apart.
func TestAFarRaceOfFourBrokers(t *testing.T) {
	for delay, want := range map[string]int{"100ms": 100, "1s": 10} {
		if got := counts(t, &Disk, lab.Settings("delay", delay, "brokers", "4", "partitions", "4"))["log_rate"]; got < want*8/10 || got > want*12/10 {
			t.Errorf("delay=%s: the log takes %d records a second, expected about %d", delay, got, want)
		}
	}
}

// Links get a notice where a producer may have given a batch up while a broker had the next.
func TestWhichRunsWereRenumbered(t *testing.T) {
	at := func(seconds sim.Time, do string) lab.Action { return lab.Action{At: seconds * sim.Second, Do: do} }
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
		script   []lab.Action
		touched  bool
	}{
		{&Replicas, nil, nil, false},
		{&Replicas, nil, []lab.Action{at(5, "crash broker/0-1")}, true},
		{&Replicas, []string{"acks", "1"}, []lab.Action{at(5, "crash broker/0-1")}, false},
		{&Replicas, nil, []lab.Action{at(5, "crash broker/0"), at(9, "restart broker/0")}, false},
		{&Kafka, nil, []lab.Action{at(5, "crash consumer/0")}, false},
		{&Groups, nil, []lab.Action{at(5, "crash broker/0")}, false},
		{&Groups, nil, []lab.Action{at(5, "cut broker/0 to producer"), at(130, "heal")}, true},
		{&Groups, []string{"loss", "40%"}, nil, true},
	} {
		run := lab.Run{Lab: c.lab, Version: 4, Settings: lab.Settings(c.settings...), Script: c.script}
		if run.Repeats() == c.touched {
			t.Errorf("%s %v %v: a notice is given: %v", c.lab.ID, c.settings, c.script, !c.touched)
		}
	}
}

// TestKeptSaysWhatItLeavesOut: it holds though retention and compaction remove records.
func TestKeptSaysWhatItLeavesOut(t *testing.T) {
	for settings, want := range map[string]string{
		"segment 300":                 "still in its partition's log.",
		"segment 300 retention 4s":    "that the cleanup policy removes do not count.",
		"segment 300 cleanup compact": "that the cleanup policy removes do not count.",
	} {
		checks := played(t, &Kafka, "", strings.Fields(settings)...).Checks()
		c := checks[slices.IndexFunc(checks, func(c lab.Standing) bool { return c.Check.Name == "kept" })]
		if c.State != lab.Held || !strings.HasSuffix(c.Check.Claim.En, want) {
			t.Errorf("%s: %v: %s, expected to hold: %s", settings, c.State, c.Check.Claim.En, want)
		}
	}
}

// All records are read, but a commit has failed: the group is about to read them again.
func TestARunWaitsForARepeatedRead(t *testing.T) {
	for _, p := range []*lab.Play{
		played(t, &PTP, "5.9s crash broker/0; 11.8s restart broker/0", "records", "1", "every", "9s", "work", "500ms", "jitter", "200ms"),
		played(t, &PTP, "4.5s crash consumer; 10.5s restart consumer", "records", "6", "every", "100ms", "work", "10ms", "commit", "auto", "loss", "10%"),
	} {
		if measure(p, "again").Value == 0 {
			t.Errorf("the run ends at %v, before anything is read again", p.Now())
		}
	}
}
