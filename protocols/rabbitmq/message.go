package rabbitmq

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"strconv"

	"grapevine/protocols/amqp"
)

// message is what was published. It is the same one in all queues that got it.
type message struct {
	amqp.Message
	exchange   string
	keys       []string  // where it was sent to: the routing key, and those of CC and BCC
	first      [1]string // where keys mostly is
	ttl        int64     // microseconds; -1: none of its own
	priority   uint8
	persistent bool
}

func (m *message) key() string { return m.keys[0] }

// size is what it takes up.
func (m *message) size() int64 { return int64(len(m.Body)+len(m.Properties)) + 100 }

// read reads the properties. They were looked at when the message came.
func (m *message) read() amqp.Properties {
	p, _ := amqp.ReadProperties(m.Properties)
	return p
}

// rewrite changes the properties.
func (m *message) rewrite(change func(*amqp.Properties)) {
	p := m.read()
	change(&p)
	m.Properties = p.Encode()
}

// replyTo is the name of a queue that is not there: see reply.go.
const replyTo = "amq.rabbitmq.reply-to"

// take takes a message that was published.
func (ch *channel) take(content *amqp.Message, exchange, key string) (*message, *amqp.Error) {
	m, err := readMessage(content, exchange, key)
	if err != nil || !isSpecial(content.Properties) {
		return m, err
	}
	p := m.read()
	if p.Set&userIDFlag != 0 && p.UserID != ch.conn.user {
		return nil, amqp.Errorf(amqp.PreconditionFailed, "user_id property set to '%s' but authenticated user was '%s'", p.UserID, ch.conn.user)
	}
	if p.ReplyTo == replyTo {
		if ch.reply.tag == "" {
			return nil, amqp.Errorf(amqp.PreconditionFailed, "fast reply consumer does not exist: consume from %s first", replyTo)
		}
		m.rewrite(func(p *amqp.Properties) { p.ReplyTo = ch.reply.address })
	}
	return m, m.copies(p.Headers)
}

// Flags of properties, and what each of them is: a short string, a table, an octet or
// a time.
const (
	propertyKinds = "sstoossssTssss"

	headersFlag, replyToFlag, expirationFlag, userIDFlag = 1 << 13, 1 << 9, 1 << 8, 1 << 4
	noFlags                                              = 3 // mean nothing, and RabbitMQ passes them over
)

// isSpecial says whether there are properties that a broker has to look at beyond
// delivery-mode and priority.
func isSpecial(properties []byte) bool {
	return len(properties) >= 2 && binary.BigEndian.Uint16(properties)&(headersFlag|replyToFlag|expirationFlag|userIDFlag) != 0
}

// readMessage reads what a broker has to know of a message.
func readMessage(content *amqp.Message, exchange, key string) (*message, *amqp.Error) {
	m := &message{Message: *content, exchange: exchange, first: [1]string{key}, ttl: -1}
	m.keys = m.first[:]
	if len(m.Properties) > 1 && m.Properties[1]&noFlags != 0 {
		m.Properties = slices.Clone(m.Properties)
		m.Properties[1] &^= noFlags
	}
	mode, priority, ok := skim(m.Properties)
	if ok && isSpecial(m.Properties) {
		p, err := amqp.ReadProperties(m.Properties)
		if ok = err == nil; ok && p.Set&expirationFlag != 0 {
			ms, err := strconv.ParseInt(p.Expiration, 10, 64)
			if err != nil || ms < 0 || ms > maxMillis {
				return nil, amqp.Errorf(amqp.PreconditionFailed, "invalid expiration '%s': it is no number of milliseconds up to %d", p.Expiration, int64(maxMillis))
			}
			m.ttl = ms * 1000
		}
	}
	if !ok {
		return nil, amqp.Errorf(amqp.InternalError, "the properties of a message cannot be read")
	}
	if mode != transient && mode != amqp.Persistent {
		return nil, amqp.Errorf(amqp.PreconditionFailed, "the delivery-mode is %d, and only 1 and 2 mean something", mode)
	}
	m.persistent, m.priority = mode == amqp.Persistent, priority
	return m, nil
}

// transient is the delivery-mode of messages that go with the broker.
const transient = 1

// skim looks how long the properties are, and at two of them.
func skim(b []byte) (mode, priority uint8, ok bool) {
	mode = transient
	if len(b) == 0 {
		return mode, 0, true
	}
	if len(b) < 2 {
		return 0, 0, false
	}
	flags, at := binary.BigEndian.Uint16(b), 2
	for rest := flags &^ noFlags; rest != 0; {
		i, n := bits.LeadingZeros16(rest), 1
		rest &^= 1 << 15 >> i
		switch propertyKinds[i] {
		case 's':
			if at < len(b) {
				n += int(b[at])
			}
		case 't':
			if n = 4; at+4 <= len(b) {
				n += int(binary.BigEndian.Uint32(b[at:]))
			}
		case 'T':
			n = 8
		}
		if at+n > len(b) {
			return 0, 0, false
		}
		switch i {
		case 3:
			mode = b[at]
		case 4:
			priority = b[at]
		}
		at += n
	}
	return mode, priority, at == len(b)
}

// copies reads the headers CC and BCC: more routing keys. Nobody who gets the
// message sees BCC.
func (m *message) copies(headers amqp.Table) *amqp.Error {
	for _, name := range [...]string{"CC", "BCC"} {
		if !headers.Has(name) {
			continue
		}
		list, ok := headers.Get(name).(amqp.Array)
		if !ok {
			return amqp.Errorf(amqp.PreconditionFailed, "the header %s is no list of routing keys", name)
		}
		m.keys = append(m.keys, texts(list)...)
	}
	if headers.Has("BCC") {
		m.rewrite(func(p *amqp.Properties) { p.Headers = headers.Without("BCC") })
	}
	return nil
}

// texts are the strings of a list; what else it holds is passed over.
func texts(list amqp.Array) (all []string) {
	for _, item := range list {
		if s, ok := item.(string); ok {
			all = append(all, s)
		}
	}
	return all
}
