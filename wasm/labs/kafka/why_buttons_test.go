package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// pressed is a preset's run to its end, with more actions than its own.
func pressed(t *testing.T, l *lab.Lab, preset string, more ...lab.Action) *lab.Past {
	t.Helper()
	i := slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return p.ID == preset })
	script := slices.Concat(l.Presets[i].Script, more)
	slices.SortStableFunc(script, func(a, b lab.Action) int { return int(a.At - b.At) })
	return midst(t, l, preset, 300_000, script...)
}

func checkNamed(past *lab.Past, name string) (int, lab.Check) {
	i := slices.IndexFunc(past.World().Checks, func(c lab.Check) bool { return c.Name == name })
	return i, past.World().Checks[i]
}

func TestWhyNobodyLeadsNamesWhatIsInTheWay(t *testing.T) {
	for _, c := range []struct {
		preset        string
		ms            sim.Time
		do, want, not string
	}{
		{"power", 10500, "crash broker/2", "only broker/2 may lead it", "held up"},
		{"clean", 19000, "cut broker/0", "broker/0 and all others is cut", "held up"},
		{"clean", 200, "cut broker/0", "broker/0 and all others is cut", "crashes"},
		{"restart", 2478, "cut broker/0", "broker/0 and all others is cut", "coming up"},
	} {
		past := pressed(t, &Replicas, c.preset, lab.Action{At: c.ms * sim.Millisecond, Do: c.do})
		led, _ := checkNamed(past, "led")
		wantCause(t, past.WhyCheck(led), c.want, c.not)
	}
}

func TestNoFaultHindersConsumersThatHaveNotCome(t *testing.T) {
	past := pressed(t, &Kafka, "expired", lab.Action{At: 6 * sim.Second, Do: "cut broker/2"})
	wantCause(t, past.WhyMessage(0), "come after", "is cut")
}

// It goes on with what it had fetched before its pause, and the coordinator refuses its commits.
func TestWhyAResumedConsumerHasNoCommit(t *testing.T) {
	past := pressed(t, &Groups, "cooperative", lab.Action{At: 3904 * sim.Millisecond, Do: "pause consumer/0"}, lab.Action{At: 8367 * sim.Millisecond, Do: "resume consumer/0"})
	wantCause(t, past.WhyMessage(2), "consumer/0 is paused", "crashes")
}

// Its leader runs and has it, but without a controller nobody takes the followers out of the in-sync set.
func TestWhyAWrittenRecordIsGivenUp(t *testing.T) {
	past := midst(t, &Replicas, "", 300_000, lab.Action{At: 6 * sim.Second, Do: "crash broker/0-1"})
	wantCause(t, past.WhyMessage(9), "broker/1 crashes", "a timer runs out")
}

// ofTwoGroups is a run of queue/kafka with two groups, to its end.
func ofTwoGroups(t *testing.T, script []lab.Action, settings ...string) *lab.Past {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Kafka, Seed: 1, Settings: lab.Settings(append(settings, "groups", "2")...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) == sim.Budget {
	}
	past := p.Recall(sim.Forever)
	for !past.Advance(1 << 20) {
	}
	return past
}

// The other group has read it in time.
func TestWhyADeletedRecordNamesItsGroup(t *testing.T) {
	past := ofTwoGroups(t, []lab.Action{{At: 6 * sim.Second, Do: "crash consumer/1"}, {At: 20 * sim.Second, Do: "restart consumer/1"}}, "retention", "4s", "segment", "500")
	wantCause(t, past.WhyMessage(0), "no consumer of the group readers-1 has come so far", "no consumer has")
}

// The consumers keep up: the record is past its retention when it reaches the log.
func TestWhyARecordThatCameLateIsDeletedUnread(t *testing.T) {
	for _, c := range []struct{ fault, mend, want string }{
		{"pause broker/0", "resume broker/0", "broker/0 is paused"},
		{"cut producer", "heal", "the link between producer and all others is cut"},
	} {
		past := ofTwoGroups(t, []lab.Action{{At: 7 * sim.Second, Do: c.fault}, {At: 14 * sim.Second, Do: c.mend}}, "retention", "4s", "segment", "500")
		check, _ := checkNamed(past, "read-in-time")
		wantCause(t, past.WhyCheck(check), c.want, "“Work”")
	}
}

