package activemq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// verdict is what the page says of a finished run: what the first check that failed
// has found, or else the first.
func verdict(p *lab.Play) lab.Text {
	playTo(p, sim.Forever)
	for _, s := range p.Checks() {
		if s.State == lab.Failed {
			return s.Detail
		}
	}
	return p.Checks()[0].Detail
}

// A verdict says what happened to whom.
func TestVerdicts(t *testing.T) {
	for _, c := range []struct {
		lab          *lab.Lab
		preset, want string
	}{
		{&Patterns, "", "one consumer finished each of the queue's 10 messages, the topic gave every subscriber a copy"},
		{&Patterns, "away", "subscriber/0 never finished 6 of 10 messages: #2 … #7"},
		{&ActiveMQ, "", "all 14 messages were worked on"},
		{&ActiveMQ, "bad", "11 of 14 messages were worked on, 3 went to the dead letter queue"},
		{&ActiveMQ, "nowhere", "the broker threw away 3 of 14 messages, which a consumer had refused: #3 #7 #11"},
		{&ActiveMQ, "fifth", "nobody ever finished 2 of 14 messages: #0 #3"},
		{&ActiveMQ, "idle", "for over 1.5 s consumer/1 had nothing to do, while 10 messages waited at consumer/0"},
		{&ActiveMQ, "full", "for over 1.5 s the broker's memory was full: it took no message, and told no producer why"},
		{&ActiveMQ, "unheard", "the broker refused 2 of 14 messages, and their producer cannot tell which: #4 #9"},
		{&ActiveMQ, "away", "every subscriber got all 14 messages"},
		{&ActiveMQ, "missed", "subscriber/0 never finished 12 of 14 messages: #1 … #12"},
		{&ActiveMQ, "silent", "the broker gave #4 to a consumer, and still waits for an answer"},
		{&ActiveMQ, "twice", "#4 was answered twice: the broker kept the first answer, but without an ACK it delivered again"},
		{&ActiveMQ, "aborted", "6 messages were answered, each once"},
		{&ActiveMQ, "restart", "11 of 14 messages were worked on, 3 got no receipt"},
		{&ActiveMQ, "forgotten", "nobody ever finished 3 of 14 messages: #3 #4 #5; 3 more got no receipt"},
	} {
		if got := verdict(open(t, c.lab, c.preset)); got.En != c.want || got.Zh == "" || got.Zh == got.En {
			t.Errorf("%s %q ends with %q, expected %q", c.lab.ID, c.preset, got, c.want)
		}
	}
}

func TestThreeAnswersAreNotCalledTwo(t *testing.T) {
	got := verdict(play(t, &ActiveMQ, "answers alone consumers 3 messages 1 work 10s",
		lab.Action{At: 7 * sim.Second, Do: "crash consumer/0"}, lab.Action{At: 15 * sim.Second, Do: "crash consumer/1"}))
	if !strings.HasPrefix(got.En, "#0 was answered more than once:") || !strings.Contains(got.Zh, "不止一次") {
		t.Errorf("the verdict is %q, %q", got.En, got.Zh)
	}
}

// A copy that a subscriber of the topic gets again is no message of the queue that
// is worked on twice.
func TestCopiesAreNotTheQueues(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Patterns, Seed: 1, Settings: lab.Settings("durable", "true", "consumers", "1", "messages", "2"), Scripted: true,
		Script: []lab.Action{
			{At: 100 * sim.Millisecond, Do: "crash consumer/0"},
			{At: 1190 * sim.Millisecond, Do: "crash broker/0"}, // which has heard that the subscribers are done with #0, and not written it down
			{At: 1300 * sim.Millisecond, Do: "restart broker/0"},
			{At: 3 * sim.Second, Do: "restart consumer/0"},
		}})
	if err != nil {
		t.Fatal(err)
	}
	playTo(p, sim.Forever)
	for _, m := range p.World.Metrics() {
		if m.Name == "again" && m.Value == 0 {
			t.Error("no subscriber got its copy again")
		}
	}
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			t.Errorf("%s: %s", s.Check.Name, s.Detail.En)
		}
	}
}

// What waits in the queue for consumers that are away is not lost, and no fault of the topic's.
func TestTheQueueWaitsForItsConsumers(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Patterns, Seed: 1, Script: []lab.Action{{At: 2 * sim.Second, Do: "crash consumer"}}})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := verdict(p).En, "no message of the queue was worked on twice; the queue still has 8 for a consumer"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
	if got := cells(card(p, "producer/0").Rows[0], true); strings.Contains(got, "crossed") {
		t.Errorf("the producer's card shows messages as lost: %s", got)
	}
}

