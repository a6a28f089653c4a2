package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Who lengthens the delay to watch the packets still sees each record written and read.
func TestSlowLinks(t *testing.T) {
	for _, run := range []lab.Run{
		{Lab: &Replicas, Settings: lab.Settings("delay", "300ms", "faults", "none")},
		{Lab: &Replicas, Settings: lab.Settings("delay", "1s", "faults", "none")},
		{Lab: &Kafka, Settings: lab.Settings("delay", "500ms")},
		{Lab: &Kafka, Settings: lab.Settings("delay", "1s", "brokers", "1")},
	} {
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		count := map[string]float64{}
		for _, m := range p.World.Metrics() {
			count[m.Name] = m.Value
		}
		if count["sent"] == 0 || count["acked"] != count["sent"] || count["read"] < count["sent"] {
			t.Errorf("%s %v: of %v records %v are acknowledged, and %v read", run.Lab.ID, run.Settings, count["sent"], count["acked"], count["read"])
		}
	}
}
