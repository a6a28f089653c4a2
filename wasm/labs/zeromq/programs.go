package zeromq

import (
	"errors"
	"fmt"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What the programs do. A sender's is a loop: send, wait a little, send; it closes its
// socket after the last message, and exits when that is gone; one that programs outside
// connect to stays for them. A receiver's takes a message, works on it, and takes the next.

func (n *node) Start(h *sim.Host) {
	w := n.w
	w.started, n.host = h.Now(), h
	p := &w.plan
	o := p.options
	switch n.place {
	case sender:
		w.Forget(h.Now(), n.member)
		n.bindOrConnect(h, sends[p.pattern], o, p.pattern.senderBinds())
		h.After(p.wait+sim.Time(n.member)*p.every/sim.Time(p.senders), timerSend)
	case proxy:
		n.open(h, zeromq.XSub, o, zeromqPort)
		n.open(h, zeromq.XPub, o, backPort)
	case receiver:
		if p.pattern == routerDealer {
			o.Identity = []byte(workerName(n.member))
		}
		e := n.bindOrConnect(h, receives[p.pattern], o, !p.pattern.senderBinds() && p.pattern != proxied)
		if receives[p.pattern] == zeromq.Sub && !p.deaf {
			e.socket.Subscribe(int64(h.Now()), "")
		}
	}
	n.settle(h)
}

// bindOrConnect opens a program's socket: it listens, or connects to all who do.
func (n *node) bindOrConnect(h *sim.Host, t zeromq.Type, o zeromq.Options, binds bool) *end {
	w := n.w
	if binds {
		return n.open(h, t, o, zeromqPort)
	}
	var to []address
	switch {
	case w.plan.pattern == proxied && n.place == sender:
		to = []address{{w.proxyID(), zeromqPort}}
	case w.plan.pattern == proxied:
		to = []address{{w.proxyID(), backPort}}
	case n.place == sender:
		for i := range w.plan.receivers {
			to = append(to, address{w.receiverID(i), zeromqPort})
		}
		for i := range w.plan.absent {
			to = append(to, address{w.receiverID(0), absentPort + uint16(i)})
		}
	default:
		for i := range w.plan.senders {
			to = append(to, address{w.senderID(i), zeromqPort})
		}
	}
	return n.open(h, t, o, 0, to...)
}

func workerName(member int) string { return fmt.Sprintf("worker-%d", member) }

// next sends the program's next message, or ends it.
func (n *node) next(h *sim.Host) {
	w := n.w
	switch {
	case n.closed || n.blocked:
	case w.Made[n.member] >= w.plan.messages:
		n.closed = true
		if !n.stays(h) {
			n.ends[0].socket.Close(int64(h.Now()))
		}
	default:
		n.number = w.Begin(h.Now(), n.member, -1, 0)
		n.send(h)
	}
}

// send gives the message at hand to the socket.
func (n *node) send(h *sim.Host) {
	w := n.w
	parts := [][]byte{w.Value(nil, n.number)}
	if w.plan.pattern == routerDealer {
		to := workerName(n.number % w.plan.receivers)
		if every := w.plan.strays; every > 0 && (n.number+1)%every == 0 {
			to = "nobody"
			h.Note(noteUnknown, int64(n.number))
		}
		parts = [][]byte{[]byte(to), parts[0]}
	}
	err := n.ends[0].socket.Send(int64(h.Now()), parts...)
	switch {
	case errors.Is(err, zeromq.ErrAgain):
		n.blocked = true
		w.tally.blocked++
		h.Note(noteBlocks, int64(n.number))
		return
	case errors.Is(err, zeromq.ErrState):
		w.tally.stuck = append(w.tally.stuck, n.number)
		h.Note(noteStuck, int64(n.number))
		w.Settle(h.Now(), n.number, messages.Failed, -1, -1)
	case err != nil:
		n.rememberIgnored(n.number)
		h.Note(noteUnreachable, int64(n.number))
		w.Settle(h.Now(), n.number, messages.Failed, -1, -1)
	default:
		w.Settle(h.Now(), n.number, messages.Acked, 0, -1)
		h.Note(noteSends, int64(n.number))
		if w.plan.pattern == reqRep {
			n.asked, n.last = true, n.number
			n.turn++
			h.After(w.plan.patience, timerPatience+sim.Timer(n.turn))
			return
		}
	}
	h.After(w.plan.every, timerSend)
}

// giveUp asks the next question, if the answer to this one has not come.
func (n *node) giveUp(h *sim.Host, turn int) {
	if n.asked && n.turn == turn {
		n.asked = false
		h.Note(noteGivesUp, int64(n.number))
		n.next(h)
	}
}

// act does what the program can do now; false: nothing.
func (n *node) act(h *sim.Host) bool {
	now := int64(h.Now())
	switch {
	case n.place == proxy:
		return n.relay(now)
	case n.place == sender:
		if n.number < len(n.w.All) && !n.blocked && !n.closed && n.w.All[n.number].Fate == messages.Waiting && int(n.w.All[n.number].Producer) == n.member {
			n.send(h)
			return !n.blocked
		}
		return n.w.plan.pattern == reqRep && n.answered(h) || n.w.plan.pattern == routerDealer && n.echo(now)
	case n.works:
		return false
	}
	parts, ok := n.ends[0].socket.Take(now)
	if !ok {
		return false
	}
	n.works, n.since, n.question, n.job = true, h.Now(), parts, parts[len(parts)-1]
	h.After(messages.WorkOf(n.w.plan.work, n.w.plan.slow, n.member), timerWork)
	return true
}

// echo has a ROUTER send back what it is told. The lab's own DEALERs tell it nothing;
// programs outside do.
func (n *node) echo(now int64) bool {
	parts, ok := n.ends[0].socket.Take(now)
	if ok {
		_ = n.ends[0].socket.Send(now, parts...) // who has gone gets nothing
	}
	return ok
}

// answered takes the answer to a REQ's question.
func (n *node) answered(h *sim.Host) bool {
	parts, ok := n.ends[0].socket.Take(int64(h.Now()))
	if !ok {
		return false
	}
	to, ok := n.w.Number(parts[len(parts)-1])
	if ok {
		n.answers = [2]int{n.last, to}
	}
	if ok && to != n.last {
		n.w.tally.wrong = append(n.w.tally.wrong, n.last)
		h.Note(noteWrong, int64(n.last)<<32|int64(to))
	} else {
		h.Note(noteAnswered, int64(n.last))
	}
	if n.asked { // else it has given up, and its next question is due already
		h.After(n.w.plan.every, timerSend)
	}
	n.asked = false
	n.w.Changed = h.Now()
	return true
}

// relay passes messages on, and subscriptions back. Programs outside send thousands at once:
// then each goes to the connections before the next is taken, as libzmq's thread for them
// writes beside the program. Or else all beyond the mark would be dropped, however fast they are read.
func (n *node) relay(now int64) (some bool) {
	front, back := n.ends[0].socket, n.ends[1].socket
	for parts, ok := front.Take(now); ok; parts, ok = front.Take(now) {
		_ = back.Send(now, parts...) // an XPUB never blocks
		some = true
		if n.w.outside {
			break
		}
	}
	for parts, ok := back.Take(now); ok; parts, ok = back.Take(now) {
		_ = front.Send(now, parts...)
		some = true
	}
	return some
}

// done ends the work on a message.
func (n *node) done(h *sim.Host) {
	w := n.w
	n.works = false
	if number, ok := w.Number(n.job); ok {
		group := w.Group(w.groupOf(n.member))
		n.received.Add(&w.History, number, group)
		w.Read(h.Now(), number, group, int(w.All[number].Producer), false)
		h.Note(noteReads, int64(number))
	}
	if w.plan.pattern == reqRep {
		_ = n.ends[0].socket.Send(int64(h.Now()), n.question...) // if nobody asks any more, it is dropped
	}
}
