package bridge

import (
	"encoding/binary"
	"io"
	"math"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/wire"
)

// thriftAnswers writes each answer of a server of Thrift's at once, and alone. Its clients
// for pages begin to read anew with each of a WebSocket's messages.
func thriftAnswers(to io.Writer) io.Writer {
	return &wholeMessages{to: to, next: new(thriftEnds).next}
}

// thriftEnds finds where answers end.
type thriftEnds struct {
	finder wire.Finder // where no length stands before them
}

// next is the length of the first answer that is held; 0: it is not all there. What
// cannot be read is not held back.
func (e *thriftEnds) next(held []byte) int {
	const enough = 8 // to tell how the server speaks
	transport, protocol, known := thrift.Recognise(held)
	switch {
	case known && transport == thrift.Buffered:
		if e.finder == nil {
			e.finder = wire.NewFinder(protocol, math.MaxInt32)
		}
		if n, err := e.finder.Next(held); err == nil {
			return n
		}
	case known:
		if n := 4 + int(binary.BigEndian.Uint32(held)); n <= len(held) {
			return n
		}
		return 0
	case len(held) < enough:
		return 0
	}
	return len(held)
}
