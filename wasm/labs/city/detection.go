package city

import (
	"grapevine/protocols/swim"
	"grapevine/wasm/sim"
)

// detection is how long customers took to hear of the latest crash of a shop.
type detection struct {
	fell        sim.NodeID
	fellAt      sim.Time // 0: none has
	noticed     uint     // customers that have heard of it, a bit for each
	first, last sim.Time // after the crash: until the first has heard, and all that run; 0: not yet
}

func (d *detection) crashed(now sim.Time, shop sim.NodeID) {
	*d = detection{fell: shop, fellAt: max(now, 1)}
}

// hears is a customer's news of a shop.
func (w *world) hears(customer, shop sim.NodeID, is swim.State) {
	d := &w.detection
	if shop != d.fell || d.fellAt == 0 || d.last > 0 || is != swim.Suspect && is != swim.Faulty || !w.justCrashed(shop) {
		return
	}
	if d.noticed |= 1 << customer; d.first == 0 {
		d.first = w.net.Now() - d.fellAt
	}
	for other := range w.first[roleShop] {
		if w.net.Up(other) && d.noticed>>other&1 == 0 {
			return
		}
	}
	d.last = w.net.Now() - d.fellAt
}

// rumourPeriods is how long word of a crash may still go round after the restart.
const rumourPeriods = 6

// justCrashed reports whether doubts about a shop come from a crash, and not from a later fault.
func (w *world) justCrashed(shop sim.NodeID) bool {
	now := w.net.Now()
	faults := w.net.FaultsOf(shop, now-rumourPeriods*w.plan.period, now)
	return len(faults) > 0 && faults[len(faults)-1].Verb() == "crash"
}
