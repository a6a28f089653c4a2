package rabbitmq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// played is a run up to an instant.
func played(t *testing.T, until sim.Time, script ...lab.Action) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Script: script, Scripted: true})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	for p.Now() < until && !p.Finished() {
		p.Advance(until, 1e6)
	}
	return p
}

func exported(t *testing.T, p *lab.Play) string {
	t.Helper()
	file, err := p.World.Export()
	if err != nil {
		t.Fatal(err)
	}
	return string(file)
}

// What is made by hand gets messages, and what is deleted by hand stays away.
func TestByHand(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	p := played(t, 5*sim.Second,
		at(800, "send producer/0 declare-queue my%20terrace"), at(810, "send producer/0 bind orders my%20terrace #"),
		at(820, "send producer/0 declare-exchange news fanout"), at(900, "send consumer/1 consume my%20terrace"),
		at(1000, "send producer/0 delete-queue kitchen"), at(1500, "send producer/0 publish news x"))
	file := exported(t, p)
	for name, there := range map[string]bool{`"my terrace"`: true, `"news"`: true, `"bar"`: true, `"kitchen"`: false} {
		if strings.Contains(file, name) != there {
			t.Errorf("%s is there: %v, expected %v:\n%s", name, !there, there, file)
		}
	}
	card := p.World.Card(3)
	if row := card.Rows[0]; row.Label.En != "my terrace" || len(row.Cells) < 2 {
		t.Errorf("consumer/1 shows %+v, expected what it got from the new queue", row)
	}
}

