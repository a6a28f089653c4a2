package api

import "grapevine/protocols/field"

// Hello says what labs there are. It is a file of the site, the catalogue; the
// page takes it for the engine's first frame. Every visitor downloads it, so it
// leaves out what is only needed of the lab that is open: see Opened.About.
type Hello struct {
	Frame string `cbor:"frame"` // "hello"
	Labs  []Lab  `cbor:"labs"`
}

// Lab describes one lab to the page: enough to build its controls. In a Hello it
// has no Params and no Deeds.
type Lab struct {
	ID      string   `cbor:"id"`
	Version int      `cbor:"version"`
	Title   Text     `cbor:"title"`
	Claim   Text     `cbor:"claim"` // one sentence: what is being seen
	Params  []Param  `cbor:"params"`
	Presets []Preset `cbor:"presets"`
	Deeds   []Button `cbor:"deeds"` // what can be done to a node or a link
	// File is what the verbs Import and Export are about, "definitions.json" for
	// instance; "" if the lab has nothing of the kind.
	File string `cbor:"file,omitempty"`
	// Labels are what the parameters are called, where Params are left out.
	Labels []ParamLabel `cbor:"labels,omitempty"`
}

// ParamLabel is what a parameter is called.
type ParamLabel struct {
	Name  string `cbor:"name"`
	Label Text   `cbor:"label"`
}

// Param describes one parameter.
type Param struct {
	Name    string   `cbor:"name"`
	Kind    string   `cbor:"kind"` // "int", "ratio", "duration", "choice", "bool"
	Label   Text     `cbor:"label"`
	Help    Text     `cbor:"help"`
	Default string   `cbor:"default"`
	Min     string   `cbor:"min,omitempty"`
	Max     string   `cbor:"max,omitempty"`
	Choices []Choice `cbor:"choices,omitempty"`
}

// Choice is one value of a "choice" parameter.
type Choice struct {
	Value string `cbor:"value"`
	Label Text   `cbor:"label"`
}

// Preset is a named set of parameters (and perhaps a script) worth trying.
type Preset struct {
	ID    string `cbor:"id"`
	Label Text   `cbor:"label"`
	Run   Run    `cbor:"run"`
	// Remedy is a setting, such as "acks=all", with which no check fails that
	// fails without it.
	Remedy string `cbor:"remedy,omitempty"`
	// About names the check, and Measures the metrics, that the verdict tells of.
	About    string   `cbor:"about,omitempty"`
	Measures []string `cbor:"measures,omitempty"`
}

// Button is an action that a visitor can click.
type Button struct {
	On    string `cbor:"on"`             // "node", "link" (two nodes), "network" (no operand)
	Form  string `cbor:"form"`           // what Command.Do must say: "crash {a}", "cut {a} to {b}", "slow {a} {b} 500ms", "lose {a} {b} 10%", "heal"
	Role  string `cbor:"role,omitempty"` // only the nodes of this role take it; "" for all
	Label Text   `cbor:"label"`          // "Crash"
	// Fields are what a visitor fills in first, each named in the Form: "send {a} bind
	// {queue}". A value is one word there: its spaces are written as %20, and its
	// percent signs as %25. Only the last one may be empty.
	Fields []Field `cbor:"fields,omitempty"`
}

// Field is a value that a visitor gives with an action.
type Field struct {
	Name    string `cbor:"name"`
	Label   Text   `cbor:"label"`
	Example string `cbor:"example"` // stands in it first
}

// Deed is the former name of Button.
//
// Deprecated: use Button.
type Deed = Button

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
	// EndMicros is the latest instant the run can reach: the timeline's length.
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
	CutOff   bool     `cbor:"cut_off,omitempty"` // finished, because its time was up before its story ended
	End      int64    `cbor:"end"`               // as in Opened; shrinks to the true end once it is known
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

// Inspection reports the node and the packet that the page asked about.
type Inspection struct {
	Frame   string         `cbor:"frame"` // "inspection"
	Now     int64          `cbor:"now"`
	Node    *NodeReport    `cbor:"node,omitempty"`
	Packet  *PacketReport  `cbor:"packet,omitempty"`
	Message *MessageReport `cbor:"message,omitempty"`
}

// NodeReport is one node as it is now.
type NodeReport struct {
	Node   int    `cbor:"node"`
	Name   string `cbor:"name"`
	Health string `cbor:"health"` // "up", "crashed", "paused"
	State  Text   `cbor:"state"`  // as the legend has it, or its Health where that is not "up"
	Facts  []Fact `cbor:"facts"`  // what it holds in its memory; none when it has crashed
	// Recent are the node's latest events, newest first.
	Recent []EventReport `cbor:"recent"`
}

