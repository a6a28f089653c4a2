package rabbitmq

import (
	"cmp"
	"math"
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
	"grapevine/protocols/rabbitmq/raft"
)

// Quorum queues and streams: their members agree by Raft on what the queue has. The log holds
// records as the journal and the mirrors of other queues get them, and a member does
// with them what a restart does with the journal. The leader has the process that
// channels speak to; a message is in the queue, and is confirmed, when a majority
// has it.
//
// Left out: when another member takes over, consumers get again what they had. RabbitMQ's
// consumers on other nodes are told of the new leader, and go on with it.

// quorum is one member.
type quorum struct {
	queue   *queue
	broker  *Broker
	node    *raft.Node
	leads   bool               // the process is that of the queue
	unread  bool               // it has begun with a log, of which it has yet to hear what is decided
	arrives map[uint64]arrival // what is not decided yet, by its place in the log
	bytes   int64              // of the log
	applied int64              // bytes of the entries that were decided since the snapshot
	dirty   bool               // among Broker.proposed
	told    nodeSet            // the nodes that are apart, and have heard that it leads
	ignored nodeSet            // the nodes whose commands it has dropped, as they did not run with this one
	known   uint64             // the version of what is declared from which on channels know that it leads
	proof   uint64             // the entry after which they hear it
	stalled uint64             // the entry after which it delivers again; 0: it does
	unheard Event              // takes the events of a member that does not lead, which nobody polls

	handovers line[handover] // see handover.go
}

// arrival is a message on its way into the queue.
type arrival struct {
	entry *entry
	from  ref
	seq   uint64
}

// queueLed says which member leads a quorum queue now.
type queueLed struct {
	Queue uint64
	Node  uint8
}

func (*queueLed) ID() amqp.ID { return ownClass | 9 }
func (m *queueLed) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("node", &m.Node)
}
func (m *queueLed) durable(*Broker) bool { return true }
func (m *queueLed) apply(b *Broker, now int64) {
	q := b.queues[m.Queue]
	if q == nil {
		return
	}
	here := q.quorum
	leads := here != nil && here.leads
	if leads && int(m.Node) == b.self {
		here.known, here.ignored = b.version, here.ignored&^b.running
		q.process.leaveAll(now, func(r ref) bool { return b.running.has(r.node) }) // it may be told twice
	}
	b.ledBy(now, q, int(m.Node), nil)
	if here != nil && here.isPassedOver() {
		here.prove()
	}
}

// isPassedOver says whether channels have turned to another member since they heard that this one
// leads. Either it is deposed and does not know yet, or a former leader's word was long on its way.
func (m *quorum) isPassedOver() bool {
	return m.leads && m.known != math.MaxUint64 && m.queue.leader != m.broker.self
}

// prove finds out whether a majority still follows. If so, all who do not know it hear who leads.
func (m *quorum) prove() { m.proof = m.proposeBytes(nil) }

// announce has the channels of all nodes that run with this one turn to it.
func (m *quorum) announce(now int64) {
	m.known = math.MaxUint64
	m.broker.change(now, &queueLed{m.queue.number, uint8(m.broker.self)}, nil)
}

// comesAgain says whether a command to a quorum queue's leader is from before its channel knew of
// that one. The channel begins anew when it does, and must not have anything twice then, nor out of order.
func (q *queue) comesAgain(c *command, version uint64) bool {
	return q.quorum != nil && (c.op != publish || c.origin.posted()) && version < q.quorum.known
}

// ledBy has channels turn to a quorum queue's new leader; across is the link to one that is apart.
func (b *Broker) ledBy(now int64, q *queue, leader int, across *link) {
	members := q.quorumMembers()
	if !slices.Contains(members, leader) {
		return
	}
	q.leader, q.across = leader, across
	q.mirrors = slices.DeleteFunc(members, func(node int) bool { return node == q.leader })
	q.synced = only(q.leader)
	b.tell(Event{Kind: Promoted, Queue: q.name, Node: q.leader})
	b.turnChannels(now, q)
}

// turnChannels has all that waits for a queue's leader sent again.
func (b *Broker) turnChannels(now int64, q *queue) {
	if q.unled {
		b.sendOutbox(now, q)
		b.firstLed(q)
	} else {
		b.moved(now, q, false)
	}
}

// holdUntilLed keeps a command for a new quorum queue until that has a leader. Its
// connection is not read from meanwhile.
func (ch *channel) holdUntilLed(q *queue, c command) {
	b := ch.conn.broker
	ch.conn.waiting++
	q.held = append(q.held, func() {
		ch.conn.waiting--
		ch.conn.ready()
		if b.queues[q.number] == q && (c.op == publish || b.channelOf(c.from) != nil) {
			b.send(b.now, q, &c)
		}
	})
}

