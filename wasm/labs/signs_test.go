package labs

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestSignsAreOnTheCards: what the legend explains is to be seen, by default or
// in a preset.
func TestSignsAreOnTheCards(t *testing.T) {
	for _, l := range All {
		missing := slices.Clone(l.Signs)
		runs := []lab.Run{{Lab: l, Seed: 1}}
		for _, p := range l.Presets {
			runs = append(runs, lab.Run{Lab: l, Seed: max(p.Seed, 1), Settings: p.Settings, Script: p.Script, Scripted: len(p.Script) > 0})
		}
		for _, r := range runs {
			if len(missing) == 0 {
				break
			}
			missing = unseen(t, r, missing)
		}
		for _, s := range missing {
			t.Errorf("%s explains %q, which no card shows: %+v", l.ID, s.Label.En, s.Cell)
		}
	}
}

// unseen plays a run, and returns those of the signs that no card has shown.
func unseen(t *testing.T, r lab.Run, signs []lab.Sign) []lab.Sign {
	t.Helper()
	p, _, err := lab.Open(r)
	if err != nil {
		t.Fatal(err)
	}
	for steps := 0; steps < 40_000 && !p.Finished() && len(signs) > 0; steps += 20 {
		p.Advance(sim.Forever, 20)
		for node := range p.World.Net.Nodes() {
			card := cardOf(p, sim.NodeID(node))
			signs = slices.DeleteFunc(signs, func(s lab.Sign) bool { return shows(card, s.Cell) })
		}
	}
	return signs
}

func cardOf(p *lab.Play, node sim.NodeID) lab.Card {
	switch {
	case p.World.Net.Up(node):
		return p.World.Card(node)
	case p.World.Remains != nil:
		return p.World.Remains(node)
	}
	return lab.Card{}
}

func isLike(c, want lab.Cell) bool {
	return strings.Contains(c.Text.En, want.Text.En) && c.Look == want.Look && (want.Color == "" || c.Color == want.Color)
}

func shows(card lab.Card, want lab.Cell) bool {
	rows := card.Rows
	if card.Board != nil {
		for _, box := range card.Board.Boxes {
			rows = append(rows[:len(rows):len(rows)], box.Row)
		}
	}
	for _, row := range rows {
		if want.Text.En != "" && strings.Contains(row.Label.En, want.Text.En) {
			return true
		}
		for _, c := range row.Cells {
			if isLike(c, want) {
				return true
			}
		}
	}
	return false
}

// Work that a crash cuts short may yet be done: the legend must not call it lost, not even if it was a repeat, which is pink.
func TestWorkCutShortHasItsSign(t *testing.T) {
	repeats := map[string]string{"queue/ptp": "dies", "queue/kafka-groups": "crash", "queue/activemq": "", "queue/rabbitmq": ""} // by preset
	for _, l := range All {
		preset, ok := repeats[l.ID]
		if !ok {
			continue
		}
		run := lab.Run{Lab: l, Seed: 1}
		for _, p := range l.Presets {
			if p.ID == preset {
				run.Settings, run.Script, run.Scripted = p.Settings, p.Script, true
			}
		}
		for _, color := range []string{lab.Orange, lab.Pink} {
			card, said := crashedAtWork(t, run, color), []string{}
			for _, s := range l.Signs {
				if s.Cell.Look == lab.Crossed && shows(card, s.Cell) {
					said = append(said, s.Label.En)
				}
			}
			if want := []string{"cut short by a crash"}; !slices.Equal(said, want) {
				t.Errorf("%s: the legend calls %s work %q after a crash, expected %q", l.ID, color, said, want)
			}
		}
	}
}

