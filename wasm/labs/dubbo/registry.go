package dubbo

import (
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// registryNode is the registry. It speaks the protocol of protocols/rpc/registry,
// not that of ZooKeeper or Nacos; what consumers and providers learn is the same.
type registryNode struct {
	sim.Idle
	w       *world
	machine *registry.Server
	timer   driver.Timer
}

func (k *registryNode) Start(h *sim.Host) {
	k.machine = registry.NewServer(int64(h.Now()), registry.ServerConfig{
		Epoch:       uint64(h.Ctx().Epoch()) + 1,
		LeaseMicros: int64(k.w.plan.lease()),
		WatchMicros: registry.MaxLeaseMicros, // as long as a consumer asks for
	})
}

func (k *registryNode) Datagram(h *sim.Host, from sim.NodeID, fromPort, _ uint16, payload []byte) {
	// What cannot be read gets no answer.
	_ = k.machine.Receive(int64(h.Now()), registry.Peer(uint64(from)<<16|uint64(fromPort)), payload)
	k.drain(h)
}

func (k *registryNode) Wake(h *sim.Host, _ sim.Timer) {
	k.timer.Fired(h)
	k.machine.Tick(int64(h.Now()))
	k.drain(h)
}

func (k *registryNode) drain(h *sim.Host) {
	for e, ok := k.machine.Poll(); ok; e, ok = k.machine.Poll() {
		code := noteListed
		if !e.Up {
			code = noteUnlisted
		}
		h.Note(code, int64(k.w.member(e.ID)))
	}
	for o, ok := k.machine.Output(); ok; o, ok = k.machine.Output() {
		h.SendTo(sim.NodeID(o.To>>16), registryPort, uint16(o.To), kindOfLetter(o.Bytes), o.Bytes)
	}
	k.timer.Set(h, k.machine.Deadline())
}

// ask sends a message to the registry.
func (w *world) ask(h *sim.Host, b []byte) {
	h.SendTo(w.registryID(), registryPort, registryPort, kindOfLetter(b), b)
}

func kindOfLetter(b []byte) uint8 {
	switch registry.LetterOf(b) {
	case registry.List, registry.Same, registry.Up, registry.Down:
		return kindList
	}
	return kindRegistry
}
