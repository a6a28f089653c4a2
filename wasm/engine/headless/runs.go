package headless

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"

	"grapevine/wasm/engine/session"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

// Limits bound what is played for somebody else.
type Limits struct {
	Seeds  uint64   // in one range
	Events uint64   // in one run
	Nodes  int      // in one run
	Time   sim.Time // virtual, of one run
	// Bytes is how much memory the program may take; 0: as much as there is. It is
	// for a program that plays one link and ends.
	Bytes uint64
}

// Beyond is the error about what a limit does not allow.
type Beyond string

func (b Beyond) Error() string { return string(b) }

// Runs are those of a link, one for each seed of a range, as
// `./build.sh run -link LINK -seeds A..B -json` prints them.
type Runs struct {
	request request
	limits  Limits
	lab     *lab.Lab
	first   *lab.Play // built already: what is wrong with it is wrong with all
}

// ReadRuns takes the link, and what stands behind -seeds and -until, "" for
// nothing. It plays nothing yet.
func ReadRuns(link, seeds, until string, limits Limits) (*Runs, error) {
	args := []string{"-link", link}
	if seeds != "" {
		args = append(args, "-seeds", seeds)
	}
	if until != "" {
		args = append(args, "-until", until)
	}
	asked, err := parse(args)
	if err != nil {
		return nil, err
	}
	r := &Runs{request: asked, limits: limits, lab: labs.Find(asked.Run.Lab)}
	if r.lab == nil {
		return nil, missing(asked.Run.Lab)
	}
	if count := asked.last - asked.first + 1; count > limits.Seeds {
		return nil, Beyond(fmt.Sprintf("these are %d seeds, expected at most %d: ask for the others after them", count, limits.Seeds))
	}
	if err := r.room(r.population()); err != nil {
		return nil, err
	}
	r.request.Run.Seed = asked.first
	if r.first, err = r.request.Open(r.lab); err != nil {
		return nil, err
	}
	return r, r.room(r.first.World.Net.Nodes())
}

// missing is why there is no such lab. A program for Cloudflare has none of own/...: with
// what runs students' code it would be larger than a Worker may be.
func missing(id string) error {
	const own = "own/"
	if strings.HasPrefix(id, own) && !slices.ContainsFunc(labs.All, func(l *lab.Lab) bool { return strings.HasPrefix(l.ID, own) }) {
		return Beyond("the labs own/... do not fit into a Cloudflare Worker: an edge on a server of your own plays them, and so does ./build.sh run")
	}
	return fmt.Errorf("there is no lab %q", id)
}

func (r *Runs) room(nodes int) error {
	if nodes > r.limits.Nodes {
		return Beyond(fmt.Sprintf("this run has %d nodes, expected at most %d: play it on your own machine", nodes, r.limits.Nodes))
	}
	return nil
}

// population is how many nodes the link asks for, where one parameter says so:
// to build a million of them only to count them takes too long. In other labs
// parameters make few nodes.
func (r *Runs) population() int {
	if !strings.HasPrefix(r.lab.ID, "gossip/") {
		return 0
	}
	v := r.lab.Defaults()
	for _, s := range r.request.Run.Params {
		if s.Name == "n" && v.Set(s.Name, s.Value) != nil {
			return 0 // Open tells what is wrong with it
		}
	}
	return v.Int("n")
}

// Write plays the runs and writes the line of each, with one call, when it is
// over. In the place of one that is beyond a limit stands {"error", "seed"}. It
// ends early with its context, and when nobody takes the lines.
func (r *Runs) Write(ctx context.Context, out io.Writer) error {
	for seed := r.request.first; ; seed++ {
		if err := r.write(ctx, out, seed); err != nil || seed == r.request.last {
			return err
		}
	}
}

func (r *Runs) write(ctx context.Context, out io.Writer, seed uint64) error {
	p := r.first
	r.first = nil
	if p == nil {
		r.request.Run.Seed = seed
		var err error
		if p, err = r.request.Open(r.lab); err != nil {
			return writeProblem(out, seed, err)
		}
	}
	const steps = 10_000 // between two looks at the limits
	for halt := sim.Budget; halt == sim.Budget; {
		if err := ctx.Err(); err != nil {
			return err
		}
		halt = p.Advance(min(r.request.until, r.limits.Time), steps)
		if p.World.Net.Journal.Total() > r.limits.Events {
			return writeProblem(out, seed, fmt.Errorf("this run has more than %d events: play it on your own machine", r.limits.Events))
		}
		if r.limits.Bytes > 0 && uint64(session.UsedBytes()) > r.limits.Bytes {
			if debug.FreeOSMemory(); uint64(session.UsedBytes()) > r.limits.Bytes { // what earlier runs took is free now
				return writeProblem(out, seed, fmt.Errorf("this run takes more than %d MB of memory: play it on your own machine", r.limits.Bytes>>20))
			}
		}
	}
	if !p.Finished() && p.Now() >= r.limits.Time && r.request.until > r.limits.Time {
		return writeProblem(out, seed, fmt.Errorf("this run goes on for more than %v of virtual time: play it on your own machine", r.limits.Time))
	}
	rep := reportOf(p)
	_, err := out.Write(rep.line())
	return err
}

func writeProblem(out io.Writer, seed uint64, problem error) error {
	line, err := json.Marshal(struct {
		Error string `json:"error"`
		Seed  uint64 `json:"seed"`
	}{problem.Error(), seed})
	if err == nil {
		_, err = fmt.Fprintf(out, "%s\n", line)
	}
	return err
}
