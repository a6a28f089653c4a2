package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// How all nodes come to know the same exchanges, queues and bindings: the senior
// node, which began first, puts the changes in order. A node proposes one to it; it
// makes the change and has the others make it; when all have said that it is done,
// the one that proposed it goes on. So whatever a client is told is true at every
// node. A second client that finds a new queue there already waits likewise, for a roundTrip.
//
// When the senior node is lost, another takes over, and teaches the others all that
// it knows: some may have heard of a last change, and some not.

// proposal is a change that this node has proposed, and has not heard of yet.
type proposal struct {
	change change
	then   func()
}

// ordered is a change that the others are to make.
type ordered struct {
	waits  nodeSet // for whose word that it is done
	from   int
	token  uint64
	brings nodeSet // the node that joins by it
	takes  nodeSet // the node that is gone by it, once it is made here
	// declares says that a client is to hear that something is there.
	declares bool
	// What is to be written down of it, and who waits for that: nothing that counts on it
	// is safe before.
	kept   []byte
	safely []confirmation
}

type propose struct {
	Token  uint64
	Change amqp.LongString // a method, as it stands in a frame
}

func (*propose) ID() amqp.ID { return ownClass | 60 }
func (m *propose) Arguments(see func(string, any)) {
	see("token", &m.Token)
	see("change", &m.Change)
}

// apply tells a node to make a change, which is the Version'th.
type apply struct {
	Version uint64
	Change  amqp.LongString
}

func (*apply) ID() amqp.ID { return ownClass | 61 }
func (m *apply) Arguments(see func(string, any)) {
	see("version", &m.Version)
	see("change", &m.Change)
}

type applied struct{ Version uint64 }

func (*applied) ID() amqp.ID                       { return ownClass | 62 }
func (m *applied) Arguments(see func(string, any)) { see("version", &m.Version) }

type agreed struct{ Token uint64 }

func (*agreed) ID() amqp.ID                       { return ownClass | 63 }
func (m *agreed) Arguments(see func(string, any)) { see("token", &m.Token) }

// declined answers a proposal that came to a senior node after it had handed over.
type declined struct{ Token uint64 }

func (*declined) ID() amqp.ID                       { return ownClass | 67 }
func (m *declined) Arguments(see func(string, any)) { see("token", &m.Token) }

// join asks for all that is declared. The answer, a briefing, stands between teaching and taught.
type (
	join     struct{}
	teaching struct{ Version, Running uint64 }
	taught   struct{}
)

func (*join) ID() amqp.ID                   { return ownClass | 64 }
func (*join) Arguments(func(string, any))   {}
func (*taught) ID() amqp.ID                 { return ownClass | 66 }
func (*taught) Arguments(func(string, any)) {}
func (*teaching) ID() amqp.ID               { return ownClass | 65 }
func (m *teaching) Arguments(see func(string, any)) {
	see("version", &m.Version)
	see("running", &m.Running)
}

// change makes a change at all nodes, and then goes on.
func (b *Broker) change(now int64, c change, then func()) {
	if b.running == only(b.self) {
		b.make(now, c, b.version+1)
		if then != nil {
			then()
		}
		return
	}
	b.tokens++
	b.proposals[b.tokens] = proposal{c, then}
	b.proposeTo(now, b.tokens)
}

// changeSafely is change for a client. With WaitForDisk it hears of a durable one when this node's disk has it.
func (b *Broker) changeSafely(now int64, c change, then func()) {
	_, isSecond := c.(*roundTrip)  // the first client's change may be durable
	_, makesRoom := c.(*queueGone) // the client may have to delete more before the disk works again
	if !b.waitsForDisk() || !isSecond && !c.durable(b) || makesRoom && b.failed != nil {
		b.change(now, c, then)
		return
	}
	b.change(now, c, func() {
		if b.config.Guests && b.isSafe(c) {
			then()
		} else {
			b.journal.await(b.now, confirmation{then: then})
		}
	})
}

// WaitForDisk sets whether the node answers a durable change, and admits another node, only when
// its disk has the record. If so, it also answers a declare that takes longer than its queue's x-expires.
// The default is Config.Guests. Call it right after New.
func (b *Broker) WaitForDisk(waits bool) { b.diskFirst = waits }

// changesMayWait says whether the node follows the rules for declares and joins that take long,
// which Guests and WaitForDisk each turn on.
func (b *Broker) changesMayWait() bool { return b.config.Guests || b.diskFirst }

// waitsForDisk says whether declares and joins are synced before anybody counts on them.
func (b *Broker) waitsForDisk() bool {
	return b.diskFirst && b.disk != nil && (b.failed == nil || b.config.Guests) // then it is tried again
}

func (b *Broker) proposeTo(now int64, token uint64) {
	if b.senior == b.self {
		b.order(now, b.self, token, b.proposals[token].change)
	} else if l := b.wayTo(b.senior); l != nil {
		l.say(&propose{token, amqp.EncodeMethod(b.proposals[token].change)})
	}
}

