package ownrpc

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// need is how much CPU time a thread's task takes.
func (s *ioServer) need(t int) sim.Time {
	w := &s.workers[t]
	switch w.task {
	case taskAccept:
		if s.model == ioThreads {
			return 2 * s.plan.step // a thread is made, too
		}
	case taskStep:
		if at, _, _ := w.conn.pipe.Next(); at == handlerBusiness {
			return s.plan.cpu / 2
		}
	case taskRender:
		return s.plan.cpu - s.plan.cpu/2
	}
	return s.plan.step
}

// goOn finds the thread's next task, or lets it wait, or end.
func (s *ioServer) goOn(h *sim.Host, t int) {
	now := h.Now()
	switch {
	case s.turn(h, t):
		s.cpu.run(now, t, s.need(t))
	case s.model == ioThreads && s.workers[t].job == ioServes && s.workers[t].conn == nil:
		s.cpu.end(now, t)
		s.memory -= s.plan.stack
	default:
		s.cpu.block(now, t)
	}
}

// turn calls choose, and records it if the thread has moved to another connection.
func (s *ioServer) turn(h *sim.Host, t int) bool {
	w := &s.workers[t]
	was := w.conn
	found := s.choose(t)
	if w.conn != nil && w.conn != was {
		s.taken(h, t, w.conn)
	}
	return found
}

// choose finds a thread's next task. If there is none, it notes what the
// thread waits for.
func (s *ioServer) choose(t int) bool {
	w := &s.workers[t]
	for {
		if c := w.conn; c != nil {
			if w.task = c.next(); w.task != taskNone {
				return true
			}
			switch {
			case c.phase == ioQuerying && (w.job == ioServes || s.plan.blocking):
				w.wait = ioForDatabase
				return false
			case w.job == ioServes && len(c.unsent) > 0:
				w.wait = ioForRoom
				return false
			case w.job == ioServes:
				w.wait = ioForBytes
				return false
			}
			w.conn = nil // a loop turns to the next
		}
		w.wait = ioForWork
		from := &w.ready
		switch {
		case w.job == ioAccepts:
			from = &s.incoming
		case w.job == ioServes:
			from = &s.queue
		}
		if from.len() == 0 {
			return false
		}
		w.conn = from.pop()
		w.conn.listed = false
		w.conn.worker = t
	}
}

// done carries out the task for which a thread has had its burst.
func (s *ioServer) done(h *sim.Host, t int) {
	w := &s.workers[t]
	c := w.conn
	switch w.task {
	case taskAccept:
		s.accept(h, t)
	case taskRead:
		c.read()
	case taskStep:
		c.pipe.Poll()
		if c.phase == ioCalled {
			s.query(h, t, c)
		}
	case taskRender:
		c.reply()
		s.serving--
		s.say(h, noteIOAnswers, c, ioStep{what: ioReplied, thread: int16(t)})
		s.tally.book.of(c.request).reaches(ioIsReplied)
		c.request = 0
	case taskWrite:
		c.write()
	case taskClose:
		s.forget(c)
		w.conn = nil
	}
}

// query asks the database, if the business needs it.
func (s *ioServer) query(h *sim.Host, t int, c *ioConn) {
	if r := s.tally.book.of(c.request); r != nil {
		r.read = h.Now()
		r.reaches(ioIsRead)
	}
	s.serving++
	s.say(h, noteIOTakes, c, ioStep{what: ioRead, thread: int16(t)})
	if s.plan.wait == 0 {
		c.phase = ioRendering
		return
	}
	c.phase = ioQuerying
	h.After(s.plan.wait, timerDatabase+sim.Timer(c.number))
	if s.model == ioLoop && s.plan.blocking {
		s.say(h, noteIOStalls, c, ioStep{what: ioStalls, thread: int16(t)})
	}
}

// accept takes a connection in, if there is room for it and its thread, or
// turns it away.
func (s *ioServer) accept(h *sim.Host, t int) {
	c := s.workers[t].conn
	if s.model != ioLoop {
		s.workers[t].conn = nil
		c.worker = nobody
	}
	if c.over || s.full() {
		if !c.over {
			c.stream.Abort()
			if s.tally.refused++; s.tally.refused == 1 {
				s.tally.whenFull = s.crowd(h.Now())
			}
			s.say(h, noteIORefuses, c, ioStep{what: ioTurnedAway})
		}
		c.over, c.gone, s.workers[t].conn = true, true, nil
		return
	}
	s.numbered++
	c.number = s.numbered
	s.conns[c.number] = c
	s.memory += ioConnBytes
	switch s.model {
	case ioThreads:
		own := s.spawn(ioServes)
		c.worker, s.workers[own].conn = own, c
		s.wake(h, own, ioForWork)
	case ioPool:
		s.queue.push(c)
		if free := s.freeThread(); free != nobody {
			s.wake(h, free, ioForWork)
		}
	}
}

// freeThread is the first thread of the pool that waits for a connection, or nobody.
func (s *ioServer) freeThread() int {
	for t := range s.workers {
		if w := &s.workers[t]; w.job == ioServes && w.conn == nil && s.cpu.threads[t].state == threadBlocked {
			return t
		}
	}
	return nobody
}

// full reports whether there is no room for one more connection.
func (s *ioServer) full() bool {
	return s.outOfMemory() || s.model == ioPool && s.queue.len() >= s.plan.backlog && s.freeThread() == nobody
}

func (s *ioServer) outOfMemory() bool {
	more := int64(ioConnBytes)
	if s.model == ioThreads {
		more += s.plan.stack
	}
	return s.memory+more > s.plan.memory
}

// forget is the end of a connection.
func (s *ioServer) forget(c *ioConn) {
	if c.phase == ioQuerying || c.phase == ioRendering {
		s.serving--
	}
	c.gone = true
	delete(s.conns, c.number)
	s.memory -= ioConnBytes
	switch {
	case c.over:
	case c.pipe.Err() != nil:
		c.stream.Abort()
	default:
		c.stream.CloseWrite()
	}
}

// say notes what a server does at a connection, where there are few enough to be told of.
func (s *ioServer) say(h *sim.Host, code uint16, c *ioConn, step ioStep) {
	if s.plan.tells {
		step.event = s.tally.book.said.next(c.request)
		s.tally.book.step(h, c.request, step)
		s.tally.book.doings.Next(s.tally.book.said.net, s.doing(code))
		h.Note(code, int64(c.number))
	}
}

// doing is what a note means for the server's line in the sequence view.
func (s *ioServer) doing(code uint16) lab.Doing {
	switch {
	case code == noteIOTakes:
		return lab.Working
	case code == noteIOStalls:
		return lab.Waiting
	case code == noteIOAnswers && s.serving == 0:
		return lab.Resting
	}
	return lab.Unsaid
}
