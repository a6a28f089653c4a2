package city

import (
	"strings"
	"testing"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// bridgedQueue is the queue of a city that a bridge began to play in the year 2033.
func bridgedQueue(tell func(string)) (q *queue, now int64) {
	w := newWorld(plan{customers: 1, shops: 1, orders: 1, timeout: sim.Second, period: sim.Second}, 1)
	world := w.world()
	world.Tell = tell
	if world.Outside(nil); w.net.OnSet != nil {
		w.net.OnSet(lab.Began, "2000000000000", false)
	}
	w.net.Advance(1, 1<<20)
	return w.trade(w.queue()).(*queue), int64(w.net.Now())
}

// Programs write today's date into their messages.
func TestMessagesExpireAtTheBridge(t *testing.T) {
	q, now := bridgedQueue(nil)
	c := q.broker.Accept(now, "program")
	q.broker.Receive(now, c, []byte("CONNECT\n\n\x00SEND\ndestination:/queue/q\nexpires:2000000000005\n\nstale\x00"+
		"SEND\ndestination:/queue/q\nexpires:2000000000015\n\nfresh\x00"))
	q.broker.Receive(now+10_000, c, []byte("SUBSCRIBE\ndestination:/queue/q\n\n\x00"))
	if got := string(q.broker.Output(c)); strings.Contains(got, "stale") || !strings.Contains(got, "fresh") {
		t.Errorf("got %q, expected the fresh message alone", got)
	}
}

// The bridge says that the queue is full, and a producer that exits loses nothing.
func TestAFullQueueAtTheBridge(t *testing.T) {
	told := ""
	q, now := bridgedQueue(func(text string) { told += text })
	config := q.config()
	if config.MemoryBytes != 400_000_000 {
		t.Errorf("the queue holds %d bytes, and docs/commands.md says 400 MB", config.MemoryBytes)
	}
	config.MemoryBytes = 1
	small, _ := activemq.New(now, config, nil)
	*q.broker = *small
	c := q.broker.Accept(now, "program")
	q.broker.Receive(now, c, []byte("CONNECT\nheart-beat:0,1000\n\n\x00"+strings.Repeat("SEND\ndestination:/queue/q\n\n\x00", 5)))
	for e, ok := q.broker.Poll(); ok; e, ok = q.broker.Poll() {
		q.advise(&e)
	}
	q.Ending(now, c)
	q.broker.Closed(now, c)
	c = q.broker.Accept(now, "consumer")
	q.broker.Receive(now, c, []byte("CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/q\n\n\x00"))
	if n := strings.Count(string(q.broker.Output(c)), "MESSAGE"); n != 5 || !strings.Contains(told, "takes no more messages") {
		t.Errorf("%d of 5 messages are taken, and the bridge says %q", n, told)
	}
}
