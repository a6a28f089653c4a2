package labs

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// wantTold plays each run to its end, and looks for a sentence among its verdicts, its
// measures, and the fates of its first calls.
func wantTold(t *testing.T, cases [][2]string) {
	t.Helper()
	for _, c := range cases {
		p := openText(t, c[0], c[0])
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		var told []string
		for _, s := range p.Checks() {
			told = append(told, fmt.Sprintf("%s %v: %s", s.Check.Name, s.State, s.Detail.En))
		}
		for _, m := range p.World.Metrics() {
			told = append(told, fmt.Sprint(m.Name, "=", m.Value))
		}
		for number := 1; number <= 5 && p.World.Trace != nil; number++ {
			told = append(told, fmt.Sprintf("#%d %s", number, p.World.Trace(number).Fate.En))
		}
		if !slices.Contains(told, c[1]) {
			t.Errorf("%q: expected %q, and there is only %q", c[0], c[1], told)
		}
	}
}

// A call that its client has given up still arrives, and counts.
func TestCallsThatAreUnderWayArrive(t *testing.T) {
	wantTold(t, [][2]string{
		{"rpc/dubbo gray=true\n1.91s cut consumer/0\n8.91s heal", "once failed: #5 was executed 3 times; orders executed more than once: 8"},
		{"rpc/dubbo gray=true\n1.91s pause provider/0\n8.91s resume provider/0", "once failed: #5 was executed 3 times; orders executed more than once: 7"},
		{"rpc/dubbo timeout=10ms calls=1 consumers=1 providers=1", "executed=3"},
		{"rpc/frameworks calls=3\n2s cut client/2\n9s heal", "dubbo_executed=5"},
		{"rpc/thrift calls=1 clients=1 timeout=10ms", "done=1"},
		{"rpc/semantics semantics=maybe execute=300ms loss=0%", "counter=24"},
		{"rpc/grpc kind=unary calls=4 deadline=70ms\n140ms pause server/0\n1.14s resume server/0", "both-agree failed: calls on whose outcome client and server disagree: 2 (#1 #2)"},
	})
}

// Where calls fail for want of attempts, more attempts help: the run waits for them.
func TestManyAttemptsHaveTheirTime(t *testing.T) {
	wantTold(t, [][2]string{
		{"rpc/semantics attempts=20 loss=30% seed=2", "returned=24"},
		{"rpc/semantics attempts=20 loss=0%\n100ms cut client server\n40s heal", "returned=24"},
	})
}

// Where many packets are lost, a few calls take long: the run waits for them.
func TestLossesHaveTheirTime(t *testing.T) {
	wantTold(t, [][2]string{
		{"rpc/call transport=http1 loss=20% seed=13", "returned=10"},
		{"rpc/call-id transport=http1 loss=20% seed=2", "returned=25"},
		{"rpc/transport transport=datagram loss=30%", "returned=60"},
	})
}

// A card counts what the journal has, after a restart and at the end of a stream too.
func TestCardsOfCalls(t *testing.T) {
	for _, c := range []struct {
		run, at string
		node    sim.NodeID
		label   string
		want    string
	}{
		{"rpc/semantics crash-at-most", "160ms", 1, "executions", "1"},
		{"rpc/semantics crash-exactly", "end", 1, "executions", "12"},
		{"rpc/grpc", "200ms", 0, "may send", ""}, // its only stream is over, and it still reads
		{"rpc/grpc kind=server tasks=1 messages=20 window=100 read=200ms", "500ms", 1, "may send", "0 B 0/100"},
		{"rpc/grpc kind=server tasks=1 messages=20 window=100 read=200ms", "500ms", 1, "calls", "Browse #1"},
		{"rpc/grpc kind=bidi tasks=1 messages=20", "800ms", 0, "calls", "Haggle #1 15/40"},
		{"rpc/grpc kind=bidi tasks=1 messages=20", "800ms", 1, "calls", "Haggle #1 8/20"},
	} {
		rows := playUntil(t, []string{c.run, c.at}).World.Card(c.node).Rows
		var shown []string
		for _, cell := range rows[slices.IndexFunc(rows, func(r lab.Row) bool { return r.Label.En == c.label })].Cells {
			if shown = append(shown, cell.Text.En); cell.Max > 0 {
				shown = append(shown, fmt.Sprint(cell.Value, "/", cell.Max))
			}
		}
		if got := strings.Join(shown, " "); got != c.want {
			t.Errorf("%s at %s: node %d shows %s: %q, expected %q", c.run, c.at, c.node, c.label, got, c.want)
		}
	}
}

// #13 is told "sold out", which was meant for #10: that is another call's answer too.
func TestThriftCardMarksEveryWrongAnswer(t *testing.T) {
	var marked []string
	for _, row := range playUntil(t, []string{"rpc/thrift late", "end"}).World.Card(0).Rows {
		for _, cell := range row.Cells {
			if cell.Color == lab.Pink && cell.Look == lab.Lit {
				marked = append(marked, cell.Text.En)
			}
		}
	}
	if want := []string{"#10 ← #7", "#13", "#16 ← #13", "#19 ← #16", "#22 ← #19"}; !slices.Equal(marked, want) {
		t.Errorf("marked are %q, expected %q", marked, want)
	}
}

