package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestCaptionsSayWhatIsSo(t *testing.T) {
	const race = "exchange=default transactions=first producers=2 every=0s work=50ms"
	for _, c := range []struct {
		lab                          *lab.Lab
		settings, script, has, lacks string
	}{
		// A consumer has #0, and finishes it.
		{&Exchanges, "persistent=false work=3s", "2s crash broker/0; 3s restart broker/0", "#2 is lost", "#0 is lost"},
		{&Exchanges, race + " length=3 overflow=reject-publish", "0s heal", "has an answer for all its messages", "safe"},
		{&Exchanges, race + " rollbacks=2", "0s heal", "commits #0: only now do queues get it.", "them"},
		{&Exchanges, "bad=4 dead=true", "1s send producer/0 delete-exchange dead", "throws #3 away: no queue takes it as a dead letter", "confirmed"},
		{&Mirrors, "", "2s pause broker; 9s resume broker", "#0 was worked on again", "came again"}, // two had it at once
	} {
		p := opened(t, c.lab, c.settings, c.script)
		playTo(p, sim.Forever)
		said := ""
		for _, m := range p.Moments() {
			said += m.Text.En + "\n"
		}
		if !strings.Contains(said, c.has) || strings.Contains(said, c.lacks) {
			t.Errorf("%s, %s:\n%sexpected %q, and not %q", c.settings, c.script, said, c.has, c.lacks)
		}
	}
}
