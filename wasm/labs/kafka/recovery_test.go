package kafka

import (
	"math"
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// measure is one of a run's, as it is now.
func measure(p *lab.Play, name string) lab.Metric {
	all := p.World.Metrics()
	return all[slices.IndexFunc(all, func(m lab.Metric) bool { return m.Name == name })]
}

func TestWhatWaitedGetsDone(t *testing.T) {
	for _, c := range []struct {
		what     string
		lab      *lab.Lab
		settings []string
		script   string
		read     float64
	}{
		{"a join while the leave is under way", &PTP, []string{"consumers", "1", "work", "0s"}, "4s send consumer/0 close; 4s send consumer/0 join", 14},
		{"a fetch that a crash has swallowed", &Kafka, []string{"own-replicas", "1"}, "6s crash broker/0; 6.5s restart broker/0", 60},
	} {
		if got := measure(played(t, c.lab, c.script, c.settings...), "read").Value; got != c.read {
			t.Errorf("%s: %v records are worked on, expected %v", c.what, got, c.read)
		}
	}
}

// With acks=0 nobody confirms anything, and so nothing is lost that was confirmed.
func TestMeasuresWithoutAcknowledgements(t *testing.T) {
	p := played(t, &Replicas, "6s crash broker/0", "acks", "0", "partitions", "1", "records", "12")
	if m := measure(p, "acked"); m.Value != 0 {
		t.Errorf("%s: %v, expected 0", m.Label.En, m.Value)
	}
	for _, name := range []string{"t_ack", "t_worst"} {
		if m := measure(p, name); !math.IsNaN(m.Value) {
			t.Errorf("%s: %v, expected that it is not measured", m.Label.En, m.Value)
		}
	}
	if m := measure(p, "lost"); m.Value != 3 || m.Label.En != "counted as sent, then lost" {
		t.Errorf("%s: %v, expected 3 that counted as sent", m.Label.En, m.Value)
	}
	row := p.World.Card(0).Rows[2]
	if row.Label.En != "counted as sent, lost" || len(row.Cells) != 3 {
		t.Errorf("the producer's card has %d records as %q, expected those 3", len(row.Cells), row.Label.En)
	}
}

// A broker has what is on its disk: when it is down, when it is back and has not opened its logs
// yet, and when it crashes again before it has.
func TestWhatABrokerHolds(t *testing.T) {
	for safe, want := range map[bool]int{true: 5, false: 0} {
		net := sim.New(1)
		l := Join(net, &messages.Load{Messages: 5, Size: 20, Consumers: 1, From: 2 * sim.Second, Every: 100 * sim.Millisecond, Safe: safe, Link: sim.Link{Delay: 20 * sim.Millisecond}})
		const broker = 1
		for i, do := range []string{"crash kafka-consumer", "", "", "crash kafka-broker", "restart kafka-broker", "crash kafka-broker"} {
			if do != "" {
				if _, err := net.Act(do); err != nil {
					t.Fatal(err)
				}
			}
			net.Advance(sim.Time(i+1)*sim.Second, 1<<20)
			if got := l.Holds(broker); i >= 3 && len(got) != want {
				t.Errorf("safe=%v, after %q: it holds %v, expected %d records", safe, do, got, want)
			}
		}
	}
}

// So says its card, too.
func TestTheCardOfABrokerThatIsJustBack(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &PTP, Seed: 1, Scripted: true,
		Script: []lab.Action{{At: 6 * sim.Second, Do: "crash broker/0"}, {At: 7 * sim.Second, Do: "restart broker/0"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(8*sim.Second, 1<<20)
	if cells := p.World.Card(1).Rows[0].Cells; len(cells) != 6 {
		t.Errorf("partition 0 shows %v, expected the 6 records that it showed while the broker was down", cells)
	}
}

// A record that somebody has gone past for good does not wait for it.
func TestFatesOfSkippedRecords(t *testing.T) {
	for _, c := range []struct {
		play   *lab.Play
		number int
		fate   string
	}{
		{played(t, &PTP, "4.6s crash consumer/0", "commit", "before"), 2, "committed, and never worked on"},
		{played(t, &PubSub, "4s crash consumer/2; 6.5s restart consumer/2", "durable", "2"), 12, "missed for good by consumer/2"},
	} {
		if got := c.play.World.Trace(c.number).Fate.En; got != c.fate {
			t.Errorf("%s: #%d is %q, expected %q", c.play.Lab.ID, c.number, got, c.fate)
		}
	}
}

// A broker that has no replica says so when it is back, whatever it knew before its crash.
func TestTheCardOfABrokerWithoutReplicas(t *testing.T) {
	p := played(t, &Replicas, "100ms crash broker/2; 1s restart broker/2", "partitions", "1", "replicas", "2", "records", "2")
	if got := p.World.Card(3).Rows[0].Cells[0].Text.En; got != "not here" {
		t.Errorf("partition 0 is %q, expected \"not here\"", got)
	}
}
