package swim

import (
	"bytes"
	"compress/lzw"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
)

// Limits of what comes from outside.
const (
	maxWraps         = 3       // packets in packets
	maxUnpackedBytes = 4 << 20 // of what was compressed
)

// Read reads a datagram: the messages in it, whatever they are wrapped in. Users'
// own messages and errors are left out.
func Read(b []byte) ([]Message, error) { return read(nil, b, 0) }

func read(all []Message, b []byte, wraps int) ([]Message, error) {
	if len(b) == 0 || wraps > maxWraps {
		return all, errors.New("expected a message, and there is nothing, or one packet in another too often")
	}
	switch t := Type(b[0]); {
	case t == compound:
		parts, err := split(b)
		for _, part := range parts {
			if err == nil {
				all, err = read(all, part, wraps+1)
			}
		}
		return all, err
	case t == checksummed:
		if len(b) < 5 || crc32.ChecksumIEEE(b[5:]) != binary.BigEndian.Uint32(b[1:]) {
			return all, errors.New("the checksum does not fit the packet")
		}
		return read(all, b[5:], wraps+1)
	case t == compressed:
		inner, _, err := unpack(b)
		if err != nil {
			return all, err
		}
		return read(all, inner, wraps+1)
	case t == user || t == failure:
		return all, nil
	case int(t) >= len(parts) || parts[t] == nil || t == States:
		return all, errors.New(unexpected(t, "a type that comes in datagrams, such as 0, a ping"))
	}
	m := Message{Type: Type(b[0])}
	r := reader{b: b, at: 1}
	m.readMap(&r)
	switch {
	case r.short:
		return all, fmt.Errorf("%v: the message ends too early, after %d bytes", m.Type, len(b))
	case r.wrong != "":
		return all, fmt.Errorf("%v: %s before byte %d", m.Type, r.wrong, r.at)
	case r.at < len(b):
		return all, fmt.Errorf("%v: %d bytes stand behind the message", m.Type, len(b)-r.at)
	}
	return append(all, m), nil
}

// unexpected says what is wrong with a first byte, and which setting of memberlist's
// makes programs send it.
func unexpected(t Type, expected string) string {
	switch t {
	case encrypted:
		return "this is encrypted, and the members here do not encrypt: leave out SecretKey and Keyring (of Serf and Consul: encrypt)"
	case labelled:
		return "this has a label, and the members here have none: leave out Label"
	}
	return fmt.Sprintf("the message begins with %d: expected %s", t, expected)
}

// split takes a compound packet apart: a count, the lengths, the messages.
func split(b []byte) (parts [][]byte, err error) {
	cut := errors.New("a compound packet ends too early")
	if len(b) < 2 || len(b) < 2+2*int(b[1]) {
		return nil, cut
	}
	rest := b[2+2*int(b[1]):]
	for i := range int(b[1]) {
		n := int(binary.BigEndian.Uint16(b[2+2*i:]))
		if n > len(rest) {
			return nil, cut
		}
		parts, rest = append(parts, rest[:n]), rest[n:]
	}
	if len(rest) > 0 {
		return nil, fmt.Errorf("%d bytes stand behind a compound packet", len(rest))
	}
	return parts, nil
}

// join puts messages into one packet.
func join(messages [][]byte) []byte {
	if len(messages) == 1 {
		return messages[0]
	}
	b := []byte{byte(compound), byte(len(messages))}
	for _, m := range messages {
		b = binary.BigEndian.AppendUint16(b, uint16(len(m)))
	}
	return append(b, bytes.Join(messages, nil)...)
}

// unpack takes the message out of a compressed one; short: it is not all there.
func unpack(b []byte) (inner []byte, short bool, err error) {
	m := Message{Type: compressed}
	r := reader{b: b, at: 1}
	if m.readMap(&r); !r.ok() || m.algorithm != 0 || r.at < len(b) {
		return nil, r.short, errors.New("expected a packet compressed by LZW, and nothing behind it")
	}
	from := lzw.NewReader(bytes.NewReader([]byte(m.Payload)), lzw.LSB, 8)
	inner, err = io.ReadAll(io.LimitReader(from, maxUnpackedBytes+1))
	if err == nil && len(inner) > maxUnpackedBytes {
		err = fmt.Errorf("a packet unpacks to more than %d bytes", maxUnpackedBytes)
	}
	return inner, false, err
}

// First is the type of a packet's first message. The others are news that rides along.
func First(b []byte) (t Type, ok bool) {
	if at := 2; len(b) > 1 && Type(b[0]) == compound {
		if at += 2 * int(b[1]); at < len(b) {
			return Type(b[at]), true
		}
		return 0, false
	}
	if len(b) == 0 {
		return 0, false
	}
	return Type(b[0]), true
}
