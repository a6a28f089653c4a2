package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestTimeLimitAllowsForAllWork(t *testing.T) {
	for _, c := range []struct {
		lab              *lab.Lab
		settings, script string
	}{
		{&Mirrors, "consumers=1 messages=100 delay=200ms every=10ms", "1s heal"},
		{&Mirrors, "consumers=1 messages=60 delay=200ms queue=quorum", "1s heal"},
		{&Exchanges, "consumers=1 work=10s", "83s send consumer/0 consume kitchen"},
		{&Exchanges, "exchange=default heartbeat=60s", "2.4s crash consumer/0"},
		{&Mirrors, "tick=60s from=0s work=3s", "2s crash broker/0; 80s crash broker/1"},
		{&Exchanges, "type=quorum-4 bad=4 refusal=requeue", "1s heal" + strings.Repeat("; 25s send producer/0 message", 30)},
	} {
		p := opened(t, c.lab, c.settings, c.script)
		if p.Advance(sim.Forever, 1<<20); !p.Finished() || p.CutOff() {
			t.Errorf("%s %s: cut off at %v", c.lab.ID, c.settings, p.Now())
		}
		actions, _ := p.Script()
		old := lab.Run{Lab: c.lab, Settings: p.Values.Settings(false), Script: actions}
		if old.Version = map[*lab.Lab]int{&Exchanges: 22, &Mirrors: 32}[c.lab]; old.Repeats() {
			t.Errorf("%s %s: an older link gets no notice", c.lab.ID, c.settings)
		}
	}
}
