package rabbitmq

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
)

// A stream keeps its messages when they were read. Each consumer reads at its own pace,
// from where it wants to begin, and acknowledges messages to be sent more. What RabbitMQ
// cannot do with streams in AMQP 0-9-1 is refused in its words.
//
// Its members agree on its messages as a quorum queue's do (stream_log.go). Readers get only what is
// decided, so an offset means the same message at every leader. Their channels keep their places.

func (q *queue) isStream() bool { return q.settings.kind == "stream" }

// isBeforeMove says whether a stream's notice is for a reader that has begun anew since, perhaps at the
// same leader. A reader tells queue.moves when it begins, and all that it is sent repeats that number.
func (q *queue) isBeforeMove(moves uint32) bool { return q.isStream() && moves != q.moves }

// cannot refuses what streams do not know.
func (q *queue) cannot(what string) *amqp.Error {
	return amqp.Errorf(amqp.NotImplemented, "%s not supported by stream queues queue '%s' in vhost '%s'", what, q.name, q.vhost.name)
}

const streamOffset = "x-stream-offset"

// Where a consumer begins to read a stream. The first message has the offset 0.
const (
	atNext   uint64 = iota // with what is published from now on
	atFirst                // with the oldest
	atLast                 // with the newest
	atOffset               // with that offset, be it still to come
	atTime                 // with what came then, or later
)

// streamBeginning reads x-stream-offset: one of the above, and the offset or time.
func (ch *channel) streamBeginning(q *queue, m *amqp.BasicConsume) (begin []uint64, err *amqp.Error) {
	switch {
	case ch.prefetch == 0:
		return nil, amqp.Errorf(amqp.PreconditionFailed, "consumer prefetch count is not set for 'queue '%s' in vhost '%s'': say basic.qos first, and not global", q.name, q.vhost.name)
	case m.NoAck:
		return nil, q.cannot("automatic acknowledgement")
	case m.Wanted.Has("x-priority"):
		return nil, q.noConsumerArgument("x-priority")
	}
	b := ch.conn.broker
	switch v := m.Wanted.Get(streamOffset).(type) {
	case nil:
		return []uint64{atNext, 0}, nil
	case amqp.Time:
		micros := (b.config.Wall(b.now)-int64(min(v, maxSeconds))*1000)*1000 + b.now%1000 // ago
		return []uint64{atTime, uint64(max(b.now-micros, 0))}, nil
	case string:
		if at := slices.Index([]string{"next", "first", "last"}, v); at >= 0 {
			return []uint64{uint64(at), 0}, nil
		}
		if micros, ok := interval(v); ok && micros > 0 {
			return []uint64{atTime, uint64(max(b.now-micros, 0))}, nil
		}
		if v != "" && '0' <= v[0] && v[0] <= '9' { // other words end the whole connection
			return nil, amqp.Errorf(amqp.PreconditionFailed, "invalid arg '%s' for queue '%s' in vhost '%s': %q is no interval like 1h; an offset is a number, not a string", streamOffset, q.name, q.vhost.name, v)
		}
	default:
		if n, ok := amqp.Integer(v); ok {
			return []uint64{atOffset, uint64(max(n, 0))}, nil
		}
	}
	return nil, amqp.Errorf(amqp.InternalError, "x-stream-offset is none of first, last and next, and neither an offset, a time nor an interval like 1h")
}

func (q *queue) noConsumerArgument(name string) *amqp.Error {
	return amqp.Errorf(amqp.PreconditionFailed, "invalid arg '%s' for queue '%s' in vhost '%s' of queue type rabbit_%s_queue", name, q.name, q.vhost.name, q.settings.kind)
}

// maxSeconds stands for any longer time, whose microseconds might overflow: about 35,000 years.
const maxSeconds = 1 << 40

// interval reads a time like "7D".
func interval(text string) (micros int64, ok bool) {
	if text == "" {
		return 0, false
	}
	seconds := map[byte]int64{'Y': 365 * 86400, 'M': 30 * 86400, 'D': 86400, 'h': 3600, 'm': 60, 's': 1}[text[len(text)-1]]
	digits := text[:len(text)-1]
	if seconds == 0 || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return 0, false
	}
	n, _ := strconv.ParseInt(digits, 10, 64) // the largest, if it is out of range
	return min(n, maxSeconds/seconds) * seconds * 1_000_000, true
}

// begins is the first message for a new consumer.
func (p *process) begins(how, at uint64) (id uint64) {
	switch how {
	case atFirst:
		return 0
	case atOffset:
		return at + 1
	case atLast:
		return max(p.lastID, 1)
	case atTime:
		for _, e := range p.ready[0].all() {
			if uint64(e.expires) >= at {
				return e.id
			}
		}
		for _, index := range sorted(p.coming()) {
			if e := p.coming()[index].entry; uint64(e.expires) >= at {
				return e.id
			}
		}
	}
	return p.lastID + 1
}

// read delivers to each consumer as much as it takes.
func (p *process) read() {
	for _, c := range p.consumers {
		at, _ := p.ready[0].find(c.next)
		for _, e := range p.ready[0].all()[at:] {
			if c.blocked || len(c.reads) >= c.prefetch {
				break
			}
			if !p.say(c.at, notice{kind: deliver, queue: p.queue, tag: c.tag, id: e.id, msg: e.msg, count: c.moves}) {
				c.blocked = true
				break
			}
			c.next = e.id + 1
			c.reads = append(c.reads, e.id)
			p.tell(Delivered, e.msg, "", false)
		}
	}
}

// haveRead hears what consumers have acknowledged.
func (p *process) haveRead(c *command) {
	for _, id := range c.ids {
		for _, other := range p.consumers {
			if i, found := slices.BinarySearch(other.reads, id); found && other.at == c.from && other.tag == c.tag {
				other.reads = slices.Delete(other.reads, i, i+1)
				break
			}
		}
	}
}

// retain throws the oldest messages away, if they are too old or too many. RabbitMQ looks
// only when a segment of the stream is full.
func (p *process) retain(now int64) {
	if p.segment >= p.queue.settings.segmentBytes {
		p.segment = 0
		p.trim(now, false)
	}
}

// trimMicros is how often streams are trimmed during an alarm, in which no segment would ever fill.
const trimMicros = 200_000

// trim holds a stream to its limits. When memory is short, properties count as well as bodies.
func (p *process) trim(now int64, isShort bool) {
	s := &p.queue.settings
	var last uint64
	for e := p.head(); e != nil; e = p.head() {
		if s.maxBytes >= 0 && (p.bytes > s.maxBytes || isShort && p.bytes+p.headers > s.maxBytes) {
			p.drop(e, TooMany)
		} else if s.ttl >= 0 && e.expires+s.ttl <= now {
			p.drop(e, Expired)
		} else {
			break
		}
		last = e.id
	}
	if last > 0 {
		p.queue.quorum.propose(&entryGone{p.queue.number, last}, nil)
	}
}
