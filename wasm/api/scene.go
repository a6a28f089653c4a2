package api

// Scene tells the renderer what there is to draw; once for each opened run.
type Scene struct {
	Frame string `cbor:"frame"` // "scene"
	Nodes int    `cbor:"nodes"`
	Roles []Role `cbor:"roles"`
	// Layout is how the nodes are best arranged: "ring", "tree", "radial" (a tree whose
	// root is in the middle; the lines are those of each picture), "columns" (a
	// column for each role), "fork" (the last two roles share one, side by side: the
	// role before feeds both), "pairs" (columns in which the members of one number
	// stand opposite each other) or "lanes" (a line for each system, whose roles have
	// names that begin alike: "kafka-broker"). The renderer fits it to the window and
	// turns to dots and then pixels as the nodes grow many.
	Layout string `cbor:"layout"`
	// States is the palette that Picture.States indexes.
	States []State `cbor:"states"`
	// Kinds is the table that Picture.Kind indexes.
	Kinds []Kind `cbor:"kinds"`
	// Signs are those of Opened: who cannot see a cell is told what it means.
	Signs []Sign `cbor:"signs,omitempty"`
	// EdgeFrom and EdgeTo are the lasting connections (a tree's branches,
	// each node's neighbours), node indices pairwise; empty when everybody
	// may talk to everybody. At most 20,000.
	EdgeFrom Uint32s `cbor:"edge_from"`
	EdgeTo   Uint32s `cbor:"edge_to"`
}

// State is how a node in one state of the lab looks.
type State struct {
	ID    string `cbor:"id"`
	Label Text   `cbor:"label"`
	Shape string `cbor:"shape"` // "ring" (hollow), "disc" (filled), "bar" (filled with a bar)
	Color string `cbor:"color"` // of the palette in package lab
}

// Kind is how one kind of message looks.
type Kind struct {
	ID    string `cbor:"id"`
	Label Text   `cbor:"label"`
	Mark  string `cbor:"mark"`  // one letter
	Color string `cbor:"color"` // likewise
	// Unused says that no such message can fly in this run; it keeps its
	// place in the table.
	Unused bool `cbor:"unused,omitempty"`
}

// Bits of Picture.States above the state's index.
const (
	StateMask   = 0x1f
	StatePaused = 0x40
	StateDown   = 0x80
)

// Picture is one instant of the run, for the renderer. All columns of the
// flights have equal length.
type Picture struct {
	Frame string  `cbor:"frame"` // "picture"
	Now   float64 `cbor:"now"`   // microseconds
	// States holds a byte for each node: an index into Scene.States and the
	// bits above.
	States Uint8s `cbor:"states"`
	// The packets in flight. One is at (Now-Sent)/(Due-Sent) of its way. A
	// packet whose Lost is 1 vanishes at Due, halfway between its ends: its
	// Due is when it dies, and it is then at half its way.
	ID   Float64s `cbor:"id"` // the packet's number, for Follow
	From Uint32s  `cbor:"from"`
	To   Uint32s  `cbor:"to"`
	Sent Float64s `cbor:"sent"`
	Due  Float64s `cbor:"due"`
	Kind Uint8s   `cbor:"kind"`
	Lost Uint8s   `cbor:"lost"`
	// Copy is 1 for the network's second packet of one that was sent once. In
	// worlds of few nodes only; elsewhere it is 0.
	Copy Uint8s `cbor:"copy"`
	// Hidden is how many more are in flight than the columns hold.
	Hidden int `cbor:"hidden"`
	// CutFrom and CutTo are directed pairs of nodes between which a rule
	// drops everything. Of more than 2,000 pairs they have one for each sender
	// of a rule, up to that number; CutsHidden counts the rest.
	CutFrom    Uint32s `cbor:"cut_from"`
	CutTo      Uint32s `cbor:"cut_to"`
	CutsHidden int     `cbor:"cuts_hidden"`
	// ApartFirst and ApartCount are the nodes that stand on one side of every cut,
	// if there are such: it is enough to draw a partition of any size.
	ApartFirst int `cbor:"apart_first,omitempty"`
	ApartCount int `cbor:"apart_count,omitempty"`
	// EdgeFrom and EdgeTo are the lasting connections of this instant, in worlds where
	// they come and go; EdgeStrong is 1 for those that are drawn heavy.
	EdgeFrom   Uint32s `cbor:"edge_from"`
	EdgeTo     Uint32s `cbor:"edge_to"`
	EdgeStrong Uint8s  `cbor:"edge_strong"`
}

// Series is the data behind the chart: the measured curves so far and what
// theory expects. Sent when it has grown.
type Series struct {
	Frame string `cbor:"frame"` // "series"
	// XUnit is "us" or "cycles".
	XUnit string `cbor:"x_unit"`
	// XMicros is how many microseconds one unit of X is.
	XMicros float64  `cbor:"x_micros"`
	X       Float64s `cbor:"x"`
	Curves  []Curve  `cbor:"curves"`
	// YMax is the top of the scale, for example the number of nodes.
	YMax float64 `cbor:"y_max"`
}

// Curve is one line over Series.X; NaN where it has no value.
type Curve struct {
	ID     string   `cbor:"id"`
	Label  Text     `cbor:"label"`
	Color  string   `cbor:"color"`
	Theory bool     `cbor:"theory"` // drawn dashed: expected, not measured
	Y      Float64s `cbor:"y"`
}

// Recording is the beginning of a lab's own run, which the page shows until its
// engine has come. The site holds one for each lab.
type Recording struct {
	Every int `cbor:"every"` // microseconds of real time between two turns
	// Turns hold what the engine sent to the stage in each, as messages.
	Turns [][][]byte `cbor:"turns"`
}
