package city

import (
	"grapevine/protocols/swim"
	"grapevine/wasm/sim"
)

// tally is how long customers took to hear of the latest crash of a shop.
type tally struct {
	fell        sim.NodeID
	fellAt      sim.Time // 0: none has
	noticed     uint     // customers that have heard of it, a bit for each
	first, last sim.Time // after the crash: until the first has heard, and all that run; 0: not yet
}

func (t *tally) crashed(now sim.Time, shop sim.NodeID) {
	*t = tally{fell: shop, fellAt: max(now, 1)}
}

// hears is a customer's news of a shop.
func (w *world) hears(customer, shop sim.NodeID, is swim.State) {
	t := &w.tally
	if shop != t.fell || t.fellAt == 0 || t.last > 0 || is != swim.Suspect && is != swim.Faulty || !w.justCrashed(shop) {
		return
	}
	if t.noticed |= 1 << customer; t.first == 0 {
		t.first = w.net.Now() - t.fellAt
	}
	for other := range w.first[roleShop] {
		if w.net.Up(other) && t.noticed>>other&1 == 0 {
			return
		}
	}
	t.last = w.net.Now() - t.fellAt
}

// rumourPeriods is how long word of a crash may still go round after the restart.
const rumourPeriods = 6

// justCrashed reports whether doubts about a shop come from a crash, and not from a later fault.
func (w *world) justCrashed(shop sim.NodeID) bool {
	now := w.net.Now()
	faults := w.net.FaultsOf(shop, now-rumourPeriods*w.plan.period, now)
	return len(faults) > 0 && faults[len(faults)-1].Verb() == "crash"
}
