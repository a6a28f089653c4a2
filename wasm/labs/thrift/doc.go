// Package thrift holds the lab about Thrift: clients that place orders at servers
// of one interface, each in a protocol of its own.
//
// lab.go has its parameters and presets, world.go the network and what became of the calls,
// client.go and server.go the nodes, shopping.go the service that the servers run. view.go puts
// into words what happens, card.go, inspect.go and metrics.go show it, checks.go judges it.
// why.go knows the causes, and outside.go serves programs that come by the bridge.
package thrift
