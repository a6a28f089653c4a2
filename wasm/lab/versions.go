package lab

import (
	"slices"
	"strings"

	"grapevine/wasm/sim"
)

// What a link of an older version of a lab means, and whether it still gives its run.

// OldDefault is the default that a parameter had up to and including a version
// of its lab.
type OldDefault struct {
	Version int
	Setting Setting
}

// Correction is a version that has mended some runs, and left all others as they were.
type Correction struct {
	Version int
	// Touches reports whether a run with these values and the script of its link may have changed.
	Touches func(Values, []Action) bool
}

// Mentions is the Touches of a correction for the runs whose scripts have these words in an action.
func Mentions(words string) func(Values, []Action) bool {
	return func(_ Values, script []Action) bool {
		return slices.ContainsFunc(script, func(a Action) bool { return strings.Contains(a.Do, words) })
	}
}

// Orders is the Touches of a correction for the runs whose scripts give one of these orders.
func Orders(first ...string) func(Values, []Action) bool {
	return func(_ Values, script []Action) bool {
		return slices.ContainsFunc(script, func(a Action) bool {
			words := strings.Fields(a.Do)
			return len(words) > 2 && words[0] == "send" && slices.Contains(first, words[2])
		})
	}
}

// ActsAfter says whether a script has an action later than t.
func ActsAfter(script []Action, t sim.Time) bool {
	return slices.ContainsFunc(script, func(a Action) bool { return a.At > t })
}

// MayLeaveManyGaps is the Touches of a correction of the streams: a receiver with 64 gaps refused
// the segment that came next. The product of these parameters is about how many messages a run sends.
func MayLeaveManyGaps(factors ...string) func(Values, []Action) bool {
	return func(v Values, script []Action) bool {
		link, messages := Physics(v), 1
		for _, name := range factors {
			messages *= max(v.Int(name), 1)
		}
		return messages > 64 && (link.Loss > 0 || link.Reorder > 0 || link.Jitter > 0 || Mentions("lose")(v, script) || Mentions("reorder")(v, script))
	}
}

// IsRun says whether a run has just these settings and actions: a Touches spares a preset by it.
func IsRun(v Values, script []Action, settings []Setting, actions []Action) bool {
	set := v.Settings(false)
	return len(set) == len(settings) && slices.Equal(script, actions) &&
		!slices.ContainsFunc(set, func(s Setting) bool { return !slices.Contains(settings, s) })
}

// defaultsOf returns the values that a link of this version means where it says
// nothing; version 0 is the present one.
func (l *Lab) defaultsOf(version int) Values {
	v := l.Defaults()
	if version == 0 {
		return v
	}
	// The newest first: of several old defaults that of the version itself stays.
	for i := len(l.Older) - 1; i >= 0; i-- {
		if old := &l.Older[i]; version <= old.Version {
			if err := v.Set(old.Setting.Name, old.Setting.Value); err != nil {
				panic("lab: " + l.ID + " has an old default that it does not take: " + err.Error())
			}
		}
	}
	return v
}

// Repeats reports whether all links of this version give the runs that they gave.
func (l *Lab) Repeats(version int) bool {
	return l.repeats(version, func(Correction) bool { return true })
}

// Repeats reports whether the run is still the one that its version gave, as far as its
// lab is concerned. Play.Doubts tells of actions that were corrected for all labs.
func (r Run) Repeats() bool {
	v := r.Lab.defaultsOf(r.Version)
	for _, s := range r.Settings {
		_ = v.Set(s.Name, s.Value) // Open leaves a wrong one out too, and says so
	}
	return r.Lab.repeats(r.Version, func(c Correction) bool { return c.Touches(v, r.Script) })
}

func (l *Lab) repeats(version int, touched func(Correction) bool) bool {
	if version == 0 || version == l.Version {
		return true
	}
	return l.SameSince != 0 && l.SameSince <= version && version < l.Version &&
		!slices.ContainsFunc(l.Corrections, func(c Correction) bool { return version < c.Version && touched(c) })
}
