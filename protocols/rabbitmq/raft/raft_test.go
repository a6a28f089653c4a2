package raft

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
)

// member is a node with its disk, and with what it was told as decided.
type member struct {
	*Node // nil: it is down
	saved Saved
	heard []string
}

type group struct {
	t       testing.TB
	agenda  prototest.Agenda
	members []*member
	cuts    map[[2]int]bool
	draw    func(int) int
	log     []string // what was decided, by whoever told it first
}

func (g *group) start(i int) {
	m := g.members[i]
	saved := m.saved
	saved.Log = append([]Entry(nil), saved.Log...)
	m.heard = nil
	m.Node = New(g.agenda.Now, i, []int{0, 1, 2}, saved)
	for j := range g.members {
		g.link(i, j)
	}
	g.drain(i)
}

// link tells two nodes how they stand to each other.
func (g *group) link(i, j int) {
	for _, pair := range [...][2]int{{i, j}, {j, i}} {
		n, other := g.members[pair[0]].Node, g.members[pair[1]].Node
		if i == j || n == nil {
			continue
		}
		if up := other != nil && !g.cuts[[2]int{i, j}]; up != n.reached[pair[1]] {
			if up {
				n.Reached(g.agenda.Now, pair[1])
			} else {
				n.Lost(g.agenda.Now, pair[1])
			}
		}
	}
}

func (g *group) drain(i int) {
	m := g.members[i]
	if m.Node == nil {
		return
	}
	for e, ok := m.Poll(); ok; e, ok = m.Poll() {
		switch e.Kind {
		case Send:
			micros, life := int64(500), m.Node
			if e.Message.AwaitsDisk() {
				micros += 300
			}
			g.agenda.After(micros, func() {
				if to := g.members[e.To]; to.Node != nil && m.Node == life && to.reached[i] && m.reached[e.To] {
					to.Receive(g.agenda.Now, i, e.Message)
					g.drain(e.To)
				}
			})
		case Store:
			life, last := m.Node, m.last()
			state := m.Saved
			state.Log = append([]Entry(nil), state.Log...)
			g.agenda.After(300, func() {
				if m.Node == life {
					m.saved = state
					m.Stored(g.agenda.Now, last)
					g.drain(i)
				}
			})
		case Restore:
			m.heard = strings.Split(string(e.Data), "\n")
		case Decided:
			m.heard = append(m.heard, string(e.Data))
			if n := len(m.heard); n > len(g.log) {
				g.log = append(g.log, string(e.Data))
			} else if g.log[n-1] != string(e.Data) {
				g.t.Fatalf("entry %d is %q at member %d, and %q at another", n, e.Data, i, g.log[n-1])
			}
		}
	}
	if at := m.Deadline(); at < 1<<60 {
		life := m.Node
		g.agenda.After(max(at-g.agenda.Now, 0), func() {
			if m.Node == life && m.Deadline() <= g.agenda.Now {
				m.Tick(g.agenda.Now)
				g.drain(i)
			}
		})
	}
}

func newGroup(t testing.TB, draw func(int) int) *group {
	g := &group{t: t, cuts: map[[2]int]bool{}, draw: draw}
	for range 3 {
		g.members = append(g.members, &member{saved: Saved{Vote: -1}})
	}
	for i := range g.members {
		g.start(i)
	}
	return g
}

// TestLog: whatever happens, all members hear the same entries in the same order,
// and what was decided stays so.
func TestLog(t *testing.T) {
	prototest.PlayRandom(t, 500, 150, func(t testing.TB, draw func(int) int) (step, finish func()) {
		g := newGroup(t, draw)
		number := 0
		relink := func() {
			for i := range 3 {
				for j := range i {
					g.link(i, j)
				}
				g.drain(i)
			}
		}
		step = func() {
			switch i := draw(3); draw(8) {
			case 0:
				if draw(2) == 0 {
					g.members[i].Node = nil
				}
			case 1:
				if g.members[i].Node == nil {
					g.start(i)
				}
			case 2:
				j := (i + 1) % 3
				cut := draw(2) == 0
				g.cuts[[2]int{i, j}], g.cuts[[2]int{j, i}] = cut, cut
			case 3:
				if m := g.members[i]; m.Node != nil && m.Decided() > m.Index {
					m.Compact([]byte(strings.Join(m.heard, "\n")))
				}
			default:
				if m := g.members[i]; m.Node != nil {
					if number++; m.role == Leader {
						m.Propose([]byte(fmt.Sprint(number)))
					}
				}
			}
			relink()
			g.agenda.Run(g.agenda.Now + int64(draw(50_000)))
		}
		finish = func() {
			clear(g.cuts)
			for i := range 3 {
				if g.members[i].Node == nil {
					g.start(i)
				}
			}
			relink()
			g.agenda.Run(g.agenda.Now + 2_000_000)
			for i, m := range g.members {
				if len(m.heard) != len(g.log) {
					t.Errorf("member %d has heard %d entries of %d, role %d, leader %d, term %d", i, len(m.heard), len(g.log), m.role, m.leader, m.Term)
				}
			}
			if len(g.log) == 0 {
				t.Error("nothing was ever decided")
			}
		}
		return step, finish
	})
}