// firstLed ends the wait for a quorum queue's first leader: it has one, or is no more.
func (b *Broker) firstLed(q *queue) {
	held := q.held
	q.unled, q.held = false, nil
	for _, goOn := range held {
		goOn()
	}
}

// joinQuorum makes this node's member of a quorum queue.
func (b *Broker) joinQuorum(now int64, q *queue) {
	members := q.quorumMembers()
	if q.quorum != nil || q.isDisbanded() || !slices.Contains(members, b.self) || b.standing == waking || b.standing == stopped {
		return
	}
	if q.kept == nil {
		q.kept = &raft.Saved{Vote: -1}
	}
	m := &quorum{queue: q, broker: b, unread: len(q.kept.Log) > 0, arrives: map[uint64]arrival{}}
	q.quorum = m
	at, _ := slices.BinarySearchFunc(b.joined, q, func(a, b *queue) int { return cmp.Compare(a.number, b.number) })
	b.joined = slices.Insert(slices.Clip(b.joined), at, q) // a copy: eachQuorum may be under way
	delay := b.config.DelayMicros
	if q.isStream() {
		delay = max(delay, b.streamDelay)
	}
	m.node = raft.NewApart(now, b.self, members, *q.kept, delay)
	if b.isStrict(q.settings.kind) {
		m.node.ResendOnce()
	}
	q.kept = nil
	for _, node := range members {
		if l := b.linkTo(node); l != nil {
			m.node.Reached(now, node)
			l.say(&quorumHere{q.number})
		}
	}
	m.follow(now)
	m.claim(now)
	m.settle(now)
}

// leave ends the member with its node: it counts for no majority, and another one is to lead.
func (m *quorum) leave(now int64) {
	q := m.queue
	m.follow(now)
	q.quorum, q.kept = nil, &m.node.Saved
	for _, node := range q.quorumMembers() {
		if l := m.broker.linkTo(node); l != nil {
			l.say(&quorumGone{q.number})
		}
	}
}

// eachQuorum visits this node's members.
func (b *Broker) eachQuorum(visit func(*quorum)) {
	for _, q := range b.joined {
		if q.quorum != nil && b.queues[q.number] == q {
			visit(q.quorum)
		}
	}
}

// settle does what follows from what the member has heard.
func (m *quorum) settle(now int64) {
	b, from, whole := m.broker, uint64(math.MaxUint64), false
	for e, ok := m.node.Poll(); ok; e, ok = m.node.Poll() {
		switch e.Kind {
		case raft.Send:
			m.send(e.To, e.Message)
		case raft.Store:
			from = min(from, e.Index)
		case raft.Restore:
			m.restore(now, e.Data)
			whole, m.unread, m.applied = true, false, 0
		case raft.Decided:
			m.unread = false
			m.applied += int64(len(e.Data))
			m.decided(now, &e)
		case raft.Changed:
			if m.leads {
				m.follow(now)
			}
		}
	}
	if whole && b.disk != nil {
		b.keepQuorum(now, m.queue)
	}
	if from != math.MaxUint64 {
		m.save(now, from)
	}
	m.compact(now)
	m.handOver()
	b.soon(m.node.Deadline())
}

// follow begins anew with what was decided: what the leader did beyond that may
// never have happened.
func (m *quorum) follow(now int64) {
	q, b := m.queue, m.broker
	for _, e := range q.process.entries() {
		b.release(e)
		delete(b.arriving, e.letter)
	}
	m.dropUndecided()
	m.leads, m.told, m.proof, m.stalled = false, 0, 0, 0
	m.handovers = line[handover]{}
	b.processes = slices.DeleteFunc(b.processes, func(p *process) bool { return p.queue == q })
	m.replayDecided(now)
}

// dropUndecided forgets the messages that are on their way between the members.
func (m *quorum) dropUndecided() {
	for _, index := range sorted(m.arrives) {
		m.broker.release(m.arrives[index].entry)
	}
	clear(m.arrives)
}

// replayDecided gives the queue a new process, with what the log has come to as far as it is decided.
func (m *quorum) replayDecided(now int64) {
	m.queue.process = newProcess(now, m.queue, m)
	s := &m.node.Saved
	if s.Snapshot != nil {
		m.restore(now, s.Snapshot)
	}
	for i, e := range s.Log {
		if s.Index+uint64(i) < m.node.Decided() {
			m.replayEntry(now, s.Index+1+uint64(i), e.Data)
		}
	}
}

