// Package lab says what a lab is, and plays a run of one.
//
// A Lab is data: its parameters, what its nodes and messages look like, its
// presets, and one function, Build, that makes a World: a network
// (package sim) of protocol machines, with the probes through which it is
// watched: the state of a node, the fields of a payload, metrics, curves, checks.
//
// A Play is one run of a lab under way. It advances, seeks and forks, samples
// the curves, and keeps the standing of the checks. The headless runner and
// the engine in the tab both drive a Play and nothing else, so they cannot
// disagree.
//
// A Past answers "why?" of an event, a node's state, a message or a check, as Causes in
// plain words. The journal knows which packet or timer led to an event; what a node
// waited for in vain, or which setting made it do something, a lab adds by its Reasons.
// For these, past_search.go finds events, past_events.go puts them into words, and
// past_faults.go has the causes at which answers end: faults, settings and luck.
//
// # Where things are
//
//	lab.go      a Lab; param.go and values.go: its parameters; network.go: those of its links
//	versions.go what older links mean, and which of their runs were corrected
//	world.go    a World; its probes are in checks.go, metrics.go, card.go, board.go, trace.go,
//	            moment.go, moment_large.go, doing.go (for the sequence view) and talk.go (bytes by their names)
//	ending.go   what a run waits for before it ends
//	play.go     a Play; seek.go: going back; curves.go: its samples
//	objections.go: why an action is refused, or may not do what its writer expects
//	past.go     a Past; cause.go: what its answers are made of
//	text.go     words in both languages; names.go: messages and nodes in them
//
// # Duties of a lab
//
//  1. Everything that changes while a run goes on can be reached from the nodes,
//     in structs: what only closures hold is not there when a visitor goes back.
//     A test over all labs goes back and forth.
//  2. World.Net.Finished and the checks that hold always are asked after every
//     event: they compare counters, they do not walk the nodes.
//  3. Floats appear in probes (metrics, curves) only, never in what decides.
//  4. What a visitor may read is a Text, in every language: labels, what checks
//     found, notes, a node's memory, and the errors of Build.
package lab
