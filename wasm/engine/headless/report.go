package headless

import (
	"encoding/json"
	"fmt"
	"math"
	"strconv"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/export"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// report is the JSON of one run, which docs/commands.md promises to programs.
type report struct {
	head
	Digest  string  `json:"digest,omitempty"`
	TimeUS  int64   `json:"time_us"`
	Events  uint64  `json:"events"`
	Metrics metrics `json:"metrics"`
	Checks  []check `json:"checks"`
	// Script is what was done to the run, if not what the lab does by itself.
	Script []string `json:"script,omitzero"`
	// Undone are the actions of the script that did not happen, because the run
	// ended or was stopped before them.
	Undone []string `json:"undone,omitempty"`
	// CutOff says that the run's time was up before all was done.
	CutOff bool `json:"cut_off,omitempty"`
}

type check struct {
	Name   string `json:"name"`
	OK     bool   `json:"ok"`
	Detail string `json:"detail"`
}

// metrics keeps the lab's order, which a map would lose.
type metrics []api.Metric

// MarshalJSON writes an object; what could not be measured is null.
func (m metrics) MarshalJSON() ([]byte, error) {
	b := []byte{'{'}
	for i, x := range m {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendQuote(b, x.Name)
		b = append(b, ':')
		if math.IsNaN(x.Value) || math.IsInf(x.Value, 0) {
			b = append(b, "null"...)
			continue
		}
		number, err := json.Marshal(x.Value)
		if err != nil {
			return nil, err
		}
		b = append(b, number...)
	}
	return append(b, '}'), nil
}

// UnmarshalJSON reads nothing: who reads a line again wants its checks, or
// compares it whole.
func (m *metrics) UnmarshalJSON([]byte) error { return nil }

// head is how a line begins: which run it is of.
type head struct {
	Lab     string            `json:"lab"`
	Version int               `json:"version"`
	Params  map[string]string `json:"params"`
	Seed    uint64            `json:"seed"`
}

func headOf(p *lab.Play) head {
	h := head{Lab: p.Lab.ID, Version: p.Lab.Version, Params: map[string]string{}, Seed: p.Seed()}
	for _, s := range p.Values.Settings(true) {
		h.Params[s.Name] = s.Value
	}
	return h
}

func reportOf(p *lab.Play) report {
	rep := report{
		head: headOf(p), Digest: p.World.Net.Journal.Digest(), TimeUS: int64(p.Now()), Events: p.World.Net.Journal.Total(),
		Metrics: session.Metrics(p.World), Checks: []check{}, CutOff: p.CutOff(),
	}
	script, scripted := p.Script()
	if scripted {
		rep.Script = actionTexts(script)
	}
	// A lab's own script goes on after the instant that somebody wants to see.
	if scripted || p.Finished() {
		rep.Undone = actionTexts(p.ScriptAfter(p.Now()))
	}
	for _, c := range p.Checks() {
		detail := c.Detail.En
		if detail == "" {
			detail = c.Check.Claim.En
		}
		if c.State == lab.Undecided {
			detail = stoppedAt(p.Now())
		}
		rep.Checks = append(rep.Checks, check{c.Check.Name, c.State != lab.Failed, detail})
	}
	return rep
}

// actionTexts are actions as a script has them; never nil.
func actionTexts(actions []lab.Action) []string {
	texts := []string{}
	for _, a := range actions {
		texts = append(texts, fmt.Sprintf("%v %s", a.At, a.Do))
	}
	return texts
}

// Outside is the report of a run in which programs outside took part, as a line of JSON.
// Nobody can repeat such a run, so it has no digest. Its script may have waited for the programs:
// script and undone are the actions as they were written.
func Outside(p *lab.Play, script, undone []lab.Action) []byte {
	rep := reportOf(p)
	rep.Digest = ""
	if rep.Script != nil {
		rep.Script, rep.Undone = actionTexts(script), actionTexts(undone)
	}
	return rep.line()
}

// line is the report as JSON, with the line's end.
func (rep *report) line() []byte { return append(mustJSON(rep), '\n') }

// row is the report as a line of a table, after the names of its columns if it is the first.
func (rep *report) row(first bool) []byte {
	names, cells := []string{"seed", "digest", "time_us", "events"}, []string{strconv.FormatUint(rep.Seed, 10), rep.Digest, strconv.FormatInt(rep.TimeUS, 10), strconv.FormatUint(rep.Events, 10)}
	for _, m := range rep.Metrics {
		names, cells = append(names, m.Name), append(cells, export.Number(m.Value))
	}
	for _, c := range rep.Checks {
		cell := strconv.FormatBool(c.OK)
		if rep.isOpen(c) {
			cell = ""
		}
		names, cells = append(names, c.Name), append(cells, cell)
	}
	if !first {
		return export.Row(nil, cells...)
	}
	return export.Row(export.Row(nil, names...), cells...)
}

func mustJSON(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic("headless: a report that JSON cannot write: " + err.Error())
	}
	return b
}

// held reports whether no check failed.
func (rep *report) held() bool {
	for _, c := range rep.Checks {
		if !c.OK {
			return false
		}
	}
	return true
}

// stoppedAt is the detail of a check that is still open.
func stoppedAt(now sim.Time) string {
	return fmt.Sprintf("not decided: stopped at %v, before the run's end", now)
}

// isOpen reports whether a check was not decided where the run was stopped.
func (rep *report) isOpen(c check) bool { return c.Detail == stoppedAt(sim.Time(rep.TimeUS)) }
