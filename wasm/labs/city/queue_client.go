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

func (m *queueClient) connect(h *sim.Host) {
	found := m.node.find(serviceQueue)
	if len(found) == 0 {
		h.After(askAgainAfter, stompclient.TimerDial)
		return
	}
	m.Net, m.Link, m.Marks = m.w.net, m.w.plan.link, frameKinds
	millis := int64(m.w.push.Heartbeat / sim.Millisecond)
	m.Dial(h, found[0], stomp.ClientConfig{Host: "queue", HeartBeat: stomp.HeartBeat{SendMillis: millis, WantMillis: millis}})
}

// follow writes into the trail when a connection opens or ends.
func (m *queueClient) follow(h *sim.Host, e *stomp.Event) {
	if e.Kind == stomp.Connected || e.Kind == stomp.Over {
		m.w.push.Connected(h.Self(), m.w.queue(), &m.connected, e.Kind == stomp.Connected)
	}
}
