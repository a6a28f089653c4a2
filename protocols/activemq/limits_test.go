package activemq

import (
	"grapevine/protocols/prototest"
	"strings"
	"testing"

	"grapevine/protocols/activemq/activemqtest"
	"grapevine/protocols/stomp"
)

// TestLimits: beyond each limit a client is refused in words, and goes on.
func TestLimits(t *testing.T) {
	limits := Limits{MaxDestinations: 2, MaxSubscriptions: 2, MaxTransactions: 2}
	for _, c := range []struct{ name, one, another, want string }{
		{"queues", "SEND destination:/queue/%", "SEND destination:/queue/% receipt:r", "This broker has 2 queues at most"},
		{"durable subscribers", "SUBSCRIBE id:% destination:/topic/a activemq.subscriptionName:%\nUNSUBSCRIBE id:%",
			"SUBSCRIBE id:% destination:/topic/a activemq.subscriptionName:%", "This broker has 2 durable subscribers at most"},
		{"subscriptions", "SUBSCRIBE id:% destination:/topic/a", "SUBSCRIBE id:% destination:/topic/a", "A connection has 2 subscriptions at most"},
		{"transactions", "BEGIN transaction:%", "BEGIN transaction:%", "A connection has 2 transactions at most"},
		{"temporary destinations", "SEND destination:/temp-topic/%", "SEND destination:/temp-topic/%", "A connection has 2 temporary destinations at most"},
		{"parts of a destination", "BEGIN transaction:%", "SEND destination:/queue/a" + strings.Repeat(",b", 100), "A destination may list 100 others at most"},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := &virtual{now: 1, disk: &prototest.Disk{}, config: Config{Limits: limits}}
			v.start()
			script := "a> CONNECT accept-version:1.2 client-id:c\n"
			for _, n := range []string{"1", "2"} {
				for line := range strings.SplitSeq(strings.ReplaceAll(c.one, "%", n), "\n") {
					script += "a> " + line + "\n"
				}
			}
			script += "a> " + strings.ReplaceAll(c.another, "%", "3") + "\na> BEGIN transaction:1 receipt:x\n"
			if c.name != "transactions" {
				script += "a> SUBSCRIBE receipt:y\n"
			}
			got := activemqtest.Play(script, v, false)
			if strings.Count(got, c.want) != 1 || strings.Contains(got, "closed") {
				t.Errorf("expected once %q, and no end of the connection:\n%s", c.want, got)
			}
		})
	}
}

// TestLongMessage: a message may be as long as with ActiveMQ: 100 MiB.
func TestLongMessage(t *testing.T) {
	for length, refused := range map[string]bool{"104857600": false, "104857601": true} {
		v := &virtual{now: 1}
		v.start()
		v.Open("p")
		v.Write("p", []byte("CONNECT\naccept-version:1.2\n\n\x00SEND\ndestination:/queue/a\ncontent-length:"+length+"\n\n"))
		v.Read("p", 0)
		if v.closed[v.names["p"]] != refused {
			t.Errorf("%s bytes: refused %v, expected %v", length, !refused, refused)
		}
	}
}

// TestWindow: who cannot be read from is told so, and when it can be again; who
// does not heed it is hung up on.
func TestWindow(t *testing.T) {
	v := &virtual{now: 1, config: Config{MemoryBytes: 1, Limits: Limits{MaxInputBytes: 1000}}}
	v.start()
	v.Open("p")
	p := v.names["p"]
	v.Write("p", []byte("CONNECT\naccept-version:1.2\n\n\x00SEND\ndestination:/queue/a\n\n1\x00SEND\ndestination:/queue/a\n\n2\x00"))
	more := []byte("SEND\ndestination:/queue/a\n\n" + strings.Repeat(".", 990) + "\x00")
	v.Write("p", more[:v.broker.Window(p)])
	if n := v.broker.Window(p); n != 0 || v.closed[p] {
		t.Fatalf("a stopped connection takes %d bytes more, closed: %v", n, v.closed[p])
	}
	v.Open("c")
	v.broker.Receive(v.now, v.names["c"], []byte("CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/a\n\n\x00"))
	v.Read("c", 0)
	if n := v.broker.Window(p); n == 0 {
		t.Fatal("there is memory again, and still no window")
	}
	v.Write("p", make([]byte, 3000))
	v.Write("p", more)
	v.Open("q")
	v.Write("q", []byte("CONNECT\n\n\x00"))
	if out, _ := v.Read("q", 0); !strings.HasPrefix(string(out), "CONNECTED") {
		t.Error("one client's flood keeps out another")
	}
}

