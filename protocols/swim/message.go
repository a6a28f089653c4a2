package swim

import (
	"fmt"
	"strconv"
)

// Type is the first byte of a message.
type Type uint8

// The types of memberlist's messages.
const (
	Ping Type = iota
	PingReq
	Ack
	SuspectNews
	AliveNews
	FaultyNews // From is the member itself: it leaves
	States     // a whole list, on a stream
	compound
	user
	compressed
	encrypted
	Nack // a helper has heard nothing either
	checksummed
	failure
	labelled Type = 244 // a text is in front, which all members of a group have in common
)

var typeNames = [...]string{"ping", "ping-req", "ack", "suspect", "alive", "faulty", "states", "compound", "user",
	"compressed", "encrypted", "nack", "checksum", "error"}

// String names the type.
func (t Type) String() string {
	if int(t) < len(typeNames) {
		return typeNames[t]
	}
	return "type " + strconv.Itoa(int(t))
}

// Bytes are bytes that do not change, and so can be compared.
type Bytes string

// Addr is where a member is: 4 or 16 bytes, and a port.
type Addr struct {
	IP   Bytes
	Port uint16
}

// String writes it as people do.
func (a Addr) String() string {
	if len(a.IP) == 4 {
		return fmt.Sprintf("%d.%d.%d.%d:%d", a.IP[0], a.IP[1], a.IP[2], a.IP[3], a.Port)
	}
	return fmt.Sprintf("[%x]:%d", string(a.IP), a.Port)
}

// Message is a message of any type. Each has only some of the fields: see parts.
type Message struct {
	Type        Type
	SeqNo       uint32 // ties an answer to its question
	Node        string // whom it is for, or about
	From        string // who suspects
	Incarnation uint32
	Addr        Addr // of the node it is about
	Source      Addr // where an answer is to go
	SourceNode  string
	WantsNack   bool
	State       State
	Payload     Bytes
	Meta        Bytes
	Versions    Bytes
	algorithm   uint32
}

// part is a field of a message on the wire: a name, and a value in the place that
// at returns.
type part struct {
	name     string
	optional bool // left out if it has nothing to say
	at       func(m *Message) any
}

var (
	seqNo       = part{"SeqNo", false, func(m *Message) any { return &m.SeqNo }}
	incarnation = part{"Incarnation", false, func(m *Message) any { return &m.Incarnation }}
	node        = part{"Node", false, func(m *Message) any { return &m.Node }}
	from        = part{"From", false, func(m *Message) any { return &m.From }}
	addr        = part{"Addr", false, func(m *Message) any { return &m.Addr.IP }}
	port        = part{"Port", false, func(m *Message) any { return &m.Addr.Port }}
	meta        = part{"Meta", false, func(m *Message) any { return &m.Meta }}
	vsn         = part{"Vsn", false, func(m *Message) any { return &m.Versions }}
	payload     = part{"Payload", false, func(m *Message) any { return &m.Payload }}
	sourceAddr  = part{"SourceAddr", true, func(m *Message) any { return &m.Source.IP }}
	sourceNode  = part{"SourceNode", true, func(m *Message) any { return &m.SourceNode }}
	sourcePort  = part{"SourcePort", true, func(m *Message) any { return &m.Source.Port }}
)

// parts are the fields of each type, in their order on the wire: by name.
var parts = [...][]part{
	Ping: {node, seqNo, sourceAddr, sourceNode, sourcePort},
	PingReq: {{"Nack", false, func(m *Message) any { return &m.WantsNack }}, node, port, seqNo, sourceAddr, sourceNode, sourcePort,
		{"Target", false, func(m *Message) any { return &m.Addr.IP }}},
	Ack:         {payload, seqNo},
	SuspectNews: {from, incarnation, node},
	AliveNews:   {addr, incarnation, meta, node, port, vsn},
	FaultyNews:  {from, incarnation, node},
	// One entry of a list.
	States: {addr, incarnation, meta, {"Name", false, func(m *Message) any { return &m.Node }}, port,
		{"State", false, func(m *Message) any { return &m.State }}, vsn},
	compressed: {{"Algo", false, func(m *Message) any { return &m.algorithm }}, {"Buf", false, func(m *Message) any { return &m.Payload }}},
	Nack:       {seqNo},
	failure:    {{"Error", false, func(m *Message) any { return &m.Payload }}},
}

// Append writes a message of its own: its type and its fields.
func (m *Message) Append(b []byte) []byte { return m.appendMap(append(b, byte(m.Type))) }

func (m *Message) appendMap(b []byte) []byte {
	head := len(b)
	b = append(b, 0x80)
	for _, p := range parts[m.Type] {
		value := p.at(m)
		if p.optional && empty(value) {
			continue
		}
		b[head]++
		b = appendText(b, p.name)
		switch v := value.(type) {
		case *uint32:
			b = appendUint(b, *v)
		case *uint16:
			b = appendUint(b, uint32(*v))
		case *State:
			b = appendUint(b, uint32(*v))
		case *string:
			b = appendText(b, *v)
		case *Bytes:
			if *v == "" {
				b = append(b, isNil)
			} else {
				b = appendText(b, string(*v))
			}
		case *bool:
			b = appendBool(b, *v)
		}
	}
	return b
}

func empty(value any) bool {
	switch v := value.(type) {
	case *uint16:
		return *v == 0
	case *string:
		return *v == ""
	case *Bytes:
		return *v == ""
	}
	return false
}

// readMap reads the fields of a message whose type is known. Those that it does
// not know it skips, as memberlist does.
func (m *Message) readMap(r *reader) {
	for range r.mapLength() {
		name, value := r.text(), any(nil)
		for i := range parts[m.Type] {
			if p := &parts[m.Type][i]; p.name == name {
				value = p.at(m)
			}
		}
		switch v := value.(type) {
		case *uint32:
			*v = r.number(1<<32 - 1)
		case *uint16:
			*v = uint16(r.number(1<<16 - 1))
		case *State:
			*v = State(r.number(uint32(Left)))
		case *string:
			*v = r.text()
		case *Bytes:
			*v = Bytes(r.text())
		case *bool:
			*v = r.truth()
		default:
			r.skip(0)
		}
	}
}
