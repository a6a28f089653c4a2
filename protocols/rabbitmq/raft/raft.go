package raft

import (
	"cmp"
	"slices"

	"grapevine/protocols/machine"
)

// Role is what a member does.
type Role uint8

const (
	Follower Role = iota
	Candidate
	Leader
)

// Event is what Poll gives.
type Event struct {
	Kind    EventKind
	To      int // of Send
	Message *Message
	// Of Store: write down the term, the vote, and the entries from Index on, which
	// replace what was there. Of Decided: the entry at Index. Of Restore: the snapshot
	// that counts instead of all up to Index.
	Index uint64
	Term  uint64 // of Decided: the entry's
	Data  []byte
}

// EventKind says what an Event tells.
type EventKind uint8

const (
	Send EventKind = iota
	Store
	Decided
	Restore
	Changed // the role or the leader is another one: see Node.Role
)

// Node is a member of a group.
type Node struct {
	self    int
	members []int
	Saved
	role    Role
	leader  int    // -1: nobody knows
	stored  uint64 // up to there the disk has the log
	checked uint64 // up to there the log was compared with this term's leader's, or that has decided it
	commit  uint64
	told    uint64 // up to there Decided was told
	reached map[int]bool
	peers   map[int]*peer // as a leader sees them
	votes   int
	first   bool // the votes are preliminary
	now, at int64
	slack   int64 // by which its patience and each turn are longer
	events  []Event
	polled  int      // of them
	has     []uint64 // is used again and again

	fruitful    uint64 // the term in which it began, or last heard of a decision
	resendsOnce bool   // see ResendOnce
}

// peer is another member, as the leader sees it.
type peer struct {
	next    uint64 // the entry to be sent next
	matched uint64 // up to there its disk has the log
	commit  uint64 // that it was told of
	resent  uint64 // the entry from which all was sent again, last; 0: none
}

// Times: a member that hears of no leader waits the longer to ask for votes the
// later it stands among the members, so that they do not all ask at once.
const (
	patienceMicros = 30_000
	turnMicros     = 20_000
	// turnDelays is how often the way between two members fits into a turn, where it is
	// known: one may have begun later, asks twice, and has to tell that it leads.
	turnDelays = 8
	// After fruitlessTerms without a leader, votes seem to take longer than members wait
	// for them: each further term doubles the times, up to maxDoublings.
	fruitlessTerms = 20
	maxDoublings   = 12
	// So it is after undecidedTerms whose leaders were all deposed before they had decided anything.
	// Where the delay is known, one term should do, so few tell that links or disks have become slow.
	undecidedTerms      = 60
	undecidedTermsApart = 2
	// maxDoublingsWithoutCandidate cuts a wait of minutes to seconds: see shortenWait.
	maxDoublingsWithoutCandidate = 8
)

// New makes a member of a group.
func New(now int64, self int, members []int, saved Saved) *Node {
	return NewApart(now, self, members, saved, 0)
}

// NewApart makes a member of a group whose messages take delayMicros. Such members do
// not depose one another while the first of them is elected.
func NewApart(now int64, self int, members []int, saved Saved, delayMicros int64) *Node {
	n := &Node{self: self, members: members, Saved: saved, fruitful: saved.Term, leader: -1, now: now, reached: map[int]bool{}, slack: turnDelays * delayMicros}
	n.stored, n.commit, n.told = n.last(), saved.Index, saved.Index
	if saved.Snapshot != nil {
		n.tell(Event{Kind: Restore, Index: saved.Index, Data: saved.Snapshot})
	}
	n.wait()
	return n
}

// Role and Leader tell how the member stands, and who leads; -1: nobody knows.
func (n *Node) Role() Role  { return n.role }
func (n *Node) Leader() int { return n.leader }

// Decided is up to where the log is decided.
func (n *Node) Decided() uint64 { return n.told }

func (n *Node) tell(e Event) { n.events = append(n.events, e) }

// Poll returns the next event, until there is none.
func (n *Node) Poll() (Event, bool) {
	if n.polled == len(n.events) {
		n.events, n.polled = n.events[:0], 0
		if n.role == Leader {
			n.spread() // all that has gathered, at once
		}
		if len(n.events) == 0 {
			return Event{}, false
		}
	}
	e := n.events[n.polled]
	n.events[n.polled] = Event{}
	n.polled++
	return e, true
}

