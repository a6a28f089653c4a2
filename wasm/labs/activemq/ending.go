package activemq

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// over says that the story is told: all messages are sent, the broker holds none
// that somebody could take, and nobody works.
func (w *world) over() bool {
	last := max(w.Changed, messages.LastAction(w.net))
	last = max(last, w.plan.late*sim.Time(max(w.plan.consumers, w.plan.subscribers)-1))
	if w.net.Now() < last+messages.Quiet || w.stuck > 0 {
		return false
	}
	for i := range w.plan.producers {
		if w.net.Up(w.first+sim.NodeID(i)) && (w.Made[i] < w.plan.messages || w.Waiting[i] > 0 || len(w.producers.Member(i).ordered) > 0) {
			return false
		}
	}
	if s := w.servers.Member(0); w.net.Up(w.broker()) && s != nil && s.broker != nil {
		for _, q := range s.broker.Queues() {
			if q.Consumers > 0 && q.Waiting+q.Given > 0 {
				return false
			}
		}
	}
	busy := false
	w.readers(func(node sim.NodeID, c *consumer) { busy = busy || w.net.Up(node) && len(c.jobs)+len(c.inbox) > 0 })
	return !busy && !w.awaitsReader() && !w.underWay() && !w.arriving()
}

// arriving says whether a slow packet will yet bring the broker or a reader a message, an answer,
// or a frame that decides what becomes of one.
func (w *world) arriving() bool {
	beat := w.plan.heartbeat / sim.Millisecond * sim.Millisecond // as STOMP has it
	for node := w.broker(); node < w.consumerID(w.plan.consumers+w.plan.subscribers); node++ {
		if w.Expects(w.net, node, 2*beat, "COMMIT\n", "NACK\n") {
			return true
		}
	}
	return false
}

// underWay says whether messages can still move: the broker has some for a reader that it
// reaches, be it to deliver them again, or a stream has something to deliver while some are
// unread or an answer has not arrived.
func (w *world) underWay() (some bool) {
	s := w.servers.Member(0)
	if s == nil || s.broker == nil {
		return false
	}
	w.readers(func(node sim.NodeID, c *consumer) {
		if some || !lab.Reaches(w.net, node, w.broker()) {
			return
		}
		hosts, held := w.consumers, s.broker.Queue(queueName)
		if c.topic {
			hosts, held = w.subscribers, s.broker.Subscriber(subscriberName(c.member), durableName)
		}
		some = len(held) > 0 || messages.UnderWay(w.net, node, hosts.Host(c.member)) && (w.Unread > 0 || w.awaitsAnswer(c))
	})
	if some || w.Unread == 0 {
		return some
	}
	for i := range w.plan.producers {
		some = some || messages.UnderWay(w.net, w.first+sim.NodeID(i), w.producers.Host(i))
	}
	return some || messages.UnderWay(w.net, w.broker(), w.servers.Host(0))
}

// awaitsAnswer says whether a consumer has sent an answer on its connection that the broker has not queued.
func (w *world) awaitsAnswer(c *consumer) bool {
	return c.Machine != nil && w.count(func(b *became) bool { return b.answerBy == c.Machine }) > 0
}

// awaitsReader says that messages are left, and that a reader has yet to find its way to
// the broker that has come back: TCP tries ever more seldom.
func (w *world) awaitsReader() bool {
	s := w.servers.Member(0)
	if s == nil || s.born == 0 || !w.net.Up(w.broker()) || len(w.net.Rules()) > 0 {
		return false
	}
	away := false
	w.readers(func(node sim.NodeID, c *consumer) {
		away = away || w.net.Up(node) && !w.net.Paused(node) && c.since < s.born
	})
	return away && len(w.holds(s.broker)) > 0 && len(w.lost()) > 0
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	return sim.Time(p.messages*p.producers)*p.perMessage() + p.late*sim.Time(max(p.consumers, p.subscribers)) + 30*sim.Second
}

// perMessage is the time to send one message and work on it.
func (p *plan) perMessage() sim.Time {
	return p.every + p.work + 2*(p.link.Delay+p.link.Jitter) + 10*sim.Millisecond
}

// slack is what a run may need beyond its length: to miss slow heart-beats, and for
// messages that take several round trips.
func slack(v lab.Values) sim.Time {
	count := sim.Time(v.Int("producers") * v.Int("messages"))
	return max(0, 3*v.Time("heartbeat")-30*sim.Second) + count*carrying(lab.Physics(v), v.Int("size"))
}

// carrying is the time for the further round trips of a large message.
func carrying(link sim.Link, size int) sim.Time {
	return sim.Time(size/(16<<10)) * 2 * (link.Delay + link.Jitter)
}

// threadSlack is what a run may need beyond its slack where threads, which work up to half as long
// again, get one message at a time. The length allows for a little of it.
func threadSlack(v lab.Values) sim.Time {
	if v.Int("workers") == 1 || v.Int("prefetch") > 1 || v.Choice("ack") == "auto" {
		return 0
	}
	count := sim.Time(v.Int("producers") * v.Int("messages"))
	return max(0, count*(v.Time("work")/2-v.Time("every"))-20*sim.Second)
}
