package gossip

import (
	"fmt"
	"slices"
	"strings"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// backupRole is the role of nodes that spread rumours about one key, and compare their
// stores from time to time. What they have is on their disks: it outlasts a crash.
//
// Beside the stores it keeps the books for views and checks: what was really written
// and deleted last, and who has it so.
type backupRole struct {
	backupConfig
	backupState
}

type backupConfig struct {
	nodes          int
	period, backup sim.Time
	certificates   bool
}

type backupState struct {
	members  []gossip.Replica
	nodesNow []nodeNow

	latest  gossip.Version // of the last write or deletion
	deleted bool           // it was a deletion
	erased  gossip.Version // of the last deletion
	ordered sim.Time       // when the last write or deletion was

	living, right int
	hot           int            // nodes that spread a rumour
	states        [stateDown]int // nodes in each state
	newsAt        sim.Time       // when a value or a certificate was last sent
	rumors, swept uint64         // entries sent as rumours; nodes that a comparison brought up to date
	entries       uint64         // sent in all
	returned      uint64         // times a node took what was deleted

	awaited        sim.Flight // the packet that valueComes found last
	awaitedPayload []byte     // never changed: snapshots share it
}

// nodeNow is what the books say of a node.
type nodeNow struct {
	state uint8
	down  bool
	right bool // it has what was written last, or nothing if that was deleted
	hot   bool
	back  bool // what it has was deleted before it came
	since sim.Time
	kept  bool // it was right when it crashed
}

// The states, in the order of the lab's table.
const (
	stateLacks uint8 = iota
	stateSpreads
	stateHas
	stateCertificate
	stateDormant
	stateBack
	stateDown // of the books only
)

// The kinds of messages, in the order of the lab's table.
const (
	kindCompare uint8 = iota
	kindAsk
	kindAnswer
	kindRumor
	kindVerdict
)

var backupKinds = [...]uint8{gossip.Digest: kindCompare, gossip.Want: kindAsk, gossip.Entries: kindAnswer, gossip.Rumors: kindRumor, gossip.Verdicts: kindVerdict}

const theKey = "k1"

const (
	timerTell sim.Timer = iota
	timerCompare
)

// Start begins a node's life with what is on its disk.
func (b *backupRole) Start(ctx *sim.Ctx) {
	m := ctx.Member()
	if now := &b.nodesNow[m]; now.down {
		now.down = false
		ctx.Note(noteIsBack, 0)
		b.living++
		b.states[now.state]++
		b.members[m].Age(uint64(ctx.Now()))
		b.drain(ctx, m, 0, false)
		e, found := b.members[m].Store.Get(theKey)
		now.back = found && !e.Dead() && e.Version.Compare(b.erased) <= 0
		since := now.since
		if b.look(ctx, m); now.kept && now.right {
			now.since = since // it has had that all along, on its disk
		}
	}
	ctx.After(sim.Time(ctx.Intn(int(b.period))), timerTell)
	if b.backup > 0 {
		ctx.After(sim.Time(ctx.Intn(int(b.backup))), timerCompare)
	}
}

// Crash takes a node out of the books. It forgets what it was spreading.
func (b *backupRole) Crash(m int) {
	now := &b.nodesNow[m]
	b.members[m].Cool()
	b.living--
	b.states[now.state]--
	if now.right {
		b.right--
	}
	if now.hot {
		b.hot--
	}
	now.down, now.kept, now.right, now.hot = true, now.right, false, false
}

// Wake tells one other node what is hot, or compares stores with one.
func (b *backupRole) Wake(ctx *sim.Ctx, t sim.Timer) {
	m := ctx.Member()
	r := &b.members[m]
	r.Age(uint64(ctx.Now()))
	to := partner(ctx, b.nodes, nil)
	if t == timerTell {
		ctx.After(b.period, timerTell)
		r.Tell()
	} else {
		ctx.After(b.backup, timerCompare)
		r.Open(gossip.Give|gossip.Take, gossip.ByDigest)
	}
	b.drain(ctx, m, sim.NodeID(to), false)
	b.look(ctx, m)
}

// Deliver hands a message to the machine and sends the answers.
func (b *backupRole) Deliver(ctx *sim.Ctx, p sim.Packet) {
	m := ctx.Member()
	b.members[m].Age(uint64(ctx.Now()))
	if b.members[m].Receive(p.Payload) != nil {
		return // not a message between stores: it is dropped
	}
	b.drain(ctx, m, p.From, gossip.Letter(p.Payload[1]) == gossip.Entries)
	b.look(ctx, m)
}

// drain sends what the machine has to say, and notes what it has learnt: compared says
// that a comparison brought it.
func (b *backupRole) drain(ctx *sim.Ctx, m int, to sim.NodeID, compared bool) {
	r := &b.members[m]
	for o, ok := r.Output(); ok; o, ok = r.Output() {
		if o.Count > 0 {
			b.newsAt = ctx.Now()
			b.entries += uint64(o.Count)
		}
		if o.Letter == gossip.Rumors {
			b.rumors += uint64(o.Count)
		}
		ctx.Send(to, backupKinds[o.Letter], o.Bytes)
	}
	for n, ok := r.Poll(); ok; n, ok = r.Poll() {
		if n.Entry.Key == theKey {
			b.learnt(ctx, m, n, compared)
		}
	}
}

func (b *backupRole) learnt(ctx *sim.Ctx, m int, n gossip.News, compared bool) {
	now, dead := &b.nodesNow[m], int64(0)
	if n.Entry.Dead() {
		dead = 1
	}
	old := !n.Entry.Dead() && n.Entry.Version.Compare(b.erased) <= 0
	if n.Outcome == gossip.Took || n.Outcome == gossip.Settled {
		now.back = old
	}
	switch {
	case n.Outcome == gossip.Slept:
		ctx.Note(noteSleeps, 0)
	case n.Outcome == gossip.Awoke:
		ctx.Note(noteAwakens, 0)
	case n.Outcome == gossip.Forgot:
		// No note: all nodes forget at about the same time, and the stage shows it.
	case old:
		b.returned++
		ctx.Note(noteReturns, 0)
	case dead == 1 && !b.deleted && now.right:
		ctx.Note(noteCancels, 0)
	case compared:
		b.swept++
		ctx.Note(noteSwept, dead)
	default:
		ctx.Note(noteHearsOf, dead)
	}
}

// look brings the books up to date after something happened at a node.
func (b *backupRole) look(ctx *sim.Ctx, m int) {
	now, r := &b.nodesNow[m], &b.members[m]
	e, found := r.Store.Get(theKey)
	has, state := found && !e.Dead(), stateLacks
	hot := r.Hot() > 0
	switch {
	case has && now.back:
		state = stateBack
	case has && hot:
		state = stateSpreads
	case has:
		state = stateHas
	case found:
		state = stateCertificate
	default:
		if _, keeps := r.Store.Dormant(theKey); keeps {
			state = stateDormant
		}
	}
	b.states[now.state]--
	b.states[state]++
	now.state = state
	wanted := b.latest.Counter > 0 && !b.deleted
	if right := has == wanted && (!has || e.Version == b.latest); right != now.right {
		now.right, now.since = right, ctx.Now()
		b.right += sign(right)
		if right && b.right == b.living {
			ctx.Note(noteSettledAll, int64(b.living))
		}
	}
	if hot != now.hot {
		now.hot = hot
		if b.hot += sign(hot); b.hot == 0 {
			ctx.Note(noteQuiet, int64(b.living-b.right))
		}
	}
}

func sign(up bool) int {
	if up {
		return 1
	}
	return -1
}

// over reports whether the run has nothing left to tell: all have the same, or nobody
// compares, and no news is on its way.
func (b *backupRole) over(net *sim.Network) bool {
	with := b.states[stateSpreads] + b.states[stateHas] + b.states[stateBack]
	if b.hot > 0 || net.Now() < max(b.newsAt, b.ordered)+3*b.period {
		return false
	}
	if b.backup == 0 {
		return !comes(net, func(f sim.Flight) bool { return f.Kind == kindRumor })
	}
	agree := b.right == b.living || (with == 0 || with == b.living) && len(b.apart()) == 0
	return agree && !b.valueComes(net)
}

// valueComes reports whether a packet on its way changes a value. It is asked after every
// event, so it searches only when the packet that it found last is no longer such a one.
func (b *backupRole) valueComes(net *sim.Network) bool {
	if b.awaited.Due > net.Now() && lab.Arrives(net, b.awaited) && b.changesValue(b.awaited, b.awaitedPayload) {
		return true
	}
	return comes(net, func(f sim.Flight) bool {
		if f.Kind != kindRumor && f.Kind != kindAnswer {
			return false
		}
		payload, kept := net.Journal.Payload(f.ID)
		if !kept {
			payload, _ = net.Payload(f.ID) // slower: it searches all packets
		}
		if !b.changesValue(f, payload) {
			return false
		}
		b.awaited, b.awaitedPayload = f, slices.Clone(payload)
		return true
	})
}

// changesValue reports whether a packet will give its receiver another value, or delete the one that it has.
func (b *backupRole) changesValue(f sim.Flight, payload []byte) bool {
	r := b.members[f.To].Clone()
	r.Age(uint64(f.Due))
	_ = r.Receive(payload) // what is no message changes nothing
	e, found := r.Store.Get(theKey)
	before, had := b.value(int(f.To))
	if !found || e.Dead() {
		return had
	}
	return e.Version != before
}

// comes reports whether such a packet is on its way to a node that runs, or has waited there during a pause.
func comes(net *sim.Network, such func(sim.Flight) bool) (some bool) {
	net.Flights(func(f sim.Flight) bool {
		some = lab.Arrives(net, f) && such(f)
		return !some
	})
	return some
}

// Accepts takes "write", "write VALUE" and "delete".
func (b *backupRole) Accepts(args []string) error {
	switch {
	case len(args) == 1 && args[0] == "delete", len(args) == 1 && args[0] == "write":
		return nil
	case len(args) == 2 && args[0] == "write":
		return acceptValue(args[1])
	}
	return lab.Say("%q: expected \"write\", with a value if you like, or \"delete\"",
		"没有“%s”这个命令，节点只接受“write”（后面可以跟一个值）和“delete”", strings.Join(args, " "))
}

// Order does what a script or a visitor says.
func (b *backupRole) Order(ctx *sim.Ctx, args []string) {
	m, r := ctx.Member(), &b.members[ctx.Member()]
	writer := gossip.NewWriter(m, ctx.Epoch())
	r.Age(uint64(ctx.Now()))
	b.drain(ctx, m, 0, false)
	b.ordered = ctx.Now()
	deletes, code := args[0] == "delete", noteWrites
	switch {
	case deletes && b.certificates:
		code = noteDeletes
		r.Delete(theKey, writer)
	case deletes:
		code = noteRemoves
		e, _ := r.Store.Get(theKey)
		b.latest = gossip.Version{Counter: max(uint64(ctx.Now()), e.Version.Counter), Writer: writer}
		b.deleted = true
		r.Store.Forget(theKey)
	default:
		value := fmt.Sprintf("n%d", m)
		if len(args) > 1 {
			value = args[1]
		}
		r.Write(theKey, value, writer)
	}
	if n, ok := r.Poll(); ok && n.Entry.Version.Compare(b.latest) >= 0 { // in one microsecond, the highest writer is the last
		b.latest, b.deleted = n.Entry.Version, deletes
	}
	if b.deleted {
		b.erased = b.latest
	}
	ctx.Note(code, 0)
	b.nodesNow[m].back = false
	for i := range b.nodesNow {
		if !b.nodesNow[i].down {
			b.look(ctx, i)
		}
	}
}

// Save copies the state.
func (b *backupRole) Save() any { return b.copyState() }

// Load puts back what Save returned.
func (b *backupRole) Load(saved any) { b.backupState = saved.(*backupRole).copyState().backupState }

func (b *backupRole) copyState() *backupRole {
	c := &backupRole{b.backupConfig, b.backupState}
	c.nodesNow = slices.Clone(b.nodesNow)
	c.members = make([]gossip.Replica, len(b.members))
	for i := range b.members {
		c.members[i] = b.members[i].Clone()
	}
	return c
}
