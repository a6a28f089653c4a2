package bridge

import (
	"bytes"
	"io"
	"strconv"
)

// stompFrames writes each frame of a STOMP broker's at once, and alone, as ActiveMQ does.
// stomp.js takes the end of a WebSocket's message for that of a frame.
type stompFrames struct {
	to   io.Writer
	held []byte // the beginning of the next one
}

// Write takes bytes of the stream, and passes on the frames that they complete.
func (f *stompFrames) Write(b []byte) (int, error) {
	f.held = append(f.held, b...)
	for n := f.next(); n > 0; n = f.next() {
		if _, err := f.to.Write(f.held[:n]); err != nil {
			return 0, err
		}
		f.held = f.held[n:]
	}
	return len(b), nil
}

// next is the length of the first frame or heart-beat that is held; 0: it is not all there.
func (f *stompFrames) next() int {
	const end = "\x00\n" // as stomp.Append writes it
	if bytes.HasPrefix(f.held, []byte("\n")) {
		return 1
	}
	head, body, _ := bytes.Cut(f.held, []byte("\n\n"))
	_, length, _ := bytes.Cut(head, []byte("\ncontent-length:"))
	length, _, _ = bytes.Cut(length, []byte("\n"))
	skip, _ := strconv.Atoi(string(length)) // so many bytes may hold a NUL
	skip = max(0, min(skip, len(body)))
	if n := bytes.Index(body[skip:], []byte(end)); n >= 0 {
		return len(f.held) - len(body) + skip + n + len(end)
	}
	return 0
}
