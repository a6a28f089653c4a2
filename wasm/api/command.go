package api

// Verb says what a Command asks for.
type Verb string

// The verbs. Each comment names the Command fields that the verb reads.
const (
	Open    Verb = "open"    // Run, At, Play: build this run, go to At, then play or wait there
	Play    Verb = "play"    // go on
	Pause   Verb = "pause"   // stop the clock
	Speed   Verb = "speed"   // Speed
	Step    Verb = "step"    // pause, then process exactly one event
	Seek    Verb = "seek"    // At, Ahead: go to this instant, backwards too; playing or pausing stays as it is
	Act     Verb = "act"     // Do: act now. The run forks here, and what else its script has to come stays
	Inspect Verb = "inspect" // Node: report this node with every Status until told otherwise; -1 for none
	Follow  Verb = "follow"  // Packet: report this packet; 0 for none
	Trace   Verb = "trace"   // Message: report what became of the message with this number; -1 for none
	Why     Verb = "why"     // Question: answered once, by an Answer; nil withdraws the last question
	AskOdds Verb = "odds"    // Do, Play: find out when the check named Do ("": the first that failed) became bound to fail; without Play, stop that
	AskHunt Verb = "hunt"    // Do: find a run in which the check of this name fails; "": stop that
	Compare Verb = "compare" // Run: say how that run differs from this one
	Try     Verb = "try"     // Run, Trial: play it for another engine, and send that engine a Tried
	Tried   Verb = "tried"   // Trial: how it has ended
	Watch   Verb = "watch"   // Span, At, Hide: report so many microseconds as a Sequence until told otherwise; 0 for none. They end at At, or now if it is 0
	Import  Verb = "import"  // File: act by what a visitor's file says, as with Act
	Save    Verb = "save"    // Do: "journal", "measures" or "curves"; answered by a File for other programs
	Export  Verb = "export"  // answered by a File
	Painted Verb = "painted" // the last Picture is on the screen: the next one may come
)

// Command is one request of the page to the engine.
type Command struct {
	Verb     Verb      `cbor:"verb"`
	Run      *Run      `cbor:"run,omitempty"`
	At       int64     `cbor:"at,omitempty"`    // microseconds of virtual time
	Ahead    bool      `cbor:"ahead,omitempty"` // Seek does not go back
	Play     bool      `cbor:"play,omitempty"`
	Speed    float64   `cbor:"speed,omitempty"` // virtual seconds per real second; 0 means as fast as it goes
	Do       string    `cbor:"do,omitempty"`
	Node     int       `cbor:"node,omitempty"`
	Packet   uint64    `cbor:"packet,omitempty"`
	Message  int       `cbor:"message,omitempty"`
	Span     int64     `cbor:"span,omitempty"` // microseconds of virtual time
	Hide     uint64    `cbor:"hide,omitempty"` // a bit for each kind of packet that is not to be shown
	File     *File     `cbor:"file,omitempty"`
	Trial    *Trial    `cbor:"trial,omitempty"`
	Question *Question `cbor:"question,omitempty"`
}

// Trial is a run that one engine plays for another, to see whether a check fails in it.
type Trial struct {
	Number uint64 `cbor:"number"` // says which one is answered
	Helper int    `cbor:"helper"` // who plays it
	Check  int    `cbor:"check"`  // in the lab's order
	From   int64  `cbor:"from"`   // from this instant on, in microseconds, it has other luck
	Luck   uint64 `cbor:"luck"`   // 0: the run's own
	Failed bool   `cbor:"failed"` // the answer
	At     int64  `cbor:"at"`     // when it failed
}
