package codec

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"testing"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What checks, cards and stories tell is what has happened.

func played(t *testing.T, settings []lab.Setting, until sim.Time, script ...lab.Action) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: &Codec, Seed: 1, Settings: settings, Script: script})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.World.Net.Journal.Keep(sim.All)
	p.Advance(until, 1<<20)
	return p
}

// An order that comes when its client has gone on to later ones is still itself.
func TestALateOrderKeepsItsNumber(t *testing.T) {
	p := played(t, lab.Settings("format", "json", "change", "retype"), sim.Forever, lab.Action{Do: "send server update"},
		lab.Action{Do: "pause server"}, lab.Action{At: 7 * sim.Second, Do: "resume server"}, lab.Action{Do: "duplicate client to server 100%"})
	for number := 1; number <= 4; number++ {
		if fate := p.World.Trace(number).Fate.En; !strings.HasPrefix(fate, "refused") {
			t.Errorf("#%d: %s", number, fate)
		}
	}
	if detail := p.Checks()[0].Detail.En; !strings.Contains(detail, "#1 is refused") {
		t.Errorf("the first that is refused: %s", detail)
	}
	p.World.Net.Journal.Walk(func(e *sim.Event) bool {
		if e.Kind == sim.KindNote && e.Code == noteReads && p.World.Say(e).En != "refuses #1" {
			t.Errorf("the server %s", p.World.Say(e).En)
		}
		return true
	})
}

// Until the next order, cards show the last one by the structure that it went by.
func TestAnUpdateLeavesTheLastOrderAsItWas(t *testing.T) {
	update := 700 * sim.Millisecond
	p := played(t, lab.Settings("format", "protobuf", "change", "insert"), update-1,
		lab.Action{At: update, Do: "send client update"}, lab.Action{At: update, Do: "send server update"})
	cards := func() string { return fmt.Sprintf("%#v", []lab.Card{p.World.Card(0), p.World.Card(1)}) }
	before := cards()
	if p.Advance(update, 100); cards() != before {
		t.Errorf("the cards were\n%s\nand are\n%s", before, cards())
	}
	if p.Advance(update+sim.Second, 100); strings.Count(cards(), "(new)") != 2 {
		t.Errorf("after the next order the cards are\n%s", cards())
	}
}

// Whatever is changed, and whoever is updated first: the Chinese quotes no English, and
// each check names a field of its own kind.
func TestEveryChangeIsTold(t *testing.T) {
	english := regexp.MustCompile(`byte |expected`)
	for _, format := range codec.Formats {
		for _, change := range codec.Changes {
			for _, first := range []string{"servers", "clients"} {
				p := played(t, lab.Settings("format", format.ID, "change", change.ID, "first", first, "calls", "4", "doubles", "true"), sim.Forever)
				past := p.Recall(p.Now() / 2)
				past.Advance(1 << 20)
				var told []lab.Text
				for i, s := range p.Checks() {
					told = append(told, s.Detail)
					for _, c := range past.WhyCheck(i).Clauses() {
						told = append(told, c.Text)
					}
				}
				for _, f := range past.World().Inspect(1) {
					told = append(told, f.Value)
				}
				tell := p.World.Trace(2).Tell
				p.World.Net.Journal.WalkOn(0, func(e *sim.Event) { told = append(told, tell(e)) })
				for _, text := range told {
					if english.MatchString(text.Zh) {
						t.Errorf("%s, %s, %s first: %s", format.ID, change.ID, first, text.Zh)
					}
				}
				if lost, wrong := p.Checks()[1], p.Checks()[2]; lost.State == lab.Failed && strings.Contains(lost.Detail.En, "9007199254740992") {
					t.Errorf("%s, %s, %s first: lost is %q, wrong is %q", format.ID, change.ID, first, lost.Detail.En, wrong.Detail.En)
				}
			}
		}
	}
}

// Where a reader of doubles also has another structure, each harm has its own cause.
func TestDoublesAndVersionsAreToldApart(t *testing.T) {
	const nothingLost = 1
	for _, c := range []struct {
		change    string
		ask       func(*lab.Past) lab.Causes
		says, not string
	}{
		{"rename", func(p *lab.Past) lab.Causes { return p.WhyCheck(nothingLost) }, "no value for buyer", "double"},
		{"rename", func(p *lab.Past) lab.Causes { return p.WhyMessage(4) }, "double.*no value for buyer", "value of id"},
		{"remean", func(p *lab.Past) lab.Causes { return p.WhyMessage(4) }, "double.*value of discount", "value of id"},
		{"add", func(p *lab.Past) lab.Causes { return p.WhyMessage(4) }, "double", "structure"},
	} {
		p := played(t, lab.Settings("format", "json", "doubles", "true", "change", c.change), 4*sim.Second)
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		answer := ""
		for _, clause := range c.ask(past).Clauses() {
			answer += clause.Text.En + "; "
		}
		if !regexp.MustCompile(c.says).MatchString(answer) || strings.Contains(answer, c.not) {
			t.Errorf("%s: expected %q and no %q: %s", c.change, c.says, c.not, answer)
		}
	}
}

