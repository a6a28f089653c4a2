// Package dubbo holds the lab about Dubbo: consumers that find providers by a
// registry, choose one for each order, and ask another when that one fails.
//
// lab.go has its parameters and presets, world.go the network and what became of the orders,
// consumer.go, registry.go and provider.go the nodes, service.go the call and its result. view.go
// puts into words what happens, card.go, inspect.go and metrics.go show it, checks.go judges it.
// why.go knows the causes, and outside.go serves programs that come by the bridge.
package dubbo
