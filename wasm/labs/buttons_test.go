package labs

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// clicked is what a button says with its examples, at the first node that has it.
func clicked(b lab.Button, net *sim.Network) string {
	node := net.Name(0)
	if b.Role != "" {
		node = b.Role + "/0"
	}
	do := strings.ReplaceAll(b.Form, "{a}", node)
	for _, f := range b.Fields {
		do = strings.ReplaceAll(do, "{"+f.Name+"}", f.Example)
	}
	return do
}

// A button's examples name what the lab has, or what "Declare a queue" has made.
func TestButtonsTakeTheirExamples(t *testing.T) {
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		for _, b := range l.Orders {
			if len(b.Fields) == 0 {
				continue
			}
			p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			do := clicked(b, p.World.Net)
			script := []lab.Action{{At: 5500 * sim.Millisecond, Do: do}}
			for _, first := range l.Orders {
				if strings.Contains(first.Form, "declare-queue") {
					script = append(script, lab.Action{At: 5 * sim.Second, Do: clicked(first, p.World.Net)})
				}
			}
			p = play(t, lab.Run{Lab: l, Seed: 1, Script: script})
			if p.Now() >= p.End() {
				t.Errorf("%s: the run goes on to its limit", do)
			}
			for _, m := range p.Moments() {
				if strings.Contains(m.Text.En, "closed by the broker") {
					t.Errorf("%s: %s", do, m.Text.En)
				}
			}
		}
	})
}
