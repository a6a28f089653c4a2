// Package city holds the lab city/shop, in which gossip, remote calls and a queue work
// together: on one network, on one clock, and under the same faults.
//
// Each node has an agent and a trade. The agents are members of one group (SWIM, by
// protocols/swim): by them nodes find who offers what, and hear who is gone. Customers
// place orders at shops by gRPC; a shop writes each into a queue, by STOMP; a warehouse
// takes them out and packs them.
//
//	lab.go        the lab: parameters, presets, the story; corrections.go: which older runs have changed
//	node.go       a node, and its agent
//	customer.go   the trades, with shop.go, queue.go and warehouse.go; queue_client.go: a connection to the queue
//	order.go      what became of each order; detection.go: how soon customers hear of a crash
//	why.go        how it came to that
//	world.go      the network; ending.go: when a run is over; outside.go: what differs at the bridge
//	view.go       the lab.World; notes.go: the words; card.go, metrics.go and checks.go: the pictures, figures and verdicts
package city