// TestSlowReader: messages for a client that does not read wait in their queue's
// place, not in its output, and its own frames are still answered.
func TestSlowReader(t *testing.T) {
	v := &virtual{now: 1, config: Config{Limits: Limits{MaxOutputBytes: 5000}}}
	v.start()
	v.Open("c")
	c := v.names["c"]
	v.Write("c", []byte("CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\ndestination:/queue/a\n\n\x00"))
	for range 100 {
		v.Write("c", stomp.Append(nil, stomp.V12, &stomp.Frame{Command: "SEND", Headers: []stomp.Header{{Name: "destination", Value: "/queue/a"}}, Body: make([]byte, 1000)}))
	}
	if n := len(v.broker.Output(c)); n < 5000 || n > 7000 {
		t.Errorf("%d bytes wait for a client that does not read", n)
	}
	v.Write("c", []byte("BEGIN\ntransaction:t\nreceipt:r\n\n\x00"))
	out, _ := v.Read("c", 0)
	if n := strings.Count(string(out), "MESSAGE\n"); n != 100 || !strings.Contains(string(out), "receipt-id:r") {
		t.Errorf("%d of 100 messages came", n)
	}
}

// A producer sends three messages, of which the second has to wait, and ends.
func TestProducerEndsWhileItWaits(t *testing.T) {
	send := func(body string) string { return "SEND\ndestination:/queue/a\nreceipt:r\n\n" + body + "\x00" }
	const subscribe = "SUBSCRIBE\nid:1\ndestination:/queue/a\n\n\x00"
	for _, c := range []struct {
		name, greeting, behind string
		want                   int
	}{
		{"nothing is written to it", "\n\x00", "", 3},
		{"it has subscribed last", "\n\x00", subscribe + send("4"), 3},
		{"heart-beats find it gone", "heart-beat:0,1000\n\n\x00", "", 1},
		{"it is a consumer too", "\n\x00SUBSCRIBE\nid:1\ndestination:/queue/b\n\n\x00", "", 1},
	} {
		v := &virtual{now: 1, disk: &prototest.Disk{}, config: Config{MemoryBytes: 1}}
		v.start()
		v.Open("p")
		v.Write("p", []byte("CONNECT\naccept-version:1.2\n"+c.greeting+send("1")+send("2")+send("3")+c.behind))
		v.Close("p")
		v.Open("c")
		v.Write("c", []byte("CONNECT\naccept-version:1.2\n\n\x00"+subscribe))
		v.Do("wait 1000")
		out, _ := v.Read("c", 0)
		if n := strings.Count(string(out), "MESSAGE\n"); n != c.want || len(v.broker.conns) != 1 {
			t.Errorf("%s: %d messages arrive, expected %d; %d connections are left", c.name, n, c.want, len(v.broker.conns))
		}
	}
}

func TestUnreadReceiptsCountAfterTheDisk(t *testing.T) {
	v := &virtual{now: 1, disk: &prototest.Disk{SyncMicros: 10}, config: Config{Limits: Limits{MaxOutputBytes: 500}}}
	v.start()
	v.Open("c")
	v.Write("c", []byte("CONNECT\n\n\x00"))
	for range 100 {
		v.Write("c", []byte("SEND\ndestination:/queue/a\npersistent:true\nreceipt:r\n\n\x00"))
		v.now += 100
		v.broker.Tick(v.now)
	}
	if n := len(v.broker.Output(v.names["c"])); n < 500 || n > 600 {
		t.Errorf("%d bytes of answers wait for a client that does not read", n)
	}
}
