package own

import (
	"bytes"
	"strconv"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/sim"
)

// heard is who has got which of the messages that clients have sent into the network:
// those whose number stands in a body's message or messages.
type heard struct {
	by   []map[int]bool // by node
	last []sim.Time     // by message: when it last came to a new node
	all  []int          // by message: how many nodes have got it
}

// hears notes which of the clients' messages a node gets for the first time.
func (w *world) hears(ctx *sim.Ctx, node int, body []byte) {
	if w.plan.links == nil || len(w.heard.by[node]) == len(w.ops) {
		return
	}
	messagesIn(body, func(message []byte) { w.hearsOf(ctx, node, message) })
}

// messagesIn visits the clients' messages that a body carries. Code that calls
// its fields otherwise gets no such notes.
func messagesIn(body []byte, visit func(message []byte)) {
	var one, many []byte
	maelstrom.Fields(body, func(name, value []byte) {
		switch {
		case bytes.EqualFold(name, []byte("message")):
			one = value
		case bytes.EqualFold(name, []byte("messages")) && bytes.HasPrefix(value, []byte("[")):
			many = value
		}
	})
	maelstrom.Items(many, visit)
	if one != nil {
		visit(one)
	}
}

// hearsOf notes one, if it is a number.
func (w *world) hearsOf(ctx *sim.Ctx, node int, message []byte) {
	number, err := strconv.Atoi(string(message))
	if err != nil || number < 1 || number > len(w.ops) || w.heard.by[node][number] {
		return
	}
	if w.heard.by[node] == nil {
		w.heard.by[node] = map[int]bool{}
	}
	w.heard.by[node][number] = true
	w.heard.all[number-1]++
	w.heard.last[number-1] = ctx.Now()
	ctx.Note(noteHears, int64(number))
}
