package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// When a broker joins, the other mirrors follow again. They have not been away, and throw nothing away.
func TestMirrorsKeepWhatCrossesTheirFollow(t *testing.T) {
	p := opened(t, &Mirrors, "messages=40", "2400ms crash broker/0; 6s restart broker/0")
	playTo(p, sim.Forever)
	for _, m := range p.Moments() {
		if strings.Contains(m.Text.En, "throws away") && !strings.HasPrefix(m.Text.En, "broker/0") {
			t.Errorf("at %v: %s", m.At, m.Text.En)
		}
	}
	if (lab.Run{Lab: &Mirrors, Version: 6, Settings: p.Values.Settings(false)}).Repeats() {
		t.Error("a link of version 6 gets no notice")
	}
}

func TestKeptMessagesAreSeen(t *testing.T) {
	p := opened(t, &Mirrors, "", "2400ms crash broker/0")
	playTo(p, 2800*sim.Millisecond)
	const broker1 = 2
	facts := p.World.Inspect(broker1)
	if state, kept := p.World.State(broker1), facts[len(facts)-1].Value.En; state != stateBusy || kept != "#11 #12" {
		t.Errorf("broker/1 %s, and keeps %q; expected that it holds #11 #12", nodeStates[state].Label.En, kept)
	}
}

var single = lab.Settings("queue", "single")

func TestLinksOfVersion15(t *testing.T) {
	for _, queue := range []string{"mirrored", "quorum", "single"} {
		if repeats := (lab.Run{Lab: &Mirrors, Version: 15, Settings: lab.Settings("queue", queue)}).Repeats(); repeats != (queue == "single") {
			t.Errorf("%s repeats: %v; only runs without copies are what they were", queue, repeats)
		}
	}
	if (lab.Run{Lab: &Mirrors, Version: 15, Settings: lab.Settings("queue", "single", "producers", "10", "size", "100000", "tick", "4s")}).Repeats() {
		t.Error("a run whose producers could be held up for good gets no notice")
	}
}

func TestOlderLinksToQuorumQueuesGetANotice(t *testing.T) {
	for _, run := range []lab.Run{
		{Lab: &Mirrors, Version: 6, Settings: lab.Settings("queue", "quorum", "brokers", "2", "delay", "200ms")},
		{Lab: &Exchanges, Version: 3, Settings: lab.Settings("type", "quorum-4"), Script: []lab.Action{{At: 2 * sim.Second, Do: "send broker/0 stop"}}},
	} {
		if run.Repeats() {
			t.Errorf("%s with %v has changed, and gets no notice", run.Lab.ID, run.Settings)
		}
	}
}

func TestLinksOfVersion8(t *testing.T) {
	run := lab.Run{Lab: &Mirrors, Version: 8, Settings: single, Script: masterCrashes}
	if !run.Repeats() {
		t.Error("a crash alone has not changed, and gets a notice")
	}
	if run.Script = []lab.Action{{At: 3 * sim.Second, Do: "send producer/0 delete-queue orders"}}; run.Repeats() {
		t.Error("deleting a queue has changed, and gets no notice")
	}
}

func TestLinksOfVersion7(t *testing.T) {
	for _, c := range []struct {
		run     lab.Run
		repeats bool
	}{
		{lab.Run{Settings: lab.Settings("queue", "quorum"), Script: masterCrashes}, false},
		{lab.Run{Settings: quorumHalves, Script: splits}, false},
		{lab.Run{Settings: single, Script: masterCrashes}, true},
		{lab.Run{Settings: twoHalves, Script: splits}, false},
		{lab.Run{Settings: lab.Settings("queue", "single", "brokers", "2")}, false},
		{lab.Run{Settings: lab.Settings("queue", "single", "delay", "100ms")}, false},
	} {
		if c.run.Lab, c.run.Version = &Mirrors, 7; c.run.Repeats() != c.repeats {
			t.Errorf("%v repeats: %v, expected %v", c.run.Settings, !c.repeats, c.repeats)
		}
	}
}

