package triple

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/field"
	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

func order(id int64, item string) dubbo.Invocation {
	return dubbo.Invocation{Service: "grapevine.Orders", Method: "place", Types: "Lgrapevine/Order;I", Arguments: []hessian.Value{
		hessian.Object("grapevine.Order", []string{"id", "item"}, hessian.Long(id), hessian.Text(item)), hessian.Int(2),
	}}
}

// orders sells everything but coffee, to those who ask in time.
func orders(c *Conn, now int64, e dubbo.Event) {
	switch i := e.Invocation; {
	case e.Kind != dubbo.Called || i.Method == "wait":
	case i.Method != "place" || i.Types != "Lgrapevine/Order;I":
		c.Refuse(now, e.ID, dubbo.ServiceNotFound, "no method "+i.Method+" "+i.Types)
	case i.Arguments[0].Get("item").Text == "coffee":
		c.Reply(now, e.ID, dubbo.Result{Threw: true, Value: dubbo.Exception("grapevine.SoldOut", "coffee is sold out")})
	default:
		c.Reply(now, e.ID, dubbo.Result{Value: hessian.Long(350 * i.Arguments[1].Number()), Attachments: i.Attachments})
	}
}

func words(e dubbo.Event) string {
	s := fmt.Sprint(e.Kind, " ", e.ID)
	if e.Kind == dubbo.Returned {
		s += " " + e.Status.String()
	}
	if e.Result.Threw {
		s += " threw " + dubbo.Message(e.Result.Value)
	} else if !e.Result.Value.IsNull() {
		s += fmt.Sprint(" ", e.Result.Value.Number(), e.Result.Attachments)
	}
	if e.Text != "" {
		s += " " + e.Text
	}
	if e.Err != nil {
		s += " " + e.Err.Error()
	}
	return s + "\n"
}

func end(c *Conn, handle func(now int64, e dubbo.Event)) prototest.End {
	drain := func(now int64) {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			handle(now, e)
		}
	}
	return prototest.End{
		Receive: func(now int64, b []byte) { c.Receive(now, b); drain(now) },
		Output: func(int64) []byte {
			b := append([]byte(nil), c.Output()...)
			c.Sent(len(b))
			return b
		},
		Deadline:     func() (int64, bool) { at := c.Deadline(); return at, at != machine.Never },
		Tick:         func(now int64) { c.Tick(now); drain(now) },
		Disconnected: func(now int64) { c.Closed(now); drain(now) },
	}
}

func ask(t testing.TB, c *Conn, i dubbo.Invocation, o dubbo.Options) {
	t.Helper()
	if _, err := c.Call(0, i, o); err != nil {
		t.Fatal(err)
	}
}

func TestCalls(t *testing.T) {
	for seed := range uint64(20) {
		c, s := NewClient(Config{}), NewServer(Config{})
		tea := order(1, "tea")
		tea.Version, tea.Group, tea.Attachments = "1.0.0", "g", []dubbo.Attachment{{Key: "Who", Value: "Zo\u00eb"}, {Key: "no key", Value: ""}, {Key: "n", Value: "1"}}
		ask(t, c, tea, dubbo.Options{})
		ask(t, c, order(2, "coffee"), dubbo.Options{})
		ask(t, c, dubbo.Invocation{Service: "grapevine.Orders", Method: "find", Types: "J", Arguments: []hessian.Value{hessian.Long(1)}}, dubbo.Options{})
		ask(t, c, dubbo.Invocation{Service: "grapevine.Orders", Method: "wait"}, dubbo.Options{TimeoutMicros: 50_000})
		ask(t, c, order(3, "tea"), dubbo.Options{Oneway: true})
		said := map[uint64]string{}
		asked := ""
		prototest.Run(end(c, func(_ int64, e dubbo.Event) { said[e.ID] += words(e) }), end(s, func(now int64, e dubbo.Event) {
			if e.ID == 1 {
				asked = fmt.Sprint(e.Invocation.Version, e.Invocation.Group)
			}
			orders(s, now, e)
		}), prototest.Pipe{Seed: seed, DelayMicros: 100, JitterMicros: 100, MaxPieceBytes: 1 + int(seed*seed)}, 500_000)
		for id, want := range map[uint64]string{
			1: "returned 1 OK 700 [{who Zo\u00eb} {n 1}]\n",
			3: "returned 3 OK threw coffee is sold out\n",
			5: "returned 5 SERVICE_NOT_FOUND no method find J\n",
			7: "returned 7 CLIENT_TIMEOUT the deadline is over\n",
			9: "",
		} {
			if got := said[id]; got != want {
				t.Fatalf("seed %d: got %q, want %q", seed, got, want)
			}
		}
		if asked != "1.0.0g" {
			t.Errorf("version and group are %s", asked)
		}
	}
}

