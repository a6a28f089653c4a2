package rabbitmq

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
)

// Records become queues and messages again: those of the journal after a restart, and those
// that mirrors and members of quorum queues are sent.

// recover reads what a former life of the broker has left.
func (b *Broker) recover(now int64) error {
	j := &b.journal
	files := j.disk.List(filePrefix)
	var content []amqp.Method
	var messages []*amqp.Message
	for i := len(files) - 1; i >= 0; i-- {
		number, err := strconv.ParseUint(strings.TrimPrefix(files[i], filePrefix), 10, 64)
		if err != nil {
			return fmt.Errorf("rabbitmq: %q is no journal of ours", files[i])
		}
		j.number = max(j.number, number)
		if content != nil {
			continue
		}
		if content, messages, err = b.readFile(now, files[i]); err != nil {
			return err
		}
		if !slices.ContainsFunc(content, func(m amqp.Method) bool { _, ok := m.(*begun); return ok }) && i > 0 {
			content = nil // its beginning was never finished
		}
	}
	for i, m := range content {
		if c, ok := m.(change); !ok || c.durable(b) {
			b.replay(now, m, messages[i])
		}
	}
	b.convertStreams()
	b.events = line[Event]{} // this is no news
	for node := range b.nodes {
		b.nodes[node].ranBefore = len(files) > 0
	}
	j.old = files
	b.beginFile(now)
	return b.failed
}

// readFile reads a journal, up to where a crash has cut it off.
func (b *Broker) readFile(now int64, file string) (content []amqp.Method, messages []*amqp.Message, err error) {
	reader := amqp.Reader{MaxFrame: 1 << 40}
	assembler := amqp.Assembler{Other: records}
	var bodies readBodies
	buffer := make([]byte, 256<<10)
	for offset := int64(0); ; {
		n, at, err := b.journal.disk.ReadAt(now, file, buffer, offset)
		if err != nil {
			return nil, nil, fmt.Errorf("rabbitmq: reading %s: %w", file, err)
		}
		b.readyAt = max(b.readyAt, at)
		if n == 0 {
			return content, messages, nil
		}
		offset += int64(n)
		reader.Receive(buffer[:n])
		for {
			f, ok, err := reader.Next()
			if err != nil {
				return nil, nil, fmt.Errorf("rabbitmq: %s is damaged before byte %d: %w", file, offset, err)
			}
			if !ok {
				break
			}
			m, msg, err := assembler.Next(f)
			if err != nil {
				return nil, nil, fmt.Errorf("rabbitmq: %s is damaged before byte %d: %w", file, offset, err)
			}
			if !bodies.resolve(f.Channel, msg) {
				return nil, nil, fmt.Errorf("rabbitmq: %s lacks a body before byte %d", file, offset)
			}
			if m != nil {
				content, messages = append(content, m), append(messages, msg)
			}
		}
	}
}

// replay does what a record says.
func (b *Broker) replay(now int64, m amqp.Method, msg *amqp.Message) {
	switch m := m.(type) {
	case change:
		m.apply(b, now)
	case *quorumLogged, *quorumSnapshot:
		b.recall(m)
	case *members:
		b.before, b.version = nodeSet(m.Running), m.Version
	case *queuesNumbered:
		b.noteNumbers(m)
	case *entryStored:
		b.restore(now, m, msg)
	case *entryMoved:
		if q := b.queues[m.Queue]; q != nil && q.process != nil {
			q.process.move(m)
		}
	case *entryGone:
		if q := b.queues[m.Queue]; q != nil && q.process != nil {
			b.replayGone(q, m.Number)
		}
	case *entriesMarked:
		if q := b.queues[m.Queue]; q != nil && q.process != nil {
			for _, id := range unpackIDs(m.Given) {
				if e := q.process.find(id); e != nil {
					e.again = true
				}
			}
			for _, id := range unpackIDs(m.Gone) {
				b.replayGone(q, id)
			}
		}
	}
}

func (b *Broker) replayGone(q *queue, id uint64) {
	if p := q.process; q.isStream() {
		p.lastID = max(p.lastID, id) // it counts on even if all its messages are gone
		// A log's record is for all before it too. An older journal's is not: see convertStreams.
		for e := p.head(); e != nil && e.id < id && !b.journal.isBeingRead(); e = p.head() {
			b.replayGone(q, e.id)
		}
	}
	if e := q.process.takeOut(id); e != nil {
		q.process.received.strip(e)
		b.release(e)
	}
}

// restore puts a message into a queue as its record has it.
func (b *Broker) restore(now int64, m *entryStored, content *amqp.Message) *entry {
	q := b.queues[m.Queue]
	if q == nil || q.process == nil || m.Number <= q.process.lastID && q.process.has(m.Number) {
		return nil
	}
	msg, err := readMessage(content, m.Exchange, m.Key)
	if err != nil {
		return nil
	}
	msg.addKeys(m.Keys)
	e := q.process.newEntry(now, m.Number, msg)
	if e.again, e.expires = m.Again, machine.Never; m.Expires != 0 {
		e.expires = int64(m.Expires)
	}
	if !b.journal.isBeingRead() { // there what a mirror has thrown away looks as if it was consumed
		e.origin = m.Origin
		q.process.received.add(e)
	}
	e.kept = b.keeps(q, msg)
	b.used += msg.size()
	q.process.add(e)
	return e
}
