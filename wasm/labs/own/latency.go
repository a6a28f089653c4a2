package own

import (
	"encoding/json"
	"slices"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Bounds on how long a broadcast takes. A program may pass messages on in any form, so packets
// cannot prove that one is late: when its time is up, its client reads at each node that no
// packet was seen to bring it to.

// The names of the bounds, and of their checks.
const (
	medianLatency = "median-latency"
	maxLatency    = "max-latency"
)

func latencyParams(most sim.Time) []lab.Param {
	return []lab.Param{
		lab.SpanParam(medianLatency, 0, most, lab.Text{En: "Median latency, at most", Zh: "延迟中位数上限"},
			lab.Text{En: "Half of the messages have to reach every node within this time; 0: no bound.", Zh: "半数消息必须在这段时间内传遍所有节点；0 表示不限。"}),
		lab.SpanParam(maxLatency, 0, most, lab.Text{En: "Latency, at most", Zh: "延迟上限"},
			lab.Text{En: "Every message has to reach every node within this time; 0: no bound.", Zh: "每条消息都必须在这段时间内传遍所有节点；0 表示不限。"}),
	}
}

// bound says within how long messages have to be everywhere.
type bound struct {
	name    string
	within  sim.Time
	percent int // of the messages that may be late
	claim   lab.Text
}

// boundsOf are those that are set.
func boundsOf(v lab.Values) []bound {
	median, most := v.Time(medianLatency), v.Time(maxLatency)
	return slices.DeleteFunc([]bound{
		{medianLatency, median, 50, lab.Say("Half of the messages are at every node within %v.", "半数消息在 %v 内传遍所有节点。", median)},
		{maxLatency, most, 0, lab.Say("Every message is at every node within %v.", "每条消息都在 %v 内传遍所有节点。", most)},
	}, func(b bound) bool { return b.within == 0 })
}

// probe is a read that shows whether a node has a message in time.
type probe struct {
	bound        *bound
	number, node int
	has          bool // the node has said so
}

// The probes' msg_ids and timers lie above those of all requests.
const (
	firstProbe           = 1 << 20
	timerProbe sim.Timer = timerGivesUp + firstProbe
)

// planProbes has a client woken so early that its reads arrive when a message's time is up.
func (w *world) planProbes(ctx *sim.Ctx, number int) {
	for i, b := range w.plan.bounds {
		ctx.After(max(b.within-clientDelay(w.plan.link), 0), timerProbe+sim.Timer(number*len(w.plan.bounds)+i))
	}
}

// sendProbes is what a client does at such a timer.
func (w *world) sendProbes(ctx *sim.Ctx, t sim.Timer) {
	which := int(t - timerProbe)
	b, number := &w.plan.bounds[which%len(w.plan.bounds)], which/len(w.plan.bounds)
	for node := range w.plan.nodes {
		if to := w.nodeID(node); w.net.Up(to) && !w.heard.by[node][number] {
			_ = w.send(ctx, kindAsk, w.idOf(to), maelstrom.With([]byte(`{"type":"read"}`), "msg_id", firstProbe+len(w.probes)))
			w.probes = append(w.probes, probe{bound: b, number: number, node: node})
		}
	}
}

// probeOf is the one with that msg_id; nil: there is none.
func (w *world) probeOf(id int) *probe {
	if i := id - firstProbe; i >= 0 && i < len(w.probes) {
		return &w.probes[i]
	}
	return nil
}

// answer takes in what the node has said.
func (p *probe) answer(body []byte) {
	var has struct{ Messages []int }
	_ = json.Unmarshal(body, &has) // without a list it has not shown the message
	p.has = slices.Contains(has.Messages, p.number)
}

// late has, for each message that was taken and has missed a bound, the first probe that shows it.
func (w *world) late(name string) []probe {
	var all []probe
	for _, p := range w.probes {
		if p.bound.name == name && !p.has && w.ops[p.number-1].fate == answered {
			all = append(all, p)
		}
	}
	return slices.CompactFunc(all, func(a, b probe) bool { return a.number == b.number })
}

// checkLatency is the claim that a bound is kept.
func (w *world) checkLatency(b bound) lab.Check {
	return lab.Check{Name: b.name, Kind: lab.Finally, Claim: b.claim,
		Holds: func() bool { return len(w.late(b.name))*100 <= w.count(answered)*b.percent },
		Detail: func() lab.Text {
			late := w.late(b.name)
			if len(late) == 0 {
				return lab.Text{}
			}
			return lab.Say("after %[1]v n/%[2]d did not have #%[3]d; messages that were late: %[4]d of %[5]d", "过了 %[1]v，n/%[2]d 还没有 #%[3]d；%[5]d 条消息里有 %[4]d 条迟到",
				b.within, late[0].node, late[0].number, len(late), w.count(answered))
		}}
}
