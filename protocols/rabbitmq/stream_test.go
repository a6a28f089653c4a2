package rabbitmq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

func asStream(arguments ...amqp.Entry) *amqp.QueueDeclare {
	return &amqp.QueueDeclare{Queue: "s", Durable: true, Declared: append(amqp.Table{{Name: "x-queue-type", Value: "stream"}}, arguments...)}
}

// offsets are those of the deliveries that a client has heard since the last time.
func (c *client) offsets() (all []int64) {
	for _, m := range c.hear() {
		if _, ok := m.Method.(*amqp.BasicDeliver); ok {
			p, _ := amqp.ReadProperties(m.message.Properties)
			offset, _ := amqp.Integer(p.Headers.Get(streamOffset))
			all = append(all, offset)
		}
	}
	return all
}

// A stream is at all nodes. When its leader crashes, its readers go on where they were.
func TestStreamOutlastsItsLeader(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.client(0).ask(asStream())
	w.run(1_000_000)
	c := w.client(1)
	c.ask(&amqp.BasicQos{PrefetchCount: 100})
	c.ask(&amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: "first"}}})
	next := int64(0)
	for range 2 {
		for range 5 {
			w.client(2).publish("s", "a message")
		}
		w.run(1_000_000)
		for _, offset := range c.offsets() {
			if offset != next {
				t.Fatalf("offset %d came, expected %d", offset, next)
			}
			next++
		}
		if w.nodes[0].broker != nil {
			w.crash(0)
			w.run(5_000_000)
		}
	}
	if next != 10 {
		t.Errorf("%d messages came, expected 10", next)
	}
}

// The acks of a channel's consumers travel together to the stream's node, and each makes
// room for its own consumer there.
func TestStreamReadersAtAnotherNode(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.client(0).ask(asStream())
	w.run(1_000_000)
	c := w.client(1)
	c.ask(&amqp.BasicQos{PrefetchCount: 1})
	for range 2 {
		c.ask(&amqp.BasicConsume{Queue: "s"})
	}
	for range 3 {
		w.client(0).publish("s", "a message")
	}
	w.run(1_000_000)
	c.hear()
	for _, step := range []struct {
		ack  amqp.BasicAck
		want []int64
	}{{amqp.BasicAck{DeliveryTag: 2}, []int64{1}}, {amqp.BasicAck{DeliveryTag: 3, Multiple: true}, []int64{1, 2}}} {
		c.say(1, &step.ack)
		w.run(1_000_000)
		if got := c.offsets(); !slices.Equal(got, step.want) {
			t.Fatalf("after the ack of %d the offsets %v came, expected %v", step.ack.DeliveryTag, got, step.want)
		}
	}
}

// When a segment is full, a stream lets go of what is beyond its size or its age.
func TestStreamRetention(t *testing.T) {
	segment := amqp.Entry{Name: "x-stream-max-segment-size-bytes", Value: int32(1000)}
	for _, test := range []struct {
		limit amqp.Entry
		first int64 // that is left
	}{{amqp.Entry{Name: "x-max-length-bytes", Value: int32(500)}, 15}, {amqp.Entry{Name: "x-max-age", Value: "6s"}, 14}, {amqp.Entry{Name: "x-max-age", Value: "1h"}, 0}} {
		w := newWorld(t, Config{}, 1)
		c := w.client(0)
		c.ask(asStream(segment, test.limit))
		for range 20 {
			c.publish("s", strings.Repeat("x", 100))
			w.run(1_000_000)
		}
		c.ask(&amqp.BasicQos{PrefetchCount: 100})
		c.say(1, &amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: "first"}}})
		if all := c.offsets(); len(all) == 0 || all[0] != test.first {
			t.Errorf("%v: offsets %v are left, expected them from %d on", test.limit, all, test.first)
		}
	}
}

// A consumer may begin with what came at a time, or later.
func TestStreamFromTime(t *testing.T) {
	w := newWorld(t, Config{Wall: func(now int64) int64 { return 1_700_000_000_000 + now/1000 }}, 1)
	c := w.client(0)
	c.ask(asStream())
	for range 10 {
		c.publish("s", "a message")
		w.run(1_000_000)
	}
	c.ask(&amqp.BasicQos{PrefetchCount: 100})
	for range 4 { // at any moment within a second
		c.say(1, &amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: amqp.Time(1_700_000_007)}}})
		if all := c.offsets(); len(all) != 3 || all[0] != 7 {
			t.Errorf("offsets %v came, expected 7 to 9", all)
		}
		w.run(300_300)
	}
}

