package dubbo

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/field"
	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

// take returns what a machine has to say, and takes it away.
func take(c *Conn) []byte {
	b := append([]byte(nil), c.Output()...)
	c.Sent(len(b))
	return b
}

// told are a machine's events in lines.
func told(c *Conn) (s string) {
	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
		s += words(e) + "\n"
	}
	return s
}

func ask(t testing.TB, c *Conn, now int64, i Invocation, o Options) uint64 {
	t.Helper()
	id, err := c.Call(now, i, o)
	if err != nil {
		t.Fatal(err)
	}
	return id
}

func want(t testing.TB, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// answered returns the provider's answer to a call that a client has just made.
func answered(client *Conn, now int64) []byte {
	server := NewServer(Config{})
	server.Receive(now, take(client))
	for e, ok := server.Poll(); ok; e, ok = server.Poll() {
		orders(server, now, e)
	}
	return take(server)
}

func TestTimeouts(t *testing.T) {
	c := NewClient(Config{HeartbeatMicros: -1})
	ask(t, c, 1000, order(1), Options{TimeoutMicros: 50_000})
	ask(t, c, 1000, order(2), Options{TimeoutMicros: 20_000})
	ask(t, c, 1000, order(3), Options{TimeoutMicros: -1})
	answer := answered(c, 2000)
	ask(t, c, 2000, order(4), Options{}) // not sent
	if at := c.Deadline(); at != 21_000 {
		t.Errorf("the first timeout is at %d", at)
	}
	c.Tick(21_000)
	want(t, told(c), "returned 2 CLIENT_TIMEOUT Waiting server-side response timeout by scan timer. start time: 1 ms, end time: 21 ms, timeout: 20 ms, request: place\n")
	c.Receive(30_000, answer)
	want(t, told(c), "returned 1 OK grapevine.Receipt(1, 700)\nlate 2 OK grapevine.Receipt(2, 700)\nreturned 3 OK grapevine.Receipt(3, 700)\n")
	if at := c.Deadline(); at != 1_002_000 {
		t.Errorf("Dubbo waits a second, and this one until %d", at)
	}
	c.Tick(1_002_000)
	want(t, told(c), "returned 4 CLIENT_TIMEOUT Sending request timeout in client-side by scan timer. start time: 2 ms, end time: 1002 ms, timeout: 1000 ms, request: place\n")
	if c.Deadline() != machine.Never {
		t.Error("something is left to wait for")
	}
}

func TestOneway(t *testing.T) {
	c, s := NewClient(Config{}), NewServer(Config{})
	i := order(1)
	i.Version, i.Group, i.Attachments = "1.0.0", "tea", []Attachment{{"who", "Ada"}, {"timeout", "7"}}
	ask(t, c, 0, i, Options{Oneway: true})
	s.Receive(0, take(c))
	e, ok := s.Poll()
	if !ok || e.Kind != Called || !e.Oneway || e.Invocation.Version != "1.0.0" || e.Invocation.Group != "tea" || e.Invocation.Attachment("who") != "Ada" ||
		e.Invocation.Attachment("timeout") != "1000" || len(e.Invocation.Attachments) != 2 {
		t.Errorf("%+v", e)
	}
	if s.Reply(0, e.ID, Result{}); len(s.Output()) != 0 {
		t.Error("a oneway call is answered")
	}
	c.Closed(0)
	want(t, told(c), "ended 0\n")
	if _, err := c.Call(0, i, Options{}); err != ErrClosed {
		t.Errorf("a call after the end: %v", err)
	}
}

func TestHeartbeats(t *testing.T) {
	c, s := NewClient(Config{HeartbeatMicros: 1000}), NewServer(Config{HeartbeatMicros: 1000})
	ask(t, c, 0, order(1), Options{TimeoutMicros: -1})
	s.Receive(0, take(c))
	told(s)
	// Both are silent. The client's comes first, and tells each end that the other is there.
	c.Tick(1000)
	s.Receive(1000, take(c))
	want(t, told(s), "heartbeat 2\n")
	c.Receive(1000, take(s))
	if want(t, told(c), ""); c.Deadline() != 2000 || s.Deadline() != 2000 {
		t.Errorf("the next are due at %d and %d", c.Deadline(), s.Deadline())
	}
	// Who only hears, or only speaks, sends them too.
	s.Tick(2000)
	take(s)
	for now := int64(2000); c.Deadline() != machine.Never; now = c.Deadline() {
		c.Tick(now)
		take(c)
	}
	want(t, told(c), "returned 1 CHANNEL_INACTIVE Channel is inactive. Directly return the unFinished request : place\nended 0 "+ErrSilent.Error()+"\n")
}

func TestReadOnly(t *testing.T) {
	c, s := NewClient(Config{}), NewServer(Config{})
	s.SetReadOnly(0, true)
	s.SetReadOnly(0, false)
	c.Receive(0, take(s))
	want(t, told(c), "read-only 1\nwritable 2\n")
	if len(c.Output()) != 0 {
		t.Error("nobody asked for an answer")
	}
}

func TestTooLong(t *testing.T) {
	small := Config{MaxBodyBytes: 300}
	long := order(1)
	long.Arguments[0].Items[1].Text = strings.Repeat("a", 400)
	c, s := NewClient(small), NewServer(small)
	if _, err := c.Call(0, long, Options{}); err == nil || !strings.HasPrefix(err.Error(), "Data length too large: ") || len(c.Output()) != 0 {
		t.Errorf("a long request: %v, and %d bytes of it", err, len(c.Output()))
	}
	// A long result is refused where it is made, or passed over where it comes.
	id := ask(t, c, 0, order(1), Options{})
	asked := take(c)
	s.Receive(0, asked)
	s.Poll()
	s.Reply(0, id, Result{Value: hessian.Text(strings.Repeat("a", 400))})
	c.Receive(0, take(s))
	want(t, told(c), "returned 1 BAD_RESPONSE Data length too large: 417, max payload: 300\n")

	s = NewServer(Config{})
	s.Receive(0, asked)
	s.Poll()
	s.Reply(0, id, Result{Value: hessian.Text(strings.Repeat("a", 400))})
	s.SetReadOnly(0, true)
	got := prototest.Split(t, take(s), func(pieces ...[]byte) string {
		c := NewClient(small)
		ask(t, c, 0, order(1), Options{})
		for _, b := range pieces {
			c.Receive(0, b)
		}
		return told(c)
	})
	want(t, got, "returned 1 CLIENT_ERROR Data length too large: 417, max payload: 300\nread-only 1\n")

	s = NewServer(Config{MaxBodyBytes: 200})
	s.Receive(0, asked)
	s.Poll()
	s.Refuse(0, id, ServerError, strings.Repeat("a", 1000))
	c.Receive(0, take(s))
	want(t, told(c), "late 1 SERVER_ERROR "+strings.Repeat("a", 50)+"\n")

	c = NewClient(Config{})
	ask(t, c, 0, long, Options{})
	s = NewServer(small)
	s.Receive(0, take(c))
	want(t, told(s), "ended 0 Data length too large: 581, max payload: 300\n")
}

func TestRefusals(t *testing.T) {
	c := NewClient(Config{})
	i := order(1)
	i.Service = "grapevine.Nothing"
	ask(t, c, 0, i, Options{})
	c.Receive(0, answered(c, 0))
	want(t, told(c), "returned 1 SERVICE_NOT_FOUND no service grapevine.Nothing\n")

	// What cannot be read is refused by the machine itself, and the next message is read.
	ask(t, c, 0, order(1), Options{})
	b := take(c)
	whole := append([]byte(nil), b...)
	b[headerBytes] = 0x40
	s := NewServer(Config{})
	s.Receive(0, b)
	whole[2] = isRequest | twoWay | 8
	s.Receive(0, whole)
	want(t, told(s), "")
	c.Receive(0, take(s))
	want(t, told(c), "returned 2 BAD_REQUEST Fail to decode request due to: hessian: byte 0: 0x40 begins no value\n"+
		"late 2 BAD_REQUEST Fail to decode request due to: unrecognized serialize type 8 from consumer, expected 2, which is Hessian 2\n")

	id := ask(t, c, 0, order(1), Options{})
	take(c)
	c.Receive(0, append(header{flags: inHessian, status: OK, id: id, length: 1}.append(nil), 0x99))
	want(t, told(c), "returned 3 CLIENT_ERROR a response begins with int 9, expected an int from 0 to 5\n")
	c.Receive(0, []byte("HTTP/1.1"))
	want(t, told(c), "ended 0 "+errMagic.Error()+"\n")
}

func TestGeneric(t *testing.T) {
	i := order(7)
	i.Types += "I[Ljava/lang/String;"
	i.Arguments = append(i.Arguments, hessian.Int(1), hessian.ListOf("[string", hessian.Text("a")), hessian.Reference(0))
	g := Generic(i)
	if g.Method != "$invoke" || len(g.Arguments) != 3 || g.Arguments[1].Items[2].Text != "[Ljava.lang.String;" || g.Arguments[2].Items[0].Get("class").Text != "grapevine.Order" ||
		g.Arguments[2].Items[3].Number() != 2 || g.Attachment("generic") != "true" {
		t.Errorf("%+v", g)
	}
	back, ok := FromGeneric(g)
	if !ok || back.Method != "place" || back.Types != i.Types || fmt.Sprint(back.Arguments) != fmt.Sprint(i.Arguments) {
		t.Errorf("%+v, expected %+v", back, i)
	}
	g.Arguments[1], g.Arguments[2].Items[3] = hessian.Value{}, hessian.Reference(1)
	if back, _ := FromGeneric(g); fmt.Sprint(back.Arguments) != fmt.Sprint(i.Arguments) {
		t.Errorf("with null for the types: %+v, expected %+v", back.Arguments, i.Arguments)
	}
	if _, ok := FromGeneric(i); ok {
		t.Error("any call is generic")
	}
	if got := Signature([]string{"int", "long[]", "[J", "a.B", "[La.B;"}); got != "I[J[JLa/B;[La/B;" {
		t.Errorf("the signature is %s", got)
	}
}

func TestTexts(t *testing.T) {
	want(t, PoolExhausted("10.0.0.1", 20880, 200, 201, 1), "Server side(10.0.0.1,20880) thread pool is exhausted, detail msg:Thread pool is EXHAUSTED! "+
		"Thread Name: DubboServerHandler-10.0.0.1:20880, Pool Size: 200 (active: 200, core: 200, max: 200, largest: 200), Task: 201 (completed: 1), "+
		"Executor status:(isShutdown:false, isTerminated:false, isTerminating:false), in dubbo://10.0.0.1:20880!")
	status, text := NotExported(order(1))
	want(t, fmt.Sprint(status, " ", text), "BAD_REQUEST Fail to decode request due to: java.io.IOException: Service grapevine.Orders with version 0.0.0 not found, invocation rejected.")
}

func TestVersions(t *testing.T) {
	for version, takes := range map[string]bool{"2.0.1": false, "2.0.2": true, "2.0.10": false, "2.6.2": false, "2.6.3": false, "3.1.6": false, "": false, "two": false,
		"2.5.3.6": false, "2.0.2.1": true, "2.0.2-SNAPSHOT": true, "2.0.9": true, "2.6.4": false, "2.7.3": false, "2.8.4": false} {
		if takesAttachments(version) != takes {
			t.Errorf("%q takes attachments: %v", version, !takes)
		}
	}
}

// TestDubbox: its consumers write -1 before the parameter types, and read no attachments.
func TestDubbox(t *testing.T) {
	body := hessian.NewEncoder(nil)
	for _, v := range []hessian.Value{hessian.Text("2.8.4"), hessian.Text("grapevine.Orders"), hessian.Text(noVersion), hessian.Text("count"), hessian.Int(-1), hessian.Text("I"), hessian.Int(7)} {
		body.Write(v)
	}
	body.Pairs("path", "grapevine.Orders")
	s := NewServer(Config{})
	s.Receive(0, append(header{flags: isRequest | twoWay | inHessian, id: 5, length: uint32(len(body.Bytes()))}.append(nil), body.Bytes()...))
	e, _ := s.Poll()
	if i := e.Invocation; e.Kind != Called || i.Types != "I" || len(i.Arguments) != 1 || i.Arguments[0].Number() != 7 {
		t.Fatalf("%+v, and the answer %q", e, s.Output())
	}
	s.Reply(0, 5, Result{Value: hessian.Int(8)})
	want(t, string(take(s)[headerBytes:]), "\x91\x98")
}

// TestContract: both ends are machines as all are.
func TestContract(t *testing.T) {
	c, s := NewClient(Config{}), NewServer(Config{})
	ask(t, c, 0, order(1), Options{})
	s.Receive(0, c.Output())
	for _, m := range []*Conn{c, s} {
		prototest.Contract(t, m, func() bool { _, ok := m.Poll(); return ok }, 0, 1_000_000_000)
		if !m.ended {
			t.Error("a peer that says nothing for ever is waited for")
		}
	}
}

// TestSplit: messages are read alike however they are cut, by both ends.
func TestSplit(t *testing.T) {
	c := NewClient(Config{})
	ask(t, c, 0, order(1), Options{})
	ask(t, c, 0, order(2), Options{Oneway: true})
	asked := append([]byte(nil), c.Output()...)
	answer := answered(c, 0)
	for name, said := range map[string][]byte{"request": asked, "response": answer} {
		got := prototest.Split(t, said, func(pieces ...[]byte) string {
			c := NewClient(Config{})
			ask(t, c, 0, order(1), Options{})
			for _, b := range pieces {
				c.Receive(0, b)
			}
			return told(c)
		})
		if !strings.Contains(got, map[string]string{"request": "called 1\ncalled 2\n", "response": "returned 1 OK"}[name]) {
			t.Errorf("the %s gives %s", name, got)
		}
	}
}

// TestCutOff: each call that was made has an end, wherever the line breaks.
func TestCutOff(t *testing.T) {
	for after := 1; after < 1300; after += 7 {
		c, s := NewClient(Config{}), NewServer(Config{})
		ends := 0
		for i := range int64(5) {
			ask(t, c, 0, order(i), Options{TimeoutMicros: -1})
		}
		over := ""
		prototest.Run(end(c, func(_ int64, e Event) {
			if e.Kind == Returned {
				ends++
			}
			over = words(e)
		}), end(s, func(now int64, e Event) { orders(s, now, e) }), prototest.Pipe{Seed: uint64(after), CutAfterBytes: after, MaxPieceBytes: 90, JitterMicros: 50}, 600_000_000)
		if ends != 5 || !strings.HasPrefix(over, "ended") {
			t.Fatalf("cut after %d bytes: %d of 5 calls ended, and then %q", after, ends, over)
		}
	}
}

func TestDissect(t *testing.T) {
	c := NewClient(Config{})
	i := order(1)
	i.Attachments = []Attachment{{"who", "Ada"}}
	ask(t, c, 0, i, Options{})
	c.Tick(60_000_000)
	asked := append([]byte(nil), c.Output()...)
	for _, one := range []struct {
		said []byte
		want string
	}{
		{asked, `request grapevine.Orders.place: magic da bb; flags 0xc2: request, an answer is wanted, Hessian 2; status not used; id 1; length 191; Dubbo's version 2.0.2; path grapevine.Orders; version 0.0.0; method place; parameter types Lgrapevine/Order;; class grapevine.Order; fields 4; field id; field customer; field item; field count; object of grapevine.Order; id 1; customer Ada; item tea; count 2; map; key path; value grapevine.Orders; key interface; value grapevine.Orders; key version; value 0.0.0; key timeout; value 1000; key who; value Ada; end;
event id 2: magic da bb; flags 0xe2: event, an answer is wanted, Hessian 2; status not used; id 2; length 1; event null (a heartbeat);
`},
		{answered(c, 0), `answer to an event id 2: magic da bb; flags 0x22: answer to an event, Hessian 2; status 20: OK; id 2; length 1; event null (a heartbeat);
response id 1: magic da bb; flags 0x02: response, Hessian 2; status 20: OK; id 1; length 69; kind of result 4 (a value, and attachments); class grapevine.Receipt; fields 2; field id; field cents; object of grapevine.Receipt; id 1; cents 700; map; key dubbo; value 2.0.2; key timeout; value 1000; key who; value Ada; end;
`},
	} {
		got := ""
		for _, f := range (Dissector{}).Dissect(one.said, true) {
			got += f.Name + " " + f.Value + ":"
			f.Leaves(func(l field.Field) { got += strings.TrimRight(" "+l.Name+" "+l.Value, " ") + ";" })
			got += "\n"
		}
		want(t, got, one.want)
	}
}

// FuzzConn gives an end whatever comes: whole and cut it is the same, every byte
// has its name, and the connection comes to an end.
func FuzzConn(f *testing.F) {
	c := NewClient(Config{})
	ask(f, c, 0, order(1), Options{})
	ask(f, c, 0, Generic(order(2)), Options{Oneway: true})
	c.SetReadOnly(0, true)
	f.Add(append([]byte(nil), c.Output()...))
	f.Add(answered(c, 0))
	f.Add(header{flags: isRequest | twoWay | isEvent | inHessian, length: 1}.append(nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		if gap := field.Gaps(field.Field{Children: Dissector{}.Dissect(b, true)}, len(b)); gap != "" && len(b) > 0 {
			t.Error(gap)
		}
		var said, answers [3]string
		for i, size := range []int{max(len(b), 1), 1, 100} {
			c := NewServer(Config{MaxBodyBytes: 1000})
			ask(t, c, 0, order(1), Options{})
			take(c)
			for rest := b; len(rest) > 0; rest = rest[min(size, len(rest)):] {
				c.Receive(0, rest[:min(size, len(rest))])
				for e, ok := c.Poll(); ok; e, ok = c.Poll() {
					if said[i] += words(e) + "\n"; i == 2 { // after the end nothing is answered
						orders(c, 0, e)
					}
				}
				answers[i] += string(take(c))
			}
			c.Closed(0)
			said[i] += told(c)
		}
		if said[0] != said[1] || answers[0] != answers[1] || !strings.Contains(said[0], "ended ") {
			t.Fatalf("whole\n%q\ncut\n%q", said[0], said[1])
		}
	})
}

// BenchmarkCalls is how many calls two machines get done, many at a time.
func BenchmarkCalls(b *testing.B) {
	c, s := NewClient(Config{}), NewServer(Config{})
	done := 0
	for now := int64(0); done < b.N; now++ {
		for range 32 {
			ask(b, c, now, order(now), Options{})
		}
		s.Receive(now, c.Output())
		c.Sent(len(c.Output()))
		for e, ok := s.Poll(); ok; e, ok = s.Poll() {
			orders(s, now, e)
		}
		c.Receive(now, s.Output())
		s.Sent(len(s.Output()))
		for _, ok := c.Poll(); ok; _, ok = c.Poll() {
			done++
		}
	}
	b.ReportMetric(float64(done)/b.Elapsed().Seconds(), "calls/s")
}

func TestTheLongestTimeoutDoesNotOverflow(t *testing.T) {
	c := NewClient(Config{HeartbeatMicros: -1})
	ask(t, c, 1000, order(1), Options{TimeoutMicros: machine.Never})
	c.Tick(2000)
	want(t, told(c), "")
}
