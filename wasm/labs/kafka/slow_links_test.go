package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Who lengthens the delay to watch the packets still sees each record written and read.
func TestSlowLinks(t *testing.T) {
	for _, run := range []lab.Run{
		{Lab: &Replicas, Settings: lab.Settings("delay", "300ms", "faults", "none")},
		{Lab: &Replicas, Settings: lab.Settings("delay", "1s", "faults", "none")},
		{Lab: &Kafka, Settings: lab.Settings("delay", "500ms")},
		{Lab: &Kafka, Settings: lab.Settings("delay", "1s", "brokers", "1")},
		{Lab: &Kafka, Settings: lab.Settings("delay", "200ms", "reorder", "100%")},
		{Lab: &PTP, Seed: 3, Settings: lab.Settings("delay", "250ms", "reorder", "40%")},
	} {
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		count := map[string]float64{}
		for _, m := range p.World.Metrics() {
			count[m.Name] = m.Value
		}
		if count["sent"] == 0 || count["acked"] != count["sent"] || count["read"] < count["sent"] {
			t.Errorf("%s %v: of %v records %v are acknowledged, and %v read", run.Lab.ID, run.Settings, count["sent"], count["acked"], count["read"])
		}
	}
}

// An answer that takes longer than a client's usual patience is not given up again and again.
func TestLargeRecordsAreRead(t *testing.T) {
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
	}{
		{&PTP, []string{"size", "50000", "producers", "3"}},
		{&PTP, []string{"size", "50000", "loss", "10%"}},
		{&PubSub, []string{"size", "100000", "delay", "200ms"}},
		{&Kafka, []string{"size", "100000", "late", "15s", "brokers", "1"}},
		{&Idempotence, []string{"size", "100000", "delay", "200ms"}},
	} {
		run := lab.Run{Lab: c.lab, Version: 3, Seed: 1, Settings: lab.Settings(c.settings...)}
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		if sent, acked, read := measure(p, "sent").Value, measure(p, "acked").Value, measure(p, "read").Value; acked != sent || read < sent {
			t.Errorf("%s %v: of %v records %v are acknowledged, and %v read", c.lab.ID, c.settings, sent, acked, read)
		}
		if run.Repeats() {
			t.Errorf("%s %v: older links get no notice", c.lab.ID, c.settings)
		}
	}
}

// Without a fault no request is given up, and the run has time for all its bytes.
func TestBacklogsAreReadOnce(t *testing.T) {
	for name, run := range map[string]lab.Run{
		"a full answer":          {Lab: &Groups, Version: 11, Settings: lab.Settings("records", "100", "size", "10000", "partitions", "1", "work", "0s", "session", "10s")},
		"a batch of each in one": {Lab: &Idempotence, Version: 7, Settings: lab.Settings("records", "10", "size", "100000", "partitions", "2", "idempotent", "false", "loss", "0")},
	} {
		run.Seed, run.Once, run.Scripted = 1, true, true
		run.Settings = append(run.Settings, lab.Settings("every", "0s", "delay", "200ms")...)
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if sent, read, copies := measure(p, "sent").Value, measure(p, "read").Value, measure(p, "copies").Value; read != sent || copies > 0 {
			t.Errorf("%s: of %v records %v are read, with %v copies", name, sent, read, copies)
		}
		if run.Repeats() {
			t.Errorf("%s: older links get no notice", name)
		}
	}
	p, _, err := lab.Open(lab.Run{Lab: &PubSub, Settings: lab.Settings("records", "60000", "size", "7000", "every", "0s", "work", "0s", "slow", "0s")})
	if err != nil {
		t.Fatal(err)
	}
	if takes := 1500 * sim.Second; p.World.End < takes { // a tenth of them takes 150 s
		t.Errorf("the time is up at %v, expected %v at least", p.World.End, takes)
	}
}

