package machine

// Pulse times the heart-beats at one end of a connection. With a SendMicros of 0 none
// are sent; with a LostMicros of 0 none are expected.
type Pulse struct {
	SendMicros  int64 // after so much silence of our own something is said
	LostMicros  int64 // after so much of the peer's it is given up
	sent, heard int64
}

// Begin starts to count.
func (p *Pulse) Begin(now int64) { p.sent, p.heard = now, now }

// Sent and Heard say that bytes went or came.
func (p *Pulse) Sent(now int64)  { p.sent = now }
func (p *Pulse) Heard(now int64) { p.heard = now }

func after(since, micros int64) int64 {
	if micros == 0 {
		return Never
	}
	return since + micros
}

// Deadline is when Beat or Lost turns true; Never if neither will.
func (p *Pulse) Deadline() int64 {
	return min(after(p.sent, p.SendMicros), after(p.heard, p.LostMicros))
}

// Beat says whether a heart-beat is to be sent.
func (p *Pulse) Beat(now int64) bool { return now >= after(p.sent, p.SendMicros) }

// Lost says whether the peer has been silent for too long.
func (p *Pulse) Lost(now int64) bool { return now >= after(p.heard, p.LostMicros) }
