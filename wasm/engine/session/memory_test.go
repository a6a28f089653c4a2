package session

import (
	"runtime"
	"runtime/debug"
	"slices"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A run that needs more memory than it may take waits, says so, and goes on
// when the visitor plays on.
func TestRunWaitsForMemory(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(usualGCPercent))
	p := newPage(t)
	p.tick = 4000 // a slice makes few steps
	const room = 16 << 20
	debug.FreeOSMemory()
	p.session.config.MaxBytes = UsedBytes() + room
	p.order(api.Command{Verb: api.Open, Run: &api.Run{Lab: ring.ID, Seed: 1, Params: []api.Setting{{Name: "tokens", Value: "1000"}}}, Play: true})
	p.order(api.Command{Verb: api.Speed})
	p.settle()
	if p.session.playing || p.session.play.Finished() {
		t.Fatalf("playing: %v, at %v, with %d MB", p.session.playing, p.session.play.Now(), UsedBytes()/1e6)
	}
	said := 0
	for _, f := range p.drain() {
		if _, ok := f.(api.Problem); ok {
			said++
		}
	}
	if said != 1 {
		t.Errorf("the visitor was told %d times", said)
	}
	events := p.session.play.World.Net.Journal.Total()
	if used := UsedBytes(); used > p.session.config.MaxBytes+room/4 {
		t.Errorf("the run waits when it takes %d bytes, it may take %d", used, p.session.config.MaxBytes)
	}
	p.order(api.Command{Verb: api.Play})
	if p.session.Slice(); !p.session.playing || p.session.play.World.Net.Journal.Total() == events {
		t.Error("the visitor wants it to go on, and it does not")
	}
}

// The scout plays on while the run is paused, and has no more memory then.
func TestScoutOfAPausedRunKeepsWithin(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(usualGCPercent))
	p := newPage(t)
	p.tick = 4000
	p.session.config.MaxBytes = 1
	p.order(api.Command{Verb: api.Open, Run: &api.Run{Lab: ring.ID, Seed: 1, Params: []api.Setting{{Name: "tokens", Value: "1000"}}}})
	if p.session.Slice(); p.session.scout.busy() {
		t.Error("the scout goes on")
	}
	for _, f := range p.drain() {
		if problem, ok := f.(api.Problem); ok {
			t.Errorf("the visitor has played nothing, and is told %q", problem.Text.En)
		}
	}
}

// A few steps can take many times what is allowed. One Play is enough then, too.
func TestPlayGoesOnFarAboveTheLimit(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(usualGCPercent))
	p := newPage(t)
	p.session.config.MaxBytes = 1000
	p.order(api.Command{Verb: api.Open, Run: &api.Run{Lab: ring.ID, Seed: 1}})
	for _, want := range []bool{false, true} {
		p.session.Command(api.Command{Verb: api.Play})
		if p.session.keepWithin(); p.session.playing != want {
			t.Fatalf("playing: %v, expected %v", p.session.playing, want)
		}
	}
}

// What plays the run again stops above the limit, says so, and has room when it is asked for again.
func TestSearchesKeepWithin(t *testing.T) {
	run := &api.Run{Lab: ring.ID, Seed: 1, Params: []api.Setting{{Name: "loss", Value: "50%"}}}
	for _, ask := range []api.Command{
		{Verb: api.AskHunt, Do: "alive"},
		{Verb: api.AskOdds, Play: true},
		{Verb: api.Why, Question: &api.Question{About: api.AboutCheck}},
		{Verb: api.Compare, Run: run},
	} {
		p := newPage(t)
		p.order(api.Command{Verb: api.Open, Run: run, Play: true})
		p.order(api.Command{Verb: api.Speed})
		p.settle()
		p.drain()
		p.session.allowed = 1
		for _, stops := range []bool{true, false} {
			p.session.Command(ask)
			more := p.session.search()
			told := slices.ContainsFunc(p.drain(), func(f any) bool { _, is := f.(api.Problem); return is })
			if told != stops || stops && more {
				t.Errorf("%v: told: %v, goes on: %v; expected to stop: %v", ask.Verb, told, more, stops)
			}
		}
	}
}

func TestHelperDropsWhatIsTooLarge(t *testing.T) {
	p := newPage(t)
	p.session.config.MaxBytes = 1
	p.session.config.Send = func([]byte) { t.Error("the helper has played the trial") }
	p.session.Command(api.Command{Verb: api.Try, Run: &api.Run{Lab: ring.ID, Seed: 1}, Trial: &api.Trial{}})
	for len(p.session.errands) > 0 {
		p.session.runErrands()
	}
}

// Above the limit, one heavy step is enough. Below it, a chunk is played whole.
func TestStopsAfterAHeavyStep(t *testing.T) {
	p := newPage(t)
	s, run := p.session, &api.Run{Lab: ring.ID, Seed: 1, Params: []api.Setting{{Name: "tokens", Value: "1000"}}}
	p.order(api.Command{Verb: api.Open, Run: run})
	p.order(api.Command{Verb: api.Compare, Run: run})
	s.scout.play = openAgain(s.run())
	plays := map[string]*lab.Play{"run": s.play, "scout": s.scout.play, "comparison": s.comparison.here.play}
	for _, play := range plays {
		play.World.Net.AfterEvent = func() {
			if play.World.Net.Steps() <= 2 {
				runtime.GC()
			}
		}
	}
	p.tick, s.allowed, s.playing = sliceMicros, 1, true
	s.comparison.here.advance(s)
	s.scout.advance(s)
	s.advance(sim.Forever, p.now)
	s.keepWithin()
	for name, play := range plays {
		if steps := play.World.Net.Steps(); steps != 1 {
			t.Errorf("the %s made %d steps, expected 1", name, steps)
		}
	}
	s.allowed = 1 << 40
	if s.advance(sim.Forever, p.now); s.play.World.Net.Steps() != 1+chunkSteps {
		t.Errorf("below the limit a chunk ended at step %d", s.play.World.Net.Steps())
	}
}
