package own

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// playBroadcast plays code; "": that of the settings.
func playBroadcast(t *testing.T, seed uint64, code, settings string, script ...lab.Action) *lab.Play {
	t.Helper()
	if code != "" {
		script = append([]lab.Action{{Do: "send n program " + pack(code)}}, script...)
	}
	return play(t, lab.Run{Lab: &broadcastLab.Lab, Seed: seed, Script: script, Settings: lab.Settings(strings.Fields(strings.ReplaceAll(settings, "=", " "))...)})
}

// The way from one corner of the grid to the other has 8 hops of 100 ms, and the client's 1 ms;
// from the other two clients' nodes 7 and 6. The verdict is the same whatever a program calls its fields.
func TestLatency(t *testing.T) {
	const hidden = `const all = []; let near;
		const take = (v, from) => { if (!all.includes(v)) { all.push(v); for (const n of near) if (n !== from) send(n, { type: "tell", v }); } };
		on("topology", (body) => { near = body.topology[me]; return { type: "topology_ok" }; });
		on("broadcast", (body) => { take(body.message); return { type: "broadcast_ok" }; });
		on("tell", (body, from) => take(body.v, from));
		on("read", () => ({ type: "read_ok", messages: all }));`
	for _, c := range []struct{ settings, fails, detail string }{
		{"max-latency=801ms median-latency=701ms", "", ""},
		{"max-latency=800ms", maxLatency, "after 800 ms n/24 did not have #1; messages that were late: 7 of 20"},
		{"median-latency=700ms max-latency=3s", medianLatency, "after 700 ms n/19 did not have #1; messages that were late: 13 of 20"},
	} {
		for _, code := range []string{"", hidden} {
			names, details := failed(playBroadcast(t, 1, code, "nodes=25 delay=100ms "+c.settings))
			if names != c.fails || strings.Join(details, "") != c.detail {
				t.Errorf("%s, %d bytes of code: %q fails, %v; expected %q, %s", c.settings, len(code), names, details, c.fails, c.detail)
			}
		}
	}
}

// A read that the network may have lost shows nothing of a node, whatever its program calls its fields.
func TestLatencyWithReadsLost(t *testing.T) {
	code := strings.NewReplacer(`{ type: "gossip", messages }`, `{ type: "gossip", all: messages }`, "body.messages", "body.all").Replace(program("broadcast.answer"))
	for bound, want := range map[string]string{"1s": "", "100ms": maxLatency} {
		if names, details := failed(playBroadcast(t, 1, code, "max-latency="+bound, lab.Action{Do: "lose c n/4 30%"})); names != want {
			t.Errorf("within %s: %q fails, %v; expected %q", bound, names, details, want)
		}
	}
}

// Nobody waits for a node that is down, nor for a message that it was to take.
func TestLatencyWithANodeDown(t *testing.T) {
	if names, details := failed(playBroadcast(t, 1, "", "nodes=4 max-latency=200ms", lab.Action{Do: "crash n/0"})); names != "" {
		t.Errorf("%s: %v", names, details)
	}
}

// The tree keeps the bounds of Gossip Glomers' challenge 3d, and mends what a cut has lost.
func TestTree(t *testing.T) {
	for seed := uint64(1); seed <= 10; seed++ {
		for _, p := range []*lab.Play{
			playBroadcast(t, seed, "", "program=tree nodes=25 delay=100ms budget=30 median-latency=400ms max-latency=600ms"),
			playBroadcast(t, seed, "", "program=tree", cutForAWhile...),
		} {
			if names, details := failed(p); names != "" {
				t.Errorf("seed %d: %s: %v", seed, names, details)
			}
		}
	}
}

// Maelstrom's guide (doc/03-broadcast/02-performance.md) prints what Maelstrom itself has measured of
// a program like our draft, and of one that also sends a message back to where it came from.
// It counts reads as operations too, about half of all; here its messages are divided by the broadcasts.
func TestAgreesWithMaelstrom(t *testing.T) {
	sendsBack := strings.Replace(program("broadcast.draft"), "if (n !== from) ", "", 1)
	for _, c := range []struct {
		code, settings, metric string
		published              float64
	}{
		{sendsBack, "nodes=5", "between", 9980.0 / 998},
		{"", "nodes=5", "between", 2 * 2.94182},
		{"", "nodes=25", "between", 2 * 27.806324},
		{"", "nodes=25 delay=100ms", "t_worst", float64(791 * sim.Millisecond)},
	} {
		metrics := playBroadcast(t, 1, c.code, c.settings).World.Metrics()
		got := metrics[slices.IndexFunc(metrics, func(m lab.Metric) bool { return m.Name == c.metric })].Value
		if t.Logf("%s, %s: %g, published %.4g", c.settings, c.metric, got, c.published); got < c.published*0.97 || got > c.published*1.03 {
			t.Errorf("%s, %s: expected within 3 %% of the published figure", c.settings, c.metric)
		}
	}
}

