package rpc

import (
	"slices"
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

// A client that holds its body back is told to send it, unless its head is refused.
func TestExpectOverHTTP2(t *testing.T) {
	for path, want := range map[string]string{"/rpc": "100", "/other": "404"} {
		client, server := http2.NewClient(http2.Config{}), newHTTP2(TransportLimits{}.withDefaults(), true)
		fields := append(slices.Clone(requestFields), http2.HeaderField{Name: "expect", Value: "100-Continue"})
		fields[2].Value = path
		stream, _ := client.Open(fields, false)
		pass(client, server.conn)
		server.Poll()
		pass(server.conn, client)
		got := ""
		for e, ok := client.Poll(); ok; e, ok = client.Poll() {
			got += http2.Value(e.Fields, ":status")
		}
		client.SendData(stream, []byte("frame"), true)
		pass(client, server.conn)
		if _, frame, _ := server.Poll(); got != want || (string(frame) == "frame") != (want == "100") {
			t.Errorf("%s: status %q, expected %s; the server read %q", path, got, want, frame)
		}
	}
}
