package own

import (
	"encoding/json"
	"slices"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// task is what clients ask of the nodes, and what has to be true of the answers.
type task interface {
	// join tells it of its run, before that begins.
	join(w *world)
	// ask is the next request, the number-th, for a node; draw gives numbers below n.
	ask(number, node int, draw func(n int) int) any
	// last is what a node is asked at the end, after what it was asked last; nil: nothing more.
	last(node int, before *op) any
	// told hears of every request that is over.
	told(o *op)
	checks() []lab.Check
	// why is why one of these does not hold; see why_*.go.
	why(w *world, past *lab.Past, check string) lab.Causes
	metrics() []lab.Metric
}

// onlyType is a request that has no other field.
type onlyType struct {
	Type string `json:"type"`
}

// op is a request of a client, from when it was sent.
type op struct {
	number       int // from 1; 0: one of those at the end
	client, node int
	life         int // of the node, when it was asked; -1: it was down
	asked        any
	body         []byte // as it was sent
	began, ended sim.Time
	fate         fate
	code         maelstrom.Code // of one that has failed
	answer       json.RawMessage
	quiet        bool // the code has ended without an answer
	stray        bool // something came for the client that does not say what it answers
	left         bool // its client has crashed meanwhile
	bare         bool // it got an answer without a type
	behind       bool // at the end, its node has yet to show something: it is asked again
}

type fate uint8

const (
	open fate = iota
	answered
	refused // it was not done, and will not be
	unknown // nobody answered, or nobody can tell: it may have been done, or be done yet
)

// read fills in what an answer has; false: it has something else.
func (o *op) read(into any) bool { return json.Unmarshal(o.answer, into) == nil }

// kindOf is the type of what was asked.
func kindOf(o *op) string {
	var h maelstrom.Head
	_ = json.Unmarshal(o.body, &h) // it is ours
	return h.Type
}

// baseTask is embedded in every task: it has the world, asks nothing at the end, and has no metrics.
type baseTask struct{ w *world }

func (t *baseTask) join(w *world) { t.w = w }

// withOpen adds the requests that are not over to those that are: they may have been done.
func (t *baseTask) withOpen(past []*op) []*op {
	if t.w == nil {
		return past
	}
	all := slices.Clone(past)
	for _, c := range t.w.clients.each {
		if c.now != nil {
			all = append(all, c.now)
		}
	}
	return all
}

func (*baseTask) last(int, *op) any     { return nil }
func (*baseTask) metrics() []lab.Metric { return nil }

// fault is what is wrong with a run, as soon as something is; a check's Detail.
type fault struct {
	count int
	first lab.Text
	clue  clue                     // of the first
	all   func(count int) lab.Text // words for the count; nil: "faults in all"
}

// clue is what a task's fault is about: the answer to "why?" begins there.
type clue struct {
	shownBy  *op   // the request whose answer has shown it
	messages []int // the numbers that its words name; a program may have made them up
}

func (f *fault) add(what lab.Text) {
	if f.count++; f.count == 1 {
		f.first = what
	}
}

// show adds a fault that the answer to a request has shown, about the messages with these numbers.
func (f *fault) show(by *op, what lab.Text, messages ...int) {
	if f.add(what); f.count == 1 {
		f.clue = clue{shownBy: by, messages: messages}
	}
}

// check is the claim that there is none.
func (f *fault) check(name string, kind lab.CheckKind, claim lab.Text) lab.Check {
	return lab.Check{Name: name, Kind: kind, Claim: claim, Holds: func() bool { return f.count == 0 }, Detail: func() lab.Text {
		if f.count > 1 {
			all := lab.Say("; faults in all: %d", "；错误共 %d 处", lab.Count(f.count))
			if f.all != nil {
				all = f.all(f.count)
			}
			return joined(f.first, all)
		}
		return f.first
	}}
}
