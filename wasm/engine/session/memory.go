package session

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"weak"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// keepWithin pauses a run that needs more memory than is allowed. Before that it gives up
// the scout, then keyframes, which only makes going back slower. When the visitor plays on,
// the run may have half as much again.
func (s *Session) keepWithin() {
	if s.allowed == 0 || UsedBytes() <= s.allowed {
		return
	}
	if s.scout.busy() {
		s.scout.giveUp()
		s.touch()
	}
	debug.FreeOSMemory() // collects garbage, and does not count it any more
	if !s.playing && !s.seeking {
		return
	}
	used := UsedBytes()
	for used > s.allowed/16*15 && s.play.Spare() {
		debug.FreeOSMemory()
		used = UsedBytes()
	}
	if used <= s.allowed/16*15 { // with less room it would collect garbage all the time
		return
	}
	s.allowed = max(s.allowed, used) / 2 * 3
	s.playing, s.seeking = false, false // a Pause would play to the end of the microsecond
	s.touch()
	s.report()
	s.send(api.Problem{Frame: "problem", Text: api.Text{
		// The page knows this notice by its first words: see isMemoryPause in ui.
		En: fmt.Sprintf("This run has grown to %d MB and waits here: a browser may end a tab that takes much more. Press Play to go on all the same.", used/1e6),
		Zh: fmt.Sprintf("这次运行已占用 %d MB 内存，先停在这里：再多的话，浏览器可能会关闭本页。按“播放”可以继续。", used/1e6),
	}})
}

// watchedSteps is how many of a run's first steps are watched one by one. That is when producers
// fill their windows: each in one step, which may take hundreds of megabytes.
const watchedSteps = 2_000

// playChunk is p.Advance, but ends early if a watched step leaves the program above its limit.
// Measuring costs as much as a step, so it waits for a collection, which any heavy step causes.
func (s *Session) playChunk(p *lab.Play, until sim.Time, steps int) sim.Halt {
	if s.allowed == 0 || p.World.Net.Steps() >= watchedSteps {
		return p.Advance(until, steps)
	}
	var garbage weak.Pointer[string] // nil after a collection
	for range steps {
		if garbage.Value() == nil {
			garbage = weak.Make(new(string))
		}
		if halt := p.Advance(until, 1); halt != sim.Budget || garbage.Value() == nil && UsedBytes() > s.allowed {
			return halt
		}
	}
	return sim.Budget
}

// searchRuns is how many runs a search holds at once: the visitor's, and two to compare or to explain a finding.
const searchRuns = 3

// keepSearchesWithin ends all that plays the run again, if that needs more memory than is allowed.
// When the visitor asks again, it may have half as much again.
func (s *Session) keepSearchesWithin() {
	if s.inquiry == nil && s.odds == nil && s.hunt == nil && s.comparison == nil || !exceeds(searchRuns*s.allowed) {
		return
	}
	used := UsedBytes()
	s.allowed = used / searchRuns / 2 * 3
	// At a Problem, the page takes back only those that have no result.
	if s.odds != nil {
		s.send(api.Odds{Frame: "odds"})
	}
	if s.hunt != nil {
		s.send(api.Hunt{Frame: "hunt", Check: s.hunt.question.(*hunt).name})
	}
	s.inquiry, s.odds, s.hunt, s.comparison = nil, nil, nil, nil
	s.problem(lab.Say("Looking for the answer took %d MB and was stopped: a browser may end a tab that takes much more. Choose a smaller run, or ask again to allow more.",
		"寻找答案已占用 %d MB 内存，因此停止：再多的话，浏览器可能会关闭本页。请缩小运行规模，或者再试一次，允许占用更多内存。", used/1e6))
}

// exceeds reports whether the program is above a limit, and still near it without its garbage. 0 is no limit.
func exceeds(limit int64) bool {
	if limit == 0 || UsedBytes() <= limit {
		return false
	}
	debug.FreeOSMemory()
	return UsedBytes() > limit/16*15
}

// UsedBytes is how many bytes the program uses, with its garbage.
func UsedBytes() int64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.Sys - m.HeapReleased)
}
