package rabbitmq

import (
	"encoding/binary"

	"grapevine/protocols/amqp"
)

// What channels and queues of different nodes say to one another.

// wireCommand is a command for a queue of another node.
type wireCommand struct {
	Queue, Version uint64 // Version: of the changes that its sender knows
	Op             uint8
	Conn           uint64
	Channel        uint16
	Life           uint32
	IDs            amqp.LongString // 8 bytes each
	Tag            string
	NoAck, Alone   bool
	Prefetch       uint32
	Priority       uint64
}

func (*wireCommand) ID() amqp.ID     { return ownClass | 40 }
func (m *wireCommand) since() uint64 { return m.Version }
func (m *wireCommand) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("version", &m.Version)
	see("op", &m.Op)
	see("conn", &m.Conn)
	see("channel", &m.Channel)
	see("life", &m.Life)
	see("ids", &m.IDs)
	see("tag", &m.Tag)
	see("no-ack", &m.NoAck)
	see("alone", &m.Alone)
	see("prefetch", &m.Prefetch)
	see("priority", &m.Priority)
}

// wirePublish is a message for a queue of another node.
type wirePublish struct {
	Queue, Version  uint64
	Conn            uint64
	Channel         uint16
	Life            uint32
	Seq             uint64
	Exchange, First string
	Keys            amqp.Table
	Origin          origin // zero: it comes from no outbox, and the record ends here
	Again           bool
}

func (m *wirePublish) ID() amqp.ID {
	if m.Origin.posted() {
		return ownClass | 46
	}
	return ownClass | 41
}
func (*wirePublish) CarriesMessage() {}
func (m *wirePublish) since() uint64 { return m.Version }
func (m *wirePublish) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("version", &m.Version)
	see("conn", &m.Conn)
	see("channel", &m.Channel)
	see("life", &m.Life)
	see("seq", &m.Seq)
	see("exchange", &m.Exchange)
	see("key", &m.First)
	see("keys", &m.Keys)
	if m.Origin.posted() {
		m.Origin.arguments(see)
		see("again", &m.Again)
	}
}

// wireNotice is a notice for a channel of another node.
type wireNotice struct {
	Kind                uint8
	Conn                uint64
	Channel             uint16
	Life                uint32
	Queue, Seq, Entry   uint64
	Tag                 string
	Again, NoAck        bool
	Count               uint32
	Messages, Consumers uint32
	Code                uint16
	Text                string
	Exchange, First     string
}

func (*wireNotice) ID() amqp.ID { return ownClass | 42 }
func (m *wireNotice) Arguments(see func(string, any)) {
	see("kind", &m.Kind)
	see("conn", &m.Conn)
	see("channel", &m.Channel)
	see("life", &m.Life)
	see("queue", &m.Queue)
	see("seq", &m.Seq)
	see("entry", &m.Entry)
	see("tag", &m.Tag)
	see("again", &m.Again)
	see("no-ack", &m.NoAck)
	see("count", &m.Count)
	see("messages", &m.Messages)
	see("consumers", &m.Consumers)
	see("code", &m.Code)
	see("text", &m.Text)
	see("exchange", &m.Exchange)
	see("key", &m.First)
}

// wireAnswer is one with a message, for who has asked.
type wireAnswer struct{ wireNotice }

func (*wireAnswer) ID() amqp.ID     { return ownClass | 44 }
func (*wireAnswer) CarriesMessage() {}

// wireDeliver is a message for a consumer at another node.
type wireDeliver struct {
	Conn            uint64
	Channel         uint16
	Life            uint32
	Queue, Entry    uint64
	Tag             string
	Again, NoAck    bool
	Count           uint32
	Exchange, First string
}

func (*wireDeliver) ID() amqp.ID     { return ownClass | 43 }
func (*wireDeliver) CarriesMessage() {}
func (m *wireDeliver) Arguments(see func(string, any)) {
	see("conn", &m.Conn)
	see("channel", &m.Channel)
	see("life", &m.Life)
	see("queue", &m.Queue)
	see("entry", &m.Entry)
	see("tag", &m.Tag)
	see("again", &m.Again)
	see("no-ack", &m.NoAck)
	see("count", &m.Count)
	see("exchange", &m.Exchange)
	see("key", &m.First)
}

// wireConfirmed says that a queue has messages which a channel has sent it: Count of
// them, from Seq on.
type wireConfirmed struct {
	Conn       uint64
	Channel    uint16
	Life       uint32
	Queue, Seq uint64
	Count      uint32
}

