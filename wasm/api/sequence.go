package api

// Sizes of networks, in nodes.
const (
	MaxLanes       = 64   // up to which each has a lane in a Sequence
	MaxFullJournal = 2000 // up to which every event is kept; above it only those of the inspected node are
)

// Why a Sequence begins later than it was asked to, in Sequence.Earlier.
const (
	EarlierForgotten = 1 // the journal is full
	EarlierComing    = 2 // it is being played again
	EarlierUnkept    = 3 // the journal was not following this node then
)

// What became of a packet, in Sequence.Fate.
const (
	FateFlying  = 0
	FateArrived = 1
	FateLost    = 2 // it died halfway, at End
	FateRefused = 3 // it came to its receiver, who was down, at End
	FateDoomed  = 4 // it flies, and will die halfway, at End
)

// What a node did, in Sequence.SpanDoing.
const (
	DoingWork = 1
	DoingWait = 2
	DoingDown = 3
	DoingHeld = 4 // paused
)

// What happened to a node, in Sequence.MarkKind.
const (
	MarkCrash = 1
	MarkStart = 2
	MarkNote  = 3
)

// What a packet or a mark has to do with what is followed, in Sequence.Way and MarkWay.
const (
	WayStory  = 1 // it belongs to the story of the message
	WayPast   = 2 // it led to the picked event
	WayFuture = 4 // the picked event led to it
)

// What a Sequence lights up, in Sequence.Lit.
const (
	LitStory = 1
	LitPast  = 2 // and future
)

// Sequence is the space-time view: what was sent between two instants, and
// what the nodes did meanwhile. Its groups of columns have equal lengths
// each: packets in order of their sending, spans, marks.
//
// Where there are more packets than can be told apart, Bins is not 0: then there are
// shares of time in place of them, but for those of the message that is followed.
//
// With more than MaxLanes nodes, a few have lanes and the others share one more. Then there
// are only the packets of the node that is picked, and those of the message that is followed.
type Sequence struct {
	Frame  string  `cbor:"frame"` // "sequence"
	From   float64 `cbor:"from"`  // microseconds; later than asked for when the journal holds no more
	Until  float64 `cbor:"until"` // the window's end: Now, if it follows the run
	Now    float64 `cbor:"now"`
	Span   float64 `cbor:"span"`  // as asked for
	Total  float64 `cbor:"total"` // packets in the window, shown or not
	Lit    uint8   `cbor:"lit"`
	Picked float64 `cbor:"picked"` // the event, 0 for none

	Earlier uint8   `cbor:"earlier"` // 0: nothing is missing
	Lanes   Uint32s `cbor:"lanes"`   // their nodes, if there are Others; none while nothing is picked
	Others  int     `cbor:"others"`  // how many nodes have no lane of their own
	Centre  int     `cbor:"centre"`  // the node whose packets these are, -1 for none

	ID       Float64s `cbor:"id"`
	Sender   Uint32s  `cbor:"sender"`
	Receiver Uint32s  `cbor:"receiver"`
	Sent     Float64s `cbor:"sent"`
	End      Float64s `cbor:"end"` // when it arrives or dies; of one that flies, when it is due
	Kind     Uint8s   `cbor:"kind"`
	Fate     Uint8s   `cbor:"fate"`
	Copy     Uint8s   `cbor:"copy"` // 1: the network's second packet of one that was sent
	Way      Uint8s   `cbor:"way"`
	Routine  Uint8s   `cbor:"routine"` // 1: it brought nothing new, as far as the journal tells

	SpanNode  Uint32s  `cbor:"span_node"`
	SpanFrom  Float64s `cbor:"span_from"`
	SpanTo    Float64s `cbor:"span_to"`
	SpanDoing Uint8s   `cbor:"span_doing"`

	MarkID   Float64s `cbor:"mark_id"`
	MarkNode Uint32s  `cbor:"mark_node"`
	MarkAt   Float64s `cbor:"mark_at"`
	MarkKind Uint8s   `cbor:"mark_kind"`
	MarkWay  Uint8s   `cbor:"mark_way"`

	// By lane, if Lit is LitPast: until when its doings led to the picked event, and
	// from when they followed from it; -1 for never.
	PastTo     Float64s `cbor:"past_to"`
	FutureFrom Float64s `cbor:"future_from"`

	// By lane and bin: what share of the bin's time, in 255ths, the node worked, waited,
	// and had a packet on its way.
	Bins  int    `cbor:"bins"`
	Works Uint8s `cbor:"works"`
	Waits Uint8s `cbor:"waits"`
	Sends Uint8s `cbor:"sends"`
}
