package city

import (
	"bytes"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// over says that the story is told: all have their orders, and nobody has one in hand.
func (w *world) over() bool {
	if w.net.Now() < messages.LastAction(w.net)+messages.Quiet {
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
	return ok && packer.parcel == nil && !(w.net.Up(w.queue()) && len(broker.holds()) > 0) && !w.callsLate() &&
		!w.arriving(roleShop, roleQueue, "SEND\n") && !w.arriving(roleQueue, roleWarehouse, "MESSAGE\n")
}

// arriving says whether a frame from a node of one role, which has crashed, will still reach the
// only node of another, before that gives the connection up.
func (w *world) arriving(from, to int, command string) (some bool) {
	for sender := w.first[from]; sender < w.first[from+1]; sender++ {
		if lab.CrashedSince(w.net, sender, 0) {
			w.net.Coming(sender, w.first[to], 2*w.push.Heartbeat, func(b []byte) { some = some || bytes.Contains(b, []byte(command)) })
		}
	}
	return some
}

// callsLate says whether a call is on a way that takes longer than its customer waits. The shop
// will work on it all the same, as the cancellation is just as late. A slow call of a customer that
// has crashed counts too, if it may have an order packed twice.
func (w *world) callsLate() (some bool) {
	w.net.Flights(func(f sim.Flight) bool {
		if takes := f.Due - f.Sent; f.Kind == kindCall && lab.Arrives(w.net, f) {
			some = takes > w.plan.timeout || takes >= messages.Quiet && slices.ContainsFunc(w.book.All, func(o orders.Order) bool {
				return o.Client == int(f.From) && o.Sent > 1 && o.Executed < 2 && (o.Fate == orders.Open || o.Fate == orders.Gone && o.Ended >= f.Sent)
			})
		}
		return !some
	})
	return some
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time { return max(w.plan.usualEnd(), w.plan.allPacked()) }

// perOrder is how long a customer takes from one order to the next, at most.
func (p *plan) perOrder() sim.Time {
	return max(p.timeout*sim.Time(1+p.retries), p.work+8*(p.link.Delay+p.link.Jitter)) + p.think
}

// usualEnd leaves time to place each order and pack it once, and a minute for faults.
func (p *plan) usualEnd() sim.Time {
	return begins + sim.Time(p.orders)*(p.perOrder()+sim.Time(p.customers)*p.pack) + 60*sim.Second
}

// allPacked is when a busy warehouse is done if every attempt at an order puts a copy into the queue.
// It gets the next copy a round trip after it has packed one.
func (p *plan) allPacked() sim.Time {
	return begins + p.perOrder() + sim.Time(p.customers*p.orders)*p.packing()
}

// packing is how long the copies of one order keep a warehouse busy.
func (p *plan) packing() sim.Time {
	return sim.Time(1+p.retries) * (p.pack + 2*(p.link.Delay+p.link.Jitter))
}