func (*wireConfirmed) ID() amqp.ID { return ownClass | 45 }
func (m *wireConfirmed) Arguments(see func(string, any)) {
	see("conn", &m.Conn)
	see("channel", &m.Channel)
	see("life", &m.Life)
	see("queue", &m.Queue)
	see("seq", &m.Seq)
	see("count", &m.Count)
}

func packIDs(ids []uint64) amqp.LongString {
	b := make([]byte, 0, 8*len(ids))
	for _, id := range ids {
		b = binary.BigEndian.AppendUint64(b, id)
	}
	return amqp.LongString(b)
}

func unpackIDs(s amqp.LongString) []uint64 {
	b, ids := []byte(s), make([]uint64, len(s)/8)
	for i := range ids {
		ids[i] = binary.BigEndian.Uint64(b[8*i:])
	}
	return ids
}

// furtherKeys writes the keys of a message beyond the first as a table without names.
func furtherKeys(m *message) (t amqp.Table) {
	for _, key := range m.keys[1:] {
		t = append(t, amqp.Entry{Value: key})
	}
	return t
}

func (m *message) addKeys(t amqp.Table) {
	for _, e := range t {
		key, _ := e.Value.(string)
		m.keys = append(m.keys, key)
	}
}

// passOn sends a command to the node that has the queue.
func (l *link) passOn(q *queue, c *command) {
	if c.op == acknowledge {
		l.gatherAcks(q, c)
		return
	}
	if c.msg != nil {
		l.publish = wirePublish{Queue: q.number, Version: l.version(), Conn: uint64(c.from.conn), Channel: c.from.channel, Life: c.from.life, Seq: c.seq,
			Exchange: c.msg.exchange, First: c.msg.key(), Keys: furtherKeys(c.msg), Origin: c.origin, Again: c.again}
		l.sayMessage(&l.publish, &c.msg.Message)
		return
	}
	l.say(&wireCommand{Queue: q.number, Version: l.version(), Op: uint8(c.op), Conn: uint64(c.from.conn), Channel: c.from.channel, Life: c.from.life, IDs: packIDs(c.ids), Tag: c.tag,
		NoAck: c.noAck, Alone: c.alone, Prefetch: uint32(c.prefetch), Priority: uint64(c.priority)})
}

// obey gives a command of another node's channel to its queue.
func (b *Broker) obey(now int64, l *link, queue, version uint64, c command) {
	if q := b.led(queue); q != nil && q.process.leading && (b.running.has(l.node) && !q.comesAgain(&c, version) || q.quorum != nil && q.quorum.told.has(l.node)) {
		b.carryOut(now, q, &c)
	} else if q := b.queues[queue]; q != nil && q.quorum != nil && q.quorum.isKnownOnlyApart(l.node) {
		b.carryOut(now, q, &c)
	} else if q != nil && q.quorum != nil && !b.running.has(l.node) {
		q.quorum.ignored |= only(l.node)
	} else if q != nil && !q.hasLog() && b.running.has(l.node) && c.isRequest() {
		q.missed.add(request{c.from, c.tag, c.seq})
	}
}

func (m *wireCommand) command(from int) command {
	return command{op: op(m.Op), from: ref{from, Conn(m.Conn), m.Channel, m.Life}, ids: unpackIDs(m.IDs), tag: m.Tag, noAck: m.NoAck, alone: m.Alone,
		prefetch: int(m.Prefetch), priority: int64(m.Priority)}
}

func (m *wirePublish) command(from int, content *amqp.Message) command {
	msg, _ := readMessage(content, m.Exchange, m.First)
	msg.addKeys(m.Keys)
	return command{op: publish, from: ref{from, Conn(m.Conn), m.Channel, m.Life}, seq: m.Seq, msg: msg, origin: m.Origin, again: m.Again}
}

// tellChannel sends a notice to a channel's node.
func (l *link) tellChannel(to ref, n *notice) {
	switch n.kind {
	case confirmed:
		l.gatherConfirm(to, n)
		return
	case deliver:
		l.deliver = wireDeliver{uint64(to.conn), to.channel, to.life, n.queue.number, n.id, n.tag, n.again, n.noAck, n.count, n.msg.exchange, n.msg.key()}
		l.sayMessage(&l.deliver, &n.msg.Message)
		return
	}
	w := wireNotice{Kind: uint8(n.kind), Conn: uint64(to.conn), Channel: to.channel, Life: to.life, Seq: n.seq, Entry: n.id, Tag: n.tag, Again: n.again, NoAck: n.noAck,
		Count: n.count, Messages: uint32(n.messages), Consumers: uint32(n.consumers)}
	if n.queue != nil {
		w.Queue = n.queue.number
	}
	if n.err != nil {
		w.Code, w.Text = uint16(n.err.Code), n.err.Text
	}
	if n.msg == nil {
		l.say(&w)
		return
	}
	w.Exchange, w.First = n.msg.exchange, n.msg.key()
	l.sayMessage(&wireAnswer{w}, &n.msg.Message)
}

