package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// A guest that repeats a durable change waits for the disk as long as the first one does, and no
// longer: on a full disk, consumers declare and bind before they can make room. So exchanges, queues
// and bindings each know from which sync on they are safe. One number stands for all that is removed.

// syncFor is how many syncs are done when the disk has a change that is made now; 0 if no guest waits for that.
func (b *Broker) syncFor(c change) uint64 {
	switch {
	case !b.config.Guests || b.standing != running || !b.waitsForDisk() || !c.durable(b):
		return 0
	case b.journal.at != 0: // the one under way began before it
		return b.journal.syncs + 2
	}
	return b.journal.syncs + 1
}

// noteRemoval is called before a change takes something away.
func (b *Broker) noteRemoval(c change) {
	b.journal.removedFrom = max(b.journal.removedFrom, b.syncFor(c))
}

// isRemoving says whether a crash would bring back something that is gone.
func (b *Broker) isRemoving() bool { return b.journal.syncs < b.journal.removedFrom }

// afterRemovals answers a client that removes what is not there.
func (ch *channel) afterRemovals(now int64, answer func() *amqp.Error) *amqp.Error {
	if b := ch.conn.broker; b.isRemoving() {
		ch.change(now, &roundTrip{b.journal.removedFrom}, answer)
		return nil
	}
	return answer()
}

// isSafe says whether a change has only repeated what the disk has.
func (b *Broker) isSafe(c change) bool {
	switch c := c.(type) {
	case *bindingMade:
		if n := c.find(b); n != nil && n.find() >= 0 {
			return b.journal.syncs >= n.from.bindings[n.find()].safeFrom
		}
	case *roundTrip:
		return b.journal.syncs >= c.safeFrom
	}
	return false
}

// keepSafe has an exchange that a briefing has made anew, and its bindings, stay as safe as they were.
func (x *exchange) keepSafe(old *exchange) {
	if old == nil || !old.durable {
		return
	}
	x.safeFrom = old.safeFrom
	for _, n := range x.bindings {
		i := slices.IndexFunc(old.bindings, func(o *binding) bool {
			return o.queue == n.queue && (n.to == nil || o.to.name == n.to.name) && o.key == n.key && sameTable(o.match, n.match)
		})
		if i >= 0 {
			n.safeFrom = old.bindings[i].safeFrom
		}
	}
}
