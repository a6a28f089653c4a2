package zmtp

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

// hear tells all that a connection has to tell.
func hear(c *Conn) (told string) {
	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
		told += tell(e)
	}
	return told
}

func tell(e Event) string {
	switch e.Kind {
	case Ready:
		return fmt.Sprintf("ready %s %q %d.%d\n", e.Peer.SocketType, e.Peer.Identity, e.Peer.Major, e.Peer.Minor)
	case Message:
		return fmt.Sprintf("message %.40q\n", e.Parts)
	case Subscribe:
		return fmt.Sprintf("subscribe %q\n", e.Prefix)
	case Cancel:
		return fmt.Sprintf("cancel %q\n", e.Prefix)
	case Ended:
		return fmt.Sprintf("ended %v\n", e.Err)
	}
	return ""
}

// pass gives one end what the other says.
func pass(now int64, from, to *Conn) (moved bool) {
	b := bytes.Clone(from.Output())
	from.Sent(len(b))
	to.Receive(now, b)
	return len(b) > 0
}

// meet has two talk until they have no more to say.
func meet(a, b *Conn) (toldA, toldB string) {
	for moved := true; moved; {
		moved = pass(0, a, b)
		toldB += hear(b)
		moved = pass(0, b, a) || moved
		toldA += hear(a)
	}
	return toldA, toldB
}

func equal(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got\n%sexpected\n%s", got, want)
	}
}

// said is what one end says to the other while something is done.
func said(a, b *Conn, do func()) []byte {
	var all []byte
	for range 6 {
		all = append(all, a.Output()...)
		pass(0, a, b)
		hear(b)
		pass(0, b, a)
		hear(a)
	}
	do()
	return append(all, a.Output()...)
}

func TestMechanisms(t *testing.T) {
	check := func(user, password string) bool { return user == "ann" && password == "secret" }
	client := Config{SocketType: "DEALER", Identity: []byte("me"), Username: "ann", Password: "secret"}
	server := Config{SocketType: "ROUTER", Server: true, Check: check}
	a, b := meet(New(client), New(server))
	equal(t, a, "ready ROUTER \"\" 3.1\n")
	equal(t, b, "ready DEALER \"me\" 3.1\n")
	client.Password = "guess"
	a, b = meet(New(client), New(server))
	equal(t, a, "ended zmtp: the peer refused the connection: \"400\"\n")
	equal(t, b, "ended zmtp: the user \"ann\" was refused\n")
	a, b = meet(New(Config{SocketType: "DEALER"}), New(server))
	equal(t, a, "ended zmtp: the peer's mechanism is \"PLAIN\", and ours \"NULL\"; give both ends the same\n")
	equal(t, b, "ended zmtp: the peer's mechanism is \"NULL\", and ours \"PLAIN\"; give both ends the same\n")
	a, b = meet(New(Config{SocketType: "SUB"}), New(Config{SocketType: "PUSH"}))
	equal(t, a+b, "ended zmtp: the peer is a PUSH socket, which cannot talk to a SUB\nended zmtp: the peer is a SUB socket, which cannot talk to a PUSH\n")
}

// What is sent before the peers have met follows then.
func TestMessages(t *testing.T) {
	pub, sub := New(Config{SocketType: "XPUB"}), New(Config{SocketType: "SUB"})
	sub.Subscribe([]byte("a"))
	sub.Cancel([]byte("a"))
	sub.Send([][]byte{[]byte("\x01b")})
	sub.Send([][]byte{[]byte("\x01b"), nil})
	pub.Send([][]byte{nil, []byte(strings.Repeat("x", 300))})
	a, b := meet(pub, sub)
	equal(t, a, "ready SUB \"\" 3.1\nsubscribe \"a\"\ncancel \"a\"\nsubscribe \"b\"\nmessage [\"\\x01b\" \"\"]\n")
	equal(t, b, "ready XPUB \"\" 3.1\nmessage [\"\" \""+strings.Repeat("x", 40)+"\"]\n")
}

const greeting30 = "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x03\x00NULL\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00" +
	"\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"

