package kafka

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/wire"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// clientProcess joins a client's machine to its node. It keeps a request from timing out while
// it, or its answer, is still moving: the next try would take just as long. Where a fault has
// held up its stream, the timeout is that fault's doing, and stands.
type clientProcess struct {
	driver.Process[wire.Conn]
	w      *cluster
	client *client.Client
	moved  map[uint32]movement // by stream
}

// movement is when a stream first and last carried a part of something large.
type movement struct{ first, last sim.Time }

func (w *cluster) clientProcess(h *sim.Host, c *client.Client, settle func(*sim.Host)) clientProcess {
	return clientProcess{w: w, client: c, moved: map[uint32]movement{},
		Process: driver.Process[wire.Conn]{Machine: machine.FromKafkaClient(c), Dialled: c.Opened, Settle: settle, MarksOf: w.marksOf(h.Self())}}
}

func (p *clientProcess) moves(s *sim.Stream, now sim.Time) {
	p.moved[s.ID()] = movement{cmp.Or(p.moved[s.ID()].first, now), now}
}

// movesFreely says that a stream has carried something large, and no fault has held it up since it began to.
func (p *clientProcess) movesFreely(h *sim.Host, s *sim.Stream) bool {
	m, ok := p.moved[s.ID()]
	return ok && !slices.ContainsFunc(lab.FaultsOfPair(p.w.net, h.Self(), s.Peer(), m.first, h.Now()), p.holdsUp)
}

// holdsUp says whether a fault makes a large request take about half as long again, or more.
// A slighter one does not explain a timeout.
func (p *clientProcess) holdsUp(fault sim.Action) bool {
	amount := fault.Args()[len(fault.Args())-1]
	switch fault.Verb() {
	case "slow":
		more, _ := sim.ParseTime(amount)
		return 2*more >= p.w.plan.link.Delay
	case "lose", "reorder": // a window has some 45 segments
		share, _ := sim.ParsePPM(amount)
		return share >= sim.Certain/100
	case "slow disk":
		times, _ := strconv.Atoi(strings.TrimSuffix(amount, "x"))
		return times >= 100
	case "crash", "pause", "cut":
		return true
	}
	return false
}

func (p *clientProcess) Data(h *sim.Host, s *sim.Stream) {
	if p.w.plan.lull > 0 && s.Unread() >= sim.DefaultLimits().SegmentBytes {
		p.moves(s, h.Now())
		if p.movesFreely(h, s) {
			p.w.fetched = h.Now()
		}
	}
	p.Process.Data(h, s)
}

func (p *clientProcess) Writable(h *sim.Host, s *sim.Stream) {
	if p.w.plan.lull > 0 && !p.w.plan.produce.Idempotent { // with idempotence, a request that was given up does no harm
		p.moves(s, h.Now())
	}
	p.Process.Writable(h, s)
}

func (p *clientProcess) Tick(h *sim.Host) {
	p.client.Extend(int64(h.Now()), func(conn wire.Conn) int64 {
		if s := p.Stream(conn); s != nil && p.movesFreely(h, s) {
			return int64(p.moved[s.ID()].last + p.w.plan.lull)
		}
		return 0
	})
	p.Process.Tick(h)
}

// drain does what a client asks for.
func (w *cluster) drain(h *sim.Host, to *driver.Process[wire.Conn], c *client.Client) {
	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
		switch e.Kind {
		case client.Dial:
			if node, ok := w.find(e.Host); ok {
				to.Dial(h, e.Conn, node, uint16(e.Port))
			} else {
				c.Closed(int64(h.Now()), e.Conn)
			}
		case client.Send:
			to.Send(h, e.Conn)
		case client.Hangup:
			if s := to.Stream(e.Conn); e.Reset && s != nil && s.Unacknowledged() > 0 {
				to.Reset(e.Conn)
			} else {
				to.Hangup(h, e.Conn)
			}
		}
	}
}

// clientConfig is that of a client which waits longer than the plan's patience by some slack.
func (w *cluster) clientConfig(id string, h *sim.Host, slack sim.Time) client.Config {
	return client.Config{ClientID: id, Bootstrap: w.bootstrap(), Rand: h.Rand, Wall: w.date.Wall, RequestTimeoutMicros: int64(cmp.Or(w.plan.patience, kafkaPatience) + slack), RetryBackoffMicros: int64(w.plan.retry)}
}