func (n *Node) majority() int { return len(n.members)/2 + 1 }

// wait begins to wait for a leader.
func (n *Node) wait() { n.at = n.now + n.patience(maxDoublings) }

// patience is how long the member waits for a leader in this term, with at most limit doublings.
func (n *Node) patience(limit int64) int64 {
	turn := (slices.Index(n.members, n.self) + int(n.Term)) % len(n.members)
	micros := patienceMicros + n.slack + int64(turn)*(turnMicros+n.slack)
	undecided := int64(n.Term-n.fruitful) - undecidedTerms
	if n.slack > 0 {
		undecided = int64(n.Term-n.fruitful) - undecidedTermsApart
	}
	doublings := min(max(int64(n.Term-n.lastTerm())-fruitlessTerms, undecided, 0), limit)
	return micros << doublings
}

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (n *Node) Deadline() int64 {
	if n.role == Leader || n.role == Follower && n.leader >= 0 {
		return machine.Never
	}
	return n.at
}

// Tick asks for votes when nobody leads.
func (n *Node) Tick(now int64) {
	n.now = now
	if now >= n.Deadline() {
		n.ask(true)
	}
}

// Hurry ends the present wait for a leader: the member asks for votes at the next Tick.
func (n *Node) Hurry(now int64) { n.at = now }

// ResendOnce has a leader pass over refusals that ask for what it has sent again already. Otherwise
// a member that lags is sent all it lacks once for each message that was on its way to it. The
// caller has to say Reached after every loss of a message.
func (n *Node) ResendOnce() { n.resendsOnce = true }

// Reached says that another member can be reached.
func (n *Node) Reached(now int64, member int) {
	n.now = now
	n.reached[member] = true
	if p := n.peers[member]; n.role == Leader && p != nil {
		p.next, p.resent, p.commit = p.matched+1, p.matched+1, 0
		n.append(member, p, true)
	}
}

// Lost says that it cannot be reached any more.
func (n *Node) Lost(now int64, member int) {
	n.now = now
	n.reached[member] = false
	if member == n.leader {
		n.follow(n.Term, -1)
	}
	if member == n.Vote {
		n.shortenWait()
	}
}

// shortenWait brings the next election forward when the candidate that this member
// voted for cannot be reached. The wait was to give that candidate time to win, and after many
// terms without a leader it has doubled to minutes. Some of it stays, as votes may really be slow.
func (n *Node) shortenWait() {
	n.at = min(n.at, n.now+n.patience(maxDoublingsWithoutCandidate))
}

// ReachesMajority says whether enough members can be reached for anything to be decided.
func (n *Node) ReachesMajority() bool {
	count := 0
	for _, member := range n.members {
		if member == n.self || n.reached[member] {
			count++
		}
	}
	return count >= n.majority()
}

// follow makes the member a follower; leader -1: of nobody yet.
func (n *Node) follow(term uint64, leader int) {
	if term > n.Term {
		n.Term, n.Vote, n.checked = term, -1, 0
		n.save(n.last() + 1)
	}
	if n.role == Follower && n.leader == leader {
		return
	}
	n.role, n.leader, n.peers = Follower, leader, nil
	n.wait()
	n.tell(Event{Kind: Changed})
}

// save has the term, the vote and the entries from an index on written down.
func (n *Node) save(from uint64) {
	n.stored = min(n.stored, from-1)
	n.tell(Event{Kind: Store, Index: from})
}

// ask asks for votes: first whether there would be enough, then for good.
func (n *Node) ask(first bool) {
	n.wait()
	n.role, n.first, n.votes = Candidate, first, 1
	term := n.Term + 1
	if !first {
		n.Term, n.Vote, n.checked = term, n.self, 0
		n.save(n.last() + 1)
	}
	for _, member := range n.members {
		if member != n.self {
			n.send(member, &Message{Kind: Vote, Term: term, Index: n.last(), EntryTerm: n.lastTerm(), Preliminary: first})
		}
	}
	n.count()
}

func (n *Node) send(to int, m *Message) {
	if n.reached[to] {
		n.tell(Event{Kind: Send, To: to, Message: m})
	}
}

