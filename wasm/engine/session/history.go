package session

import (
	"encoding/binary"
	"slices"
	"sort"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// maxHistory is how many packets and marks a history remembers. Beyond it, it begins
// anew with what the journal still has.
const maxHistory = 400_000

// history is the journal as the sequence view needs it: packets with their ends, and
// what the nodes did. It reads each event once, so that a long run costs no more
// than a short one to look at.
type history struct {
	seen    sim.EventID
	begins  sim.Time  // nothing older is known
	packets []passage // in order of their sending
	doings  []doing   // in order of their ends
	marks   []mark
	lanes   map[sim.NodeID]lane // of those that ever were at something
	longest sim.Time            // that a packet was on its way
	beats   [256]bool           // the kinds of packets that only say that somebody is there
	shown   lanes               // by the view, last time

	latest  map[way]sim.EventID // packet that arrived
	arrival sim.EventID         // the last of all, and its packet's place
	arrived int
}

// passage is one packet's way.
type passage struct {
	id, arrival sim.EventID // arrival is 0 while it flies, and when it died
	sent, end   sim.Time
	from, to    sim.NodeID
	size        uint32
	kind, fate  uint8
	copied      bool // by the network
	idle        bool // a heartbeat, or nothing but an acknowledgement of the transport's
	again       bool // it says what the one before it on this way did
	noted       bool // somebody said something on account of it
}

// routine reports whether a packet brought nothing new, as far as the journal tells.
func (p *passage) routine() bool {
	return p.fate == api.FateArrived && (p.idle || p.again) && !p.noted
}

// way is where packets that may repeat each other follow one another.
type way struct {
	from, to sim.NodeID
	ports    [2]uint16 // a stream's
	size     uint32
	kind     uint8
}

type doing struct {
	node     sim.NodeID
	from, to sim.Time
	what     uint8
}

type mark struct {
	id   sim.EventID
	at   sim.Time
	node sim.NodeID
	kind uint8
}

// lane is what a node is at, and since when.
type lane struct {
	doing uint8
	since sim.Time
}

func newHistory(kinds []lab.Kind) *history {
	h := &history{}
	for i, k := range kinds {
		h.beats[uint8(i)] = k.ID == "beat" || k.ID == "heartbeat"
	}
	return h
}

// catchUp reads what the journal has had since the last time.
func (h *history) catchUp(w *lab.World) {
	j := &w.Net.Journal
	after, since := j.Begins()
	total := sim.EventID(j.Total())
	if h.lanes == nil || h.seen < after || h.seen > total || len(h.packets)+len(h.marks) > maxHistory {
		*h = history{seen: after, begins: since, lanes: map[sim.NodeID]lane{}, latest: map[way]sim.EventID{}, arrived: -1, beats: h.beats, shown: h.shown,
			packets: h.packets[:0], doings: h.doings[:0], marks: h.marks[:0]}
	}
	j.WalkOn(h.seen, func(e *sim.Event) { h.event(w, e) })
	h.seen = total
}

func (h *history) event(w *lab.World, e *sim.Event) {
	if int(e.Node) >= w.Net.Nodes() {
		return
	}
	switch e.Kind {
	case sim.KindSend, sim.KindCopy:
		if int(e.Peer) < w.Net.Nodes() {
			h.packets = append(h.packets, passage{id: e.ID, from: e.Node, to: e.Peer, sent: e.At, end: sim.Time(e.Value), size: e.Size,
				kind: uint8(e.Code), copied: e.Kind == sim.KindCopy})
		}
	case sim.KindDeliver, sim.KindDrop:
		h.end(w, e)
	case sim.KindCrash, sim.KindStart, sim.KindNote:
		l := h.lanes[e.Node]
		was := l
		if h.does(w, e, &l); l != was {
			h.lanes[e.Node] = l
		}
	}
}

// does takes in an event that may change what its node is at.
func (h *history) does(w *lab.World, e *sim.Event, l *lane) {
	switch e.Kind {
	case sim.KindCrash:
		h.mark(e, api.MarkCrash)
		h.turn(e, l, 0)
	case sim.KindStart:
		if e.At > 0 {
			h.mark(e, api.MarkStart)
		}
	case sim.KindNote:
		h.mark(e, api.MarkNote)
		if h.arrived >= 0 && e.Cause == h.arrival {
			h.packets[h.arrived].noted = true
		}
		if w.Doing == nil {
			return
		}
		if what := w.Doing(e); what != lab.Unsaid {
			h.turn(e, l, doings[what])
		}
	}
}

var doings = [...]uint8{lab.Unsaid: 0, lab.Resting: 0, lab.Working: api.DoingWork, lab.Waiting: api.DoingWait}

// turn ends what a node was at, and begins the next; 0 is nothing.
func (h *history) turn(e *sim.Event, l *lane, next uint8) {
	if l.doing != 0 && l.since < e.At {
		h.doings = append(h.doings, doing{e.Node, l.since, e.At, l.doing})
	}
	*l = lane{next, e.At}
}

func (h *history) mark(e *sim.Event, kind uint8) {
	h.marks = append(h.marks, mark{e.ID, e.At, e.Node, kind})
}

// find returns the place of a packet, -1 if it is not known.
func (h *history) find(id sim.EventID) int {
	i := sort.Search(len(h.packets), func(i int) bool { return h.packets[i].id >= id })
	if i == len(h.packets) || h.packets[i].id != id {
		return -1
	}
	return i
}

// end takes in what became of a packet.
func (h *history) end(w *lab.World, e *sim.Event) {
	i := h.find(e.Cause)
	if i < 0 {
		return
	}
	p := &h.packets[i]
	p.end = e.At
	h.longest = max(h.longest, p.end-p.sent)
	switch {
	case e.Kind == sim.KindDrop && e.Why == sim.WhyDown:
		p.fate = api.FateRefused
		return
	case e.Kind == sim.KindDrop:
		p.fate = api.FateLost
		return
	}
	p.fate, p.arrival = api.FateArrived, e.ID
	h.arrived, h.arrival = i, e.ID
	p.idle = h.beats[p.kind] || acknowledges(w, p)
	if w.Say != nil { // where nodes say nothing, nothing is known to be old
		says, ports := said(w, p.id)
		on := way{p.from, p.to, ports, p.size, p.kind}
		before, _ := said(w, h.latest[on])
		p.again = repeats(before, says)
		h.latest[on] = p.id
	}
}

// acknowledges reports whether a packet is a stream's, and says only what has come.
func acknowledges(w *lab.World, p *passage) bool {
	if p.size != sim.SegmentHeaderBytes {
		return false
	}
	payload, _ := w.Net.Journal.Payload(p.id)
	g, ok := sim.ParseSegment(payload)
	return ok && g.Flags == sim.ACK
}

// said is what a packet carries for those who talk by it.
func said(w *lab.World, id sim.EventID) (says []byte, ports [2]uint16) {
	payload, _ := w.Net.Journal.Payload(id)
	if g, ok := sim.ParseSegment(payload); ok {
		return g.Data, [2]uint16{g.SourcePort, g.DestinationPort}
	}
	return payload, ports
}

// repeats reports whether b says the same as a, but for one number of four bytes that
// has grown: requests are numbered, and so are their answers.
func repeats(a, b []byte) bool {
	if len(a) != len(b) || len(a) == 0 {
		return false
	}
	first, last := 0, len(a)-1
	for first < len(a) && a[first] == b[first] {
		first++
	}
	if first == len(a) {
		return true
	}
	for a[last] == b[last] {
		last--
	}
	for at := max(last-3, 0); at <= first && at+4 <= len(a); at++ {
		// A count begins with 0. So may a length, with a message's number behind it: "#7".
		counts := a[at] == 0 && b[at] == 0 && !slices.Contains(a[at:first], '#')
		if counts && binary.BigEndian.Uint32(a[at:]) < binary.BigEndian.Uint32(b[at:]) {
			return true
		}
	}
	return false
}

// outages visits the stretches in which a node is down or paused, also those to come. They are
// read from the script: the journal may begin later, or follow another node.
func outages(script []sim.Action, node sim.NodeID, visit func(doing)) {
	d := doing{node: node}
	turn := func(at sim.Time, next uint8) {
		if d.to = at; d.what != 0 {
			visit(d)
		}
		d.from, d.what = at, next
	}
	for i := range script {
		a := &script[i]
		switch verb := a.Verb(); {
		case !a.Concerns(node):
		case verb == "crash" && d.what != api.DoingDown:
			turn(a.At, api.DoingDown)
		case verb == "pause" && d.what == 0:
			turn(a.At, api.DoingHeld)
		case verb == "restart" && d.what == api.DoingDown, verb == "resume" && d.what == api.DoingHeld:
			turn(a.At, 0)
		}
	}
	turn(sim.Forever, 0)
}