// Verdict, fate and measures agree on what is gone.
func TestWhatIsGone(t *testing.T) {
	crash := []lab.Action{{At: 6 * sim.Second, Do: "crash broker/0"}, {At: 7 * sim.Second, Do: "restart broker/0"}}
	for _, c := range []struct {
		settings      string
		script        []lab.Action
		verdict, fate string // of #3
		acked         float64
	}{
		{"refuse 4", crash, "11 of 14 messages were worked on, 3 went to the dead letter queue", "among the dead letters", 14},
		{"refuse 4 store false", crash, "nobody ever finished 3 of 14 messages: #3 #7 #11", "lost: the broker does not have it", 14},
		{"refuse 4 store false", crash[:1], "nobody ever finished 3 of 14 messages: #3 #7 #11", "lost: the broker does not have it", 14},
		{"to topic durable false", leaves, "subscriber/0 never finished 12 of 14 messages: #1 … #12", "worked on by some, and lost for others", 14},
		{"receipts false", nil, "all 14 messages were worked on", "worked on", 0},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Settings: lab.Settings(strings.Fields(c.settings)...), Scripted: true, Script: c.script})
		if err != nil {
			t.Fatal(err)
		}
		if got, fate, acked := verdict(p).En, p.World.Trace(3).Fate.En, p.World.Metrics()[1].Value; got != c.verdict || fate != c.fate || acked != c.acked {
			t.Errorf("%s: %q, #3 %q, %v confirmed; expected %q, %q, %v", c.settings, got, fate, acked, c.verdict, c.fate, c.acked)
		}
	}
}

// What all subscribers refuse has reached them. It is in the dead letter queue once, or not at all.
func TestSubscribersRefuse(t *testing.T) {
	const nowhere = "4 of 14 messages could not be worked on, and are not in the dead letter queue: #2 #5 #8 #11"
	for _, c := range []struct {
		setting, value, verdict string
		discarded               float64
	}{
		{"ack", "auto", nowhere, 0},
		{"durable", "false", nowhere, 0},
		{"persistent", "false", nowhere, 4},
		{"persistent", "true", "10 of 14 messages were worked on, 4 went to the dead letter queue", 0},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Settings: lab.Settings("to", "topic", "refuse", "3", c.setting, c.value), Scripted: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := verdict(p).En; got != c.verdict {
			t.Errorf("%s: %q, expected %q", c.setting, got, c.verdict)
		}
		for _, m := range p.World.Metrics() {
			if m.Name == "discarded" && m.Value != c.discarded {
				t.Errorf("%s: %v are thrown away, expected %v", c.setting, m.Value, c.discarded)
			}
		}
		for _, m := range p.Moments() {
			if strings.Contains(m.Text.En, "not persistent") && c.discarded == 0 {
				t.Errorf("%s: %s", c.setting, m.Text.En)
			}
		}
	}
}

// play opens a lab with settings, "name value ...", and no script but this.
func play(t *testing.T, l *lab.Lab, settings string, script ...lab.Action) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: l, Seed: 1, Settings: lab.Settings(strings.Fields(settings)...), Scripted: true, Script: script})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	return p
}

// The check "room" times the full memory, not the messages: here the last of them waits for seconds.
func TestHowLongTheMemoryIsFull(t *testing.T) {
	for do, want := range map[string]string{
		"crash consumer/1": "the broker's memory was full for 1.08 s at a stretch at most",
		"crash broker/0":   "the broker's memory was full for 430 ms at a stretch at most",
		"crash producer/0": "the broker's memory was full for 830 ms at a stretch at most",
	} {
		p := play(t, &ActiveMQ, "store false memory 8 size 1000 every 50ms work 1s", lab.Action{At: sim.Second, Do: do})
		playTo(p, sim.Forever)
		if room := p.Checks()[3]; room.State != lab.Held || room.Detail.En != want {
			t.Errorf("%s: %q, expected %q", do, room.Detail.En, want)
		}
	}
}

