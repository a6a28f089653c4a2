package bridge

import (
	"bytes"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"grapevine/wasm/labs"
)

// rawPage is a page's WebSocket to a node, and the connection that carries it.
func rawPage(t *testing.T, b *Bridge, node int) (*websocket.Conn, *net.TCPConn) {
	t.Helper()
	tcp := dial(t, b, node)
	tcp.SetDeadline(time.Now().Add(time.Minute))
	config, _ := websocket.NewConfig("ws://"+b.Nodes()[node].Addr, "http://localhost")
	socket, err := websocket.NewClient(config, tcp)
	if err != nil {
		t.Fatal(err)
	}
	return socket, tcp
}

// A page that closes gets one Close frame and nothing after it: from a node that still
// writes and then closes too, and from one that never does.
func TestPagesClose(t *testing.T) {
	b := bridge(t, &webLab)
	normal := []byte("\x88\x02\x03\xe8") // Close, with code 1000
	for round := range 200 {
		socket, tcp := rawPage(t, b, round%2)
		for range round / 2 {
			socket.Write([]byte("tea"))
		}
		socket.WriteClose(1000)
		got, err := io.ReadAll(tcp)
		if _, after, found := bytes.Cut(got, normal); err != nil || !found || len(after) > 0 {
			t.Fatalf("round %d: got %q, %v", round, got, err)
		}
	}
}

// A page that closes and reads no more is not waited for for ever.
func TestPagesCloseUnread(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	b := bridge(t, labs.Find("queue/activemq"))
	<-b.live.serving
	socket, tcp := rawPage(t, b, 0)
	tcp.SetReadBuffer(64 << 10)
	io.WriteString(socket, "CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/big\n\n\x00")
	io.WriteString(socket, "SEND\ndestination:/queue/big\n\n"+strings.Repeat("x", 16<<20)+"\x00")
	if _, err := io.CopyN(io.Discard, tcp, 1000); err != nil { // the message's frame has begun
		t.Fatal(err)
	}
	socket.WriteClose(1000)
	for end := time.Now().Add(time.Minute); b.live.alive.Load() > 0; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the connection is still there")
		}
	}
}
