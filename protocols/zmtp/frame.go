package zmtp

import (
	"bytes"
	"encoding/binary"
)

// Flags of a frame.
const (
	flagMore    = 1
	flagLong    = 2
	flagCommand = 4
)

// frame is one as it came. Its body lies in what was received.
type frame struct {
	flags byte
	body  []byte
}

// isControl says whether a frame is about the connection alone: a command, but no
// subscription.
func (f frame) isControl() bool {
	if f.flags&flagCommand == 0 {
		return false
	}
	name, _, _ := command(f.body)
	return name != "SUBSCRIBE" && name != "CANCEL"
}

// header reads a frame's flags and length, and how many bytes these take. 0: they
// are not all there.
func header(b []byte) (flags byte, size uint64, n int) {
	switch {
	case len(b) < 2:
		return 0, 0, 0
	case b[0]&flagLong == 0:
		return b[0], uint64(b[1]), 2
	case len(b) < 9:
		return 0, 0, 0
	}
	return b[0], binary.BigEndian.Uint64(b[1:]), 9
}

func appendFrame(b []byte, flags byte, body ...[]byte) []byte {
	size := 0
	for _, piece := range body {
		size += len(piece)
	}
	if size > 255 {
		b = binary.BigEndian.AppendUint64(append(b, flags|flagLong), uint64(size))
	} else {
		b = append(b, flags, byte(size))
	}
	for _, piece := range body {
		b = append(b, piece...)
	}
	return b
}

func appendCommand(b []byte, name string, body ...[]byte) []byte {
	head := append([]byte{byte(len(name))}, name...)
	return appendFrame(b, flagCommand, append([][]byte{head}, body...)...)
}

// command takes a command apart; false: it is none.
func command(b []byte) (name string, body []byte, ok bool) {
	name, body, ok = short(b)
	// libzmq 4.3 spells ERROR so, by a slip: an escape took a letter too many.
	if rest, found := bytes.CutPrefix(b, []byte("^RROR")); !ok && found {
		return "ERROR", rest, true
	}
	return name, body, ok
}

// short takes a text with its length in one byte off the beginning.
func short(b []byte) (text string, rest []byte, ok bool) {
	if len(b) == 0 || len(b) < 1+int(b[0]) {
		return "", nil, false
	}
	end := 1 + int(b[0])
	return string(b[1:end]), b[end:], true
}

// property takes a name and its value off the beginning.
func property(b []byte) (name string, value, rest []byte, ok bool) {
	name, b, ok = short(b)
	if !ok || len(b) < 4 {
		return "", nil, nil, false
	}
	size := uint64(binary.BigEndian.Uint32(b))
	if b = b[4:]; uint64(len(b)) < size {
		return "", nil, nil, false
	}
	return name, b[:size], b[size:], true
}

func appendProperty(b []byte, name string, value []byte) []byte {
	b = append(append(b, byte(len(name))), name...)
	return append(binary.BigEndian.AppendUint32(b, uint32(len(value))), value...)
}

// Mark says what an end's next output begins with, for whoever colours packets, and
// how many bytes that has: "greeting", a command's name, or "" for a part of a message.
func Mark(b []byte) (what string, bytes int) {
	if len(b) > 0 && b[0] == signature[0] {
		return "greeting", greetingBytes
	}
	flags, size, n := header(b)
	if n == 0 || size > uint64(len(b)-n) {
		return "", max(len(b), 1)
	}
	bytes = n + int(size)
	if flags&flagCommand != 0 {
		what, _, _ = command(b[n:bytes])
	}
	return what, bytes
}
