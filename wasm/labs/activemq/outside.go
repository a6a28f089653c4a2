package activemq

import (
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// bridged is told that programs outside come.
func (w *world) bridged([]string) {
	w.outside = true
	w.servers.Limits.Widen()
	w.disks.Enlarge(messages.OutsideDisk)
}

// advise says something of this broker to whoever runs the bridge, if anybody does.
func (s *server) advise(h *sim.Host, text string) {
	s.w.tell.Advise(s.w.net.Name(h.Self()) + text)
}
