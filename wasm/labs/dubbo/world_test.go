package dubbo

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// played is the world at the end of a run.
func played(t *testing.T, script []lab.Action, settings ...string) *lab.World {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Dubbo, Seed: 1, Scripted: true, Script: script, Settings: lab.Settings(settings...)})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) == sim.Budget {
	}
	return p.World
}

// A subscription lasts until it is renewed, however short the providers' leases are.
func TestSubscribersAreToldBetweenRenewals(t *testing.T) {
	w := played(t, []lab.Action{{At: 4 * sim.Second, Do: "send provider/1 leave"}}, "refresh", "10s", "calls", "20")
	for _, c := range w.Checks {
		if !c.Holds() {
			t.Errorf("%s fails: %s", c.Name, c.Detail().En)
		}
	}
}

// A failure that is passed over brings no receipt.
func TestFailsafeHasNoReceipts(t *testing.T) {
	for _, c := range played(t, nil, "cluster", "failsafe", "slow", "3", "calls", "2").Curves {
		if c.ID == "placed" && c.Measure() != 0 {
			t.Errorf("orders with a receipt: %d, expected none: all have timed out", c.Measure())
		}
	}
}

// Inspect shows the retries that a consumer makes, wherever they were set.
func TestRetriesAsTheyCount(t *testing.T) {
	for at, want := range map[string]string{"consumer": "failover, retries=0", "provider": "failover, retries=2"} {
		if got := played(t, nil, "calls", "1", "retries", "0", "set-at", at).Inspect(0)[0].Value.En; got != want {
			t.Errorf("0 retries, set at the %s: %q, expected %q", at, got, want)
		}
	}
}

// A link that is slow, and no more than that, takes no provider off the list.
func TestLeasesOutlastSlowLinks(t *testing.T) {
	for _, delay := range []string{"499ms", "600ms", "1s", "3s", "10s"} {
		p, _, err := lab.Open(lab.Run{Lab: &Dubbo, Seed: 1, Scripted: true, Settings: lab.Settings("delay", delay, "timeout", "60s")})
		if err != nil {
			t.Fatal(err)
		}
		link := lab.Physics(p.Values)
		for at := 2*link.Delay + 1; at < 10*link.Delay; at += link.Delay / 4 {
			if p.Advance(at, 1<<20); p.World.State(3) == orders.Apart {
				t.Fatalf("delay=%s: provider/0 is not listed at %v", delay, at)
			}
		}
		p.Advance(sim.Forever, 1<<20)
		if placed := p.World.Metrics()[1]; placed.Value != 20 {
			t.Errorf("delay=%s: %s is %v, expected 20", delay, placed.Name, placed.Value)
		}
	}
}

// Where no order goes well, the slowest of them did not take 0 s.
func TestNoReceiptHasNoTime(t *testing.T) {
	for _, m := range played(t, nil, "slow", "3", "calls", "1").Metrics() {
		if m.Name == "t_worst" && !math.IsNaN(m.Value) {
			t.Errorf("t_worst is %v, expected that it is not measured", m.Value)
		}
	}
}

// A packet that is held back takes twice as long: the first order and the first lease allow for that.
func TestReorderingLosesNoOrder(t *testing.T) {
	for _, delay := range []string{"60ms", "200ms", "490ms", "900ms"} {
		for _, share := range []string{"10%", "100%"} {
			if placed := played(t, nil, "delay", delay, "reorder", share, "timeout", "20s").Metrics()[1]; placed.Value != 20 {
				t.Errorf("delay=%s reorder=%s: %s is %v, expected 20", delay, share, placed.Name, placed.Value)
			}
		}
	}
}

// Over Triple a consumer resets each call that it gives up, and the provider's word on it
// comes too late. Neither is an attack, however many there are.
func TestTimeoutsEndNoConnection(t *testing.T) {
	for calls, think := range map[int]string{230: "5ms", 1500: "0s"} {
		w := played(t, nil, "protocol", "tri", "consumers", "1", "providers", "1", "calls", strconv.Itoa(calls), "think", think, "work", "2s", "queue", "10000")
		for _, m := range w.Metrics() {
			if (m.Name == "timeouts" || m.Name == "executed") && m.Value != float64(3*calls) {
				t.Errorf("%d orders: %s is %v, expected three for each", calls, m.Name, m.Value)
			}
		}
	}
}

// Who sees a provider still called may deregister it once more. It has left no later for that.
func TestSecondLeaveChangesNoVerdict(t *testing.T) {
	script := []lab.Action{{At: 2 * sim.Second, Do: "send provider/1 leave"}, {At: 3500 * sim.Millisecond, Do: "send provider/1 leave"}}
	const want = "calls to providers that had left the registry: 1; #16 was sent to one 2.41 s after it left"
	for _, c := range played(t, script, "follow", "ask").Checks {
		if c.Name == "gone" && (c.Holds() || c.Detail().En != want) {
			t.Errorf("gone holds: %v, with %q; expected it to fail with %q", c.Holds(), c.Detail().En, want)
		}
	}
}

