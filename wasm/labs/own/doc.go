// Package own holds the labs in which students write the nodes themselves: some
// JavaScript, run as many nodes by wasm/script, and judged by what clients see.
//
// The tasks, their messages and their rules are those of Maelstrom (see
// protocols/maelstrom), so what works here works there.
//
//	lab.go       what the labs have in common: parameters, looks, the grid
//	code.go      the code in the link and as a file; hints.go: what to write instead
//	world.go     the network: nodes, clients, services
//	node.go      a node, which runs the code; client.go: who asks; service.go: lin-kv and its like
//	outside.go   programs for Maelstrom itself in the nodes' place: ./build.sh judge
//	parcels.go   their messages that fit no packet; availability.go: how many requests to them have to succeed
//	patience.go  how the first client waits for a fault to end before it asks the nodes
//	task.go      what a task is; task_*.go: each with its rules and its lab
//	form.go      what an answer may hold; cycles.go: transactions that have read from one another
//	task_txn_seen.go: whether transactions see anything of one another
//	overwrites.go: which update of a shared value was lost; latency.go: whether a broadcast is in time
//	linearizable.go: whether the answers of a register fit one order
//	view.go      the words; story.go: what became of one message; card.go, metrics.go
//	why.go       the causes; why_checks.go: those of a check that fails
//	programs/    for each task a first draft with a fault, and an answer
//
// A run carries its code as its first action, "0s send n program ...", so a link holds all.
package own
