package rabbitmq

import (
	"fmt"
	"math"

	"grapevine/protocols/amqp"
)

// What the arguments of queue.declare ask for.

// overflow is what a full queue does.
type overflow uint8

const (
	dropHead overflow = iota
	rejectPublish
	rejectPublishDLX
)

var overflows = map[string]overflow{"drop-head": dropHead, "reject-publish": rejectPublish, "reject-publish-dlx": rejectPublishDLX}

// locator is at which node a new queue's master or leader is.
type locator uint8

const (
	byPolicy    locator = iota // the queue has not said
	clientLocal                // where its client is
	fewest                     // where the fewest are
	anywhere
)

var (
	masterLocators = map[string]locator{"client-local": clientLocal, "min-masters": fewest, "random": anywhere}
	leaderLocators = map[string]locator{"client-local": clientLocal, "balanced": fewest, "least-leaders": fewest, "random": anywhere}
)

// settings are what a queue was declared with. Numbers that were not given are -1.
type settings struct {
	kind                        string // "classic", "quorum" or "stream"
	ttl, expires                int64  // microseconds; ttl of a stream: x-max-age
	maxLength, maxBytes         int64
	overflow                    overflow
	deadExchange, deadKey       string
	hasDeadExchange, hasDeadKey bool // whether the two are given: "" is an exchange and a key, too
	atLeastOnce                 bool // a dead letter stays until the queue that it goes to has it
	maxPriority                 int64
	singleActive                bool
	place                       locator
	groupSize                   int64
	hasLimit                    bool
	deliveryLimit               int64 // may be anything
	segmentBytes                int64 // of a stream
}

// kinds is a set of kinds of queues.
type kinds uint8

const (
	classicQueue kinds = 1 << iota
	quorumQueue
	streamQueue
)

var queueKinds = map[string]kinds{"classic": classicQueue, "quorum": quorumQueue, "stream": streamQueue}

// argument is one that queue.declare knows.
type argument struct {
	name string
	of   kinds // which take it
	// set takes the value; a text says what is wrong with it.
	set func(s *settings, value any) (fault string)
}

const (
	// maxMillis is RabbitMQ's limit for times: ten years.
	maxMillis     = 10 * 365 * 24 * 3600 * 1000
	maxPriorities = 255
	// segmentBytes is the size of a stream's segments where none is given: RabbitMQ's are of
	// 500 MB, on a disk.
	segmentBytes    = 1 << 20
	maxSegmentBytes = 3_000_000_000
)

// masterLocator is the one argument whose wrong value RabbitMQ answers by INTERNAL_ERROR.
const masterLocator = "x-queue-master-locator"

// queueArguments is the table of them. What nobody knows is kept and means nothing.
var queueArguments = []argument{
	{"x-queue-type", classicQueue | quorumQueue | streamQueue, func(s *settings, value any) string {
		if s.kind, _ = value.(string); queueKinds[s.kind] == 0 {
			return "is none of classic, quorum and stream"
		}
		return ""
	}},
	{"x-expires", classicQueue | quorumQueue, func(s *settings, value any) string { return number(&s.expires, value, 1, maxMillis, 1000) }},
	{"x-message-ttl", classicQueue | quorumQueue, func(s *settings, value any) string { return number(&s.ttl, value, 0, maxMillis, 1000) }},
	{"x-max-length", classicQueue | quorumQueue, func(s *settings, value any) string { return number(&s.maxLength, value, 0, math.MaxInt64, 1) }},
	{"x-max-length-bytes", classicQueue | quorumQueue | streamQueue, func(s *settings, value any) string { return number(&s.maxBytes, value, 0, math.MaxInt64, 1) }},
	{"x-max-priority", classicQueue, func(s *settings, value any) string { return number(&s.maxPriority, value, 0, maxPriorities, 1) }},
	{"x-overflow", classicQueue | quorumQueue, func(s *settings, value any) string {
		return oneOf(&s.overflow, value, overflows, "is none of drop-head, reject-publish and reject-publish-dlx")
	}},
	{"x-dead-letter-exchange", classicQueue | quorumQueue, func(s *settings, value any) string {
		if s.deadExchange, s.hasDeadExchange = value.(string); !s.hasDeadExchange {
			return "is no name of an exchange"
		}
		return ""
	}},
	{"x-dead-letter-routing-key", classicQueue | quorumQueue, func(s *settings, value any) string {
		if s.deadKey, s.hasDeadKey = value.(string); !s.hasDeadKey {
			return "is no routing key"
		}
		return ""
	}},
	{"x-dead-letter-strategy", quorumQueue, func(s *settings, value any) string {
		return oneOf(&s.atLeastOnce, value, map[string]bool{"at-most-once": false, "at-least-once": true}, "is neither at-most-once nor at-least-once")
	}},
	{"x-single-active-consumer", classicQueue | quorumQueue, func(s *settings, value any) string {
		ok := false
		if s.singleActive, ok = value.(bool); !ok {
			return "is neither true nor false"
		}
		return ""
	}},
	{masterLocator, classicQueue, func(s *settings, value any) string {
		return oneOf(&s.place, value, masterLocators, "is none of client-local, min-masters and random")
	}},
	{"x-queue-leader-locator", quorumQueue | streamQueue, func(s *settings, value any) string {
		return oneOf(&s.place, value, leaderLocators, "is neither client-local nor balanced")
	}},
	{"x-quorum-initial-group-size", quorumQueue, func(s *settings, value any) string { return number(&s.groupSize, value, 1, math.MaxInt64, 1) }},
	{"x-delivery-limit", quorumQueue, func(s *settings, value any) string {
		ok := false
		if s.deliveryLimit, ok = amqp.Integer(value); !ok {
			s.deliveryLimit = math.MaxInt64 // as with RabbitMQ, to which a text is more than any number
		}
		s.hasLimit = true
		return ""
	}},
	// Where RabbitMQ keeps messages. That makes no difference here, nor to clients.
	{"x-queue-mode", classicQueue, func(_ *settings, value any) string {
		return oneOf(new(bool), value, map[string]bool{"default": true, "lazy": true}, "is neither default nor lazy")
	}},
	{"x-queue-version", classicQueue, func(_ *settings, value any) string { return number(new(int64), value, 1, 2, 1) }},
	{"x-max-in-memory-length", quorumQueue, func(_ *settings, value any) string { return number(new(int64), value, 0, math.MaxInt64, 1) }},
	{"x-max-in-memory-bytes", quorumQueue, func(_ *settings, value any) string { return number(new(int64), value, 0, math.MaxInt64, 1) }},

	{"x-max-age", streamQueue, func(s *settings, value any) string {
		text, _ := value.(string)
		ok := false
		if s.ttl, ok = interval(text); !ok {
			return "is no time like 7D or 12h"
		}
		return ""
	}},
	{"x-stream-max-segment-size-bytes", streamQueue, func(s *settings, value any) string { return number(&s.segmentBytes, value, 0, maxSegmentBytes, 1) }},
	{"x-initial-cluster-size", streamQueue, func(s *settings, value any) string { return number(&s.groupSize, value, 1, math.MaxInt64, 1) }},
}

