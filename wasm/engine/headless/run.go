package headless

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"os"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/engine/export"
	"grapevine/wasm/engine/pcap"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

// Exit statuses.
const (
	allHeld    = 0
	someFailed = 1
	wrongUsage = 2
)

// Main carries out `run` with these arguments and returns the exit status.
func Main(args []string, out, problems io.Writer) int {
	buffered := bufio.NewWriter(out)
	return written(carryOut(args, buffered, problems), buffered.Flush, problems)
}

// written is the exit status when the output has been closed, too.
func written(status int, closing func() error, problems io.Writer) int {
	if err := closing(); err != nil && status != wrongUsage {
		fmt.Fprintf(problems, "run: the output is not complete: %v\n", err)
		return wrongUsage
	}
	return status
}

func carryOut(args []string, out *bufio.Writer, problems io.Writer) int {
	r, err := parse(args)
	if err != nil {
		fmt.Fprintf(problems, "run: %v\n", err)
		return wrongUsage
	}
	if r.List {
		list(out)
		return allHeld
	}
	l, err := r.Find(labs.All)
	if r.Help {
		cmdline.PrintUsage(out, usage)
		if l != nil {
			describe(out, l)
		}
		return allHeld
	}
	if l == nil {
		fmt.Fprintf(problems, "run: %v\n", err)
		return wrongUsage
	}
	r.WarnOfLink(problems, "run", l)
	if r.at != "" || r.out != "" {
		return sweepSeeds(l, &r, out, problems)
	}
	status := allHeld
	for seed := r.first; ; seed++ {
		r.Run.Seed = seed
		p, err := play(l, &r)
		if err != nil {
			fmt.Fprintf(problems, "run: %v\n", err)
			return wrongUsage
		}
		if seed == r.first {
			cmdline.WarnOfScript(problems, "run", p)
		}
		if !printRun(out, problems, p, &r) {
			status = someFailed
		}
		// Whoever reads on need not wait for the last seed.
		if out.Flush() != nil || seed == r.last {
			return status
		}
	}
}

// play plays one run to where it was asked to stop.
func play(l *lab.Lab, r *request) (*lab.Play, error) {
	p, err := r.Open(l)
	if err != nil {
		return nil, err
	}
	if r.shiviz != "" {
		p.World.Net.Journal.Keep(sim.All)
	}
	if r.pcap == "" {
		advance(p, r.until)
		return p, r.saveJournal(p)
	}
	file, err := os.Create(r.pcap)
	if err != nil {
		return nil, fmt.Errorf("-pcap: %w", err)
	}
	capture := pcap.Record(p.World.Net, file)
	advance(p, r.until)
	if err := errors.Join(capture.Flush(), file.Close()); err != nil {
		return nil, fmt.Errorf("-pcap: %w", err)
	}
	return p, r.saveJournal(p)
}

// maxShiVizBytes leaves room for the whole journal of some dozen nodes.
const maxShiVizBytes = 200e6

func (r *request) saveJournal(p *lab.Play) error {
	if r.shiviz == "" {
		return nil
	}
	file, _ := export.ShiViz(p, maxShiVizBytes)
	if err := os.WriteFile(r.shiviz, file, 0o644); err != nil {
		return fmt.Errorf("-shiviz: %w", err)
	}
	return nil
}

func advance(p *lab.Play, until sim.Time) {
	for p.Advance(until, math.MaxInt) == sim.Budget {
	}
}

// printRun prints a run and reports whether no check failed.
func printRun(out, problems io.Writer, p *lab.Play, r *request) bool {
	rep := reportOf(p)
	switch {
	case r.digest:
		fmt.Fprintln(out, rep.Digest)
	case r.json:
		out.Write(rep.line())
	case r.csv:
		out.Write(rep.row(r.Run.Seed == r.first))
	default:
		writeText(out, p, &rep)
	}
	r.complain(problems, &rep, session.Run(p), p.Finished())
	return rep.held()
}
