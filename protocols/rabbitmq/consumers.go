package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// Who gets a queue's messages.

// consume adds a consumer. One that wants a queue for itself gets that of classic
// queues; the others take it, and pass over the wish.
func (p *process) consume(c *command) *amqp.Error {
	p.dropFormer(c)
	alone := c.alone && !p.queue.hasLog()
	if alone && p.queue.settings.singleActive {
		return amqp.Errorf(amqp.AccessRefused, "queue '%s' in vhost '%s' has a single active consumer, and so no exclusive one", p.queue.name, p.queue.vhost.name)
	}
	if len(p.consumers) > 0 && (alone || p.consumers[0].alone) {
		return amqp.Errorf(amqp.AccessRefused, "queue '%s' in vhost '%s' in exclusive use", p.queue.name, p.queue.vhost.name)
	}
	n := &consumer{at: c.from, tag: c.tag, noAck: c.noAck, alone: alone, prefetch: c.prefetch, priority: c.priority}
	if p.queue.isStream() {
		n.next, n.moves = p.begins(c.ids[0], c.ids[1]), uint32(c.ids[2])
	} else {
		n.limit = c.channelLimit()
	}
	if p.queue.isQuorum() && p.queue.settings.singleActive {
		n.priority = 0 // they take over in the order in which they came
	}
	p.queueUp(n)
	if p.queue.settings.singleActive && p.active == nil {
		p.active = n
	}
	return nil
}

// dropFormer ends a consumer that begins anew at the same master: its channel has heard of that one twice,
// and has let go of what it had. A quorum queue's leader ends all consumers when it announces itself.
func (p *process) dropFormer(c *command) {
	i := slices.IndexFunc(p.consumers, func(old *consumer) bool { return old.at == c.from && old.tag == c.tag })
	if i < 0 || p.queue.isQuorum() {
		return
	}
	old := p.consumers[i]
	if p.consumers = slices.Delete(p.consumers, i, i+1); p.active == old {
		p.active = nil
	}
	for _, e := range slices.Clone(p.taken.all()) {
		if e.to == old {
			p.putBack(e, false)
		}
	}
}

// queueUp puts a consumer behind all others of its priority.
func (p *process) queueUp(c *consumer) {
	at := len(p.consumers)
	for p.consumers = append(p.consumers, c); at > 0 && p.consumers[at-1].priority < c.priority; at-- {
		p.consumers[at] = p.consumers[at-1]
	}
	p.consumers[at] = c
}

// cancel ends consumers. What they have stays theirs until their channel closes.
func (p *process) cancel(now int64, which func(*consumer) bool) {
	n := len(p.consumers)
	p.consumers = slices.DeleteFunc(p.consumers, which)
	if len(p.consumers) == n {
		return
	}
	if p.active != nil && !slices.Contains(p.consumers, p.active) {
		if p.active = nil; len(p.consumers) > 0 {
			p.active = p.consumers[0]
		}
	}
	if len(p.consumers) == 0 {
		p.used = now
		if p.queue.autoDelete {
			p.host.unneeded(p)
		}
	}
}

// channelLimit is the limit that a consume or a resume tells; 0: any.
func (c *command) channelLimit() int {
	if len(c.ids) == 0 {
		return 0
	}
	return int(c.ids[0])
}

func (c *consumer) hasRoom() bool {
	return (c.prefetch == 0 || c.unacked < c.prefetch) && (c.limit == 0 || c.unacked < c.limit)
}

// next is whose turn it is; nil: nobody can take a message.
func (p *process) next() (c *consumer, at int) {
	for i, c := range p.consumers {
		if !c.blocked && c.hasRoom() && (p.active == nil || c == p.active) {
			return c, i
		}
	}
	return nil, -1
}

// dispatch delivers as much as consumers take.
func (p *process) dispatch(now int64) {
	if p.queue.isStream() {
		p.read()
		return
	}
	for p.count > 0 && len(p.consumers) > 0 {
		c, at := p.next()
		if c == nil || p.isStalled() {
			return
		}
		e := p.head()
		if e.expires < now { // one that may wait for no time is delivered in the instant in which it came
			p.drop(e, Expired)
			continue
		}
		if !p.say(c.at, p.delivery(e, c.tag, c.noAck)) {
			c.blocked = true
			continue
		}
		if len(p.consumers) > 1 {
			p.consumers = slices.Delete(p.consumers, at, at+1)
			p.queueUp(c)
		}
		p.given(e, c, c.at, c.noAck)
	}
}

// delivery is what a channel is told of a message that it gets.
func (p *process) delivery(e *entry, tag string, noAck bool) notice {
	return notice{kind: deliver, queue: p.queue, tag: tag, id: e.id, msg: e.msg, again: e.again, noAck: noAck, count: e.count, messages: p.count - 1}
}

// given writes down that a message, the head, is with a channel.
func (p *process) given(e *entry, to *consumer, at ref, noAck bool) {
	p.remove(e)
	p.tell(Delivered, e.msg, "", e.again)
	if noAck {
		p.tell(Acknowledged, e.msg, "", false)
		p.host.forgotten(p, e)
		return
	}
	e.count++
	p.turns++
	e.turn = p.turns
	p.host.handed(p, e)
	if e.to, e.holder = to, at; to != nil {
		to.unacked++
	}
	p.taken.add(e)
}

// get delivers one message to who has asked.
func (p *process) get(now int64, c *command) {
	p.used = now
	p.limit(now)
	e := p.head()
	if e == nil || p.isStalled() {
		p.say(c.from, notice{kind: answer})
		return
	}
	n := p.delivery(e, "", c.noAck)
	n.kind = answer
	p.given(e, nil, c.from, c.noAck)
	p.limit(now) // of what was behind it, some may be too old
	n.messages = p.count
	p.say(c.from, n)
}

// consumer is one that was made by basic.consume.
type consumer struct {
	at       ref
	tag      string
	noAck    bool
	alone    bool // no other may consume
	prefetch int  // 0: any
	limit    int  // of its whole channel, which at another node cannot refuse a message in time; 0: any
	unacked  int
	priority int64
	blocked  bool     // its channel wants no more now
	next     uint64   // of a stream: what it reads next
	reads    []uint64 // and what it has not acknowledged
	moves    uint32   // see isBeforeMove
}