// A broker with a store lets nobody wait for memory. Gauge, verdict and "Why?" name what is full.
func TestWhatIsFull(t *testing.T) {
	for settings, want := range map[string]string{
		"store false":            "memory",
		"store true":             "store",
		"durable false":          "store",
		"to topic":               "store",
		"persistent false":       "temporary space",
		"to topic durable false": "temporary space",
	} {
		settings += " memory 8 size 1000 every 50ms work 2s"
		p := play(t, &ActiveMQ, settings)
		playTo(p, sim.Second)
		if rows := card(p, "broker/0").Rows; rows[len(rows)-1].Label.En != want {
			t.Errorf("%s: the gauge is called %q, expected %q", settings, rows[len(rows)-1].Label.En, want)
		}
		playTo(p, sim.Forever)
		if said := p.Checks()[3].Detail.En; !strings.Contains(said, "the broker's "+want+" was full") {
			t.Errorf("%s: expected a full %s in %q", settings, want, said)
		}
		if said := whyFails(t, "room", settings); !strings.Contains(said, "fill its "+want) {
			t.Errorf("%s: expected a full %s in\n%s", settings, want, said)
		}
	}
}

// On a slow network, queue/patterns fits its heart-beats to it; queue/activemq has them set, and says what is wrong.
func TestASlowNetwork(t *testing.T) {
	const hangsUp = "; the delay is longer than the heart-beats allow, so the broker hangs up on everybody"
	for _, c := range []struct {
		lab            *lab.Lab
		settings, want string
	}{
		{&Patterns, "delay 400ms", "one consumer finished each of the queue's 10 messages, the topic gave every subscriber a copy"},
		{&Patterns, "delay 10s", "one consumer finished each of the queue's 10 messages, the topic gave every subscriber a copy"},
		{&ActiveMQ, "delay 1s", "0 of 14 messages were worked on, 14 got no receipt" + hangsUp},
		{&ActiveMQ, "heartbeat 10ms receipts false", "nobody ever finished 14 of 14 messages: #0 … #13" + hangsUp},
		{&ActiveMQ, "delay 1s heartbeat 0s", "all 14 messages were worked on"},
		{&ActiveMQ, "loss 100%", "no message was sent"},
	} {
		if got := verdict(play(t, c.lab, c.settings)).En; got != c.want {
			t.Errorf("%s %s: %q, expected %q", c.lab.ID, c.settings, got, c.want)
		}
	}
}

// A run lasts until the broker has missed a consumer's slow heart-beats, and until large messages are through.
func TestARunHasTheTimeItNeeds(t *testing.T) {
	for _, settings := range []string{"heartbeat 30s", "heartbeat 1m", "size 100000 memory 100000 messages 200 every 0s work 0s", "size 100000 memory 100000 messages 40 delay 1s heartbeat 5s"} {
		p := play(t, &ActiveMQ, settings, lab.Action{At: 2 * sim.Second, Do: "crash consumer/0"})
		if got := verdict(p).En; p.CutOff() || !strings.HasPrefix(got, "all ") {
			t.Errorf("%s: at %v, %s", settings, p.Now(), got)
		}
	}
}

// Only a bad message cannot be worked on: a consumer that has crashed could have.
func TestAnswersWithoutWork(t *testing.T) {
	crash := lab.Action{At: 2400 * sim.Millisecond, Do: "crash consumer/0"}
	for want, p := range map[string]*lab.Play{
		"#4 was answered, and never finished":                           play(t, &ActiveMQ, "answers alone ack auto", crash),
		"#3 #7 #11 were answered, and could not be worked on after all": play(t, &ActiveMQ, "answers alone refuse 4"),
	} {
		if got := verdict(p).En; got != want {
			t.Errorf("%q, expected %q", got, want)
		}
	}
}

func TestOneMessageIsRefused(t *testing.T) {
	if got, want := verdict(play(t, &ActiveMQ, "mistakes 10", lab.Action{Do: "heal"})).En, "13 of 14 messages were worked on, the broker refused 1"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// These checks hold although messages stay undone, so their claims must not promise that all are done.
func TestClaimsPromiseOnlyWhatIsCounted(t *testing.T) {
	for check, c := range []struct{ fault, claim, detail string }{
		{"crash consumer", "No message of the queue is worked on twice.", "no message of the queue was worked on twice; the queue still has 8 for a consumer"},
		{"cut producer/0", "Every subscriber of the topic gets every message that got a receipt.", "4 of 6 messages were worked on, 2 got no receipt"},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &Patterns, Seed: 1, Script: []lab.Action{{At: 2 * sim.Second, Do: c.fault}}})
		if err != nil {
			t.Fatal(err)
		}
		playTo(p, sim.Forever)
		if s := p.Checks()[check]; s.State != lab.Held || s.Check.Claim.En != c.claim || s.Detail.En != c.detail {
			t.Errorf("%s: %v: %q, %q", c.fault, s.State, s.Check.Claim.En, s.Detail.En)
		}
	}
}
