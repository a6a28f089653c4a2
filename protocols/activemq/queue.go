package activemq

import (
	"cmp"
	"maps"
	"slices"
)

// Queues
//
// Consumers stand in a row, those with a higher priority in front. A message goes
// to the first who has room in its prefetch and wants it, who then goes behind the
// others of its priority. So they take turns; but what was there before the second
// consumer came, the first one has.
//
// Messages wait in two rows, for persistent ones and for others, and are taken up
// from one until it is empty, then from the other: their order is kept within each,
// not between them. What was taken up and found no consumer waits on a page of 200.
// What a consumer has left behind goes before both.
//
// All messages of a group go to one consumer, its owner, until one with a negative
// JMSXGroupSeq closes the group; one with the number 1 may find it a new owner. Who owns
// fewer groups stands before those who own more.

// pageSize is how many messages are looked through for one that a consumer wants.
const pageSize = 200

type queue struct {
	is    destination
	subs  []*subscription // in the order in which their turns are
	only  *subscription   // the exclusive one, which gets all, whoever came first; nil: none
	again []*entry        // left behind by consumers
	page  []*entry
	rows  [2][]*entry // 0: persistent
	row   int         // that is being taken up
	given int         // how many consumers have, and have not acknowledged
	taken uint64      // how many were taken up, ever

	groups   map[string]*subscription // their owners, by JMSXGroupID
	owned    map[*subscription]int    // how many groups they got; only looked up
	dirty    bool
	expiring bool // something in it has a time to expire
}

func (q *queue) waiting() int { return len(q.again) + len(q.page) + len(q.rows[0]) + len(q.rows[1]) }

// queue returns a queue, which is made if need be.
func (b *Broker) queue(is destination) (*queue, error) {
	q := b.queues[is]
	switch {
	case q != nil:
	case is.temporary:
		return nil, refuseGone(is)
	case len(b.queues) >= b.config.Limits.MaxDestinations:
		return nil, refuseWith("This broker has %d queues at most", len(b.queues))
	default:
		q = b.newQueue(is)
		b.journal.follower(is)
	}
	return q, nil
}

func (b *Broker) newQueue(is destination) *queue {
	q := &queue{is: is, groups: map[string]*subscription{}, owned: map[*subscription]int{}}
	b.queues[is] = q
	b.inOrder = append(b.inOrder, q)
	for _, s := range b.subs { // one with a pattern may be older than the queue
		if s.wants(is) {
			q.join(b, s)
		}
	}
	return q
}

// dropQueue takes a temporary queue away, with what is in it.
func (b *Broker) dropQueue(is destination) {
	q := b.queues[is]
	if q == nil {
		return
	}
	for _, list := range [...][]*entry{q.again, q.page, q.rows[0], q.rows[1]} {
		for _, e := range list {
			e.move(expire)
			b.release(e.message)
		}
	}
	q.again, q.page, q.rows = nil, nil, [2][]*entry{}
	delete(b.queues, is)
	b.inOrder = slices.DeleteFunc(b.inOrder, func(other *queue) bool { return other == q })
}

func (b *Broker) markQueue(q *queue) {
	if !q.dirty {
		q.dirty = true
		b.dirtyQueue = append(b.dirtyQueue, q)
	}
}

// add puts a message into the queue.
func (q *queue) add(b *Broker, e *entry) {
	b.hold(e.message)
	row := 1
	if e.persistent {
		row = 0
	}
	q.rows[row] = append(q.rows[row], e)
	b.watch(e)
	b.tell(Event{Kind: Enqueued, Destination: q.is.String(), Message: e.id, Body: e.body})
	b.markQueue(q)
}

func (q *queue) join(b *Broker, s *subscription) {
	q.stand(s)
	if s.exclusive && (q.only == nil || s.priority > q.only.priority) {
		q.only = s
	}
	s.queues = append(s.queues, q)
	b.markQueue(q)
}

