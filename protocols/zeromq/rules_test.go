package zeromq_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/zeromq"
	"grapevine/protocols/zmtp"
)

// two sockets, the first connected to the second.
func two(t *testing.T, a zeromq.Type, ao zeromq.Options, b zeromq.Type, bo zeromq.Options) (w *world, from, to *node) {
	w = newWorld(t)
	from, to = w.add(a, ao), w.add(b, bo)
	to.open = true
	from.connect(to)
	w.settle()
	return w, from, to
}

func (n *node) send(parts ...string) error {
	var m [][]byte
	for _, part := range parts {
		m = append(m, []byte(part))
	}
	err := n.s.Send(n.world.now, m...)
	n.poll()
	n.world.settle()
	return err
}

func (n *node) take() string {
	m, ok := n.s.Take(n.world.now)
	n.poll()
	n.world.settle()
	if !ok {
		return "nothing"
	}
	return string(bytes.Join(m, []byte(" ")))
}

func (n *node) reasons() (list []string) {
	for _, e := range n.dropped {
		list = append(list, fmt.Sprintf("%s %s", e.Message[len(e.Message)-1], e.Reason))
	}
	n.dropped = nil
	return list
}

func expect(t *testing.T, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("got %v, expected %v", got, want)
	}
}

// A full pipe takes messages again when half of its mark was read, as measured at libzmq.
func TestMarks(t *testing.T) {
	for mark, want := range map[int]string{4: "[0 2 0 2 0 2 0 2 0 2]", 10: "[0 0 0 0 5 0 0 0 0 5]"} {
		o := zeromq.Options{SendHWM: mark, RecvHWM: mark}
		w, push, pull := two(t, zeromq.Push, o, zeromq.Pull, o)
		w.capacity = 100
		large := strings.Repeat("x", 20_000)
		for push.send(large) == nil {
		}
		var room []int
		for range 10 {
			pull.take()
			n := 0
			for push.send(large) == nil {
				n++
			}
			room = append(room, n)
		}
		expect(t, room, want)
		if push.writable != strings.Count(want, fmt.Sprint(mark/2)) {
			t.Errorf("the socket was Writable %d times", push.writable)
		}
	}
}

// At their marks a publisher and a ROUTER drop, and go on; with RouterMandatory the
// ROUTER says so.
func TestDropping(t *testing.T) {
	small := zeromq.Options{SendHWM: 2, RecvHWM: 2}
	large := strings.Repeat("x", 20_000)
	w, sub, pub := two(t, zeromq.Sub, small, zeromq.Pub, small)
	w.capacity = 100
	sub.s.Subscribe(0, "")
	sub.poll()
	w.settle()
	for i := range 8 {
		expect(t, pub.send(large, fmt.Sprint(i)), nil)
	}
	expect(t, pub.reasons(), "[6 full 7 full]") // 2 in each queue, and one on its way in each connection
	expect(t, pub.s.Look()[0].Dropped, 2)
	for i := range 6 {
		expect(t, strings.TrimPrefix(sub.take(), large), fmt.Sprint(" ", i))
	}
	pub.send("later")
	expect(t, sub.take(), "later")

	mandatory := small
	mandatory.RouterMandatory = true
	for _, o := range []zeromq.Options{small, mandatory} {
		w, dealer, router := two(t, zeromq.Dealer, zeromq.Options{RecvHWM: 2, Identity: []byte("ann")}, zeromq.Router, o)
		w.capacity = 100
		var err error
		for i := 0; i < 9 && err == nil; i++ {
			err = router.send("ann", large, fmt.Sprint(i))
		}
		if o.RouterMandatory {
			expect(t, err, zeromq.ErrAgain)
			dealer.take()
			dealer.take()
			expect(t, router.writable, 1)
		} else {
			expect(t, router.reasons(), "[6 full 7 full 8 full]")
		}
	}
}