func TestDefinitionsIntoARunAndOut(t *testing.T) {
	p := played(t, sim.Second)
	do, err := p.World.Import([]byte(`{"queues": [{"name": "two  spaces", "vhost": "/", "durable": true, "auto_delete": false, "arguments": {"x-max-length": 3}}],
		"bindings": [{"source": "orders", "vhost": "/", "destination": "two  spaces", "destination_type": "queue", "routing_key": "drink.*", "arguments": {}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Act(do); err != nil {
		t.Fatal(err)
	}
	p.Advance(2*sim.Second, 1e6)
	if file := exported(t, p); !strings.Contains(file, `"two  spaces"`) || !strings.Contains(file, `"x-max-length": 3`) {
		t.Errorf("after %s there is\n%s", do, file)
	}
	for _, file := range []string{"", "a,b", `{"bindings": [{"source": "nowhere", "destination": "bar", "destination_type": "queue"}]}`, `{"queues": [{"name": "s", "arguments": {"x-queue-type": "stream"}}]}`} {
		if do, err := p.World.Import([]byte(file)); err == nil || !strings.Contains(err.Error(), "nothing was imported") {
			t.Errorf("%q became %q and the error %v", file, do, err)
		}
	}
}

// TestLongKey: the confirm of a message that no queue wants overtakes that of the one before it. It was
// missed beside a key that cannot be published, and older links say that their run has changed.
func TestLongKey(t *testing.T) {
	var script []lab.Action
	for _, key := range []string{"drink.hot", "none", strings.Repeat("x", 256), "drink.hot"} {
		script = append(script, lab.Action{At: sim.Second, Do: "send producer/0 publish orders " + key})
	}
	for _, c := range played(t, 5*sim.Second, script...).Checks() {
		if c.Check.Name == "routed" && !strings.HasPrefix(c.Check.Detail().En, "#3 fitted no binding") {
			t.Errorf("routed: %s", c.Check.Detail().En)
		}
	}
	for _, old := range []lab.Run{{Lab: &Exchanges, Version: 6}, {Lab: &Mirrors, Version: 11, Settings: single}} {
		next := *old.Lab // with that correction's version alone: a later one names every order to publish
		next.Corrections = slices.DeleteFunc(slices.Clone(next.Corrections), func(c lab.Correction) bool { return c.Version > old.Version+1 })
		old.Lab = &next
		if old.Script = script[:2]; !old.Repeats() {
			t.Errorf("%s: a link with short keys gets a notice", old.Lab.ID)
		}
		if old.Script = script; old.Repeats() {
			t.Errorf("%s: a link with a long key gets no notice", old.Lab.ID)
		}
	}
}

func TestDeclarationsWaitForTheChannel(t *testing.T) {
	const declare = " send producer/0 declare-queue terrace"
	for _, l := range []*lab.Lab{&Exchanges, &Mirrors} {
		for _, script := range []string{"0s" + declare, "1s crash producer/0; 2s restart producer/0; 2s" + declare} {
			p := opened(t, l, "", script)
			playTo(p, sim.Forever)
			if !strings.Contains(exported(t, p), "terrace") {
				t.Errorf("%s, %s: the queue is missing", l.ID, script)
			}
		}
	}
	for l, older := range map[*lab.Lab]int{&Exchanges: 21, &Mirrors: 31} {
		if (lab.Run{Lab: l, Version: older, Script: []lab.Action{{Do: declare[1:]}}}).Repeats() {
			t.Errorf("%s: a link of version %d gets no notice", l.ID, older)
		}
	}
}

// A client that starts anew finds another exchange or queue of the same name.
func TestRefusedTopologyLetsTimePass(t *testing.T) {
	for _, c := range []struct {
		lab                       *lab.Lab
		settings, delete, declare string
	}{
		{&Exchanges, "", "exchange orders", "exchange orders fanout"},
		{&Mirrors, "queue=quorum", "queue orders", "queue orders"},
	} {
		for _, who := range []string{"producer/0", "consumer/0"} {
			p := opened(t, c.lab, "delay=0s "+c.settings, "1s send producer/0 delete-"+c.delete+"; 1.5s send producer/0 declare-"+c.declare+"; 2s crash "+who+"; 3s restart "+who)
			if p.Advance(7*sim.Second, 50_000) == sim.Budget {
				t.Errorf("%s, %s: time stands still at %v", c.lab.ID, who, p.Now())
			}
		}
	}
}

func TestRefusedTopologyIsTriedAgain(t *testing.T) {
	p := opened(t, &Exchanges, "delay=0s", "1s send producer/0 delete-exchange orders; 1s send producer/0 declare-exchange orders fanout; "+
		"2s crash consumer/0; 3s restart consumer/0; 3.2s send producer/0 delete-exchange orders")
	p.Advance(4*sim.Second, 50_000)
	if file := exported(t, p); !strings.Contains(file, `"topic"`) {
		t.Errorf("the lab's exchange is not back: %s", file)
	}
}

func TestBadMessageLetsTimePass(t *testing.T) {
	p := opened(t, &Exchanges, "consumers=4 prefetch=0 bad=3 refusal=requeue work=0s delay=0s", "2400ms crash consumer/0; 4s restart consumer/0")
	if p.Advance(10*sim.Second, 500_000) == sim.Budget {
		t.Fatalf("time stands still at %v", p.Now())
	}
	for _, c := range p.World.Checks {
		if c.Holds() == (c.Name == "ends") {
			t.Errorf("%s: %s", c.Name, c.Detail().En)
		}
	}
}

func TestConsumerWaitsForAMissingQueue(t *testing.T) {
	p := opened(t, &Exchanges, "", "5s send consumer/0 consume terrace; 9s send producer/0 declare-queue terrace")
	_, consumers := p.World.Net.Role(2)
	for i, want := range []string{"queueless", "idle"} {
		p.Advance(sim.Time(8+3*i)*sim.Second, 1<<20)
		if got := nodeStates[p.World.State(consumers.First)].ID; got != want {
			t.Errorf("at %v it is %s, expected %s", p.Now(), got, want)
		}
	}
}

func TestCardKeepsAConsumersQueuesApart(t *testing.T) {
	p := opened(t, &Exchanges, "exchange=direct consumers=1 messages=6 prefetch=2 work=2s", "3s send consumer/0 consume kitchen; 12s send consumer/0 consume kitchen")
	_, consumers := p.World.Net.Role(2)
	for i, want := range []string{"kitchen #1 #3 bar #2 #4", "kitchen #1 #3 #5"} {
		p.Advance(sim.Time(4+9*i)*sim.Second, 1<<20)
		var words []string
		for _, row := range p.World.Card(consumers.First).Rows {
			words = append(words, row.Label.En)
			for _, cell := range row.Cells {
				words = append(words, cell.Text.En)
			}
		}
		if got := strings.Join(words, " "); got != want {
			t.Errorf("at %v the card shows %q, expected %q", p.Now(), got, want)
		}
	}
}
