package labs

import (
	"math"
	"reflect"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Work that is ordered just before the time is up gets done: live, in the link's replay, and after going back.
func TestOrderedWorkGetsItsTime(t *testing.T) {
	for _, c := range []struct {
		lab, settings string
		clicks        int
	}{
		{"queue/activemq", "work 10s messages 2 consumers 1", 8},
		{"queue/patterns", "work 10s messages 2", 8},
		{"queue/rabbitmq", "work 10s messages 2 consumers 1", 8},
		{"queue/ptp", "work 10s records 2", 20},
		{"city/shop", "think 60s orders 1", 4},
		{"rpc/frameworks", "think 60s calls 1", 4},
		{"rpc/thrift", "think 60s calls 1", 6},
		{"rpc/dubbo", "", 1}, {"rpc/grpc", "", 1},
		{"gossip/trees", "", 1}, {"gossip/multicast", "", 1},
		{"gossip/anti-entropy", "n 12", 1}, {"gossip/exchange", "", 1}, {"gossip/backup", "", 1},
	} {
		t.Run(c.lab, func(t *testing.T) {
			run := lab.Run{Lab: Find(c.lab), Seed: 1, Settings: lab.Settings(strings.Fields(c.settings)...)}
			p := play(t, run)
			limit, do := p.World.End, clicked(run.Lab.Orders[0], p.World.Net)
			run.Script = []lab.Action{{At: limit - 1, Do: "heal"}} // keeps the run going
			p, _, _ = lab.Open(run)
			p.Advance(limit-2, math.MaxInt)
			for range c.clicks {
				if err := p.Insert(do); err != nil {
					t.Fatal(err)
				}
			}
			outcome := func(p *lab.Play) []any {
				p.Advance(sim.Forever, math.MaxInt)
				at, values := p.Samples()
				return []any{p.Now(), p.End(), p.World.Net.Journal.Digest(), at, values}
			}
			live := outcome(p)
			if p.Now() <= limit || p.CutOff() {
				t.Fatalf("the run ends at %v of at most %v", p.Now(), p.End())
			}
			run.Script, _ = p.Script()
			if !reflect.DeepEqual(outcome(play(t, run)), live) {
				t.Error("the replay differs")
			}
			if p.SeekFrom(0) != nil || !reflect.DeepEqual(outcome(p), live) {
				t.Error("the run differs after going back")
			}
			if p.SeekFrom(0) != nil || p.Act("heal") != nil || p.End() != limit {
				t.Errorf("a fork without the orders has until %v, expected %v", p.End(), limit)
			}
			run.Script = []lab.Action{{At: limit + 1, Do: do}}
			if p, _, _ = lab.Open(run); p.End() != limit {
				t.Errorf("an order that never happens moves the limit from %v to %v", limit, p.End())
			}
		})
	}
}

// Members take long to agree on each crash, so a few of them outlast the lab's first limit.
func TestOneCrashAfterAnother(t *testing.T) {
	p := play(t, lab.Run{Lab: Find("gossip/membership"), Seed: 1})
	for _, member := range strings.Fields("1 2 3 4 5 6 8 9") {
		if err := p.Act("crash member/" + member); err != nil {
			t.Fatal(err)
		}
		if p.Advance(sim.Forever, math.MaxInt); p.CutOff() {
			t.Fatalf("the run is cut off at %v, after the crash of member/%s", p.Now(), member)
		}
	}
}

func TestALateFaultGetsItsTime(t *testing.T) {
	for id, node := range map[string]string{"gossip/trees": "node/3", "queue/patterns": "broker/0", "queue/activemq": "broker/0",
		"queue/rabbitmq": "broker/0", "queue/rabbitmq-mirrors": "broker/1"} {
		run := lab.Run{Lab: Find(id), Seed: 1}
		limit := play(t, run).End()
		run.Script = []lab.Action{{At: limit - sim.Second, Do: "crash " + node}, {At: limit - 1, Do: "restart " + node}}
		if p := play(t, run); p.Now() <= limit || p.CutOff() {
			t.Errorf("%s ends at %v of at most %v", id, p.Now(), p.End())
		}
	}
}
