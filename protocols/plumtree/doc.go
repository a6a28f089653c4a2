// Package plumtree broadcasts along a tree that nobody plans, and that mends itself:
// Plumtree, or epidemic broadcast trees (Leitão, Pereira and Rodrigues, 2007).
//
// A node has neighbours, which a membership protocol gives it. To each it pushes new
// messages in one of two ways: eagerly, whole, or lazily, by announcing its
// number. At first all are eager, and a message floods the group. Who gets it once more
// answers PRUNE, and that link is lazy from then on at both ends. What is left is a
// tree, and the next message takes it.
//
//	a ══ GOSSIP ══> b      eager: the message itself
//	a ── IHAVE ───> c      lazy: its number
//	a <══ GRAFT ═══ c      c has waited for it in vain: send it, and be eager again
//	a <── PRUNE ─── b      b has had it from somebody else: be lazy from now on
//
// So a broken branch is found by the IHAVEs beside the tree, and the same link that
// brought one takes its place. A node waits a while before it grafts: the IHAVE
// is often quicker than the message, which takes the longer way.
//
// Where a node stands with a message is a table in states.go, as is what makes a
// link eager or lazy.
//
//	node.go      the machine
//	states.go    the tables
//	message.go   the messages, and how people see them
//
// A Node is a machine.Process (see protocols/machine) whose connections are its
// neighbours, by ID. Each Output is one message.
//
//	n := plumtree.New(plumtree.DefaultConfig())
//	n.Open(neighbour)
//	n.Broadcast(1, []byte("news"))
//	n.Receive(now, from, message)
//	for e, ok := n.Poll(); ok; e, ok = n.Poll() {
//		switch e.Kind {
//		case plumtree.Send:      // n.Output(e.Peer) has something
//		case plumtree.Delivered: // message e.Number has come: n.Body(e.Number)
//		}
//	}
//
// The paper gives no format for its messages; this one is ours. Announcements go out
// one by one, at once. The paper's optimisation, Config.Threshold, is
// off unless it is asked for.
package plumtree
