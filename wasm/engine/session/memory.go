package session

import (
	"fmt"
	"runtime"
	"runtime/debug"

	"grapevine/wasm/api"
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
	s.seeking = false
	s.Command(api.Command{Verb: api.Pause})
	s.send(api.Problem{Frame: "problem", Text: api.Text{
		En: fmt.Sprintf("This run has grown to %d MB and waits here: a browser may end a tab that takes much more. Press Play to go on all the same.", used/1e6),
		Zh: fmt.Sprintf("这次运行已占用 %d MB 内存，先停在这里：再多的话，浏览器可能会关闭本页。按“播放”可以继续。", used/1e6),
	}})
}

// UsedBytes is how many bytes the program uses, with its garbage.
func UsedBytes() int64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.Sys - m.HeapReleased)
}
