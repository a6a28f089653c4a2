package servers

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
)

// report is what became of the stages. Its fields are what -json prints.
type report struct {
	System  string   `json:"system"`
	Address string   `json:"address,omitempty"`
	Passed  bool     `json:"passed"`
	Stages  []result `json:"stages"`

	title string
	out   io.Writer // where it tells of each stage at once; nil: nowhere
}

type result struct {
	Name   string `json:"name"`
	Asks   string `json:"asks"`
	Result string `json:"result,omitempty"` // passed, failed, or lacking: the server does not offer it
	Why    string `json:"why,omitempty"`
	Sent   string `json:"sent,omitempty"` // in hex
	Came   string `json:"came,omitempty"`
	Fields []row  `json:"fields,omitempty"`
}

func (r *report) say(format string, args ...any) {
	if r.out != nil {
		fmt.Fprintf(r.out, format, args...)
	}
}

// judge tries one stage after the other until one fails: later ones build on it.
func (r *report) judge(at *server, stages []stage) {
	r.Passed = true
	r.say("Your %s server at %s\n\n", r.title, at.address)
	lacks := 0
	for i, s := range stages {
		err := s.try()
		at.hangUp()
		this := result{Name: s.name, Asks: s.asks, Result: "passed"}
		var wrong *fault
		var lack lacking
		switch {
		case errors.As(err, &lack):
			this.Result, this.Why = "lacking", err.Error()
			lacks++
			r.say("  -  %-14s %s\n     %s.\n", s.name, s.asks, err)
		case err != nil:
			if !errors.As(err, &wrong) {
				wrong = &fault{text: err.Error()}
			}
			this.Result, this.Why, this.Fields = "failed", wrong.text, wrong.rows
			this.Sent, this.Came = hex.EncodeToString(wrong.sent), hex.EncodeToString(wrong.came)
			r.Passed = false
			var text strings.Builder
			wrong.print(&text)
			r.say("FAIL %-14s %s\n%s", s.name, s.asks, text.String())
		default:
			r.say(" ok  %-14s %s\n", s.name, s.asks)
		}
		r.Stages = append(r.Stages, this)
		if !r.Passed {
			command := at.command()
			if len(stages) == 1 {
				r.say("\nMend it, then go on with all stages: %s\n", command)
			} else {
				r.say("\n%d of %d stages passed. Mend this one, and try it alone: %s -stage %s\n", i-lacks, len(stages), command, s.name)
			}
			return
		}
	}
	r.say("\n%d of %d stages passed.", len(stages)-lacks, len(stages))
	if lacks > 0 {
		for _, s := range r.Stages {
			if s.Result == "lacking" {
				r.say(" All that your server offers is right; what to build next: %s.", s.Name)
				break
			}
		}
	}
	r.say("\n")
}

func (r *report) json(out io.Writer) {
	e := json.NewEncoder(out)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	e.Encode(r)
}

// list prints the stages without trying them.
func (r *report) list(out io.Writer, stages []stage, about string, asJSON bool) {
	if asJSON {
		type listed struct {
			Name string `json:"name"`
			Asks string `json:"asks"`
		}
		all := struct {
			System string   `json:"system"`
			Stages []listed `json:"stages"`
		}{System: r.System}
		for _, s := range stages {
			all.Stages = append(all.Stages, listed{s.name, s.asks})
		}
		json.NewEncoder(out).Encode(all)
		return
	}
	fmt.Fprintf(out, "What your %s server has to be able to do, in the order in which to build it:\n\n", r.title)
	for i, s := range stages {
		fmt.Fprintf(out, "%3d  %-14s %s\n", i+1, s.name, s.asks)
	}
	if about != "" {
		fmt.Fprintf(out, "\n%s\n", about)
	}
}