// To older peers subscriptions are messages; those of 2.0 say their type as a number.
func TestOlderPeers(t *testing.T) {
	for peer, want := range map[string]string{
		greeting30 + "\x04\x1a\x05READY\x0bSocket-Type\x00\x00\x00\x04XPUB": "ready XPUB \"\" 3.0\n",
		"\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x01\x09\x00\x02me":        "ready XPUB \"me\" 2.0\n",
	} {
		c := New(Config{SocketType: "XSUB"})
		c.Subscribe([]byte("a"))
		c.Receive(0, []byte(peer))
		equal(t, hear(c), want)
		if !bytes.HasSuffix(c.Output(), []byte("\x00\x02\x01a")) {
			t.Errorf("it said %q", c.Output())
		}
	}
}

// Peers of 1.0 have no greeting, and other frames. What they are told is what libzmq
// 4.3 told them; a publisher sends them everything.
func TestOldestPeers(t *testing.T) {
	long := strings.Repeat("b", 254)
	for _, test := range []struct{ socket, sent, told, answer string }{
		{"REP", "\x01\x00\x01\x01\x02\x00q", "ready  \"\" 1.0\nmessage [\"\" \"q\"]\n", "\x01\x01\x02\x00q"},
		{"REP", "\x03\x00me\x01\x01\xff\x00\x00\x00\x00\x00\x00\x00\xff\x00" + long, "ready  \"me\" 1.0\nmessage [\"\" \"" + long[:32], "\x01\x01\xff\x00\x00\x00\x00\x00\x00\x00\xff\x00" + long},
		{"REP", "\x01\x00\x00\x00", "ready  \"\" 1.0\nended zmtp: the peer sends a message of more than", ""},
		{"PUB", "\x01\x00", "ready  \"\" 1.0\nsubscribe \"\"\n", ""},
		{"REP", "\x00", "ended zmtp: the peer does not greet", ""},
		{"REP", "\x01\x01", "ended zmtp: the peer does not greet", ""},
	} {
		c := New(Config{SocketType: test.socket, HeartbeatMicros: 1})
		c.Receive(0, []byte(test.sent))
		e, ok := c.Poll()
		told := ""
		for ; ok; e, ok = c.Poll() {
			if told += tell(e); e.Kind == Message {
				c.Send(e.Parts)
			}
		}
		if !strings.HasPrefix(told, test.told) {
			t.Errorf("%.20q: %s, expected %s", test.sent, told, test.told)
		}
		if c.Tick(1000); string(c.Output()) != string(signature)+test.answer && c.State() != Over {
			t.Errorf("%.20q: it said %q", test.sent, c.Output())
		}
	}
}

// Names of properties are the same in any case, by the specification. One who does not
// tell its type is taken: libzmq 4.3 takes it, too.
func TestProperties(t *testing.T) {
	for properties, want := range map[string]string{
		"\x0bsocket-type\x00\x00\x00\x06DEALER\x08IDENTITY\x00\x00\x00\x02me": "ready DEALER \"me\" 3.0\nmessage [\"hi\"]\n",
		"\x0bSOCKET-TYPE\x00\x00\x00\x03SUB":                                  "ended zmtp: the peer is a SUB socket, which cannot talk to a ROUTER\n",
		"\x04Mine\x00\x00\x00\x01x":                                           "ready  \"\" 3.0\nmessage [\"hi\"]\n",
		"":                                                                    "ready  \"\" 3.0\nmessage [\"hi\"]\n",
	} {
		c := New(Config{SocketType: "ROUTER"})
		c.Receive(0, append(appendCommand([]byte(greeting30), "READY", []byte(properties)), "\x00\x02hi"...))
		equal(t, hear(c), want)
	}
}

// A text with its length in one byte may have 255: a password, or the name of a command or a property.
func TestLongestNames(t *testing.T) {
	long := strings.Repeat("n", 255)
	check := func(_, password string) bool { return password == long }
	_, told := meet(New(Config{SocketType: "DEALER", Username: "ann", Password: long}), New(Config{SocketType: "ROUTER", Server: true, Check: check}))
	equal(t, told, "ready DEALER \"\" 3.1\n")

	c := New(Config{SocketType: "ROUTER"})
	sent := appendCommand([]byte(greeting30), "READY", appendProperty(nil, long, []byte("x")))
	c.Receive(0, append(appendCommand(sent, long), "\x00\x02hi"...))
	equal(t, hear(c), "ready  \"\" 3.0\nmessage [\"hi\"]\n")
}

