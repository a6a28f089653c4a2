package rabbitmq

import "grapevine/protocols/amqp"

// alarm says whether a node is short of memory. While one is, all nodes that run with it block their
// publishers, as RabbitMQ's do: these may be the ones that fill its queues.
type alarm struct{ On bool }

func (*alarm) ID() amqp.ID                       { return ownClass | 68 }
func (m *alarm) Arguments(see func(string, any)) { see("on", &m.On) }

// isAlarmed says whether this node or another is short of memory.
func (b *Broker) isAlarmed() bool { return b.used > b.config.MemoryBytes || b.alarms > 0 }

// waitsForMemory says whether an alarm holds the connection up. A guest that has only published
// before the alarm is still read from, as at RabbitMQ: its acknowledgements may end the alarm.
func (c *conn) waitsForMemory() bool {
	// RabbitMQ would read an ended connection after the alarm. Here it does not wait, as its
	// exclusive queues and unacknowledged messages may hold the very room that it waits for.
	if c.ended && c.broker.excess < c.broker.config.MemoryBytes/4 {
		return false
	}
	return c.broker.isAlarmed() && (c.overfills || c.publishes && !c.broker.config.Guests)
}

// tellAlarm brings the other nodes up to date.
func (b *Broker) tellAlarm() {
	for node := range b.nodes {
		on := b.used > b.config.MemoryBytes && b.running.has(node)
		if l := b.nodes[node].link; l != nil && l.warned != on {
			l.warned = on
			l.say(&alarm{on})
		}
	}
}

// hearAlarm notes what the link's node has said. Its alarm also ends with the link.
func (l *link) hearAlarm(on bool) {
	if l.alarmed == on {
		return
	}
	b := l.broker
	if l.alarmed = on; on {
		b.alarms++
	} else if b.alarms--; !b.isAlarmed() {
		b.unblock()
	}
}