func TestOnlyLinksThatLeaveTwiceAreCorrected(t *testing.T) {
	for second, want := range map[string]bool{"provider/1 leave": true, "provider/0-1 leave": true, "provider leave": true, "provider/2 leave": false, "provider/1 join": false} {
		if got := mayLeaveTwice(Dubbo.Defaults(), []lab.Action{{Do: "send provider/1 leave"}, {Do: "send " + second}}); got != want {
			t.Errorf("then %q: corrected: %v, expected %v", second, got, want)
		}
	}
}

func TestARunHasTimeForAllAttempts(t *testing.T) {
	for _, settings := range [][]string{
		{"cluster", "failback", "retries", "20", "work", "2s"},
		{"cluster", "failback", "set-at", "provider", "timeout", "50s", "work", "51s"},
		{"cluster", "broadcast", "providers", "24", "timeout", "6s", "work", "5s"},
	} {
		if w := played(t, nil, append(settings, "calls", "2")...); !w.Net.Finished() {
			t.Errorf("%v: the time is up at %v", settings, w.Net.Now())
		}
	}
}

// A consumer's card counts orders, however many calls each of them takes.
func TestCardCountsOrders(t *testing.T) {
	for _, strategy := range []string{"forking", "failback", "failover"} {
		p, _, err := lab.Open(lab.Run{Lab: &Dubbo, Seed: 1, Scripted: true, Settings: lab.Settings("cluster", strategy, "slow", "1", "consumers", "1", "calls", "14")})
		if err != nil {
			t.Fatal(err)
		}
		p.World.Net.Journal.Keep(sim.All)
		var seen sim.EventID
		ended := map[string]bool{}
		for p.Advance(sim.Forever, 5) == sim.Budget {
			p.World.Net.Journal.WalkOn(seen, func(e *sim.Event) {
				if seen = e.ID; e.Kind == sim.KindNote && e.Code >= noteReceipt && e.Code <= noteFailed {
					ended[orders.Name(int(e.Value))] = true
				}
			})
			rows := p.World.Card(0).Rows
			if n := len(rows[1].Cells) + rows[1].More; n != len(ended) {
				t.Fatalf("%s at %v: %d results, expected %d", strategy, p.Now(), n, len(ended))
			}
		}
	}
}

// A provider whose last call has failed looks as the legend says of a failure.
func TestFailedProviderIsCrossedOut(t *testing.T) {
	w := played(t, nil, "providers", "1", "slow", "1", "calls", "1", "cluster", "failfast")
	if cell := w.Card(0).Rows[2].Cells[1]; cell.Text.En != "calls: 1" || cell.Look != lab.Crossed {
		t.Errorf("the list has %+v, expected one call, crossed out", cell)
	}
}

// A call that outlasts its order does not look like one for which the program waits.
func TestCallsOfFinishedOrdersAreFaded(t *testing.T) {
	for _, strategy := range []string{"forking", "failback"} {
		p, _, err := lab.Open(lab.Run{Lab: &Dubbo, Seed: 1, Scripted: true, Settings: lab.Settings("cluster", strategy, "slow", "1", "consumers", "1", "calls", "8")})
		if err != nil {
			t.Fatal(err)
		}
		seen := false
		for p.Advance(sim.Forever, 5) == sim.Budget {
			rows := p.World.Card(0).Rows
			for i, call := range rows[0].Cells {
				if i > 0 && call.Look != lab.Faded && rows[0].Cells[i-1].Look == lab.Faded {
					t.Fatalf("%s at %v: %s is awaited, and stands behind a faded call", strategy, p.Now(), call.Text.En)
				}
				order, _, _ := strings.Cut(call.Text.En, " ")
				over := slices.ContainsFunc(rows[1].Cells, func(result lab.Cell) bool { return result.Text.En == order })
				if seen = seen || over; over != (call.Look == lab.Faded) {
					t.Fatalf("%s at %v: %s has a result: %v, and its call is %+v", strategy, p.Now(), order, over, call)
				}
			}
		}
		if !seen {
			t.Errorf("%s: no call has outlasted its order", strategy)
		}
	}
}

// A consumer's state and "Why?" agree with its card: it does not wait for a faded call.
func TestConsumerWaitsOnlyForUnfinishedOrders(t *testing.T) {
	for _, strategy := range []string{"forking", "failback"} {
		p, _, err := lab.Open(lab.Run{Lab: &Dubbo, Seed: 1, Scripted: true, Settings: lab.Settings("cluster", strategy, "slow", "1", "consumers", "1", "calls", "8")})
		if err != nil {
			t.Fatal(err)
		}
		for at := sim.Time(0); at < 8*sim.Second; at += 130 * sim.Millisecond {
			p.Advance(at, 1<<20)
			calls := p.World.Card(0).Rows[0].Cells
			awaited := len(calls) > 0 && calls[0].Look != lab.Faded
			if waits := p.World.State(0) == orders.Waits; waits != awaited {
				t.Errorf("%s at %v: it waits: %v, expected %v", strategy, at, waits, awaited)
			}
			if !awaited {
				continue
			}
			past := p.Recall(at)
			past.Advance(1 << 20)
			order, _, _ := strings.Cut(calls[0].Text.En, " ")
			if got, want := past.WhyNode(0)[0].Text.En, "it waits for the answer to "+order; got != want {
				t.Errorf("%s at %v: %q, expected %q", strategy, at, got, want)
			}
		}
	}
}
