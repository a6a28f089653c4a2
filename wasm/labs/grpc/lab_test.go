package grpc

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/field"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The fields of an answer have names, although only the request says which
// method it belongs to.
func TestAnswersHaveNames(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.World.Net.Journal.Keep(sim.All)
	found := map[string]bool{}
	for p.Step() != sim.Finished {
		p.World.Net.Flights(func(f sim.Flight) bool {
			sent, _ := p.World.Net.Journal.Find(f.ID)
			b, _ := p.World.Net.Payload(f.ID)
			if sent.Node != 0 { // the server's
				names(p.World.DissectPacket(sent, f.Kind, b), found)
			}
			return true
		})
	}
	for _, want := range []string{":status", "served-by", "cents", "items", "accepted", "grpc-status"} {
		if !found[want] {
			t.Errorf("no answer has a field %q; there are %v", want, found)
		}
	}
}

func names(f field.Field, into map[string]bool) {
	into[f.Name] = true
	for _, part := range f.Children {
		names(part, into)
	}
}

// troubles are the checks that fail in a run with this script, and how many calls ran out of time.
func troubles(t *testing.T, settings []lab.Setting, script ...lab.Action) (all []string) {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Settings: settings, Script: script})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	for _, s := range p.Checks() {
		if s.State == lab.Failed {
			all = append(all, s.Check.Name)
		}
	}
	for _, m := range p.World.Metrics() {
		if m.Name == "deadline" && m.Value > 0 {
			all = append(all, fmt.Sprint(m.Value, " times DEADLINE_EXCEEDED"))
		}
	}
	return all
}

// With a second server: new calls would not outwait the only one's absence.
func TestShutdownLosesNoAnswer(t *testing.T) {
	for at := 110 * sim.Millisecond; at < sim.Second; at += 40 * sim.Millisecond {
		if all := troubles(t, lab.Settings("servers", "2"), lab.Action{At: at, Do: "send server/0 shutdown"}); all != nil {
			t.Errorf("after a shutdown at %v: %v", at, all)
		}
	}
}

// What was due while a node was paused is done when it goes on.
func TestAPauseLosesNothing(t *testing.T) {
	for _, node := range []string{"client/0", "server/0"} {
		for at := 110 * sim.Millisecond; at < sim.Second; at += 70 * sim.Millisecond {
			if all := troubles(t, nil, lab.Action{At: at, Do: "pause " + node}, lab.Action{At: at + 200*sim.Millisecond, Do: "resume " + node}); all != nil {
				t.Errorf("after a pause of %s at %v: %v", node, at, all)
			}
		}
	}
}

func TestACrashedCallerDoesNotWait(t *testing.T) {
	if all := troubles(t, nil, lab.Action{At: 90 * sim.Millisecond, Do: "crash client/0"}); all != nil {
		t.Error(all)
	}
}

// at is the default run at an instant.
func at(t *testing.T, until sim.Time, script ...lab.Action) *lab.World {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(until, 1<<20)
	return p.World
}

func TestACallThatWaitsIsOnTheCard(t *testing.T) {
	w := at(t, 4*sim.Second, lab.Action{At: 500 * sim.Millisecond, Do: "crash server/0"})
	var got []string
	for _, row := range w.Card(0).Rows {
		for _, cell := range row.Cells {
			if row.Label.En == "calls" || row.Label.En == "time left" {
				got = append(got, cell.Text.En)
			}
		}
	}
	if want := []string{"Buy #7", "Browse #6", "460 ms"}; !slices.Equal(got, want) {
		t.Errorf("the card has %q, expected %q", got, want)
	}
}

// A number behind # leads to the story of that call, so it must not be a stream's.
func TestAServerNamesCallsByTheirNumbers(t *testing.T) {
	facts := at(t, 490*sim.Millisecond).Inspect(1)
	for _, want := range []string{"/Buy #3 on stream 5", "/Haggle #4 on stream 7"} {
		if !slices.ContainsFunc(facts, func(f lab.Fact) bool { return strings.HasSuffix(f.Label.En, want) }) {
			t.Errorf("no fact ends with %q: %v", want, facts)
		}
	}
}

// A run without a fault in which no call begins says why.
func TestKeepaliveShorterThanTheHandshake(t *testing.T) {
	for delay, want := range map[string]string{
		"499ms": "calls that have ended: 8",
		"500ms": "first connection: 1; connecting can take 2 s, and Keepalive gives up after 2 s of silence",
	} {
		p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Settings: lab.Settings("delay", delay)})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if got := p.Checks()[0].Detail.En; !strings.Contains(got, want) {
			t.Errorf("delay=%s: %q, expected %q", delay, got, want)
		}
	}
}

