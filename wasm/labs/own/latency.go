package own

import (
	"encoding/json"
	"slices"
	"strings"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Bounds on how long a broadcast takes. A program may pass messages on in any form, so packets
// cannot prove that one is late: when its time is up, its client reads at each node that no
// packet was seen to bring it to. No program can be in time across a cut, so a message that
// meets one does not count.
//
// A program outside pays for each read in real time, and too many would make it late. So there
// one node is asked first, since one that lacks the message settles it; and no node is asked
// for what it has listed before. A program that is starting gets its reads when it is ready,
// so meanwhile all nodes are asked at once.

// The names of the bounds, and of their checks.
const (
	medianLatency = "median-latency"
	maxLatency    = "max-latency"
)

func latencyParams(most sim.Time) []lab.Param {
	return []lab.Param{
		lab.SpanParam(medianLatency, 0, most, lab.Text{En: "Median latency, at most", Zh: "延迟中位数上限"},
			lab.Text{En: "Half of the messages have to reach every node within this time, unless the network is cut meanwhile; 0: no bound.", Zh: "半数消息必须在这段时间内传遍所有节点，其间网络中断的不算；0 表示不限。"}),
		lab.SpanParam(maxLatency, 0, most, lab.Text{En: "Latency, at most", Zh: "延迟上限"},
			lab.Text{En: "Every message has to reach every node within this time, unless the network is cut meanwhile; 0: no bound.", Zh: "每条消息都必须在这段时间内传遍所有节点，其间网络中断的不算；0 表示不限。"}),
	}
}

// bound says within how long messages have to be everywhere.
type bound struct {
	name    string
	within  sim.Time
	percent int // of the messages that may be late
	claim   lab.Text

	missed  []probe // for each message that a node has not shown, the first that has found so
	excused []int   // the messages that have met a cut, or whose probe may be lost or was not sent on time
	unread  *op     // if none counts in the end: one that may have been late while its client was stopped
}

// boundsOf are those that are set.
func boundsOf(v lab.Values) []bound {
	median, most := v.Time(medianLatency), v.Time(maxLatency)
	return slices.DeleteFunc([]bound{
		{name: medianLatency, within: median, percent: 50, claim: lab.Say("Half of the messages are at every node within %v.", "半数消息在 %v 内传遍所有节点。", median)},
		{name: maxLatency, within: most, claim: lab.Say("Every message is at every node within %v.", "每条消息都在 %v 内传遍所有节点。", most)},
	}, func(b bound) bool { return b.within == 0 })
}

// probe is a read that shows whether a node has a message in time.
type probe struct {
	bound        *bound
	number, node int
	first        bool // the other nodes are asked when this one has shown the message
	held         bool // it had to wait for a program to start
	over         bool // it is known how it has ended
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
	if w.cutSince(w.ops[number-1].began) {
		b.excused = append(b.excused, number)
		return
	}
	if nodes := w.mayLack(number); w.plan.programs != nil && nodes != nil && w.starting() < 0 {
		w.sendProbe(ctx, probe{bound: b, number: number, node: nodes[number%len(nodes)], first: true})
	} else {
		w.probeAll(ctx, b, number)
	}
}

// mayLack are the nodes that are up, and of which it is not known that they have a message.
func (w *world) mayLack(number int) (nodes []int) {
	for node := range w.plan.nodes {
		if w.net.Up(w.nodeID(node)) && !w.heard.by[node][number] && !w.listed[sighting{node, number}] {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

func (w *world) probeAll(ctx *sim.Ctx, b *bound, number int) {
	for _, node := range w.mayLack(number) {
		w.sendProbe(ctx, probe{bound: b, number: number, node: node})
	}
}

func (w *world) sendProbe(ctx *sim.Ctx, p probe) {
	_ = w.send(ctx, kindAsk, w.idOf(w.nodeID(p.node)), maelstrom.With([]byte(`{"type":"read"}`), "msg_id", firstProbe+len(w.probes)))
	w.probes = append(w.probes, p)
}

// cutSince reports whether any link has been cut at some time from then until now.
func (w *world) cutSince(then sim.Time) bool {
	isCut := func(a sim.Action) bool { return strings.HasPrefix(a.Verb(), "cut") }
	if !slices.ContainsFunc(w.net.Script(), isCut) {
		return false
	}
	for from := range sim.NodeID(w.net.Nodes()) {
		for to := range sim.NodeID(w.net.Nodes()) {
			if slices.ContainsFunc(w.net.FaultsBetween(from, to, then, w.net.Now()), isCut) {
				return true
			}
		}
	}
	return false
}

// probeOf is the one with that msg_id; nil: there is none.
func (w *world) probeOf(id int) *probe {
	if i := id - firstProbe; i >= 0 && i < len(w.probes) {
		return &w.probes[i]
	}
	return nil
}

// sighting is a message that a node has shown to a probe.
type sighting struct{ node, number int }

// probed takes in a node's answer to a probe.
func (w *world) probed(ctx *sim.Ctx, p *probe, body []byte) {
	if p.over {
		return
	}
	var has struct{ Messages []int }
	_ = json.Unmarshal(body, &has) // without a list it has not shown the message
	shown := slices.Contains(has.Messages, p.number)
	p.end(shown)
	if w.plan.programs != nil {
		for _, number := range has.Messages {
			w.listed[sighting{p.node, number}] = true
		}
	}
	if shown && p.first {
		w.probeAll(ctx, p.bound, p.number)
	}
}

func (p *probe) end(shown bool) {
	p.over = true
	if b := p.bound; !shown && !b.isMissed(p.number) {
		b.missed = append(b.missed, *p)
	}
}

func (b *bound) isMissed(number int) bool {
	return slices.ContainsFunc(b.missed, func(p probe) bool { return p.number == number })
}

// giveUpProbes ends those that have no answer at the end of the run. One that the script may have
// lost shows nothing, so its message counts only if another has found it late. One that was held
// may have met any later fault: if there was one, its node is left out, like one that was down.
func (w *world) giveUpProbes() {
	for i := range w.probes {
		if p := &w.probes[i]; p.held && w.faultSince(p) {
			p.over = true
		} else if !p.over && !w.mayBeLost(p) {
			p.end(false)
		}
	}
	for _, p := range w.probes {
		if b := p.bound; !p.over && !b.isMissed(p.number) && !slices.Contains(b.excused, p.number) {
			b.excused = append(b.excused, p.number)
		}
	}
	for i := range w.plan.bounds {
		if b := &w.plan.bounds[i]; w.keeps(b) { // else it is broken even if all unread messages were in time
			w.excuseUnread(b)
		}
	}
}

// excuseUnread leaves out the messages whose client could not read on time: a crash takes its
// timer, and a pause puts that off. Those found late afterwards go too, or they would skew the median.
// If that leaves none, the bound is not judged, unless packets show that they were in time.
func (w *world) excuseUnread(b *bound) {
	var doubtful *op
	for _, o := range w.ops {
		client, reads := sim.NodeID(o.client), o.began+max(b.within-clientDelay(w.plan.link), 0)
		stopped := hasVerb(w.net.FaultsOf(client, o.began, reads), "crash") || hasVerb(w.net.FaultsOf(client, reads, reads), "pause")
		if stopped && !slices.Contains(b.excused, o.number) {
			b.excused = append(b.excused, o.number)
			b.missed = slices.DeleteFunc(b.missed, func(p probe) bool { return p.number == o.number })
			if o.fate == answered && (w.heard.all[o.number-1] < w.plan.nodes || w.heard.last[o.number-1] > o.began+b.within) {
				doubtful = &o
			}
		}
	}
	if counted, _ := w.counted(b); counted == 0 {
		b.unread = doubtful
	}
}

// faultSince reports whether a probe's client, or any node or link, has had a fault since it was due.
func (w *world) faultSince(p *probe) bool {
	o := &w.ops[p.number-1]
	due := o.began + p.bound.within
	return w.hinderedSince(due) || len(w.net.FaultsOf(sim.NodeID(o.client), due, w.net.Now())) > 0
}

// mayBeLost reports whether a fault may have taken a probe, or its answer, on the way.
// A node that is paused is late all the same.
func (w *world) mayBeLost(p *probe) bool {
	o := &w.ops[p.number-1]
	client, due, trip := sim.NodeID(o.client), o.began+p.bound.within, clientDelay(w.plan.link)
	from, until := due-trip, due+trip
	if w.plan.programs != nil {
		until += outsideProbing
	}
	return hasVerb(lab.FaultsOfPair(w.net, client, w.nodeID(p.node), from, until), "lose", "cut", "crash") ||
		hasVerb(w.net.FaultsOf(client, from, until), "pause")
}

func hasVerb(faults []sim.Action, verbs ...string) bool {
	return slices.ContainsFunc(faults, func(a sim.Action) bool { return slices.Contains(verbs, a.Verb()) })
}

// late has, for each message that was taken and has missed a bound, the first probe that shows it.
func (w *world) late(b *bound) (all []probe) {
	for _, p := range b.missed {
		if w.ops[p.number-1].fate == answered {
			all = append(all, p)
		}
	}
	return all
}

// counted is how many of the messages that were taken count for a bound, and how many do not.
func (w *world) counted(b *bound) (counted, excused int) {
	for _, number := range b.excused {
		if w.ops[number-1].fate == answered {
			excused++
		}
	}
	return w.count(answered) - excused, excused
}

// keeps reports whether no more messages are late than a bound allows.
func (w *world) keeps(b *bound) bool {
	counted, _ := w.counted(b)
	return len(w.late(b))*100 <= counted*b.percent
}

// checkLatency is the claim that a bound is kept. Where one late message breaks it, it fails
// at that instant: there the page opens the run, and a right answer beside it looks different.
func (w *world) checkLatency(b *bound) lab.Check {
	check := lab.Check{Name: b.name, Kind: lab.Always, Counts: true, Claim: b.claim,
		Holds:  func() bool { return b.unread == nil && w.late(b) == nil },
		Detail: func() lab.Text { return w.tellLate(b) }}
	if b.percent > 0 {
		check.Kind, check.Counts, check.Holds = lab.Finally, false, func() bool { return b.unread == nil && w.keeps(b) }
	}
	return check
}

func (w *world) tellLate(b *bound) (said lab.Text) {
	if o := b.unread; o != nil {
		return lab.Say("not judged: no message counts, and a crash or pause kept c/%d from reading on time", "无法判定：没有一条消息可以计入，c/%d 因崩溃或暂停没能按时读取", o.client)
	}
	counted, excused := w.counted(b)
	if late := w.late(b); late != nil {
		said = lab.Say("after %[1]v n/%[2]d did not have #%[3]d; messages that were late: %[4]d of %[5]d", "过了 %[1]v，n/%[2]d 还没有 #%[3]d；%[5]d 条消息里有 %[4]d 条迟到",
			b.within, late[0].node, late[0].number, lab.Count(len(late)), lab.Count(counted))
	}
	if excused == 0 {
		return said
	}
	cut := lab.Say("not counted, because of a cut or a lost read: %d", "有 %d 条因网络中断或 read 丢失而不算", lab.Count(excused))
	if said.En == "" {
		return cut
	}
	return lab.Say("%s; %s", "%s；%s", said, cut)
}
