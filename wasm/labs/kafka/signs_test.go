package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// readOut is the sign that a screen reader adds to a cell: one without a text, of its colour and look.
func readOut(l *lab.Lab, c lab.Cell) string {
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
