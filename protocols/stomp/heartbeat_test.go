package stomp

import "testing"

func TestHeartBeatOfForEver(t *testing.T) {
	beat, err := ParseHeartBeat("9223372036854775807,9223372036854775807")
	if err != nil {
		t.Fatal(err)
	}
	var p Pulse
	p.Agree(0, beat, beat)
	const yearMicros = 365 * 24 * 3600 * 1_000_000
	if p.SendMicros < yearMicros || p.LostMicros < yearMicros {
		t.Errorf("a beat is due after %d µs, and the peer lost after %d", p.SendMicros, p.LostMicros)
	}
}
