package activemq

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/stomp"
)

// setByJMS takes a header that has the name which JMS gives to a field of a message,
// and says whether it has. Such a header counts before STOMP's own, and the message
// comes with STOMP's alone: sent as JMSCorrelationID, received as correlation-id.
func (m *message) setByJMS(h stomp.Header) (set bool, err error) {
	switch h.Name {
	case "JMSCorrelationID":
		m.correlation = h.Value
	case "JMSType":
		m.kind = h.Value
	case "JMSReplyTo":
		m.reply, m.replyHeader = parseJMSDestination(h.Value), ""
	case "JMSExpiration":
		m.expires, err = strconv.ParseInt(h.Value, 10, 64)
	case "JMSTimestamp":
		m.timestamp, err = strconv.ParseInt(h.Value, 10, 64)
	case "JMSPriority":
		m.priority, err = strconv.Atoi(h.Value)
		m.priority = jmsPriority(m.priority)
	case "JMSDeliveryMode":
		m.persistent, err = isPersistentMode(h.Value)
	default:
		return false, nil
	}
	return true, err
}

// jmsPriority brings a priority into 0 to 9. ActiveMQ first cuts it to a signed byte: 255 is the lowest.
func jmsPriority(n int) int { return max(0, min(int(int8(n)), 9)) }

// keepEmptyByJMS lets a field's JMS header, if one was sent, decide whether the field is
// among the properties as an empty one: see kept.
func (m *message) keepEmptyByJMS(f *stomp.Frame, jmsName, name string) {
	switch value, sent := f.Look(jmsName); {
	case value != "":
		m.properties = slices.DeleteFunc(m.properties, func(h stomp.Header) bool { return h.Name == name })
	case sent:
		m.setProperty(name, "")
	}
}

// parseJMSDestination reads "topic://news". All else is a queue's name as it stands,
// even /topic/news.
func parseJMSDestination(text string) destination {
	if d := parseKey(text); d.key() == text {
		return d
	}
	return destination{name: text}
}

// isPersistentMode reads a delivery mode of JMS, by its name or its number.
func isPersistentMode(text string) (bool, error) {
	const persistentMode = 2
	switch strings.ToUpper(text) {
	case "PERSISTENT":
		return true, nil
	case "NON_PERSISTENT":
		return false, nil
	}
	mode, err := strconv.Atoi(text)
	return mode == persistentMode, err
}
