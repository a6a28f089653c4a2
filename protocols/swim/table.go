package swim

import "sort"

// Entry is what a member knows of another, or of itself.
type Entry struct {
	Name        string
	Addr        Addr
	Incarnation uint32
	State       State
	Since       int64 // when it came into this state, as far as is known here
	Meta        Bytes // what it says about itself: passed on as it is, or else it would object
	Versions    Bytes
}

// Roster is a group whose members have known one another from the beginning. They
// share it, and each keeps only what has changed: ten thousand lists of ten thousand
// would not fit into a browser's tab.
type Roster struct {
	names   []string
	addrs   []Addr
	numbers map[string]int // only looked up
}

// NewRoster makes one of members that are all alive, in their first incarnation.
func NewRoster(names []string, addrs []Addr) *Roster {
	r := &Roster{names, addrs, make(map[string]int, len(names))}
	for i, name := range names {
		r.numbers[name] = i
	}
	return r
}

// table is a member's list. Who is in it has a number that stays: first come those
// of the roster, then those who came later.
type table struct {
	roster  *Roster
	changes []change // of those in the roster, by number
	later   []Entry
	numbers map[string]int // of later; only looked up
	here    int            // how many are members now
}

// change is kept small: when ten thousand members fall into two halves, there are
// fifty million.
type change struct {
	number      int32
	incarnation uint32
	since       int64 // Entry.Since, shifted left by two bits, which hold the State
}

func newTable(r *Roster) table {
	if r == nil {
		r = &Roster{}
	}
	return table{roster: r, here: len(r.names)}
}

func (t *table) size() int { return len(t.roster.names) + len(t.later) }

// place is where the change of one in the roster is, or would be.
func (t *table) place(number int) (i int, found bool) {
	i = sort.Search(len(t.changes), func(i int) bool { return int(t.changes[i].number) >= number })
	return i, i < len(t.changes) && int(t.changes[i].number) == number
}

func (t *table) at(number int) Entry {
	if known := len(t.roster.names); number >= known {
		return t.later[number-known]
	}
	e := Entry{Name: t.roster.names[number], Addr: t.roster.addrs[number], Incarnation: 1, Versions: versions}
	if i, changed := t.place(number); changed {
		c := &t.changes[i]
		e.Incarnation, e.State, e.Since = c.incarnation, State(c.since&3), c.since>>2
	}
	return e
}

// set changes the state of one who is in the table.
func (t *table) set(number int, incarnation uint32, s State, now int64) {
	old := t.at(number)
	if old.State == s {
		now = old.Since
	}
	if old.State.Here() {
		t.here--
	}
	if s.Here() {
		t.here++
	}
	if known := len(t.roster.names); number >= known {
		e := &t.later[number-known]
		e.Incarnation, e.State, e.Since = incarnation, s, now
		return
	}
	i, changed := t.place(number)
	if !changed {
		t.changes = append(t.changes, change{})
		copy(t.changes[i+1:], t.changes[i:])
	}
	t.changes[i] = change{int32(number), incarnation, now<<2 | int64(s)}
}

// add takes in a newcomer, also under a name that somebody else had: then the old
// one's place stays, as one that is gone.
func (t *table) add(e Entry) int {
	if t.numbers == nil {
		t.numbers = map[string]int{}
	}
	number := t.size()
	t.later = append(t.later, e)
	t.numbers[e.Name] = number
	if e.State.Here() {
		t.here++
	}
	return number
}

// describe keeps what a member says about itself. The roster has no room for that, so
// one of it who says something unusual gets a new place.
func (t *table) describe(number int, meta, versions Bytes, now int64) int {
	e := t.at(number)
	if e.Meta == meta && e.Versions == versions {
		return number
	}
	e.Meta, e.Versions = meta, versions
	if known := len(t.roster.names); number >= known {
		t.later[number-known] = e
		return number
	}
	t.set(number, e.Incarnation, Left, now)
	return t.add(e)
}

func (t *table) find(name string) (number int, found bool) {
	if number, found = t.numbers[name]; !found {
		number, found = t.roster.numbers[name]
	}
	return number, found
}

// named says whether a place's name is still its own.
func (t *table) named(number int) bool {
	if len(t.numbers) == 0 {
		return true
	}
	current, _ := t.find(t.at(number).Name)
	return current == number
}
