package rabbitmq

import "slices"

// late are messages for a channel's consumers that quorum queues, or queues of other nodes, had
// sent before they heard that the channel wants none for now.
type late struct {
	notices line[notice]
	paused  []*queue // which have heard it
}

// deliverFrom takes a message of such a queue, in its turn.
func (ch *channel) deliverFrom(n notice) {
	if ch.late.notices.len() == 0 && ch.deliver(&n) {
		return
	}
	ch.late.notices.push(n)
	if !slices.Contains(ch.late.paused, n.queue) {
		ch.late.paused = append(ch.late.paused, n.queue)
		ch.send(ch.conn.broker.now, n.queue, &command{op: pause})
	}
}

// catchUp delivers the late messages, as far as there is room. It returns false if
// something is left.
func (ch *channel) catchUp() bool {
	for l := &ch.late.notices; l.len() > 0; l.drop(1) {
		if !ch.deliver(&l.all()[0]) {
			return false
		}
	}
	ch.late.paused = ch.late.paused[:0]
	return true
}

// takeLate delivers the late messages of one consumer.
func (ch *channel) takeLate(tag string) {
	ch.late.keep(func(n *notice) bool {
		if n.tag == tag {
			ch.hand(n)
		}
		return n.tag != tag
	})
}

// lose forgets what a queue's next master delivers again.
func (l *late) lose(q *queue) {
	l.keep(func(n *notice) bool { return n.queue != q || n.noAck })
	l.paused = slices.DeleteFunc(l.paused, func(other *queue) bool { return other == q })
}

func (l *late) keep(which func(*notice) bool) {
	all, left := l.notices.all(), 0
	for i := range all {
		if n := all[i]; which(&n) {
			all[left] = n
			left++
		}
	}
	l.notices.cut(left, len(all))
}
