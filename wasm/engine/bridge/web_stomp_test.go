package bridge

import (
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"grapevine/wasm/labs"
)

// stomp.js need not name a protocol, reads texts, and cannot put a frame together.
func TestPagesGetSTOMPFramesWhole(t *testing.T) {
	b := bridge(t, labs.Find("queue/activemq"))
	<-b.live.serving
	c, err := pageOf(t, b, "http://localhost")
	if err != nil {
		t.Fatal(err)
	}
	c.SetDeadline(time.Now().Add(time.Minute))
	long := strings.Repeat("茶", 300_000)
	c.Write([]byte("CONNECT\n\n\x00SEND\ndestination:tea\n\n" + long + "\x00SEND\ndestination:tea\ncontent-length:3\n\n\x00\n!\x00SUBSCRIBE\ndestination:tea\n\n\x00"))
	for _, want := range []string{"", long, "\x00\n!"} {
		var got string
		told := websocket.Codec{Unmarshal: func(b []byte, kind byte, _ any) error {
			if _, got, _ = strings.Cut(string(b), "\n\n"); kind != websocket.TextFrame {
				t.Error("a frame is no text")
			}
			return nil
		}}
		if err := told.Receive(c, nil); err != nil || got != want+"\x00\n" {
			t.Fatalf("a body of %d bytes, expected %d; %v", len(got)-2, len(want), err)
		}
	}
}

type frameList []string

func (l *frameList) Write(b []byte) (int, error) {
	*l = append(*l, string(b))
	return len(b), nil
}

func TestSTOMPFramesInAnySplit(t *testing.T) {
	want := frameList{"RECEIPT\nreceipt-id:1\n\n\x00\n", "\n", "MESSAGE\ncontent-length:3\n\n\x00\n!\x00\n", "MESSAGE\n\n\n\ncontent-length:9\n\x00\n", "\n"}
	all := []byte(strings.Join(want, ""))
	for size := range len(all) {
		var got frameList
		frames := stompFrames(&got)
		for piece := range slices.Chunk(all, size+1) {
			frames.Write(piece)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("in pieces of %d bytes: %q", size+1, got)
		}
	}
}
