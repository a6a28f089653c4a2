package swim

import (
	"fmt"
	"slices"
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

const second = 1_000_000

// world is a group of members, and a network that loses packets, in virtual time.
type world struct {
	prototest.Agenda
	t       testing.TB
	members []*Member // nil: down
	wakes   []int64
	addrs   []Addr
	luck    *prototest.Rand
	loss    int // percent
	cut     func(a, b int) bool
	delay   int64
	sees    func(from, to int, m *Message)
	hears   func(member int, e Event)
}

func addrOf(i int) Addr { return Addr{Bytes([]byte{10, 0, byte(i >> 8), byte(i)}), 7946} }

func nameOf(i int) string { return fmt.Sprint("node/", i) }

// newWorld makes n members that know one another. The first probes come together if
// the period is all that change sets them apart by, else at random.
func newWorld(t testing.TB, n int, seed uint64, change func(c *Config)) *world {
	w := &world{t: t, members: make([]*Member, n), wakes: make([]int64, n), luck: prototest.NewRand(seed), delay: 1000}
	names := make([]string, n)
	for i := range n {
		names[i], w.addrs = nameOf(i), append(w.addrs, addrOf(i))
	}
	roster := NewRoster(names, w.addrs)
	for i := range n {
		c := DefaultConfig(names[i], w.addrs[i])
		c.Roster, c.Seed, c.FirstMicros = roster, seed<<20+uint64(i), int64(1+w.luck.Below(second))
		c.Lifeguard = false
		if change != nil {
			change(&c)
		}
		w.members[i] = New(0, c)
	}
	for i := range n {
		w.settle(i)
	}
	return w
}

func (w *world) find(a Addr) int { return slices.Index(w.addrs, a) }

// settle does what a member says.
func (w *world) settle(i int) {
	m := w.members[i]
	for e, ok := m.Poll(); ok; e, ok = m.Poll() {
		if w.hears != nil {
			w.hears(i, e)
		}
		to := w.find(e.Conn.Addr)
		switch {
		case e.Kind == Send && e.Conn.Stream == 0:
			b := slices.Clone(m.Output(e.Conn))
			m.Sent(e.Conn, len(b))
			w.packet(i, to, b)
		case e.Kind == Dial && w.up(to) && (w.cut == nil || !w.cut(i, to)):
			w.streams(i, to, e.Conn)
		}
	}
	if at := m.Deadline(); at != machine.Never && (w.wakes[i] == 0 || at < w.wakes[i]) {
		w.wakes[i] = at
		w.After(at-w.Now, func() {
			if w.members[i] == m && w.wakes[i] == w.Now {
				w.wakes[i] = 0
				m.Tick(w.Now)
				w.settle(i)
			}
		})
	}
}

func (w *world) up(i int) bool { return i >= 0 && w.members[i] != nil }

func (w *world) packet(from, to int, b []byte) {
	all, err := Read(b)
	if err != nil || len(b) > maxPacketBytes {
		w.t.Fatalf("%d sends %d bytes: %v", from, len(b), err)
	}
	for i := range all {
		if w.sees != nil {
			w.sees(from, to, &all[i])
		}
	}
	if w.luck.Below(100) < w.loss || w.cut != nil && w.cut(from, to) {
		return
	}
	w.After(w.delay, func() {
		if w.up(to) {
			w.members[to].Receive(w.Now, Conn{Addr: w.addrs[from]}, b)
			w.settle(to)
		}
	})
}

// streams lets two members talk by a stream, a few bytes at a time.
func (w *world) streams(from, to int, ours Conn) {
	a, b := w.members[from], w.members[to]
	theirs := b.Accept(w.addrs[from])
	pass := func(a, b *Member, out, in Conn) {
		for said := a.Output(out); len(said) > 0; said = a.Output(out) {
			piece := slices.Clone(said[:min(len(said), 1000)])
			a.Sent(out, len(piece))
			b.Receive(w.Now, in, piece)
		}
	}
	w.After(w.delay, func() {
		if w.members[from] == a && w.members[to] == b {
			pass(a, b, ours, theirs)
			pass(b, a, theirs, ours)
			a.Closed(w.Now, ours)
			b.Closed(w.Now, theirs)
			w.settle(from)
			w.settle(to)
		}
	})
}

// agree fails unless all who are up take the same for members: themselves.
func (w *world) agree(what string) {
	w.t.Helper()
	for i := range w.members {
		for j := range w.members {
			if w.up(i) && w.members[i].Of(nameOf(j)).State.Here() != w.up(j) {
				w.t.Errorf("%s: %d takes %d for %v", what, i, j, w.members[i].Of(nameOf(j)).State)
			}
		}
	}
}
