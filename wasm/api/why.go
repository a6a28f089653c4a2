package api

// Question is what a visitor asks "why?" of.
type Question struct {
	// About says what Number counts.
	About  Subject `cbor:"about"`
	Number uint64  `cbor:"number"`
	// At, if not 0, is an instant by which an event was over: the run is played no further for it.
	At int64 `cbor:"at,omitempty"`
}

// Subject is a kind of thing that can be asked about.
type Subject string

// The subjects.
const (
	AboutEvent   Subject = "event"   // by its ID. Of a packet's sending: why it ended as it did; while it flies, why it was sent
	AboutNode    Subject = "node"    // why it is in its state
	AboutMessage Subject = "message" // why it has its fate
	AboutCheck   Subject = "check"   // by its place in Status.Checks: why it has failed, or does not hold yet
)

// Answer says why, as things stood when it was asked.
type Answer struct {
	Frame    string   `cbor:"frame"` // "answer"
	Question Question `cbor:"question"`
	At       int64    `cbor:"at"`      // when it was asked, in microseconds
	Subject  Text     `cbor:"subject"` // what is explained
	Clauses  []Clause `cbor:"clauses"` // none: no cause is known
}

// Clause is one cause, to be read behind "because". Unless And is set, it is the cause of
// the clause before it.
type Clause struct {
	At    int64 `cbor:"at"` // microseconds; 0: it has no instant
	Text  Text  `cbor:"text"`
	Depth int   `cbor:"depth"`         // causes that share an effect are indented below it
	And   bool  `cbor:"and,omitempty"` // it stands beside the last one of its depth
}
