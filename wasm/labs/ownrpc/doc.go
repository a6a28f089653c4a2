// Package ownrpc holds the labs about our own RPC, that of protocols/rpc: which
// function, how its arguments travel, by what transport.
//
// A lab is a file with its parameters and presets (call.go, callid.go,
// semantics.go, transport.go, registry.go, io.go). What runs in it is one of
// three worlds:
//
//	calls*.go, caller.go, callee.go  programs that call by our own RPC: the first four labs
//	registry_*.go                    clients, the registry, and servers
//	io_*.go                          servers on virtual threads, and their processor
//
// Each has its nodes, ..._world.go or calls.go (the network, and what is counted
// for both ends), ..._view.go (states, kinds of packets, words), ..._card.go,
// ..._metrics.go, ..._why.go, and for the last two ..._story.go (what became of a call).
// Shared are pipe.go (frames over a stream or datagrams), numbered.go (what has a
// number), calculator.go (the functions that are called), signs.go (what the cards'
// cells mean) and calls_params.go.
package ownrpc