// Bytes count when they come: a call may end before its reader is through with the first message.
func TestAReaderIsFloodedThoughItsCallEnds(t *testing.T) {
	for _, settings := range [][]lab.Setting{
		lab.Settings("kind", "server", "messages", "60", "read", "3s"),
		lab.Settings("kind", "client", "messages", "60", "work", "3s", "gap", "0s"),
	} {
		if got := troubles(t, settings); !slices.Contains(got, "not-flooded") {
			t.Errorf("%v: %v, expected not-flooded among them", settings, got)
		}
	}
}

// A server that ends a connection itself loses the calls on it, too.
func TestTooManyPingsLoseCalls(t *testing.T) {
	got := troubles(t, lab.Settings("kind", "unary", "calls", "2", "work", "8s", "deadline", "0s", "pings", "300s"))
	if !slices.Equal(got, []string{"none-lost"}) {
		t.Errorf("%v, expected none-lost", got)
	}
}

// Where no call begins, the check names the limit that comes first, and no call has a time.
func TestLinksTooSlowToConnect(t *testing.T) {
	for want, settings := range map[string][]lab.Setting{
		"connecting can take 40 s, and HTTP/2 waits only 30 s": lab.Settings("delay", "10s", "keepalive", "0s"),
		"connecting can take 32 s, and HTTP/2 waits only 30 s": lab.Settings("delay", "8s", "keepalive", "60s"),
		"connecting can take 3.2 s, and Keepalive gives up":    lab.Settings("delay", "400ms", "reorder", "100%"),
	} {
		p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Settings: settings})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if got := p.Checks()[0].Detail.En; !strings.Contains(got, want) {
			t.Errorf("%v: %q, expected %q", settings, got, want)
		}
		for _, m := range p.World.Metrics() {
			if m.Unit == "us" && !math.IsNaN(m.Value) {
				t.Errorf("%v: %s is %v, expected that it is not measured", settings, m.Name, m.Value)
			}
		}
	}
}

// A call that crosses a GOAWAY goes to the next server, so no instant is a bad one to shut down.
func TestShutdownFailsNoCall(t *testing.T) {
	for at := 100 * sim.Millisecond; at < sim.Second; at += 13 * sim.Millisecond {
		if _, failed := shutDown(t, at, "servers", "2", "clients", "3"); failed != 0 {
			t.Errorf("a shutdown at %v: %d calls have not ended with OK, expected none", at, failed)
		}
	}
}

// A call that a GOAWAY has refused keeps its deadline while it waits for a connection.
func TestARefusedCallKeepsItsDeadline(t *testing.T) {
	w, _ := shutDown(t, 90*sim.Millisecond, "calls", "1")
	if got, want := w.Trace(1).Fate.En, "failed with DEADLINE_EXCEEDED while it waited for a connection"; got != want {
		t.Errorf("#1 has %s, expected that it has %s", got, want)
	}
	if want := (80 + 2000 + 100) * sim.Millisecond; w.Net.Now() != want { // connecting, the deadline, a pause
		t.Errorf("the run ends at %v, expected %v", w.Net.Now(), want)
	}
}

func TestAHaggleHasItsMessages(t *testing.T) {
	for _, messages := range []int{1, 2, 3} {
		w, _ := shutDown(t, 5*sim.Second, "kind", "bidi", "calls", "1", "tasks", "1", "messages", fmt.Sprint(messages))
		for _, m := range w.Metrics() {
			if (m.Name == "asked" || m.Name == "answered") && m.Value != float64(messages) {
				t.Errorf("%s: %v, expected %d", m.Label.En, m.Value, messages)
			}
		}
	}
}

// Resets, late answers and PINGs are no attack, however many there are.
func TestNoConnectionEndsAsAFlood(t *testing.T) {
	for name, run := range map[string]lab.Run{
		"resets": {Settings: lab.Settings("kind", "unary", "calls", "2000", "tasks", "32", "deadline", "200ms", "think", "10ms", "work", "500ms", "jitter", "20ms")},
		"late answers": {Settings: lab.Settings("kind", "unary", "calls", "6000", "tasks", "32", "deadline", "30ms", "think", "0s", "work", "0s", "keepalive", "0s"),
			Script: []lab.Action{{At: 100 * sim.Millisecond, Do: "cut server to client"}, {At: 2 * sim.Second, Do: "heal"}}},
		"PINGs": {Settings: lab.Settings("kind", "unary", "calls", "1", "deadline", "0s", "work", "30s", "keepalive", "5ms", "delay", "1ms")},
	} {
		run.Lab, run.Seed = &GRPC, 1
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		for _, m := range p.World.Metrics() {
			if m.Name == "connections" && m.Value != 1 || m.Name == "unavailable" && m.Value != 0 {
				t.Errorf("%s: %s: %v, expected one connection and no UNAVAILABLE", name, m.Label.En, m.Value)
			}
		}
	}
}

// shutDown plays a run in which server/0 shuts down, and counts the calls that did not end with OK.
func shutDown(t *testing.T, at sim.Time, settings ...string) (w *lab.World, failed int) {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Scripted: true, Settings: lab.Settings(settings...),
		Script: []lab.Action{{At: at, Do: "send server/0 shutdown"}}})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) == sim.Budget {
	}
	return p.World, int(p.World.CurveMax - p.World.Curves[1].Measure())
}

