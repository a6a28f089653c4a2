package activemq

import (
	"slices"

	"grapevine/protocols/stomp"
)

// maxStaleAcks is how many names of messages are remembered that can be
// acknowledged no more: ActiveMQ takes such an ACK without an error.
const maxStaleAcks = 10_000

// forget notes that a message can be acknowledged by its name no more, though
// nobody has done so.
func (c *conn) forget(e *entry) {
	name := e.ack
	if c.in.Version == stomp.V10 {
		name = e.id
	}
	if name == "" || c.phase == leaving {
		return
	}
	c.acks[name] = nil
	if c.stale = append(c.stale, name); len(c.stale) > maxStaleAcks {
		delete(c.acks, c.stale[0])
		c.stale = c.stale[1:]
	}
}

// needsAck says whether an entry stays with its consumer when it has been sent.
func (e *entry) needsAck() bool { return e.sub.mode != stomp.AckAuto && !e.isEnd }

func (b *Broker) onAck(now int64, c *conn, f *stomp.Frame) (int64, error) {
	return b.answered(now, c, f, "ACK", acknowledge)
}

func (b *Broker) onNack(now int64, c *conn, f *stomp.Frame) (int64, error) {
	if c.in.Version == stomp.V10 {
		return 0, refuseWith("NACK received but connection is in v1.0 mode.")
	}
	return b.answered(now, c, f, "NACK", refuse)
}

// answered finds the message that an ACK or a NACK speaks of, by the headers of
// the version at hand, and does what it says.
func (b *Broker) answered(now int64, c *conn, f *stomp.Frame, command string, how step) (int64, error) {
	message, hasMessage := f.Look("message-id")
	sub, hasSub := f.Look("subscription")
	name, hasName := f.Look("id")
	switch {
	case c.in.Version == stomp.V12 && !hasName:
		if how == refuse {
			return 0, refuseWith("NACK received without an ack header to acknowledge!")
		}
		return 0, refuseWith("ACK received without a ack id for acknowledge!")
	case c.in.Version != stomp.V12 && !hasMessage:
		return 0, refuseWith("%s received without a message-id to acknowledge!", command)
	case c.in.Version == stomp.V11 && !hasSub:
		return 0, refuseWith("%s received without a subscription id for acknowledge!", command)
	}
	tx, err := c.txOf(f)
	if err != nil {
		return 0, err
	}
	var e *entry
	var known bool
	if c.in.Version == stomp.V12 {
		e, known = c.acks[name]
		if !hasMessage {
			message = "null"
		}
	} else if e = c.find(message, sub, hasSub); !hasSub {
		_, known = c.acks[message]
	}
	if known && e == nil {
		return now, nil // its subscription is over: nothing happens, and nobody says so
	}
	if e == nil && tx != nil && how == acknowledge && c.in.Version != stomp.V12 && tx.acknowledges(message, sub, hasSub) {
		return now, nil
	}
	if e == nil || e.state != dispatched {
		return 0, refuseWith("Unexpected %s received for message-id [%s]", command, message)
	}
	if how == refuse && e.sub.browser {
		return 0, refuseWith("Cannot Nack a message on a Queue Browser Subscription.")
	}
	_, sync := f.Look("receipt")
	if tx != nil {
		b.promise(c, tx, e, how)
		if how == refuse {
			return 0, tx.refuses(f, refuseWith("Poison ack cannot be transacted"))
		}
		return now, nil
	}
	if how == refuse {
		return b.bury(now, e, refuse, ""), nil
	}
	all := e.upTo()
	done, err := b.commit(now, nil, all, sync)
	if err != nil {
		return 0, err
	}
	for _, e := range all {
		b.finish(e, acknowledge)
	}
	return done, nil
}

// find returns what a consumer was sent, by its message-id.
func (c *conn) find(message, sub string, hasSub bool) *entry {
	for _, s := range c.subs {
		if hasSub && s.name != sub || s.mode == stomp.AckAuto {
			continue
		}
		for _, e := range s.taken {
			if e.id == message && e.state == dispatched && e.needsAck() {
				return e
			}
		}
	}
	return nil
}

// upTo returns what an ACK of this message speaks of: with ack:client all that
// its subscription was sent before it as well.
func (e *entry) upTo() (all []*entry) {
	if e.sub.mode == stomp.AckIndividual {
		return []*entry{e}
	}
	for _, one := range e.sub.taken {
		if one.state == dispatched {
			all = append(all, one)
		}
		if one == e {
			break
		}
	}
	return all
}

// promise notes an ACK until the transaction ends. The messages make room in the
// consumer's prefetch at once; one that a NACK speaks of does not.
func (b *Broker) promise(c *conn, tx *transaction, e *entry, how step) {
	all := []*entry{e}
	if how != refuse {
		all = e.upTo()
	}
	for _, one := range all {
		one.move(promise)
		one.refused = how == refuse
		if how != refuse {
			one.count(false)
		}
		delete(c.acks, one.ack)
		tx.entries = append(tx.entries, one)
	}
	b.consumed(e)
}

// finish ends an entry that a consumer has.
func (b *Broker) finish(e *entry, how step) {
	s := e.sub
	e.count(false)
	e.move(how)
	if i := slices.Index(s.taken, e); i == 0 {
		shift(&s.taken)
	} else if i > 0 {
		s.taken = slices.Delete(s.taken, i, i+1)
	}
	delete(s.conn.acks, e.ack)
	b.release(e.message)
	b.consumed(e)
	if e.queue != nil {
		e.queue.given--
	}
	if how != refuse {
		b.tell(Event{Kind: Consumed, Conn: s.conn.id, Subscription: s.name, Destination: e.place(), Message: e.id, Body: e.body})
	}
}

// consumed lets a consumer that has room again have more.
func (b *Broker) consumed(e *entry) {
	for _, q := range e.sub.queues {
		b.markQueue(q)
	}
	b.markSubscription(e.sub)
}
