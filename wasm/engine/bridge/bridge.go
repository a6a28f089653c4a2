package bridge

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

// Bridge is a lab in real time.
type Bridge struct {
	// Advertise is the host that programs are told to connect to; "" for the one
	// that Listen listens on.
	Advertise string

	live      *live
	listeners []net.Listener
	addrs     []string     // of the listeners, as programs are told
	chosen    []netip.Addr // the machine's addresses, if programs are told the first for want of Advertise
}

// Open is New for the lab that the request names.
func Open(request *cmdline.Request) (*Bridge, error) {
	which, err := request.Find(labs.All)
	if err != nil {
		return nil, err
	}
	return New(which, request)
}

// New builds a lab's run with the outside in it.
func New(which *lab.Lab, request *cmdline.Request) (*Bridge, error) {
	var h hosts
	var l *live
	p, err := request.Open(withOutside(which, &h, func(member int, port uint16, b []byte) { l.send(member, port, b) }))
	if err != nil {
		return nil, err
	}
	if h == nil {
		return nil, fmt.Errorf("%s has no node that listens for programs; %s bridge -list shows the labs that have", which.ID, cmdline.Program)
	}
	l = newLive(p, h)
	return &Bridge{live: l}, nil
}

// Listen begins to listen; Run then answers.
func (b *Bridge) Listen(address string, allowRemote bool) (err error) {
	b.live.remote = allowRemote
	if err := b.nearby(address, allowRemote); err != nil {
		return err
	}
	if b.listeners, err = b.live.listen(address, allowRemote); err != nil {
		return err
	}
	for _, l := range b.listeners {
		at := l.Addr().(*net.TCPAddr).AddrPort()
		if at.Addr().Unmap().IsUnspecified() && b.Advertise == "" && b.chosen == nil {
			b.chosen = machineAddrs()
		}
		b.addrs = append(b.addrs, advertised(at, b.Advertise, b.chosen))
	}
	if tell := b.live.play.World.Outside; tell != nil {
		tell(slices.Clone(b.addrs))
	}
	return nil
}

// Node is a node and its address.
type Node struct {
	Node string `json:"node"`
	Addr string `json:"addr"`
}

// Nodes are those that listen, in the lab's order.
func (b *Bridge) Nodes() []Node {
	var nodes []Node
	for i, to := range b.live.targets {
		nodes = append(nodes, Node{b.live.play.World.Net.Name(to.Node), b.addrs[i]})
	}
	return nodes
}

// Run plays until ctx is done, and ends every connection. It calls ready once
// the nodes serve programs, as some have to find each other first.
func (b *Bridge) Run(ctx context.Context, ready func()) {
	b.live.run(ctx, b.listeners, ready)
	b.live.closeSockets()
}

// Do carries out an action now, such as "crash server/0", in a run that plays. The
// script's own go on.
func (b *Bridge) Do(action string) error { return b.live.do(action) }

// Tell prints, from now on, each action of the script as it happens, and what else tells whoever
// works with the nodes why one is gone, or does not answer.
func (b *Bridge) Tell(out io.Writer) {
	b.live.tell = func(text string) { fmt.Fprintln(out, text) }
}
