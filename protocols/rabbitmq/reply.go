package rabbitmq

import (
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
)

// Direct reply-to: whoever asks a question consumes from amq.rabbitmq.reply-to, a
// queue that is not there, and names it as the reply-to. The broker makes an address
// of that; what is published to the address goes straight to the channel that asks.

// reply is a channel's consumer of answers; one without a tag is none.
type reply struct {
	tag, address string
}

// isReplyTo says whether a name belongs to the direct reply-to.
func isReplyTo(name string) bool { return strings.HasPrefix(name, replyTo) }

func (ch *channel) consumeReplies(m *amqp.BasicConsume) *amqp.Error {
	switch {
	case !m.NoAck:
		return amqp.Errorf(amqp.PreconditionFailed, "reply consumer cannot acknowledge: %s needs no-ack", replyTo)
	case ch.reply.tag != "":
		return amqp.Errorf(amqp.PreconditionFailed, "reply consumer already set: the channel consumes from %s", replyTo)
	case ch.consumers[m.ConsumerTag] != nil:
		return tagTaken(m.ConsumerTag)
	}
	b := ch.conn.broker
	if ch.reply.tag = m.ConsumerTag; m.ConsumerTag == "" {
		ch.reply.tag = b.madeUp("ctag")
	}
	b.names++
	// The counts begin again after a restart, while persistent questions keep their
	// addresses. The time tells the new ones from those.
	unique := uint64(b.config.Wall(b.now))<<20 + b.names
	ch.reply.address = fmt.Sprintf("%s.%d.%d.%d.%d.%d", replyTo, b.self, ch.conn.id, ch.number, ch.life, unique)
	if !m.NoWait {
		ch.conn.say(ch.number, &amqp.BasicConsumeOk{ConsumerTag: ch.reply.tag})
	}
	return nil
}

// asker finds the channel that an address leads to. Of one at another node nobody
// knows whether it still listens.
func (b *Broker) asker(address string) (at ref, ok bool) {
	words := strings.Split(strings.TrimPrefix(address, replyTo+"."), ".")
	var parts [5]uint64
	if len(words) != len(parts) {
		return ref{}, false
	}
	for i, bits := range [...]int{31, 64, 16, 32, 64} { // fmt.Sscanf would be 5 KB of the download
		n, err := strconv.ParseUint(words[i], 10, bits)
		if err != nil {
			return ref{}, false
		}
		parts[i] = n
	}
	at = ref{int(parts[0]), Conn(parts[1]), uint16(parts[2]), uint32(parts[3])}
	if at.node >= len(b.nodes) {
		return ref{}, false
	}
	if at.node != b.self {
		return at, b.running.has(at.node)
	}
	c := b.conns[at.conn]
	return at, c != nil && c.channels[at.channel] != nil && c.channels[at.channel].reply.address == address
}

// answer sends an answer to who has asked.
func (b *Broker) answer(address string, m *message) (sent bool) {
	at, ok := b.asker(address)
	if ok {
		b.notify(at, &notice{kind: replied, tag: address, msg: m})
	}
	return ok
}

// hearReply takes an answer. Until it is written it takes up memory as messages in
// queues do: there is no queue to leave it in.
func (ch *channel) hearReply(n *notice) {
	if ch.reply.address != n.tag {
		return
	}
	b := ch.conn.broker
	b.used += n.msg.size()
	ch.tag++
	ch.conn.unsent.push(delivery{channel: ch, tag: ch.reply.tag, number: ch.tag, msg: n.msg, reply: true})
	ch.conn.ready()
	for _, kind := range [...]Kind{Delivered, Acknowledged} {
		b.tell(Event{Kind: kind, VirtualHost: ch.conn.vhost.name, Queue: replyTo, Exchange: n.msg.exchange, Key: n.msg.key(), Body: n.msg.Body})
	}
}

// declareReplyTo answers as if an address were a queue, by which whoever answers
// finds out whether anybody listens.
func (ch *channel) declareReplyTo(m *amqp.QueueDeclare) *amqp.Error {
	if _, ok := ch.conn.broker.asker(m.Queue); !ok && m.Queue != replyTo {
		return noQueue(ch.conn.vhost, m.Queue)
	}
	if ch.lastQueue = m.Queue; !m.NoWait {
		ch.conn.say(ch.number, &amqp.QueueDeclareOk{Queue: m.Queue, Consumers: 1})
	}
	return nil
}
