// Package dubbo holds the lab about Dubbo: consumers that find providers by a
// registry, choose one for each order, and ask another when that one fails.
//
// lab.go has its parameters and presets, world.go the network and what somebody
// knows who sees everybody, consumer.go, registry.go and provider.go the nodes.
// view.go puts into words what happens, card.go, inspect.go and metrics.go show it.
// why.go knows the causes, and outside.go serves programs that come by the bridge.
package dubbo
