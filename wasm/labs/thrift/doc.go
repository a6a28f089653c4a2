// Package thrift holds the lab about Thrift: clients that place orders at servers
// of one interface, each in a protocol of its own.
//
// lab.go has its parameters and presets, world.go the network and what somebody
// knows who sees both ends, client.go and server.go the nodes. view.go puts into
// words what happens, card.go and metrics.go show it.
// why.go knows the causes, and outside.go serves programs that come by the bridge.
package thrift
