package messages

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Tolerated is how long checks allow an idle consumer, a full broker or an outage to last.
const Tolerated = 1500 * sim.Millisecond

// Rounded is a time rounded down to 10 ms, for texts.
func Rounded(t sim.Time) sim.Time { return t - t%(10*sim.Millisecond) }

// Sharing watches how evenly a broker that pushes shares a queue out among its consumers.
type Sharing struct {
	Idle, Full int      // the first consumer with nothing to do, and the one at which most messages wait; -1: none
	Since      sim.Time // when there began to be both; sim.Forever: there are not now
	waiting    int      // at Full
	longest    sim.Time // the longest time for which there were both
}

// Hands says how many messages a consumer works on, and how many more it has and has not
// begun; false: it takes no part now.
type Hands func(member int) (working, waiting int, ok bool)

// look finds out how it stands now. What it found last has lasted until now, and is kept if that is too long.
func (s *Sharing) look(now sim.Time, consumers int, hands Hands) {
	if s.longest = max(s.longest, now-s.Since); s.longest > Tolerated {
		return
	}
	s.Idle, s.Full, s.waiting = -1, -1, 0
	for i := range consumers {
		working, waiting, ok := hands(i)
		if ok && s.Idle < 0 && working+waiting == 0 {
			s.Idle = i
		}
		if ok && waiting > s.waiting {
			s.Full, s.waiting = i, waiting
		}
	}
	if s.Idle < 0 || s.Full < 0 {
		s.Since = sim.Forever
		return
	}
	s.Since = min(s.Since, now)
}

// Check: no consumer stands idle while another one has messages that it has not begun.
func (s *Sharing) Check(net *sim.Network, consumers int, hands Hands) lab.Check {
	s.Since = sim.Forever
	return lab.Check{Name: "shared", Kind: lab.Always,
		Claim: lab.Text{En: "No consumer stands idle for long while messages wait at another one.", Zh: "没有消费者长时间闲着，而消息却在另一个消费者那里排队。"},
		Holds: func() bool {
			s.look(net.Now(), consumers, hands)
			return s.longest <= Tolerated
		},
		Detail: func() lab.Text {
			switch t := Rounded(s.longest); {
			case s.longest > Tolerated && s.waiting == 1:
				return lab.Say("for over %v consumer/%d had nothing to do, while a message waited at consumer/%d", "有 %v 以上，consumer/%d 闲着，却有 1 条消息在 consumer/%d 那里排队", Tolerated, s.Idle, s.Full)
			case s.longest > Tolerated:
				return lab.Say("for over %v consumer/%d had nothing to do, while %d messages waited at consumer/%d", "有 %[1]v 以上，consumer/%[2]d 闲着，却有 %[3]d 条消息在 consumer/%[4]d 那里排队", Tolerated, s.Idle, lab.Count(s.waiting), s.Full)
			case t > 0:
				return lab.Say("no consumer stood idle longer than %v while messages waited at another one", "消息在别处排队时，消费者最多闲了 %v", t)
			}
			return lab.Text{En: "no consumer stood idle while messages waited at another one", Zh: "消息在别处排队时，没有消费者闲着"}
		}}
}

// MayHoard is for a correction of Sharing: it says whether messages can wait at one of several consumers.
// With a prefetch of 1 and acknowledgements, that takes work which outlasts a connection.
func MayHoard(v lab.Values, acks bool) bool {
	return v.Int("consumers") > 1 && (v.Int("prefetch") != 1 || !acks || v.Time("work") > Tolerated)
}
