package own

import (
	"encoding/json"
	"slices"
	"strconv"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// overwrites finds the first lost update: a node reads a value from a service, another node
// changes it there, and the first one writes what it has made of the old value.
type overwrites struct {
	keys  map[string]*versions // by service and by the key's canonical form; only looked up
	all   []*versions
	first lab.Text
	lost  []int // the number of the request that first names; nil: none yet
}

// withheld reports whether a key has that value now, and a node that has read it since an instant got an older one.
func (o *overwrites) withheld(value int, node string, since sim.Time) bool {
	return slices.ContainsFunc(o.all, func(v *versions) bool {
		last := len(v.values) - 1
		at, read := v.read[node]
		return read && at >= since && v.seen[node] < last && string(v.values[last]) == strconv.Itoa(value)
	})
}

// olderPart is a key of which a node has got an older value since an instant; "": there is none.
func (o *overwrites) olderPart(node string, since sim.Time) string {
	for _, v := range o.all {
		if at, read := v.older[node]; read && at >= since {
			return v.key
		}
	}
	return ""
}

// versions are what a key has had, one after the other.
type versions struct {
	key    string
	values [][]byte
	by     []*op               // whose request made it; nil: nobody can tell
	seen   map[string]int      // by node: the latest that it has read or written; only looked up
	read   map[string]sim.Time // by node: when it last has read; only looked up
	older  map[string]sim.Time // the same, for reads that did not get the newest value
}

// latest is the last of them that has this value; -1: none has.
func (v *versions) latest(value []byte) int {
	i := len(v.values) - 1
	for i >= 0 && !slices.Equal(v.values[i], value) {
		i--
	}
	return i
}

// hear is told what a node has asked a service for, and what it got.
func (o *overwrites) hear(s *service, now sim.Time, from string, body, answer []byte) {
	w := s.w
	var asked struct {
		Type  string
		Key   json.RawMessage
		Value json.RawMessage
		From  json.RawMessage
		To    json.RawMessage
	}
	var got struct {
		Type  string
		Value json.RawMessage
	}
	if json.Unmarshal(body, &asked) != nil || json.Unmarshal(answer, &got) != nil || got.Type == "error" {
		return
	}
	id := strconv.Itoa(slices.Index(w.services, s)) + " " + string(maelstrom.Canonical(asked.Key))
	asked.Value, asked.From, asked.To = maelstrom.Canonical(asked.Value), maelstrom.Canonical(asked.From), maelstrom.Canonical(asked.To)
	got.Value = maelstrom.Canonical(got.Value)
	v := o.keys[id]
	if v == nil {
		v = &versions{key: string(asked.Key), seen: map[string]int{}, read: map[string]sim.Time{}, older: map[string]sim.Time{}}
		o.keys[id], o.all = v, append(o.all, v)
	}
	last := len(v.values) - 1
	if asked.Type == "cas" && slices.Equal(asked.From, asked.To) { // it only asks whether that is so
		asked.Type, got.Value = "read", asked.To
	}
	switch asked.Type {
	case "read":
		v.read[from] = now
		if i := v.latest(got.Value); i >= 0 { // it may be an old one
			if v.seen[from] = i; i < last {
				v.older[from] = now
			}
		}
		return
	case "cas":
		asked.Value = asked.To
	case "write":
		over := last
		if i := v.latest(asked.Value); i >= 0 && !s.has(asked.Key, asked.Value) {
			over = i // seq-kv has put it into the past, where the key had that value
		}
		// A node that never reads a key makes nothing of its value: such writes only move a reader to the present.
		if _, read := v.read[from]; read && v.seen[from] < over && v.by[over] != nil && o.first.En == "" {
			o.lost = []int{v.by[over].number}
			o.first = lab.Say(". The first addition lost was #%d: at %v %s overwrote it, counting from an old value",
				"。最先丢失的增量是 #%d：%v 时，%s 用较早读到的值算出结果，把它覆盖了", v.by[over].number, now, w.nameOf(from))
		}
		if over < last {
			v.seen[from] = over
			return
		}
	}
	v.values, v.by = append(v.values, asked.Value), append(v.by, w.handledBy(from))
	v.seen[from] = last + 1
}

func (w *world) nameOf(id string) string {
	node, _ := w.find(id) // the sender exists
	return w.net.Name(node)
}

// handledBy is the one request that a node is at work on; nil: there are more, or none.
func (w *world) handledBy(id string) (one *op) {
	node, _ := w.find(id)
	for i := range w.clients.each {
		if o := w.clients.each[i].now; o != nil && o.number > 0 && w.nodeID(o.node) == node {
			if one != nil {
				return nil
			}
			one = o
		}
	}
	return one
}
