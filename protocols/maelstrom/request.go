package maelstrom

import (
	"encoding/json"
	"fmt"
)

// The requests that KV and LWW both serve.

// kvRequest is read, write or cas.
type kvRequest struct {
	Type   string          `json:"type"`
	Key    json.RawMessage `json:"key"`
	Value  json.RawMessage `json:"value"`
	From   json.RawMessage `json:"from"`
	To     json.RawMessage `json:"to"`
	Create bool            `json:"create_if_not_exists"`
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
	key := string(r.Key)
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

// spellings has each key as it was first written, by its Canonical form; only looked up.
type spellings map[string]json.RawMessage

// respell gives a request's key the spelling under which the store has it.
func (s *spellings) respell(r *kvRequest) {
	r.Key = compact(r.Key)
	id := string(Canonical(r.Key))
	if first, known := (*s)[id]; known {
		r.Key = first
	} else if r.Type != "read" {
		if *s == nil {
			*s = spellings{}
		}
		(*s)[id] = r.Key
	}
}
