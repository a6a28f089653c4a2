package export

import (
	"strconv"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ShiViz returns the journal as ShiViz reads it by default: for each event a line of
// words, then the node and its vector clock. Timers and disks are left out.
//
// Among a thousand nodes one clock takes 20 KB, so the file ends with the event that brings
// it to mostBytes. What it lacks of the run, at either end, a node called "journal" says;
// lacks tells the same to whoever saves it.
func ShiViz(p *lab.Play, mostBytes int) (file []byte, lacks []lab.Text) {
	net := p.World.Net
	out := []byte("\n\n") // ShiViz takes a file's first two lines for its settings: empty ones are the defaults
	said := 0
	say := func(words string) {
		said++
		out = append(out, words+"\njournal {\"journal\": "+strconv.Itoa(said)+"}\n"...)
	}
	if words, notice := leftOut(&net.Journal); words != "" {
		say(words)
		lacks = append(lacks, notice)
	}
	names := map[sim.NodeID]string{} // in quotes
	clocks := map[sim.NodeID]clock{}
	sent := map[sim.EventID]clock{} // the senders' clocks, of packets under way
	full := false
	net.Journal.WalkOn(0, func(e *sim.Event) {
		if full {
			return
		}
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
		if full = len(out) >= mostBytes; full {
			say(e.At.String() + " the file is full: the events from here on are left out")
			lacks = append(lacks, lab.Say("The file is full at %v: later events are left out.", "文件写到 %v 就满了，之后的事件没有保存。", e.At))
			return
		}
		now := clocks[e.Node]
		if now == nil {
			names[e.Node] = strconv.Quote(net.Name(e.Node))
		}
		now = now.after(e.Node)
		switch e.Kind {
		case sim.KindDeliver:
			now = now.with(sent[e.Cause])
			delete(sent, e.Cause)
		case sim.KindSend:
			sent[e.ID] = now
		}
		clocks[e.Node] = now
		out = append(out, e.At.String()+" "+words+"\n"+net.Name(e.Node)+" "...)
		out = now.appendTo(out, names)
	})
	return out, lacks
}

// leftOut says what a journal lacks of its run, in the file and to a visitor; "" if it has all.
func leftOut(j *sim.Journal) (string, lab.Text) {
	switch after, at := j.Begins(); {
	case j.Level() != sim.All:
		return at.String() + " in a network this large the journal keeps only the events of a node that is picked",
			lab.Say("In a network this large, the file has only the events of a node that is picked.", "网络太大，文件里只有选中的节点的事件。")
	case after > 0:
		return at.String() + " the journal begins here: the run's first " + strconv.FormatUint(uint64(after), 10) + " events are left out",
			lab.Say("The file begins at %v: earlier events are left out.", "文件从 %v 开始，之前的事件没有保存。", at)
	}
	return "", lab.Text{}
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
