package session

import (
	"cmp"
	"slices"
	"strings"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	maxHunted   = 400 // runs
	plainHunted = 40  // of them without faults of ours
	huntPurpose = 101 // of the luck that faults are drawn from
)

// hunt looks for a run in which a check fails: first with other seeds, then with faults
// of its own, which come on top of the visitor's script and in place of the lab's. What it
// finds is made as short as it can be.
type hunt struct {
	base  lab.Run
	check int
	name  string
	nodes []string
	end   sim.Time // faults come before it
	limit sim.Time // the world's, without overtime
	calm  sim.Time // the world's, if the check is about the end
	frail bool     // nobody crashes
	setUp int      // actions that the run begins with, such as its nodes' code: they stay
	tried int
	found *finding
	drop  int // the faults of found before this action are needed
}

func (s *Session) doHunt(c api.Command) error {
	s.hunt = nil
	if c.Do == "" {
		return nil
	}
	if s.hunt = s.beginHunt(c.Do); s.hunt == nil {
		return lab.Say("hunt: there is no check %q, or the network is too large to be played again and again", "没有名为“%s”的检验，或者网络太大，无法反复运行", c.Do)
	}
	return nil
}

func (s *Session) beginHunt(name string) *search {
	check := slices.IndexFunc(s.play.Checks(), func(c lab.Standing) bool { return c.Check.Name == name })
	net := s.play.World.Net
	if check < 0 || net.Nodes() > maxScoutNodes {
		return nil
	}
	h := &hunt{base: s.run(), check: check, name: name, limit: s.play.World.End}
	for i := s.play.World.Spared; i < min(net.Nodes(), lab.MaxCardNodes); i++ {
		h.nodes = append(h.nodes, net.Name(sim.NodeID(i)))
	}
	h.frail = s.play.World.Frail
	if s.play.Checks()[check].Check.Kind == lab.Finally {
		h.calm = s.play.World.Calm
	}
	for _, a := range h.base.Script {
		if a.At <= sim.Microsecond {
			h.setUp++
		}
	}
	return &search{question: h}
}

// ready waits for the scout. The lab's own bound is many times later than the run's end: faults
// drawn from that would make long runs, and other ones for a visitor who asks sooner.
func (h *hunt) ready(s *Session) bool {
	if s.scout.busy() {
		return false
	}
	h.end = s.scout.end(s.play.Now(), s.play.End()) // not s.end(), which depends on what the visitor has watched
	return true
}

func (h *hunt) over() bool {
	return h.found != nil && h.fault(0) < 0 || h.found == nil && h.tried == maxHunted
}

func (h *hunt) trial(after int) (trial, bool) {
	run := h.base
	if h.found != nil {
		i := h.fault(after)
		if i < 0 {
			return trial{}, false
		}
		run = h.found.run
		run.Script, run.Scripted = without(run.Script, i), true
		return trial{run: run, check: h.check}, true
	}
	number := h.tried + after
	run.Seed += uint64(number) + 1
	if number >= plainHunted {
		run.Script, run.Scripted = append(slices.Clone(run.Script), h.faults(run.Seed)...), true
		slices.SortStableFunc(run.Script, func(a, b lab.Action) int { return cmp.Compare(a.At, b.At) })
	}
	return trial{run: run, check: h.check}, number < maxHunted
}

// fault is the index in the found script of a fault that may still be left out: the first for 0,
// the second for 1, and so on; -1 if there is none.
func (h *hunt) fault(after int) int {
	for i := h.drop; i < len(h.found.run.Script); i++ {
		if sim.IsFault(h.found.run.Script[i].Do) {
			if after == 0 {
				return i
			}
			after--
		}
	}
	return -1
}

// without leaves out a fault and the action that mends it. That action stays if another fault
// may need it: no answer is right in a network that stays cut.
func without(script []lab.Action, i int) []lab.Action {
	mending := sim.Mending(script[i].Do)
	rest := slices.Delete(slices.Clone(script), i, i+1)
	if j := slices.IndexFunc(rest[i:], func(a lab.Action) bool { return a.Do == mending }); j >= 0 && !isNeeded(rest, i+j) {
		rest = slices.Delete(rest, i+j, i+j+1)
	}
	return rest
}

// isNeeded reports whether the action at j may be the only one that mends a fault before it.
// The places of two heals may overlap, whatever they are called.
func isNeeded(script []lab.Action, j int) bool {
	for i, fault := range script[:j] {
		mending := sim.Mending(fault.Do)
		bothHeal := strings.HasPrefix(mending, "heal ") && strings.HasPrefix(script[j].Do, "heal ")
		mends := func(a lab.Action) bool { return a.Do == mending || bothHeal && a.Do == "heal" }
		if (bothHeal || mends(script[j])) && !slices.ContainsFunc(script[i:j], mends) && !slices.ContainsFunc(script[j+1:], mends) {
			return true
		}
	}
	return false
}

func (h *hunt) judge(failed bool, at sim.Time) bool {
	this, _ := h.trial(0)
	h.tried++
	failed = failed && !h.tooLate(this.run.Script, at)
	// Neither adding a fault nor leaving one out may put an action behind the time limit.
	failed = failed && h.undone(this.run) <= h.undone(h.base)
	switch {
	case failed:
		if h.found == nil {
			h.drop = h.setUp
		}
		h.found = &finding{run: this.run, check: h.check, fails: at}
	case h.found != nil:
		h.drop = h.fault(0) + 1 // it needs this one
	}
	return failed
}

// undone counts the actions of a run that come after its time limit.
func (h *hunt) undone(run lab.Run) int {
	if !lab.ActsAfter(run.Script, h.limit) {
		return 0
	}
	p := openAgain(run)
	return len(p.ScriptAfter(p.End()))
}

// tooLate reports whether faults of ours have left the nodes no time to catch up before an instant.
func (h *hunt) tooLate(script []lab.Action, at sim.Time) bool {
	return h.calm > 0 && slices.ContainsFunc(script, func(a lab.Action) bool { return a.At > at-h.calm && !slices.Contains(h.base.Script, a) })
}

// faults are a few that a network has to live with: each is mended after a while.
func (h *hunt) faults(seed uint64) (actions []lab.Action) {
	luck := sim.NewLuck(seed, huntPurpose)
	const grain = 10 * sim.Millisecond // times that a person can read
	length := int(h.end/grain) + 1
	for range 1 + luck.Intn(3) {
		at := sim.Time(luck.Intn(length)) * grain
		until := at + sim.Time(luck.Intn(length/4+1))*grain
		one, other := h.nodes[luck.Intn(len(h.nodes))], h.nodes[luck.Intn(len(h.nodes))]
		if h.frail && one == other { // it is alone for a while
			other, _, _ = strings.Cut(one, "/")
		}
		fault := "cut " + one + " " + other
		if crash := luck.Intn(2) == 0; !h.frail && (crash || one == other) {
			fault = "crash " + one
		}
		actions = append(actions, lab.Action{At: at, Do: fault}, lab.Action{At: until, Do: sim.Mending(fault)})
	}
	return actions
}

func (h *hunt) frame(rate int) any {
	f := api.Hunt{Frame: "hunt", Check: h.name, Tried: h.tried, Over: h.over() && h.found == nil, Rate: rate}
	if found := h.found; found != nil && found.explained {
		f.Over, f.Why = true, &found.why.answer
		f.Link = api.Link{Run: apiRun(found.run), At: int64(found.step), Wait: true}.String()
	}
	return f
}
