package sim

// Coming calls visit for each stream to a peer that a running node has not closed, with the bytes that
// packets in flight will let it read. They arrive even if the peer has crashed or been cut off since.
// Nobody stands for any peer. Bytes that come after a silence longer than patience are left out; 0: none are.
func (n *Network) Coming(peer, node NodeID, patience Time, visit func(bytes []byte)) {
	if h := n.hostOf(node); h != nil && n.Up(node) && !n.Paused(node) {
		h.Streams(func(s *Stream) bool {
			if s.state.hears() && !s.finishing && (peer == Nobody || peer == s.peer) {
				visit(s.coming(n, node, patience))
			}
			return true
		})
	}
}

// piece is a run of a stream's bytes that has arrived beyond a gap, or is in flight.
type piece struct {
	offset int // from rcvNxt
	data   []byte
	due    Time
}

func (s *Stream) coming(n *Network, node NodeID, patience Time) (bytes []byte) {
	var pieces []piece
	for _, l := range s.islands {
		offset := ahead(l.from, s.rcvNxt)
		pieces = append(pieces, piece{offset, s.in.bytes()[s.unread+offset:][:l.to-l.from], 0})
	}
	for i := uint32(1); i < n.slab.used; i++ {
		if e := n.slab.at(i); e.what == isPacket && e.node == node && e.peer == s.peer {
			if g, ok := ParseSegment(n.payload(e)); ok && g.SourcePort == s.peerPort && g.DestinationPort == s.localPort {
				pieces = append(pieces, piece{ahead(g.SequenceNumber, s.rcvNxt), g.Data, e.at})
			}
		}
	}
	for heard := s.heardAt; ; {
		next := piece{due: Forever}
		for _, p := range pieces {
			if p.offset <= len(bytes) && len(bytes) < p.offset+len(p.data) && p.due < next.due {
				next = p
			}
		}
		if next.data == nil || patience > 0 && next.due > heard+patience {
			return bytes
		}
		bytes, heard = append(bytes, next.data[len(bytes)-next.offset:]...), max(heard, next.due)
	}
}

// hostOf is a node's host; nil if it has none.
func (n *Network) hostOf(node NodeID) *Host {
	role := &n.roles[n.RoleOf(node)]
	if hosts, ok := role.role.(interface{ Host(member int) *Host }); ok {
		return hosts.Host(int(node - role.span.First))
	}
	return nil
}