// A message that waits for room is not taken for a command, whatever it begins with.
func TestHoldAnyBytes(t *testing.T) {
	push, pull := New(Config{SocketType: "PUSH"}), New(Config{SocketType: "PULL"})
	meet(push, pull)
	pull.Hold(true)
	push.Send([][]byte{[]byte("\xff\xd8" + strings.Repeat("x", 300))}) // as a JPEG begins
	_, told := meet(push, pull)
	equal(t, told, "")
	pull.Hold(false)
	equal(t, hear(pull), "message [\"\\xff\\xd8"+strings.Repeat("x", 38)+"\"]\n")
}

func TestFaults(t *testing.T) {
	ready := greeting30 + "\x04\x1a\x05READY\x0bSocket-Type\x00\x00\x00\x04PUSH"
	for sent, want := range map[string]string{
		"HTTP/1.1 400 Bad Request\r\n":                                  "speaks another protocol",
		"\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7e":                      "speaks another protocol",
		"\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x00":                  "speaks another protocol",
		greeting30 + "\x00\x01a":                                        "sent \"a\" where the command READY was to come",
		greeting30 + "\x04\x03\x02HI":                                   "sent the command \"HI\", expected READY",
		greeting30 + "\x04\x09^RROR\x03400":                             "refused the connection: \"400\"",
		greeting30 + "\x04\x08\x05READY\x01a":                           "end in the middle of one",
		ready + "\x02\x00\x00\x00\x00\x00\x00\x10\x00":                  "more than 1000 bytes",
		ready + "\x02\xff\xff\xff\xff\xff\xff\xff\xff":                  "more than 1000 bytes",
		ready + strings.Repeat("\x01\x64"+strings.Repeat("a", 100), 11): "more than 1000 bytes",
		ready + strings.Repeat("\x01\x00", maxParts+1):                  "more than 65536 parts",
		ready + "\x04\x03\x07aa\x04\x00\x04\x05\x04PING\x04\x01\x00":    "", // libzmq passes over these
	} {
		c := New(Config{SocketType: "PULL", MaxMessageBytes: 1000})
		c.Receive(0, []byte(sent))
		if told := hear(c); !strings.Contains(told, want) || want == "" && strings.Contains(told, "ended") {
			t.Errorf("%.90q: %s, expected %s", sent, told, want)
		}
	}
}

// libzmq knows no longest message, and people send files in one.
func TestLongMessage(t *testing.T) {
	c := New(Config{SocketType: "PULL"})
	c.Receive(0, []byte(greeting30+"\x04\x1a\x05READY\x0bSocket-Type\x00\x00\x00\x04PUSH"+"\x02\x00\x00\x00\x00\x20\x00\x00\x00"))
	if told := hear(c); strings.Contains(told, "ended") || c.Missing() != 512<<20 {
		t.Errorf("%s; %d bytes are missing, expected 512 MiB", told, c.Missing())
	}
}

// Who has no room leaves messages, and still answers a PING.
func TestHold(t *testing.T) {
	a, b := New(Config{SocketType: "PUSH"}), New(Config{SocketType: "PULL"})
	meet(a, b)
	b.Hold(true)
	b.Receive(0, []byte("\x04\x0a\x04PING\x00\x00abc\x00\x01x"))
	equal(t, hear(b), "")
	equal(t, string(b.Output()), "\x04\x08\x04PONGabc")
	if b.Missing() != 0 {
		t.Error("a message that waits is said to be missing")
	}
	b.Closed(1)
	equal(t, hear(b), "")
	b.Hold(false)
	equal(t, hear(b), "message [\"x\"]\nended zmtp: the connection ended\n")
}

