// Package frameworks holds the lab that sets gRPC, Thrift and Dubbo side by side:
// the same orders, the same slow server, the same crash.
//
// Each framework is a lane: a client and a server with the same number. ends.go
// says what the nodes ask of a framework; grpc.go, thrift.go and dubbo.go are what
// the three make of it, each with the defaults of its own. client.go and server.go
// are the nodes, alike for all. lab.go has the parameters and presets, world.go the
// network, view.go the words, card.go, inspect.go and metrics.go what is shown, checks.go the
// checks, why.go the causes. outside.go serves programs that come by the bridge.
package frameworks
