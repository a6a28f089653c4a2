package raft

import (
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
)

// member is a node with its disk, and with what it was told as decided.
type member struct {
	*Node      // nil: it is down
	saved      Saved
	syncMicros int64
	syncedAt   int64 // when the disk has all that it was given
	wakeAt     int64
	heard      []string
}

// group joins members by links that keep their order, and lose what is under way when they break.
type group struct {
	t       testing.TB
	agenda  prototest.Agenda
	members []*member
	numbers []int
	cuts    map[[2]int]bool
	breaks  map[[2]int]int // how often each link has broken
	log     []string       // what was decided, by whoever told it first
}

const (
	delayMicros     = 500
	quickSyncMicros = 300
)

func pair(i, j int) [2]int { return [2]int{min(i, j), max(i, j)} }

func newGroup(t testing.TB, size int) *group {
	g := &group{t: t, cuts: map[[2]int]bool{}, breaks: map[[2]int]int{}}
	for i := range size {
		g.members = append(g.members, &member{saved: Saved{Vote: -1}, syncMicros: quickSyncMicros})
		g.numbers = append(g.numbers, i)
	}
	for i := range size {
		g.start(i)
	}
	return g
}

func (g *group) wait(micros int64) { g.agenda.Run(g.agenda.Now + micros) }

// start starts a member that is down.
func (g *group) start(i int) {
	m := g.members[i]
	if m.Node != nil {
		return
	}
	m.heard, m.syncedAt, m.wakeAt = nil, 0, 0
	m.Node = New(g.agenda.Now, i, g.numbers, clone(m.saved))
	g.relink()
}

func clone(s Saved) Saved {
	s.Log = slices.Clone(s.Log)
	return s
}

func (g *group) crash(i int) {
	g.members[i].Node = nil
	g.relink()
}

func (g *group) cut(i, j int, is bool) {
	g.cuts[pair(i, j)] = is
	g.relink()
}

// propose offers an entry to all that think that they lead.
func (g *group) propose(data string) {
	for i, m := range g.members {
		if m.Node != nil {
			m.Propose([]byte(data))
			g.drain(i)
		}
	}
}

// relink tells the members whom they can reach.
func (g *group) relink() {
	for i, m := range g.members {
		for j, other := range g.members {
			switch up := other.Node != nil && !g.cuts[pair(i, j)]; {
			case i == j || m.Node == nil || up == m.reached[j]:
			case up:
				m.Reached(g.agenda.Now, j)
			default:
				m.Lost(g.agenda.Now, j)
				g.breaks[pair(i, j)]++
			}
		}
	}
	for i := range g.members {
		g.drain(i)
	}
}

// at does something for a member at a time, unless it has crashed by then.
func (g *group) at(when int64, i int, do func()) {
	life := g.members[i].Node
	g.agenda.After(max(when-g.agenda.Now, 0), func() {
		if g.members[i].Node == life {
			do()
			g.drain(i)
		}
	})
}

// drain does the caller's duties.
func (g *group) drain(i int) {
	m := g.members[i]
	if m.Node == nil {
		return
	}
	for e, ok := m.Poll(); ok; e, ok = m.Poll() {
		switch e.Kind {
		case Send:
			g.send(i, e.To, e.Message)
		case Store:
			given := clone(m.Saved)
			m.syncedAt = max(m.syncedAt, g.agenda.Now+m.syncMicros)
			g.at(m.syncedAt, i, func() {
				m.saved = given
				m.Synced(g.agenda.Now, given.last(), given.lastTerm())
			})
		case Restore:
			m.heard = strings.Split(string(e.Data), "\n")
		case Decided:
			g.decided(i, e)
		}
	}
	if at := m.Deadline(); at != machine.Never && at != m.wakeAt {
		m.wakeAt = at
		g.at(at, i, func() { m.Tick(g.agenda.Now) })
	}
}

func (g *group) send(from, to int, message *Message) {
	leaves, breaks := g.agenda.Now, g.breaks[pair(from, to)]
	if message.AwaitsDisk() {
		leaves = max(leaves, g.members[from].syncedAt)
	}
	g.at(leaves+delayMicros, to, func() {
		if g.breaks[pair(from, to)] == breaks {
			g.members[to].Receive(g.agenda.Now, from, message)
		}
	})
}

// decided checks that all members hear the same entry, and only once most disks have it.
func (g *group) decided(i int, e Event) {
	m := g.members[i]
	m.heard = append(m.heard, string(e.Data))
	if n := len(m.heard); n > len(g.log) {
		g.log = append(g.log, string(e.Data))
	} else if g.log[n-1] != string(e.Data) {
		g.t.Fatalf("entry %d is %q at member %d, and %q at another", n, e.Data, i, g.log[n-1])
	}
	disks := 0
	for _, m := range g.members {
		if term, _ := m.saved.termAt(e.Index); term == e.Term || e.Index < m.saved.Index {
			disks++
		}
	}
	if disks < m.majority() {
		g.t.Fatalf("entry %d is decided, and on %d disks of %d", e.Index, disks, len(g.members))
	}
}
