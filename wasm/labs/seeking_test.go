package labs

import (
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// seen is all that a visitor can be told of one instant.
func seen(p *lab.Play) string {
	var s strings.Builder
	w, net := p.World, p.World.Net
	fmt.Fprintln(&s, net.Journal.Digest(), net.Journal.Total(), net.Now(), net.Steps(), net.Rules())
	for i := range w.Checks {
		c := &w.Checks[i]
		fmt.Fprint(&s, c.Name, " ", c.Holds())
		if c.Detail != nil {
			fmt.Fprint(&s, " ", c.Detail())
		}
		s.WriteString("\n")
	}
	fmt.Fprintln(&s, w.Metrics())
	for i := range min(net.Nodes(), 100) {
		node := sim.NodeID(i)
		fmt.Fprint(&s, net.Name(node), net.Up(node), net.Paused(node))
		switch {
		case !net.Up(node):
			if w.Remains != nil {
				fmt.Fprintf(&s, " remains %+v", card(w.Remains(node)))
			}
		case net.Steps() > 0:
			if w.State != nil {
				fmt.Fprint(&s, " ", w.State(node))
			}
			if w.Inspect != nil {
				fmt.Fprintf(&s, " %+v", w.Inspect(node))
			}
			if w.Card != nil {
				fmt.Fprintf(&s, " %+v", card(w.Card(node)))
			}
		}
		s.WriteString("\n")
	}
	return s.String()
}

// card is one without addresses, which say nothing.
func card(c lab.Card) string {
	if c.Board == nil {
		return fmt.Sprintf("%+v", c.Rows)
	}
	return fmt.Sprintf("%+v %+v", c.Rows, *c.Board)
}

// difference is the first line in which two texts differ.
func difference(got, want string) string {
	g, w := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range min(len(g), len(w)) {
		if g[i] != w[i] {
			at := 0
			for at < min(len(g[i]), len(w[i])) && g[i][at] == w[i][at] {
				at++
			}
			from := max(0, at-150)
			return fmt.Sprintf("got  … %.400s\nwant … %.400s", g[i][from:], w[i][from:])
		}
	}
	return "one is longer"
}

const (
	imageSteps = 40_000 // of a run, at most
	imageCount = 12
)

// Wherever a visitor goes in a run, everything is as it was when the run came by
// there for the first time, and goes on as it did then.
func TestEveryInstantComesBack(t *testing.T) {
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		for i, preset := range presets(l) {
			if testing.Short() && i > 0 {
				break
			}
			run := runOf(l, preset)
			run.Once = true
			luck := rand.New(rand.NewSource(int64(i)))
			if found := goBack(run, luck); found != "" {
				t.Errorf("%s: %s", preset.ID, found)
			}
		}
	})
}

// goBack keeps a run at some instants and returns to them in any order. It says what is not as
// it was.
func goBack(run lab.Run, luck *rand.Rand) string {
	whole, _, err := lab.Open(run)
	if err != nil {
		return err.Error()
	}
	if whole.World.Net.Nodes() > 3000 {
		return ""
	}
	whole.World.Net.Advance(whole.World.End, imageSteps)
	end := whole.Now()

	p, _, _ := lab.Open(run)
	net := p.World.Net
	net.Advance(0, 0)
	if net.Save() == nil {
		return "" // it is played again from 0, always
	}
	var kept []*sim.Snapshot
	var checks [][]lab.Standing
	var was []string
	for i := range imageCount {
		at := end * sim.Time(i) / imageCount
		if i > 0 {
			at += sim.Time(luck.Int63n(int64(end/imageCount + 1)))
			net.Advance(at, imageSteps)
		}
		kept, was, checks = append(kept, net.Save()), append(was, seen(p)), append(checks, slices.Clone(p.Checks()))
	}
	for range 2 * imageCount {
		i := luck.Intn(imageCount)
		net.Load(kept[i])
		copy(p.Checks(), checks[i])
		if now := seen(p); now != was[i] {
			return fmt.Sprintf("back at %v:\n%s", kept[i].Now, difference(now, was[i]))
		}
		if i+1 < imageCount {
			net.Advance(kept[i+1].Now, imageSteps)
			if now := seen(p); now != was[i+1] {
				return fmt.Sprintf("back at %v, and on to %v:\n%s", kept[i].Now, kept[i+1].Now, difference(now, was[i+1]))
			}
		}
	}
	net.Advance(whole.World.End, imageSteps-int(net.Steps()))
	if now, want := seen(p), seen(whole); now != want {
		return fmt.Sprintf("at the end, after going back and forth:\n%s", difference(now, want))
	}
	return ""
}

// A visitor who went back and did something else has the run that its script gives
// from the beginning, wherever he goes then. The runs are long enough for keyframes,
// with disks, crashes and lost packets.
func TestForksAfterGoingBack(t *testing.T) {
	for _, c := range []struct {
		lab      string
		settings []lab.Setting
		do       string
	}{
		{"queue/kafka-replicas", lab.Settings("records", "600", "every", "20ms", "loss", "1%"), "crash broker/1"},
		{"queue/kafka-disk", nil, "crash broker/0"},
		{"queue/rabbitmq-mirrors", lab.Settings("messages", "600", "loss", "1%"), "crash broker/0"},
		{"rpc/grpc", lab.Settings("calls", "500", "loss", "1%"), "crash server/0"},
		{"gossip/membership", lab.Settings("loss", "1%"), "crash member/3"},
	} {
		t.Run(c.lab, func(t *testing.T) {
			t.Parallel()
			run := lab.Run{Lab: Find(c.lab), Settings: c.settings, Seed: 3}
			p, faults, err := lab.Open(run)
			if err != nil || len(faults) > 0 {
				t.Fatal(err, faults)
			}
			p.Advance(sim.Forever, forkSteps)
			end := p.Now()
			to := func(at sim.Time) {
				if err := p.SeekFrom(at); err != nil {
					t.Fatal(err)
				}
				p.Advance(at, 4*forkSteps)
			}
			for _, at := range []sim.Time{end * 3 / 4, end / 2} {
				to(at)
				if err := p.Act(c.do); err != nil {
					t.Fatal(err)
				}
				to(end)
				forked := seen(p)
				to(end / 4)
				to(end * 7 / 8)
				to(end / 3)
				if to(end); seen(p) != forked {
					t.Errorf("%s at %v, and once more after going back:\n%s", c.do, at, difference(seen(p), forked))
				}
				run.Script, run.Scripted = p.Script()
				straight, _, _ := lab.Open(run)
				if straight.Advance(end, 4*forkSteps); seen(straight) != forked {
					t.Errorf("%s at %v; as a script:\n%s", c.do, at, difference(forked, seen(straight)))
				}
			}
		})
	}
}

// Before the first acknowledgement the race has not begun, though the visitor has seen its end.
func TestARaceBeginsAnewAfterGoingBack(t *testing.T) {
	run := lab.Run{Lab: Find("queue/kafka-disk"), Settings: lab.Settings("batch", "20"), Seed: 1}
	p := play(t, run)
	if err := p.SeekFrom(100 * sim.Millisecond); err != nil {
		t.Fatal(err)
	}
	p.Advance(100*sim.Millisecond, 1<<30)
	if err := p.Insert("slow producer/0 300ms"); err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<30)
	run.Script, run.Scripted = p.Script()
	if forked, straight := seen(p), seen(play(t, run)); forked != straight {
		t.Errorf("as a script:\n%s", difference(forked, straight))
	}
}

const forkSteps = 16_000 // enough for keyframes