// No program can be in time across a cut: a search for a run that breaks a bound would find one for all.
func TestLatencyAcrossACut(t *testing.T) {
	cut := []lab.Action{{At: sim.Second, Do: "cut n/3 n/0"}, {At: 2 * sim.Second, Do: "heal"}}
	const bounds = "nodes=25 delay=100ms max-latency=600ms"
	if names, details := failed(playBroadcast(t, 1, "", "program=tree median-latency=400ms "+bounds, cut...)); names != "" {
		t.Errorf("the tree: %s: %v", names, details)
	}
	const want = "after 600 ms n/20 did not have #11; messages that were late: 10 of 10; not counted, because of a cut or a lost read: 10"
	if names, details := failed(playBroadcast(t, 1, "", bounds, cut...)); names != maxLatency || details[0] != want {
		t.Errorf("the draft: %q fails, %v; expected %s", names, details, want)
	}
}

// The first message is sent at 500 ms, and the answer to the read at its bound takes 1 ms.
// A read that is never answered counts at the end.
func TestLatencyFailsWhenTheTimeIsUp(t *testing.T) {
	const mute = `on("broadcast", () => ({ type: "broadcast_ok" })); on("read", () => {});`
	for _, code := range []string{"", mute} {
		p := playBroadcast(t, 1, code, "nodes=25 delay=100ms max-latency=600ms")
		want := 1101 * sim.Millisecond
		if code == mute {
			want = p.Now()
		}
		if s := p.Checks()[len(p.Checks())-1]; s.State != lab.Failed || s.At != want {
			t.Errorf("%d bytes of code: %s has %v at %v; expected to fail at %v", len(code), s.Check.Name, s.State, s.At, want)
		}
	}
}

// The reads for the first message arrive at 1.5 s. All nodes have it by then.
func TestLatencyWithAReadUnderWay(t *testing.T) {
	code := strings.NewReplacer(`{ type: "gossip", messages }`, `{ type: "gossip", all: messages }`, "body.messages", "body.all").Replace(program("broadcast.answer"))
	for _, fault := range [][2]string{{"crash n/4", "heal"}, {"crash c/0", "restart c/0"}, {"cut c n/4", "heal"}} {
		script := []lab.Action{{At: 1500 * sim.Millisecond, Do: fault[0]}, {At: 2 * sim.Second, Do: fault[1]}}
		if names, details := failed(playBroadcast(t, 1, code, "ops=3 max-latency=1s", script...)); names != "" {
			t.Errorf("%s: %q fails, %v", fault[0], names, details)
		}
	}
}

// Every message is late here, also those that a stopped client could not look for.
func TestLatencyWithClientsStopped(t *testing.T) {
	const partly = "2 of 2; not counted, because of a cut or a lost read: 3"
	for _, c := range []struct {
		stop, goOn string
		until      sim.Time
		want       string
	}{
		{"crash c/1-3", "restart c/1-3", 1410, partly},
		{"pause c/1-3", "resume c/1-3", 4500, partly},
		{"pause c", "resume c", 1410, "5 of 5"},
		{"pause c", "resume c", 2200, "5 of 5"},
	} {
		script := []lab.Action{{At: 1400 * sim.Millisecond, Do: c.stop}, {At: c.until * sim.Millisecond, Do: c.goOn}}
		names, details := failed(playBroadcast(t, 1, "", "nodes=25 clients=5 ops=5 delay=300ms median-latency=1s", script...))
		if names != medianLatency || !strings.HasSuffix(details[0], c.want) {
			t.Errorf("%s until %d ms: %q fails, %v; expected %s", c.stop, c.until, names, details, c.want)
		}
	}
}

// All five messages are sent by 1.1 s, and the first read is due at 1.5 s.
func TestLatencyWithNothingRead(t *testing.T) {
	for _, script := range [][]lab.Action{during(1400, "crash c", 1410, "restart c"), during(1400, "pause c", 6000, "resume c")} {
		for _, bound := range []string{medianLatency, maxLatency} {
			settings := "clients=5 ops=5 " + bound + "=1s"
			if names, details := failed(playBroadcast(t, 1, "", settings, script...)); names != "" {
				t.Errorf("%s, with packets in time: %q fails, %v", script[0].Do, names, details)
			}
			p := playBroadcast(t, 1, "", settings+" delay=900ms", script...)
			if names, details := failed(p); names != bound || !strings.HasPrefix(details[0], "not judged") {
				t.Fatalf("%s: %q fails, %v; expected %s, as not judged", script[0].Do, names, details, bound)
			}
			past := p.Recall(p.Now())
			for !past.Advance(1 << 20) {
			}
			if causes := past.WhyCheck(len(p.Checks()) - 1); len(causes) != 1 || causes[0].At != script[0].At {
				t.Errorf("%s: the causes are %+v", script[0].Do, causes)
			}
		}
	}
}
