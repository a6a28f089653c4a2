package labs

import (
	"os"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/field"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Each lab's own run keeps every claim, and each preset keeps them too, but for
// the one it is there to break.
func TestClaims(t *testing.T) {
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		broken := 0
		for _, preset := range presets(l) {
			end := endOf(t, runOf(l, preset))
			if !end.finished {
				continue
			}
			for _, s := range end.checks {
				want := lab.Held
				if slices.Contains(strings.Fields(preset.Fails), s.Check.Name) {
					want = lab.Failed
					broken++
				}
				d := s.Detail
				if d == (lab.Text{}) && s.State == lab.Held {
					d = s.Check.Claim
				}
				if d.En == "" || d.Zh == "" || d.Zh == d.En {
					t.Errorf("%s: what the check %q found is not said in both languages: %+v", preset.ID, s.Check.Name, d)
				}
				if preset.ID == "default" && strings.HasPrefix(l.ID, "own/") && s.State == lab.Failed {
					broken++ // the first draft has a fault: to mend it is the student's task
				} else if s.State != want {
					t.Errorf("%s: the check %q has %v, expected %v: %s", preset.ID, s.Check.Name, s.State, want, s.Detail)
				}
			}
		}
		if broken == 0 {
			t.Errorf("no preset has a check that fails: nobody can see that it can")
		}
	})
}

// The setting that a preset offers once its claim has failed is one with which
// every claim holds.
func TestRemedies(t *testing.T) {
	for _, l := range All {
		for _, preset := range l.Presets {
			if preset.Remedy == "" || tooLongForShort(runOf(l, preset)) {
				continue
			}
			name, value, _ := strings.Cut(preset.Remedy, "=")
			run := runOf(l, preset)
			run.Settings = append(slices.Clone(run.Settings), lab.Setting{Name: name, Value: value})
			end := endOf(t, run)
			if preset.Fails == "" || !end.finished {
				t.Errorf("%s, %s: what is %s to mend?", l.ID, preset.ID, preset.Remedy)
			}
			for _, s := range end.checks {
				if s.State != lab.Held {
					t.Errorf("%s, %s with %s: the check %q has %v: %s", l.ID, preset.ID, preset.Remedy, s.Check.Name, s.State, s.Detail)
				}
			}
		}
	}
}

// Two lines of one chart never have the same colour.
func TestCurvesTellApart(t *testing.T) {
	for _, l := range All {
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Once: true})
		if err != nil {
			t.Fatal(err)
		}
		seen := map[string]string{}
		for _, c := range p.World.Curves {
			if c.Theory == nil && seen[c.Color] != "" {
				t.Errorf("%s: the curves %s and %s have the same colour", l.ID, seen[c.Color], c.ID)
			}
			if c.Theory == nil {
				seen[c.Color] = c.ID
			}
		}
	}
}

// A run stops because its story is over, long before its time is.
func TestRunsEndByThemselves(t *testing.T) {
	for _, l := range All {
		if p := play(t, lab.Run{Lab: l, Seed: 1}); p.Now() >= p.World.End {
			t.Errorf("%s is still going on at its end, %v", l.ID, p.World.End)
		}
	}
}

// Every byte that is sent has a name, and any bytes can be dissected.
func TestEveryByteIsNamed(t *testing.T) {
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		p.World.Net.Journal.Keep(sim.All)
		named := map[sim.EventID]bool{}
		for p.Step() != sim.Finished {
			p.World.Net.Flights(func(f sim.Flight) bool {
				if named[f.ID] {
					return true
				}
				named[f.ID] = true
				b, _ := p.World.Net.Payload(f.ID)
				sent, _ := p.World.Net.Journal.Find(f.ID)
				root := p.World.DissectPacket(sent, f.Kind, b)
				if gap := field.Gaps(root, len(b)); gap != "" {
					t.Fatalf("%s: % x", gap, b)
				}
				// Where the dissector of a stream leaves a gap, DissectPacket drops all names, and the gap with them.
				if p.World.Talk != nil && root.Children == nil {
					t.Fatalf("the %s has no parts: % x", root.Name, b)
				}
				every := 1 // after how many bytes it is cut
				if testing.Short() {
					every += len(b) / 8
				}
				for cut := 0; cut < len(b); cut += every {
					if gap := field.Gaps(p.World.DissectPacket(sent, f.Kind, b[:cut]), cut); gap != "" {
						t.Fatalf("cut short: %s: % x", gap, b[:cut])
					}
				}
				return p.Now() < 4*sim.Second
			})
			if p.Now() > 6*sim.Second || testing.Short() && len(named) > 200 {
				break
			}
		}
	})
}

