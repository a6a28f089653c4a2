package dubbo

import (
	"grapevine/protocols/dubbo"
	"grapevine/wasm/sim"
)

// toOutside is never called: nobody can call from outside of a browser's tab.
func (p *plan) toOutside() speaker { return p.server() }

func (*world) tellEnd(*sim.Host, error) {}

// unfit finds nothing: the lab's own consumers call what there is.
func unfit(_, _ *dubbo.Invocation) (dubbo.Status, string) { return dubbo.OK, "" }
