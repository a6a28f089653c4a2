package sim

import (
	"fmt"
	"slices"

	"grapevine/protocols/splitmix"
	"grapevine/wasm/sim/image"
)

// NodeID is a node's number in the whole network, from 0: the members of the
// first role, then those of the second, and so on.
type NodeID uint32

// Nobody is the NodeID of no node.
const Nobody NodeID = 1<<32 - 1

// RoleID numbers the roles of a network, from 0.
type RoleID int

type roleEntry struct {
	name  string
	span  Span
	role  Role
	disks *Disks // nil: its nodes have none
}

// status bits of a node.
const (
	nodeDown   uint8 = 1 << 0
	nodePaused uint8 = 1 << 1
)

// nodeState is what the kernel knows of a node beside its status: 24 bytes.
// The status, which every event asks for, has an array of its own, a byte a
// node, that stays in the cache.
type nodeState struct {
	busyUntil Time   // when its sender's queue is empty, on links with a rate
	epoch     uint32 // how often it has started, less one
	draws     uint32 // of its own luck
	sends     uint32
	role      uint16
}

// Network is one run of a world of nodes: time, the queue of what is to come,
// nodes, links, rules, the script and the journal.
//
// Build it with AddRole and Connect, then call Advance. A Network is
// deterministic: the same roles, links, seed and script give the same journal
// however Advance's calls are cut.
type Network struct {
	Journal Journal `image:"-"`
	// Finished, if set, ends the run when it reports true and no action of
	// the script is left. It is asked once after every event, so that the run
	// ends alike however the calls of Advance are cut, and must be quick.
	Finished func() bool
	// Overtime is what Limit adds for the script's orders and late faults.
	Overtime Overtime
	// AfterEvent, if set, is called after every queued event and action: for
	// checks that must hold always. It must be quick and change nothing.
	AfterEvent func()
	// OnSet takes the script's "set NAME VALUE". With dry it only says what
	// is wrong, if anything.
	OnSet func(name, value string, dry bool) error

	seed    uint64 `image:"-"`
	now     Time
	started bool
	fresh   bool // something happened since Finished was asked
	roles   []roleEntry
	nodes   []nodeState
	status  []uint8
	links   [][]Link // [from role][to role]
	rules   []Rule
	script  []Action `image:"-"` // in order of time
	done    int      // actions carried out
	steps   uint64   // queued events and actions processed
	wheel   *wheel
	slab    slab
	cells   cells
	short   [shortBytes]byte // the payload being delivered, if it is short
	flying  int              // packets on their way
	held    map[NodeID]fifo  // what a paused node will get when it resumes; only looked up, never walked
	ctx     Ctx

	images *image.Images `image:"-"` // nil as long as none was needed
}

// New makes an empty network whose luck follows from seed.
func New(seed uint64) *Network {
	n := &Network{seed: seed, wheel: new(wheel), held: map[NodeID]fifo{}}
	n.ctx.net = n
	return n
}

const maxRoles = 1 << 16

// AddRole adds count nodes that behave as role and returns the role's number.
// It panics once the run has begun, and for a count below 1.
func (n *Network) AddRole(name string, count int, role Role) RoleID {
	if n.started || count < 1 || len(n.roles) == maxRoles {
		panic(fmt.Sprintf("sim: AddRole(%q, %d): roles are added before the run begins, at most %d, of one node at least", name, count, maxRoles))
	}
	id := RoleID(len(n.roles))
	n.roles = append(n.roles, roleEntry{name: name, span: Span{NodeID(len(n.nodes)), uint32(count)}, role: role})
	n.nodes = append(n.nodes, slices.Repeat([]nodeState{{role: uint16(id)}}, count)...)
	n.status = append(n.status, make([]uint8, count)...)
	for i := range n.links {
		n.links[i] = append(n.links[i], Link{})
	}
	n.links = append(n.links, make([]Link, len(n.roles)))
	return id
}

// Connect sets the physics of packets from one role to another, from now on;
// direction matters. It panics for a Link with a field out of its range.
func (n *Network) Connect(from, to RoleID, l Link) {
	if !l.within() {
		panic(fmt.Sprintf("sim: Connect from %s to %s: out of range: %+v", n.roles[from].name, n.roles[to].name, l))
	}
	n.links[from][to] = l
}

// Now is the present.
func (n *Network) Now() Time { return n.now }

// Steps is the number of queued events and actions processed so far: what
// Advance's budget counts.
func (n *Network) Steps() uint64 { return n.steps }

// ChangeLuck gives everybody other luck from now on: what would have happened, had the
// dice fallen otherwise?
func (n *Network) ChangeLuck(seed uint64) { n.seed = splitmix.Mix(n.seed + seed*splitmix.Golden) }

// Seed is the seed given to New, or what ChangeLuck has made of it.
func (n *Network) Seed() uint64 { return n.seed }

// Nodes is the number of nodes.
func (n *Network) Nodes() int { return len(n.nodes) }

// Roles is the number of roles.
func (n *Network) Roles() int { return len(n.roles) }

// Role returns the name of a role and its nodes.
func (n *Network) Role(id RoleID) (name string, nodes Span) {
	return n.roles[id].name, n.roles[id].span
}

// RoleOf returns the role of a node.
func (n *Network) RoleOf(node NodeID) RoleID {
	if len(n.roles) == 1 {
		return 0
	}
	return RoleID(n.nodes[node].role)
}

// Name returns a node's name, "role/member".
func (n *Network) Name(node NodeID) string {
	if int64(node) >= int64(len(n.nodes)) {
		return "nobody"
	}
	r := &n.roles[n.RoleOf(node)]
	return fmt.Sprintf("%s/%d", r.name, node-r.span.First)
}

// Up reports whether a node has not crashed.
func (n *Network) Up(node NodeID) bool { return n.status[node]&nodeDown == 0 }

// Health marks the nodes that are down or paused: it sets the bits given in
// their bytes of marks, which holds one for each node.
func (n *Network) Health(marks []uint8, down, paused uint8) {
	for i, s := range n.status {
		if s&nodeDown != 0 {
			marks[i] |= down
		} else if s&nodePaused != 0 {
			marks[i] |= paused
		}
	}
}

// Paused reports whether a node is held still.
func (n *Network) Paused(node NodeID) bool { return n.status[node]&nodePaused != 0 }

// Rules returns the rules in force, in order. The caller must not change them.
func (n *Network) Rules() []Rule { return n.rules }
