package lab

import (
	"strconv"

	"grapevine/protocols/field"
	"grapevine/wasm/sim"
)

// World is a lab built for one run: the network and the probes into it. State
// is needed; other probes that are nil are left out of the page.
type World struct {
	Net *sim.Network
	// End is when the run stops at the latest: some way beyond the point at
	// which its story is told. Net.Overtime adds to it for orders and late faults: see Play.End.
	End sim.Time
	// Cycle, if not 0, is the length of a cycle: time is shown in cycles.
	Cycle sim.Time
	// State returns the index in Lab.States of a node's present state.
	State func(node sim.NodeID) uint8
	// States, for large populations, does the same for all nodes at once.
	States func(states []uint8)
	// Inspect says what a node that is up holds in its memory.
	Inspect func(node sim.NodeID) []Fact
	// Card shows a node large, with what goes on inside it, in worlds of up to
	// MaxCardNodes. It is asked of every node that is up for every picture.
	Card func(node sim.NodeID) Card
	// Remains is the card of a node that is down: what its disk still holds.
	// Nil if nodes leave nothing behind.
	Remains func(node sim.NodeID) Card
	// Dissect names every byte of a payload. It must take any bytes.
	Dissect func(kind uint8, payload []byte) field.Field
	// Talk returns how the bytes behind a segment's or a datagram's header are
	// dissected, nil if the lab speaks nothing there. With it, the packets of
	// streams need no Dissect: DissectPacket knows their headers.
	Talk func(t Talk) Dissect
	// Doing says what a node does from one of its notes on.
	Doing func(e *sim.Event) Doing
	// Say puts a note of the journal into a few words.
	Say func(e *sim.Event) Text
	// Trace tells of the message with this number. With it, the page tells the story
	// of any message.
	Trace func(number int) Trace
	// TraceTo, if set, tells of it what one node had to do with it: for messages that go
	// to many.
	TraceTo func(number int, node sim.NodeID) Trace
	// Why is what the lab adds to the journal's causes when a visitor asks "why?".
	Why Reasons
	// Adds is a sentence more for the caption of a moment, about what has just
	// become true; empty if nothing has. After going back it is called again.
	Adds func(e *sim.Event) Text
	// Quiet, if set, reports that this event is no moment, though its row says so.
	Quiet func(e *sim.Event) bool
	// Kinds are the message kinds that this run's parameters allow; nil for all
	// of Lab.Kinds.
	Kinds []uint8
	// Import turns a file that a visitor brings into an action, and Export writes one
	// of what the run has now. See Lab.File.
	Import func(file []byte) (do string, err error)
	Export func() ([]byte, error)
	// Metrics measures the run so far. Tests call it before the nodes have started, too.
	Metrics func() []Metric
	Curves  []Curve
	// CurveMax is the top of the curves' scale.
	CurveMax int64
	Checks   []Check
	// Edges are the lasting connections, if there are any.
	Edges func() [][2]sim.NodeID
	// EdgesNow visits those of this instant, where they come and go: strong ones are
	// drawn heavy. The layout must be "radial", and Edges then only say how the nodes
	// are arranged. In worlds of up to MaxEdgeNodes.
	EdgesNow func(visit func(a, b sim.NodeID, strong bool))
	// Listeners are the ports that `./build.sh bridge` opens to programs
	// outside, in this order.
	Listeners []Listener
	// Outside, if set, is told before the run begins at which addresses,
	// "127.0.0.1:9092" or "laptop.local:9092", programs outside reach the
	// Listeners: for servers that tell their clients where to find the others, or
	// that need wider limits for such programs than for the lab's own.
	Outside func(addresses []string)
	// Tell, if set, takes a sentence for whoever works with programs outside: what is
	// wrong with theirs. The bridge sets it, and says each sentence once.
	Tell func(text string)
	// Frail says that no node can be expected to outlast a crash. A hunt, which adds faults
	// until a check fails, then adds no crashes.
	Frail bool
	// Spared is how many of the first nodes a hunt leaves alone: they are there to ask
	// the others.
	Spared int
	// Calm is how long nodes may need to catch up after a fault. If a hunt's faults leave
	// them less than that, a check about the end counts as held.
	Calm sim.Time
	// Layout, if set, stands in for Lab.Layout: for a lab whose parameters
	// decide what its nodes form.
	Layout string
}

// Advise hands a sentence to Tell. Without a bridge nobody hears it, and w may be nil.
func (w *World) Advise(text string) {
	if w != nil && w.Tell != nil {
		w.Tell(text)
	}
}

// Began is what the bridge sets by Net.OnSet before a run begins in which
// programs outside take part: when it does, in milliseconds since 1970, so that
// the dates which a lab writes for them, or compares with theirs, are today's.
// It sets a later time after the machine has slept. No script should be able to
// set it: in a run that can be repeated, dates are the same on any day.
const Began = "began"

// Listener is a port of a node, on which it listens for streams, as the
// bridge shows it to the outside.
type Listener struct {
	Node sim.NodeID
	Port uint16
	Name string // what speaks there: "gRPC"
	// Web says that pages in browsers may talk to the node, by WebSocket. For this its
	// clients have to speak first.
	Web bool
	// Datagrams is set if the node takes datagrams on the port, too. It returns what is wrong
	// with one from outside. To reach a program outside, the node sends to the bridge's node
	// for this Listener, at the program's port.
	Datagrams func(b []byte) error
	// Serves, if set, reports whether the node has come up so far that it takes
	// programs; none is set where it does from the first instant.
	Serves func() bool
}

// Fact is something that a node holds in its memory, for people to look at.
type Fact struct {
	Label Text
	Value Text
	Parts []Fact
}

// NumberFact is a Fact that is a number.
func NumberFact(label Text, n int) Fact { return Fact{Label: label, Value: Plain(strconv.Itoa(n))} }
