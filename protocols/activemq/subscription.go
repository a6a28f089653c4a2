package activemq

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/stomp"
)

// subscription is one SUBSCRIBE of a client.
type subscription struct {
	conn     *conn
	name     string // the client's
	hasName  bool   // 1.0 allows a subscription without one
	to       []destination
	mode     stomp.AckMode
	selector *selector
	prefetch int
	priority int
	browser, // it is sent copies, and its ACKs take nothing from a queue
	exclusive,
	noLocal bool
	home *durable // nil: it is not durable
	over bool

	queues  []*queue
	taken   []*entry // dispatched or promised, in the order in which they were sent
	given   int      // how many of them count for the prefetch
	backlog []*entry // of topics, while there is no room
	dirty   bool
}

func (s *subscription) hasRoom() bool { return s.given < s.prefetch && !s.conn.draining }

// count has an entry count for its consumer's prefetch, or no more.
func (e *entry) count(counts bool) {
	switch {
	case counts && !e.counts:
		e.sub.given++
	case !counts && e.counts:
		e.sub.given--
	}
	e.counts = counts
}

func (s *subscription) wants(to destination) bool {
	if to.isFollower() && to.isPattern() { // only by its very name: other patterns have copies of their own
		return slices.Contains(s.to, to)
	}
	return slices.ContainsFunc(s.to, func(d destination) bool { return d.matches(to) })
}

// matches says whether a message is one that the client asked for.
func (s *subscription) matches(m *message) bool {
	return !s.passesOver(m) && s.selector.matches(m)
}

// passesOver says whether a message is the client's own, and it wants none of those.
func (s *subscription) passesOver(m *message) bool { return s.noLocal && s.conn.id == m.from }

func (b *Broker) onSubscribe(now int64, c *conn, f *stomp.Frame) (int64, error) {
	name, hasName := f.Look("id")
	to := f.Get("destination")
	switch {
	case c.in.Version != stomp.V10 && !hasName:
		return 0, refuseWith("SUBSCRIBE received without a subscription id!")
	case to == "":
		return 0, refuseWith("Invalid empty or 'null' Destination header")
	case len(c.subs) >= b.config.Limits.MaxSubscriptions:
		return 0, refuseWith("A connection has %d subscriptions at most", len(c.subs))
	}
	s := &subscription{conn: c, name: name, hasName: hasName, mode: stomp.AckAuto}
	var err error
	if s.to, err = c.parseSources(to); err != nil {
		return 0, err
	}
	durable, isDurable := f.Look("activemq.subscriptionName")
	if isDurable && !s.to[0].topic {
		return 0, refuseWith("Invalid Subscription: cannot durably subscribe to a Queue destination!")
	}
	if text, ok := f.Look("selector"); ok {
		if s.selector, err = parseSelector(text); err != nil && s.to[0].topic {
			return 0, refuseWith("Couldn't create TopicSubscription")
		} else if err != nil {
			return 0, err
		}
	}
	if mode := stomp.AckMode(f.Get("ack")); mode == stomp.AckClient || mode == stomp.AckIndividual {
		s.mode = mode
	}
	s.read(&b.config, f, isDurable)
	b.tellUnheeded(c, f, true)
	isBrowser := f.Get("browser") == "true"
	if isBrowser && c.in.Version == stomp.V10 {
		return 0, refuseWith("Queue Browser feature only valid for Stomp v1.1+ clients!")
	}
	done := now
	if isDurable {
		if done, err = b.activate(now, s, durable, f); err != nil {
			return 0, err
		}
	}
	for _, to := range s.to {
		if to.topic || to.isPattern() && !to.isFollower() {
			continue
		}
		if _, err := b.queue(to); err != nil {
			return 0, err
		}
	}
	c.subs = append(c.subs, s)
	if isBrowser {
		b.browse(now, s)
		return done, nil
	}
	for _, q := range b.inOrder {
		if s.wants(q.is) {
			q.join(b, s)
		}
	}
	b.subs = append(b.subs, s)
	b.markSubscription(s)
	b.tell(Event{Kind: Subscribed, Conn: c.id, Subscription: name, Destination: s.to[0].String()})
	return done, nil
}

// read takes what ActiveMQ's own headers ask for. A value that is none, or too large for
// ActiveMQ's field, is passed over.
func (s *subscription) read(config *Config, f *stomp.Frame, isDurable bool) {
	s.prefetch = config.QueuePrefetch
	if isDurable {
		s.prefetch = config.DurablePrefetch
	} else if s.to[0].topic {
		s.prefetch = config.TopicPrefetch
	}
	if n, err := strconv.ParseInt(f.Get("activemq.prefetchSize"), 10, 32); err == nil && n >= 0 {
		s.prefetch = int(n)
	}
	if n, err := strconv.ParseInt(f.Get("activemq.priority"), 10, 8); err == nil {
		s.priority = int(n)
	}
	s.exclusive = strings.EqualFold(f.Get("activemq.exclusive"), "true")
	s.noLocal = strings.EqualFold(f.Get("activemq.noLocal"), "true")
}

