package activemq

// Theory of operation. A message that was sent becomes an entry for each of its
// receivers: one in a queue, whose consumers share it, and one for each
// subscriber of a topic. An entry's life is the table below; entry.move takes
// it through.
//
//	waiting ──dispatch──▶ dispatched ──acknowledge, refuse──▶ gone
//	   ▲                     │   ▲                             ▲
//	   │                promise  abort                         │
//	   │                     ▼   │                             │
//	   └──────leave────── promised ──────────commit────────────┘
//
// Dispatched does not mean read: the broker sends as many as a consumer's
// prefetch allows, ahead of its ACKs. What an ACK says within a transaction is a
// promise until COMMIT. A consumer that goes leaves what it has not acknowledged
// to the others, marked as redelivered. A refused message, by NACK, is not
// delivered again: ActiveMQ counts attempts in its Java client, and who speaks
// STOMP has none.
//
// The second table is a connection's: what it may say when.

// state is where an entry is in its life.
type state uint8

const (
	waiting state = iota
	dispatched
	promised
	gone
	states
)

var stateNames = [states]string{"waiting", "dispatched", "promised", "gone"}

func (s state) String() string { return stateNames[s] }

// step moves an entry.
type step uint8

const (
	dispatch    step = iota
	acknowledge      // ACK, or for ack:auto that it was sent
	refuse           // NACK
	promise          // ACK or NACK in a transaction
	abort
	commit
	leave  // its consumer goes
	expire // its time has passed, or its queue is no more
	steps
)

// moves is the table; false: the step cannot happen.
var moves = [states][steps]struct {
	to state
	ok bool
}{
	waiting:    {dispatch: {dispatched, true}, expire: {gone, true}},
	dispatched: {acknowledge: {gone, true}, refuse: {gone, true}, promise: {promised, true}, leave: {waiting, true}},
	promised:   {abort: {dispatched, true}, commit: {gone, true}, leave: {waiting, true}},
	gone:       {},
}

// move takes an entry a step further. A step that cannot happen is a bug.
func (e *entry) move(s step) {
	m := moves[e.state][s]
	if !m.ok {
		panic("activemq: a message that is " + e.state.String() + " cannot take this step")
	}
	e.state = m.to
}

// phase is where a connection is in its life.
type phase uint8

const (
	fresh phase = iota
	connected
	leaving // it is hung up on when its output is sent
	phases
)

// refusals is what a connection is told, by its phase, when it greets or says
// something else; "": it may.
var refusals = [phases]struct{ greeting, other string }{
	fresh:     {"", "Not connected."},
	connected: {"Already connected.", ""},
}
