package lab

import (
	"fmt"
	"slices"
	"sort"

	"grapevine/wasm/sim"
)

// Run names one run of a lab: everything that decides what will happen.
type Run struct {
	Lab *Lab
	// Version is the lab's version that the run was made with; 0 means the
	// present one.
	Version  int
	Settings []Setting // what is absent has the default of that version
	Seed     uint64
	Script   []Action
	// Scripted says that Script is meant even if it is empty; otherwise an
	// empty Script stands for the lab's own.
	Scripted bool
	// Once says that the play will not go back: it keeps nothing for seeking.
	Once bool
}

// Play is one run under way.
type Play struct {
	Lab    *Lab
	Values Values
	World  *World
	// Configure, if set, is applied to the network whenever it is built
	// anew: how much of the journal to keep.
	Configure func(*sim.Network)

	seed     uint64
	own      []Action // the lab's own script for these values
	finished bool
	checks   []Standing
	moments  moments
	curves   samples
	keys     keyframes
}

// Fault is one part of a Run that was not understood and left out.
type Fault struct {
	Part string // as it was given: "loss=x", or an action
	Why  Text
}

func (f Fault) Error() string { return f.Part + ": " + f.Why.En }

// Open builds a run. What it cannot understand of the settings and the
// script it leaves out and reports. The error says why a run with these
// parameters cannot be built at all.
func Open(r Run) (*Play, []Fault, error) {
	p := &Play{Lab: r.Lab, Values: r.Lab.defaultsOf(r.Version), seed: r.Seed}
	var faults []Fault
	for _, s := range r.Settings {
		if err := p.Values.Set(s.Name, s.Value); err != nil {
			faults = append(faults, Fault{s.Name + "=" + s.Value, Explain(err)})
		}
	}
	if r.Lab.Script != nil {
		p.own = r.Lab.Script(p.Values, r.Seed)
		// In the network's order, so that Script can tell whether it still is the lab's own.
		sort.SliceStable(p.own, func(i, j int) bool { return p.own[i].At < p.own[j].At })
	}
	script := r.Script
	if !r.Scripted && len(script) == 0 {
		script = p.own
	}
	if err := p.build(); err != nil {
		return nil, faults, fmt.Errorf("%s: %w", r.Lab.ID, err)
	}
	net := p.World.Net
	for _, s := range script {
		a, err := net.ParseAction(s.At, s.Do)
		if err == nil {
			err = net.Schedule(a)
		}
		if err != nil {
			faults = append(faults, Fault{fmt.Sprintf("%v %s", s.At, s.Do), p.refusal(err)})
		}
	}
	p.curves.start(p.World)
	p.keys.begun = r.Once
	return p, faults, nil
}

// build makes the world at time 0, without a script.
func (p *Play) build() error {
	w, err := p.Lab.Build(p.Values, p.seed)
	if err != nil {
		return err
	}
	p.World = w
	p.watchMoments()
	p.watchChecks()
	if p.Configure != nil {
		p.Configure(w.Net)
	}
	return nil
}

// mustBuildAgain takes the error of building a world for the second time: any is a bug in its lab.
func mustBuildAgain(err error) {
	if err != nil {
		panic("lab: a world that was built before cannot be built again: " + err.Error())
	}
}

// Reconfigure sets Configure and applies it to the present network.
func (p *Play) Reconfigure(configure func(*sim.Network)) {
	p.Configure = configure
	configure(p.World.Net)
}

// Now is the present.
func (p *Play) Now() sim.Time { return p.World.Net.Now() }

// Seed is the run's seed.
func (p *Play) Seed() uint64 { return p.seed }

// Finished reports whether the run has come to its end. An action can still
// make it go on.
func (p *Play) Finished() bool { return p.finished }

// End is when the run stops at the latest: World.End, and the overtime for its script.
func (p *Play) End() sim.Time { return p.World.Net.Limit(p.World.End) }

// CutOff reports whether the run has ended because its time was up, before all was done.
func (p *Play) CutOff() bool {
	net := p.World.Net
	return p.finished && net.Now() >= p.End() && net.Finished != nil && !net.Finished()
}

// Start has the nodes start, and nothing more happen: before that they have no memory to
// look at. Advance does it by itself.
func (p *Play) Start() {
	net := p.World.Net
	if !p.keys.begun {
		p.keys.begin(net, p.checks)
	}
	net.Advance(0, 0)
}

// Advance plays up to and including the instant until, or the run's end, but
// no more than budget steps. However the calls are cut, the run is the same.
func (p *Play) Advance(until sim.Time, budget int) sim.Halt {
	if p.finished {
		return sim.Finished
	}
	p.Start()
	net := p.World.Net
	end := p.End()
	until = min(until, end)
	for budget > 0 {
		crashes := p.nextCrashes()
		target := min(until, p.curves.next(), crashes)
		before := net.Steps()
		halt := net.Advance(target, min(budget, p.keys.room(before)))
		budget -= int(net.Steps() - before)
		if halt != sim.Budget && net.Now() >= crashes && p.isLarge() {
			p.countCrashes()
		}
		switch halt {
		case sim.Finished:
			p.finish()
			return sim.Finished
		case sim.Reached:
			p.curves.take(p.World, target)
			if target == until && p.curves.next() > until {
				if until == end {
					p.finish()
					return sim.Finished
				}
				return sim.Reached
			}
		}
		p.keys.offer(net, p.checks)
	}
	return sim.Budget
}

// Step processes exactly one event or action.
func (p *Play) Step() sim.Halt { return p.Advance(sim.Forever, 1) }

// Act carries out an action now and forgets what the script still had to come:
// the run forks here.
func (p *Play) Act(do string) error { return p.fork(do, p.World.Net.Act) }

// Insert is Act, but what the script still had to come stays: nothing else is changed.
func (p *Play) Insert(do string) error { return p.fork(do, p.World.Net.Insert) }

func (p *Play) fork(do string, act func(string) (sim.Action, error)) error {
	now := p.Now()
	if now >= p.End() {
		return Say("%q: the run ends at %v, go back in time to act", "“%s”：运行在 %v 已结束，把时间拖回去才能再操作", do, p.End())
	}
	if _, err := act(do); err != nil {
		return p.refusal(err)
	}
	p.forgetChecksAfter(now)
	p.finished = false
	p.moments.forgetAfter(now, sim.EventID(p.World.Net.Journal.Total()))
	p.curves.forgetAfter(now)
	p.keys.forgetAfter(p.World.Net, now)
	return nil
}

// ScriptAfter returns the actions that come later than t. Those after End
// never happen.
func (p *Play) ScriptAfter(t sim.Time) []Action {
	actions, _ := p.Script()
	i := 0
	for i < len(actions) && actions[i].At <= t {
		i++
	}
	return actions[i:]
}

// finish settles what can only be said at the end.
func (p *Play) finish() {
	p.finished = true
	p.curves.takeLast(p.World)
	p.settle()
}

// Script returns the run's actions, done and to come, and whether they
// differ from the lab's own.
func (p *Play) Script() (actions []Action, scripted bool) {
	for _, a := range p.World.Net.Script() {
		actions = append(actions, Action{a.At, a.Text})
	}
	return actions, !slices.Equal(actions, p.own)
}
