package city

import (
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// over says that the story is told: all have their orders, and nobody has one in hand.
func (w *world) over() bool {
	if script := w.net.Script(); len(script) > 0 && w.net.Now() < script[len(script)-1].At+messages.Quiet {
		return false
	}
	for i, made := range w.made {
		if c, _ := w.trade(sim.NodeID(i)).(*customer); w.net.Up(sim.NodeID(i)) && (made < w.plan.orders || c.extra > 0 || c.order >= 0 || w.plan.early && c.calling()) {
			return false
		}
	}
	for i := range w.plan.shops {
		if s, ok := w.trade(w.shop(i)).(*shop); !ok || w.net.Up(w.shop(i)) && len(s.jobs) > 0 {
			return false
		}
	}
	packer, ok := w.trade(w.warehouse()).(*warehouse)
	if !ok || !w.net.Up(w.warehouse()) {
		return ok
	}
	broker, ok := w.trade(w.queue()).(*queue)
	return ok && packer.parcel == nil && !(w.net.Up(w.queue()) && len(broker.holds()) > 0)
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	each := max(p.timeout*sim.Time(1+p.retries), p.work+8*(p.link.Delay+p.link.Jitter)) + p.think
	return begins + sim.Time(p.orders)*(each+sim.Time(p.customers)*p.pack) + 60*sim.Second
}
