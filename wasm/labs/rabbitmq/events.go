package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// A broker's events become notes, steps of the trail, and entries in became.

// happened notes what a broker did.
func (s *server) happened(h *sim.Host, e *rabbitmq.Event) {
	w := s.w
	switch e.Kind {
	case rabbitmq.Running:
		if w.plan.brokers > 1 {
			w.regrouped = h.Now()
			h.Note(noteRuns, 0)
		}
		w.findLosses(h, noteLostDown)
	case rabbitmq.Stopped:
		h.Note(noteStopped, 0)
	case rabbitmq.Paused:
		h.Note(notePauses, 0)
	case rabbitmq.NodeDown:
		h.Note(noteMisses, int64(e.Node))
	case rabbitmq.Partitioned:
		h.Note(noteMeets, int64(e.Node))
	case rabbitmq.Promoted:
		if e.Node != s.member {
			return
		}
		if e.Again {
			h.Note(noteLacks, int64(w.queue(e.Queue)))
		} else {
			h.Note(noteLeads, int64(w.queue(e.Queue)))
		}
		if w.plan.brokers > 1 {
			w.regrouped = h.Now()
		}
		w.push.Add(messages.Leads, h.Self(), sim.Nobody, 0, w.queue(e.Queue))
		s.inherit(h, e.Queue)
		if w.plan.brokers == 1 { // in a cluster, settle looks for losses
			w.findLosses(h, noteLostMirror)
		}
	case rabbitmq.Synchronised:
		if e.Node == s.member {
			h.Note(noteSynced, int64(w.queue(e.Queue)))
		}
	case rabbitmq.Emptied:
		h.Note(noteEmptied, int64(e.Count))
	case rabbitmq.Routed:
		w.lit, w.litHost = e.Via, e.VirtualHost
	case rabbitmq.Blocked:
		messages.TellFull(w.tell, w.net.Name(h.Self()))
		h.Note(noteBlocks, 0)
	case rabbitmq.Published:
		w.Changed = h.Now()
	case rabbitmq.Delivered:
		w.Changed = h.Now()
		s.step(h, messages.Gives, e)
		w.delivered(h.Now(), e)
	case rabbitmq.Acknowledged:
		w.Changed = h.Now()
		s.step(h, messages.Frees, e)
	default:
		if number, ok := w.Number(e.Body); ok {
			w.Changed = h.Now()
			s.passed(h, e, number)
		}
	}
}

// inherit writes down what a quorum queue has only from its new leader on: the former one had it
// in the log, and did not see it decided.
func (s *server) inherit(h *sim.Host, queue string) {
	w := s.w
	for _, vhost := range w.plan.vhosts {
		for _, m := range s.broker.Queue(vhost, queue) {
			if number, ok := w.Number(m.Body); ok && queue != deadQueue && w.became[number].queues>>w.queue(queue)&1 == 0 {
				s.passed(h, &rabbitmq.Event{Kind: rabbitmq.Enqueued, VirtualHost: vhost, Queue: queue, Body: m.Body}, number)
				w.became[number].inherited = h.Now()
			}
		}
	}
}

// delivered writes down that a queue has given a message to a consumer.
func (w *world) delivered(now sim.Time, e *rabbitmq.Event) {
	if number, ok := w.Number(e.Body); ok {
		b := &w.became[number]
		if b.given = now; w.plan.noAck {
			b.left |= 1 << w.queue(e.Queue)
		}
	}
}

func (s *server) step(h *sim.Host, is messages.Turn, e *rabbitmq.Event) {
	if w := s.w; w.push.On() {
		if number, ok := w.Number(e.Body); ok {
			w.push.Add(is, h.Self(), sim.Nobody, number, slices.Index(w.queues, e.Queue))
		}
	}
}

// passed notes what a broker did with a message.
func (s *server) passed(h *sim.Host, e *rabbitmq.Event, number int) {
	b := &s.w.became[number]
	if (e.Kind == rabbitmq.DeadLettered || e.Kind == rabbitmq.Dropped) && e.Reason == rabbitmq.Expired {
		b.expired |= 1 << s.w.queue(e.Queue)
	}
	switch e.Kind {
	case rabbitmq.Enqueued:
		if e.Queue == deadQueue {
			b.dead = h.Now()
		} else {
			b.enters(1<<s.w.queue(e.Queue), e.Again)
		}
		if e.Again {
			h.Note(noteBack, int64(number))
			return
		}
		if b.inherited > 0 && b.inherited == h.Now() { // it has waited for the new master, where inherit has seen it already
			b.inherited = 0
		} else {
			s.step(h, messages.Keeps, e)
		}
		if s.w.isUrgent(number) {
			s.watchUrgent(h, e, number)
		}
	case rabbitmq.Unroutable:
		if b.buried != 0 && e.Exchange == b.buriedIn {
			b.dropped, b.droppedFor = b.dropped|b.buried, b.buriedFor
			h.Note(noteDropped, noDeadQueue<<32|int64(number))
			return
		}
		b.unroutable = true
		if !e.Again {
			h.Note(noteNowhere, int64(number))
		}
	case rabbitmq.Refused:
		b.metFull |= 1 << s.w.queue(e.Queue)
	case rabbitmq.DeadLettered:
		b.buried |= 1 << s.w.queue(e.Queue)
		b.buriedIn, b.buriedFor = e.Exchange, dropCodes[e.Reason]
		h.Note(noteBuried, int64(number))
	case rabbitmq.Dropped:
		b.dropped |= 1 << s.w.queue(e.Queue)
		b.droppedFor = dropCodes[e.Reason]
		h.Note(noteDropped, dropCodes[e.Reason]<<32|int64(number))
	}
}

// findLosses marks the confirmed messages that no serving queue and no outbox has any more. It is
// called after a broker has done something that may cost messages; by is the note that tells of each.
func (w *world) findLosses(h *sim.Host, by uint16) {
	var queued []int
	for number := range w.All {
		if w.fateSoFar(number) == inQueue && w.All[number].Fate == messages.Acked && w.became[number].rounds == 0 {
			queued = append(queued, number)
		}
	}
	if len(queued) == 0 {
		return // as at a bridge, where thousands of queues may each get a leader
	}
	kept, serves := w.held()
	if !serves {
		return
	}
	kept = append(kept, w.inOutboxes()...)
	slices.Sort(kept)
	loss := &sim.Event{ID: sim.EventID(w.net.Journal.Total()) + 1, At: h.Now(), Kind: sim.KindNote, Node: h.Self(), Code: by}
	for _, number := range queued {
		if _, is := slices.BinarySearch(kept, number); is {
			continue
		}
		w.became[number].loss = loss
		if number >= w.Recent() { // notes of older ones would change the runs' digests
			h.Note(by, int64(number))
		}
	}
}

// held are the messages that serving masters have, in order; serves is false if some queue has none.
func (w *world) held() (numbers []int, serves bool) {
	served, names := map[string]bool{}, map[string]bool{}
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		w.eachQueue(b, func(vhost string, q *rabbitmq.QueueState) {
			names[q.Name] = true
			if q.Leader != member || !q.Serves {
				return
			}
			served[q.Name] = true
			for _, m := range b.Queue(vhost, q.Name) {
				if number, ok := w.Number(m.Body); ok {
					numbers = append(numbers, number)
				}
			}
		})
	})
	slices.Sort(numbers)
	return numbers, len(names) > 0 && len(served) == len(names)
}
