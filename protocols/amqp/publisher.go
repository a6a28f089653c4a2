package amqp

import (
	"cmp"
	"slices"
)

// Publisher publishes messages until it is known what became of them, over as many
// connections as that takes. Connecting is its caller's, who passes every event of
// each Client to Hear:
//
//	for e, ok := client.Poll(); ok; e, ok = client.Poll() {
//		publisher.Hear(now, client, &e)
//	}
//	for e, ok := publisher.Poll(); ok; e, ok = publisher.Poll() {
//		// e.Seq was Confirmed, Refused, Returned or GivenUp
//	}
//
// A message whose confirm was lost with the connection is published twice. Where one
// has closed the channel, nobody says which: so those that were under way are
// published one by one the next time, and the one that does it again is Refused.
type Publisher struct {
	// MaxTries is how often a message is published before it is given up; 0: there is
	// no limit.
	MaxTries int

	client   *Client // whose channel is open; nil: there is none
	last     uint64  // number of the latest message
	letters  waiting[letter]
	sent     int // of letters, on this channel
	underway int // of those, the ones that nothing was heard of
	alone    int // so many more are published one by one
	events   waiting[Event]
}

// letter is a message that is kept.
type letter struct {
	seq, clientSeq     uint64 // its number here, and on this channel
	tries              int
	exchange, key      string
	message            *Message
	mandatory, settled bool
}

// Publish publishes a message as soon as there is an open channel, behind those
// before it, and returns its number. The message is to stay as it is until it is
// known what became of it.
func (p *Publisher) Publish(now int64, exchange, key string, m *Message, mandatory bool) (seq uint64) {
	p.last++
	p.letters.push(letter{seq: p.last, exchange: exchange, key: key, message: m, mandatory: mandatory})
	p.send(now)
	return p.last
}

// Waiting is how many messages have no outcome yet.
func (p *Publisher) Waiting() int { return len(p.letters.all()) - p.sent + p.underway }

// Poll returns the next event, until there is none. Each message has one.
func (p *Publisher) Poll() (Event, bool) { return p.events.next() }

// Hear takes an event of a client.
func (p *Publisher) Hear(now int64, c *Client, e *Event) {
	if e.Kind == Opened {
		p.lose()
		p.client = c
		c.Do(now, &ConfirmSelect{NoWait: true})
	}
	if c != p.client {
		return
	}
	switch e.Kind {
	case Confirmed, Refused, Returned:
		p.settle(e)
	case Closed:
		if e.By == c.publish.ID() {
			if last := p.sent - 1; p.underway == 1 && !p.letters.all()[last].settled {
				p.end(last, Event{Kind: Refused, Code: e.Code, Text: e.Text})
			}
			p.alone = max(p.alone, p.underway)
		}
		p.lose()
	case Over:
		p.lose()
	}
	p.send(now)
}

// send publishes what can be. A broker that has blocked us would not read it.
func (p *Publisher) send(now int64) {
	if p.client == nil || p.client.state != Open || p.client.blocked {
		return
	}
	for p.sent < len(p.letters.all()) && (p.alone == 0 || p.underway == 0) {
		l := &p.letters.all()[p.sent]
		p.sent++
		p.underway++
		l.tries++
		if l.clientSeq = p.client.Publish(now, l.exchange, l.key, l.message, l.mandatory); l.clientSeq == 0 {
			if p.sent > 1 { // the numbers stay sorted for settle, which finds the first of equal ones
				l.clientSeq = p.letters.all()[p.sent-2].clientSeq
			}
			p.end(p.sent-1, Event{Kind: Refused, Code: SyntaxError, Text: "the exchange or the routing key has more than 255 bytes"})
		}
	}
}

// settle ends the message that the client speaks of. One that was sent back is
// confirmed as well, which is passed over.
func (p *Publisher) settle(e *Event) {
	sent := p.letters.all()[:p.sent]
	i, ok := 0, len(sent) > 0 && sent[0].clientSeq == e.Seq // mostly it is the first
	if !ok {
		i, ok = slices.BinarySearchFunc(sent, e.Seq, func(l letter, seq uint64) int { return cmp.Compare(l.clientSeq, seq) })
	}
	if ok && !sent[i].settled {
		p.end(i, *e)
	}
}

// end tells what became of a message that was under way.
func (p *Publisher) end(i int, e Event) {
	sent := p.letters.all()[:p.sent]
	p.tell(&sent[i], e)
	p.underway--
	p.alone = max(p.alone-1, 0)
	n := 0
	for n < len(sent) && sent[n].settled {
		n++
	}
	p.sent -= n
	p.letters.drop(n)
}

func (p *Publisher) tell(l *letter, e Event) {
	l.settled = true
	e.Seq, e.Exchange, e.Key, e.Message = l.seq, l.exchange, l.key, l.message
	p.events.push(e)
}

// lose ends the use of a channel: what was under way is published again on the next
// one, or given up.
func (p *Publisher) lose() {
	list := p.letters.all()
	for i := range list {
		if l := &list[i]; !l.settled && p.MaxTries > 0 && l.tries >= p.MaxTries {
			p.tell(l, Event{Kind: GivenUp})
		}
	}
	p.letters = waiting[letter]{items: slices.DeleteFunc(list, func(l letter) bool { return l.settled })}
	p.client, p.sent, p.underway = nil, 0, 0
}
