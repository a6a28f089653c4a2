package own

import (
	"bytes"
	"encoding/json"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/sim"
)

// service is one of Maelstrom's, which all nodes can ask. It does not forget.
type service struct {
	w       *world
	machine machine
}

type machine interface {
	Answer(from string, body []byte, draw func(n int) int) []byte
	Each(visit func(key string, value json.RawMessage)) // what it has, for its card
}

// The services there are.
const (
	linKV  = "lin-kv"
	seqKV  = "seq-kv"
	lwwKV  = "lww-kv"
	linTSO = "lin-tso"
)

// newMachine makes one. seq-kv is as loose as Maelstrom's: code that passes here is to pass there.
func newMachine(name string) machine {
	switch name {
	case lwwKV:
		return &maelstrom.LWW{}
	case linTSO:
		return &maelstrom.TSO{}
	}
	return &maelstrom.KV{Stale: name == seqKV, Loose: true}
}

// Start does nothing: a service only answers.
func (*service) Start(*sim.Ctx) {}

// Wake is never called.
func (*service) Wake(*sim.Ctx, sim.Timer) {}

// Deliver answers a request.
func (s *service) Deliver(ctx *sim.Ctx, p sim.Packet) {
	m, _, err := maelstrom.Read(p.Payload)
	if err != nil {
		return
	}
	answer := s.machine.Answer(m.Src, m.Body, ctx.Intn)
	if over := s.w.plan.overwrites; over != nil {
		over.hear(s, ctx.Now(), m.Src, m.Body, answer)
	}
	reply := func(body []byte) error {
		return s.w.send(ctx, kindService, m.Src, maelstrom.With(body, "in_reply_to", maelstrom.ID(m.Body)))
	}
	// An answer can be too long though its request was not: that to a cas quotes two values.
	if err := reply(answer); err != nil {
		short := maelstrom.Error{Code: maelstrom.Crash}
		_ = json.Unmarshal(answer, &short) // an error keeps its code
		_ = reply(maelstrom.Fail(short.Code, "the whole answer cannot be sent: "+err.Error()))
	}
}

// has reports whether a key has that value now.
func (s *service) has(key, value []byte) (has bool) {
	key, value = maelstrom.Canonical(key), maelstrom.Canonical(value)
	s.machine.Each(func(k string, v json.RawMessage) {
		has = has || bytes.Equal(maelstrom.Canonical([]byte(k)), key) && bytes.Equal(maelstrom.Canonical(v), value)
	})
	return has
}