// A PING goes out each interval. Whoever says nothing after one is given up.
func TestHeartbeats(t *testing.T) {
	config := Config{SocketType: "PAIR", HeartbeatMicros: 1000, TimeoutMicros: 2500, TTLMicros: 500_000}
	a, b := New(config), New(Config{SocketType: "PAIR"})
	meet(a, b)
	for now := int64(1000); now <= 5000; now += 1000 {
		if a.Deadline() != now {
			t.Fatalf("the deadline is %d, expected %d", a.Deadline(), now)
		}
		a.Tick(now)
		pass(now, a, b)
		hear(b)
		if now < 3000 {
			pass(now, b, a)
			hear(a)
		}
	}
	if a.Deadline() != 5500 || b.Deadline() != 505_000 {
		t.Errorf("they wait until %d and %d", a.Deadline(), b.Deadline())
	}
	a.Tick(5500)
	b.Tick(505_000)
	equal(t, hear(a)+hear(b), strings.Repeat("ended "+ErrSilent.Error()+"\n", 2))
}

// talk is all that a peer may say.
func talk() []byte {
	a, b := New(Config{SocketType: "XSUB", HeartbeatMicros: 1}), New(Config{SocketType: "XPUB"})
	return said(a, b, func() {
		a.Subscribe([]byte("ab"))
		a.Cancel([]byte("ab"))
		a.Send([][]byte{[]byte("x"), nil, []byte(strings.Repeat("y", 300))})
		a.Tick(1)
		a.Send([][]byte{[]byte("\x01q")})
	})
}

func TestSplits(t *testing.T) {
	read := func(pieces ...[]byte) string {
		c, told := New(Config{SocketType: "XPUB"}), ""
		for _, piece := range pieces {
			b := bytes.Clone(piece)
			c.Receive(0, b)
			clear(b)
			told += hear(c)
		}
		return told + string(c.Output())
	}
	prototest.Split(t, talk(), read)
	prototest.Trailing(t, talk(), []byte("\x00\x01a\x07"), func(pieces ...[]byte) string {
		c := New(Config{SocketType: "XPUB"})
		c.Receive(0, bytes.Join(pieces, nil))
		return hear(c)
	})
}

func TestContract(t *testing.T) {
	a, b := New(Config{SocketType: "REQ", HeartbeatMicros: 1000, TimeoutMicros: 1 << 40}), New(Config{SocketType: "REP"})
	prototest.Contract(t, New(Config{SocketType: "REQ"}), func() bool { return false }, 0, 1e9)
	meet(a, b)
	prototest.Contract(t, a, func() bool { _, ok := a.Poll(); return ok }, 0, 1e6)
}

// Two connections over a bad line: what comes is what was sent, up to the cut.
func TestBadLine(t *testing.T) {
	for seed := range uint64(50) {
		ends := [2]*Conn{New(Config{SocketType: "DEALER", HeartbeatMicros: 20_000}), New(Config{SocketType: "ROUTER", HeartbeatMicros: 15_000})}
		var taken [2]int
		var over [2]bool
		end := func(i int) prototest.End {
			c := ends[i]
			for n := range 50 {
				c.Send([][]byte{fmt.Append(nil, n), make([]byte, n*20)})
			}
			listen := func() {
				for e, ok := c.Poll(); ok; e, ok = c.Poll() {
					if e.Kind == Message {
						if string(e.Parts[0]) != fmt.Sprint(taken[i]) || len(e.Parts[1]) != taken[i]*20 {
							t.Fatalf("seed %d: message %d is %q", seed, taken[i], e.Parts[0])
						}
						taken[i]++
					}
					over[i] = over[i] || e.Kind == Ended
				}
			}
			return prototest.End{
				Receive: func(now int64, b []byte) { c.Receive(now, b); listen() },
				Output: func(int64) []byte {
					b := bytes.Clone(c.Output())
					c.Sent(len(b))
					return b
				},
				Deadline:     func() (int64, bool) { at := c.Deadline(); return at, at != machine.Never },
				Tick:         func(now int64) { c.Tick(now); listen() },
				Disconnected: func(now int64) { c.Closed(now); listen() },
			}
		}
		pipe := prototest.Pipe{Seed: seed, DelayMicros: 1000, JitterMicros: 3000, MaxPieceBytes: 1 + int(seed)*20}
		if seed%2 == 1 {
			pipe.CutAfterBytes = int(seed) * 700
		}
		prototest.Run(end(0), end(1), pipe, 3e6)
		if cut := pipe.CutAfterBytes > 0; over[0] != cut || over[1] != cut || !cut && taken != [2]int{50, 50} {
			t.Fatalf("seed %d: %v messages came, the connections are over: %v", seed, taken, over)
		}
	}
}
