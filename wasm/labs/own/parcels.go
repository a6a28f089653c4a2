package own

import (
	"strconv"

	"grapevine/wasm/sim"
)

// LongestLine is how many bytes a program may write to another node at once. Maelstrom has no
// limit, and programs send all that a node has missed during a cut in one message.
const LongestLine = 1 << 20

// mostKept is how many bytes of parcels are kept. Nobody fetches those that the network loses.
const mostKept = 256 << 20

// parcels keeps the programs' messages that fit no packet. A number travels in their place.
type parcels struct {
	all          [][]byte
	oldest, kept int // the first that is still there; the bytes from it on
}

// pack is the payload for a message.
func (p *parcels) pack(message []byte) []byte {
	if len(message) <= sim.MaxPacketBytes {
		return message
	}
	p.all = append(p.all, message)
	for p.kept += len(message); p.kept > mostKept; p.oldest++ {
		p.kept -= len(p.all[p.oldest])
		p.all[p.oldest] = nil
	}
	return strconv.AppendInt(nil, int64(len(p.all)-1), 10)
}

// unpack is the message of a payload; nil: it is no longer kept.
func (p *parcels) unpack(payload []byte) []byte {
	if payload[0] == '{' {
		return payload
	}
	number, _ := strconv.Atoi(string(payload)) // pack has written it
	return p.all[number]
}
