package ownrpc

import "grapevine/wasm/sim"

// ioTally counts what happens at and because of one server, over all of its
// lives.
type ioTally struct {
	model  ioModel
	index  int       // among the servers of the run
	server *ioServer // in its present life; nil before the first
	book   *ioBook   // of all servers

	asked, answered int
	halved          int // of those asked: sent in two halves
	served          int // answers while clients still ask: later ones only empty the queues
	late            int // answers that took longer than the limit, or never came
	lateFirst       int // the request of the first, as far as it has a number
	refused         int // connections turned away

	lostFirst bool // the first late request lost its connection, and did not wait for the limit

	whenLate, whenFull ioCrowd // at the first late answer, and the first connection turned away

	threadsMax int
	memoryMax  int64

	past    ioCosts     // of earlier lives
	all     ioHistogram // of every answer
	window  ioHistogram // of the answers in the present second
	second  sim.Time
	last    ioHistogram // of those in the second before
	slowest sim.Time
}

// ioCosts is what a processor has done.
type ioCosts struct {
	switches         int
	worked, switched sim.Time
}

// overdue remembers the first request whose answer is late.
func (t *ioTally) overdue(now sim.Time, request int, fate ioFate) {
	if t.whenLate.at == 0 && t.server != nil {
		t.whenLate = t.server.crowd(now)
	}
	if t.lateFirst == 0 {
		t.lateFirst, t.lostFirst = request, fate == ioIsLost
	}
}

// begin is told of a server's new life.
func (t *ioTally) begin(s *ioServer) {
	t.past = t.costs()
	t.server = s
	t.watch(s)
}

// costs returns what the server's processor has done in all its lives.
func (t *ioTally) costs() ioCosts {
	c := t.past
	if s := t.server; s != nil {
		c.switches += s.cpu.switches
		c.worked += s.cpu.worked
		c.switched += s.cpu.switched
	}
	return c
}

// watch keeps the extremes.
func (t *ioTally) watch(s *ioServer) {
	t.threadsMax = max(t.threadsMax, s.cpu.living)
	t.memoryMax = max(t.memoryMax, s.memory)
}

// answer is told of an answer that took so long.
func (t *ioTally) answer(now, took sim.Time, p *ioPlan, counted bool) {
	t.answered++
	if now <= p.stop {
		t.served++
	}
	if took > p.limit && !counted {
		t.late++
	}
	t.slowest = max(t.slowest, took)
	t.turn(now)
	t.all.add(took)
	t.window.add(took)
}

// turn begins a new second when it is time to.
func (t *ioTally) turn(now sim.Time) {
	second := now / sim.Second
	if second == t.second {
		return
	}
	if second == t.second+1 {
		t.last = t.window
	} else {
		t.last.clear()
	}
	t.window.clear()
	t.second = second
}
