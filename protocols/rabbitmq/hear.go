package rabbitmq

import "grapevine/protocols/amqp"

// Every record from another node comes in here, and goes on to the file of its subject.

// hear takes what another node says.
func (b *Broker) hear(now int64, l *link, m amqp.Method, msg *amqp.Message) {
	switch m := m.(type) {
	case *hello:
		b.heard(now, l, m)
		return
	case *alarm:
		l.hearAlarm(m.On)
		return
	case *queuesNumbered:
		b.noteNumbers(m)
		return
	}
	if l.node < 0 || !l.greeted {
		l.end(now)
		return
	}
	l.used = true
	if _, joins := m.(*join); !joins || l.joined || b.senior != b.self { // or what waits is for its former life
		l.sendUnsent()
	}
	if c, ok := m.(counting); ok && (c.since() > b.version || b.standing == joining || b.mayInherit(m)) { // what it knows while it joins is of its former life
		l.again[m.ID().Method()] = nil
		b.early = append(b.early, early{l.node, m, msg})
		return
	}
	switch m := m.(type) {
	case *join:
		b.admit(now, l, !b.waitsForDisk())
	case *teaching:
		b.obeyChanges(now, l, true)
		if l.deposed = b.safeHandover && b.hasLeft(l.node); !b.isOutdated(l, m.Version) {
			b.learn(now, l, m)
		}
	case *taught:
		b.learned(now, l)
	case *propose:
		if c, _ := amqp.DecodeMethod(m.Change, records).(change); c != nil && b.standing == running && b.senior == b.self {
			b.order(now, l.node, m.Token, c)
		}
	case *apply:
		l.changes = append(l.changes, *m)
		b.obeyChanges(now, l, false)
	case *applied:
		if o := b.orders[m.Version]; o != nil {
			o.waits &^= only(l.node)
			b.checkOrder(now, m.Version)
		}
	case *agreed:
		b.agreed(m.Token)
	case *declined:
		if _, waits := b.proposals[m.Token]; waits && b.senior != l.node {
			b.proposeTo(now, m.Token)
		}
	case change: // of a briefing, or by makeApart
		if b.briefing != nil && b.briefing.from == l {
			b.briefing.changes = append(b.briefing.changes, m)
		} else if made, ok := m.(*queueMade); ok && made.Number == 0 && b.standing == running {
			b.change(now, made, nil)
		}
	case *clients:
		b.nodes[l.node].says.Clients = m.Count
	case *side:
		b.compare(now, l, m)
	case *giveUp:
		if b.standing == running {
			if b.running.has(l.node) {
				b.restart()
			} else {
				b.surrender()
			}
		}
	case *wirePublish:
		b.obey(now, l, m.Queue, m.Version, m.command(l.node, msg))
	case *wireCommand:
		b.obey(now, l, m.Queue, m.Version, m.command(l.node))
	case *wireDeliver:
		b.hearDelivery(l, m, msg)
	case *wireConfirmed:
		b.hearConfirmed(m)
	case *wireAnswer:
		b.hearNotice(&m.wireNotice, msg)
	case *wireNotice:
		b.hearNotice(m, nil)
	case *quorumLeads:
		b.hearLeads(now, l, m)
	case *quorumList:
		b.hearList(now, l, m)
	case *quorumHere, *quorumGone, *quorumSaid:
		b.hearQuorum(now, l, m)
	default:
		b.hearMirrored(now, l, m, msg)
	}
}

// early is what came before a change that it counts on, which comes by another node.
type early struct {
	from int
	m    amqp.Method
	msg  *amqp.Message
}

// counting is a method that counts on changes up to a version.
type counting interface{ since() uint64 }

// mayInherit says whether a method is for a master that may be here by changes which this node has missed.
func (b *Broker) mayInherit(m amqp.Method) bool {
	if !b.skipped {
		return false
	}
	var q *queue
	switch m := m.(type) {
	case *follow:
		q = b.queues[m.Queue]
	case *wirePublish:
		q = b.queues[m.Queue]
	case *wireCommand:
		q = b.queues[m.Queue]
	default:
		return false
	}
	return q == nil || !q.hasLog() && q.leader != b.self
}

// inherit takes what mayInherit has held back, once this node knows what the senior one does.
func (b *Broker) inherit(now int64) {
	if b.skipped {
		b.skipped = false
		b.hearEarly(now)
	}
}

func (b *Broker) hearEarly(now int64) {
	waiting := b.early
	b.early = nil
	for _, e := range waiting {
		if l := b.linkTo(e.from); l != nil && !b.isOvertaken(e.m) {
			b.hear(now, l, e.m, e.msg)
		}
	}
}
