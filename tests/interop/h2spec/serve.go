package h2spec

import (
	"net"

	"grapevine/protocols/http2"
	"grapevine/protocols/machine"
	"grapevine/tests/interop/serve"
)

// talk runs a machine on a socket until the connection is over, and hands on its events.
func talk(socket net.Conn, c *http2.Conn, handle func(http2.Event)) error {
	return serve.Talk(socket, machine.FromHTTP2(c), func(int64) bool {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			handle(e)
		}
		return c.Closed()
	})
}

// Serve gives each connection that comes in to a server machine of its own,
// with a handler made for it, until the listener is closed.
func Serve(l net.Listener, config http2.Config, handler func(*http2.Conn) func(http2.Event)) {
	for {
		socket, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			c := http2.NewServer(config)
			talk(socket, c, handler(c))
		}()
	}
}

// Page answers every request, once it is whole, with the same body.
func Page(body []byte) func(*http2.Conn) func(http2.Event) {
	return func(c *http2.Conn) func(http2.Event) {
		rest := map[uint32][]byte{}
		send := func(stream uint32) {
			n, err := c.SendData(stream, rest[stream], true)
			rest[stream] = rest[stream][n:]
			if err != nil || len(rest[stream]) == 0 {
				delete(rest, stream)
			}
		}
		return func(e http2.Event) {
			switch e.Kind {
			case http2.Data:
				c.Consume(e.Stream, len(e.Bytes))
			case http2.Writable:
				send(e.Stream)
			case http2.Reset:
				delete(rest, e.Stream)
			}
			if e.End && c.SendHeaders(e.Stream, []http2.HeaderField{{Name: ":status", Value: "200"}}, false) == nil {
				rest[e.Stream] = body
				send(e.Stream)
			}
		}
	}
}