func TestEnds(t *testing.T) {
	c, s := NewClient(Config{MaxBodyBytes: 200}), NewServer(Config{})
	if _, err := c.Call(0, order(1, strings.Repeat("a", 300)), dubbo.Options{}); err == nil || !strings.HasPrefix(err.Error(), "Data length too large") {
		t.Errorf("a long request: %v", err)
	}
	ask(t, c, dubbo.Invocation{Service: "s", Method: "wait"}, dubbo.Options{})
	said := ""
	hear := func(_ int64, e dubbo.Event) { said += words(e) }
	prototest.Run(end(c, hear), end(s, func(now int64, e dubbo.Event) { s.SetReadOnly(now, true) }), prototest.Pipe{}, 500_000)
	if said != "read-only 0\n" {
		t.Errorf("a provider that is about to stop says %q", said)
	}
	end(c, hear).Disconnected(0)
	if !strings.HasPrefix(said, "read-only 0\nreturned 1 CHANNEL_INACTIVE ") || !strings.Contains(said, "\nended 0") {
		t.Errorf("the end is %q", said)
	}
	if _, err := c.Call(0, order(1, ""), dubbo.Options{}); err != dubbo.ErrClosed {
		t.Errorf("a call after the end: %v", err)
	}
}

func TestContract(t *testing.T) {
	c, s := NewClient(Config{}), NewServer(Config{})
	ask(t, c, order(1, "tea"), dubbo.Options{})
	s.Receive(0, c.Output())
	for _, m := range []*Conn{c, s} {
		prototest.Contract(t, m, func() bool { _, ok := m.Poll(); return ok }, 0, 1_000_000_000)
	}
}

// talk returns what both ends say in a call.
func talk(t testing.TB) (asked, answer []byte) {
	c, s := NewClient(Config{}), NewServer(Config{})
	ask(t, c, order(1, "tea"), dubbo.Options{})
	both := [2]prototest.End{end(c, func(int64, dubbo.Event) {}), end(s, func(now int64, e dubbo.Event) { orders(s, now, e) })}
	for range 10 {
		b := both[0].Output(0)
		both[1].Receive(0, b)
		asked = append(asked, b...)
		b = both[1].Output(0)
		both[0].Receive(0, b)
		answer = append(answer, b...)
	}
	return asked, answer
}

func TestDissect(t *testing.T) {
	asked, answer := talk(t)
	for want, said := range map[string][]byte{
		`serialization: value "hessian4"; argument: class grapevine.Order fields 2 field id field item object of grapevine.Order id 1 item tea; argument: value 2; ` +
			`argument's class: value "grapevine.Order"; argument's class: value "int"; `: asked,
		`serialization: value "hessian4"; result: value 700; class: value "long"; `: answer,
	} {
		got := ""
		for _, frame := range (Dissector{}).Dissect(said, said[0] == 'P') {
			for _, data := range frame.Children {
				for _, message := range data.Children {
					for _, part := range message.Children[min(2, len(message.Children)):] { // behind the flag and the length
						got += part.Name + ":"
						part.Children[2].Leaves(func(l field.Field) { got += " " + l.Name + " " + l.Value }) // behind the tag and the length
						got += "; "
					}
				}
			}
		}
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		for cut := 1; cut <= len(said); cut++ {
			if gap := field.Gaps(field.Field{Children: Dissector{}.Dissect(said[:cut], said[0] == 'P')}, cut); gap != "" {
				t.Fatalf("cut at %d: %s", cut, gap)
			}
		}
	}
}

