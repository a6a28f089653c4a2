package ownrpc

import (
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/labs/registrynode"
	"grapevine/wasm/sim"
)

// registryNode is the registry's node.
type registryNode struct {
	registrynode.Node
	w *registryWorld
}

// serviceName is the service of which everybody in the lab speaks.
const serviceName = "calculator"

func (k *registryNode) Start(h *sim.Host) {
	p := &k.w.plan
	k.w.registryDied = -1
	k.Serve(h, registrynode.Config{Port: registryPort, Changed: k.changed, Mark: k.w.mark, Server: registry.ServerConfig{
		LeaseMicros: int64(p.lease),
		WatchMicros: int64(max(p.lease, p.refresh+p.retry())), // until its renewal can have come
		YoungMicros: int64(p.lease),                           // within a lease every server that runs has been heard
	}})
}

func (k *registryNode) Wake(h *sim.Host, t sim.Timer) {
	k.Timer.Clear(h) // the lab's released digests depend on it
	k.Node.Wake(h, t)
}

func (k *registryNode) changed(h *sim.Host, e registry.ServerEvent) {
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

// ask sends a message of the registry's protocol to the registry.
func (w *registryWorld) ask(h *sim.Host, b []byte) {
	h.SendTo(w.registryID(), registryPort, registryPort, w.mark(b), b)
}

// mark counts a message of the registry's protocol, and says what it is.
func (w *registryWorld) mark(b []byte) uint8 {
	w.tally.asks++
	return kindOfLetter[registry.LetterOf(b)]
}
