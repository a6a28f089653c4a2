package rabbitmq

import "grapevine/protocols/amqp"

// Shutdown ends the node in order: its queues are handed over first, to mirrors
// that have everything. At Stopped the disk has all, and it can be ended.
func (b *Broker) Shutdown(now int64) {
	b.now = now
	if b.standing == running && b.running != only(b.self) {
		b.leaving = true
		b.announce()
		b.change(now, &nodeGone{Node: uint8(b.self), Orderly: true}, func() {
			if b.standing != stopped { // it may have ended without the others' word
				b.end(now)
			}
		})
	} else {
		b.end(now)
	}
	b.settle(now)
}

// HandOverSafely sets whether the node follows the rules for nodes that go at about the same time: it
// orders no change after it has handed over, ends its shutdown if the cluster pauses, and hangs up on
// the others when it has stopped. The default is Config.Guests. Call it right after New, alike at all nodes.
func (b *Broker) HandOverSafely(safely bool) { b.safeHandover = safely }

// isHandingOver says whether this node has ordered its own leaving, and waits for the others' word.
func (b *Broker) isHandingOver() bool { return b.safeHandover && b.handedOver && b.senior == b.self }

func (b *Broker) end(now int64) {
	b.stop(now, stopped)
	b.eachQuorum(func(m *quorum) { m.leave(now) })
	b.journal.last = true
}

// leaveLinks hangs up on the other nodes, in case the caller keeps a broker that has stopped.
// Only then does its heir brief them, and do they propose again what was lost in the handover.
func (b *Broker) leaveLinks(now int64) {
	if b.safeHandover {
		for _, id := range sorted(b.links) {
			b.links[id].left, b.wake = true, min(b.wake, now+1)
		}
	}
}

// stop leaves all clients.
func (b *Broker) stop(now int64, how standing) {
	b.standing = how
	for _, id := range sorted(b.conns) {
		if c := b.conns[id]; c.phase == open {
			c.fail(now, amqp.Errorf(amqp.ConnectionForced, "the node stops"))
		} else {
			c.part(now)
		}
	}
}

// restart asks to be ended and begun anew on the same disk. A node that is shutting down only ends.
func (b *Broker) restart() {
	switch {
	case b.standing == stopped:
	case b.leaving:
		b.end(b.now)
	default:
		b.standing = stopped
		b.tell(Event{Kind: Restart, Node: b.self})
	}
}
