package dubbo

import (
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/labs/registrynode"
	"grapevine/wasm/sim"
)

// registryNode is the registry. It speaks the protocol of protocols/rpc/registry,
// not that of ZooKeeper or Nacos; what consumers and providers learn is the same.
type registryNode struct {
	registrynode.Node
	w *world
}

func (k *registryNode) Start(h *sim.Host) {
	k.Serve(h, registrynode.Config{Port: registryPort, Changed: k.changed, Mark: kindOfLetter, Server: registry.ServerConfig{
		LeaseMicros: int64(k.w.plan.lease()),
		WatchMicros: registry.MaxLeaseMicros, // as long as a consumer asks for
	}})
}

func (k *registryNode) changed(h *sim.Host, e registry.ServerEvent) {
	code := noteListed
	if !e.Up {
		code = noteUnlisted
	}
	h.Note(code, int64(k.w.member(e.ID)))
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
