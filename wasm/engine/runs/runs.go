package runs

import (
	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Of is r as a run of the lab l. It checks nothing: lab.Open does.
func Of(l *lab.Lab, r api.Run) lab.Run {
	out := lab.Run{Lab: l, Version: r.Version, Seed: r.Seed, Scripted: r.Scripted}
	for _, s := range r.Params {
		out.Settings = append(out.Settings, lab.Setting(s))
	}
	for _, a := range r.Script {
		out.Script = append(out.Script, lab.Action{At: sim.Time(a.At), Do: a.Do})
	}
	return out
}
