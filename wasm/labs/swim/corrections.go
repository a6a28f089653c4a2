package swim

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
)

// For the lab's Corrections: which runs each of them may have changed.

// outlasts reports whether a suspicion may last longer than the run's patience, at which
// version 1 ended.
func outlasts(v lab.Values, _ []lab.Action) bool {
	c, n := configOf(v), v.Int("n")
	return longestSuspicion(&c, n) > patience(&c, n, v.Time("lag"))
}

// misjudged reports whether a script stops a member in a way that version 2 got wrong: it took one
// that came back for well at once, could end before a pause was noticed, and overlooked a crash at 0.
func misjudged(_ lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return strings.Contains(a.Do, "restart") || strings.Contains(a.Do, "pause") || a.At == 0 && strings.Contains(a.Do, "crash")
	})
}

// missesNews reports whether a member may miss that another is gone: on a bad network, or in a
// group of a size at which news is repeated sparingly. Version 2 did not wait for its probe.
func missesNews(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	n := v.Int("n")
	return (len(script) == 0 || has("leave") || has("crash")) &&
		(lab.Physics(v).Loss > 0 || has("cut") || has("lose") || has("slow") || has("overload") || n < 10 || n > 30 && n < 1000)
}

// rejoins reports whether a member may be told to join after it has said goodbye. Version 3 ignored that
// until it had gone, and then asked only one seed.
func rejoins(_ lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(join lab.Action) bool {
		return strings.Contains(join.Do, " join") && slices.ContainsFunc(script, func(leave lab.Action) bool {
			return strings.Contains(leave.Do, " leave") && leave.At <= join.At
		})
	})
}

// lingers reports whether a member that has said goodbye may still run at the end: on a bad or slow
// network, or where it is held up. Version 4 expected it on the others' lists.
func lingers(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	link := lab.Physics(v)
	return (len(script) == 0 || has("leave")) && (link.Loss > 0 || 2*(link.Delay+link.Jitter) > v.Time("timeout") ||
		slices.ContainsFunc([]string{"pause", "cut", "lose", "slow", "overload"}, has))
}

// comeAndGo reports whether more than one member in thirty may come or go. Version 5 shared the load among
// those of the beginning; in the lab's own story that comes to nearly the same.
func comeAndGo(v lab.Values, script []lab.Action) bool {
	moves := 0
	for _, a := range script {
		if strings.Contains(a.Do, "crash ") || strings.Contains(a.Do, " leave") || strings.Contains(a.Do, " join") {
			if strings.Contains(a.Do, "-") || !strings.Contains(a.Do, "/") {
				return true // several at once
			}
			moves++
		}
	}
	return 30*moves > v.Int("n")
}

// overloadsAgain reports whether a member may be overloaded while timers of its last overload still
// run, which a pause puts off. In version 7 these had it read the new packets too soon.
func overloadsAgain(v lab.Values, script []lab.Action) bool {
	pauses := lab.Mentions("pause")(v, script)
	return slices.ContainsFunc(script, func(again lab.Action) bool {
		return strings.Contains(again.Do, " overload") && slices.ContainsFunc(script, func(relief lab.Action) bool {
			return strings.Contains(relief.Do, " relieve") && relief.At <= again.At && (pauses || again.At <= relief.At+v.Time("lag"))
		})
	})
}

// renames reports whether a node may come back under another name. In version 8 it answered pings
// by stream for its former one, and declaring that one faulty counted as a false alarm.
func renames(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	return has(" join ") && (has(" leave") || has("restart "))
}

// movesAfterCrash reports whether a node may come or go while the news of a crash spreads. Version 10
// then did not always measure when all knew. The lab's own script leaves time for that on a good network.
func movesAfterCrash(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	if len(script) == 0 {
		c := configOf(v)
		return lingers(v, script) || c.SuspicionMult == 0 || longestSuspicion(&c, v.Int("n")) > 15*v.Time("period")
	}
	return has("crash member") && slices.ContainsFunc([]string{" join", " leave", "restart"}, has) &&
		!lab.IsRun(v, script, nil, oldName) && !lab.IsRun(v, script, lab.Settings("reclaim", "2s"), oldName)
}
