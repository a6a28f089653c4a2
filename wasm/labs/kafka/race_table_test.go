package kafka

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func causesOf(past *lab.Past, number int) (all string) {
	for _, c := range past.WhyMessage(number).Clauses() {
		all += c.Text.En + "; "
	}
	return all
}

// The verdict counts 207 lost records of the log, and 17 of the table.
func TestTheTablesLostRecordsSaySo(t *testing.T) {
	past := midst(t, &Disk, "power", 1000)
	w, inLog, inTable := past.World(), 0, 0
	for number := 0; w.Trace(number).Fate.En != ""; number++ {
		switch trace := w.Trace(number); {
		case strings.HasPrefix(trace.Fate.En, "lost") && strings.Contains(trace.Fate.En, "the table"):
			inTable++
			if why := causesOf(past, number); !strings.Contains(why, "table/0 crashes") || !strings.Contains(why, "Sync to disk") {
				t.Errorf("#%d is lost because %s", number, why)
			}
			if crash := past.Last(nil, lab.OfKind(nodeNamed(past, "table/0"), sim.KindCrash)); trace.Has == nil || !trace.Has(crash) {
				t.Errorf("the story of #%d lacks the crash", number)
			}
		case strings.HasPrefix(trace.Fate.En, "lost"):
			inLog++
		}
	}
	if inLog != 207 || inTable != 17 {
		t.Errorf("lost: %d of the log, %d of the table", inLog, inTable)
	}
}

func TestARecordForTheTableWaitsForNoLeader(t *testing.T) {
	for _, c := range []struct {
		script []lab.Action
		cause  string
	}{{nil, ""}, {[]lab.Action{{At: 300 * sim.Millisecond, Do: "cut table/0"}}, "cut"}} {
		past := midst(t, &Disk, "batches", 550, c.script...)
		number, _, _ := unpack(past.Last(nil, lab.Noted(nodeNamed(past, "producer/1"), noteSent)).Value)
		why := causesOf(past, number)
		if !strings.HasPrefix(why, fmt.Sprintf("#%d is on its way to the table", number)) || !strings.Contains(why, c.cause) {
			t.Errorf("with %v: %s", c.script, why)
		}
	}
}

// Consumers read the log only, so a row that is written waits for none of them.
func TestARecordInTheTableWaitsForNoConsumer(t *testing.T) {
	past := midst(t, &Disk, "reader", 550)
	number, _, _ := unpack(past.Last(nil, lab.Noted(nodeNamed(past, "producer/1"), noteAcked)).Value)
	if why := causesOf(past, number); !strings.HasPrefix(why, fmt.Sprintf("producer/1 has the acknowledgement of record #%d", number)) {
		t.Errorf("#%d is in the table because %s", number, why)
	}
}