// stand puts a consumer behind all of its priority who own no more groups.
func (q *queue) stand(s *subscription) {
	i := len(q.subs)
	for i > 0 && cmp.Or(cmp.Compare(s.priority, q.subs[i-1].priority), cmp.Compare(q.owned[q.subs[i-1]], q.owned[s])) > 0 {
		i--
	}
	q.subs = slices.Insert(q.subs, i, s)
}

func (q *queue) part(b *Broker, s *subscription) {
	q.subs = slices.DeleteFunc(q.subs, func(other *subscription) bool { return other == s })
	maps.DeleteFunc(q.groups, func(_ string, other *subscription) bool { return other == s })
	delete(q.owned, s)
	if q.only == s {
		q.only = nil
		if i := slices.IndexFunc(q.subs, func(other *subscription) bool { return other.exclusive }); i >= 0 {
			q.only = q.subs[i]
		}
	}
	b.markQueue(q)
}

// takeUp fills the page from the rows.
func (q *queue) takeUp() (some bool) {
	for len(q.page) < pageSize {
		if len(q.rows[q.row]) == 0 {
			if q.row = 1 - q.row; len(q.rows[q.row]) == 0 {
				q.row = 0
				return some
			}
		}
		e := shift(&q.rows[q.row])
		q.taken++
		e.turn = q.taken
		q.page = append(q.page, e)
		some = true
	}
	return some
}

// all returns what a browser sees: what waits, and what consumers have and have not
// acknowledged, in the order in which it was taken up.
func (q *queue) all() []*entry {
	up := slices.Concat(q.again, q.page)
	for _, s := range q.subs {
		for _, e := range s.taken {
			if e.queue == q && e.state == dispatched {
				up = append(up, e)
			}
		}
	}
	slices.SortStableFunc(up, func(a, b *entry) int { return cmp.Compare(a.turn, b.turn) })
	return slices.Concat(up, q.rows[0], q.rows[1])
}

// dispatchQueue gives consumers what they have room for.
func (b *Broker) dispatchQueue(now int64, q *queue) {
	for {
		if len(q.subs) == 0 {
			return
		}
		q.again = b.hand(now, q, q.again)
		some := q.takeUp()
		q.page = b.hand(now, q, q.page)
		// A page that was full before has room now for what waits behind it.
		wanted := len(q.rows[0])+len(q.rows[1]) > 0 && slices.ContainsFunc(q.subs, (*subscription).hasRoom)
		if !some && !wanted || len(q.page) == pageSize {
			return
		}
	}
}

// hand goes through a list and returns those that nobody took.
func (b *Broker) hand(now int64, q *queue, list []*entry) []*entry {
	kept := list[:0]
	for i, e := range list {
		if !slices.ContainsFunc(q.subs, (*subscription).hasRoom) {
			kept = append(kept, list[i:]...)
			break
		}
		if b.isExpired(now, e.message) {
			b.bury(now, e, expire, causeExpired(e.message))
		} else if s := q.choose(e); s != nil {
			b.give(e, s)
		} else {
			kept = append(kept, e)
		}
	}
	clear(list[len(kept):])
	return kept
}

// choose returns whose turn it is to take a message; nil: nobody can.
func (q *queue) choose(e *entry) *subscription {
	for _, s := range q.subs {
		if q.only != nil && s != q.only || !s.hasRoom() || !s.matches(e.selectable()) {
			continue
		}
		if e.hasGroup && !q.joins(e, s) {
			continue
		}
		if len(q.subs) > 1 && s != q.only {
			q.subs = slices.DeleteFunc(q.subs, func(other *subscription) bool { return other == s })
			q.stand(s)
		}
		return s
	}
	return nil
}

// joins says whether a consumer may have a message of a group, and writes down what
// that means for the group.
func (q *queue) joins(e *entry, s *subscription) bool {
	switch owner := q.groups[e.group]; {
	case owner == nil || e.sequence == 1:
		q.groups[e.group] = s
		q.owned[s]++
	case owner != s:
		return false
	case e.sequence < 0:
		delete(q.groups, e.group)
		q.owned[s]--
	}
	return true
}