// A subscriber that its group has forgotten joins anew, while a commit under its old ID is on its way.
func TestSubscriberOutlivesItsOldCommit(t *testing.T) {
	run := lab.Run{Lab: &PubSub, Version: 5, Seed: 4, Settings: lab.Settings("delay", "500ms", "jitter", "100ms", "reorder", "20%")}
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	if read := measure(p, "read").Value; read < 3*16 {
		t.Errorf("three subscribers have read %v records of 16 each", read)
	}
	if run.Repeats() {
		t.Error("older links get no notice")
	}
}

// A run does not end while losses hold up a consumer that would still get its records.
func TestLossesEndNoRunEarly(t *testing.T) {
	for _, run := range []lab.Run{{Lab: &PubSub, Seed: 15}, {Lab: &PubSub, Seed: 38}, {Lab: &PTP, Seed: 10}, {Lab: &PTP, Seed: 19}} {
		run.Version, run.Settings = 5, lab.Settings("loss", "20%")
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		for _, s := range p.Checks() {
			if s.Check.Name == "all-read" && s.State == lab.Failed {
				t.Errorf("%s, seed %d: %s", run.Lab.ID, run.Seed, s.Found().En)
			}
		}
		if run.Repeats() {
			t.Errorf("%s: older links get no notice", run.Lab.ID)
		}
	}
}

// Where no client can connect in time, the verdict says so.
func TestTooFarToConnect(t *testing.T) {
	for _, l := range []*lab.Lab{&PTP, &PubSub, &Groups, &Kafka, &Replicas, &Idempotence} {
		for delay, want := range map[string]bool{"4s": false, "6s": true} {
			p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Scripted: true, Once: true, Settings: lab.Settings("delay", delay)})
			if err != nil {
				t.Fatal(err)
			}
			p.Advance(sim.Forever, 1<<20)
			if got := p.Checks()[0].Detail.En; strings.Contains(got, "give up after 10 s") != want {
				t.Errorf("%s at %s: %q", l.ID, delay, got)
			}
		}
	}
}

// Backlogs whose released runs were right keep them.
func TestBacklogKeepsItsDigest(t *testing.T) {
	for _, c := range []struct {
		name, released string
		settings       []lab.Setting
		script         []lab.Action
	}{
		{"always read in time", "2e5d7159c3d4eaa3",
			lab.Settings("size", "100000", "records", "10", "every", "10ms", "partitions", "1", "delay", "500ms", "work", "0s"), nil},
		{"a fault times a Fetch out", "d84566f127066615",
			lab.Settings("size", "5000", "records", "40", "every", "0s", "delay", "250ms", "work", "0s"),
			[]lab.Action{{At: 10 * sim.Second, Do: "slow broker/0 700ms"}, {At: 18 * sim.Second, Do: "heal broker/0"}}},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &PTP, Seed: 1, Once: true, Scripted: true, Settings: c.settings, Script: c.script})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if got := p.World.Net.Journal.Digest(); got != c.released {
			t.Errorf("%s: the digest is %s, expected %s", c.name, got, c.released)
		}
	}
}

// Faults that hardly touch a stream do not keep a consumer from reading its backlog.
func TestSlightFaultsTimeNoFetchOut(t *testing.T) {
	p, faults, err := lab.Open(lab.Run{Lab: &Groups, Seed: 1, Once: true, Scripted: true,
		Script: []lab.Action{{Do: "slow broker/0 1ms"}, {Do: "slow disk broker/0 2x"}, {Do: "lose broker/0 0.01%"},
			{Do: "duplicate broker/0 1%"}, {Do: "cut udp broker consumer"}},
		Settings: lab.Settings("records", "100", "size", "10000", "partitions", "1", "work", "0s", "session", "10s", "every", "0s", "delay", "200ms")})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	if sent, read := measure(p, "sent").Value, measure(p, "read").Value; read != sent {
		t.Errorf("of %v records %v are read", sent, read)
	}
}