func (n *Node) count() {
	switch {
	case n.votes < n.majority():
	case n.first:
		n.ask(false)
	default:
		n.lead()
	}
}

func (n *Node) lead() {
	n.role, n.leader, n.peers = Leader, n.self, map[int]*peer{}
	for _, member := range n.members {
		if member != n.self {
			n.peers[member] = &peer{next: n.last() + 1}
		}
	}
	n.tell(Event{Kind: Changed})
	n.Propose(nil) // what former leaders have left is decided with it
}

// Propose appends an entry; ok is false if the member does not lead. It is
// decided when Decided tells so, and never if another leader comes before.
func (n *Node) Propose(data []byte) (index uint64, ok bool) {
	if n.role != Leader {
		return 0, false
	}
	n.Log = append(n.Log, Entry{n.Term, data})
	n.save(n.last())
	return n.last(), true
}

// Synced says that the disk has the log as it was when Last gave this index and term.
func (n *Node) Synced(now int64, index, term uint64) {
	if has, _ := n.termAt(index); has != term {
		// Those entries were replaced since. What is decided has its majority without this disk.
		index = min(index, n.commit)
	}
	n.Stored(now, index)
}

// Stored says that the disk has the log as it is now, up to an index, with the vote and the term.
// A caller that goes on while its disk writes says Synced instead.
func (n *Node) Stored(now int64, index uint64) {
	n.now = now
	n.stored = max(n.stored, min(index, n.last()))
	if n.role == Leader {
		n.decide()
	} else if n.leader >= 0 {
		n.acknowledge()
	}
}

// acknowledge tells the leader how far the disk has its log. What lies beyond checked may
// be left from a former leader, and must not count for a majority.
func (n *Node) acknowledge() {
	n.send(n.leader, &Message{Kind: Appended, Term: n.Term, Index: min(n.stored, n.checked), OK: true})
}

// decide finds out how far a majority has the log.
func (n *Node) decide() {
	has := append(n.has[:0], n.stored)
	for _, member := range n.members {
		if p := n.peers[member]; p != nil {
			has = append(has, p.matched)
		}
	}
	n.has = has
	slices.Sort(has)
	index := has[len(has)-n.majority()]
	// What former leaders have left counts only with an entry of this one's.
	if term, _ := n.termAt(index); index > n.commit && term == n.Term {
		n.advance(index)
	}
}

func (n *Node) advance(commit uint64) {
	for n.commit = max(n.commit, min(commit, n.last())); n.told < n.commit; {
		n.told++
		n.fruitful = n.Term
		e := n.Log[n.told-n.Index-1]
		n.tell(Event{Kind: Decided, Index: n.told, Term: e.Term, Data: e.Data})
	}
}

// spread sends what the others lack.
func (n *Node) spread() {
	for _, member := range n.members {
		if p := n.peers[member]; p != nil && (p.next <= n.last() || p.commit < n.commit) {
			n.append(member, p, false)
		}
	}
}

// append sends a member what comes next, or nothing, by which it tells how it stands.
func (n *Node) append(to int, p *peer, probe bool) {
	if !n.reached[to] {
		return
	}
	term, ok := n.termAt(p.next - 1)
	if !ok {
		n.send(to, &Message{Kind: Install, Term: n.Term, Index: n.Index, EntryTerm: n.SnapshotTerm, Snapshot: n.Snapshot})
		p.next = n.Index + 1
		return
	}
	m := &Message{Kind: Append, Term: n.Term, Index: p.next - 1, EntryTerm: term, Commit: n.commit}
	if !probe {
		m.Entries = slices.Clone(n.Log[p.next-n.Index-1:])
		p.next = n.last() + 1
	}
	p.commit = n.commit
	n.send(to, m)
}

