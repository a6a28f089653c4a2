// Package gossip holds the labs about multicast and gossip: the machines of
// protocols/gossip as nodes of a virtual network, and the probes through
// which their runs are watched.
//
// A lab is a file with its parameters and presets. Its nodes are of one of four sorts:
//
//	population*.go  up to a million sites that spread one update: rumor.go, spread.go, faults.go
//	replicas*.go    nodes that keep stores in step: exchange.go, antientropy.go
//	backup_*.go     nodes that spread rumours first, and can delete: backup.go
//	multicast_*.go  a source and its members: multicast.go
//
// Each sort has its role, _view (states, words, Inspect), _metrics, _checks and _why, and the
// first two _theory: what the papers expect, drawn beside what is measured. Several share:
//
//	params.go      parameters; metrics.go: labels and arithmetic of measures
//	luck.go        random choices
//	healing.go     the caption for the end of a cut
//	exp_theory.go  e^x, the same on every machine
//	why.go         by whom news came to a node, and where it got stuck
//
// Every lab here reports, in this order: residue (the share of living nodes
// that have not heard), traffic (updates sent for each node), t_avg and t_last
// (when the nodes heard, on average and at the latest: in cycles on the
// synchronous clock, else in microseconds), messages, bytes and rounds
// (periods until the last one heard; in gossip/multicast, hops). While no node has
// heard, times and rounds are not measured.
package gossip
