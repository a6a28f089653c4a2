package http2

import "slices"

// stream is what is known of a stream that is not over.
type stream struct {
	id            uint32
	index         int // in live
	state         State
	sent, got     stage
	sendWindow    int
	receiveWindow int
	unconsumed    int   // handed out as Data and not consumed
	credit        int   // consumed and not yet given back to the peer
	declared      int64 // the content-length of what comes, -1 without
	bodyBytes     int64
	noBody        bool // what comes has none, whatever it declares
	blocked       bool
}

// Streams returns how many streams are open, of both sides.
func (c *Conn) Streams() int { return len(c.streams) }

// StreamState returns where the stream is in RFC 9113's figure 2.
func (c *Conn) StreamState(stream uint32) State {
	if s := c.streams[stream]; s != nil {
		return s.state
	}
	if stream == 0 || stream > c.last(stream) {
		return Idle
	}
	return Done
}

// isLocal reports whether the stream is one of those that we may open. Server
// streams, the even ones, nobody opens: push is refused.
func (c *Conn) isLocal(stream uint32) bool { return (stream%2 == 1) != c.server }

// last is the highest stream opened so far by the side that may open this one.
func (c *Conn) last(stream uint32) uint32 {
	if c.isLocal(stream) {
		return c.lastLocal
	}
	return c.lastPeer
}

// addStream makes a stream that an end has just opened with HEADERS.
func (c *Conn) addStream(id uint32, by Step) *stream {
	var s *stream
	if n := len(c.free); n > 0 {
		s, c.free = c.free[n-1], c.free[:n-1]
	} else {
		s = new(stream)
	}
	window := c.config.StreamWindowBytes
	if !c.settled {
		// The peer may not have read our SETTINGS yet.
		window = max(window, defaultWindowBytes)
	}
	*s = stream{id: id, index: len(c.live), state: Moves[Idle][by].To, sendWindow: c.peerWindow, receiveWindow: window, declared: -1}
	c.streams[id] = s
	c.live = append(c.live, s)
	if c.isLocal(id) {
		c.lastLocal = id
		c.openLocal++
	} else {
		c.lastPeer = id
		c.openPeer++
	}
	return s
}

// move takes a step that the table allows, and forgets the stream when it is over.
func (c *Conn) move(s *stream, step Step) {
	s.state = Moves[s.state][step].To
	if s.state == Done {
		c.ended.add(s.id, maxEndedRemembered)
		c.resets.give(1)
		c.remove(s)
	}
}

// maxFreeStreams are kept for new streams to use.
const maxFreeStreams = 128

// remove forgets a stream, and gives back to the connection's window what it
// still owes.
func (c *Conn) remove(s *stream) {
	c.giveCredit(s.unconsumed)
	if s.blocked {
		c.blocked = slices.DeleteFunc(c.blocked, func(id uint32) bool { return id == s.id })
	}
	delete(c.streams, s.id)
	last := len(c.live) - 1
	c.live[s.index] = c.live[last]
	c.live[s.index].index = s.index
	c.live[last] = nil
	c.live = c.live[:last]
	if c.isLocal(s.id) {
		c.openLocal--
	} else {
		c.openPeer--
	}
	if len(c.free) < maxFreeStreams {
		c.free = append(c.free, s)
	}
}