// A peer that has fallen silent is given up, and what waits for it goes to the next connection.
func TestSilence(t *testing.T) {
	beat := zeromq.Options{HeartbeatMicros: 100_000, HeartbeatTTLMicros: 300_000, LingerMicros: -1}
	w, push, pull := two(t, zeromq.Push, beat, zeromq.Pull, zeromq.Options{})
	w.pass(2_000_000)
	expect(t, len(w.links), 1)
	w.links = nil // nothing gets through, and nobody is told
	push.send("on its way")
	push.send("waits")
	pull.open = false
	w.pass(1_000_000)
	expect(t, push.s.Look()[0].Out, "[[[119 97 105 116 115]]]")
	expect(t, len(pull.s.Look()), 0) // it knew how long to wait
	pull.open = true
	w.pass(1_000_000)
	expect(t, pull.take(), "waits")

	// A peer whose queue is full is not silent, and one that hears is not either.
	full := zeromq.Options{RecvHWM: 1, HeartbeatMicros: 100_000}
	w, push, pull = two(t, zeromq.Push, beat, zeromq.Pull, full)
	push.send("1")
	w.pass(1_000_000)
	push.send("2")
	w.pass(30_000)
	expect(t, len(w.links), 1)
	expect(t, pull.take()+pull.take(), "12")
}

// Connections fail: after a lost one the next comes later and later; after a fault of
// the peer's none does.
func TestFailures(t *testing.T) {
	w := newWorld(t)
	push := w.add(zeromq.Push, zeromq.Options{ReconnectMicros: 1000, ReconnectMaxMicros: 100_000})
	nobody := w.add(zeromq.Pull, zeromq.Options{})
	push.connect(nobody)
	tries := 0
	for range 1000 {
		tries += len(w.dials)
		w.pass(1000)
	}
	if at := push.s.Deadline() - w.now; at > 101_000 || push.s.Look()[0].State != zeromq.Waiting {
		t.Errorf("it waits %d microseconds", at)
	}
	for _, peer := range []string{"\x04\x19\x05READY\x0bSocket-Type\x00\x00\x00\x03SUB", "\x00\x01x"} {
		s := zeromq.New(zeromq.Push, zeromq.Options{}, 1)
		id := s.Connect(0, 1)
		s.Send(0, []byte("x"))
		s.Connected(0, id)
		greeting := zmtp.New(zmtp.Config{SocketType: "PULL"})
		greeting.Receive(0, s.Output(id))
		greeting.Poll()
		s.Receive(0, id, append(greetingOf("PULL")[:64:64], peer...))
		s.Sent(id, len(s.Output(id)))
		expect(t, s.Send(0, []byte("x")), zeromq.ErrAgain)
		expect(t, len(s.Look()), 0)
		expect(t, s.Deadline(), machine.Never)
	}
	// An answer without the empty part ends a REQ's connection, as libzmq has it.
	w, req, router := two(t, zeromq.Req, zeromq.Options{Identity: []byte("me")}, zeromq.Router, zeromq.Options{})
	req.send("question")
	router.take()
	router.send("me", "answer")
	expect(t, len(req.s.Look())+len(router.s.Look()), 0)
	expect(t, len(w.dials), 0)
	// A peer that never greets is given up.
	s := zeromq.New(zeromq.Pull, zeromq.Options{}, 1)
	s.Accept(5)
	s.Tick(s.Deadline())
	expect(t, len(s.Look()), 0)
}

// greetingOf is all that a socket of a type says before its first message.
func greetingOf(kind string) []byte {
	a, b := zmtp.New(zmtp.Config{SocketType: kind}), zmtp.New(zmtp.Config{SocketType: kind})
	var said []byte
	for range 6 {
		out := bytes.Clone(a.Output())
		said = append(said, out...)
		a.Sent(len(out))
		b.Receive(0, out)
		b.Poll()
		a.Receive(0, b.Output())
		b.Sent(len(b.Output()))
		a.Poll()
	}
	return said
}

// Close waits as long as it is to, for ever if need be.
func TestLinger(t *testing.T) {
	for linger, want := range map[int64]string{0: "true [a lingered b lingered]", 500_000: "true [a lingered b lingered]", -1: "false []"} {
		w := newWorld(t)
		push, pull := w.add(zeromq.Push, zeromq.Options{LingerMicros: linger}), w.add(zeromq.Pull, zeromq.Options{})
		push.connect(pull)
		push.send("a")
		push.send("b")
		push.s.Close(0)
		push.poll()
		w.pass(400_000)
		expect(t, push.gone, linger == 0)
		w.pass(2_000_000)
		expect(t, fmt.Sprint(push.gone, " ", push.reasons()), want)
		if linger < 0 {
			pull.open = true
			w.pass(1_000_000)
			expect(t, pull.take()+pull.take(), "ab")
			expect(t, push.gone, true)
		}
	}
}

