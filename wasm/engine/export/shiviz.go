package export

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ShiViz returns the journal as ShiViz reads it by default: for each event a line of
// words, then the node and its vector clock. Left out are timers, disks and whatever the
// journal has forgotten.
func ShiViz(p *lab.Play) []byte {
	w := p.World
	clocks := make([][]uint32, w.Net.Nodes())
	sent := map[sim.EventID][]uint32{} // the senders' clocks, of packets under way
	var out []byte
	w.Net.Journal.WalkOn(0, func(e *sim.Event) {
		words := ""
		switch e.Kind {
		case sim.KindSend:
			words = "sends " + p.Lab.KindName(uint8(e.Code)).En + " to " + w.Net.Name(e.Peer)
		case sim.KindCopy:
			sent[e.ID] = sent[e.Cause]
			return
		case sim.KindDrop:
			delete(sent, e.Cause)
			return
		case sim.KindDeliver:
			words = "receives " + p.Lab.KindName(uint8(e.Code)).En + " from " + w.Net.Name(e.Peer)
		case sim.KindNote:
			if w.Say != nil {
				words = w.Say(e).En
			}
		case sim.KindStart, sim.KindCrash, sim.KindPause, sim.KindResume:
			words = e.Kind.String()
		}
		if words == "" {
			return
		}
		clock := clocks[e.Node]
		if clock == nil {
			clock = make([]uint32, len(clocks))
			clocks[e.Node] = clock
		}
		for i, n := range sent[e.Cause] {
			if e.Kind == sim.KindDeliver {
				clock[i] = max(clock[i], n)
			}
		}
		if e.Kind == sim.KindDeliver {
			delete(sent, e.Cause)
		}
		clock[e.Node]++
		if e.Kind == sim.KindSend {
			sent[e.ID] = slices.Clone(clock)
		}
		out = append(out, e.At.String()+" "+strings.ReplaceAll(words, "\n", " ")+"\n"+w.Net.Name(e.Node)+" {"...)
		first := true
		for i, n := range clock {
			if n == 0 {
				continue
			}
			if !first {
				out = append(out, ", "...)
			}
			first = false
			out = strconv.AppendQuote(out, w.Net.Name(sim.NodeID(i)))
			out = append(out, ": "...)
			out = strconv.AppendUint(out, uint64(n), 10)
		}
		out = append(out, "}\n"...)
	})
	return out
}
