package city

import (
	"grapevine/protocols/stomp"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// queueClient is the STOMP client of a shop or the warehouse. It finds the queue by its node's agent.
type queueClient struct {
	stompclient.Client
	node      *node
	w         *world
	connected bool // as the trail has it
}

func (c *queueClient) connect(h *sim.Host) {
	found := c.node.find(serviceQueue)
	if len(found) == 0 {
		h.After(askAgainAfter, stompclient.TimerDial)
		return
	}
	c.Net, c.Link, c.Marks = c.w.net, c.w.plan.link, frameKinds
	millis := int64(c.w.push.Heartbeat / sim.Millisecond)
	c.Dial(h, found[0], stomp.ClientConfig{Host: brokerName, HeartBeat: stomp.HeartBeat{SendMillis: millis, WantMillis: millis}})
}

// follow writes into the trail when a connection opens or ends.
func (c *queueClient) follow(h *sim.Host, e *stomp.Event) {
	if e.Kind == stomp.Connected || e.Kind == stomp.Over {
		c.w.push.Connected(h.Self(), c.w.queue(), &c.connected, e.Kind == stomp.Connected)
	}
}