// No segment fills while publishers are blocked, so retention must not wait for that.
func TestFullStreamsKeepTheirLimits(t *testing.T) {
	long := strings.Repeat("x", 1000)
	age, length := amqp.Entry{Name: "x-max-age", Value: "2s"}, amqp.Entry{Name: "x-max-length-bytes", Value: int32(2500)}
	for name, c := range map[string]struct {
		limit        amqp.Entry
		header, body string
		left         []int64
	}{
		"age":     {age, "", long, []int64{5}},
		"bodies":  {length, "", long, []int64{3, 4, 5}},
		"headers": {length, long, "", []int64{3, 4, 5}},
		"within":  {amqp.Entry{Name: "x-max-age", Value: "1h"}, "", long, []int64{0, 1, 2, 3, 4}},
	} {
		for _, nodes := range []int{1, 3} {
			w := newWorld(t, Config{Guests: true, MemoryBytes: 5000}, nodes)
			w.run(1_000_000)
			writer, reader := w.client(0), w.client(nodes-1)
			writer.ask(asStream(c.limit))
			p := amqp.Properties{Headers: amqp.Table{{Name: "h", Value: c.header}}}
			for range 6 {
				writer.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: "s"}, &amqp.Message{Properties: p.Encode(), Body: []byte(c.body)}, 0))
			}
			w.run(3_000_000)
			reader.ask(&amqp.BasicQos{PrefetchCount: 100})
			reader.say(1, &amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: "first"}}})
			w.run(100_000)
			if got := reader.offsets(); !slices.Equal(got, c.left) {
				t.Errorf("%s, %d nodes: the stream has %v, expected %v", name, nodes, got, c.left)
			}
		}
	}
}

// A reader that has had no message yet keeps its place too when another node takes over.
func TestIdleStreamReaderMissesNothing(t *testing.T) {
	for from, earlier := range map[any]int{"next": 1, "1s": 1, "last": 0, int64(2): 1} {
		for node := 1; node <= 2; node++ {
			w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
			w.run(1_000_000)
			w.client(0).ask(asStream())
			reader, writer := w.client(node), w.client(3-node)
			for range earlier {
				writer.publish("s", "earlier")
			}
			w.run(2_000_000)
			reader.ask(&amqp.BasicQos{PrefetchCount: 100})
			reader.ask(&amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: from}}})
			w.end(0, true)
			for range 100 {
				writer.publish("s", "a message")
				w.run(200)
			}
			w.run(100_000)
			want, isOffset := from.(int64)
			if !isOffset {
				want = int64(earlier)
			}
			if got := reader.offsets(); len(got) == 0 || got[0] != want {
				t.Errorf("from %v at node %d: began with %v, expected %d", from, node, got[:min(len(got), 1)], want)
			}
		}
	}
}

// readFrom begins to consume the stream.
func (c *client) readFrom(offset any) *client {
	c.ask(&amqp.BasicQos{PrefetchCount: 1000})
	c.say(1, &amqp.BasicConsume{Queue: "s", Wanted: amqp.Table{{Name: streamOffset, Value: offset}}})
	c.w.run(100_000)
	return c
}

// A reader who has stored an offset would miss messages if the stream counted from 0 again.
func TestEmptiedStreamCountsOn(t *testing.T) {
	for _, nodes := range []int{1, 3} {
		w := newWorld(t, Config{TickMicros: 2_000_000}, nodes)
		w.waitForDisks(true)
		w.run(1_000_000)
		c := w.client(0)
		c.ask(asStream(amqp.Entry{Name: "x-max-length-bytes", Value: 5}, amqp.Entry{Name: "x-stream-max-segment-size-bytes", Value: 5}))
		w.end(1%nodes, true) // in a cluster it never sees the message, and leads later
		w.start(0)
		w.run(1_000_000)
		w.client(0).publish("s", "too long to stay")
		for _, node := range []int{1, 1, 1, 2, 0} {
			w.run(1_000_000)
			w.end(node%nodes, true)
			w.run(1_000_000)
			w.start(node % nodes)
		}
		w.run(1_000_000)
		w.client(0).publish("s", "new")
		if got := w.client(0).readFrom("first").offsets(); !slices.Equal(got, []int64{1}) {
			t.Errorf("%d nodes: the stream has the offsets %v, expected 1", nodes, got)
		}
	}
}

