package registrynode

import (
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// Config is what a lab says of its registry.
type Config struct {
	Server  registry.ServerConfig // Serve sets its Epoch
	Port    uint16
	Changed func(h *sim.Host, e registry.ServerEvent) // an entry was listed or taken off
	Mark    func(packet []byte) (kind uint8)          // is called once for each packet that goes out
}

// Node is the registry's node.
type Node struct {
	sim.Idle
	Machine *registry.Server
	Timer   driver.Timer
	config  Config
}

// Serve begins with an empty registry. Each life of the node is a new epoch.
func (n *Node) Serve(h *sim.Host, c Config) {
	c.Server.Epoch = uint64(h.Ctx().Epoch()) + 1
	n.config, n.Machine = c, registry.NewServer(int64(h.Now()), c.Server)
}

// Datagram takes a request. What cannot be read gets no answer.
func (n *Node) Datagram(h *sim.Host, from sim.NodeID, fromPort, _ uint16, payload []byte) {
	_ = n.Machine.Receive(int64(h.Now()), registry.Peer(uint64(from)<<16|uint64(fromPort)), payload)
	n.drain(h)
}

// Wake ends the leases whose time is up.
func (n *Node) Wake(h *sim.Host, _ sim.Timer) {
	n.Timer.Fired(h)
	n.Machine.Tick(int64(h.Now()))
	n.drain(h)
}

func (n *Node) drain(h *sim.Host) {
	for e, ok := n.Machine.Poll(); ok; e, ok = n.Machine.Poll() {
		n.config.Changed(h, e)
	}
	for o, ok := n.Machine.Output(); ok; o, ok = n.Machine.Output() {
		h.SendTo(sim.NodeID(o.To>>16), n.config.Port, uint16(o.To), n.config.Mark(o.Bytes), o.Bytes)
	}
	n.Timer.Set(h, n.Machine.Deadline())
}
