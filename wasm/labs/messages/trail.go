package messages

import (
	"slices"

	"grapevine/wasm/sim"
)

// Trail is what "why?" has to know of brokers and their clients, and no note says: more
// notes would change the runs' digests. It is written only from Begin on.
type Trail struct {
	Net   *sim.Network
	on    bool
	steps []Step
}

// Step is what a node has done with a connection, or with a message of one of the lab's queues.
type Step struct {
	At            sim.Time
	Number, Queue int
	Node, Peer    sim.NodeID // Peer: sim.Nobody where the node does not tell
	Is            Turn
}

// Turn is a kind of steps.
type Turn uint8

// The turns.
const (
	Opens    Turn = iota // a client is greeted by Peer
	Closes               // and has that connection no more
	Keeps                // a broker puts a message that has come into a queue
	Gives                // it sends it to Peer
	Frees                // it counts it as consumed
	Leads                // it has become the master of the queue
	Admits               // Peer has subscribed
	Gets                 // a consumer has it from Peer
	Finishes             // and has worked on it
	HangsUp              // a broker ends a connection to Peer; Number is its port there
	Leaves               // a client says good-bye to Peer, as it was told to
)

// Begin is for lab.Reasons.
func (t *Trail) Begin() { t.on = true }

// On says whether steps are written down.
func (t *Trail) On() bool { return t.on }

// Add writes down a step with a message.
func (t *Trail) Add(is Turn, node, peer sim.NodeID, number, queue int) {
	if t.On() && number >= 0 && queue >= 0 {
		t.steps = append(t.steps, Step{t.Net.Now(), number, queue, node, peer, is})
	}
}

// Connected writes down whether a client has a connection to a broker, if that is news.
func (t *Trail) Connected(client, broker sim.NodeID, was *bool, is bool) {
	if *was == is {
		return
	}
	turn := Closes
	if *was = is; is {
		turn = Opens
	}
	t.Add(turn, client, broker, 0, 0)
}

// Steps are those of one kind with a message of a queue, until an instant.
func (t *Trail) Steps(is Turn, number, queue int, until sim.Time) (steps []*Step) {
	for i := range t.steps {
		if s := &t.steps[i]; s.Is == is && s.Number == number && s.Queue == queue && s.At <= until {
			steps = append(steps, s)
		}
	}
	return steps
}

// Step is the last of these; nil if there is none.
func (t *Trail) Step(is Turn, number, queue int, until sim.Time) *Step {
	return t.Latest(until, func(s *Step) bool { return s.Is == is && s.Number == number && s.Queue == queue })
}

// Latest is the last step until an instant that passes a test; nil if there is none.
func (t *Trail) Latest(until sim.Time, is func(*Step) bool) *Step {
	for i := range slices.Backward(t.steps) {
		if s := &t.steps[i]; s.At <= until && is(s) {
			return s
		}
	}
	return nil
}

// Connection is a client's last Opens or Closes until an instant; nil if there is none.
func (t *Trail) Connection(client sim.NodeID, until sim.Time) *Step {
	return t.Latest(until, func(s *Step) bool { return s.Node == client && s.Is <= Closes })
}

// Got is the last time until an instant that a consumer got a message; nil if it never has.
func (t *Trail) Got(consumer sim.NodeID, number int, until sim.Time) *Step {
	return t.Latest(until, func(s *Step) bool { return s.Is == Gets && s.Node == consumer && s.Number == number })
}
