package servers

import (
	"bytes"
	"time"
)

// What AMQP's and STOMP's stages say of a queue with two consumers.
const (
	forOne      = "a tea for one"
	stillHeld   = "a second consumer got a message that the first still has, expected it to come again only when that one's connection breaks"
	whileWaited = "a consumer waited while the connection of another broke, which had not acknowledged its message"
)

// consumer is a line that takes messages from a queue.
type consumer interface {
	// gets says whether another message begins to come soon.
	gets() bool
	// takes waits for a message, and checks it.
	takes(queue, body string) error
	fault(format string, args ...any) error
}

// sees says whether these bytes come soon, behind the last answer.
func (t *talk) sees(text string) bool {
	t.next()
	return t.soon(func() bool { return bytes.Contains(t.answer(), []byte(text)) })
}

// noMore sees that a consumer of a queue that is empty by now gets nothing.
func noMore(c consumer) error {
	if c.gets() {
		return c.fault("a further message came, expected none: each message of the queue has been delivered")
	}
	return nil
}

// onlyOneGets waits until one of a queue's two consumers has the message forOne, and sees that the other has not.
func (s *server) onlyOneGets(queue string, one, other consumer) error {
	for until := time.Now().Add(s.wait); !one.gets(); one, other = other, one {
		if time.Now().After(until) {
			return other.fault("neither of two consumers of a queue got its message within %v", s.wait)
		}
	}
	const situation = "a second consumer has come to an empty queue, and one more message is sent"
	if err := one.takes(queue, forOne); err != nil {
		return when(situation, err)
	}
	if !other.gets() {
		return when(situation, noMore(one))
	}
	if err := other.takes(queue, forOne); err != nil {
		return when(situation, err)
	}
	return other.fault("both consumers of a queue got the same message, expected only one of them to get it")
}
