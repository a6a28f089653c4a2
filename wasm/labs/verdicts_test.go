package labs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestVerdictsNameWhatFailed: where a lab tells the stories of its messages, a verdict
// names a message, or a node, so that a visitor can go and see what happened.
func TestVerdictsNameWhatFailed(t *testing.T) {
	name := regexp.MustCompile(`#\d|[a-z]/\d`)
	about := []string{ // the whole run, and nothing in it
		"gossip/membership one-list", "gossip/backup newer-lives", "rpc/registry users-stay", "own/broadcast budget",
		"queue/kafka-disk ten-times", "queue/kafka-disk on-disk", "queue/activemq room", "queue/rabbitmq-mirrors serves",
	}
	verdicts := 0
	for _, l := range All {
		for _, preset := range l.Presets {
			if preset.Fails == "" {
				continue
			}
			run := runOf(l, preset)
			run.Seed = 1
			end := endOf(t, run)
			for _, s := range end.checks {
				if s.State != lab.Failed || !end.traced || slices.Contains(about, l.ID+" "+s.Check.Name) {
					continue
				}
				verdicts++
				if !name.MatchString(s.Detail.En) || !name.MatchString(s.Detail.Zh) || strings.Contains(s.Detail.En+s.Detail.Zh, "%!") {
					t.Errorf("%s, %s: %s says %q, %q", l.ID, preset.ID, s.Check.Name, s.Detail.En, s.Detail.Zh)
				}
			}
		}
	}
	if verdicts < 50 {
		t.Errorf("%d verdicts", verdicts)
	}
}

// TestVerdictsCountToTheEnd: a verdict that counts has counted the whole run, and not
// only what had happened when the check failed; back at that instant it says that again.
func TestVerdictsCountToTheEnd(t *testing.T) {
	l := Find("rpc/call-id")
	preset := l.Presets[slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return p.ID == "wrong-function" })]
	p := play(t, lab.Run{Lab: l, Seed: 1, Settings: preset.Settings})
	found := func() string { return p.Checks()[0].Detail.En }
	if got, want := found(), "times the wrong function ran: 15 (#1 #2 #4 …)"; got != want {
		t.Errorf("at the end: %q, want %q", got, want)
	}
	const early = 100 * sim.Millisecond
	if err := p.SeekFrom(early); err != nil {
		t.Fatal(err)
	}
	for p.Now() < early && p.Advance(early, 1<<20) == sim.Budget {
	}
	if got, want := found(), "times the wrong function ran: 1 (#1)"; got != want {
		t.Errorf("at %v: %q, want %q", early, got, want)
	}
}

// The figures of two presets answer what their names ask.
func TestFiguresOfComparisons(t *testing.T) {
	const race = "queue/rabbitmq exchange=default transactions=first producers=2 every=0s work=50ms\n0s heal"
	wantTold(t, [][2]string{
		{race, "by_commits=965578"},
		{race, "by_confirms=80926"},
		{strings.Replace(race, "work=", "confirms=false work=", 1), "by_confirms=NaN"},
		{race + "\n900ms crash producer/0", "by_commits=NaN"},
		{race + "\n700ms crash producer/0\n1s restart producer/0", "by_commits=NaN"},
		{race + "\n3s crash producer/0", "by_commits=965578"},
		{"queue/rabbitmq exchange=default transactions=first producers=3 every=0s work=50ms\n500ms crash producer/2\n2s restart producer/2", "by_confirms=NaN"},
		{"queue/rabbitmq exchange=default transactions=first producers=3 every=0s work=50ms\n0s crash producer/2", "by_confirms=NaN"},
		{"queue/kafka-groups partitions=3 consumers=5 join=2s", "idle=2"},
		{"queue/kafka-groups partitions=3 consumers=3 join=2s", "idle=0"},
	})
}

// Kafka's figure of lost records does not depend on when, or whether, a caption or a card asks for it.
func TestLostRecordsAreCountedUnwatched(t *testing.T) {
	const run = "queue/kafka-replicas acks=1 every=100ms records=80 partitions=1\n"
	const deposed = run + "5s cut broker/0 to broker/1-2"
	const ackedLate = run + "5s cut broker/0 to broker/1-2\n5s slow broker/0 to producer 300ms\n5.2s pause producer\n6s crash broker/0\n15s resume producer"
	wantTold(t, [][2]string{
		{deposed, "lost=56"},
		{deposed + "\n30s crash broker", "lost=56"},
		{ackedLate, "lost=3"},
	})
}

// A PUB drops its queue for a subscriber with the connection. A PUSH that has connected keeps it.
func TestASenderThatWillExitIsToldApart(t *testing.T) {
	const pub = "queue/zeromq pattern=pub-sub hwm=3 every=5ms messages=60 work=60ms size=20000\n"
	const later = "exits failed: programs that can exit only when TCP gives up on a silent peer, and their sockets drop its messages: pub/0"
	wantTold(t, [][2]string{
		{pub + "600ms crash sub", later},
		{pub + "600ms cut sub/0", later},
		{pub + "600ms crash sub\n100s crash sub", "exits held: all have exited"},
		{"queue/zeromq\n0s crash pull/0", "exits failed: programs that cannot exit, as their sockets still have messages: push/0"},
	})
}

func TestOneOfAKindIsSingular(t *testing.T) {
	plural := regexp.MustCompile(`(^| )1 (hop|node|time|member|message|record)s`)
	for _, text := range []string{"gossip/trees n=5", "gossip/trees\n0s cut node/0", "queue/zeromq messages=1", "queue/activemq messages=1",
		"queue/patterns messages=1", "queue/ptp records=1", "queue/pubsub records=1", "queue/kafka records=1 producers=1"} {
		p := openText(t, text, text)
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		var told []string
		for _, m := range p.Moments() {
			told = append(told, m.Text.En)
		}
		for _, s := range p.Checks() {
			told = append(told, s.Detail.En)
		}
		if i := slices.IndexFunc(told, plural.MatchString); i >= 0 {
			t.Errorf("%q: %s", text, told[i])
		}
	}
}

// A log that beats a table without a rate is not "0 times as fast".
func TestNoRatioWithoutTheTablesRate(t *testing.T) {
	wantTold(t, [][2]string{
		{"queue/kafka-disk\n0s slow disk table 100x", "ratio=NaN"},
		{"queue/kafka-disk\n0s crash broker", "ratio=0"},
	})
}