// What a relaxed REQ finds when it asks again is to an older question.
func TestLateAnswers(t *testing.T) {
	_, req, router := two(t, zeromq.Req, zeromq.Options{Identity: []byte("me"), ReqRelaxed: true}, zeromq.Router, zeromq.Options{})
	req.send("1")
	router.send("me", "", "one")
	req.send("2")
	expect(t, req.reasons(), "[one late]")
	router.send("me", "", "two")
	expect(t, req.take(), "two")
}

// A subscriber that never takes what it is told, and one that asks for too much.
func TestLimits(t *testing.T) {
	w, xsub, xpub := two(t, zeromq.XSub, zeromq.Options{SendHWM: -1}, zeromq.XPub, zeromq.Options{})
	many := strings.Repeat("x", 1<<20)
	for i := range 30 {
		xsub.send(many, fmt.Sprint(i))
	}
	if n := len(xsub.s.Look()[0].Out); n < 10 {
		t.Errorf("only %d messages wait for an XPUB whose program takes none", n)
	}
	for i := range 30 {
		expect(t, strings.TrimLeft(xpub.take(), "x"), fmt.Sprint(" ", i))
	}
	for i := range 20 {
		xsub.s.Subscribe(w.now, fmt.Sprint(i, many))
		xsub.poll()
		w.settle()
	}
	if n := len(xpub.s.Look()); n != 0 {
		t.Error("a peer can subscribe without end")
	}
}

func TestLook(t *testing.T) {
	w, sub, pub := two(t, zeromq.Sub, zeromq.Options{}, zeromq.XPub, zeromq.Options{SendHWM: -1})
	sub.s.Subscribe(0, "b")
	sub.s.Subscribe(0, "a")
	sub.poll()
	w.settle()
	pub.send("a")
	expect(t, pub.s.Look(), "[{1 0 true {SUB [] 3 1}  up [] [] -1 1000 0 [a b]}]")
	expect(t, sub.s.Look(), "[{1 1 false {XPUB [] 3 1}  up [] [[[97]]] 1000 1000 0 []}]")
}

// libzmq breaks off in the middle of its greeting when it hears of another mechanism.
// A socket that is closed just then looks the same, so both are named.
func TestLeftForTheMechanism(t *testing.T) {
	s := zeromq.New(zeromq.Router, zeromq.Options{}, 1)
	for _, greeting := range []string{"\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x03", "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f"} {
		id := s.Accept(0)
		s.Receive(0, id, []byte(greeting))
		s.Closed(0, id)
		why := "none"
		for e, ok := s.Poll(); ok; e, ok = s.Poll() {
			if e.Kind == zeromq.Left {
				why = fmt.Sprint(e.Err)
			}
		}
		if told := why == `zmtp: the peer has closed its socket that early, or has another mechanism (its own must be "NULL")`; told != (len(greeting) == 11) {
			t.Errorf("after %d bytes of its greeting it has left for the reason %s", len(greeting), why)
		}
	}
}

// With Immediate a ROUTER forgets a peer with its connection, and knows it by the next one.
func TestImmediateRouterKnowsItsPeerAgain(t *testing.T) {
	w, router, dealer := two(t, zeromq.Router, zeromq.Options{Immediate: true, RouterMandatory: true}, zeromq.Dealer, zeromq.Options{Identity: []byte("ann")})
	w.cut(w.links[0])
	w.pass(1_000_000)
	expect(t, router.send("ann", "tea"), nil)
	expect(t, dealer.take(), "tea")
}

// An Immediate socket drops its queue with the connection, and then has nothing to linger for.
func TestImmediateLingersNoLongerThanItsPeer(t *testing.T) {
	w, push, pull := two(t, zeromq.Push, zeromq.Options{Immediate: true, LingerMicros: -1}, zeromq.Pull, zeromq.Options{})
	push.s.Send(w.now, []byte("encoded"))
	push.s.Send(w.now, []byte("waits"))
	push.s.Close(w.now)
	push.poll()
	pull.open = false
	w.cut(w.links[0])
	expect(t, fmt.Sprint(push.gone, " ", push.reasons()), "true [waits cut]")
}
