package labs

import (
	"regexp"
	"testing"

	"grapevine/wasm/sim"
)

func TestAShareOfNothingIsNotMeasured(t *testing.T) {
	wantTold(t, [][2]string{
		{"gossip/backup\n1s crash gossiper", "residue=NaN"},
		{"gossip/rumor\n1s crash gossiper", "residue=NaN"},
		{"gossip/exchange\n1s crash gossiper", "residue=NaN"},
		{"gossip/multicast\n0s crash member", "residue=NaN"},
		{"gossip/trees\n0s crash node", "reached=NaN"},
		{"rpc/registry\n0s crash server", "busiest=NaN"},
		{"rpc/io model=loop\n0s crash loop", "overhead_loop=NaN"},
		{"gossip/spread", "residue=0"},
	})
}

func TestVerdictsGroupDigits(t *testing.T) {
	grouped, bare := regexp.MustCompile(`\d,\d{3}`), regexp.MustCompile(`(^|[^#/\d])\d{4}|[#/]\d+,\d|%!`)
	for _, text := range []string{"gossip/faults n=2000", "gossip/rumor n=2000", "queue/kafka-disk", "queue/zeromq messages=1000 every=1ms work=0s",
		"queue/activemq messages=1000 every=1ms work=0s", "queue/rabbitmq messages=1000 every=1ms work=0s", "queue/ptp records=1000 every=1ms work=0s"} {
		p := openText(t, text, text)
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		told := ""
		for _, s := range p.Checks() {
			told += s.Detail.En + "\n" + s.Detail.Zh + "\n"
		}
		if bare.MatchString(told) || !grouped.MatchString(told) {
			t.Errorf("%s: %s", text, told)
		}
	}
}

// Five records are under way at a time, so a round trip of 10 s allows about half a record a second.
func TestSmallRatesKeepTheirFractions(t *testing.T) {
	wantTold(t, [][2]string{
		{"queue/kafka-disk delay=5s", "ten-times failed: records a second: the log takes 0.489, the table 0.499"},
		{"queue/kafka-disk delay=5s", "log_rate=0.489"},
	})
}
