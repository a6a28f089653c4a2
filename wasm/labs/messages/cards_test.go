package messages

import (
	"testing"

	"grapevine/wasm/sim"
)

func TestTheGaugeOfAPausedWorkerStopsAtFull(t *testing.T) {
	if cell := new(History).WorkCell(nil, 0, 3*sim.Second, sim.Second); cell.Value != cell.Max {
		t.Errorf("the gauge shows %d of %d, expected it full", cell.Value, cell.Max)
	}
}
