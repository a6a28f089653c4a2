package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// aftermath is where messages are after a broker without mirrors has crashed. That has undone
// the steps which were not on its disk, though became still has them.
type aftermath struct {
	w                 *world
	events            uint64   // how many the run had when this was found
	queues            []uint64 // those that have each message, by their numbers; nil: there was no such crash
	buried            []bool   // it is among the dead letters, or may be: their log is not read yet
	inHands, inQueues []bool   // see whereabouts
}

// aftermath searches the queues only if something has happened since it last did: every producer's card asks.
func (w *world) aftermath() *aftermath {
	if w.after == nil || w.after.events != w.net.Journal.Total() || w.outside {
		w.after = w.findAftermath()
	}
	return w.after
}

func (w *world) findAftermath() *aftermath {
	a := &aftermath{w: w, events: w.net.Journal.Total()}
	if w.plan.brokers > 1 || !lab.CrashedSince(w.net, w.broker(0), 0) || w.holder(0) == nil {
		return a
	}
	a.queues, a.buried = make([]uint64, len(w.All)), make([]bool, len(w.All))
	a.inHands, a.inQueues = w.whereabouts()
	b := w.holder(0)
	w.eachQueue(b, func(vhost string, q *rabbitmq.QueueState) {
		if q.Name == deadQueue && q.Unread {
			a.buried = slices.Repeat([]bool{true}, len(w.All))
		}
		var bit uint64
		if id := slices.Index(w.queues, q.Name); id >= 0 {
			bit = 1 << id
		}
		for _, m := range b.Queue(vhost, q.Name) {
			if number, ok := w.Number(m.Body); ok {
				a.queues[number] |= bit
				a.buried[number] = a.buried[number] || q.Name == deadQueue
			}
		}
	})
	return a
}

// holders are the queues in which the disk has kept a message, even if they had got rid of it.
func (a *aftermath) holders(number int) uint64 {
	if a.queues == nil || !a.w.plan.persistent {
		return 0
	}
	return a.queues[number]
}

// fate is fateSoFar without the steps that are undone.
func (a *aftermath) fate(number int) fate {
	w := a.w
	if a.queues == nil {
		return w.fateSoFar(number)
	}
	m, b := &w.All[number], w.became[number]
	b.dropped &^= a.holders(number) &^ b.expired // those expire again before anybody gets them
	somewhere := a.inHands[number] || a.inQueues[number]
	if m.Fate != messages.Acked && !somewhere && b.read|b.left == 0 && b.rounds == 0 {
		b.queues = 0 // as if it had never come
	}
	switch f := w.fateBy(m, &b); {
	case f != dead || !w.metCrash(&b):
		return f
	case a.buried[number], b.left&^b.queues != 0: // or a consumer has taken it from there
		return dead
	case b.queues != 0 && b.queues&^b.read == 0:
		return workedOn
	case somewhere:
		return inQueue
	}
	return lost
}