// Without a deadline and PINGs the client never learns of the crash, so the call never ends.
func TestACallIsLostThoughItsClientWaitsForEver(t *testing.T) {
	settings := lab.Settings("kind", "unary", "work", "1s", "deadline", "0s", "keepalive", "0s")
	for do, want := range map[string][]string{"crash server/0": {"nobody-hangs", "none-lost"}, "pause server/0": {"nobody-hangs"}} {
		if all := troubles(t, settings, lab.Action{At: 430 * sim.Millisecond, Do: do}); !slices.Equal(all, want) {
			t.Errorf("after %q: %v, want %v", do, all, want)
		}
	}
}

// The page reads the checks at every frame, a command only at the end. Both count
// the calls that had hung for long enough when their client crashed, and no others.
func TestLostCallsDoNotDependOnWhenTheyAreRead(t *testing.T) {
	for _, c := range []struct {
		crash sim.Time
		want  string
	}{
		{9 * sim.Second, "1 (#1)"},
		{15 * sim.Second, "2 (#1 #2)"},
	} {
		for _, step := range []sim.Time{100 * sim.Millisecond, 3600 * sim.Second} {
			for _, then := range []string{"heal", "restart client/1"} {
				p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1,
					Settings: lab.Settings("clients", "2", "tasks", "1", "kind", "unary", "work", "5s", "deadline", "0s", "keepalive", "0s"),
					Script: []lab.Action{{At: 0, Do: "pause client/1"}, {At: 2 * sim.Second, Do: "resume client/1"}, {At: 3 * sim.Second, Do: "crash server/0"},
						{At: 11 * sim.Second, Do: "heal"}, {At: c.crash, Do: "crash client/1"}, {At: 20 * sim.Second, Do: then}}})
				if err != nil {
					t.Fatal(err)
				}
				for until := step; p.Advance(until, 1<<20) != sim.Finished; until += step {
					p.Checks()
				}
				if got := p.Checks()[1].Detail.En; got != "calls lost with their connection: "+c.want {
					t.Errorf("crash at %v, then %s, read every %v: %q, want %s", c.crash, then, step, got, c.want)
				}
			}
		}
	}
}

func TestACallByAButtonCountsAsBegun(t *testing.T) {
	w := at(t, sim.Forever, lab.Action{At: 500 * sim.Millisecond, Do: "send client/0 unary"})
	if begun := w.Inspect(0)[0]; begun.Value.En != "9" {
		t.Errorf("%s: %s, expected the program's 8 and one more", begun.Label.En, begun.Value.En)
	}
}

// The client's SYN comes at 20 ms, its last ACK at 60 ms.
func TestAShutdownDuringAHandshakeEnds(t *testing.T) {
	w, failed := shutDown(t, 40*sim.Millisecond)
	if now := w.Net.Now(); failed > 0 || now < reopenAfter {
		t.Errorf("%d calls failed, the last ended at %v; expected all to wait until the server begins anew", failed, now)
	}
}

// Ordered calls that are cancelled before the first connection are never sent. The oldest goes first.
func TestCancelBeforeTheFirstConnection(t *testing.T) {
	var script []lab.Action
	for i, order := range []string{"unary", "server", "cancel", "bidi", "cancel"} {
		script = append(script, lab.Action{At: sim.Time(1+i) * sim.Millisecond, Do: "send client/0 " + order})
	}
	w := at(t, 10*sim.Millisecond, script...)
	want := map[string]float64{"unary": 1, "server": 1, "bidi": 0, "cancelled": 2}
	for _, m := range w.Metrics() {
		if value, ok := want[m.Name]; ok && m.Value != value {
			t.Errorf("%s is %v, expected %v", m.Name, m.Value, value)
		}
	}
	if (lab.Run{Lab: &GRPC, Version: 10, Script: script}).Repeats() {
		t.Error("an older link gets no notice")
	}
}

func TestInspectTellsTheStateOfACallInChinese(t *testing.T) {
	facts := at(t, 490*sim.Millisecond).Inspect(1)
	if state := facts[len(facts)-1].Value; !strings.Contains(state.Zh, "应答已开始") {
		t.Errorf("the last call: %v", state)
	}
}

func TestTinyWindowGetsItsTime(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &GRPC, Seed: 1, Once: true, Settings: lab.Settings("window", "16", "messages", "500", "kind", "client",
		"calls", "2", "tasks", "1", "deadline", "0s", "work", "0s", "read", "0s", "gap", "0s", "delay", "200ms")})
	if err != nil {
		t.Fatal(err)
	}
	if p.Advance(sim.Forever, 1<<30); p.CutOff() {
		t.Errorf("the time is up at %v", p.Now())
	}
}
