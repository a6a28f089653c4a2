package ownrpc

import "grapevine/wasm/sim"

// outside is empty: no program can call from outside of a browser's tab.
type outside struct{}

func (*outside) answered(*pipe) {}

func (*callee) openOutside(*sim.Stream)                   {}
func (*callee) attendOutside(*sim.Host, *sim.Stream) bool { return false }
func (*callee) settleOutside(*sim.Host)                   {}
