package session

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	oddsRounds    = 100 // runs from each instant
	fewOddsRounds = 20  // are enough where luck changes nothing
	maxOddsAt     = 24  // instants
)

// odds finds out when it became inevitable that a check fails. From each instant of
// the run at which something happened it plays on with other luck, and without the
// faults that were still to come, and counts how often the check fails all the same.
type odds struct {
	run    lab.Run
	check  int
	name   string
	points []api.Chance
	next   int // the point whose turn it is
	luck   uint64
	alone  bool // without the lab's orders that were still to come, too: see judge
}

func (s *Session) doOdds(c api.Command) error {
	s.odds = nil
	if !c.Play {
		return nil
	}
	if s.odds = s.beginOdds(c.Do); s.odds == nil {
		return lab.Text{En: "odds: there is no check that has failed, or the network is too large to be played again and again", Zh: "没有失败的检验，或者网络太大，无法反复运行"}
	}
	return nil
}

// beginOdds is about the failed check of this name; without a name, about the first.
func (s *Session) beginOdds(name string) *search {
	checks := s.play.Checks()
	failed := slices.IndexFunc(checks, func(c lab.Standing) bool { return c.State == lab.Failed && (name == "" || c.Check.Name == name) })
	if failed < 0 || s.play.World.Net.Nodes() > maxScoutNodes {
		return nil
	}
	o := &odds{run: s.run(), check: failed, name: checks[failed].Check.Name}
	actions, _ := s.play.Script()
	actions = actions[:len(actions)-len(s.play.ScriptAfter(s.play.End()))] // those that happen
	o.run.Script, o.run.Scripted = actions, true
	// Just before each thing that happened, and once it had.
	instants := []sim.Time{0, checks[failed].At}
	for _, a := range actions {
		instants = append(instants, a.At-1, a.At)
	}
	for _, m := range s.moments() {
		instants = append(instants, m.At-1, m.At)
	}
	slices.Sort(instants)
	instants = slices.Compact(slices.DeleteFunc(instants, func(t sim.Time) bool { return t < 0 || t > checks[failed].At }))
	for len(instants) > maxOddsAt {
		// The nearest two become one; the first and the last stay.
		least := 1
		for i := 2; i < len(instants)-1; i++ {
			if instants[i]-instants[i-1] < instants[least]-instants[least-1] {
				least = i
			}
		}
		instants = slices.Delete(instants, least, least+1)
	}
	for _, t := range instants {
		o.points = append(o.points, api.Chance{At: int64(t)})
	}
	return &search{question: o}
}

func (o *odds) over() bool { return o.luck == o.rounds() }

// rounds is how many runs there are from each instant.
func (o *odds) rounds() uint64 {
	sure := func(c api.Chance) bool { return c.Failed == 0 || c.Failed == c.Runs }
	if o.luck == fewOddsRounds && o.next == 0 && !slices.ContainsFunc(o.points, func(c api.Chance) bool { return !sure(c) }) {
		return fewOddsRounds
	}
	return oddsRounds
}

func (o *odds) judge(failed bool, _ sim.Time) bool {
	p := &o.points[o.next]
	p.Runs++
	if failed {
		p.Failed++
	}
	if o.next++; o.next == len(o.points) {
		o.next = 0
		o.luck++
	}
	// If the check fails from every instant, an order may be the cause. Then the search begins
	// again, and leaves later orders out too. Those at 0, such as a student's code, are never later.
	isLaterOrder := func(a lab.Action) bool { return a.At > 0 && isOrder(a.Do) }
	if o.luck < fewOddsRounds || o.next > 0 || o.alone || !slices.ContainsFunc(o.run.Script, isLaterOrder) ||
		slices.ContainsFunc(o.points, func(c api.Chance) bool { return c.Failed < c.Runs }) {
		return false
	}
	o.alone, o.luck = true, 0
	for i := range o.points {
		o.points[i].Runs, o.points[i].Failed = 0, 0
	}
	return true
}

func (o *odds) trial(after int) (trial, bool) {
	point, luck := (o.next+after)%len(o.points), o.luck+uint64((o.next+after)/len(o.points))
	at := sim.Time(o.points[point].At)
	run := o.run
	run.Script = slices.DeleteFunc(slices.Clone(run.Script), func(a lab.Action) bool { return a.At > at && (sim.IsFault(a.Do) || o.alone && isOrder(a.Do)) })
	return trial{run: run, check: o.check, from: at, luck: luck + 1}, luck < oddsRounds
}

// isOrder tells a lab's own orders.
func isOrder(do string) bool { return strings.HasPrefix(strings.TrimSpace(do), "send ") }

func (o *odds) frame(rate int) any {
	return api.Odds{Frame: "odds", Check: o.name, Rounds: int(o.rounds()), Chances: o.points, Rate: rate}
}
