package kafka

import (
	"cmp"

	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/wire"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// clientProcess joins a client's machine to its node.
func (w *cluster) clientProcess(h *sim.Host, c *client.Client, settle func(*sim.Host)) driver.Process[wire.Conn] {
	return driver.Process[wire.Conn]{Machine: machine.FromKafkaClient(c), Dialled: c.Opened, Settle: settle, MarksOf: w.marksOf(h.Self())}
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