// proposeAgain proposes what may have got lost with the senior node.
func (b *Broker) proposeAgain(now int64) {
	for _, token := range sorted(b.proposals) {
		if _, still := b.proposals[token]; still {
			b.proposeTo(now, token)
		}
	}
}

// withdraw forgets what was proposed about former lives of nodes: proposed again, it would hit the next ones.
func (b *Broker) withdraw(nodes nodeSet) {
	for _, token := range sorted(b.proposals) {
		gone, isGone := b.proposals[token].change.(*nodeGone)
		synced, isSynced := b.proposals[token].change.(*mirrorSynced)
		if isGone && !gone.Orderly && nodes.has(int(gone.Node)) || isSynced && nodes.has(int(synced.Node)) {
			delete(b.proposals, token)
		}
	}
}

// make makes a change here, which is the version'th.
func (b *Broker) make(now int64, c change, version uint64) {
	if m, ok := c.(*queueMade); ok && m.Number == 0 {
		m.Number = b.lastQueue + 1
	}
	keep := b.disk != nil && c.durable(b) // afterwards it cannot tell any more
	b.version = max(b.version, version)
	c.apply(b, now)
	if m, ok := c.(*queueMade); ok && keep {
		b.notePlace(now, b.queues[m.Number])
	} else if keep {
		b.journal.record(now, c)
	}
	if b.noteMembers(now); keep || b.syncsAtOnce(c) {
		b.journal.waiting = append(b.journal.waiting, confirmation{}) // of nobody, but it is synced soon
	}
	b.hearEarly(now)
}

// order makes a change here, and has the others make it.
func (b *Broker) order(now int64, from int, token uint64, c change) {
	o := &ordered{from: from, token: token}
	if _, isQueue := c.(*queueMade); b.handedOver && (isQueue || b.safeHandover) {
		b.decline(from, token, c)
		return
	}
	if m, ok := c.(*queueMade); ok {
		numbered := *m // the proposal stays without a number: with one, a second time would move the queue
		if !m.Exclusive && !b.running.has(int(m.Leader)) {
			numbered.Leader = uint8(b.self) // the node that was chosen is gone since
		}
		ownerless := m.Exclusive && !b.present.has(int(m.OwnerNode)) // proposed again by a node that has left since
		mayWait := m.Declared.Get("x-queue-type") == "stream"        // for its members, as when it is imported at the first node that runs
		if c = &numbered; ownerless || !mayWait && !b.canForm(&numbered) {
			b.reply(o) // who has asked finds no queue, and why
			return
		}
		b.nameMembers(&numbered)
	}
	gone, isGone := c.(*nodeGone)
	switch c := c.(type) {
	case *nodeUp:
		o.brings = only(int(c.Node))
	case *queueMade, *exchangeMade, *bindingMade, *roundTrip:
		o.declares = true
	}
	if isGone && (!b.present.has(int(gone.Node)) || b.isNewsTo(from, int(gone.Node))) {
		b.reply(o) // somebody else was faster
		return
	}
	if isGone && gone.Orderly && int(gone.Node) == b.self {
		b.heirOf = 0 // it takes nothing over any more: its briefing would depose its own heir
		if b.safeHandover {
			b.dismiss(now, b.present&^b.running) // afterwards it cannot
		}
	}
	j := &b.journal
	written, waiting, shares := len(j.pending), len(j.waiting), j.shares
	if isGone {
		b.heardByAll()                 // what has waited for the next senior node now waits for this change
		b.unheard, j.shares = o, false // its records are written later, or never
	}
	if b.make(now, c, b.version+1); isGone {
		// This node may be the one that is cut off. Then it must not remember that the
		// others were gone: so the disk hears of it when they have heard of it.
		o.takes = only(int(gone.Node))
		o.kept, o.safely = slices.Clone(j.pending[written:]), slices.Clone(j.waiting[waiting:])
		j.pending, j.waiting, j.shares = j.pending[:written], j.waiting[:waiting], shares
	}
	m := apply{b.version, amqp.EncodeMethod(c)}
	(b.running &^ only(b.self)).each(func(node int) {
		o.waits |= only(node)
		b.wayTo(node).say(&m)
	})
	b.orders[m.Version] = o
	b.checkOrder(now, m.Version)
}

// decline orders nothing after the handover: the heir gives out the same versions and queue numbers.
// This node's own clients are about to be left, but their auto-delete queues still have to go.
func (b *Broker) decline(from int, token uint64, c change) {
	_, deletes := c.(*queueGone)
	if l := b.linkTo(from); l != nil {
		l.say(&declined{token})
	} else if others := b.running &^ only(b.self); deletes && from == b.self && others != 0 {
		b.wayTo(others.first()).say(&propose{token, amqp.EncodeMethod(c)})
	}
}

