package activemq

import (
	"runtime"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
)

// That a durable subscriber comes or goes outlasts the broker, also if that very record
// has the journal begun anew.
func TestDurableInANewJournal(t *testing.T) {
	const subscribe = "SUBSCRIBE\nid:1\ndestination:/topic/t\nactivemq.subscriptionName:s\n\n\x00UNSUBSCRIBE\nid:1\n\n\x00"
	v := &virtual{now: 1, disk: &prototest.Disk{}}
	v.start()
	for _, step := range []struct {
		said string
		want int
	}{{subscribe, 1}, {"UNSUBSCRIBE\nid:1\nactivemq.subscriptionName:s\n\n\x00", 0}} {
		v.Do("wait 10")
		v.broker.journal.slack = 0
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\nclient-id:c\n\n\x00"+step.said))
		v.Do("wait 10000")
		v.Do("restart")
		if n := len(v.broker.durables); n != step.want {
			t.Errorf("after %q and a restart there are %d durable subscribers, expected %d", step.said, n, step.want)
		}
	}
}

// A consumer's queue of a virtual topic outlasts the broker although it is empty, so what
// is sent before the consumer is back waits for it. The real broker keeps it too, from its
// next checkpoint on: within five seconds.
func TestEmptyQueueOfAVirtualTopic(t *testing.T) {
	const connect, subscribe = "CONNECT\naccept-version:1.2\n\n\x00", "SUBSCRIBE\nid:1\ndestination:/queue/Consumer.bill.VirtualTopic.orders\n\n\x00"
	v := &virtual{now: 1, disk: &prototest.Disk{}}
	v.start()
	say := func(frames string) string {
		v.Do("wait 100")
		v.Open("a")
		v.Write("a", []byte(connect+frames))
		v.Do("wait 6000")
		got, _ := v.Read("a", 0)
		return string(got)
	}
	say(subscribe)
	v.Do("restart")
	say("") // the second life's journal has it as well
	v.Do("restart")
	if got := say("SEND\ndestination:/topic/VirtualTopic.orders\n\ntwo teas\x00" + subscribe); !strings.Contains(got, "two teas") {
		t.Errorf("the consumer gets %q, expected the message", got)
	}
}

// A durable subscriber that is removed leaves nothing behind, however the transaction ends
// in which it has acknowledged a message.
func TestDurableRemovedInATransaction(t *testing.T) {
	for _, ending := range []string{"COMMIT", "ABORT"} {
		v := &virtual{now: 1, disk: &prototest.Disk{}}
		v.start()
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.1\nclient-id:c\n\n\x00"+
			"SUBSCRIBE\nid:1\nack:client\ndestination:/topic/t\nactivemq.subscriptionName:s\n\n\x00SEND\ndestination:/topic/t\npersistent:true\n\ntea\x00"))
		v.Do("wait 100")
		got, _ := v.Read("a", 0)
		_, id, _ := strings.Cut(string(got), "message-id:")
		id, _, _ = strings.Cut(id, "\n")
		v.Write("a", []byte("BEGIN\ntransaction:t\n\n\x00ACK\ntransaction:t\nsubscription:1\nmessage-id:"+id+"\n\n\x00"+
			"UNSUBSCRIBE\nid:1\n\n\x00UNSUBSCRIBE\nid:1\nactivemq.subscriptionName:s\n\n\x00"+ending+"\ntransaction:t\n\n\x00"))
		if used, _ := v.broker.Memory(); used != 0 || len(v.broker.journal.messages) != 0 {
			t.Errorf("after %s the broker has %d bytes in memory and %d messages in its journal, expected none", ending, used, len(v.broker.journal.messages))
		}
	}
}

// Long headers are not history: a journal of waiting messages is not begun anew for each further one.
func TestJournalOfLongHeaders(t *testing.T) {
	v := &virtual{now: 1, disk: &prototest.Disk{}}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00"))
	for range 500 {
		v.Write("a", []byte("SEND\ndestination:/queue/q\npersistent:true\ntrace:"+strings.Repeat("x", 6000)+"\n\ntea\x00"))
		v.Do("wait 100")
	}
	if j := &v.broker.journal; len(j.messages) != 500 || j.number > 3 {
		t.Errorf("%d messages took %d files, expected 500 in 3 at most", len(j.messages), j.number)
	}
}

// Long headers take up room too: their producer waits before the disk is full, where not even an ACK could be stored.
func TestLongHeadersDoNotFillTheDisk(t *testing.T) {
	for _, header := range []string{"trace", "correlation-id", "type", "reply-to", "JMSXGroupID"} {
		v := &virtual{now: 1, disk: &prototest.Disk{MaxBytes: 200_000}, config: Config{MemoryBytes: 40_000}}
		v.start()
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00"+
			strings.Repeat("SEND\ndestination:/queue/q\npersistent:true\n"+header+":"+strings.Repeat("x", 8000)+"\n\ntea\x00", 30)))
		v.Do("wait 100")
		if taken := len(v.broker.Queue("/queue/q")); taken != 5 || v.broker.Waiting() != 1 {
			t.Errorf("%s: %d messages were taken and %d wait for room, expected 5 and 1", header, taken, v.broker.Waiting())
		}
	}
}

// A large COMMIT and a new journal are each encoded into one buffer, which is not kept.
func TestJournalBuffers(t *testing.T) {
	const messages, bodyBytes = 100, 30_000
	b, _ := New(1, Config{}, discarding{&prototest.Disk{}})
	c := b.Accept(1, "producer")
	b.Receive(1, c, []byte("CONNECT\n\n\x00BEGIN\ntransaction:t\n\n\x00"+
		strings.Repeat("SEND\ndestination:/queue/q\npersistent:true\ntransaction:t\n\n"+strings.Repeat("x", bodyBytes)+"\x00", messages)))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	b.Receive(1, c, []byte("COMMIT\ntransaction:t\n\n\x00"))
	b.rewrite(1)
	runtime.ReadMemStats(&after)
	copies := (after.TotalAlloc - before.TotalAlloc) / (messages * bodyBytes)
	if kept := cap(b.journal.pending); copies < 2 || copies > 3 || kept > 0 { // 3 with the race detector
		t.Errorf("%d copies are allocated and %d bytes kept, expected 2 and 0", copies, kept)
	}
}

// discarding is a disk whose files stay empty.
type discarding struct{ Disk }

func (d discarding) Append(now int64, file string, _ []byte) (int64, error) {
	return d.Disk.Append(now, file, nil)
}
