package sim

import (
	"maps"
	"slices"
	"unsafe"

	"grapevine/wasm/sim/image"
)

// Snapshot is a network at one instant, to seek back to. It belongs to the
// network that made it.
//
// If all roles are Keepers, it has a copy of the kernel's state and theirs. Of any
// other network it is an image of the memory that can be reached from it. Once the
// nodes have started, that includes what they share, such as a lab's counters.
type Snapshot struct {
	Now   Time
	Steps uint64
	// Bytes is about how much memory it takes; 0 for an image: see ImageBytes.
	Bytes int
	// Cost is about how many steps could have been made while an image was taken: 1 at
	// least, and 0 for Keepers.
	Cost int

	image   image.ID // 0: the roles are Keepers
	journal Journal
	kernel
	roles []any
}

// kernel is the network's own state where the roles are Keepers.
type kernel struct {
	nodes   []nodeState
	status  []uint8
	rules   []Rule
	done    int
	flying  int
	started bool
	fresh   bool
	links   [][]Link
	wheel   wheel
	slab    slab
	cells   cells
	held    map[NodeID]fifo
}

// Save keeps the network's present; nil if a role is Unkept.
func (n *Network) Save() *Snapshot {
	for i := range n.roles {
		if _, unkept := n.roles[i].role.(Unkept); unkept {
			return nil
		}
	}
	s := &Snapshot{Now: n.now, Steps: n.steps, journal: n.Journal.save()}
	if n.images == nil && n.saveKeepers(s) {
		return s
	}
	if n.images == nil {
		n.images = image.New(n)
	}
	s.image = n.images.Take()
	s.Cost = 1 + n.images.Work()/workOfStep
	return s
}

// workOfStep is how much an image can look at while a host takes in a packet.
const workOfStep = 20 << 10

// saveKeepers reports false if there are other roles, or disks.
func (n *Network) saveKeepers(s *Snapshot) bool {
	roles := make([]any, len(n.roles))
	for i := range n.roles {
		k, ok := n.roles[i].role.(Keeper)
		if !ok || n.roles[i].disks != nil {
			return false
		}
		if roles[i] = k.Save(); roles[i] == nil {
			return false
		}
	}
	s.roles = roles
	s.Bytes = 2 * n.Footprint() // as much again for the roles
	s.kernel = kernel{
		nodes: slices.Clone(n.nodes), status: slices.Clone(n.status), rules: n.rules, done: n.done, flying: n.flying, started: n.started, fresh: n.fresh,
		links: cloneLinks(n.links),
		wheel: n.wheel.save(), slab: n.slab.save(), cells: n.cells.save(), held: maps.Clone(n.held),
	}
	return true
}

// Load puts the network back to the snapshot's instant. The script stays as it is now;
// what it did before that instant must not have changed.
func (n *Network) Load(s *Snapshot) {
	n.Journal.load(&s.journal)
	if s.image != 0 {
		n.images.Load(s.image)
		return
	}
	n.now, n.steps, n.rules, n.done, n.flying, n.started = s.Now, s.Steps, s.rules, s.done, s.flying, s.started
	n.fresh, n.links = s.fresh, cloneLinks(s.links)
	copy(n.nodes, s.nodes)
	copy(n.status, s.status)
	*n.wheel = s.wheel.save()
	n.slab, n.cells = s.slab.save(), s.cells.save()
	n.held = maps.Clone(s.held)
	for i := range n.roles {
		n.roles[i].role.(Keeper).Load(s.roles[i])
	}
}

// Events is the journal's Total at the snapshot's instant.
func (s *Snapshot) Events() uint64 { return s.journal.Total() }

// Refill gives the journal what happened between a snapshot and where it Begins, as far as
// there is room, by playing that again. Then it loads present, which must be a snapshot of
// now. Neither OnEvent nor AfterEvent hears of it.
func (n *Network) Refill(from, present *Snapshot) {
	j := &n.Journal
	if from.journal.total >= j.after {
		return
	}
	later, afterEvent := *j, n.AfterEvent
	j.kept, j.OnEvent = nil, nil
	n.Load(from)
	n.AfterEvent = nil
	for j.total < later.after && n.Advance(present.Now, 1) == Budget {
	}
	later.spare, j.spare = j.spare, nil
	later.prepend(j)
	n.Load(present)
	*j, n.AfterEvent = later, afterEvent
}

// RefillStart is Refill for what the nodes did as they started, where no snapshot is older.
// twin is the same network built once more, which has not begun.
func (n *Network) RefillStart(twin *Network) {
	twin.Journal.level, twin.Journal.watched = n.Journal.level, n.Journal.watched
	twin.Advance(0, 0)
	if twin.Journal.total >= n.Journal.after {
		n.Journal.prepend(&twin.Journal)
	}
}

// Forget gives up a snapshot, and the memory that no other needs.
func (n *Network) Forget(s *Snapshot) {
	if s.image != 0 {
		n.images.Drop(s.image)
	}
}

// ImageBytes is about how much memory all snapshots take that are images: what
// does not change they have in common.
func (n *Network) ImageBytes() int {
	if n.images == nil {
		return 0
	}
	return n.images.Bytes()
}

func cloneLinks(links [][]Link) [][]Link {
	out := make([][]Link, len(links))
	for i := range links {
		out[i] = slices.Clone(links[i])
	}
	return out
}

// Footprint estimates the bytes a Snapshot of the kernel's own state takes
// now, without what the roles keep.
func (n *Network) Footprint() int {
	size := len(n.nodes)*int(unsafe.Sizeof(nodeState{})) + int(unsafe.Sizeof(wheel{})) +
		len(n.slab.chunks)*slabChunk*int(unsafe.Sizeof(event{})) + len(n.wheel.store.chunks)*batchChunk*int(unsafe.Sizeof(batch{}))
	for i := range n.cells.class {
		for _, chunk := range n.cells.class[i].chunks {
			size += len(chunk)
		}
	}
	return size
}
