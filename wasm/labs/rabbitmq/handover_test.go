package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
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

// From 3 s to 3.3 s the node has no broker to take the order.
func TestABrokerIsShutDownAsItBeginsAnew(t *testing.T) {
	const script = "2s send broker/0 stop; 3s send broker/0 start; 3100ms send broker/0 stop"
	for more, wantsStart := range map[string]bool{"": false, "; 3200ms send broker/0 start": true, "; 4s send broker/0 start": true} {
		p := opened(t, &Mirrors, "", script+more)
		past := recalled(p, 5*sim.Second)
		stopped := past.Last(nil, lab.During(3100*sim.Millisecond, p.Now(), lab.Noted(sim.Nobody, noteStopped))) != nil
		started := past.Last(nil, lab.During(3100*sim.Millisecond, p.Now(), lab.Noted(sim.Nobody, noteStarts))) != nil
		if !stopped || started != wantsStart {
			t.Errorf("%q: stopped: %v, started again: %v", more, stopped, started)
		}
	}
}

func TestOrdersWaitForABrokerThatStarts(t *testing.T) {
	const (
		stop    = "2s send broker/0 stop; "
		start   = stop + "3s send broker/0 start; "
		imports = ` send broker/0 import {"queues":[{"name":"late","vhost":"/","durable":true}]}`
	)
	for _, c := range []struct {
		lab    *lab.Lab
		script string
		want   string
	}{
		{&Exchanges, start + "3100ms send broker/0 stop", "stopped"},
		{&Exchanges, start + "3100ms" + imports, "imported"},
		{&Exchanges, stop + "2s send broker/0 start; 2s" + imports, "imported"},
		{&Exchanges, stop + "2500ms" + imports + "; 3s send broker/0 start", "serves"},
		{&Mirrors, "0s" + imports, "imported"},
		{&Mirrors, start + "3100ms" + imports, "imported"},
		{&Mirrors, "2s crash broker/0; 3s restart broker/0; 3s" + imports, "imported"},
	} {
		p := opened(t, c.lab, "", c.script)
		playTo(p, 5*sim.Second)
		got := "serves"
		if file, err := p.World.Export(); err != nil {
			got = "stopped"
		} else if strings.Contains(string(file), `"late"`) {
			got = "imported"
		}
		if got != c.want {
			t.Errorf("%s, %s: %s, expected %s", c.lab.ID, c.script, got, c.want)
		}
	}
}

func TestASyncWaitsForABrokerThatStarts(t *testing.T) {
	const lacking = "500ms crash broker/1; 3s restart broker/1; 5s send broker/0 stop; 6s send broker/0 start"
	for order, want := range map[string]bool{"": false, "; 6100ms send broker/0 sync": true} {
		p := opened(t, &Mirrors, "brokers=2 from=20s", lacking+order)
		past := recalled(p, 9*sim.Second)
		if synced := past.Last(nil, lab.During(6*sim.Second, p.Now(), lab.Noted(sim.Nobody, noteSynced))) != nil; synced != want {
			t.Errorf("%q: synchronised: %v, expected %v", order, synced, want)
		}
	}
}

func TestAnImportWaitsForTheOneThatItNeeds(t *testing.T) {
	const both = `3s send broker/0 import {"queues":[{"name":"a","vhost":"/","durable":true},{"name":"b","vhost":"/","durable":true}]}; ` +
		`3s send broker/0 import {"bindings":[{"source":"amq.topic","vhost":"/","destination":"b","destination_type":"queue","routing_key":"second"}]}`
	for _, l := range []*lab.Lab{&Exchanges, &Mirrors} {
		for _, before := range []string{"", "2s send broker/0 stop; 2900ms send broker/0 start; "} {
			p := opened(t, l, "", before+both)
			if actions, _ := p.Script(); !importsTwice(p.Values, actions) {
				t.Error("older links get no notice")
			}
			for _, back := range []sim.Time{0, 3001 * sim.Millisecond} {
				if err := p.SeekFrom(back); err != nil {
					t.Fatal(err)
				}
				playTo(p, 5*sim.Second)
				if file, _ := p.World.Export(); !strings.Contains(string(file), `"second"`) {
					t.Errorf("%s, %q, from %v: the binding is missing", l.ID, before, back)
				}
			}
		}
	}
}
