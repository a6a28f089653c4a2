package bridge

import (
	"bytes"
	"io"
	"strconv"
)

// stompFrames writes each frame of a STOMP broker's at once, and alone, as ActiveMQ does.
// stomp.js takes the end of a WebSocket's message for that of a frame.
func stompFrames(to io.Writer) io.Writer { return &wholeMessages{to: to, next: nextFrame} }

// nextFrame is the length of the first frame or heart-beat that is held; 0: it is not all there.
func nextFrame(held []byte) int {
	const end = "\x00\n" // as stomp.Append writes it
	if bytes.HasPrefix(held, []byte("\n")) {
		return 1
	}
	head, body, _ := bytes.Cut(held, []byte("\n\n"))
	_, length, _ := bytes.Cut(head, []byte("\ncontent-length:"))
	length, _, _ = bytes.Cut(length, []byte("\n"))
	skip, _ := strconv.Atoi(string(length)) // so many bytes may hold a NUL
	skip = max(0, min(skip, len(body)))
	if n := bytes.Index(body[skip:], []byte(end)); n >= 0 {
		return len(held) - len(body) + skip + n + len(end)
	}
	return 0
}
