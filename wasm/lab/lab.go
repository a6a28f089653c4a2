package lab

import "grapevine/wasm/sim"

// Lab is a scenario about distributed communication.
type Lab struct {
	// ID is "family/name"; it is in every link, so it never changes.
	ID string
	// Version is raised when equal parameters and seed stop giving equal runs.
	Version int
	// SameSince is the oldest version whose links still give the runs they gave,
	// thanks to Older and but for Corrections; 0 means that only those of Version do.
	SameSince   int
	Corrections []Correction
	// Older holds the defaults that have changed, in order of their versions: a
	// link of such a version that leaves the parameter out means the old one.
	Older []OldDefault
	Title Text
	// Claim is one sentence: what is to be seen.
	Claim   Text
	Params  []Param
	Presets []Preset
	Moments []Moment
	States  []State
	Signs   []Sign
	Kinds   []Kind
	// EdgeWords say what the lines of World.EdgesNow mean.
	EdgeWords EdgeWords
	// Layout is "ring", "tree", "radial", "columns", "fork", "pairs" or "lanes": see
	// api.Scene.
	Layout string
	// SpeedPermille is the speed at which the lab is best watched first, in
	// virtual milliseconds per real second.
	SpeedPermille int
	// File names what World.Import reads and World.Export writes; "": there is none.
	File string
	// Orders are the buttons that nodes of this lab have beside the common ones.
	Orders []Button
	// Script is the script of a run that says nothing about its script; nil
	// for none.
	Script func(v Values, seed uint64) []Action
	// Build makes the world of a run that has not begun. Its errors are about
	// combinations of parameters; single ones have been checked.
	Build func(v Values, seed uint64) (*World, error)

	_ struct{}
}

// The palette: six colours that people who see few colours tell apart, in a light
// and in a dark theme. What they mean is the lab's to say. (The names "idle",
// "active", "push", "done", "pull", "warn", "reply" and "data" of version 1.0 are
// read as Grey, Orange, Orange, Blue, Blue, Pink, Green and Yellow.)
const (
	Grey   = "grey"
	Orange = "orange"
	Blue   = "blue"
	Pink   = "pink"
	Green  = "green"
	Yellow = "yellow"
)

// State is how a node in one state looks; World.State returns its index.
type State struct {
	ID    string
	Label Text
	Shape string // "ring", "disc", "bar"
	Color string // of the palette
}

// Sign is what a cell on the cards means that does not say so itself: "★", or
// hatched.
type Sign struct {
	Cell  Cell
	Label Text
}

// MaxEdgeNodes is the largest network whose changing edges are drawn.
const MaxEdgeNodes = 1500

// EdgeWords are for the legend.
type EdgeWords struct{ Strong, Thin Text }

// Kind is how one kind of message looks; its index is the kind given to
// Ctx.Send.
type Kind struct {
	ID    string // "beat" or "heartbeat" if it says only that somebody is there: the sequence view folds those
	Name  Text   // a word, for lists of events
	Label Text   // what such a message says, for the legend
	Mark  string // one letter
	Color string // of the palette
}

// Button is an action that a visitor can click at a node. Form is what the action
// says, with {a} for that node: "send {a} write". Role is the role whose nodes
// have the button, "" for any. Fields are what a visitor has to fill in first:
// "send {a} bind {queue}".
type Button struct {
	Role   string
	Form   string
	Label  Text
	Fields []Field
}

// Field is one of them, named as in the Form. Only a button's last field may be left
// empty.
type Field struct {
	Name    string
	Label   Text
	Example string // stands in it first
}

// Preset is a named set of parameters worth trying.
type Preset struct {
	ID       string
	Label    Text
	Settings []Setting
	Seed     uint64   // 0 means 1
	Script   []Action // nil for the lab's default
	// Fails names the check that this preset shows failing, if any, or those,
	// separated by spaces, that one fault breaks together; a test holds the
	// preset to it.
	Fails string
	// Remedy is a setting with which they hold, such as "acks=all": the page
	// offers it once they have failed.
	Remedy string
	// About names the check, and Measures the metrics, that the verdict tells of.
	// Without them it is the lab's first check. One that fails goes before all.
	About    string
	Measures []string
}

// Setting is one parameter's name and its value as text.
type Setting struct{ Name, Value string }

// Settings makes a preset's settings of names and values in turn. It is not inlined:
// the code that sets up the labs would have thirty copies of its loop, and the browser
// would spend time optimizing that code, which runs once.
//
//go:noinline
func Settings(pairs ...string) (all []Setting) {
	for i := 0; i < len(pairs); i += 2 {
		all = append(all, Setting{Name: pairs[i], Value: pairs[i+1]})
	}
	return all
}

// Action is one action of a script before a network has understood it.
type Action struct {
	At sim.Time
	Do string
}

// Former names.
//
// Deprecated: use Action and Button.
type (
	Step  = Action
	Order = Button
)