// An offset that was read must never be given to another message.
func TestStreamDeliversOnlyWhatIsSafe(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	writer := w.client(0)
	writer.ask(asStream())
	reader := w.client(0).readFrom("first")
	expect := func(when string, c *client, want ...int64) {
		if got := c.offsets(); !slices.Equal(got, want) {
			t.Errorf("%s: the offsets %v came, expected %v", when, got, want)
		}
	}
	writer.publish("s", "safe")
	expect("before the disks have it", reader)
	w.run(100_000)
	expect("after that", reader, 0)
	w.cut(0, 1, true)
	w.cut(0, 2, true)
	for range 2 { // before and after the leader has noticed
		writer.publish("s", "in the minority")
		w.run(5_000_000)
		expect("in the minority", reader)
	}
	expect("to a new reader there", w.client(0).readFrom("first"), 0)
	w.crash(1)
	w.crash(2)
	w.heal()
	w.start(1)
	w.run(5_000_000)
	expect("with a majority again", reader, 1, 2)
}

// Limits take no message away that readers could not have yet.
func TestStreamIsReadBeforeItIsTrimmed(t *testing.T) {
	w := newWorld(t, Config{}, 1)
	writer := w.client(0)
	writer.ask(asStream(amqp.Entry{Name: "x-max-length-bytes", Value: 5}, amqp.Entry{Name: "x-stream-max-segment-size-bytes", Value: 5}))
	reader := w.client(0).readFrom("first")
	for range 4 {
		writer.publish("s", "12345")
	}
	w.run(100_000)
	if read, left := reader.offsets(), w.client(0).readFrom("first").offsets(); len(read) != 4 || len(left) != 1 {
		t.Errorf("%v were read and %v are left, expected four and one", read, left)
	}
}

// The next leader sends again what is still on its way from one that shuts down.
func TestStreamIsReadOnceAcrossAShutdown(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.further[[2]int{1, 2}] = 10_000
	w.run(1_000_000)
	writer := w.client(2)
	writer.ask(asStream())
	reader := w.client(1).readFrom("first")
	writer.publish("s", "a message")
	w.run(23_000)
	w.nodes[2].broker.Shutdown(w.agenda.Now)
	w.drain(w.nodes[2])
	w.run(1_000_000)
	if got := reader.offsets(); !slices.Equal(got, []int64{0}) {
		t.Errorf("the offsets %v came, expected 0 once", got)
	}
}

// A node that is no member has no messages, and must not take over.
func TestStreamWaitsForAWholeCopy(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: 2}))
	c.publish("s", "a message")
	w.run(1_000_000)
	w.end(0, true)
	w.run(700)
	w.end(1, true)
	w.run(5_000_000)
	w.start(0)
	w.start(1)
	w.run(5_000_000)
	if got := w.client(2).readFrom("first").offsets(); len(got) != 1 {
		t.Errorf("the stream has the offsets %v, expected 0", got)
	}
}

func TestStreamIsReadWhenTheDiskHasRoomAgain(t *testing.T) {
	for _, nodes := range []int{1, 2} {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, nodes)
		w.run(1_000_000)
		w.client(0).ask(asStream())
		reader, disk := w.client(0).readFrom("first"), &w.nodes[nodes-1].disk
		disk.MaxBytes = 1
		w.client(0).publish("s", "a message")
		w.run(3_000_000)
		early := reader.offsets()
		disk.MaxBytes = 0
		w.run(1_000_000)
		if late := reader.offsets(); len(early) != 0 || len(late) != 1 {
			t.Errorf("%d nodes: %v came while the disk was full and %v afterwards, expected none and one", nodes, early, late)
		}
	}
}

// Autoheal may choose the side that has none of the confirmed messages.
func TestStreamOutlastsAutoheal(t *testing.T) {
	for _, size := range []int{3, 5} {
		w := newWorld(t, Config{TickMicros: 2_000_000, Partitions: Autoheal}, 5)
		w.run(1_000_000)
		w.client(1).ask(asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: size}))
		reader, few, most := w.client(0).readFrom("first"), w.client(1), w.client(2)
		for far := 2; far < 5; far++ {
			w.cut(0, far, true)
			w.cut(1, far, true)
		}
		w.run(5_000_000)
		for _, c := range []*client{few, most} {
			c.ask(&amqp.ConfirmSelect{})
			c.publish("s", "a message")
		}
		few.expect()
		most.expect("basic.ack")
		w.heal()
		w.run(5_000_000)
		few.expect("basic.ack")
		if got := reader.offsets(); !slices.Equal(got, []int64{0, 1}) {
			t.Errorf("%d members: the offsets %v came, expected 0 and 1", size, got)
		}
	}
}

