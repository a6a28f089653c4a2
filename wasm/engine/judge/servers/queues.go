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

// gets says whether a message with this body comes soon.
func (t *talk) gets(body string) bool {
	t.next()
	return t.soon(func() bool { return bytes.Contains(t.answer(), []byte(body)) })
}

// onlyOneGets waits until one of a queue's two consumers has the message forOne, and sees that the other has not.
func onlyOneGets(one, other *talk) error {
	for until := time.Now().Add(other.wait); !one.gets(forOne) && !other.gets(forOne); {
		if time.Now().After(until) {
			return other.fault("neither of two consumers of a queue got its message within %v", other.wait)
		}
	}
	if one.gets(forOne) && other.gets(forOne) {
		return other.fault("both consumers of a queue got the same message, expected only one of them to get it")
	}
	return nil
}