// Receive takes what another member says.
func (n *Node) Receive(now int64, from int, m *Message) {
	n.now = now
	if m.Term > n.Term && !m.Preliminary {
		n.follow(m.Term, -1)
	}
	switch m.Kind {
	case Vote:
		n.judge(from, m)
	case Voted:
		if n.role == Candidate && m.OK && m.Preliminary == n.first && (m.Preliminary || m.Term == n.Term) {
			n.votes++
			n.count()
		}
	case Append, Install:
		if m.Term < n.Term {
			n.send(from, &Message{Kind: Appended, Term: n.Term})
			return
		}
		n.follow(m.Term, from)
		if m.Kind == Install {
			n.install(from, m)
		} else {
			n.accept(from, m)
		}
	case Appended:
		p := n.peers[from]
		if n.role != Leader || m.Term != n.Term || p == nil {
			return
		}
		if m.OK {
			p.matched = max(p.matched, m.Index)
			n.decide()
		} else if !n.resendsOnce || p.resent == 0 || m.Index+1 < p.resent {
			p.next = min(p.next, m.Index+1)
			p.resent = p.next
			n.append(from, p, false)
		}
	}
}

// judge gives a vote, or not.
func (n *Node) judge(from int, m *Message) {
	ahead := cmp.Or(cmp.Compare(m.EntryTerm, n.lastTerm()), cmp.Compare(m.Index, n.last()))
	ok := ahead >= 0
	if m.Preliminary {
		if from == n.leader {
			n.follow(n.Term, -1) // it was deposed: without heart-beats nothing else would tell
		}
		if n.leader < 0 && ahead > 0 && m.Term <= n.Term {
			// It has the newer log and this member the newer term: neither can win until it has heard of that term.
			n.send(from, &Message{Kind: Voted, Term: n.Term})
			return
		}
		ok = ok && m.Term > n.Term && n.leader < 0
	} else if ok = ok && m.Term == n.Term && (n.Vote < 0 || n.Vote == from) && n.role == Follower; ok {
		n.Vote = from
		n.save(n.last() + 1)
		n.wait()
	}
	n.send(from, &Message{Kind: Voted, Term: m.Term, OK: ok, Preliminary: m.Preliminary})
}

// accept takes entries, if they fit to what is here.
func (n *Node) accept(from int, m *Message) {
	n.checked = max(n.checked, m.Commit)
	if m.Index < n.Index { // what the snapshot has is decided, and so the same
		known := min(n.Index-m.Index, uint64(len(m.Entries)))
		m.Index, m.EntryTerm, m.Entries = n.Index, n.SnapshotTerm, m.Entries[known:]
	}
	if term, ok := n.termAt(m.Index); !ok || term != m.EntryTerm {
		// Everything of that term is doubtful.
		hint := min(m.Index-1, n.last())
		for ; hint > n.Index; hint-- {
			if t, _ := n.termAt(hint); t != term {
				break
			}
		}
		n.send(from, &Message{Kind: Appended, Term: n.Term, Index: hint})
		return
	}
	for i, e := range m.Entries {
		index := m.Index + 1 + uint64(i)
		if term, ok := n.termAt(index); !ok || term != e.Term {
			n.Log = append(n.Log[:index-n.Index-1], m.Entries[i:]...)
			n.save(index)
			break
		}
	}
	n.checked = max(n.checked, m.Index+uint64(len(m.Entries)))
	n.advance(min(m.Commit, m.Index+uint64(len(m.Entries))))
	if n.stored == n.last() {
		n.acknowledge()
	}
}

func (n *Node) install(from int, m *Message) {
	if m.Index > n.commit {
		n.TakeSnapshot(m.Snapshot, m.Index, m.EntryTerm)
		n.commit, n.told = m.Index, m.Index
		n.tell(Event{Kind: Restore, Index: m.Index, Data: m.Snapshot})
		n.save(m.Index + 1)
		n.stored, n.checked = m.Index, max(n.checked, m.Index)
	}
	n.send(from, &Message{Kind: Appended, Term: n.Term, Index: n.commit, OK: true})
}

// CompactTo is Compact for the log up to a decided index. It takes no time for the entries that stay.
func (n *Node) CompactTo(index uint64, snapshot []byte) {
	term, _ := n.termAt(index)
	clear(n.Log[:index-n.Index])
	n.Log = n.Log[index-n.Index:]
	n.Snapshot, n.Index, n.SnapshotTerm = snapshot, index, term
}

// Compact replaces the log up to what was told as decided by what it has come to.
func (n *Node) Compact(snapshot []byte) {
	term, _ := n.termAt(n.told)
	n.Log = slices.Clone(n.Log[n.told-n.Index:])
	n.Snapshot, n.Index, n.SnapshotTerm = snapshot, n.told, term
}