// The other group has read the two in their order, and sooner.
func TestWhyAKeysOrderIsLostInOneGroup(t *testing.T) {
	past := ofTwoGroups(t, []lab.Action{{At: 7 * sim.Second, Do: "crash consumer/0"}}, "consumers", "3", "partitioner", "round-robin", "every", "1s", "records", "15")
	check, _ := checkNamed(past, "key-order")
	for _, want := range []string{"before anybody in its group is done with #3", "“Partitioner”"} {
		wantCause(t, past.WhyCheck(check), want, "#3 is the next record")
	}
}

// Its offset is committed before the work, which goes on after the pause.
func TestAResumedConsumerStillWorksOnItsRecord(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	pause := at(3500, "pause consumer/0")
	wantCause(t, midst(t, &PTP, "too-early", 3800, pause, at(3700, "resume consumer/0")).WhyMessage(0), "consumer/0 begins to work", "does not finish")
	wantCause(t, midst(t, &PTP, "too-early", 3800, pause).WhyMessage(0), "does not finish", "begins to work")
	wantCause(t, midst(t, &PTP, "too-early", 8000, pause, at(5000, "crash consumer/0"), at(5500, "restart consumer/0")).WhyMessage(0), "does not finish", "begins to work")
}

// consumer/0 has begun with #4, and #6 is its next.
func TestWhySaysWhoIsAtWork(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	cut := midst(t, &PTP, "", 5000, at(4700, "cut consumer/0 broker"))
	wantCause(t, cut.WhyMessage(4), "consumer/0 begins to work", "gets nothing")
	wantCause(t, midst(t, &PTP, "", 5000, at(4700, "crash broker/0")).WhyMessage(4), "consumer/0 begins to work", "no leader")
	restarted := midst(t, &PTP, "", 5000, at(4700, "crash consumer/0"), at(4800, "restart consumer/0"))
	wantCause(t, restarted.WhyMessage(4), "consumer/0 crashes", "begins to work")
	wantCause(t, restarted.WhyMessage(6), "consumer/0 crashes", "still at work")
}

// A consumer works on what it has fetched, whatever becomes of the log or of the link to it.
func TestWhyKnowsWhatAConsumerHasFetched(t *testing.T) {
	short, cut := Kafka, []lab.Action{{At: 4700 * sim.Millisecond, Do: "cut consumer/0 broker"}}
	short.Presets = []lab.Preset{{ID: "short", Settings: lab.Settings("retention", "2s", "work", "2s")}}
	wantCause(t, midst(t, &short, "short", 11137).WhyMessage(8), "consumer/0 has fetched #8", "no consumer has come so far")
	past := midst(t, &PTP, "", 5000, cut...)
	wantCause(t, past.WhyMessage(6), "consumer/0 has fetched #6, and is still at work on #4", "gets nothing")
	wantCause(t, midst(t, &PTP, "", 5500, cut...).WhyMessage(12), "gets nothing", "has fetched") // written after the cut
}

// consumer/0 has finished its record, and the coordinator has not answered its leaving yet.
func TestALeavingConsumerWaitsForNoMoreRecords(t *testing.T) {
	past := midst(t, &PTP, "", 5500, lab.Action{At: 5 * sim.Second, Do: "send consumer/0 close"})
	wantCause(t, past.WhyNode(nodeNamed(past, "consumer/0")), "consumer/0 leaves", "waits for more")
}

// An expelled member finishes a record that the log had dropped when its successor came there.
func TestWhyASuccessorPassesARemovedRecord(t *testing.T) {
	for want, settings := range map[string][]string{"compaction": {"cleanup", "compact"}, "deletes #": {"retention", "2s"}} {
		past := played(t, &Kafka, "6s pause consumer/0; 30s resume consumer/0", append(settings, "segment", "200", "work", "1s", "keys", "4", "partitions", "1", "producers", "1")...).Recall(sim.Forever)
		for !past.Advance(1 << 20) {
		}
		check, _ := checkNamed(past, "in-order")
		wantCause(t, past.WhyCheck(check), want, "was committed")
	}
}
