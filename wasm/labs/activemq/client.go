package activemq

import (
	"grapevine/protocols/stomp"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// client is what producers and consumers share: a connection to the broker.
type client struct {
	stompclient.Client
	w         *world
	connected bool // as the trail has it
}

const timerOwn = stompclient.TimersOwn

// dial connects; an id names a durable subscriber.
func (c *client) dial(h *sim.Host, id string) {
	beat := int64(c.w.plan.heartbeat / sim.Millisecond)
	c.Net, c.Link, c.Marks = c.w.net, c.w.plan.link, frameKinds
	c.Dial(h, c.w.broker(), stomp.ClientConfig{Host: "mq", Accept: c.w.plan.version, ClientID: id, HeartBeat: stomp.HeartBeat{SendMillis: beat, WantMillis: beat}})
}

// follow writes into the trail when a connection opens or ends.
func (c *client) follow(h *sim.Host, e *stomp.Event) {
	if e.Kind == stomp.Connected || e.Kind == stomp.Over {
		c.w.push.Connected(h.Self(), c.w.broker(), &c.connected, e.Kind == stomp.Connected)
	}
}
