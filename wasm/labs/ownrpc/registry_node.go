package ownrpc

import (
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// registryNode is the registry's node.
type registryNode struct {
	sim.Idle
	w       *registryWorld
	machine *registry.Server
	timer   driver.Timer
}

// serviceName is the service of which everybody in the lab speaks.
const serviceName = "calculator"

func (k *registryNode) Start(h *sim.Host) {
	p := &k.w.plan
	k.w.registryDied = -1
	k.machine = registry.NewServer(int64(h.Now()), registry.ServerConfig{
		Epoch:       uint64(h.Ctx().Epoch()) + 1,
		LeaseMicros: int64(p.lease),
		WatchMicros: int64(max(p.lease, p.refresh+p.retry())), // until its renewal can have come
		YoungMicros: int64(p.lease),                           // within a lease every server that runs has been heard
	})
}

func (k *registryNode) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	// What cannot be read gets no answer.
	_ = k.machine.Receive(int64(h.Now()), registry.Peer(uint64(from)<<16|uint64(fromPort)), payload)
	k.drain(h)
}

func (k *registryNode) Wake(h *sim.Host, _ sim.Timer) {
	k.timer.Clear(h)
	k.machine.Tick(int64(h.Now()))
	k.drain(h)
}

func (k *registryNode) drain(h *sim.Host) {
	for e, ok := k.machine.Poll(); ok; e, ok = k.machine.Poll() {
		code := noteListed
		if !e.Up && e.Why == registry.Left {
			code = noteLeft
		} else if !e.Up {
			code = noteExpired
		}
		server := k.w.serverAt(e.ID)
		h.Note(code, int64(server))
		if code == noteListed && server >= 0 {
			k.w.listedBy[server] = sim.EventID(k.w.net.Journal.Total())
		}
	}
	for o, ok := k.machine.Output(); ok; o, ok = k.machine.Output() {
		k.w.tally.asks++
		h.SendTo(sim.NodeID(o.To>>16), registryPort, uint16(o.To), kindOfLetter[registry.LetterOf(o.Bytes)], o.Bytes)
	}
	k.timer.Set(h, k.machine.Deadline())
}

// ask sends a message of the registry's protocol to the registry.
func (w *registryWorld) ask(h *sim.Host, b []byte) {
	w.tally.asks++
	h.SendTo(w.registryID(), registryPort, registryPort, kindOfLetter[registry.LetterOf(b)], b)
}
