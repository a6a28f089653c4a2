package session

import (
	"testing"

	"grapevine/wasm/engine/runs"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

// TestPresetsAreKnownAgain: the page marks the preset whose run is open, so the
// engine has to write both alike.
func TestPresetsAreKnownAgain(t *testing.T) {
	for _, l := range labs.All {
		for _, preset := range describe(l).Presets {
			play, faults, err := lab.Open(runs.Of(l, preset.Run))
			if err != nil || len(faults) > 0 {
				t.Errorf("%s, preset %s: %v, %v", l.ID, preset.ID, err, faults)
				continue
			}
			if open, listed := Run(play).Link(), preset.Run.Link(); open != listed {
				t.Errorf("the preset %s is listed as\n%s, and its run as\n%s", preset.ID, listed, open)
			}
		}
	}
}
