package bridge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

const usage = `Usage: ./build.sh bridge LAB [name=value ...] [flags]
       ./build.sh bridge -list
       ./build.sh run LAB -help          the lab's parameters

Plays a lab in real time. Its server nodes listen on TCP, so that any program
which speaks their protocol can talk to them. Ctrl-C ends it.

The members of gossip/membership take datagrams, too, on the same ports: a node of
hashicorp/memberlist joins them, if its BindAddr is 127.0.0.1, as theirs is.

  -listen HOST:PORT  where the first node listens; the others follow on the ports
                     after it (default: free ports of 127.0.0.1)
  -allow-remote      let -listen name an address that other machines can reach.
                     The nodes ask for no password: whoever reaches the address can
                     use them, and keep this machine busy. What they are told stays
                     in the virtual network; no file and no other address is touched.
                     Pages in browsers may then come from anywhere, not only localhost
  -advertise HOST    the address or name that programs are told to connect to
                     (default: the one listened on; for 0.0.0.0, this machine's
                     address in its network). Kafka's clients go where they are told
  -seed N            the run's luck (default 1)
  -script FILE       actions, one a line: "1.5s crash server/0"; # begins a comment.
                     A crash of a node, or a cut of the way to it from outside/0
                     (outside/1 for the second node, and so on), resets connections
  -link URL          the run that a link names; what is given beside it wins
  -json              the addresses as one line of JSON:
                     {"nodes":[{"node":"server/0","addr":"127.0.0.1:9092"}]}
  -list              the labs that have nodes to talk to

What comes from outside is in no script and no link: a bridged run cannot be
repeated. Exit status: 0 after Ctrl-C, 1 if the addresses are taken, 2 on wrong usage.
`

// Exit statuses.
const (
	ended       = 0
	cannotServe = 1
	wrongUsage  = 2
)

// Bridge is a lab in real time.
type Bridge struct {
	// Advertise is the host that programs are told to connect to; "" for the one
	// that Listen listens on.
	Advertise string

	live      *live
	listeners []net.Listener
	addrs     []string     // of the listeners, as programs are told
	chosen    []netip.Addr // the machine's, if the first of them is told for want of another
}

// Main carries out `bridge` with these arguments and returns the exit status.
func Main(args []string, out, problems io.Writer) int {
	var request cmdline.Request
	var address, advertise string
	var remote, asJSON bool
	err := request.Parse(args,
		cmdline.Flag{Name: "listen", Value: func(v string) error { address = v; return nil }},
		cmdline.Flag{Name: "advertise", Value: func(v string) (err error) { advertise, err = readAdvertise(v); return err }},
		cmdline.Flag{Name: "allow-remote", Alone: func() { remote = true }},
		cmdline.Flag{Name: "json", Alone: func() { asJSON = true }})
	switch {
	case len(args) == 0:
		err = errors.New("no lab named: expected for example queue/kafka; -list shows the labs that have nodes to talk to, and -help tells more")
	case err == nil && request.Help:
		cmdline.PrintUsage(out, usage)
		return ended
	case err == nil && request.List:
		list(out)
		return ended
	}
	var b *Bridge
	if err == nil {
		_, _, err = place(address, remote)
	}
	if err == nil {
		b, err = Open(&request)
	}
	if err == nil {
		b.Advertise = advertise
		err = b.nearby(address, remote)
	}
	if err != nil {
		fmt.Fprintf(problems, "bridge: %v\n", err)
		return wrongUsage
	}
	request.WarnOfLink(problems, "bridge", b.live.play.Lab)
	cmdline.WarnOfScript(problems, "bridge", b.live.play)
	if err := b.Listen(address, remote); err != nil {
		fmt.Fprintf(problems, "bridge: %v\n", err)
		return cannotServe
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if asJSON {
		b.Tell(problems) // the one line stays alone
		b.Run(ctx, func() {
			json.NewEncoder(out).Encode(map[string]any{"nodes": b.Nodes()})
			fmt.Fprint(problems, choice(b.chosen))
		})
		b.summary(problems)
	} else {
		b.Tell(out)
		b.Run(ctx, func() { b.table(out) })
		b.summary(out)
	}
	return ended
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

func (b *Bridge) table(out io.Writer) {
	fmt.Fprintf(out, "%-16s %-22s %s\n", "node", "address", "speaks")
	for i, n := range b.Nodes() {
		fmt.Fprintf(out, "%-16s %-22s %s\n", n.Node, n.Addr, b.live.targets[i].Name)
	}
	fmt.Fprint(out, choice(b.chosen))
	if command, ok := firstTry[b.live.targets[0].Name]; ok {
		fmt.Fprintf(out, "Try: "+command+"\n", b.addrs[0])
	}
	fmt.Fprintln(out, "Ctrl-C ends it.")
}

// Tell prints, from now on, each action of the script as it happens, and what else tells whoever
// works with the nodes why one is gone, or does not answer.
func (b *Bridge) Tell(out io.Writer) {
	b.live.tell = func(text string) { fmt.Fprintln(out, text) }
}

// firstTry is a command to begin with, by what the nodes speak.
var firstTry = map[string]string{"Kafka": "kcat -b %s -L", "gRPC": "grpcurl -plaintext %s list",
	"AMQP":       "amqp-declare-queue -u amqp://guest:guest@%s -q hello",
	"memberlist": `list.Join([]string{"%s"}) in a program with memberlist, with the BindAddr 127.0.0.1`}

// summary leaves the lab's checks out: they are about what its own nodes do
// among themselves, in a run that ends.
func (b *Bridge) summary(out io.Writer) {
	l := b.live
	fmt.Fprintf(out, "bridge: %v, connections %d, bytes in %d, bytes out %d, events %d; what came from outside cannot be repeated, so there is no digest\n",
		time.Since(l.zero).Round(time.Millisecond), l.total, l.received, l.sent, l.play.World.Net.Journal.Total())
}

const mostListed = 8 // nodes of a lab

// list prints the labs that have nodes to talk to, and what those speak.
func list(out io.Writer) {
	for _, l := range labs.All {
		w, err := l.Build(l.Defaults(), 1)
		if err != nil || len(w.Listeners) == 0 {
			continue
		}
		var nodes []string
		for _, to := range w.Listeners[:min(len(w.Listeners), mostListed)] {
			nodes = append(nodes, w.Net.Name(to.Node)+" ("+to.Name+")")
		}
		if more := len(w.Listeners) - mostListed; more > 0 {
			nodes = append(nodes, fmt.Sprintf("and %d more", more))
		}
		fmt.Fprintf(out, "%-22s %s\n", l.ID, strings.Join(nodes, ", "))
	}
}
