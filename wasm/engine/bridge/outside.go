package bridge

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// roleName is the role of the nodes that stand for the outside.
const roleName = "outside"

// hosts is the role of the outside: member i dials listener i.
type hosts = *sim.Hosts[*outside]

// outside is the virtual end of the connections to one listener, and of the datagrams.
type outside struct {
	sim.Idle
	post post
}

// post sends a datagram to a program's port, from where a member of the outside stands.
type post func(member int, port uint16, b []byte)

// Datagram is one that the node sends to a program's port.
func (o *outside) Datagram(h *sim.Host, _ sim.NodeID, _, port uint16, b []byte) {
	o.post(h.Member(), port, b)
}

// connOf is the connection that a stream of ours belongs to.
func connOf(s *sim.Stream) *conn { return s.User.(*conn) }

// Start keeps one timer waiting, so that a network in which nothing happens is
// not over: something may come from outside.
func (*outside) Start(h *sim.Host) { h.After(sim.Forever, 0) }

func (*outside) Opened(_ *sim.Host, s *sim.Stream)   { connOf(s).opened = true }
func (*outside) Data(_ *sim.Host, s *sim.Stream)     { connOf(s).drain() }
func (*outside) Writable(_ *sim.Host, s *sim.Stream) { connOf(s).fill() }

func (*outside) Closed(_ *sim.Host, s *sim.Stream) {
	connOf(s).over(s.Err())
	s.User = nil // the stream may stay in TIME-WAIT, and would keep the connection's buffers
}

// Room of the outside's streams, in bytes. The lab's own nodes keep to their own limits.
const (
	segmentBytes = 32 << 10
	streamBytes  = 256 << 10
)

// withOutside is the lab with the outside as one role more, and without an end.
func withOutside(l *lab.Lab, made *hosts, post post) *lab.Lab {
	open := *l
	open.Build = func(v lab.Values, seed uint64) (*lab.World, error) {
		w, err := l.Build(v, seed)
		if err != nil || len(w.Listeners) == 0 {
			return w, err
		}
		h := sim.NewHosts(len(w.Listeners), func(int) *outside { return &outside{post: post} })
		h.Limits.SegmentBytes, h.Limits.SendBytes, h.Limits.ReceiveBytes = segmentBytes, streamBytes, streamBytes
		h.Limits.Streams = 2 * maxConnections // fewer than a host has ports: those in TIME-WAIT give way
		// A paused node acknowledges nothing. The labs' streams give it up within half a minute, these after 15 minutes.
		h.Limits.Tries, h.Limits.SynTries, h.Limits.MaxRTO = 60, 60, 16*sim.Second
		*made = h
		roles := w.Net.Roles()
		id := w.Net.AddRole(roleName, len(w.Listeners), h)
		for r := range roles {
			w.Net.Connect(id, sim.RoleID(r), sim.Link{})
			w.Net.Connect(sim.RoleID(r), id, sim.Link{})
		}
		w.Net.Finished, w.End = nil, sim.Forever
		return w, nil
	}
	return &open
}
