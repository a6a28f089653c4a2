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
	r, ok := readRequest(body)
	if !ok {
		return malformed()
	}
	if k.Stale && (k.Loose || r.Type == "read") {
		then := &past{kv: k, at: k.seen[from] + draw(k.latest-k.seen[from]+1)}
		if answer := r.serve(then); !then.changed {
			k.seen[from] = then.at
			return answer
		}
	}
	answer := r.serve(k)
	k.seen[from] = k.latest // also by a cas that fails: it tells the present value
	return answer
}

// past is a service as it was. What would change it is only noted.
type past struct {
	kv      *KV
	at      int // the number of the last write that it knows
	changed bool
}

func (p *past) read(key string) (json.RawMessage, bool) {
	versions := p.kv.history[key]
	if len(versions) == maxVersions {
		p.at = max(p.at, versions[0].number) // older ones are forgotten, and who is shown this one has seen what came before it
	}
	for _, v := range slices.Backward(versions) {
		if v.number <= p.at {
			return v.value, true
		}
	}
	return nil, false
}

func (p *past) write(key string, value json.RawMessage) {
	was, exists := p.read(key)
	p.changed = !exists || !same(was, value)
}

// store is what keeps the values of a service.
type store interface {
	read(key string) (value json.RawMessage, exists bool)
	write(key string, value json.RawMessage)
}

func readRequest(body []byte) (r kvRequest, ok bool) {
	err := json.Unmarshal(body, &r)
	return r, err == nil && len(r.Key) > 0
}

func malformed() []byte { return Fail(Malformed, "expected a body with a key") }

// serve does to a store what is asked, and returns the answer's body.
func (r *kvRequest) serve(k store) []byte {
	key := name(r.Key)
	switch r.Type {
	case "read":
		v, ok := k.read(key)
		if !ok {
			return Fail(NoSuchKey, "key does not exist")
		}
		return With([]byte(`{"type":"read_ok"}`), "value", v)
	case "write":
		k.write(key, r.Value)
		return []byte(`{"type":"write_ok"}`)
	case "cas":
		now, exists := k.read(key)
		switch {
		case !exists && !r.Create:
			return Fail(NoSuchKey, "key does not exist")
		case exists && !same(now, r.From):
			return Fail(Precondition, fmt.Sprintf("expected %s, but had %s", r.From, now))
		}
		k.write(key, r.To)
		return []byte(`{"type":"cas_ok"}`)
	}
	return Fail(NotSupported, fmt.Sprintf("this service knows read, write and cas, not %q", r.Type))
}

func (k *KV) read(key string) (json.RawMessage, bool) {
	versions := k.history[key]
	if len(versions) == 0 {
		return nil, false
	}
	return versions[len(versions)-1].value, true
}

func (k *KV) write(key string, value json.RawMessage) {
	if k.history[key] == nil {
		k.keys = append(k.keys, key)
	}
	k.latest++
	versions := append(k.history[key], version{k.latest, slices.Clone(value)})
	k.history[key] = versions[max(0, len(versions)-maxVersions):]
}

// Each calls visit for every key, in the order in which they came.
func (k *KV) Each(visit func(key string, value json.RawMessage)) {
	for _, key := range k.keys {
		value, _ := k.read(key)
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
