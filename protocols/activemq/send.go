package activemq

import (
	"slices"

	"grapevine/protocols/stomp"
)

// Sending
//
// Messages are taken while they take up less than the limit, so that the one
// that reaches it is the last. What comes then waits, and nobody says so. It holds
// up all that is behind it on its connection, ACKs as well. Only a broker without
// a disk, whose limit is its memory, puts a SEND aside if that asks for a receipt,
// and reads on. When there is room again, those that hold up a connection go first.

// sending is a SEND that was understood.
type sending struct {
	*message
	conn  *conn
	frame *stomp.Frame // for its receipt
	to    []destination
	tx    *transaction
}

// put is a message for one destination.
type put struct {
	*message
	durables []*durable // of a topic
}

func (b *Broker) full() bool { return b.used >= b.config.MemoryBytes }

func (b *Broker) hold(m *message) {
	if m.refs++; m.refs == 1 {
		b.used += m.size()
	}
}

func (b *Broker) release(m *message) {
	if m.refs--; m.refs == 0 {
		b.used -= m.size()
	}
}

func (b *Broker) onSend(now int64, c *conn, f *stomp.Frame) (int64, error) {
	to, ok := f.Look("destination")
	if !ok {
		return 0, refuseWith("SEND received without a Destination specified!")
	}
	s := &sending{conn: c, frame: f}
	var err error
	if s.to, err = c.parseDestinations(to); err != nil {
		return 0, err
	}
	if s.message, err = c.newMessage(now, f); err != nil {
		return 0, err
	}
	if s.tx, err = c.txOf(f); err != nil {
		return 0, err
	}
	b.tellUnheeded(c, f, false)
	c.sent++
	s.id = c.unique(-1, 1, c.sent)
	if !b.full() || c.draining {
		return b.accept(now, s)
	}
	b.tell(Event{Kind: Waits, Conn: c.id, Destination: s.to[0].String(), Message: s.id, Body: s.body})
	if _, ok := f.Look("receipt"); ok && b.journal.disk == nil {
		b.parked = append(b.parked, s)
	} else {
		c.held = s
		b.blocked = append(b.blocked, c)
	}
	return later, nil
}

// accept takes a message for which there is room.
func (b *Broker) accept(now int64, s *sending) (int64, error) {
	if s.tx != nil {
		if s.tx.over {
			return 0, refuseWith("Send transaction completed while waiting for space")
		}
		if i := slices.IndexFunc(s.to, b.isGone); i >= 0 {
			return 0, s.tx.refuses(s.frame, refuseGone(s.to[i]))
		}
		b.hold(s.message)
		s.tx.sends = append(s.tx.sends, s)
		return now, nil
	}
	_, sync := s.frame.Look("receipt")
	return b.commit(now, b.route(now, s), nil, sync)
}

// resume takes one of those that wait.
func (b *Broker) resume(now int64) {
	var s *sending
	if len(b.blocked) > 0 {
		c := shift(&b.blocked)
		s, c.held = c.held, nil
		b.markReady(c)
	} else {
		s = shift(&b.parked)
	}
	b.goOn(now, s)
}

// goOn takes a message that has waited.
func (b *Broker) goOn(now int64, s *sending) {
	b.tell(Event{Kind: GoesOn, Conn: s.conn.id, Destination: s.to[0].String(), Message: s.id, Body: s.body})
	switch done, err := b.accept(now, s); {
	case s.conn.phase == leaving: // nobody is there for an answer
	case err != nil:
		b.refuse(now, s.conn, s.frame, err)
	default:
		s.conn.receipt(now, done, s.frame)
	}
	b.markReady(s.conn)
}

// KeepParked has the SENDs that a full broker without a disk has put aside outlast their
// connection, as in ActiveMQ. Without it they are dropped: no receipt has promised them.
func (b *Broker) KeepParked() { b.keepParked = true }

// forgetWaiting drops what a connection that has gone was waiting with.
func (b *Broker) forgetWaiting(c *conn) {
	c.held = nil
	b.blocked = slices.DeleteFunc(b.blocked, func(other *conn) bool { return other == c })
	b.parked = slices.DeleteFunc(b.parked, func(s *sending) bool { return s.conn == c && (s.tx != nil || !b.keepParked) })
}

// route says where a message goes: to each destination it was sent to, and to the
// queues that follow a virtual topic (virtual.go).
func (b *Broker) route(now int64, s *sending) (puts []put) {
	if len(s.to) > 1 || s.to[0].isVirtual() {
		s.anyDead = new(bool)
	}
	add := func(to destination, original string) {
		m := *s.message
		m.refs, m.to, m.original = 0, to, original
		if b.isExpired(now, &m) {
			if dead := b.deadLetter(&m, causeExpired(&m)); dead != nil {
				puts = append(puts, put{message: dead})
			}
			return
		}
		p := put{message: &m}
		for _, d := range b.durables {
			if to.topic && d.takes(&m) {
				p.durables = append(p.durables, d)
			}
		}
		puts = append(puts, p)
	}
	for i, to := range s.to {
		if !to.topic && slices.Contains(s.to[:i], to) {
			continue // a queue knows a message again by its ID; a topic does not
		}
		original := ""
		if len(s.to) > 1 {
			original = listed(s.to)
		}
		followers := b.followers(to)
		if len(followers) == 0 || !b.isExpired(now, s.message) { // else the dead letter is the first follower's
			add(to, original)
		}
		for _, queue := range followers {
			add(queue, to.String())
		}
	}
	return puts
}

// commit stores new messages and ends old ones, all or nothing: on the disk first, then in memory. What is
// in gone is finished by the caller. done is when the disk has it.
func (b *Broker) commit(now int64, puts []put, gone []*entry, sync bool) (done int64, err error) {
	for _, p := range puts {
		if b.isGone(p.to) {
			return 0, refuseGone(p.to)
		}
		if !p.to.topic {
			if _, err := b.queue(p.to); err != nil {
				return 0, err
			}
		}
	}
	b.keep(now, false)
	b.journal.reserve(puts)
	for _, p := range puts {
		b.journal.put(p)
	}
	for _, e := range gone {
		b.journal.gone(e)
	}
	if done, err = b.keep(now, sync); err != nil {
		return 0, err
	}
	for _, p := range puts {
		if p.synced = done; p.to.topic {
			b.publish(p)
		} else {
			q, _ := b.queue(p.to)
			q.add(b, &entry{message: p.message, queue: q})
		}
	}
	return done, nil
}
