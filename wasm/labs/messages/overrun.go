package messages

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// MayOverrun is for a correction of the streams: one that had overrun a shut window timed out, though its
// peer answered. That takes repeated segments, and a sender whose count messages of a size fill a window.
func MayOverrun(v lab.Values, script []lab.Action, count, size int) bool {
	const framesBytes = 200
	link := lab.Physics(v)
	repeats := link.Loss > 0 || link.Reorder > 0 || link.Jitter > 0 || link.Duplicate > 0 || link.Delay > 100*sim.Millisecond ||
		slices.ContainsFunc(script, func(a lab.Action) bool { return sim.IsFault(a.Do) && !strings.HasPrefix(a.Do, "crash") })
	return repeats && count+len(script) > sim.DefaultLimits().ReceiveBytes/(size+framesBytes)
}
