package memberlist

import (
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// hub joins ends by their addresses. heard sees every packet and every piece of a
// stream; lost says which packets get lost.
type hub struct {
	mutex sync.Mutex
	ends  map[string]*end
	heard func(from, to string, stream bool, b []byte)
	lost  func(from, to string) bool
}

// end is the memberlist.Transport of one node.
type end struct {
	hub     *hub
	addr    *net.UDPAddr
	packets chan *memberlist.Packet
	streams chan net.Conn
}

func (h *hub) join(last byte) *end {
	e := &end{hub: h, addr: &net.UDPAddr{IP: net.IPv4(10, 0, 0, last).To4(), Port: port},
		packets: make(chan *memberlist.Packet, 1000), streams: make(chan net.Conn, 10)}
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.ends == nil {
		h.ends = map[string]*end{}
	}
	h.ends[e.addr.String()] = e
	return e
}

func (h *hub) find(from, to string, b []byte) *end {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.heard != nil {
		h.heard(from, to, false, b)
	}
	if h.lost != nil && h.lost(from, to) {
		return nil
	}
	return h.ends[to]
}

func (e *end) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return e.addr.IP, e.addr.Port, nil
}

func (e *end) WriteTo(b []byte, addr string) (time.Time, error) {
	if to := e.hub.find(e.addr.String(), addr, b); to != nil {
		to.packets <- &memberlist.Packet{Buf: slices.Clone(b), From: e.addr, Timestamp: time.Now()}
	}
	return time.Now(), nil
}

func (e *end) PacketCh() <-chan *memberlist.Packet { return e.packets }

func (e *end) DialTimeout(addr string, _ time.Duration) (net.Conn, error) {
	to := e.hub.find(e.addr.String(), addr, nil)
	if to == nil {
		return nil, fmt.Errorf("nobody listens at %s", addr)
	}
	ours, theirs := net.Pipe()
	to.streams <- theirs
	return &watched{ours, e, addr}, nil
}

func (e *end) StreamCh() <-chan net.Conn { return e.streams }
func (e *end) Shutdown() error           { return nil }

// watched lets the hub see what is written to a stream.
type watched struct {
	net.Conn
	end *end
	to  string
}

func (w *watched) Write(b []byte) (int, error) {
	w.end.hub.mutex.Lock()
	if w.end.hub.heard != nil {
		w.end.hub.heard(w.end.addr.String(), w.to, true, b)
	}
	w.end.hub.mutex.Unlock()
	return w.Conn.Write(b)
}