// fuzz gives an end whatever comes: it names each byte, and comes to an end.
func fuzz(t *testing.T, c *Conn, server bool, b []byte) {
	if gap := field.Gaps(field.Field{Children: Dissector{}.Dissect(b, server)}, len(b)); gap != "" && len(b) > 0 {
		t.Error(gap)
	}
	returned, last := 0, ""
	e := end(c, func(now int64, e dubbo.Event) {
		if orders(c, now, e); e.Kind == dubbo.Returned {
			returned++
		}
		last = e.Kind.String()
	})
	for rest := b; len(rest) > 0; rest = rest[min(50, len(rest)):] {
		e.Receive(0, rest[:min(50, len(rest))])
		e.Output(0)
	}
	e.Disconnected(0)
	if last != "ended" || !server && returned != 1 || len(c.open) > 0 {
		t.Fatalf("the last event is %q, of one call %d returned, %d are open", last, returned, len(c.open))
	}
}

func FuzzServer(f *testing.F) {
	asked, _ := talk(f)
	f.Add(asked)
	f.Fuzz(func(t *testing.T, b []byte) { fuzz(t, NewServer(Config{}), true, b) })
}

func FuzzClient(f *testing.F) {
	_, answer := talk(f)
	f.Add(answer)
	f.Fuzz(func(t *testing.T, b []byte) {
		c := NewClient(Config{})
		ask(t, c, order(1, "tea"), dubbo.Options{})
		fuzz(t, c, false, b)
	})
}

func BenchmarkCalls(b *testing.B) {
	c, s := NewClient(Config{}), NewServer(Config{})
	done := 0
	client := end(c, func(int64, dubbo.Event) { done++ })
	server := end(s, func(now int64, e dubbo.Event) { orders(s, now, e) })
	for done < b.N {
		for range 32 {
			ask(b, c, order(1, "tea"), dubbo.Options{})
		}
		server.Receive(0, client.Output(0))
		client.Receive(0, server.Output(0))
	}
	b.ReportMetric(float64(done)/b.Elapsed().Seconds(), "calls/s")
}

// TestNoWrapper: who writes a .proto of his own for a Java interface is told what it takes.
func TestNoWrapper(t *testing.T) {
	var w wrapper
	if v, err := w.read([]byte{1 << 3, 7, 4 << 3, 2}); err == nil || !strings.Contains(err.Error(), "expected a TripleRequestWrapper") {
		t.Errorf("an order of one's own is read as %v, %v", v, err)
	}
	if v, err := w.read(nil); err != nil || len(v) != 0 {
		t.Errorf("no arguments are %v, %v", v, err)
	}
}

// A result that is too long is refused with its length.
func TestLongResult(t *testing.T) {
	c, s := NewClient(Config{}), NewServer(Config{MaxBodyBytes: 200})
	ask(t, c, dubbo.Invocation{Service: "s", Method: "long"}, dubbo.Options{})
	said := ""
	reply := func(now int64, e dubbo.Event) {
		s.Reply(now, e.ID, dubbo.Result{Value: hessian.Text(strings.Repeat("a", 300))})
	}
	prototest.Run(end(c, func(_ int64, e dubbo.Event) { said += e.Text }), end(s, reply), prototest.Pipe{}, 500_000)
	if want := "Data length too large: 333, max payload: 200"; said != want {
		t.Errorf("%q, expected %q", said, want)
	}
}
