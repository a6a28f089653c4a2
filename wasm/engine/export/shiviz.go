package export

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ShiViz returns the journal as ShiViz reads it by default: for each event a line of
// words, then the node and its vector clock. Timers and disks are left out. If the journal
// lacks a part of the run, a first event says so, of a node that is called "journal".
func ShiViz(p *lab.Play) []byte {
	net := p.World.Net
	out := []byte("\n\n") // ShiViz takes a file's first two lines for its settings: empty ones are the defaults
	if lacks := leftOut(&net.Journal); lacks != "" {
		out = append(out, lacks+"\njournal {\"journal\": 1}\n"...)
	}
	clocks := make([][]uint32, net.Nodes())
	sent := map[sim.EventID][]uint32{} // the senders' clocks, of packets under way
	net.Journal.WalkOn(0, func(e *sim.Event) {
		switch e.Kind {
		case sim.KindCopy:
			sent[e.ID] = sent[e.Cause]
		case sim.KindDrop:
			delete(sent, e.Cause)
		}
		words := inWords(p, e)
		if words == "" {
			return
		}
		if clocks[e.Node] == nil {
			clocks[e.Node] = make([]uint32, len(clocks))
		}
		clock := clocks[e.Node]
		if e.Kind == sim.KindDeliver {
			for i, n := range sent[e.Cause] {
				clock[i] = max(clock[i], n)
			}
			delete(sent, e.Cause)
		}
		clock[e.Node]++
		if e.Kind == sim.KindSend {
			sent[e.ID] = slices.Clone(clock)
		}
		out = append(out, e.At.String()+" "+words+"\n"+net.Name(e.Node)+" "...)
		out = appendClock(out, net, clock)
	})
	return out
}

// leftOut says what a journal lacks of its run; "" if it has all.
func leftOut(j *sim.Journal) string {
	switch after, at := j.Begins(); {
	case j.Level() != sim.All:
		return at.String() + " in a network this large the journal keeps only the events of a node that is picked"
	case after > 0:
		return at.String() + " the journal begins here: the run's first " + strconv.FormatUint(uint64(after), 10) + " events are left out"
	}
	return ""
}

// inWords is an event's line; "" for one that is left out.
func inWords(p *lab.Play, e *sim.Event) string {
	switch w := p.World; e.Kind {
	case sim.KindSend:
		return "sends " + p.Lab.KindName(uint8(e.Code)).En + " to " + w.Net.Name(e.Peer)
	case sim.KindDeliver:
		return "receives " + p.Lab.KindName(uint8(e.Code)).En + " from " + w.Net.Name(e.Peer)
	case sim.KindNote:
		if w.Say != nil {
			return strings.ReplaceAll(w.Say(e).En, "\n", " ")
		}
	case sim.KindStart, sim.KindCrash, sim.KindPause, sim.KindResume:
		return e.Kind.String()
	}
	return ""
}

// appendClock appends a vector clock as a line of JSON, without the nodes that stand at 0.
func appendClock(out []byte, net *sim.Network, clock []uint32) []byte {
	before := "{"
	for node, n := range clock {
		if n > 0 {
			out = strconv.AppendQuote(append(out, before...), net.Name(sim.NodeID(node)))
			out = strconv.AppendUint(append(out, ": "...), uint64(n), 10)
			before = ", "
		}
	}
	return append(out, "}\n"...)
}
