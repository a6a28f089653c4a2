package rabbitmq

import (
	"slices"
	"strings"

	"grapevine/protocols/amqp"
)

// maxChosen is for how many routing keys an exchange remembers what it chose.
const maxChosen = 1000

// way is where a message goes from an exchange on.
type way struct {
	b       *Broker
	v       *vhost
	m       *message
	queues  []*queue
	origin  *exchange
	visited []*exchange // besides
	trace   bool
	via     []Step
	reached int  // how many bindings and queues were found, to ask the alternate exchange if none
	answers bool // it went to somebody who waits for an answer
}

// route returns the queues that get a message, each once. The list is not to be changed. An answer to a direct
// reply-to is sent on its way, and goes to none.
func (b *Broker) route(v *vhost, x *exchange, m *message) (queues []*queue, answers bool) {
	w := way{b: b, v: v, m: m, trace: b.config.Trace}
	w.origin = x
	w.pass(x)
	if w.trace {
		b.tell(Event{Kind: Routed, VirtualHost: v.name, Exchange: x.name, Key: m.key(), Body: m.Body, Via: w.via})
	}
	return w.queues, w.answers
}

// from goes on from another exchange, unless the message was there.
func (w *way) from(x *exchange) {
	if x != w.origin && !slices.Contains(w.visited, x) {
		w.visited = append(w.visited, x)
		w.pass(x)
	}
}

func (w *way) pass(x *exchange) {
	before := w.reached
	if x.name == "" {
		for _, key := range w.m.keys {
			if q := w.v.queues[key]; q != nil {
				w.note(Step{To: key, Key: key})
				w.reach(q)
			} else if isReplyTo(key) && w.b.answer(key, w.m) {
				w.answers = true
			}
		}
	} else if x.kind == headers {
		have := w.m.read().Headers
		for _, b := range x.bindings {
			if matchHeaders(b.match, have) {
				w.follow(b)
			}
		}
	} else {
		for _, key := range w.m.keys {
			for _, b := range x.choose(key) {
				w.follow(b)
			}
		}
	}
	if name, ok := x.alternate(w.v); ok && w.reached == before {
		if other := w.v.exchanges[name]; other != nil {
			w.from(other)
		}
	}
}

func (w *way) reach(q *queue) {
	if w.b.isOut(q) && !q.isStream() && w.b.mirrorsWanted(q) == 0 {
		return // a mirrored queue keeps its bindings while it waits for its master, and refuses the message
	}
	w.reached++
	switch {
	case len(w.queues) == 0:
		w.queues = q.alone[:]
	case !slices.Contains(w.queues, q):
		w.queues = append(w.queues, q) // which makes a list of its own of the first one's
	}
}

func (w *way) note(s Step) {
	if w.trace {
		w.via = append(w.via, s)
	}
}

func (w *way) follow(b *binding) {
	if b.queue != nil {
		w.note(Step{From: b.from.name, To: b.queue.name, Key: b.key})
		w.reach(b.queue)
		return
	}
	w.note(Step{From: b.from.name, To: b.to.name, Key: b.key, ToExchange: true})
	w.reached++
	w.from(b.to)
}

// choose returns the bindings that a routing key goes along.
func (x *exchange) choose(key string) []*binding {
	if x.kind == fanout {
		return x.bindings
	}
	chosen, known := x.chosen[key]
	if known {
		return chosen
	}
	words := wordsOf(key)
	for _, b := range x.bindings {
		if x.kind == topic && matchWords(wordsOf(b.key), words) || x.kind == direct && b.key == key {
			chosen = append(chosen, b)
		}
	}
	if x.chosen == nil || len(x.chosen) >= maxChosen {
		x.chosen = map[string][]*binding{}
	}
	x.chosen[key] = chosen
	return chosen
}

// wordsOf takes a topic apart. The empty one has no words.
func wordsOf(key string) []string {
	if key == "" {
		return nil
	}
	return strings.Split(key, ".")
}

// matchWords says whether a topic's words fit a pattern, in which * is one word
// and # any number of them.
func matchWords(pattern, words []string) bool {
	// fits[j] says whether the pattern so far fits the first j words.
	fits := make([]bool, len(words)+1)
	fits[0] = true
	for _, p := range pattern {
		if p == "#" {
			for j := range words {
				fits[j+1] = fits[j+1] || fits[j]
			}
			continue
		}
		for j := len(words); j > 0; j-- {
			fits[j] = fits[j-1] && (p == "*" || p == words[j-1])
		}
		fits[0] = false
	}
	return fits[len(words)]
}

// matchHeaders says whether a message's headers are what a binding asks for:
// x-match tells whether all or any, and with-x whether names that begin with x-
// count too. A value of nothing asks that the header is there.
func matchHeaders(wanted, have amqp.Table) bool {
	mode, _ := wanted.Get("x-match").(string)
	mode, withX := strings.CutSuffix(mode, "-with-x")
	anyOf := mode == "any"
	for _, e := range wanted {
		if e.Name == "x-match" || !withX && strings.HasPrefix(e.Name, "x-") {
			continue
		}
		fits := have.Has(e.Name) && (e.Value == nil || matches(e.Value, have.Get(e.Name)))
		if fits == anyOf {
			return anyOf
		}
	}
	return !anyOf
}