func TestVerdictsOfTheCluster(t *testing.T) {
	const crash = "2400ms crash broker/0; 6s restart broker/0"
	for _, c := range []struct {
		settings, script, check string
		state                   lab.CheckState
		says                    string
	}{
		{"brokers=2 producers=3", crash, "kept", lab.Held, "48 of 48 messages were worked on"},
		{"producers=10", crash, "kept", lab.Held, "160 of 160 messages were worked on"},
		{"producers=2 partitions=pause-minority", "210ms pause producer/1; 310ms cut broker/0 to broker/1; 400ms resume producer/1; 9s heal", "kept", lab.Held, "32 of 32 messages were worked on"},
		{"producers=3 messages=14 work=50ms jitter=5ms partitions=pause-minority",
			"210ms pause producer/0; 210ms pause producer/1; 353ms cut broker/0 to broker/1; 3s resume producer/0; 3s resume producer/1; 9s heal", "kept", lab.Held, "42 of 42 messages were worked on"},
		{"confirms=false", crash, "kept", lab.Held, "16 of 16 messages were worked on"},
		{"queue=quorum confirms=false", crash, "kept", lab.Held, "16 of 16 messages were worked on"},
		{"queue=quorum confirms=false", "2400ms crash broker/0; 2400ms crash consumer", "kept", lab.Held, "0 of 16 messages were worked on, 16 lie in a queue"},
		// The master has messages that no mirror gets. They are sent again by a broker that is not promoted.
		{"confirms=false producers=2", "2s cut broker/0 to broker/1-2; 2400ms crash broker/0", "kept", lab.Held, "32 of 32 messages were worked on"},
		// The producer's broker crashes while it keeps messages for the next leader.
		{"confirms=false", crash + "; 3500ms crash broker/1; 6s restart broker/1", "kept", lab.Failed, "5 of 16 messages were published without a confirm and are gone: #11 … #15"},
		{"queue=quorum confirms=false", crash + "; 3500ms crash broker/1; 6s restart broker/1", "kept", lab.Failed, "5 of 16 messages were published without a confirm and are gone: #11 … #15"},
		{"tick=0s", crash, "serves", lab.Failed, "no broker has begun to serve: they give one another up before an answer can come"},
		{"tick=2s", "0s crash broker/2", "serves", lab.Failed, "no broker has begun to serve: they have not all found one another"},
	} {
		p := opened(t, &Mirrors, c.settings, c.script)
		playTo(p, sim.Forever)
		for _, s := range p.Checks() {
			if s.Check.Name == c.check && (s.State != c.state || s.Detail.En != c.says) {
				t.Errorf("%s, %s: %s is %v: %s; expected %v: %s", c.settings, c.script, c.check, s.State, s.Detail.En, c.state, c.says)
			}
		}
		old := lab.Run{Lab: &Mirrors, Version: 9, Settings: p.Values.Settings(false)}
		if old.Script, old.Scripted = p.Script(); old.Repeats() {
			t.Errorf("%s, %s: a link of version 9 gets no notice", c.settings, c.script)
		}
	}
}

func TestARunWaitsForConsumersThatAreSlowToSubscribe(t *testing.T) {
	for _, c := range []struct{ settings, script string }{
		{"", "4s slow consumer 300ms"},
		{"", "4.3s slow broker/0 700ms"},
		{"consumers=1", "1s cut broker/1"}, // it tries the next broker
	} {
		p := opened(t, &Mirrors, c.settings, c.script)
		playTo(p, sim.Forever)
		if said := p.Checks()[0].Detail.En; strings.HasPrefix(said, "0 of") {
			t.Errorf("%s, %s: %s", c.settings, c.script, said)
		}
	}
}

// A new leader takes what was kept for it at once, and a full queue throws its oldest messages away for that.
func TestDroppedAtTakeoverIsNotLost(t *testing.T) {
	const want = "the broker had confirmed #0 … #10 and then threw them away, as the queue was full: 11 of 16 messages"
	for queue, mirrors := range map[string]string{"mirrored": `"ha-mode":"all",`, "quorum": ""} {
		limit := `{"policies":[{"name":"p","pattern":"orders","definition":{` + mirrors + `"max-length":5}}]}`
		for _, at := range []string{"1s", "3s"} {
			p := opened(t, &Mirrors, "queue="+queue, at+" send broker/1 import "+limit+"; 2400ms crash broker/0")
			playTo(p, sim.Forever)
			if got := p.Checks()[0].Detail.En; got != want {
				t.Errorf("%s, limited at %s: %q, expected %q", queue, at, got, want)
			}
		}
	}
}

// The broker crashes again while its slow disk syncs the journal of its second life.
func TestConfirmedMessagesOutlastTwoCrashes(t *testing.T) {
	p := opened(t, &Mirrors, "queue=single from=12s diskfirst=false",
		"4s crash broker/0; 5s slow disk broker/0 1000x; 6s restart broker/0; 6560ms crash broker/0; 7s heal; 9s restart broker/0")
	playTo(p, sim.Forever)
	for _, c := range p.Checks() {
		if c.Check.Name == "kept" && c.State != lab.Held {
			t.Error(c.Check.Detail().En)
		}
	}
	actions, _ := p.Script()
	if (lab.Run{Lab: &Mirrors, Version: 19, Settings: p.Values.Settings(false), Script: actions}).Repeats() {
		t.Error("a link of version 19 gets no notice")
	}
}