func TestStreamIsLedWhereItAsks(t *testing.T) {
	for node := range 5 {
		w := newWorld(t, Config{TickMicros: 2_000_000}, 5)
		w.run(1_000_000)
		w.client(node).ask(asStream(amqp.Entry{Name: "x-queue-leader-locator", Value: "client-local"}))
		if q := w.nodes[node].broker.Queues("/")[0]; q.Leader != node || !q.Serves {
			t.Errorf("declared at node %d: %+v", node, q)
		}
	}
}

// A leader in a minority has given out offsets that the majority uses for later messages.
func TestStreamReaderBeginsAtADecidedOffset(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.client(0).ask(asStream())
	w.isolate(0)
	w.client(0).publish("s", "not decided")
	reader := w.client(0).readFrom("next")
	reader.expect()
	w.heal()
	w.run(5_000_000)
	reader.expect("basic.consume-ok")
}

// A leader may announce itself twice, while its deliveries are on their way.
func TestStreamIsReadOnceIfItsLeaderStays(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	writer := w.client(1)
	writer.ask(asStream())
	reader := w.client(2).readFrom("first")
	w.further[[2]int{1, 2}] = 10_000
	writer.publish("s", "a message")
	w.run(5000)
	w.nodes[1].broker.queues[1].quorum.announce(w.agenda.Now)
	w.drain(w.nodes[1])
	w.run(1_000_000)
	if got := reader.offsets(); len(got) != 1 {
		t.Errorf("the offsets %v came, expected 0 once", got)
	}
}

func TestStreamCountsOnFromASnapshot(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 1)
	c := w.client(0)
	c.ask(asStream(amqp.Entry{Name: "x-max-length-bytes", Value: 5}, amqp.Entry{Name: "x-stream-max-segment-size-bytes", Value: 5}))
	c.publish("s", "too long to stay")
	w.run(100_000)
	c.life.beginFile(w.agenda.Now)
	w.restartAndExpect(1)
}

// A member that was away gets what is left of the log.
func TestStreamKeepsLargeBodiesInItsLog(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(asStream(amqp.Entry{Name: "x-max-length-bytes", Value: 400_000}, amqp.Entry{Name: "x-stream-max-segment-size-bytes", Value: 5}))
	w.end(2, true)
	for _, letter := range "abcde" {
		body := []byte(strings.Repeat(string(letter), 200_000))
		c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: "s"}, &amqp.Message{Properties: []byte{0, 0}, Body: body}, 131072))
	}
	w.run(100_000)
	w.start(2)
	w.run(1_000_000)
	for i, n := range w.nodes {
		all, log := n.broker.Queue("/", "s"), len(packEntries(n.broker.queues[1].quorum.node.Log))
		if len(all) != 2 || string(all[0].Body) != strings.Repeat("d", 200_000) || log > 401_000 {
			t.Errorf("node %d has %d messages and a log of %d bytes, expected the last two", i, len(all), log)
		}
	}
}

func TestStreamFromAnOlderJournal(t *testing.T) {
	w := newWorld(t, Config{}, 1)
	j := &w.nodes[0].broker.journal
	j.record(0, &queueMade{VHost: "/", Number: 1, QueueDeclare: *asStream(), Synced: 1})
	j.pending = amqp.AppendMessage(j.pending, 0, &entryStored{Queue: 1, Number: 8, Expires: 1}, &amqp.Message{Properties: []byte{0, 0}}, 0)
	w.restartAndExpect(7, 8)
	w.restartAndExpect(7, 8, 9)
}

// restartAndExpect restarts a lone node, publishes a message, and compares the stream's offsets.
func (w *world) restartAndExpect(want ...int64) {
	w.t.Helper()
	w.drain(w.nodes[0])
	w.run(1_000_000)
	w.crash(0)
	w.start(0)
	w.client(0).publish("s", "new")
	if got := w.client(0).readFrom("first").offsets(); !slices.Equal(got, want) {
		w.t.Errorf("the stream has the offsets %v, expected %v", got, want)
	}
}

// What was on its way is lost with a link, so a leader that has paused must not go on behind it.
func TestStreamReaderEndsWithItsLink(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000, Partitions: PauseMinority}, 2)
	w.run(1_000_000)
	w.client(0).ask(asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: 1}))
	w.client(1).readFrom("first")
	w.isolate(0)
	if n := w.nodes[0].broker.Queues("/")[0].Consumers; n != 0 {
		t.Errorf("the stream has %d readers, expected none", n)
	}
}
