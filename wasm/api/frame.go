package api

// Opened answers Open: the run as understood.
type Opened struct {
	Frame string `cbor:"frame"` // "opened"
	Run   Run    `cbor:"run"`   // canonical: the parameters that differ from the defaults, values as the lab writes them
	Link  string `cbor:"link"`  // Run as a link
	Lab   string `cbor:"lab"`
	// About is all that there is to say about the lab.
	About *Lab `cbor:"about,omitempty"`
	// Values are all parameters in the lab's order, defaults included.
	Values []Setting `cbor:"values"`
	// Notices say what of the request was not understood and what was done
	// instead; empty when all is well.
	Notices []Text `cbor:"notices,omitempty"`
	Nodes   int    `cbor:"nodes"`
	Roles   []Role `cbor:"roles"` // which nodes there are, and their names
	// States and Kinds are those of the Scene, for legends in words.
	States []State `cbor:"states"`
	Kinds  []Kind  `cbor:"kinds"`
	Signs  []Sign  `cbor:"signs,omitempty"` // of the cards, if there are any
	// EndMicros is the run's time limit with the script as opened: the timeline's first length.
	EndMicros int64 `cbor:"end"`
	// StartSpeed is the speed at which the lab is best watched first.
	StartSpeed float64 `cbor:"start_speed"`
}

// Sign is a cell as it stands on the cards, and what it means.
type Sign struct {
	Mark  string `cbor:"mark,omitempty"`
	Color string `cbor:"color,omitempty"`
	Look  string `cbor:"look,omitempty"` // "lit", "hatched", "crossed", "faded"; of a line between nodes, "strong" or "thin"
	Label Text   `cbor:"label"`
}

// Role is a range of nodes with one behaviour: node First+i is called Name/i.
type Role struct {
	Name  string `cbor:"name"`
	First int    `cbor:"first"`
	Count int    `cbor:"count"`
}

// Status says how the run stands; a few a second.
type Status struct {
	Frame    string   `cbor:"frame"` // "status"
	Now      int64    `cbor:"now"`   // microseconds
	Playing  bool     `cbor:"playing"`
	Seeking  bool     `cbor:"seeking"` // on the way to an instant asked for
	Finished bool     `cbor:"finished"`
	CutOff   bool     `cbor:"cut_off,omitempty"`   // finished, because its time was up before its story ended
	End      int64    `cbor:"end"`                 // the time limit, which actions may move; the true end once that is known
	EndKnown bool     `cbor:"end_known,omitempty"` // End is the true end, which may be the time limit
	Speed    float64  `cbor:"speed"`
	Events   uint64   `cbor:"events"`
	InFlight int      `cbor:"in_flight"`
	Digest   string   `cbor:"digest"` // of the journal so far
	Link     string   `cbor:"link"`   // the run with everything done so far
	Script   []Action `cbor:"script"`
	Metrics  []Metric `cbor:"metrics"`
	Checks   []Check  `cbor:"checks"`
	Counts   []Count  `cbor:"counts"`        // how many nodes are in each state
	Cut      bool     `cbor:"cut,omitempty"` // some nodes cannot reach some others
}

// Moments are what is worth seeing in a run, in order: what has happened, and
// what will if nobody interferes. The frame comes again when more is known.
type Moments struct {
	Frame   string   `cbor:"frame"` // "moments"
	Moments []Moment `cbor:"moments"`
}

// Moment is one of them, in a sentence.
type Moment struct {
	At   int64 `cbor:"at"` // microseconds
	Text Text  `cbor:"text"`
}

// Metric is one measured number.
type Metric struct {
	Name  string  `cbor:"name"`
	Label Text    `cbor:"label"`
	Of    *Text   `cbor:"of,omitempty"` // whose figure it is: a column, where several are compared
	Value float64 `cbor:"value"`
	Unit  string  `cbor:"unit"` // "", "us", "cycles", "bytes", "ratio", "%"
}

// Check is one claim and how it stands.
type Check struct {
	Name   string `cbor:"name"`
	Kind   string `cbor:"kind"`  // "always", "finally", "sometimes"
	State  string `cbor:"state"` // "open", "held", "failed"
	Claim  Text   `cbor:"claim"`
	Detail Text   `cbor:"detail"` // what was found
	At     int64  `cbor:"at"`     // when it failed or was first seen, microseconds
}

// Count is the number of nodes in one state of the lab.
type Count struct {
	State string `cbor:"state"`
	Nodes int    `cbor:"nodes"`
}

// File answers Export and Save, and comes with Import.
type File struct {
	Frame string `cbor:"frame"` // "file"
	Name  string `cbor:"name"`
	Bytes []byte `cbor:"bytes"`
	Lacks []Text `cbor:"lacks,omitempty"` // what of the run is not in it
}

// Problem says that a command could not be carried out, and what to do next.
type Problem struct {
	Frame string `cbor:"frame"` // "problem"
	Text  Text   `cbor:"text"`
}
