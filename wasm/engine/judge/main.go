package judge

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"time"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/engine/headless"
	"grapevine/wasm/engine/judge/servers"
	"grapevine/wasm/labs"
	"grapevine/wasm/labs/own"
	"grapevine/wasm/sim"
)

const usage = `Usage: ./build.sh judge LAB [name=value ...] [flags] -- PROGRAM [ARGUMENT ...]
       ./build.sh judge SYSTEM ADDRESS   a server of yours: kafka, amqp, stomp or grpc;
                                         ./build.sh judge kafka -help tells more
       ./build.sh judge -list
       ./build.sh run LAB -help          the lab's parameters

Runs a program of yours, in any language, once for each node of a lab, and says
whether it does what the task asks. Programs for Maelstrom run as they are: each
line of standard input is a message, in JSON, the first one is init, and each line
of standard output is one to send. Standard error is shown, with the node's name.

  ./build.sh judge own/broadcast nodes=5 -- python3 broadcast.py
  ./build.sh judge own/broadcast -script '1s cut n/0-1 n/2-4; 3s heal' -- ./broadcast

  -seed N           the luck of clients and network (default 1). The program has a
                    clock and luck of its own: no run is quite like another
  -seeds A..B       one run after the other, with each seed from A to B, until one fails
  -script FILE      actions, one a line: "1.5s crash n/3"; # begins a comment. The
                    actions themselves will do, too, with ';' between them
  -link URL         the run that a link from the page names; its code is left out
  -availability A   as Maelstrom's option: the share of requests that have to succeed,
                    from 0 to 1, or total. Without it each needs an answer or an error
  -slow N           the network's clock goes N times slower than yours: for a machine
                    that has much else to do
  -json             the verdict as one line of JSON
  -list             the tasks

Exit status: 0 when every check held, 1 when one failed, 2 when the program could
not be run, and on wrong usage.
`

// Exit statuses.
const (
	passed = 0
	failed = 1
	notRun = 2
)

// mostSlow is the highest value of -slow.
const mostSlow = 100

// system is a word such as kafka: labs have a slash in their names.
var system = regexp.MustCompile(`^[a-z0-9]+$`)

// Main carries out `judge` with these arguments and returns the exit status.
func Main(args []string, out, problems io.Writer) int {
	if len(args) > 0 && system.MatchString(args[0]) && args[0] != "help" && args[0] != "list" && !slices.Contains(args, "--") {
		address := append(args[1:len(args):len(args)], "")[0]
		return servers.Main(args[0], address, args[min(2, len(args)):], out, problems)
	}
	status, err := judge(args, out, &shared{to: problems})
	if err != nil {
		fmt.Fprintf(problems, "judge: %v\n", err)
	}
	return status
}

func judge(args []string, out io.Writer, problems *shared) (status int, err error) {
	var program []string
	if i := slices.Index(args, "--"); i >= 0 {
		args, program = args[:i], args[i+1:]
	}
	var request cmdline.Request
	asJSON, slow := false, 1
	last := uint64(0)
	var availability *sim.PPM
	err = request.Parse(args,
		cmdline.Flag{Name: "json", Alone: func() { asJSON = true }},
		cmdline.Flag{Name: "seeds", Value: func(v string) (err error) { _, last, err = request.SetSeeds(v); return err }},
		cmdline.Flag{Name: "availability", Value: func(v string) (err error) { availability, err = shareOf(v); return err }},
		cmdline.Flag{Name: "slow", Value: func(v string) (err error) {
			if slow, err = strconv.Atoi(v); err != nil || slow < 1 || slow > mostSlow {
				return fmt.Errorf("-slow %s: expected a whole number from 1 to %d", v, mostSlow)
			}
			return nil
		}})
	switch {
	case len(args) == 0:
		return notRun, errors.New("no task named: expected for example own/echo -- ./my-program; -list shows the tasks, and -help tells more")
	case err != nil:
		return notRun, err
	case request.Help:
		cmdline.PrintUsage(out, usage)
		return passed, nil
	case request.List:
		for _, l := range own.Labs {
			fmt.Fprintf(out, "%-18s %s\n", l.ID, l.Claim.En)
		}
		return passed, nil
	}
	ctx, stop := untilStopped()
	defer stop()
	problems.unread = stop
	for first := request.Run.Seed; ; request.Run.Seed++ {
		r, err := open(&request, availability, program, problems)
		if err != nil {
			return notRun, err
		}
		if request.Run.Seed == first {
			request.WarnOfLink(problems, "judge", r.lab.Lab)
			cmdline.WarnOfScript(problems, "judge", r.lab)
		}
		r.slow = slow
		status, err = once(ctx, r, program, asJSON, out)
		if status != passed || request.Run.Seed >= last {
			return status, err
		}
	}
}

// shareOf reads the value of -availability.
func shareOf(v string) (*sim.PPM, error) {
	if v == "total" {
		return new(sim.Certain), nil
	}
	if share, err := sim.ParsePPM(v); err == nil && share <= sim.Certain {
		return &share, nil
	}
	return nil, fmt.Errorf("-availability %s: expected total, or a share from 0 to 1 such as 0.99", v)
}

// once judges one run.
func once(ctx context.Context, r *run, program []string, asJSON bool, out io.Writer) (status int, err error) {
	began := time.Now()
	if err := r.play(ctx); err != nil {
		return notRun, err
	}
	if r.broken || len(broken(r.lab)) > 0 {
		status = failed
		warnOfLoad(r.errs, r.used(), time.Since(began), runtime.NumCPU())
	}
	if asJSON {
		_, err = out.Write(headless.Outside(r.lab, r.written, r.undone()))
	} else {
		err = verdict(out, r.lab, program)
	}
	if err != nil {
		return notRun, err
	}
	return status, nil
}

// open builds the run that a command line asks for.
func open(request *cmdline.Request, availability *sim.PPM, program []string, problems io.Writer) (*run, error) {
	which, err := request.Find(labs.All)
	if err != nil {
		return nil, err
	}
	r := newRun(program, problems)
	r.outside = own.NewOutside(which, r)
	switch {
	case r.outside == nil:
		return nil, fmt.Errorf("%s has no nodes that are yours to write; %s judge -list shows the tasks", which.ID, cmdline.Program)
	case len(program) == 0:
		return nil, fmt.Errorf("no program named: expected it behind --, for example %s judge %s -- python3 my-program.py", cmdline.Program, which.ID)
	}
	for _, s := range request.Settings {
		if s.Name == "program" {
			return nil, fmt.Errorf("program=%s names code of the page's; here the nodes run %s", s.Value, program[0])
		}
	}
	r.outside.Availability = availability
	r.lab, err = request.Open(r.outside.Lab)
	return r, err
}
