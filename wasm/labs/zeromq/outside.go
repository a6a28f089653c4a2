//go:build !js

package zeromq

import (
	"fmt"
	"strings"

	"grapevine/protocols/zeromq"
	"grapevine/protocols/zmtp"
	"grapevine/wasm/sim"
)

// bridged is told that programs outside come. A proxy and a ROUTER pass on what those send in
// bursts, and drop what finds no room: so they get a send buffer as large as Linux lets it grow.
func (w *world) bridged([]string) {
	const sendBytes = 4 << 20
	w.outside = true
	switch w.plan.pattern {
	case proxied:
		w.proxies.Limits.SendBytes = sendBytes
	case routerDealer:
		w.senders.Limits.SendBytes = sendBytes
	}
}

// stays says that programs outside may still connect to a sender that has sent all: its
// socket is not closed. Whoever runs the bridge hears why nothing more comes.
func (n *node) stays(h *sim.Host) bool {
	tell := n.w.tell
	if tell == nil || tell.Tell == nil || n.ends[0].port == 0 {
		return false
	}
	tell.Advise(fmt.Sprintf("%s has sent its messages, %d, and sends no more of its own; messages=100000 has it send for longer", n.w.net.Name(h.Self()), n.w.plan.messages))
	return true
}

// advise tells whoever runs the bridge why a program gets no connection. The program
// itself hears nothing, and waits.
func (n *node) advise(h *sim.Host, e *end, event zeromq.Event) {
	name := n.w.net.Name(h.Self())
	switch t := e.socket.Type(); {
	case event.Kind == zeromq.Left && event.Err != nil:
		n.w.tell.Advise(fmt.Sprintf("a program leaves while %s greets it: %v", name, event.Err))
	case event.Kind == zeromq.Left:
		peers := strings.ReplaceAll(zmtp.SocketTypes[t].Peers(), " ", " or ")
		n.w.tell.Advise(fmt.Sprintf("a program leaves while it hears that %s is a %v socket: it has closed its socket that early, or has the wrong type (its own must be %s)", name, t, peers))
	case event.Kind == zeromq.Ignored:
		n.w.tell.Advise(name + " ignores a peer whose identity another connection has, as libzmq does. After a cut, that may be its own old connection: connect with another identity, or with none")
	case event.Err != nil:
		n.w.tell.Advise(fmt.Sprintf("%s hangs up on a program: %v", name, event.Err))
	}
}
