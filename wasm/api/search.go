package api

// The frames that tell of other runs than the visitor's.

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
