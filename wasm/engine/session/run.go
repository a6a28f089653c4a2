package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/lab"
)

// A run has one form in messages and links, and another in package lab.

func settings(in []lab.Setting) []api.Setting {
	var out []api.Setting
	for _, s := range in {
		out = append(out, api.Setting(s))
	}
	return out
}

func actions(in []lab.Action) []api.Action {
	var out []api.Action
	for _, s := range in {
		out = append(out, api.Action{At: int64(s.At), Do: s.Do})
	}
	return out
}

// apiRun is the reverse of runs.Of.
func apiRun(r lab.Run) api.Run {
	return api.Run{Lab: r.Lab.ID, Version: r.Lab.Version, Params: settings(r.Settings), Seed: r.Seed, Scripted: r.Scripted, Script: actions(r.Script)}
}

// Run is the present run in its canonical form: what differs from the
// defaults, and everything done so far.
func Run(p *lab.Play) api.Run {
	script, scripted := p.Script()
	r := api.Run{Lab: p.Lab.ID, Version: p.Lab.Version, Params: settings(p.Values.Settings(false)), Seed: p.Seed(), Scripted: scripted}
	if scripted {
		r.Script = actions(script)
	}
	return r
}

// run is the visitor's run, to be played once more.
func (s *Session) run() lab.Run { return runs.Of(s.play.Lab, Run(s.play)) }
