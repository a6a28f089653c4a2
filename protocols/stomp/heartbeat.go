package stomp

import (
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/machine"
)

// HeartBeat is the header of that name: how often its sender can say something,
// and how often it wants to hear something, in milliseconds; 0: not at all.
type HeartBeat struct{ SendMillis, WantMillis int64 }

func (h HeartBeat) String() string { return fmt.Sprintf("%d,%d", h.SendMillis, h.WantMillis) }

// maxHeartBeatMillis stands for any longer time, and keeps sums of times in 64 bits: fifty years.
const maxHeartBeatMillis = 50 * 365 * 24 * 3600 * 1000

// ParseHeartBeat reads the header; without it there are none.
func ParseHeartBeat(s string) (h HeartBeat, err error) {
	if s == "" {
		return h, nil
	}
	send, want, ok := strings.Cut(s, ",")
	for _, part := range [...]struct {
		text string
		to   *int64
	}{{send, &h.SendMillis}, {want, &h.WantMillis}} {
		n, err := strconv.ParseInt(strings.TrimSpace(part.text), 10, 64)
		if !ok || err != nil || n < 0 {
			return HeartBeat{}, fmt.Errorf("stomp: the heart-beat %q is not two numbers of milliseconds", s)
		}
		*part.to = min(n, maxHeartBeatMillis)
	}
	return h, nil
}

// Pulse is one end's care for the heart-beats of a connection. The zero Pulse
// has none.
//
// Something is sent before the agreed time has passed in silence, as the way to
// the peer takes longer at one time than at another. The peer is given up after
// twice the time, as ActiveMQ does at the latest.
type Pulse struct{ machine.Pulse }

// Agree starts the beats: each way goes by the slower of who sends and who
// wants, and not at all when one of them does not.
func (p *Pulse) Agree(now int64, own, peer HeartBeat) {
	slower := func(a, b int64) int64 {
		if a == 0 || b == 0 {
			return 0
		}
		return max(a, b) * 1000
	}
	p.SendMicros = slower(own.SendMillis, peer.WantMillis) * 4 / 5
	p.LostMicros = slower(peer.SendMillis, own.WantMillis) * 2
	p.Begin(now)
}
