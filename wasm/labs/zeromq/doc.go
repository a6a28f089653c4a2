// Package zeromq holds the lab about ZeroMQ: programs that send to one another
// without a broker, by sockets of a few types.
//
// lab.go has its parameters and presets, world.go the network and what somebody knows
// who sees all programs, node.go what joins sockets to it, programs.go what each type
// of program does. view.go puts into words what happens, card.go and metrics.go show
// it, story.go follows one message, checks.go judges it, and why.go explains it. outside.go
// advises programs that come by the bridge, and lane.go is ZeroMQ's part in queue/compare.
package zeromq
