// Package ownrpc holds the labs about our own RPC, that of protocols/rpc: which
// function, how its arguments travel, by what transport.
//
// A lab is a file with its parameters and presets (call.go, callid.go,
// semantics.go, transport.go, registry.go, io.go). What runs in it is one of
// three worlds:
//
//	calls_*.go     the first four labs. The nodes: _caller, _callee; their common parameters: _params;
//	               programs that come by the bridge: _outside
//	registry_*.go  the nodes: _client, _server, and _node for the registry itself
//	io_*.go        the nodes: _client, _server. A server's parts: _conn, _work (its threads' tasks),
//	               _processor, _fifo. The parameters as read: _plan. What is counted: _tally,
//	               _histogram, and _book for each request
//
// Each world has _world (the network, and what is counted for both ends), _view (states, kinds
// of packets, words), _card, _inspect, _metrics, _checks and _why, and the last two _story (what
// became of a call). Shared are pipe.go (frames over a stream or datagrams), numbered.go (the
// latest calls, by number), calculator.go (the functions that are called) and signs.go (what the
// cards' cells mean).
package ownrpc
