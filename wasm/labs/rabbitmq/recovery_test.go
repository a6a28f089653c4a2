package rabbitmq

import (
	"strings"
	"testing"
	"time"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// opened is a run whose script is written "2s cut broker/1; 5s heal".
func opened(t *testing.T, l *lab.Lab, settings, script string) *lab.Play {
	t.Helper()
	run := lab.Run{Lab: l, Seed: 1, Scripted: true, Settings: lab.Settings(strings.Fields(strings.ReplaceAll(settings, "=", " "))...)}
	for line := range strings.SplitSeq(script, "; ") {
		when, do, _ := strings.Cut(line, " ")
		at, err := time.ParseDuration(when)
		if err != nil {
			t.Fatal(err)
		}
		run.Script = append(run.Script, lab.Action{At: sim.Time(at.Microseconds()), Do: do})
	}
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// When all faults are undone, every message is worked on, and then the run ends.
func TestTheClusterRecovers(t *testing.T) {
	for _, c := range []struct{ name, settings, script string }{
		{"autoheal, the larger side loses", "queue=single partitions=autoheal", "560ms cut broker/1; 3560ms heal"},
		{"a quorum queue serves both sides", "queue=quorum", "2290ms cut broker/1; 4490ms heal"},
		{"what a lost node's consumer had goes to others", "queue=quorum tick=6s", "6040ms cut broker/2; 13040ms heal"},
		{"brokers are still beginning anew", "queue=single partitions=pause-minority brokers=2", "5910ms pause broker/1; 8110ms resume broker/1"},
		{"they have yet to elect a leader", "queue=quorum partitions=autoheal", "5170ms send broker/1 stop; 5370ms pause broker/2; 5670ms crash broker/1; 6670ms restart broker/1; 7570ms resume broker/2"},
		{"a link to a node's former life ends", "partitions=pause-minority", "1090ms send broker/1 stop; 1590ms crash broker/1; 1890ms restart broker/1"},
		{"a link ends that never stood", "partitions=pause-minority", "1980ms cut broker/0; 5670ms cut broker/1; 5970ms heal broker/1; 8980ms heal broker/0"},
		{"a link comes that its dialler has given up", "brokers=5 from=0s", "5590ms crash broker/2; 5890ms crash broker/3; 6890ms restart broker/3; 7790ms restart broker/2"},
		{"a mirror asks to follow, and is gone", "brokers=5", "370ms send broker/4 stop; 870ms crash broker/4; 1170ms restart broker/4"},
		{"autoheal, one node was left out unawares", "partitions=autoheal from=0s work=800ms", "3180ms send broker/1 stop; 3680ms crash broker/1; 5390ms crash broker/2; 5880ms restart broker/1; 6390ms restart broker/2"},
		{"a node is left out just after its hello", "partitions=autoheal loss=3%", "2860ms crash broker/2; 4760ms pause broker/1; 5860ms restart broker/2; 11760ms resume broker/1"},
		{"a node crashes just after it has joined", "partitions=autoheal brokers=4", "4560ms crash broker/1; 4860ms restart broker/1; 5360ms crash broker/0; 5400ms crash broker/1; 6400ms restart broker/1; 8360ms restart broker/0"},
		{"a new senior node leaves one out", "partitions=pause-minority brokers=5", "2460ms cut broker/1 broker/4; 3940ms crash broker/0; 6140ms restart broker/0; 6660ms crash broker/0; 9460ms heal; 9660ms restart broker/0"},
		{"a node is back as soon as it is gone", "queue=single tick=6s", "3300ms crash broker/2; 3770ms crash broker/1; 4070ms restart broker/1; 6300ms restart broker/2"},
		{"one after the other is shut down and started", "sync=automatic", "1s send broker/0 stop; 2s send broker/0 start; 4s send broker/1 stop; 5s send broker/1 start; 7s send broker/2 stop; 8s send broker/2 start"},
		{"the queue's only node is shut down and started", "queue=single", "2s send broker/0 stop; 4s send broker/0 start"},
		{"a quorum queue's leader is shut down", "queue=quorum", "2s send broker/0 stop"},
		{"and started, and then the next one", "queue=quorum", "2s send broker/0 stop; 3s send broker/0 start; 5s send broker/1 stop"},
		{"it is to start while it is still stopping", "queue=single", "2s send broker/0 stop; 2s send broker/0 start"},
		{"one is shut down before the senior one is missed", "", "2400ms crash broker/0; 3500ms send broker/2 stop; 6s restart broker/0"},
		{"a majority is back, without the one that was shut down", "partitions=pause-minority", "2400ms crash broker/2; 5s send broker/0 stop; 6s restart broker/2"},
		{"the same, before the first is missed", "partitions=pause-minority", "2400ms crash broker/2; 3815ms send broker/0 stop; 6s restart broker/2"},
		{"the run waits until they have met", "partitions=pause-minority queue=quorum", "2400ms crash broker/0; 5327ms send broker/1 stop; 6s restart broker/0"},
		{"its mirror lacks messages, so the queue waits for it", "partitions=pause-minority from=20s", "1s crash broker/1; 4s restart broker/1; 6s crash broker/2; 9s send broker/0 stop; 10s restart broker/2; 15s send broker/0 start"},
		{"all are shut down at once, and only one takes itself for the last", "partitions=pause-minority queue=quorum jitter=20ms", "4700ms send broker stop; 15s send broker start"},
		{"two are apart before the first declare", "queue=quorum brokers=2", "211ms cut broker/0; 2995ms heal"},
		{"all are apart before the first declare", "queue=quorum from=15s delay=300ms", "1898ms cut broker/1; 4891ms heal; 5519ms cut broker/2; 8852ms heal; 9466ms cut broker/2; 13060ms heal"},
		{"an election takes long", "queue=quorum partitions=pause-minority brokers=2 prefetch=0", "5800ms send broker/0 stop; 6300ms crash broker/0; 9300ms restart broker/0"},
	} {
		p := opened(t, &Mirrors, c.settings, c.script)
		playTo(p, sim.Forever)
		if kept := p.Checks()[0].Detail.En; p.Now() >= p.World.End || kept != "16 of 16 messages were worked on" {
			t.Errorf("%s: at %v of at most %v, %s", c.name, p.Now(), p.World.End, kept)
		}
	}
}

// A quorum queue's leader that is left alone confirms and delivers nothing, until another is back.
func TestAMinorityDoesNotServe(t *testing.T) {
	for script, want := range map[string]string{
		"1s send broker/1 stop; 1.5s send broker/2 stop":                         "0 of 16 messages were worked on, 4 lie in a queue, 12 have not arrived",
		"1s crash broker/1; 1.5s crash broker/2":                                 "0 of 16 messages were worked on, 4 lie in a queue, 12 have not arrived",
		"1s send broker/1 stop; 1.5s send broker/2 stop; 8s send broker/2 start": "16 of 16 messages were worked on",
		"4s crash broker/1; 4s crash broker/2; 20s restart broker/1":             "16 of 16 messages were worked on",
	} {
		p := opened(t, &Mirrors, "queue=quorum", script)
		playTo(p, sim.Forever)
		if kept := p.Checks()[0].Detail.En; kept != want {
			t.Errorf("%s: %s", script, kept)
		}
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		for _, number := range []int{0, 6} { // one is in the queue, and one is not yet
			if why := past.WhyMessage(number).Clauses()[0].Text.En; strings.Contains(why, "without a majority") != strings.HasPrefix(want, "0 of") {
				t.Errorf("%s: #%d, because %s", script, number, why)
			}
		}
	}
}

// facts are what Inspect says of a node at an instant.
func facts(p *lab.Play, at sim.Time, name string) (text string) {
	playTo(p, at)
	node, _ := p.World.Net.Named(name)
	for _, f := range p.World.Inspect(node) {
		text += f.Label.En + ": " + f.Value.En + "; "
	}
	return text
}

func TestInspectCountsWhatWasOrdered(t *testing.T) {
	p := opened(t, &Exchanges, "", "8s send producer/0 publish orders drink.hot")
	if got := facts(p, sim.Forever, "producer/0"); !strings.Contains(got, "messages published: 13;") {
		t.Errorf("%s, expected 13 published", got)
	}
}

func TestInspectCountsAMirrorsCopies(t *testing.T) {
	p := opened(t, &Mirrors, "", "9s heal")
	if got, want := facts(p, 4*sim.Second, "broker/1"), "orders: led by broker/0; copies here: 16; "; got != want {
		t.Errorf("%s, expected %s", got, want)
	}
}

// A follower shows a message that is back in its queue as its leader does.
func TestFollowersShowWhatIsBack(t *testing.T) {
	p := opened(t, &Mirrors, "queue=quorum consumers=1", "4800ms crash consumer/0")
	playTo(p, sim.Forever)
	node, _ := p.World.Net.Named("broker/2")
	if cell := p.World.Card(node).Rows[0].Cells[0]; cell.Look != signAgain.Cell.Look {
		t.Errorf("%s looks like %v, expected %v", cell.Text.En, cell.Look, signAgain.Cell.Look)
	}
}

// Who has made a queue, or led it before its crash, is no leader until it is elected.
func TestALeaderIsElected(t *testing.T) {
	p := opened(t, &Mirrors, "queue=quorum brokers=2", "1s crash broker/0; 1100ms crash broker/1; 2s restart broker/0; 2s restart broker/1")
	node, _ := p.World.Net.Named("broker/0")
	for _, c := range []struct {
		at   sim.Time
		want string
	}{{400 * sim.Millisecond, "follower"}, {2100 * sim.Millisecond, "on disk, not shown"}} {
		playTo(p, c.at)
		if label := p.World.Card(node).Rows[0].Label.En; label != c.want {
			t.Errorf("at %v, before the election, broker/0 is shown as %q, expected %q", c.at, label, c.want)
		}
	}
}

// A broker that is stopping may find that it would have to begin anew. It stays down all the same.
func TestWhoStopsStaysDown(t *testing.T) {
	for _, c := range []struct{ settings, script, want string }{
		{"partitions=pause-minority", "4s send broker stop", "0 of 16 messages were worked on, 16 lie in a queue"},
		{"partitions=pause-minority from=10s", "3800ms cut broker/0; 4s send broker/0 stop; 4200ms send broker/1 stop; 8s heal", "0 of 16 messages were worked on, 16 lie in a queue"},
	} {
		if got := verdictOn(t, &Mirrors, c.settings, c.script); got != c.want {
			t.Errorf("%s: %q, expected %q", c.script, got, c.want)
		}
	}
}