func (b *Broker) onUnsubscribe(now int64, c *conn, f *stomp.Frame) (int64, error) {
	name, hasName := f.Look("id")
	to := f.Get("destination")
	durable, isDurable := f.Look("activemq.subscriptionName")
	switch {
	case c.in.Version != stomp.V10 && !hasName:
		return 0, refuseWith("UNSUBSCRIBE received without a subscription id!")
	case !hasName && to == "":
		return 0, refuseWith("Must specify the subscriptionId or the destination you are unsubscribing from")
	case isDurable:
		client := c.client
		if c.in.Version == stomp.V10 {
			client = durable
		}
		return b.forgetDurable(now, client, durable, f)
	}
	var sources []destination
	if !hasName {
		var err error
		if sources, err = c.parseSources(to); err != nil {
			return 0, err
		}
	}
	for i, s := range slices.Backward(c.subs) { // an id that was given twice means the later one
		if hasName && s.name == name || !hasName && slices.Equal(s.to, sources) {
			c.subs = slices.Delete(c.subs, i, i+1)
			b.unsubscribe(s)
			return now, nil
		}
	}
	return 0, refuseWith("No subscription matched.")
}

// unsubscribe ends a subscription. What it has not acknowledged waits again.
func (b *Broker) unsubscribe(s *subscription) {
	s.conn.outbox = slices.DeleteFunc(s.conn.outbox, func(e *entry) bool { return e.sub == s })
	b.subs = slices.DeleteFunc(b.subs, func(other *subscription) bool { return other == s })
	for _, q := range s.queues {
		q.part(b, s)
	}
	taken := s.taken
	if s.mode == stomp.AckClient {
		// ActiveMQ acts on such ACKs at the COMMIT, and only for subscriptions that are still there.
		for _, name := range slices.Sorted(maps.Keys(s.conn.txs)) {
			tx := s.conn.txs[name]
			tx.entries = slices.DeleteFunc(tx.entries, func(e *entry) bool { return e.sub == s })
		}
	} else { // what is promised is its transaction's
		taken = slices.DeleteFunc(taken, func(e *entry) bool { return e.state == promised })
	}
	s.taken, s.given, s.over = nil, 0, true
	b.giveBack(s, taken)
	if s.home != nil {
		s.home.sub = nil
		for _, e := range s.home.backlog {
			b.watch(e)
		}
	}
	for _, e := range s.backlog {
		e.move(expire)
		b.release(e.message)
	}
	s.backlog = nil
	b.tell(Event{Kind: Unsubscribed, Conn: s.conn.id, Subscription: s.name, Destination: s.to[0].String()})
}

// giveBack lets messages wait again that a consumer has left.
func (b *Broker) giveBack(s *subscription, all []*entry) {
	var first []*entry // of a durable subscriber's backlog
	for _, e := range all {
		e.move(leave)
		s.conn.forget(e)
		e.sub, e.ack, e.counts = nil, "", false
		if e.home == nil {
			e.returns++
		}
		switch {
		case e.queue != nil && b.queues[e.queue.is] == e.queue:
			e.queue.given--
			e.queue.again = append(e.queue.again, e)
			b.watch(e)
			b.markQueue(e.queue)
		case e.home != nil && !e.home.removed:
			first = append(first, e)
			b.watch(e)
		default:
			e.move(expire)
			b.release(e.message)
			continue
		}
		b.tell(Event{Kind: Returned, Conn: s.conn.id, Subscription: s.name, Destination: e.place(), Message: e.id, Body: e.body})
	}
	if len(first) > 0 {
		s.home.backlog = slices.Concat(first, s.home.backlog)
		if next := s.home.sub; next != nil && next != s { // a transaction has outlasted s
			b.markSubscription(next)
		}
	}
}

// place is where an entry waits, for events.
func (e *entry) place() string {
	if e.home != nil {
		return e.home.client + "/" + e.home.name
	}
	return e.to.String()
}

// give sends a message to a consumer, as soon as there is room in its connection.
func (b *Broker) give(e *entry, s *subscription) {
	e.move(dispatch)
	e.sub = s
	s.taken = append(s.taken, e)
	e.count(true)
	if e.queue != nil {
		e.queue.given++
	}
	c := s.conn
	if c.in.Version == stomp.V12 && e.needsAck() {
		c.lastAck++
		e.ack = c.unique(c.lastAck)
		c.acks[e.ack] = e
	}
	c.outbox = append(c.outbox, e)
	b.markReady(c)
	b.tell(Event{Kind: Dispatched, Conn: c.id, Subscription: s.name, Destination: e.place(), Message: e.id, Body: e.body, Again: e.returns > 0})
}

// browse sends a copy of all that is in the queues, and a mark behind it. It does so
// at once, whatever the prefetch. What has expired is left out, unless it was taken up in time.
func (b *Broker) browse(now int64, s *subscription) {
	s.browser, s.prefetch = true, 0
	show := func(m message, returns int) {
		m.refs, m.number, m.left = 0, 0, nil
		b.hold(&m)
		b.give(&entry{message: &m, returns: returns}, s)
	}
	for _, q := range b.inOrder {
		if !s.wants(q.is) {
			continue
		}
		for i := range q.rows {
			b.sweepList(now, &q.rows[i])
		}
		for _, e := range q.all() {
			if s.matches(e.selectable()) {
				show(*e.message, e.returns)
			}
		}
	}
	show(message{id: "0", to: s.to[0], isEnd: true}, 0)
}