// Going back and forth in time leads to the same present.
func TestSeeking(t *testing.T) {
	for _, l := range All {
		straight := play(t, lab.Run{Lab: l, Seed: 5})
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 5})
		if err != nil {
			t.Fatal(err)
		}
		for _, at := range []sim.Time{3 * sim.Second, sim.Second, 5 * sim.Second, 2 * sim.Second} {
			if err := p.SeekFrom(at); err != nil {
				t.Fatal(err)
			}
			p.Advance(at, 1<<30)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		if got, want := p.World.Net.Journal.Digest(), straight.World.Net.Journal.Digest(); got != want {
			t.Errorf("%s: digest %s after seeking, %s straight through", l.ID, got, want)
		}
	}
}

// What the page shows is there, in both languages, and can be told apart.
func TestLabsAreComplete(t *testing.T) {
	ids := map[string]bool{}
	for _, l := range All {
		if ids[l.ID] {
			t.Errorf("two labs are called %s", l.ID)
		}
		ids[l.ID] = true
		text := func(what string, x lab.Text) {
			if x.En == "" || x.Zh == "" {
				t.Errorf("%s: %s lacks a language: %+v", l.ID, what, x)
			}
		}
		text("title", l.Title)
		text("claim", l.Claim)
		for _, p := range l.Params {
			text("label of "+p.Name, p.Label)
			text("help of "+p.Name, p.Help)
			if values := l.Defaults(); values.Set(p.Name, p.Format(p.Default)) != nil {
				t.Errorf("%s does not take its own %s=%s", l.ID, p.Name, p.Format(p.Default))
			}
			for _, o := range p.Choices {
				text("label of "+p.Name+"="+o.Value, o.Label)
			}
		}
		for _, p := range l.Presets {
			text("preset "+p.ID, p.Label)
		}
		for _, o := range l.Orders {
			text("order "+o.Form, o.Label)
		}
		for _, s := range l.States {
			text("state "+s.ID, s.Label)
		}
		for _, s := range l.Signs {
			text("a sign", s.Label)
		}
		marks := map[string]bool{}
		for _, k := range l.Kinds {
			text("kind "+k.ID, k.Label)
			text("name of kind "+k.ID, k.Name)
			if len(k.Mark) != 1 || marks[k.Mark] {
				t.Errorf("%s: kind %s has the mark %q: one letter, and each its own", l.ID, k.ID, k.Mark)
			}
			marks[k.Mark] = true
		}
		for _, lang := range []string{"en", "zh"} {
			file := "../../public/lessons/" + lang + "/" + strings.ReplaceAll(l.ID, "/", "-") + ".md"
			lesson, err := os.ReadFile(file)
			if err != nil {
				t.Errorf("%s has no lesson: %v", l.ID, err)
			} else if !strings.Contains(string(lesson), "??? ") {
				t.Errorf("%s: the lesson asks nothing; a question is a line \"??? ...\" with its answer indented below", file)
			}
		}
	}
}

// A wrong order is refused in words of its own in Chinese too, not in those that fit every action.
func TestWrongOrdersAreExplained(t *testing.T) {
	long := strings.Repeat("x", 300)
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		for i := range p.World.Net.Roles() {
			role, nodes := p.World.Net.Role(sim.RoleID(i))
			if nodes.Count == 0 {
				continue
			}
			for _, order := range []string{"dance", "write k0", "write k1 " + long, "write " + long} {
				err := p.Act("send " + role + "/0 " + order)
				if err != nil && strings.HasPrefix(lab.Explain(err).Zh, "看不懂") {
					t.Errorf("%s: %.80q has no Chinese of its own", role, err)
				}
			}
		}
	})
}
