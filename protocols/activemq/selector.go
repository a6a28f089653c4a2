package activemq

import (
	"slices"
	"strconv"
	"strings"
)

// Selectors
//
// A selector is SQL's condition on a message's headers: colour = 'red' AND price
// > 10. A header that is not there is null, and so is what is said of it: only
// what is true selects. Headers are text over STOMP; one that is compared with a
// number is read as a number of that kind: 10.5 is more than 10.0, and cannot be compared
// with 10; nor can a number beyond 32 bits. That, and that text has no greater and smaller,
// is ActiveMQ's choice.
//
// TRUE = flag means flag = TRUE. ActiveMQ 5.17 fails at the former, and delivers nothing.
//
// Left out, and refused: functions such as REGEX, comments, and arithmetic, which
// ActiveMQ takes and then fails at, as text cannot be multiplied.
type selector struct{ value value }

func (s *selector) matches(m *message) bool { return s == nil || s.value(m) == true }

// selectable is an entry's message as selectors see it.
func (e *entry) selectable() *message {
	if e.returns == 0 {
		return e.message
	}
	m := *e.message // other entries may share it
	m.cameBack = e.returns
	return &m
}

// value is what an expression comes to with a message: a string, a decimal, a
// bool, or nil for null.
type value func(m *message) any

// numbers and headers are a message's fields by the names that JMS gives them. Any other name is a property's.
var numbers = map[string]func(m *message) (int64, width){
	"JMSPriority":       func(m *message) (int64, width) { return int64(m.priority), bits32 },
	"JMSTimestamp":      func(m *message) (int64, width) { return m.timestamp, bits64 },
	"JMSExpiration":     func(m *message) (int64, width) { return m.expires, bits64 },
	"JMSXDeliveryCount": func(m *message) (int64, width) { return int64(m.cameBack + 1), bits32 },
	groupSequence:       func(m *message) (int64, width) { return m.sequence, bits32 },
}

var headers = map[string]func(m *message) (string, bool){
	"JMSMessageID":     func(m *message) (string, bool) { return m.id, true },
	"JMSCorrelationID": func(m *message) (string, bool) { return m.orEmpty(m.correlation, "correlation-id") },
	"JMSType":          func(m *message) (string, bool) { return m.orEmpty(m.kind, "type") },
	"JMSReplyTo":       func(m *message) (string, bool) { return m.reply.key(), m.reply.name != "" },
	"JMSDestination":   func(m *message) (string, bool) { return m.to.key(), true },
	"JMSXGroupID":      func(m *message) (string, bool) { return m.group, m.hasGroup },
	"JMSDeliveryMode": func(m *message) (string, bool) {
		if m.persistent {
			return "PERSISTENT", true
		}
		return "NON_PERSISTENT", true
	},
}

// orEmpty returns a field, and whether its header was sent. An empty one is among the properties: see kept.
func (m *message) orEmpty(field, name string) (string, bool) {
	_, empty := m.property(name)
	return field, field != "" || empty
}

func header(name string) value {
	if slices.Contains(kept, name) { // selectors know these only by their JMS names
		return func(*message) any { return nil }
	}
	if name == "JMSRedelivered" {
		return func(m *message) any { return m.cameBack > 0 }
	}
	if get := numbers[name]; get != nil {
		return func(m *message) any {
			n, width := get(m)
			d, _ := parseDecimal(strconv.FormatInt(n, 10))
			d.width = width
			return d
		}
	}
	get := headers[name]
	if get == nil {
		get = func(m *message) (string, bool) { return m.property(name) }
	}
	return func(m *message) any {
		if text, ok := get(m); ok {
			return text
		}
		return nil
	}
}

// compare says how a stands to b; false: they cannot be compared.
func compare(a, b any) (order int, ok bool) {
	switch b := b.(type) {
	case decimal:
		switch a := a.(type) {
		case decimal:
			return a.compare(b), true
		case string:
			parse := parseDecimal
			if b.width == withPoint {
				parse = parseDouble
			}
			n, ok := parse(strings.TrimSpace(a))
			return n.compare(b), ok && n.width <= b.width
		}
	case string:
		switch a := a.(type) {
		case string:
			return strings.Compare(a, b), true
		default:
			order, ok = compare(b, a)
			return -order, ok
		}
	case bool:
		switch a := a.(type) {
		case bool:
			if a == b {
				return 0, true
			}
			return 1, true
		case string:
			if strings.EqualFold(a, "true") == b {
				return 0, true
			}
			return 1, true
		}
	}
	return 0, false
}

// like says whether text fits a pattern of LIKE: "%" for any text, "_" for one
// letter; behind escape, these two and escape stand for themselves. As in ActiveMQ,
// it escapes nothing else.
func like(text, pattern []rune, escape rune) bool {
	escapes := func(p int) bool {
		return escape != 0 && pattern[p] == escape && p+1 < len(pattern) && slices.Contains([]rune{'%', '_', escape}, pattern[p+1])
	}
	// Where to go back to when the text does not fit: the last "%".
	star, from := -1, 0
	t, p := 0, 0
	for t < len(text) {
		if p < len(pattern) && pattern[p] == '%' && !escapes(p) {
			star, from = p, t
			p++
			continue
		}
		if p < len(pattern) {
			at := p
			isEscaped := escapes(p)
			if isEscaped {
				at++
			}
			if pattern[at] == text[t] || pattern[at] == '_' && !isEscaped {
				t, p = t+1, at+1
				continue
			}
		}
		if star < 0 {
			return false
		}
		from++
		t, p = from, star+1
	}
	for p < len(pattern) && pattern[p] == '%' && !escapes(p) {
		p++
	}
	return p == len(pattern)
}
