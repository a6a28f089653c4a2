package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
)

// KV is a service that keeps values under keys: lin-kv, or, if Stale, seq-kv. The first
// is linearizable. The second may answer a reader from the past, but never from before
// what that reader has seen or written.
type KV struct {
	Stale bool
	// Loose lets also a request that changes nothing there meet the past, such as a cas from
	// 3 to 3: Maelstrom's own seq-kv does, and it is sequential, too. It needs Stale.
	Loose bool

	keys    []string
	history map[string][]version // by key, the oldest first; only looked up
	latest  int                  // the number of the newest write of all
	seen    map[string]int       // by client: what it has seen; only looked up
}

type version struct {
	number int
	value  json.RawMessage
}

// kvRequest is read, write or cas.
type kvRequest struct {
	Type   string          `json:"type"`
	Key    json.RawMessage `json:"key"`
	Value  json.RawMessage `json:"value"`
	From   json.RawMessage `json:"from"`
	To     json.RawMessage `json:"to"`
	Create bool            `json:"create_if_not_exists"`
}

// maxVersions is how far a stale reader may look back in one key.
const maxVersions = 16

// Answer is the body of the answer to a message. draw chooses how old what a stale
// reader gets is: a number below n.
func (k *KV) Answer(from string, body []byte, draw func(n int) int) []byte {
	if k.history == nil {
		k.history, k.seen = map[string][]version{}, map[string]int{}
	}
	if k.Stale && k.Loose {
		then := &past{KV: k, at: k.seen[from] + draw(k.latest-k.seen[from]+1)}
		if answer := serve(then, from, body, draw); !then.changed {
			k.seen[from] = then.at
			return answer
		}
		k.seen[from] = k.latest // it meets the present, also if its cas fails there
	}
	return serve(k, from, body, draw)
}

// past is a service as it was. What would change it is only noted.
type past struct {
	*KV
	at      int // the number of the last write that it knows
	changed bool
}

func (p *past) now(key string) (json.RawMessage, bool) {
	if versions := p.history[key]; len(versions) == maxVersions {
		p.at = max(p.at, versions[0].number) // who is shown a later value has seen what came before it
	}
	return p.then(key, p.at)
}

func (p *past) read(_, key string, _ func(int) int) (json.RawMessage, bool) { return p.now(key) }

func (p *past) write(_, key string, value json.RawMessage) {
	was, exists := p.now(key)
	p.changed = !exists || !same(was, value)
}

// store is what keeps the values of a service.
type store interface {
	read(from, key string, draw func(n int) int) (json.RawMessage, bool)
	write(from, key string, value json.RawMessage)
	now(key string) (json.RawMessage, bool) // for cas
}

func serve(k store, from string, body []byte, draw func(n int) int) []byte {
	var r kvRequest
	if err := json.Unmarshal(body, &r); err != nil || len(r.Key) == 0 {
		return Fail(Malformed, "expected a body with a key")
	}
	key := name(r.Key)
	switch r.Type {
	case "read":
		v, ok := k.read(from, key, draw)
		if !ok {
			return Fail(NoSuchKey, "key does not exist")
		}
		return With([]byte(`{"type":"read_ok"}`), "value", v)
	case "write":
		k.write(from, key, r.Value)
		return []byte(`{"type":"write_ok"}`)
	case "cas":
		now, exists := k.now(key)
		switch {
		case !exists && !r.Create:
			return Fail(NoSuchKey, "key does not exist")
		case exists && !same(now, r.From):
			return Fail(Precondition, fmt.Sprintf("expected %s, but had %s", r.From, now))
		}
		k.write(from, key, r.To)
		return []byte(`{"type":"cas_ok"}`)
	}
	return Fail(NotSupported, fmt.Sprintf("this service knows read, write and cas, not %q", r.Type))
}

func (k *KV) now(key string) (json.RawMessage, bool) {
	versions := k.history[key]
	if len(versions) == 0 {
		return nil, false
	}
	return versions[len(versions)-1].value, true
}

func (k *KV) read(from, key string, draw func(n int) int) (json.RawMessage, bool) {
	at := k.latest
	if k.Stale {
		at = k.seen[from] + draw(k.latest-k.seen[from]+1)
		k.seen[from] = at
	}
	return k.then(key, at)
}

// then is the value that a key had after a write.
func (k *KV) then(key string, at int) (json.RawMessage, bool) {
	versions := k.history[key]
	for i := len(versions) - 1; i >= 0; i-- {
		if versions[i].number <= at || i == 0 && len(versions) == maxVersions { // what was before it is forgotten
			return versions[i].value, true
		}
	}
	return nil, false
}

func (k *KV) write(from, key string, value json.RawMessage) {
	if k.history[key] == nil {
		k.keys = append(k.keys, key)
	}
	k.latest++
	k.seen[from] = k.latest
	versions := append(k.history[key], version{k.latest, slices.Clone(value)})
	k.history[key] = versions[max(0, len(versions)-maxVersions):]
}

// Each calls visit for every key, in the order in which they came.
func (k *KV) Each(visit func(key string, value json.RawMessage)) {
	for _, key := range k.keys {
		value, _ := k.now(key)
		visit(key, value)
	}
}

// name is a key as a text: 1 and "1" are two.
func name(key json.RawMessage) string { return string(compact(key)) }

// same reports whether two values are equal. The fields of an object may come in any order:
// some languages write them in another one each time.
func same(a, b json.RawMessage) bool {
	a, b = compact(a), compact(b)
	if bytes.Equal(a, b) || len(a) != len(b) || !bytes.Contains(a, []byte{'{'}) {
		return bytes.Equal(a, b)
	}
	return bytes.Equal(sorted(a), sorted(b))
}

// sorted is a value with all fields in the order of their names.
func sorted(value json.RawMessage) []byte {
	d := json.NewDecoder(bytes.NewReader(value))
	d.UseNumber() // 1 and 1.0 are two
	var v any
	if d.Decode(&v) != nil {
		return value
	}
	b, _ := json.Marshal(v) // it came from JSON
	return b
}

func compact(value json.RawMessage) []byte {
	var b bytes.Buffer
	if json.Compact(&b, value) != nil {
		return value
	}
	return b.Bytes()
}