// In these runs a broker is briefed while it works, and they have changed with its journal. The presets have not.
func TestNoticeWhereBrokersAreBriefedAgain(t *testing.T) {
	repeats := func(settings []lab.Setting, script []lab.Action) bool {
		return lab.Run{Lab: &Mirrors, Version: 19, Settings: settings, Script: script}.Repeats()
	}
	if repeats(lab.Settings("brokers", "5", "queue", "quorum", "from", "0s", "size", "50000"),
		[]lab.Action{{At: 1057 * sim.Millisecond, Do: "crash broker"}, {At: 1557 * sim.Millisecond, Do: "restart broker"}}) {
		t.Error("a link of version 19 in which all brokers restart gets no notice")
	}
	if repeats(lab.Settings("brokers", "5", "queue", "single", "partitions", "autoheal", "delay", "40ms", "tick", "503ms"), nil) {
		t.Error("a link of version 19 with little patience gets no notice")
	}
	for _, p := range Mirrors.Presets {
		if !repeats(p.Settings, p.Script) {
			t.Errorf("a link of version 19 to the preset %s gets a notice", p.ID)
		}
	}
}

// A broker that has joined one side of a partition leads the quorum queue for the other side too.
func TestLeaderThatJoinedLateServesBothSides(t *testing.T) {
	p := opened(t, &Mirrors, "queue=quorum producers=3 every=2s diskfirst=false",
		"1s crash broker/0; 2s cut broker/1; 5s restart broker/0; 12s heal; 15s crash broker/0; 16s restart broker/0; 20s crash broker/2")
	expectCorrected(t, p, 21, "48 of 48 messages were worked on")
}

// Only a briefing tells broker/3 that the master has left. Its producer must not wait for ever.
func TestMasterLeavesUnheard(t *testing.T) {
	p := opened(t, &Mirrors, "queue=single brokers=4 producers=4 diskfirst=false",
		"2s cut broker/0 broker/1; 2s cut broker/0 broker/3; 2500ms send broker/0 stop; 3s crash broker/0-1; 8s heal; 9s restart broker/0-1")
	expectCorrected(t, p, 21, "64 of 64 messages were worked on")
}

// In this run a producer overruns the window of a broker that holds it up.
func TestOverrunWindowGetsANotice(t *testing.T) {
	settings := lab.Settings("promote", "when-synced", "producers", "10", "persistent", "false", "loss", "10%",
		"every", "20ms", "messages", "60", "size", "20000", "prefetch", "1", "heartbeat", "0s")
	if (lab.Run{Lab: &Mirrors, Version: 24, Settings: settings, Seed: 811}).Repeats() {
		t.Error("older links get no notice")
	}
}

// Only broker/3 hears the first master's last message, and it hears nothing from the second master.
func TestMirrorMissesAMaster(t *testing.T) {
	p := opened(t, &Mirrors, "brokers=4 producers=4 from=20s messages=12", "2016ms cut broker/0 to broker/1-2; 2355ms crash broker/0; 2355ms heal; "+
		"3859ms cut broker/1 to broker/3; 4545ms crash broker/1; 4545ms heal; 12s crash broker/2")
	expectCorrected(t, p, 25, "48 of 48 messages were worked on")
	for _, p := range Mirrors.Presets {
		if !(lab.Run{Lab: &Mirrors, Version: 25, Settings: p.Settings, Script: p.Script}).Repeats() {
			t.Errorf("a link of version 25 to the preset %s gets a notice", p.ID)
		}
	}
}

// expectCorrected plays a run of Mirrors to its first check's verdict. A link of the older version must get a notice.
func expectCorrected(t *testing.T, p *lab.Play, older int, verdict string) {
	t.Helper()
	playTo(p, sim.Forever)
	if got := p.Checks()[0].Detail.En; got != verdict {
		t.Errorf("%q, expected %q", got, verdict)
	}
	actions, _ := p.Script()
	if (lab.Run{Lab: &Mirrors, Version: older, Settings: p.Values.Settings(false), Script: actions}).Repeats() {
		t.Errorf("a link of version %d gets no notice", older)
	}
}
