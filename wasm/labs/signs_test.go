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
			card := lab.Card{}
			if id := sim.NodeID(node); p.World.Net.Up(id) {
				card = p.World.Card(id)
			} else if p.World.Remains != nil {
				card = p.World.Remains(id)
			}
			signs = slices.DeleteFunc(signs, func(s lab.Sign) bool { return shows(card, s.Cell) })
		}
	}
	return signs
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
			if strings.Contains(c.Text.En, want.Text.En) && c.Look == want.Look && (want.Color == "" || c.Color == want.Color) {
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