// Java's Hessian reads a long into a String, and refuses a string for a long.
func TestHessianReadsANumberAsText(t *testing.T) {
	for first, want := range map[string]string{"servers": "read as it was meant", "clients": "refused"} {
		p := played(t, lab.Settings("format", "hessian", "change", "retype", "first", first), sim.Forever)
		if fate := p.World.Trace(6).Fate.En; !strings.HasPrefix(fate, want) {
			t.Errorf("first=%s: #6 is %q, expected %q", first, fate, want)
		}
	}
}

// A client that crashes during its last call makes no further one.
func TestARestartAddsNoOrder(t *testing.T) {
	p := played(t, lab.Settings("format", "json", "calls", "1"), sim.Forever,
		lab.Action{At: 100 * sim.Millisecond, Do: "crash client/0"}, lab.Action{At: sim.Second, Do: "restart client/0"})
	if sent := p.World.Metrics()[0]; sent.Value != 1 || p.CutOff() {
		t.Errorf("%s: %v, cut off: %v; expected 1, and an end", sent.Name, sent.Value, p.CutOff())
	}
}

// Both travel between the same ports.
func TestAReceiptIsNotDissectedAsAnOrder(t *testing.T) {
	w := played(t, nil, sim.Forever).World
	var sends []sim.Event
	w.Net.Journal.Walk(func(e *sim.Event) bool {
		if e.Kind == sim.KindSend {
			sends = append(sends, *e)
		}
		return true
	})
	if len(sends) == 0 {
		t.Fatal("nothing was sent")
	}
	for _, e := range sends {
		kind := uint8(e.Code)
		payload, _ := w.Net.Journal.Payload(e.ID)
		want := [...]string{kindOrder: "Order", kindReceipt: "Receipt", kindRefusal: "Receipt"}[kind]
		if got := w.DissectPacket(e, kind, payload).Children[1].Children[0].Name; got != want {
			t.Fatalf("%s's packet is dissected as %s, want %s", w.Net.Name(e.Node), got, want)
		}
	}
}

// A format in which no order was written does not take 0 bytes.
func TestNoOrderHasNoSize(t *testing.T) {
	for _, m := range played(t, nil, sim.Forever, lab.Action{Do: "crash client"}).World.Metrics() {
		if m.Unit == "bytes" && !math.IsNaN(m.Value) {
			t.Errorf("%s is %v, expected that it is not measured", m.Name, m.Value)
		}
	}
}

// An order that its client has given up is still read, and judged.
func TestARunWaitsForOrdersOnTheirWay(t *testing.T) {
	for _, script := range [][]lab.Action{
		{{Do: "slow client server 10s"}},
		{{Do: "pause server"}, {At: 9 * sim.Second, Do: "resume server"}},
		{{At: 100 * sim.Millisecond, Do: "crash client"}, {At: 200 * sim.Millisecond, Do: "restart client"}},
	} {
		p := played(t, lab.Settings("format", "json", "change", "retype", "calls", "1"), sim.Forever,
			append([]lab.Action{{Do: "send server update"}}, script...)...)
		if read := p.Checks()[0]; read.State != lab.Failed || p.CutOff() {
			t.Errorf("%s: ends at %v with %q, expected a refusal", script[0].Do, p.Now(), read.Detail.En)
		}
	}
}

// An answer counts once when it arrives, whether or not its client still waits.
func TestAnswersAreCountedAsTheyArrive(t *testing.T) {
	for _, fault := range []string{"slow server to client 2s", "duplicate client to server 100%", "duplicate server to client 100%"} {
		p := played(t, lab.Settings("format", "json", "calls", "2", "think", "5s"), sim.Forever,
			lab.Action{Do: fault}, lab.Action{At: sim.Second, Do: "heal"})
		for _, m := range p.World.Metrics() {
			if m.Name == "answered" && m.Value != 2 {
				t.Errorf("%s: %v answers, expected 2", fault, m.Value)
			}
		}
	}
}
