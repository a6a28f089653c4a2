package zeromq

import (
	"errors"
	"slices"
)

// Subscribe asks all peers of a SUB or XSUB for what begins with prefix. It counts:
// what was asked for twice has to be taken back twice.
func (s *Socket) Subscribe(now int64, prefix string) { s.subscribe(now, 1, prefix) }

// Unsubscribe takes one Subscribe back.
func (s *Socket) Unsubscribe(now int64, prefix string) { s.subscribe(now, 0, prefix) }

func (s *Socket) subscribe(now int64, letter byte, prefix string) {
	if s.now = now; s.kind.subscribes() && !s.closed {
		s.upstream(Message{append([]byte{letter}, prefix...)})
	}
}

// isSubscription says whether a part asks for a topic, or takes that back. The parts
// behind such a one are a message of their own.
func isSubscription(part []byte) bool { return len(part) > 0 && part[0] < 2 }

// upstream sends to all that a SUB or XSUB listens to. A subscription takes its place
// in the queues like a message, and is dropped where there is no room.
func (s *Socket) upstream(m Message) {
	for len(m) > 1 && isSubscription(m[0]) {
		s.upstream(m[:1:1])
		m = m[1:]
	}
	if first := m[0]; isSubscription(first) {
		if first[0] == 1 {
			s.wants.add(string(first[1:]))
		} else if !s.wants.remove(string(first[1:])) {
			return
		}
	}
	for _, p := range s.pipes {
		if p.joined {
			s.offer(p, m)
		}
	}
}

// resubscribe tells a new peer all that is wanted.
func (s *Socket) resubscribe(p *pipe) {
	for _, name := range s.wants.names {
		s.offer(p, Message{append([]byte{1}, name...)})
	}
}

// maxTopicsBytes is what the subscriptions of one peer may take, topicBytes how
// much each counts beyond its text.
const (
	maxTopicsBytes = 16 << 20
	topicBytes     = 64
)

var errTopics = errors.New("zeromq: the peer's subscriptions take more than 16 MiB")

// subscribed does what a publisher's peer asks for.
func (s *Socket) subscribed(p *pipe, on bool, name string) {
	if on == p.topics.has(name) {
		return
	}
	if on {
		p.topics.add(name)
	} else {
		p.topics.remove(name)
	}
	if p.topics.bytes+topicBytes*len(p.topics.names) > maxTopicsBytes {
		s.fail(p, errTopics)
		return
	}
	s.changed(p, on, name)
}

// changed tells an XPUB's program of the first who wants a topic, and of the last who
// no longer does.
func (s *Socket) changed(p *pipe, on bool, name string) {
	if s.kind != XPub || slices.ContainsFunc(s.pipes, func(other *pipe) bool { return other != p && other.topics.has(name) }) {
		return
	}
	letter := byte(0)
	if on {
		letter = 1
	}
	s.tellAsked(Message{append([]byte{letter}, name...)})
}

// unsubscribed forgets what a peer wanted that has gone.
func (s *Socket) unsubscribed(p *pipe) {
	old := p.topics.names
	p.topics = topics{}
	for _, name := range old {
		s.changed(p, false, name)
	}
}

// maxAskedBytes is how much may wait for an XPUB's program before its peers are not
// read from any more.
const maxAskedBytes = 16 << 20

func (s *Socket) tellAsked(m Message) {
	if !s.closed {
		s.asked = append(s.asked, m)
		s.askedBytes += weight(m)
		s.tellReadable()
	}
}

func weight(m Message) int {
	sum := 0
	for _, part := range m {
		sum += topicBytes + len(part)
	}
	return sum
}

func (s *Socket) takeAsked() (Message, bool) {
	if len(s.asked) == 0 {
		return nil, false
	}
	m := s.asked[0]
	if s.asked = s.asked[1:]; len(s.asked) == 0 {
		s.asked = nil
	}
	was := s.askedBytes
	if s.askedBytes -= weight(m); was >= maxAskedBytes && s.askedBytes < maxAskedBytes {
		for _, p := range slices.Clone(s.pipes) {
			s.read(p)
		}
	}
	return m, true
}
