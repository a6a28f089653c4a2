package docs

import (
	"slices"
	"strings"
	"testing"

	"grapevine/ui"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

// The page names presets, checks and measures in ui.Subjects. One that is renamed would
// leave the headline to the first check, and nobody would be told.
func TestSubjectsAreTheLabs(t *testing.T) {
	for key, subject := range ui.Subjects {
		labID, id, _ := strings.Cut(key, " ")
		l := labs.Find(labID)
		i := slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return p.ID == id })
		if i < 0 {
			t.Errorf("%s has no preset %q", labID, id)
			continue
		}
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Settings: l.Presets[i].Settings})
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, c := range p.World.Checks {
			names = append(names, c.Name)
		}
		for _, m := range p.World.Metrics() {
			names = append(names, "="+m.Name)
		}
		for _, name := range strings.Fields(subject) {
			if !slices.Contains(names, name) {
				t.Errorf("%s has no %q, only %v", key, name, names)
			}
		}
	}
}
