package thrift

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"grapevine/protocols/thrift/wire"
)

// framed puts each message behind its length. It reads frames as TFramedTransport of
// lib/py does: one may hold several messages, or a part of one. So a message that its sender
// has cut short gets no error: its rest is awaited in the next frame.
type framed struct {
	protocol wire.Protocol
	maxBytes int
	finder   wire.Finder
	left     int    // bytes of the last frame that lie behind the last message
	seen     int    // bytes that were read for the coming message, with the frames' lengths
	joined   []byte // its parts so far; nil while it may lie in one frame
	zeros    int    // bytes at the last frame's end that are padding, unless the next frame continues them
}

const frameHead = 4

func newFramed(p wire.Protocol, maxBytes int) *framed {
	return &framed{protocol: p, maxBytes: maxBytes, finder: wire.NewFinder(p, maxBytes)}
}

func (f *framed) next(b []byte) (found, error) {
	for {
		part, err := f.nextPart(b)
		if part == nil {
			return found{}, err
		}
		if f.zeros > 0 && !beginsMessage(f.protocol, part) {
			f.joined = make([]byte, f.zeros)
		}
		f.zeros = 0
		message := part
		if f.joined != nil {
			f.joined = append(f.joined, part...)
			message = f.joined
		}
		n, err := f.finder.Next(message)
		switch {
		case err != nil && f.joined != nil: // nothing tells in which frame the next message begins
			return found{}, err
		case err != nil || len(part) == 0: // whoever reads the message says what is wrong with it
			f.finder = wire.NewFinder(f.protocol, f.maxBytes)
		case n == 0:
			if f.joined == nil {
				f.joined = bytes.Clone(part)
			}
			continue
		case beginsMessage(f.protocol, message[n:]):
			f.left, message = len(message)-n, message[:n]
		case mayBeginLength(f.protocol, message[n:]):
			f.zeros = len(message) - n
		}
		taken := f.seen - f.left
		f.seen, f.joined = 0, nil
		return found{bytes: taken, message: message, protocol: f.protocol}, nil
	}
}

// nextPart returns the rest of the last frame, or else what is in the next; nil: it is not all there.
func (f *framed) nextPart(b []byte) ([]byte, error) {
	if f.left > 0 {
		f.seen, f.left = f.left, 0
		return b[:f.seen], nil
	}
	frame, err := frameOf(b[f.seen:], f.maxBytes)
	if frame != nil {
		f.seen += frameHead + len(frame)
	}
	return frame, err
}

// beginsMessage tells a frame's next message from padding, which is dropped as by
// TNonblockingServer of lib/java.
func beginsMessage(p wire.Protocol, b []byte) bool {
	switch {
	case len(b) == 0:
		return false
	case p == wire.JSON:
		return bytes.HasPrefix(bytes.TrimLeft(b, " \t\r\n"), []byte("["))
	case p == wire.Compact:
		return b[0] == 0x82
	}
	// Without a version, the length of the method's name comes first.
	return b[0] == 0x80 || len(b) >= 4 && string(b[:3]) == "\x00\x00\x00" && b[3] > 0
}

// mayBeginLength says whether b is too short to tell padding from the length of a method's name.
func mayBeginLength(p wire.Protocol, b []byte) bool {
	return (p == wire.Binary || p == wire.OldBinary) && bytes.HasPrefix([]byte{0, 0, 0}, b)
}

// frameOf returns what is in the frame that b begins with; nil: it is not all there.
func frameOf(b []byte, maxBytes int) ([]byte, error) {
	if len(b) < frameHead {
		return nil, nil
	}
	n := binary.BigEndian.Uint32(b)
	if uint64(n) > uint64(maxBytes) {
		return nil, fmt.Errorf("thrift: a frame of %d bytes is announced, expected at most %d; does the other end frame its messages?", n, maxBytes)
	}
	if len(b) < frameHead+int(n) {
		return nil, nil
	}
	return b[frameHead : frameHead+int(n)], nil
}

func (f *framed) begin(b []byte, _ *cover) []byte { return append(b, 0, 0, 0, 0) }

func (f *framed) end(b []byte, from int) []byte {
	binary.BigEndian.PutUint32(b[from:], uint32(len(b)-from-frameHead))
	return b
}
