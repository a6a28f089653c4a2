package bridge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"grapevine/wasm/engine/cmdline"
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