func (b *Broker) hearNotice(m *wireNotice, msg *amqp.Message) {
	n := notice{kind: noticeKind(m.Kind), queue: b.queues[m.Queue], seq: m.Seq, id: m.Entry, tag: m.Tag, again: m.Again, noAck: m.NoAck, count: m.Count,
		messages: int(m.Messages), consumers: int(m.Consumers)}
	if n.kind == answer && n.queue != nil && n.queue.isBeforeMove(n.count) {
		return
	}
	if m.Code != 0 {
		n.err = &amqp.Error{Code: amqp.Code(m.Code), Text: m.Text}
	}
	if msg != nil {
		n.msg, _ = readMessage(msg, m.Exchange, m.First)
	}
	if to := (ref{b.self, Conn(m.Conn), m.Channel, m.Life}); n.kind == reminded {
		b.repeat(to, &n)
	} else {
		b.notify(to, &n)
	}
}

func (b *Broker) hearDelivery(l *link, m *wireDeliver, content *amqp.Message) {
	q := b.queues[m.Queue]
	if q == nil {
		return // it was deleted meanwhile, and its consumers were cancelled
	}
	if q.leader != l.node && !q.hasLog() && !m.NoAck || q.isBeforeMove(m.Count) {
		return // it is a former master's: the next one delivers it, perhaps under another number
	}
	msg, _ := readMessage(content, m.Exchange, m.First)
	n := notice{kind: deliver, queue: q, id: m.Entry, tag: m.Tag, msg: msg, again: m.Again, noAck: m.NoAck, count: m.Count}
	if ch := b.channelOf(ref{b.self, Conn(m.Conn), m.Channel, m.Life}); ch != nil {
		ch.deliverFrom(n)
	}
}

func (b *Broker) hearConfirmed(m *wireConfirmed) {
	for i := range uint64(m.Count) {
		b.notice = notice{kind: confirmed, queue: b.queues[m.Queue], seq: m.Seq + i}
		b.notify(ref{b.self, Conn(m.Conn), m.Channel, m.Life}, &b.notice)
	}
}

// gathered is what is said of several messages at once: it waits until something else
// is said to the same node, or until what goes on is done.
type gathered struct {
	queue *queue // nil: there is nothing
	of    ref
	ids   []uint64 // acknowledgements to the queue
	tag   string   // their consumer, if the queue is a stream
	seq   uint64   // confirms to a channel: count, from seq on
	count uint32
}

func (l *link) gatherAcks(q *queue, c *command) {
	if g := &l.gathered; g.queue != q || g.of != c.from || g.tag != c.tag || g.count > 0 {
		l.sayGathered()
		g.queue, g.of, g.tag = q, c.from, c.tag
	}
	l.gathered.ids = append(l.gathered.ids, c.ids...)
	l.broker.gathers = true
}

func (l *link) gatherConfirm(to ref, n *notice) {
	if g := &l.gathered; g.queue != n.queue || g.of != to || g.seq+uint64(g.count) != n.seq || len(g.ids) > 0 {
		l.sayGathered()
		g.queue, g.of, g.seq = n.queue, to, n.seq
	}
	l.gathered.count++
	l.broker.gathers = true
}

func (l *link) sayGathered() {
	g := l.gathered
	if g.queue == nil {
		return
	}
	l.gathered = gathered{ids: g.ids[:0]}
	if g.count > 0 {
		l.say(&wireConfirmed{uint64(g.of.conn), g.of.channel, g.of.life, g.queue.number, g.seq, g.count})
	} else {
		l.say(&wireCommand{Queue: g.queue.number, Version: l.version(), Op: uint8(acknowledge), Conn: uint64(g.of.conn), Channel: g.of.channel, Life: g.of.life, IDs: packIDs(g.ids), Tag: g.tag})
	}
}

// sayGathered tells all nodes what has gathered for them.
func (b *Broker) sayGathered() {
	b.gathers = false
	for i := range b.nodes {
		if l := b.nodes[i].link; l != nil {
			l.sayGathered()
		}
	}
}
