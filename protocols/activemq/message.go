package activemq

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/stomp"
)

// message is what was sent, once for all who receive it at one destination.
type message struct {
	id                             string
	from                           Conn
	to                             destination
	original                       string // where it was sent to first, if elsewhere
	persistent                     bool
	expires, timestamp             int64 // ms since 1970; expires 0 or less: never
	priority                       int
	correlation, kind, replyHeader string
	group                          string         // all of one go to one consumer; it does not come with the message
	sequence                       int64          // in its group: see queue.go
	reply                          destination    // where answers go; else replyHeader stands as it is
	properties                     []stomp.Header `image:"fixed"` // see wasm/sim/image
	hasGroup                       bool           // "" is a group, too
	isBytes                        bool           // it came with a content-length, and leaves with one
	body                           []byte         `image:"fixed"`
	isEnd                          bool           // no message, but the mark behind the last one of a queue's browser
	cameBack                       int            // how often; only in what selectors see: see entry.selectable

	synced int64 // when the disk has it, where somebody waits for that

	refs    int      // entries and transactions that hold it
	dead    bool     // it has gone to ActiveMQ.DLQ once, and does not again
	anyDead *bool    // shared by the copies of one SEND: whether one of them has gone there; nil: it has no copies
	number  uint64   // in the journal; 0: not there
	left    []uint64 // who still needs it there: see ending.who
}

// overheadBytes is what a message takes besides its body, unless its headers are longer. ActiveMQ counts about as much.
const overheadBytes = 1024

func (m *message) size() int64 {
	headers := len(m.correlation) + len(m.kind) + len(m.replyHeader) + len(m.group)
	for _, h := range m.properties {
		headers += len(h.Name) + len(h.Value)
	}
	return int64(len(m.body) + max(headers, overheadBytes))
}

// entry is a message on its way to one receiver: states.go.
type entry struct {
	*message
	state   state
	returns int           // how often consumers have left it behind
	queue   *queue        // where it waits; nil: for a topic's subscriber
	turn    uint64        // in which that queue took it up
	home    *durable      // the durable subscriber for which it is kept; nil: none
	sub     *subscription // who has it, from dispatched on
	ack     string        // the name by which it is acknowledged
	refused bool          // by a NACK in a transaction
	counts  bool          // for the prefetch of sub
}

// What a SEND's headers are to the broker. All others are the message's own
// properties, which come with it and can be selected by.
var known = []string{
	"destination", "correlation-id", "expires", "timestamp", "priority", "type", "reply-to", "persistent", "receipt", "transaction",
	"message-id", "redelivered", "subscription", "JMSXUserID", "JMSXGroupID", "content-length",
}

// kept are those of them that come with the message even if they are empty.
var kept = []string{"correlation-id", "type", "reply-to"}

// groupSequence is a number for the broker alone.
const groupSequence = "JMSXGroupSeq"

// newMessage reads a SEND. The real broker drops a connection that sends no
// number where one belongs, and so do we.
func (c *conn) newMessage(now int64, f *stomp.Frame) (*message, error) {
	m := &message{from: c.id, priority: 4, timestamp: c.broker.config.Wall(now), body: f.Body}
	number := func(name string, to *int64) (err error) {
		if value, ok := f.Look(name); ok {
			*to, err = strconv.ParseInt(value, 10, 64)
		}
		return err
	}
	priority := int64(m.priority)
	err := errors.Join(number("expires", &m.expires), number("timestamp", &m.timestamp), number("priority", &priority), number(groupSequence, &m.sequence))
	if err != nil {
		return nil, errAbrupt
	}
	m.priority = jmsPriority(int(priority))
	m.correlation = f.Get("correlation-id")
	m.kind = f.Get("type")
	m.group, m.hasGroup = f.Look("JMSXGroupID")
	if reply, ok := f.Look("reply-to"); ok {
		m.replyHeader = reply
		if strings.HasPrefix(reply, "/") {
			if to, err := c.parseDestinations(reply); err == nil && len(to) == 1 {
				m.reply = to[0]
			}
		}
	}
	m.persistent = f.Get("persistent") == "true"
	_, m.isBytes = f.Look("content-length")
	for i, h := range f.Headers {
		if slices.Contains(known, h.Name) && !(h.Value == "" && slices.Contains(kept, h.Name)) || slices.ContainsFunc(f.Headers[:i], func(o stomp.Header) bool { return o.Name == h.Name }) {
			continue
		}
		if set, err := m.setByJMS(h); err != nil {
			return nil, errAbrupt
		} else if !set {
			m.properties = append(m.properties, h)
		}
	}
	m.keepEmptyByJMS(f, "JMSCorrelationID", "correlation-id")
	m.keepEmptyByJMS(f, "JMSType", "type")
	return m, nil
}

// property returns one of the message's own.
func (m *message) property(name string) (string, bool) {
	for i := range m.properties {
		if m.properties[i].Name == name {
			return m.properties[i].Value, true
		}
	}
	return "", false
}

// setProperty adds or replaces one, in a new list: copies of a message share the old one.
func (m *message) setProperty(name, value string) {
	others := slices.DeleteFunc(slices.Clone(m.properties), func(h stomp.Header) bool { return h.Name == name })
	m.properties = append(others, stomp.Header{Name: name, Value: value})
}

// frame writes an entry as its subscriber gets it.
func (c *conn) frame(e *entry, s *subscription) *stomp.Frame {
	f := &stomp.Frame{Command: "MESSAGE", Body: e.body}
	add := func(name, value string) {
		if value != "" {
			f.Add(name, value)
		}
	}
	if s.hasName {
		f.Add("subscription", s.name)
	}
	f.Add("destination", c.say(e.to))
	f.Add("message-id", e.id)
	if e.isEnd {
		f.Add("browser", "end")
		return f
	}
	add("ack", e.ack)
	f.Add("expires", strconv.FormatInt(e.expires, 10))
	f.Add("priority", strconv.Itoa(e.priority))
	f.Add("timestamp", strconv.FormatInt(e.timestamp, 10))
	if e.persistent {
		f.Add("persistent", "true")
	}
	if e.returns > 0 {
		f.Add("redelivered", "true")
	}
	add("correlation-id", e.correlation)
	add("type", e.kind)
	if e.reply.name != "" {
		f.Add("reply-to", c.say(e.reply))
	} else {
		add("reply-to", e.replyHeader)
	}
	if _, sent := e.property("original-destination"); !sent { // as in ActiveMQ, the sender's own wins
		add("original-destination", e.original)
	}
	if e.isBytes {
		f.Add("content-length", strconv.Itoa(len(e.body)))
	}
	for _, h := range e.properties {
		if (h.Name != "ack" || e.ack == "") && h.Name != groupSequence {
			f.Headers = append(f.Headers, h)
		}
	}
	return f
}
