//go:build !js

package rabbitmq

import (
	"bytes"
	"encoding/binary"

	"grapevine/protocols/amqp"
)

// A large body that goes to many classic queues is written once, as in RabbitMQ's message store.
// In each file of the journal, the bodies on countedChannel count from 0. A record on sharedChannel
// has such a number in place of its body. Neither may change its place among the others.
const (
	largeBodyBytes = 4096 // RabbitMQ's queue_index_embed_msgs_below
	sharedChannel  = 1
	countedChannel = 2
)

// writtenBodies are the large bodies of the file that is being written.
type writtenBodies struct {
	count   uint64
	numbers map[*byte]uint64 // by where they are in memory
	latest  []byte
}

// share writes a large entry down, without its body if the file has that. false: the caller must write it.
func (j *journal) share(q *queue, e *entry) bool {
	w, m := &j.bodies, e.msg
	if !j.shares || len(m.Body) < largeBodyBytes {
		return false
	}
	if bytes.Equal(m.Body, w.latest) { // another node sends it once for each queue
		m.Body = w.latest
	}
	w.latest, j.stored = m.Body, stored(q, e)
	number, has := w.numbers[&m.Body[0]]
	if !has {
		if w.numbers == nil {
			w.numbers = map[*byte]uint64{}
		}
		w.numbers[&m.Body[0]] = w.count
		w.count++
		j.pending = j.encoder.AppendMessage(j.pending, countedChannel, &j.stored, &m.Message, 0)
		return true
	}
	short := amqp.Message{Properties: m.Properties, Body: binary.BigEndian.AppendUint64(nil, number)}
	j.pending = j.encoder.AppendMessage(j.pending, sharedChannel, &j.stored, &short, 0)
	return true
}

// trim forgets all but the latest body, so that consumed ones leave the memory.
func (w *writtenBodies) trim() {
	if len(w.numbers) > 1 {
		w.numbers = map[*byte]uint64{&w.latest[0]: w.numbers[&w.latest[0]]}
	}
}

// readBodies are the large bodies of the file that is being read.
type readBodies [][]byte

// resolve gives a record's message its body, and says false if the file lacks it.
func (r *readBodies) resolve(channel uint16, m *amqp.Message) bool {
	switch {
	case m == nil:
	case channel == sharedChannel:
		if len(m.Body) != 8 || binary.BigEndian.Uint64(m.Body) >= uint64(len(*r)) {
			return false
		}
		m.Body = (*r)[binary.BigEndian.Uint64(m.Body)]
	case channel == countedChannel:
		*r = append(*r, m.Body)
	}
	return true
}
