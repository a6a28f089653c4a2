package swim

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// suspicion is one whole case against a node: from when the first member suspects it,
// or holds it for faulty, until none does any more. Its number is its place in
// group.suspicions, from 1 on.
type suspicion struct {
	node       sim.NodeID
	from, over sim.Time // over is 0 while it lasts
	before     int      // the number of the one before against this node; 0: there is none
	declared   bool
	objected   bool
	cut        bool       // one who has suspected it or declared it faulty was cut off from it
	judge      sim.NodeID // who declared it faulty first, or else who suspected it first

	incarnations map[sim.Time]uint32 // by the instant of each noteDeclares: which was declared faulty; only looked up
}

// lasts reports whether it is not over yet at an instant after its beginning.
func (s *suspicion) lasts(at sim.Time) bool { return s.over == 0 || s.over > at }

// accuse begins a suspicion.
func (g *group) accuse(node sim.NodeID) {
	g.suspicions = append(g.suspicions, suspicion{node: node, from: g.net.Now(), before: g.latest[node], incarnations: map[sim.Time]uint32{}})
	g.latest[node] = len(g.suspicions)
}

// current is the latest suspicion against a node; nil: there never was any.
func (g *group) current(node sim.NodeID) *suspicion {
	if number := g.latest[node]; number > 0 {
		return &g.suspicions[number-1]
	}
	return nil
}

// suspicionAt is the number of the one against a node that an event was about.
func (g *group) suspicionAt(node sim.NodeID, at sim.Time) int {
	number := g.latest[node]
	for number > 0 && g.suspicions[number-1].from > at {
		number = g.suspicions[number-1].before
	}
	return number
}

// accused says whether a suspicion against a node lasts at an instant.
func (g *group) accused(node sim.NodeID, at sim.Time) bool {
	number := g.suspicionAt(node, at)
	return number > 0 && g.suspicions[number-1].lasts(at)
}

// trace tells how a suspicion went. What led to it belongs to it: the crash, who asked
// others to try, and that the one who judges reads late itself.
func (g *group) trace(number int) lab.Trace {
	if number < 1 || number > len(g.suspicions) {
		return lab.Trace{}
	}
	s := g.suspicions[number-1]
	after := sim.Time(-1)
	if s.before > 0 {
		after = g.suspicions[s.before-1].over
	}
	t := lab.Trace{Has: func(e *sim.Event) bool {
		if e.Kind == sim.KindNote && (e.Code == noteBusy || e.Code == noteCalm) && (e.Node == s.judge || e.Node == s.node) {
			return s.over == 0 || e.At <= s.over
		}
		if e.At <= after || s.over > 0 && e.At > s.over {
			return false
		}
		return e.Node == s.node && (e.Kind == sim.KindCrash || e.Kind == sim.KindStart && e.At > 0) ||
			e.Kind == sim.KindNote && (e.Code == noteAsks || e.Code == noteOnlyByTCP) && e.Value == int64(s.node)
	}}
	if s.over > 0 {
		t.Place = "over" // from now on Has leaves out what follows
	}
	switch {
	case s.over > 0 && s.objected:
		t.Fate = lab.Text{En: "it objected, and counts as alive", Zh: "它反驳了，仍算存活"}
	case s.over > 0:
		t.Fate = lab.Text{En: "nobody suspects it any more", Zh: "已经没有成员怀疑它"}
	case s.declared:
		t.Fate = lab.Say("declared faulty; so many know: %d", "已确认故障：%d 个成员得知", g.seen[s.node].faulty)
	case s.objected:
		t.Fate = lab.Say("it has objected; so many still suspect it: %d", "它反驳了，还有 %d 个成员怀疑它", g.seen[s.node].suspect)
	default:
		t.Fate = lab.Say("suspected by so many: %d; it may still object", "有 %d 个成员怀疑它，它还可以反驳", g.seen[s.node].suspect)
	}
	return t
}