func TestGRPCWithoutItsServer(t *testing.T) {
	const crash = "\n400ms crash server/0"
	wantTold(t, [][2]string{
		{"rpc/grpc" + crash, "deadline=6"},
		{"rpc/grpc" + crash, "#5 failed with DEADLINE_EXCEEDED while it waited for a connection"},
		{"rpc/grpc" + crash, "none-lost failed: calls lost with their connection: 2 (#3 #4)"},
		{"rpc/grpc deadline=0s" + crash, "nobody-hangs failed: #5 kept its caller waiting for more than ten seconds"},
		{"rpc/grpc\n1ms crash server/0", "nobody-hangs held: calls that have ended: 0; programs that have not begun, for want of a first connection: 1"},
		{"rpc/grpc\n90ms crash client/0", "nobody-hangs held: no call has ended"},
	})
}

// A client may have its next connection when the old one ends, and a dial that fails ends none.
func TestGRPCTellsAConnectionsEndFromAFailedDial(t *testing.T) {
	const connects, ends, fails = "is connected to server/0", "sees a connection to server/0 end", "fails to connect to server/0"
	for _, c := range []struct {
		run  string
		want []string
	}{
		{"rpc/grpc\n300ms crash server/0", []string{connects, ends, fails}},
		{"rpc/grpc kind=unary calls=2 tasks=1 work=8s deadline=0s pings=300s", []string{connects, connects, ends}},
	} {
		var said []string
		for line := range strings.Lines(tell(t, c.run, c.run)) {
			if _, note, _ := strings.Cut(strings.TrimSpace(line), "client/0 "); strings.Contains(note, "connect") && strings.Contains(note, "server/0") {
				said = append(said, note)
			}
		}
		if len(said) < len(c.want) || !slices.Equal(said[:len(c.want)], c.want) {
			t.Errorf("%s: the client says %q, want first %q", c.run, said, c.want)
		}
	}
}

// The story of a call is what the journal says of it, so one that was never sent needs a note.
func TestGRPCNotesACallThatWaits(t *testing.T) {
	const run, want = "rpc/grpc deadline=0s\n500ms crash server/0", "has no connection for Price #5, and waits"
	p := openText(t, run, run)
	p.World.Net.Journal.Keep(sim.All)
	p.Advance(5*sim.Second, 1<<20)
	found := false
	p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
		found = found || e.Kind == sim.KindNote && p.World.Say(e).En == want
	})
	if !found {
		t.Errorf("no note says %q", want)
	}
}

func TestACrashedClientWaitsForNoReceipt(t *testing.T) {
	wantTold(t, [][2]string{
		{"rpc/thrift\n300ms crash client/0", "#1 its program has crashed"},
		{"rpc/dubbo calls=1\n700ms crash consumer/0", "#1 its program has crashed"},
	})
}

func TestARunWaitsForNoCrashedClient(t *testing.T) {
	for _, run := range []string{
		"rpc/grpc clients=3\n840ms crash client/0", "rpc/thrift\n300ms crash client/0",
		"rpc/dubbo\n1.9s crash consumer/0", "rpc/frameworks\n300ms crash client/2",
	} {
		p := openText(t, run, run)
		if p.Advance(6*sim.Second, 1<<20) != sim.Finished {
			t.Errorf("%q goes on after 6 s", run)
		}
	}
}

func TestIOBesideItsPresets(t *testing.T) {
	const one = "rpc/io model=loop n=1 slow=0% ramp=0s hold=2s "
	wantTold(t, [][2]string{
		// A loop that waits 100 ms for each cannot do more than ten a second.
		{"rpc/io model=loop blocking=true wait=100ms ramp=0s", "throughput_loop=9"},
		{one + "wait=1s\n2s pause client/0", "answered failed: client/0 is paused, and has had no answer within 5 s"},
		{one + "wait=1s\n2s pause client/0", "#1 its reply is on its way to the client"},
		{one + "wait=20s", "#1 never answered: its client gave up at the end of the run"},
		{one + "\n1s crash loop/0\n1.1s restart loop/0", "answered failed: #1 to loop/0 gets no answer: its connection was lost"},
	})
}

func TestMeasuresOfCallsCountEachThingOnce(t *testing.T) {
	wantTold(t, [][2]string{
		{"rpc/transport\n500ms cut client/0\n12.5s heal", "t_held=1.26e+07"},
		{"rpc/dubbo providers=1\n1.9s crash provider/0\n2s restart provider/0", "elsewhere=0"},
		{"rpc/codec duplicate=100% change=sign calls=4", "wrong=2"},
	})
}

// A server's card keeps its last orders, and counts those before them.
func TestServersCardsCountAllOrders(t *testing.T) {
	for _, c := range [][2]string{
		{"rpc/frameworks calls=20", "server/0"},
		{"rpc/dubbo calls=20 consumers=1 providers=1\n0s heal", "provider/0"},
		{"rpc/thrift calls=20 clients=1 servers=1 function=rate", "server/0"},
	} {
		p := openText(t, c[0], c[0])
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		counted := 0
		for node := range sim.NodeID(p.World.Net.Nodes()) {
			for _, row := range p.World.Card(node).Rows {
				if p.World.Net.Name(node) == c[1] && row.Form == lab.Tail {
					counted += row.More + len(row.Cells)
				}
			}
		}
		if counted != 20 {
			t.Errorf("%q: the card of %s counts %d orders, expected 20", c[0], c[1], counted)
		}
	}
}
