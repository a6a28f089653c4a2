package ownrpc

import (
	"bytes"

	"grapevine/protocols/machine"
	"grapevine/protocols/rpc"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// pipe carries the frames of one connection, over a stream or over datagrams.
type pipe struct {
	rpc.Transport
	driver.Conn
	kind uint8 // of what is being written
}

// newPipe makes one of a transport; stream is nil for datagrams.
func newPipe(t rpc.Transport, stream *sim.Stream, peer sim.NodeID, port uint16) *pipe {
	p := &pipe{Transport: t, Conn: driver.Conn{Machine: machine.FromTransport(t), Stream: stream,
		To: driver.Address{Node: peer, Port: port, FromPort: rpcPort}}, kind: kindStream}
	p.Marks = driver.MarkFunc(func(b []byte) (uint8, int) { return p.kind, len(b) })
	return p
}

// send puts a frame on its way, marked by what it says.
func (p *pipe) send(h *sim.Host, slot uint32, frame []byte) error {
	err := p.Send(slot, frame)
	p.kind = kindOf(frame)
	p.Flush(h)
	p.kind = kindStream
	return err
}

// markByBody marks a request of HTTP/1.1 that may have waited for its turn, and so goes out
// later than in send.
func markByBody(request []byte) (uint8, int) {
	_, frame, _ := bytes.Cut(request, []byte("\r\n\r\n"))
	return kindOf(frame), len(request)
}

// The kinds of packets, in the order of the labs' tables.
const (
	kindRequest uint8 = iota
	kindAgain         // a request that was sent before
	kindReply
	kindError
	kindStream // of the transport's own: SYN, acknowledgements, settings
	kindCancel
)

// kindOf is the kind of the packet that carries a frame.
func kindOf(frame []byte) uint8 {
	f, err := rpc.ReadFrame(frame)
	switch {
	case err != nil:
		return kindStream // an empty answer
	case f.Kind == rpc.Request && f.Attempt > 0:
		return kindAgain
	case f.Kind == rpc.Request:
		return kindRequest
	case f.Kind == rpc.Reply:
		return kindReply
	case f.Kind == rpc.Cancel:
		return kindCancel
	}
	return kindError
}
