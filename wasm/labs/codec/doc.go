// Package codec holds the lab about serialization: a client and a server for each
// format, of which one may have a newer version of the structure than the other.
//
// lab.go has its parameters and presets, world.go the network and what is counted for both
// ends, nodes.go the programs. view.go puts into words what happens, card.go, inspect.go and
// metrics.go show it, checks.go judges it. story.go tells what became of an order, why.go why.
package codec
