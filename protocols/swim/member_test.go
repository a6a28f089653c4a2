package swim

import (
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

var _ machine.Process[Conn] = (*Member)(nil)

func TestContract(t *testing.T) {
	for _, lifeguard := range []bool{false, true} {
		c := DefaultConfig("a", addrOf(0))
		c.Lifeguard, c.ReconnectMicros = lifeguard, 7*second
		c.Roster = NewRoster([]string{"a", "b"}, []Addr{addrOf(0), addrOf(1)})
		m := New(5, c)
		poll := func() bool { _, ok := m.Poll(); return ok }
		prototest.Contract(t, machine.Of[Conn](m, Conn{Addr: addrOf(1)}), poll, 5, 100*second)
		if m.Of("b").State != Faulty {
			t.Errorf("b never answers, and is %v", m.Of("b").State)
		}
	}
}

// A crash is found, and nobody else is accused; whoever comes back is a member again.
func TestCrashAndReturn(t *testing.T) {
	for seed := range uint64(20) {
		w := newWorld(t, 20, seed, func(c *Config) { c.Lifeguard = seed%2 == 1 })
		w.Run(5 * second)
		w.members[3] = nil
		w.Run(60 * second)
		w.agree("after a crash")
		c := DefaultConfig(nameOf(3), addrOf(3))
		w.members[3], w.wakes[3] = New(w.Now, c), 0
		w.members[3].Join(w.Now, addrOf(7))
		w.settle(3)
		w.Run(80 * second)
		w.agree("after its return")
		if got := w.members[5].Of(nameOf(3)).Incarnation; got != 2 {
			t.Errorf("node/3 was taken for faulty and came back in incarnation %d, expected 2", got)
		}
	}
}

// Who leaves in order is never suspected.
func TestLeave(t *testing.T) {
	gone := false
	w := newWorld(t, 10, 1, nil)
	w.hears = func(i int, e Event) {
		gone = gone || e.Kind == Gone && i == 4
		if e.Kind == Changed && e.Is != Left {
			t.Errorf("%d takes %s for %v", i, e.Node, e.Is)
		}
	}
	w.Run(2 * second)
	w.members[4].Leave(w.Now)
	w.settle(4)
	w.Run(20 * second)
	if !gone || w.members[4].Deadline() != machine.Never {
		t.Errorf("left: %v, the Deadline is %d", gone, w.members[4].Deadline())
	}
	w.members[4] = nil
	w.agree("after a farewell")
}

// After a long cut the halves have forgotten each other, unless somebody looks after
// those who are gone.
func TestHalves(t *testing.T) {
	for _, reconnect := range []int64{0, 5 * second} {
		w := newWorld(t, 12, 3, func(c *Config) { c.ReconnectMicros = reconnect })
		w.cut = func(a, b int) bool { return a < 6 != (b < 6) }
		w.Run(60 * second)
		w.cut = nil
		w.Run(160 * second)
		if got := w.members[0].Members(); reconnect == 0 && got != 6 {
			t.Errorf("there are %d members for node/0, expected its half", got)
		} else if reconnect > 0 {
			w.agree("reconnected")
		}
	}
}

// A name is not given away while its owner may come back.
func TestNameFromElsewhere(t *testing.T) {
	for _, reclaim := range []int64{0, 10 * second} {
		w := newWorld(t, 8, 3, func(c *Config) { c.ReclaimMicros = reclaim })
		w.members[2] = nil
		w.Run(40 * second)
		refused := 0
		w.hears = func(_ int, e Event) {
			if e.Kind == Refused {
				refused++
			}
		}
		w.addrs, w.wakes = append(w.addrs, addrOf(100)), append(w.wakes, 0)
		w.members = append(w.members, New(w.Now, DefaultConfig(nameOf(2), addrOf(100))))
		w.members[8].Join(w.Now, addrOf(0))
		w.settle(8)
		w.Run(60 * second)
		e := w.members[5].Of(nameOf(2))
		if taken := e.State == Alive && e.Addr == addrOf(100); taken != (reclaim > 0) || refused > 0 == taken {
			t.Errorf("reclaim after %d: %+v, refused %d times", reclaim, e, refused)
		}
		if reclaim > 0 { // the old owner's place does not confuse those who join later
			w.addrs, w.wakes = append(w.addrs, addrOf(101)), append(w.wakes, 0)
			w.members = append(w.members, New(w.Now, DefaultConfig("late", addrOf(101))))
			w.members[9].Join(w.Now, addrOf(5))
			w.settle(9)
			w.Run(80 * second)
			if got := w.members[9].Members(); got != 9 {
				t.Errorf("a latecomer sees %d members, expected 9", got)
			}
		}
	}
}

// What a member says about itself is passed on as it is, and nobody counts twice.
func TestMetaIsPassedOn(t *testing.T) {
	m := newWorld(t, 8, 1, nil).members[0]
	said := Message{Type: AliveNews, Node: nameOf(3), Addr: addrOf(3), Incarnation: 5, Meta: "rack 7", Versions: "\x01\x05\x02\x00\x00\x00"}
	m.learn(1, &said)
	var h hearing
	h.hear(m.list(false))
	found := 0
	for _, e := range h.entries {
		if e.Node == said.Node && e.Meta == said.Meta && e.Versions == said.Versions && e.Incarnation == 5 {
			found++
		}
	}
	if found != 1 || len(h.entries) != 8 || m.Members() != 8 {
		t.Errorf("found %d times in a list of %d, by one who knows of %d members", found, len(h.entries), m.Members())
	}
}

// Whatever happens, machines keep their contract and the list stays sound.
func game(t testing.TB, draw func(n int) int) (step, finish func()) {
	w := newWorld(t, 6, uint64(draw(1000)), func(c *Config) {
		c.Lifeguard, c.ReconnectMicros, c.SuspicionMult = draw(2) == 1, 3*second, draw(5)
	})
	step = func() {
		i := draw(6)
		switch draw(6) {
		case 0:
			w.members[i] = nil
		case 1:
			if !w.up(i) {
				w.members[i], w.wakes[i] = New(w.Now, DefaultConfig(nameOf(i), addrOf(i))), 0
				w.members[i].Join(w.Now, addrOf((i+1)%6), addrOf((i+2)%6))
				w.settle(i)
			}
		case 2:
			w.loss = draw(60)
		case 3:
			b := make([]byte, draw(40))
			for j := range b {
				b[j] = byte(draw(256))
			}
			if w.up(i) {
				w.members[i].Receive(w.Now, Conn{Addr: addrOf(draw(6))}, b)
				w.settle(i)
			}
		default:
			w.Run(w.Now + int64(draw(3*second)))
		}
		for _, m := range w.members {
			if m != nil && m.Deadline() < w.Now {
				t.Fatalf("the Deadline %d is past, it is %d", m.Deadline(), w.Now)
			}
		}
	}
	return step, func() {
		for _, m := range w.members {
			here := 0
			for i := 0; m != nil && i < m.table.size(); i++ {
				if m.table.at(i).State.Here() {
					here++
				}
			}
			if m != nil && here != m.Members() {
				t.Errorf("%d members are counted, there are %d", m.Members(), here)
			}
		}
	}
}

func TestRandom(t *testing.T) { prototest.PlayRandom(t, 40, 200, game) }

func FuzzGame(f *testing.F) { prototest.PlayFuzzed(f, 300, game) }

// A member that restarts before anybody has missed it has its old incarnation number again.
func TestRestartWithOtherMeta(t *testing.T) {
	w := newWorld(t, 3, 1, nil)
	w.members, w.wakes, w.addrs = append(w.members, nil), append(w.wakes, 0), append(w.addrs, addrOf(3))
	for _, meta := range []Bytes{"shop", "warehouse"} {
		c := DefaultConfig(nameOf(3), addrOf(3))
		c.Meta = meta
		w.members[3], w.wakes[3] = New(w.Now, c), 0
		w.members[3].Join(w.Now, addrOf(0))
		w.settle(3)
		w.Run(w.Now + 20*second)
		for i, m := range w.members {
			if got := m.Of(nameOf(3)).Meta; got != meta {
				t.Errorf("%d takes it for a %s, and it is a %s", i, got, meta)
			}
		}
	}
}
