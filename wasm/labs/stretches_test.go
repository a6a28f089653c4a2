package labs

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Checks are asked only after events. A wait in which nothing happens counts up to the event that ends it.
func TestSilentStretchesCount(t *testing.T) {
	const (
		hoards = " heartbeat=0s prefetch=100 late=1s messages=2 work=4s\n9s heal"
		full   = "queue/activemq heartbeat=0s store=false memory=8 size=1000 every=50ms work=10s\n"
		silent = "queue/rabbitmq-mirrors heartbeat=0s tick=60s\n"
	)
	for _, c := range []struct {
		run, check string
		want       lab.CheckState
		says       string
	}{
		{"queue/activemq" + hoards, "shared", lab.Failed, "consumer/1 had nothing to do, while a message waited at consumer/0"},
		{"queue/rabbitmq exchange=default" + hoards, "shared", lab.Failed, "consumer/1 had nothing to do, while a message waited at consumer/0"},
		{full + "4.9s crash broker", "room", lab.Failed, "for over 1.5 s"},
		{full + "1.57s crash broker\n4s restart broker", "room", lab.Held, "for 1 s at a stretch"},
		{silent + "20s pause broker\n23s resume broker", "serves", lab.Failed, "not all had crashed"},
		{silent + "20s pause broker\n21s resume broker", "serves", lab.Held, "at times no broker served"},
		{silent + "20s crash broker\n23s restart broker", "serves", lab.Failed, ": all had crashed"},
	} {
		p := openText(t, c.check, c.run)
		p.Advance(sim.Forever, settledSteps)
		for _, s := range p.Checks() {
			if s.Check.Name == c.check && (s.State != c.want || !strings.Contains(s.Detail.En, c.says)) {
				t.Errorf("%q: %s has %v: %s; want %v: %s", c.run, c.check, s.State, s.Detail.En, c.want, c.says)
			}
		}
	}
}
