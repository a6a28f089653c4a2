package activemq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// With ack=auto the queue is empty before the answers have arrived.
func TestARunWaitsForAnswers(t *testing.T) {
	for _, answers := range []string{"alone", "transaction"} {
		for fault, want := range map[string]string{
			"slow consumer/0 3s": "1 message was answered, once",
			"cut consumer/0":     "#0 was worked on, and the broker has no answer",
		} {
			p, faults, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1,
				Settings: lab.Settings("messages", "1", "ack", "auto", "heartbeat", "3s", "answers", answers),
				Script:   []lab.Action{{At: 500 * sim.Millisecond, Do: fault}}})
			if err != nil || len(faults) > 0 {
				t.Fatal(err, faults)
			}
			if got := verdict(p).En; got != want || p.CutOff() {
				t.Errorf("%s, %s: %q at %v, expected %q before the time limit", answers, fault, got, p.Now(), want)
			}
		}
	}
}

func TestMessageOutlastsItsSender(t *testing.T) {
	for _, c := range []struct{ settings, slow, crash, want string }{
		{"heartbeat 10s", "broker to consumer", "broker", "all 3 messages were worked on"},
		{"heartbeat 0s receipts false size 3000", "producer", "producer", "all 3 messages were worked on"},
		{"heartbeat 0s answers transaction", "consumer to broker", "consumer", "3 messages were answered, each once"},
	} {
		p := play(t, &ActiveMQ, "ack auto prefetch 10 messages 3 work 10ms "+c.settings,
			lab.Action{At: 400 * sim.Millisecond, Do: "slow " + c.slow + " 9s"}, lab.Action{At: 1500 * sim.Millisecond, Do: "crash " + c.crash})
		if got := verdict(p).En; got != c.want || p.CutOff() {
			t.Errorf("%s: %q at %v, expected %q", c.settings, got, p.Now(), c.want)
		}
	}
}

func TestARunWaitsForSlowThreads(t *testing.T) {
	p := play(t, &ActiveMQ, "workers 2 work 60s", lab.Action{At: 2 * sim.Second, Do: "crash consumer/0"})
	if got, want := verdict(p).En, "all 14 messages were worked on"; got != want || p.CutOff() {
		t.Errorf("%q at %v, expected %q", got, p.Now(), want)
	}
}