// decided takes the next entry of the log.
func (m *quorum) decided(now int64, e *raft.Event) {
	if e.Data == nil {
		if m.node.Role() == raft.Leader && e.Term == m.node.Term && !m.leads {
			m.lead(now) // all that was before is here now
		}
		if m.leads && e.Index >= m.proof {
			m.tellApart()
			if m.isPassedOver() {
				m.announce(now)
			}
		}
		if e.Index == m.stalled {
			m.stalled = 0
			m.queue.process.dispatch(now)
		}
		return
	}
	b := m.broker
	a, isNew := m.arrives[e.Index]
	switch {
	case isNew:
		delete(m.arrives, e.Index)
		p := m.queue.process
		if m.queue.isStream() {
			m.anchor(a.entry, e.Index, e.Data)
		} else if a.entry.msg.ttl == 0 || p.queue.settings.ttl == 0 {
			a.entry.expires = now // it may not wait, and has only now come
		}
		a.entry.undecided = false
		p.enter(a.entry)
		if a.seq != 0 {
			m.notify(a.from, &notice{kind: confirmed, queue: m.queue, seq: a.seq})
		}
		p.dispatch(now)
		p.limit(now)
		b.soon(p.deadline())
	case !m.leads:
		m.replayEntry(now, e.Index, e.Data)
	}
}

// lead makes the member's process that of the queue. What others had comes back, and
// dead letters that have not arrived are sent again.
func (m *quorum) lead(now int64) {
	m.leads = true
	p := m.queue.process
	p.leading, p.used = true, now
	m.broker.processes = append(m.broker.processes, p)
	p.leaveAll(now, func(ref) bool { return true })
	p.sendAgain(machine.Never)
	m.soon(p.deadline())
	m.announce(now)
}

// The process's host: what happens to entries goes into the log.

func (m *quorum) notify(to ref, n *notice) bool {
	return !m.leads || m.holdsBack(to, n) || m.broker.notify(to, n)
}

func (m *quorum) propose(record amqp.Method, msg *amqp.Message) (index uint64) {
	e := &m.broker.journal.encoder
	var b []byte
	if msg == nil {
		b = e.AppendMethod(make([]byte, 0, recordBytes), 0, record)
	} else {
		b = e.AppendMessage(make([]byte, 0, 2*recordBytes+len(msg.Properties)+len(msg.Body)), 0, record, msg, 0)
	}
	return m.proposeBytes(b)
}

func (m *quorum) proposeBytes(b []byte) (index uint64) {
	index, _ = m.node.Propose(b)
	if !m.dirty {
		m.dirty = true
		m.broker.proposed.push(m)
	}
	return index
}

func (m *quorum) stored(p *process, e *entry, from ref, seq uint64) (now bool) {
	r := stored(m.queue, e)
	if index := m.propose(&r, &e.msg.Message); index != 0 {
		m.broker.used += e.msg.size()
		m.arrives[index], e.undecided = arrival{e, from, seq}, true
	}
	return false
}

func (m *quorum) storedBefore(p *process, e *entry, from ref, seq uint64) {
	if !e.undecided { // otherwise it is confirmed when it is decided
		m.notify(from, &notice{kind: confirmed, queue: m.queue, seq: seq})
	}
}

func (m *quorum) handed(p *process, e *entry) { m.moved(e, e.id, true) }

func (m *quorum) returned(p *process, e *entry, was uint64) { m.moved(e, was, false) }

func (m *quorum) moved(e *entry, was uint64, taken bool) {
	r := m.placed(e)
	r.Was, r.Taken = was, taken
	m.propose(&r, nil)
}

func (m *quorum) forgotten(p *process, e *entry) {
	if !m.queue.isStream() { // see trim
		m.propose(&entryGone{m.queue.number, e.id}, nil)
	}
	p.received.strip(e)
	m.broker.release(e)
}

func (m *quorum) deadLetter(p *process, e *entry, reason Reason, stays bool) {
	if !m.leads {
		return
	}
	if stays {
		m.moved(e, e.id, false)
	}
	m.broker.deadLetter(p, e, reason, stays)
}

func (m *quorum) unneeded(p *process) {
	if m.leads {
		m.broker.unneeded(p)
	}
}

func (m *quorum) size() int { return m.broker.size() }

func (m *quorum) news(kind Kind) *Event {
	if m.leads {
		return m.broker.news(kind)
	}
	return &m.unheard
}

func (m *quorum) soon(at int64) {
	if m.leads {
		m.broker.soon(at)
	}
}
