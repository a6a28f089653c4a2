package labs

import (
	"regexp"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// No verdict says "1 of 1 messages".
func TestVerdictsOfOne(t *testing.T) {
	plural := regexp.MustCompile(`\bof 1 (message|record|call|request)s|%!`)
	eachLab(t, func(t *testing.T, l *lab.Lab) {
		// Open leaves out the settings that a lab does not have.
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Once: true, Scripted: true,
			Settings: lab.Settings("messages", "1", "records", "1", "calls", "1", "producers", "1", "clients", "1")})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 2000)
		for _, s := range p.Checks() {
			if plural.MatchString(s.Detail.En + s.Detail.Zh) {
				t.Errorf("%s: %s; %s", s.Check.Name, s.Detail.En, s.Detail.Zh)
			}
		}
	})
}
