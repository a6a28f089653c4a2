package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

func TestStreamFromAClustersOlderJournals(t *testing.T) {
	type noted struct {
		mirrors          amqp.LongString
		synced, messages uint64
	}
	for name, nodes := range map[string][3]noted{ // five messages were confirmed
		"the ends differ":   {{"\x01\x02", 7, 8}, {"\x01\x02", 7, 6}, {"\x01\x02", 7, 5}},
		"shut down in turn": {{"", 1, 5}, {"\x01", 3, 5}, {"\x01\x02", 7, 2}},
		"two are not whole": {{"\x01\x02", 1, 5}, {"\x01\x02", 1, 2}, {"\x01\x02", 1, 2}},
		"a disk lags":       {{"\x01", 3, 5}, {"", 1, 2}, {"\x01", 3, 0}},
	} {
		w := mirroredWorld(t, 3, 0)
		for i, has := range nodes {
			b := w.nodes[i].broker
			for range 2 { // when it was made, and when its copies last changed
				b.journal.record(0, &queueMade{VHost: "/", Number: 1, QueueDeclare: *asStream(), Mirrors: has.mirrors, Synced: has.synced})
			}
			for id := range has.messages + 1 {
				b.journal.pending = amqp.AppendMessage(b.journal.pending, 0, &entryStored{Queue: 1, Number: id + 1, Expires: 1}, &amqp.Message{Properties: []byte{0, 0}}, 0)
			}
			b.journal.record(0, &entryGone{1, has.messages + 1}) // a new leader lacked it
		}
		w.run(5_000_000)
		for _, step := range []func(int){w.crash, w.start} {
			for i := range nodes {
				step(i)
			}
			w.run(5_000_000)
		}
		w.client(2).publish("s", "new")
		read := len(w.client(1).readFrom("first").offsets())
		for _, i := range w.nodes[2].broker.queues[1].quorumMembers() {
			if all := w.nodes[i].broker.Queue("/", "s"); read < 6 || len(all) != read || string(all[read-1].Body) != "new" {
				t.Errorf("%s: %d were read and member %d has %d, expected the same six or more", name, read, i, len(all))
			}
		}
	}
}
