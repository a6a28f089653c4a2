package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/sim"
)

func TestConfirmedMessagesOutlastBrokersThatGoTogether(t *testing.T) {
	const script = "2010ms send broker/1 stop; 2010ms send broker/4 stop; 2030ms crash broker/3; 2030ms send broker/0 stop; " +
		"2040ms send broker/2 stop; 6s restart broker/3; 6s send broker start"
	for _, c := range []struct{ setting, want string }{
		{"", "48 of 48 messages were worked on"},
		{"handover=false", "7 of 48 messages were confirmed and are gone"},
	} {
		p := opened(t, &Mirrors, "brokers=5 producers=3 "+c.setting, script)
		playTo(p, sim.Forever)
		if got := p.Checks()[0].Detail.En; !strings.HasPrefix(got, c.want) {
			t.Errorf("%q: %s, expected %s", c.setting, got, c.want)
		}
	}
}
