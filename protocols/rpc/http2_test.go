package rpc

import (
	"testing"

	"grapevine/protocols/http2"
)

// pass gives one end all that the other has for it.
func pass(from, to *http2.Conn) {
	out := from.Output()
	to.Receive(0, out)
	from.Sent(len(out))
}

// However a request ends of which flow control holds a part back, its bytes are counted off
// once, and its stream is free for the next one.
func TestHeldBackRequestEnds(t *testing.T) {
	const stream, window, size = 1, 1000, 1500
	for name, end := range map[string]func(client *overHTTP2, server *http2.Conn){
		"sent whole": func(client *overHTTP2, server *http2.Conn) {
			server.Consume(stream, window)
			pass(server, client.conn)
			client.Poll()
			server.SendHeaders(stream, emptyFields, true)
		},
		"reset": func(_ *overHTTP2, server *http2.Conn) { server.Reset(stream, http2.Cancel) },
		"answered early": func(_ *overHTTP2, server *http2.Conn) {
			server.SendHeaders(stream, okFields, false)
			server.SendData(stream, []byte("answer"), true)
		},
		"answered early, without a body": func(_ *overHTTP2, server *http2.Conn) { server.SendHeaders(stream, emptyFields, true) },
		"the write fails": func(client *overHTTP2, _ *http2.Conn) { // no peer can cause this: Writable comes for open streams only
			client.conn.Reset(stream, http2.Cancel)
			client.handle(http2.Event{Kind: http2.Writable, Stream: stream})
		},
	} {
		client := newHTTP2(TransportLimits{MaxStreams: 1}.withDefaults(), false)
		server := http2.NewServer(http2.Config{StreamWindowBytes: window})
		talk := func() {
			pass(client.conn, server)
			for _, ok := server.Poll(); ok; _, ok = server.Poll() {
			}
			pass(server, client.conn)
			client.Poll()
		}
		talk()
		if err := client.Send(0, make([]byte, size)); err != nil {
			t.Fatal(err)
		}
		if talk(); client.unsent != size-window {
			t.Fatalf("%d bytes are held back, expected %d", client.unsent, size-window)
		}
		end(client, server)
		if talk(); client.unsent != 0 || !client.conn.CanOpen() {
			t.Errorf("%s: %d bytes count as unsent, and the stream is free: %v", name, client.unsent, client.conn.CanOpen())
		}
	}
}
