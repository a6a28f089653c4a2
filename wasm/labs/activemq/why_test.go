package activemq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The memory stays full for what happens in the stretch that is too long, and for what nobody takes.
func TestWhyThereIsNoRoom(t *testing.T) {
	const tight = "memory 8 size 1000 every 50ms"
	for _, c := range []struct {
		settings, do, want string
	}{
		{tight, "crash consumer", "consumer/0 crashes"},
		{tight, "pause broker/0", "broker/0 is paused"},
		{"size 100000 answers alone", "", "nobody takes the answers out of /queue/answers"},
		{"size 100000 refuse 2 messages 30", "", "nobody takes the dead letters out of ActiveMQ.DLQ"},
	} {
		var script []lab.Action
		if c.do != "" {
			script = []lab.Action{{At: 2 * sim.Second, Do: c.do}}
		}
		p := play(t, &ActiveMQ, c.settings, script...)
		playTo(p, sim.Forever)
		past := p.Recall(sim.Forever)
		past.Advance(1 << 20)
		var said string
		for _, clause := range past.WhyCheck(len(p.Checks()) - 1).Clauses() {
			said += clause.Text.En + "\n"
		}
		if !strings.Contains(said, c.want) {
			t.Errorf("%s, %s: expected %q in\n%s", c.settings, c.do, c.want, said)
		}
	}
}
