package bridge

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/websocket"

	"grapevine/wasm/labs"
)

// Thrift's clients read each of a WebSocket's messages as one answer.
func TestPagesGetLongAnswersWhole(t *testing.T) {
	b := bridge(t, labs.Find("rpc/thrift"))
	<-b.live.serving
	c, err := pageOf(t, b, "http://localhost")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Repeat("tea ", 1<<18) // more than a connection has under way
	c.Write([]byte("\x00\x10\x00\x1e\x80\x01\x00\x01\x00\x00\x00\x0atestString\x00\x00\x00\x01\x0b\x00\x01\x00\x10\x00\x00" + text + "\x00"))
	var got string
	if err := websocket.Message.Receive(c, &got); err != nil || !strings.HasSuffix(got, text+"\x00") {
		t.Errorf("got %d bytes of an answer with a text of %d, %v", len(got), len(text), err)
	}
}

// frames are what is written, each apart.
type frames []string

func (f *frames) Write(b []byte) (int, error) {
	*f = append(*f, string(b))
	return len(b), nil
}

func TestAnswersWhereverTheyAreCut(t *testing.T) {
	const binary = "\x80\x01\x00\x02\x00\x00\x00\x03zip\x00\x00\x00\x01\x00"
	for name, answer := range map[string]string{
		"binary":  binary,
		"compact": "\x82\x41\x01\x03zip\x00",
		"JSON":    `[1,"ping",2,1,{"0":{"str":"]"}}]`,
		"framed":  "\x00\x00\x00\x10" + binary,
		"header":  "\x00\x00\x00\x1e\x0f\xff\x00\x00\x00\x00\x00\x01\x00\x01\x00\x00\x00\x00" + binary,
	} {
		all := []byte(strings.Repeat(answer, 3))
		for size := 1; size <= len(all); size++ {
			var got frames
			to := thriftAnswers(&got)
			for piece := range slices.Chunk(all, size) {
				to.Write(piece)
			}
			if !slices.Equal(got, frames{answer, answer, answer}) {
				t.Fatalf("%s, in pieces of %d bytes: %q", name, size, got)
			}
		}
	}
}
