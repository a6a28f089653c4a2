package own

import (
	"strconv"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// story follows a message that all nodes have to get: the notes that name it, and the
// copies among nodes that were lost.
type story struct {
	w      *world
	number int
	lost   map[loss]bool
}

// loss is what is told once, however often a node tries again.
type loss struct {
	from, to sim.NodeID
	why      sim.Why
}

func (s *story) tell(e *sim.Event) lab.Text {
	switch {
	case e.Kind == sim.KindNote:
		if said := s.w.say(e); lab.Names(said.En, s.number) {
			return said
		}
	case e.Kind == sim.KindDrop && uint8(e.Code) == kindBetween && s.isIn(e.Cause):
		l := loss{e.Peer, e.Node, e.Why}
		if s.lost[l] {
			return lab.Text{}
		}
		if s.lost == nil {
			s.lost = map[loss]bool{}
		}
		s.lost[l] = true
		from := s.w.net.Name(e.Peer)
		switch e.Why {
		case sim.WhyCut:
			return lab.Say("does not get #%d from %s: the network is cut between them", "收不到 %[2]s 发来的 #%[1]d：两者之间的网络中断了", s.number, from)
		case sim.WhyDown:
			return lab.Say("is down, and does not get #%d from %s", "已停机，收不到 %[2]s 发来的 #%[1]d", s.number, from)
		}
		return lab.Say("does not get #%d from %s: it is lost on the way", "收不到 %[2]s 发来的 #%[1]d：途中丢失", s.number, from)
	}
	return lab.Text{}
}

// isIn reports whether a packet passes the message on.
func (s *story) isIn(packet sim.EventID) bool {
	line, _ := s.w.net.Journal.Payload(packet)
	_, body := maelstrom.Cut(line)
	found, number := false, strconv.Itoa(s.number)
	messagesIn(body, func(m []byte) { found = found || string(m) == number })
	return found
}
