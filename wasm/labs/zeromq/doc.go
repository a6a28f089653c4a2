// Package zeromq holds the lab about ZeroMQ: programs that send to one another
// without a broker, by sockets of a few types.
//
//	lab.go       the lab: parameters and presets; labs.go lists it
//	world.go     a run's plan, its programs, and what is known of them all; ending.go: when it is over
//	node.go      joins sockets to the network; programs.go: what each type of program does
//	view.go      the lab.World, and the states of nodes; notes.go: the words; story.go follows one message
//	card.go      the cards; inspect.go: what Inspect says
//	metrics.go   the figures; checks.go: the verdicts; why*.go: the answers to "why?"
//	outside.go   advice for programs that come by the bridge
//	lane.go      ZeroMQ's part in queue/compare
package zeromq
