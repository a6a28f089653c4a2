package grpc

import (
	"encoding/binary"

	"grapevine/protocols/grpc"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// conn carries one gRPC connection over a stream.
type conn struct {
	driver.Conn
	grpc   *grpc.Conn
	calls  *connCalls // nil for programs outside
	opened bool       // of a client: its dial has succeeded
}

// listener is told what happens on a connection.
type listener interface {
	event(h *sim.Host, c *conn, e grpc.Event)
}

func newConn(g *grpc.Conn, s *sim.Stream, t *connCalls, to listener) *conn {
	c := &conn{Conn: driver.Conn{Machine: machine.FromHTTP2(g), Stream: s, Marks: driver.MarkFunc(markFrames)}, grpc: g, calls: t}
	c.Drain = func(h *sim.Host) {
		for e, ok := g.Poll(); ok; e, ok = g.Poll() {
			to.event(h, c, e)
		}
		if g.Closed() {
			c.Close()
		}
	}
	s.User = c
	return c
}

// markFrames marks all that is written at once by what it is mainly about.
func markFrames(b []byte) (kind uint8, bytes int) { return kindOfFrames(b), len(b) }

// The kinds of packets, as the stage draws them.
const (
	kindHeaders uint8 = iota
	kindMessage
	kindStatus
	kindControl
	kindGoodbye
	kindTransport
)

// kindOfFrames is the kind of a packet with these HTTP/2 frames: RST_STREAM or GOAWAY if there is
// one, else the first DATA or HEADERS. b begins with a frame, or with the connection's preface.
func kindOfFrames(b []byte) uint8 {
	const head = 9
	const preface = 24
	if len(b) >= preface && string(b[:4]) == "PRI " {
		b = b[preface:]
	}
	kind := kindControl
	for len(b) >= head {
		length := int(binary.BigEndian.Uint32(b[:4]) >> 8)
		switch frame, last := b[3], b[4]&1 == 1; {
		case frame == 3 || frame == 7: // RST_STREAM, GOAWAY
			return kindGoodbye
		case kind != kindControl:
		case frame == 0:
			kind = kindMessage
		case frame == 1 && last: // our requests always have a body
			kind = kindStatus
		case frame == 1:
			kind = kindHeaders
		}
		b = b[min(head+length, len(b)):]
	}
	return kind
}