func number(to *int64, value any, least, most, unit int64) string {
	n, ok := amqp.Integer(value)
	if !ok {
		return "is no number"
	}
	if n < least || n > most {
		return fmt.Sprintf("is %d, expected %d to %d", n, least, most)
	}
	*to = n * unit
	return ""
}

func oneOf[T any](to *T, value any, all map[string]T, fault string) string {
	text, _ := value.(string)
	v, ok := all[text]
	if !ok {
		return fault
	}
	*to = v
	return ""
}

// badArgument is one that a queue cannot have.
type badArgument struct {
	name, fault string
	internal    bool // RabbitMQ answers it by INTERNAL_ERROR
}

// of is the error for the client that has declared the queue.
func (a *badArgument) of(queue, vhost string) *amqp.Error {
	code := amqp.PreconditionFailed
	if a.internal {
		code = amqp.InternalError
	}
	return amqp.Errorf(code, "invalid arg '%s' for queue '%s' in vhost '%s': it %s", a.name, queue, vhost, a.fault)
}

// readSettings reads the arguments of a new queue.
func readSettings(declared amqp.Table) (s settings, bad *badArgument) {
	s = settings{kind: "classic", ttl: -1, expires: -1, maxLength: -1, maxBytes: -1, maxPriority: -1, groupSize: defaultGroupSize, segmentBytes: segmentBytes}
	for _, a := range queueArguments {
		if !declared.Has(a.name) {
			continue
		}
		fault := "is none of a " + s.kind + " queue's"
		if a.of&queueKinds[s.kind] != 0 {
			fault = a.set(&s, declared.Get(a.name))
		}
		if fault != "" {
			return s, &badArgument{a.name, fault, a.name == masterLocator && s.kind == "classic"}
		}
	}
	if s.kind == "stream" && !declared.Has("x-initial-cluster-size") {
		s.groupSize = math.MaxInt32 // a member at each node
	}
	if s.kind == "quorum" && s.overflow == rejectPublishDLX {
		s.overflow = dropHead // it knows no such thing, and says nothing
	}
	// Otherwise dead letters that nobody takes would keep new messages from being
	// refused: it is then at most once, as with RabbitMQ.
	s.atLeastOnce = s.atLeastOnce && s.hasDeadExchange && s.overflow == rejectPublish
	// This comes last: a policy may give a key alone, and the settings hold all the same.
	if s.hasDeadKey && !s.hasDeadExchange {
		return s, &badArgument{name: "x-dead-letter-routing-key", fault: "needs an x-dead-letter-exchange"}
	}
	return s, nil
}

// differs returns the first argument on which a second declaration of a queue does
// not agree, "" if there is none.
func (q *queue) differs(declared amqp.Table) string {
	kind := "classic"
	if value := declared.Get("x-queue-type"); value != nil {
		kind, _ = value.(string)
	}
	if kind != q.settings.kind {
		return "x-queue-type"
	}
	for _, a := range queueArguments[1:] {
		if a.of&queueKinds[kind] != 0 && (q.declared.Has(a.name) != declared.Has(a.name) || !alike(q.declared.Get(a.name), declared.Get(a.name))) {
			return a.name
		}
	}
	return ""
}
