package activemq

import (
	"fmt"
	"strconv"
)

// deadLetters is where messages go that were refused or have expired, if they are
// persistent. Those of a SEND without persistent:true are not, and go nowhere.
var deadLetters = destination{name: "ActiveMQ.DLQ"}

func (b *Broker) isExpired(now int64, m *message) bool {
	return m.expires > 0 && b.config.Wall(now) > m.expires
}

// causeExpired is what the header dlqDeliveryFailureCause says, in ActiveMQ's Java.
func causeExpired(m *message) string {
	return fmt.Sprintf("java.lang.Throwable: Message Expired. Expiration:%d", m.expires)
}

// deadLetter makes what is put into the dead letter queue; nil: nothing is.
func (b *Broker) deadLetter(m *message, cause string) *message {
	dead := m.persistent && !m.dead && (m.anyDead == nil || !*m.anyDead) && m.to != deadLetters
	event := Event{Kind: Discarded, Destination: m.to.String(), Message: m.id, Body: m.body}
	if dead {
		event.Kind = DeadLettered
	}
	b.tell(event)
	if !dead {
		return nil
	}
	m.dead = true // a topic's message may be refused by more than one
	if m.anyDead != nil {
		*m.anyDead = true
	}
	d := *m
	d.to, d.original, d.refs, d.number, d.left = deadLetters, m.to.String(), 0, 0, nil
	d.setProperty("originalExpiration", strconv.FormatInt(m.expires, 10))
	if cause != "" {
		d.setProperty("dlqDeliveryFailureCause", cause)
	}
	d.expires = 0
	return &d
}

// bury ends an entry that nobody is to have any more. Subscribers of a topic that
// are not durable cannot send a message to the dead letter queue by a NACK.
func (b *Broker) bury(now int64, e *entry, how step, cause string) (done int64) {
	var puts []put
	if e.queue != nil || e.home != nil || how == expire {
		if dead := b.deadLetter(e.message, cause); dead != nil {
			puts = append(puts, put{message: dead})
		}
	}
	done, err := b.commit(now, puts, []*entry{e}, how == refuse)
	if err != nil {
		done = now // keep has told; the message is gone from memory alone
	}
	if how == refuse {
		b.finish(e, how)
	} else {
		e.move(how)
		b.release(e.message)
	}
	return done
}

// watch has a sweep come in time, if an entry that waits can expire.
func (b *Broker) watch(e *entry) {
	if e.expires <= 0 {
		return
	}
	b.sweep = min(b.sweep, b.now+sweepMicros)
	if e.queue != nil {
		e.queue.expiring = true
	}
}

// sweepQueue looks for what has expired while it waited for a consumer.
func (b *Broker) sweepQueue(now int64, q *queue) {
	if !q.expiring {
		return
	}
	q.expiring = false
	if len(q.page) == pageSize {
		b.markQueue(q) // there may be room on it afterwards for what a consumer wants
	}
	for _, list := range [...]*[]*entry{&q.again, &q.page, &q.rows[0], &q.rows[1]} {
		b.sweepList(now, list)
	}
}

// sweepTopics looks for what has expired while it waited for a subscriber. Like ActiveMQ, it
// passes over a durable one that is connected.
func (b *Broker) sweepTopics(now int64) {
	for _, s := range b.subs {
		b.sweepList(now, &s.backlog)
	}
	for _, d := range b.durables {
		if d.sub == nil {
			b.sweepList(now, &d.backlog)
		}
	}
}

// sweepList takes what has expired out of a list of entries that wait.
func (b *Broker) sweepList(now int64, list *[]*entry) {
	kept := (*list)[:0]
	for _, e := range *list {
		if b.isExpired(now, e.message) {
			b.bury(now, e, expire, causeExpired(e.message))
			continue
		}
		b.watch(e)
		kept = append(kept, e)
	}
	clear((*list)[len(kept):])
	*list = kept
}