// isNewsTo says whether a node has yet to hear that another has joined: it speaks of a former life.
func (b *Broker) isNewsTo(node, joined int) bool {
	return slices.ContainsFunc(sorted(b.orders), func(version uint64) bool {
		return b.orders[version].brings.has(joined) && b.orders[version].waits.has(node)
	})
}

// checkOrder tells who has proposed a change that all have made it.
func (b *Broker) checkOrder(now int64, version uint64) {
	o := b.orders[version]
	if o == nil || o.waits != 0 || o.declares && b.mayBeDeposed() {
		return
	}
	delete(b.orders, version)
	if len(o.kept) > 0 {
		b.writeEarlier(version)
	}
	wasUnheard := b.unheard == o
	if b.known(o); wasUnheard {
		for _, earlier := range sorted(b.orders) {
			b.checkOrder(now, earlier)
		}
	}
	b.reply(o)
}

// writeEarlier writes what is held back of the changes before one that all have made. Written
// after it, their records would undo it at the next start.
func (b *Broker) writeEarlier(version uint64) {
	for _, earlier := range sorted(b.orders) {
		if o := b.orders[earlier]; earlier < version {
			b.journal.pending, o.kept = append(b.journal.pending, o.kept...), nil
		}
	}
}

// mayBeDeposed says whether the senior node has given up another, and the rest have yet to do so.
// They may follow that one instead, whose briefing lacks the last changes.
func (b *Broker) mayBeDeposed() bool {
	return b.running != only(b.self) && (b.present&^b.running != 0 || b.unheard != nil)
}

// known writes and confirms what had to wait until the other nodes knew of a change.
func (b *Broker) known(o *ordered) {
	if b.unheard == o {
		b.unheard = nil
	}
	b.journal.pending = append(b.journal.pending, o.kept...)
	b.journal.waiting = append(b.journal.waiting, o.safely...)
	if len(o.safely) > 0 && b.waitsForDisk() {
		b.journal.await(b.now, confirmation{}) // there may be nothing left to write
	}
}

// obeyChanges makes the changes that a node has ordered. With HandOverSafely, an heir's that have overtaken
// earlier ones wait until it is the senior node here too, or sends a briefing.
func (b *Broker) obeyChanges(now int64, l *link, anyway bool) {
	for len(l.changes) > 0 {
		m := l.changes[0]
		isHeir := b.standing == running && b.senior != l.node && b.senior != b.self && b.running.has(l.node)
		if b.safeHandover && isHeir && !anyway && m.Version > b.version+2 { // the handover itself may be missing: the heir repeats it
			return
		}
		l.changes = l.changes[1:]
		if c, _ := amqp.DecodeMethod(m.Change, records).(change); c != nil && !b.isOutdated(l, m.Version) {
			b.obeyChange(now, l, &m, c)
		}
		l.say(&applied{m.Version})
	}
}

// obeyChange makes a change that the senior node has ordered.
//
// If that is its own leaving, nobody may know of it but these two. Were this node to
// confirm messages as a new master, and then be lost, the others would not find them. So
// the next senior node says it again, and masters wait for that.
func (b *Broker) obeyChange(now int64, l *link, m *apply, c change) {
	gone, isGone := c.(*nodeGone)
	b.skipped = b.skipped || m.Version > b.version+1 || isGone && int(gone.Node) == l.node
	b.make(now, c, m.Version)
	switch {
	case !isGone:
	case int(gone.Node) != l.node:
		b.heardByAll()
	case b.senior == b.self:
		b.present |= only(l.node)
		if b.order(now, b.self, 0, gone); b.safeHandover {
			b.dismiss(now, b.present&^b.running)
		}
	case b.unheard == nil || b.unheard.from != nobody: // otherwise the wait goes on
		b.unheard = &ordered{from: nobody}
	}
}

// heardByAll ends the wait for the next senior node.
func (b *Broker) heardByAll() {
	if b.unheard != nil && b.unheard.from == nobody {
		b.known(b.unheard)
	}
}

// nobody is who has proposed a change of which only this node has heard.
const nobody = -1

func (b *Broker) reply(o *ordered) {
	if o.from == b.self {
		b.agreed(o.token)
	} else if l := b.linkTo(o.from); l != nil {
		l.say(&agreed{o.token})
	}
}

func (b *Broker) agreed(token uint64) {
	p, ok := b.proposals[token]
	delete(b.proposals, token)
	if ok && p.then != nil {
		p.then()
	}
}

// unacknowledged no longer waits for a node's word.
func (b *Broker) unacknowledged(now int64, node int) {
	for _, version := range sorted(b.orders) {
		if o := b.orders[version]; o != nil {
			o.waits &^= only(node)
			b.checkOrder(now, version)
		}
	}
}
