// Package codec holds the lab about serialization: a client and a server for each
// format, of which one may have a newer version of the structure than the other.
//
// lab.go has its parameters and presets, world.go the network and what is counted
// for both ends, nodes.go the programs. view.go has words and cards, metrics.go the
// checks, story.go what became of an order, why.go the causes.
package codec
