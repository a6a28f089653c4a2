package kafka

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestTheFateOfARecordReadAtTwoOffsets(t *testing.T) {
	if fate := midst(t, &Idempotence, "duplicates", 9000).World().Trace(12).Fate.En; fate != "written more than once, and worked on more than once" {
		t.Error(fate)
	}
}

// Eleven records wait for this consumer, whose first fetch is not answered yet.
func TestALagThatIsNotKnownIsNotZero(t *testing.T) {
	past := midst(t, &PTP, "away", 12875)
	rows := past.World().Card(nodeNamed(past, "consumer/0")).Rows
	lag := rows[slices.IndexFunc(rows, func(r lab.Row) bool { return r.Label.En == "lag" })]
	if got := lag.Cells[0].Text.En; got != "–" {
		t.Errorf("the lag is %s", got)
	}
}

func TestWritesThatWaitForTheDiskAreNotWrittenYet(t *testing.T) {
	past := midst(t, &Disk, "batches", 600)
	table, waiting := nodeNamed(past, "table/0"), 0
	past.World().Net.Journal.Walk(func(e *sim.Event) bool {
		if work := sim.ParseDiskWork(e); e.Kind == sim.KindDevice && e.Node == table && work.Write && work.From > past.Now() {
			waiting += int(work.Bytes)
		}
		return true
	})
	facts := past.World().Inspect(table)
	i := slices.IndexFunc(facts, func(f lab.Fact) bool { return f.Label.En == "disk: not written yet" })
	if got := facts[i].Value.En; waiting == 0 || got != fmt.Sprint(waiting, " bytes") {
		t.Errorf("%s, and %d wait", got, waiting)
	}
}

// The table's disk has 0.7 s of work in its queue when the race ends, or when a crash drops it.
func TestADiskIsNotBusyForLongerThanItRuns(t *testing.T) {
	for _, c := range []struct {
		script []lab.Action
		want   string
	}{{nil, "600ms"}, {[]lab.Action{{At: 300 * sim.Millisecond, Do: "crash table"}, {At: 590 * sim.Millisecond, Do: "restart table"}}, "300ms"}} {
		past := midst(t, &Disk, "batches", 600, c.script...)
		facts := past.World().Inspect(nodeNamed(past, "table/0"))
		i := slices.IndexFunc(facts, func(f lab.Fact) bool { return f.Label.En == "disk: busy for" })
		if got := facts[i].Value.En; got != c.want {
			t.Errorf("%v: busy for %s of %v, expected %s", c.script, got, past.Now(), c.want)
		}
	}
}

// The curve of confirmations counts all 30.
func TestAFigureSaysThatItLeavesAbortedRecordsOut(t *testing.T) {
	figures := midst(t, &Idempotence, "committed", 300_000).World().Metrics()
	acked := figures[slices.IndexFunc(figures, func(m lab.Metric) bool { return m.Name == "acked" })]
	if acked.Value != 18 || acked.Label.En != "confirmed, and not taken back" {
		t.Errorf("%s: %v", acked.Label.En, acked.Value)
	}
}

// A producer crashes while it commits. The coordinator decides what becomes of its acknowledged records.
func TestACrashInACommitUndoesNoAcknowledgement(t *testing.T) {
	for script, want := range map[string]float64{
		"2.5s crash producer; 3s restart producer":                              10,
		"2.35s cut producer; 2.5s crash producer; 3s heal; 3s restart producer": 5,
	} {
		p := played(t, &Idempotence, script, "txn", "5", "records", "10")
		got := [...]float64{float64(p.World.Curves[1].Measure()), measure(p, "acked").Value, measure(p, "read").Value, measure(p, "failed").Value}
		if want := [...]float64{10, want, want, 0}; got != want {
			t.Errorf("%s: curve, acked, read and failed are %v, expected %v", script, got, want)
		}
	}
}

func TestAcknowledgementsOfAbortedRecordsTakeTimeToo(t *testing.T) {
	p := played(t, &Idempotence, "", "txn", "4", "records", "4", "aborts", "100%")
	committed := played(t, &Idempotence, "", "txn", "4", "records", "4")
	for _, name := range []string{"t_ack", "t_worst"} {
		if got, want := measure(p, name).Value, measure(committed, name).Value; got != want {
			t.Errorf("%s is %v, expected %v", name, got, want)
		}
	}
}

// What is on the disks of dead brokers is not lost. The rest is, whether they come back or not.
func TestUnacknowledgedRecordsAreLostAtTheTimeLimitToo(t *testing.T) {
	lost := func(script string) float64 {
		return measure(played(t, &Replicas, script, "acks", "0", "replicas", "1", "min-insync", "1"), "lost").Value
	}
	if got, want := lost("5s crash broker"), lost("5s crash broker; 25s restart broker"); got != want || want == 0 {
		t.Errorf("%v are lost, and %v after a restart", got, want)
	}
}

// The transaction takes longer than the coordinator allows.
func TestAFencedProducerCommitsNoMore(t *testing.T) {
	w := played(t, &Idempotence, "", "txn", "3", "records", "3", "every", "30s").World
	for node := range sim.NodeID(w.Net.Nodes()) {
		for _, row := range w.Card(node).Rows {
			if row.Label.En == "transaction" && row.Cells[0].Text.En != "has stopped" {
				t.Errorf("its card says %q", row.Cells[0].Text.En)
			}
		}
	}
}

// A record is in the log before the slow disk lets the high watermark pass it.
func TestTheGroupsCardShowsTheLogEnd(t *testing.T) {
	p := played(t, &Groups, "2s slow disk broker 100x", "partitions", "1", "records", "9")
	if err := p.SeekFrom(0); err != nil {
		t.Fatal(err)
	}
	const broker = 1
	for at := 2 * sim.Second; at < 4*sim.Second; at += sim.Second / 10 {
		p.Advance(at, 1<<20)
		for _, row := range p.World.Card(broker).Rows {
			if row.Label.En != "committed, log end" {
				continue
			}
			_, end, _ := strings.Cut(row.Cells[1].Text.En, ", ")
			for _, fact := range p.World.Inspect(broker) {
				if said := fact.Value.En; strings.Contains(said, "log end") && !strings.Contains(fact.Label.En, "__") && !strings.Contains(said, "log end "+end+";") {
					t.Fatalf("at %v the card has %s, Inspect has %s: %s", at, end, fact.Label.En, said)
				}
			}
		}
	}
}

func TestACrashEmptiesTheSegmentThatWasOnlyInMemory(t *testing.T) {
	past := midst(t, &Disk, "power", 510)
	segments := past.World().Remains(nodeNamed(past, "broker/0")).Rows[1]
	if got := segments.Cells[len(segments.Cells)-1].Value; got != 0 {
		t.Errorf("the segment is drawn with %d bytes", got)
	}
}

func TestACrashLeavesTheSegmentThatWasOnTheDisk(t *testing.T) {
	past := midst(t, &Kafka, "", 3700, lab.Action{At: 3600 * sim.Millisecond, Do: "crash broker/0"})
	segments := past.World().Remains(nodeNamed(past, "broker/0")).Rows[1]
	if segments.Label != segmentsLabel || segments.Cells[len(segments.Cells)-1].Value == 0 {
		t.Errorf("expected a segment with bytes, got %+v", segments)
	}
}