// crashedAtWork crashes the first consumer that works on a message of some colour, and returns its card.
func crashedAtWork(t *testing.T, r lab.Run, color string) lab.Card {
	t.Helper()
	p, _, err := lab.Open(r)
	if err != nil {
		t.Fatal(err)
	}
	for net := p.World.Net; !p.Finished(); p.Advance(sim.Forever, 5) {
		for node := range sim.NodeID(net.Nodes()) {
			name := net.Name(node)
			if strings.HasPrefix(name, "consumer/") && net.Up(node) && shows(p.World.Card(node), lab.Cell{Text: lab.Plain("#"), Color: color, Look: lab.Lit}) {
				if err := p.Act("crash " + name); err != nil {
					t.Fatal(err)
				}
				p.Advance(p.Now()+sim.Millisecond, 1000)
				return p.World.Remains(node)
			}
		}
	}
	t.Fatalf("%s: no consumer works on a message that is %s", r.Lab.ID, color)
	return lab.Card{}
}

// A colour and a look may stand for one thing in one row, and for another in the next. The sign has to fit both.
func TestSignsFitTheirRows(t *testing.T) {
	for _, c := range []struct {
		run, node, row string
		cell           lab.Cell
		want           string
	}{
		{"rpc/io", "loop/0", "ready list", lab.Cell{Color: lab.Orange}, "has work to do: a thread, or a connection in the ready list"},
		{"rpc/io model=loop blocking=true wait=100ms limit=2s", "client/0", "to loop/0", lab.Cell{Color: lab.Pink, Look: lab.Hatched}, "blocked by the database; at a client: waits too long"},
		{"rpc/call-id", "server/0", "Call ID table", lab.Cell{Look: lab.Lit}, "the entry that was found last"},
		{"queue/kafka", "consumer/0", "group readers", lab.Cell{Text: lab.Plain("not in it"), Look: lab.Faded}, ""},
		{"queue/idempotence\n6s crash consumer/0\n7s restart consumer/0", "consumer/0", "has read", lab.Cell{Look: lab.Lit}, "written twice; at the consumer: read again"},
		{"queue/activemq mistakes=5 receipts=false", "producer/0", "errors about no message", lab.Cell{}, ""},
		{"queue/activemq mistakes=5 receipts=false", "producer/0", "messages", lab.Cell{Text: lab.Plain("#9"), Look: lab.Crossed}, "refused, or given up without a receipt"},
		{"queue/patterns\n2s crash consumer/0", "consumer/0", "from /queue/orders", lab.Cell{Look: lab.Crossed}, "cut short by a crash"},
		{"queue/rabbitmq", "producer/0", "messages", lab.Cell{Color: lab.Grey}, "ready: it waits for a consumer; at the producer: not done yet"},
	} {
		p, said := openText(t, c.run, c.run), ""
		cell := firstInRow(t, p, c.node, c.row, c.cell)
		for _, s := range p.Lab.Signs {
			if s.Cell == (lab.Cell{Color: cell.Color, Look: cell.Look}) {
				said = s.Label.En
			}
		}
		if said != c.want {
			t.Errorf("%q: a cell in %q of %s is called %q, expected %q", c.run, c.row, c.node, said, c.want)
		}
	}
}

// firstInRow plays until a row of a node's card shows such a cell, and returns it.
func firstInRow(t *testing.T, p *lab.Play, node, label string, want lab.Cell) lab.Cell {
	t.Helper()
	for net := p.World.Net; !p.Finished(); p.Advance(sim.Forever, 5) {
		for id := range sim.NodeID(net.Nodes()) {
			if net.Name(id) != node {
				continue
			}
			for _, row := range cardOf(p, id).Rows {
				if i := slices.IndexFunc(row.Cells, func(c lab.Cell) bool { return isLike(c, want) }); i >= 0 && row.Label.En == label {
					return row.Cells[i]
				}
			}
		}
	}
	t.Fatalf("%s: %s never shows %+v in %q", p.Lab.ID, node, want, label)
	return lab.Cell{}
}

func TestACrashedSubscriberWorksOnNothing(t *testing.T) {
	card := crashedAtWork(t, lab.Run{Lab: Find("queue/pubsub"), Seed: 1}, lab.Orange)
	if shows(card, lab.Cell{Look: lab.Lit}) || shows(card, lab.Cell{Look: lab.Crossed}) {
		t.Errorf("its copy is shown as being worked on, or as missed: %+v", card)
	}
}