// Fact is something that a node holds in its memory, and its parts.
type Fact struct {
	Label Text   `cbor:"label"`
	Value Text   `cbor:"value"`
	Parts []Fact `cbor:"parts,omitempty"`
}

// EventReport is one event of the journal in words.
type EventReport struct {
	ID    uint64 `cbor:"id"`
	Cause uint64 `cbor:"cause"` // 0: nothing caused it but the run's beginning or the script
	At    int64  `cbor:"at"`
	Node  string `cbor:"node"`
	Kind  string `cbor:"kind"` // "send", "deliver", "drop", "wake", "crash", "note", ...
	Text  Text   `cbor:"text"`
	// Packet is the packet it is about, 0 if none: the Follow verb takes it.
	Packet uint64 `cbor:"packet"`
}

// MessageReport is what became of one message of those that a lab numbers: a record, an order.
type MessageReport struct {
	Number int    `cbor:"number"`
	Node   string `cbor:"node,omitempty"` // if it is told what this node had to do with it
	// Way are the nodes by which it came to that one, the sender first.
	Way  []int `cbor:"way,omitempty"`
	Fate Text  `cbor:"fate"` // where it is now, or how it ended
	// Events are those that are about it, oldest first, also those that lie ahead after
	// going back.
	Events []EventReport `cbor:"events"`
	// Since, if not 0, is the instant before which events may be missing: the journal is full.
	Since int64 `cbor:"since,omitempty"`
	More  bool  `cbor:"more,omitempty"` // the story goes on after the last of Events
}

// Odds tell how likely it was, from some instants of the run on, that a check would
// fail: with other luck, and without the faults that were still to come.
type Odds struct {
	Frame   string   `cbor:"frame"` // "odds"
	Check   string   `cbor:"check"`
	Rounds  int      `cbor:"rounds"` // runs from each instant, when all is played
	Chances []Chance `cbor:"chances"`
	Rate    int      `cbor:"rate"` // runs a second
}

// Chance is how often the check failed from one instant on.
type Chance struct {
	At     int64 `cbor:"at"`
	Runs   int   `cbor:"runs"`
	Failed int   `cbor:"failed"`
}

// Hunt tells how the search for a run goes in which a check fails.
type Hunt struct {
	Frame string  `cbor:"frame"` // "hunt"
	Check string  `cbor:"check"`
	Tried int     `cbor:"tried"` // runs
	Over  bool    `cbor:"over"`
	Rate  int     `cbor:"rate"`           // runs a second
	Link  string  `cbor:"link,omitempty"` // the run that was found, with as few faults as it takes, at the step that breaks the rule
	Why   *Answer `cbor:"why,omitempty"`  // why the check fails in that run
}

// Compared says how another run differs from this one.
type Compared struct {
	Frame string `cbor:"frame"` // "compared"
	Over  bool   `cbor:"over"`
	// Here and There are the first events that differ; nil: nothing, or no more.
	Here  *EventReport `cbor:"here,omitempty"`
	There *EventReport `cbor:"there,omitempty"`
	// What was measured at the end of either, and its checks.
	HereMetrics  []Metric `cbor:"here_metrics,omitempty"`
	ThereMetrics []Metric `cbor:"there_metrics,omitempty"`
	HereChecks   []Check  `cbor:"here_checks,omitempty"`
	ThereChecks  []Check  `cbor:"there_checks,omitempty"`
}

// PacketReport is one packet: its bytes beside their fields.
type PacketReport struct {
	Packet uint64      `cbor:"packet"`
	Kind   Text        `cbor:"kind"`
	From   string      `cbor:"from"`
	To     string      `cbor:"to"`
	Sent   int64       `cbor:"sent"`
	Due    int64       `cbor:"due"`
	State  string      `cbor:"state"` // "flying", "delivered", "dropped", "event" for what is no packet, or "unknown" when the journal no longer has it
	Why    Text        `cbor:"why"`   // why it was dropped
	Bytes  []byte      `cbor:"bytes"`
	Field  field.Field `cbor:"field"`
	// Causes is the chain that led to it, newest first, event by event.
	Causes []EventReport `cbor:"causes"`
}

// Problem says that a command could not be carried out, and what to do next.
type Problem struct {
	Frame string `cbor:"frame"` // "problem"
	Text  Text   `cbor:"text"`
}
