package labs

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestTraces: where a lab tells of its messages, it says in both languages what became
// of each, and nothing of one that never was.
func TestTraces(t *testing.T) {
	traced := 0
	for _, l := range All {
		p := play(t, lab.Run{Lab: l, Seed: 1})
		if p.World.Trace == nil {
			continue
		}
		traced++
		for number := 1; number < 6; number++ {
			fate := p.World.Trace(number).Fate
			if number > 1 && fate == (lab.Text{}) {
				break // some labs have only one
			}
			if fate.En == "" || fate.Zh == "" || fate.Zh == fate.En {
				t.Errorf("%s: what became of #%d is %+v", l.ID, number, fate)
			}
		}
		for _, number := range []int{-1, 1 << 30} {
			if fate := p.World.Trace(number).Fate; fate != (lab.Text{}) {
				t.Errorf("%s: #%d, which never was, became %q", l.ID, number, fate.En)
			}
		}
	}
	if traced < 25 {
		t.Errorf("%d labs tell of their messages", traced)
	}
}

// TestTellings: whatever happens in a lab whose messages are followed from event to event,
// each sentence comes in both languages, of the whole and of what one node had to do with it.
func TestTellings(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	told := 0
	for _, l := range All {
		for i, preset := range append([]lab.Preset{{}}, l.Presets...) {
			p, _, err := lab.Open(lab.Run{Lab: l, Seed: uint64(i + 1), Settings: preset.Settings, Script: preset.Script, Scripted: preset.Script != nil, Once: true})
			if err != nil {
				t.Fatal(err)
			}
			if p.World.Trace == nil || p.World.Net.Nodes() > 200 {
				continue
			}
			p.World.Net.Journal.Keep(sim.All)
			p.Advance(sim.Forever, 20_000)
			for number := 1; number < 200; number += 1 + number/8 {
				traces := []lab.Trace{p.World.Trace(number)}
				if p.World.TraceTo != nil {
					traces = append(traces, p.World.TraceTo(number, 0), p.World.TraceTo(number, sim.NodeID(p.World.Net.Nodes()-1)))
				}
				for _, trace := range traces {
					if trace.Tell == nil {
						continue
					}
					p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
						said := trace.Tell(e)
						if (said.En == "") != (said.Zh == "") || strings.Contains(said.En+said.Zh, "%!") {
							t.Errorf("%s %s: of #%d it is told %q, %q", l.ID, preset.ID, number, said.En, said.Zh)
						}
						if said.En != "" {
							told++
						}
					})
				}
			}
		}
	}
	if told < 1000 {
		t.Errorf("%d sentences were told", told)
	}
}
