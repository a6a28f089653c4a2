// Package trees holds the lab gossip/trees: the machines of protocols/hyparview and
// protocols/plumtree as nodes of a virtual network.
//
//	trees.go    the lab: parameters, presets, the story; corrections.go: which older runs have changed
//	group.go    all nodes, and what somebody knows who sees them all; ending.go: when a run is over
//	node.go     one node: its machines, and the connections to its neighbours
//	gather.go   how the group has come together before the run begins
//	story.go    how one message came to all, or to one of them
//	why.go      why a node has a message, has it twice, or has it not
//	view.go     what the page shows of it
//	metrics.go  its figures; checks.go: its verdicts
//
// Of a connection only what matters here is modelled. Each message is a packet; one
// that the network loses is not sent again, but missed, and grafted. That the other
// end is gone, or cut off, a node notices as by TCP's keep-alives: it looks after its
// connections every "timeout". Nobody can be reached anew who is down or cut off,
// which is known after a round trip.
//
// When the run begins, all have joined and shuffled, by the same machines but without
// the network: a visitor does not have to watch a minute of that first.
package trees
