// Package swim holds the lab gossip/membership: the machines of protocols/swim as
// nodes of a virtual network. It is taught with the labs of wasm/labs/gossip, and
// stands apart from them as they need no streams.
//
//	membership.go  the lab: parameters, presets, the story; corrections.go: which older runs have changed
//	member.go      one node: its machine, and the orders that it takes
//	group.go       all nodes, and what somebody knows who sees them all
//	suspicions.go  each case against a node, and its story
//	ending.go      when a run is over
//	outside.go     members that are programs outside
//	why.go         why members suspect one another, and have different lists
//	view.go        what the page shows of it
//	metrics.go     its figures; checks.go: its verdicts
package swim
