package messages

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestTheGaugeOfAPausedWorkerStopsAtFull(t *testing.T) {
	if cell := new(History).WorkCell(nil, 0, 3*sim.Second, sim.Second); cell.Value != cell.Max {
		t.Errorf("the gauge shows %d of %d, expected it full", cell.Value, cell.Max)
	}
}

func TestAProducersCardCountsAllItsMessagesAndDoesNotGrow(t *testing.T) {
	h := New(2, 10, lab.Plain("message"), lab.Plain("queue"))
	for sent := 1; sent <= 3*Shown; sent++ {
		if sent%5 == 0 {
			h.Unplanned(0)
		}
		h.Begin(0, 0, -1, 0)
		h.Begin(0, 1, -1, 0)
		row := h.SentRow(0)
		if row.More+len(row.Cells) != sent {
			t.Fatalf("the card shows +%d and %d messages, expected %d in all", row.More, len(row.Cells), sent)
		}
		if places := max(row.Room, len(row.Cells)) + min(row.More, 1); places != Shown {
			t.Fatalf("%d messages take %d places, expected %d", sent, places, Shown)
		}
	}
}
