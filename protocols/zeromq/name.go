package zeromq

import "encoding/binary"

// identify gives a ROUTER's or REP's peer its name: the one it has said, or a number
// behind a zero. A second peer of a name is connected, and never heard. Who comes
// again on the same pipe keeps the name, unless the socket is Immediate.
func (s *Socket) identify(p *pipe) {
	if s.kind != Router && s.kind != Rep || p.name != "" || p.mute {
		return
	}
	name := string(p.peer.Identity)
	if name == "" {
		name = string(binary.BigEndian.AppendUint32([]byte{0}, s.number))
		s.number++
	}
	if s.names[name] != nil {
		p.mute = true
		s.tell(Event{Kind: Ignored, Pipe: p.id})
		return
	}
	p.name, s.names[name] = name, p
}
