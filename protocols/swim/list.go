package swim

import "fmt"

// A whole list goes over a stream: the type, a head that says how many entries
// follow and whether somebody joins, the entries, and what the user adds.

// head is the beginning of a list.
type head struct {
	nodes, userBytes uint32
	join             bool
}

func (h *head) append(b []byte) []byte {
	b = appendBool(appendText(append(b, byte(States), 0x83), "Join"), h.join)
	b = appendUint(appendText(b, "Nodes"), h.nodes)
	return appendUint(appendText(b, "UserStateLen"), h.userBytes)
}

func (h *head) read(r *reader) {
	for range r.mapLength() {
		switch r.text() {
		case "Join":
			h.join = r.truth()
		case "Nodes":
			h.nodes = r.number(maxMembers)
		case "UserStateLen", "UserMsgLen":
			h.userBytes = r.number(maxUserBytes)
		default:
			r.skip(0)
		}
	}
}

const (
	maxMembers   = 100_000
	maxUserBytes = 20 << 20
	maxWaitBytes = 1 << 20 // of a stream: for the rest of one entry, or of what is compressed
)

// hearing is what a stream has said so far.
type hearing struct {
	waits   []byte // not yet understood
	begun   bool
	head    head
	entries []Message
	single  *Message // came in place of a list: a ping, an ack, or a user's own
	done    bool
	wrong   bool
	why     string // it is wrong
}

// hear reads on.
func (h *hearing) hear(b []byte) {
	h.waits = append(h.waits, b...)
	for h.step() && !h.done {
	}
	if len(h.waits) > maxWaitBytes {
		h.wrong, h.why = true, fmt.Sprintf("more than %d bytes came, and no end of an entry", maxWaitBytes)
	}
	if h.wrong || h.done {
		h.waits = nil
	}
}

// step reads the head or an entry; false: it is not all there, or wrong.
func (h *hearing) step() bool {
	if h.begun && h.head.nodes == 0 {
		n := min(len(h.waits), int(h.head.userBytes))
		h.waits, h.head.userBytes = h.waits[n:], h.head.userBytes-uint32(n)
		h.done = h.head.userBytes == 0
		return h.done
	}
	if len(h.waits) == 0 {
		return false
	}
	r := reader{b: h.waits}
	m := Message{Type: States}
	switch {
	case h.begun:
		m.readMap(&r)
	case Type(h.waits[0]) == compressed:
		inner, short, err := unpack(h.waits)
		if h.wrong = err != nil && !short; err != nil {
			h.why = err.Error()
			return false
		}
		h.waits = inner
		return len(inner) > 0 && Type(inner[0]) != compressed
	case Type(h.waits[0]) == Ping || Type(h.waits[0]) == Ack:
		m.Type, r.at = Type(h.waits[0]), 1
		m.readMap(&r)
	case Type(h.waits[0]) == user:
		h.single, r.at = &Message{Type: user}, 1
		h.head.read(&r)
	case Type(h.waits[0]) == States:
		r.at = 1
		h.head.read(&r)
	case Type(h.waits[0]) == labelled && (len(h.waits) < 2 || len(h.waits) <= 2+int(h.waits[1])):
		// memberlist writes the label by itself. What it writes next to a stream that was
		// ended is answered by a reset, which takes the reason with it.
		return false
	default:
		r.wrong = unexpected(Type(h.waits[0]), "a list of members")
	}
	if h.wrong, h.why = r.wrong != "", r.wrong; !r.ok() {
		return false
	}
	h.waits = h.waits[r.at:]
	switch {
	case h.begun:
		h.entries, h.head.nodes = append(h.entries, m), h.head.nodes-1
	case m.Type != States:
		h.single, h.done = &m, true
	default:
		h.begun = true
	}
	return true
}
