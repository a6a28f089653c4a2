package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// readOut is the sign that a screen reader adds to a cell: one without a text, of its colour and look.
// For a record of a log, it is one without a colour.
func readOut(l *lab.Lab, c lab.Cell) string {
	if c.Max < 0 {
		c.Color = ""
	}
	for _, s := range l.Signs {
		if s.Cell.Text.En == "" && s.Cell.Color == c.Color && s.Cell.Look == c.Look {
			return s.Label.En
		}
	}
	return ""
}

func TestNoKeyIsReadOut(t *testing.T) {
	for _, l := range []*lab.Lab{&Kafka, &Replicas} {
		for _, color := range []string{lab.Orange, lab.Blue, lab.Green, lab.Yellow, lab.Pink} {
			if said := readOut(l, lab.Cell{Color: color}); said != "" {
				t.Errorf("%s: a record that is %s is read out as %q", l.ID, color, said)
			}
		}
	}
}

func TestLooksOfALogAreReadOut(t *testing.T) {
	for _, c := range []struct {
		lab  *lab.Lab
		look lab.Look
		want string
	}{
		{&Kafka, lab.Faded, "all have read it"},
		{&Replicas, lab.Hatched, "not yet known to be on every replica in sync"},
		{&Replicas, lab.Crossed, "the leader does not have it"},
	} {
		if said := readOut(c.lab, lab.Cell{Color: lab.Blue, Look: c.look, Max: -1}); said != c.want {
			t.Errorf("%s: a record is read out as %q, expected %q", c.lab.ID, said, c.want)
		}
		if said := readOut(c.lab, lab.Cell{Color: lab.Green, Look: c.look}); said != "" {
			t.Errorf("%s: what a producer has sent is read out as %q", c.lab.ID, said)
		}
	}
}

// The card of a consumer that leaves says so, and not in the look of a record that is never done.
func TestCardOfOneWhoLeaves(t *testing.T) {
	script := []lab.Action{{At: 5 * sim.Second, Do: "send consumer/0 leave"}}
	p, faults, err := lab.Open(lab.Run{Lab: &Groups, Seed: 1, Script: script, Scripted: true})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	const consumer = 2 // after the producer and the broker
	var said []string
	for at := 5*sim.Second + sim.Millisecond; at < 6*sim.Second; at += 20 * sim.Millisecond {
		p.Advance(at, 1<<20)
		cell := p.World.Card(consumer).Rows[0].Cells[0]
		said = append(said, cell.Text.En+readOut(&Groups, cell))
	}
	if said, want := slices.Compact(said), []string{"leaves", "not in it"}; !slices.Equal(said, want) {
		t.Errorf("the card says %q, expected %q", said, want)
	}
}

// A record that is committed stays hatched while another producer's transaction before it is open.
func TestSignOfARecordThatIsHeldBack(t *testing.T) {
	script := []lab.Action{{At: 4 * sim.Second, Do: "crash producer/1"}}
	p, faults, err := lab.Open(lab.Run{Lab: &Idempotence, Seed: 1, Settings: lab.Settings("txn", "4", "producers", "2"), Script: script, Scripted: true})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	const broker = 2 // after the producers
	p.Advance(5500*sim.Millisecond, 1<<20)
	cells := p.World.Card(broker).Rows[0].Cells
	slices.Reverse(cells)
	last := cells[slices.IndexFunc(cells, func(c lab.Cell) bool { return c.Text.En == "✓" })+1]
	if said, want := readOut(&Idempotence, last), "under way, or in or behind an open transaction"; said != want {
		t.Errorf("%s, which is committed, is read out as %q, expected %q", last.Text.En, said, want)
	}
}

func TestBothStarsOfTheLogLabAreExplained(t *testing.T) {
	star := Kafka.Signs[slices.IndexFunc(Kafka.Signs, func(s lab.Sign) bool { return s.Cell.Text.En == "★" })]
	if want := "leads the partition; at a consumer: shares out the partitions"; star.Label.En != want {
		t.Errorf("★ is called %q, expected %q", star.Label.En, want)
	}
}
