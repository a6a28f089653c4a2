package api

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
