package judge

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/own"
	"grapevine/wasm/sim"
)

// Limits of a judged run.
const (
	stepsAtOnce  = 4096                   // of the network, before programs get their turn
	longestRest  = 20 * time.Millisecond  // of the loop
	longestStep  = 100 * time.Millisecond // of the clock: where more has passed, the machine stood still
	reminder     = 5 * time.Second        // after so long somebody is told whom the run waits for
	patience     = 60 * time.Second       // for the answer to init: some programs are compiled first
	mostMessages = 10_000                 // that a program may write in a second
)

// run is a lab's network beside the machine's clock, and a process for each node.
type run struct {
	program  []string
	errs     io.Writer
	slow     int
	patience time.Duration // at normal speed
	outside  *own.Outside
	lab      *lab.Play
	nodes    map[int]*process // those that are up
	all      []*process       // that ever were
	heard    chan said
	lived    time.Duration // also while programs start, when the network's clock stands still
	waited   time.Duration // for the programs that are starting
	grace    time.Duration // the part of it that does not count, since the script lifted no fault
	acted    int           // how many of the script's actions have happened
	hold     *hold         // nil unless the script waits for a program to start
	written  []lab.Action  // the script before any such wait
	problem  error         // why the program could not be run
	broken   bool          // a program did what none may
	warned   bool          // of a request without an answer
}

func newRun(program []string, errs io.Writer) *run {
	return &run{program: program, errs: errs, slow: 1, patience: patience, nodes: map[int]*process{}, heard: make(chan said)}
}

// play plays to the end. The error says why there can be no verdict.
func (r *run) play(ctx context.Context) error {
	defer r.end()
	r.written, _ = r.lab.Script()
	var passed time.Duration
	begun := false // all programs are there: from then on the network's clock goes, and so do the script's times
	for last := time.Now(); ; {
		now := time.Now()
		step := min(now.Sub(last), longestStep)
		last = now
		r.lived += step / time.Duration(r.slow)
		if begun {
			passed += step
		}
		if err := r.awaitStart(step, begun); err != nil {
			return err
		}
		until := sim.Time(passed/time.Microsecond) / sim.Time(r.slow)
		halt := r.advance(until)
		begun = begun || r.outside.Starting() < 0
		r.follow()
		r.warnOfSilence()
		if r.problem != nil {
			return r.problem
		}
		if halt == sim.Finished || r.broken && halt == sim.Reached {
			return nil
		}
		rest := time.Duration(0)
		if halt == sim.Reached {
			rest = min(longestRest, time.Duration(min(r.lab.World.Net.Next()-until, sim.Second))*time.Microsecond*time.Duration(r.slow))
		}
		select {
		case <-ctx.Done():
			return errors.New("stopped before there was a verdict")
		case s := <-r.heard:
			r.take(s)
		case <-time.After(rest):
		}
	}
}

// awaitStart lets a step pass in the wait for programs that are starting. The error says why one never will.
func (r *run) awaitStart(step time.Duration, begun bool) error {
	net, late, patience := r.lab.World.Net, r.outside.Starting(), r.patience*time.Duration(r.slow)
	r.waited += step
	if r.hold != nil && !r.hold.lifting {
		r.grace = min(r.grace+step, patience/2)
	}
	switch timeUp := r.waited-r.grace > patience; {
	case late < 0:
		r.waited, r.grace = 0, 0
	case !begun && net.Paused(r.outside.Node(late)):
		return fmt.Errorf("the script pauses %s before it can answer init, and the clock waits for that: pause it at 1ms or later", r.outside.Name(late))
	case r.staysPaused(late):
		r.outside.GiveUp(late)
	case timeUp && r.crashesNext(late):
		r.do("crash " + net.Name(r.outside.Node(late)))
	case timeUp:
		return r.notStarted(late)
	case r.waited >= reminder && r.waited-step < reminder:
		fmt.Fprintf(r.errs, "judge: waiting for %s to answer %s\n", r.outside.Name(late), r.outside.Greeting(late))
	}
	r.tendHold(r.waited >= patience/2)
	return nil
}

// notStarted says what a node's program has not answered, and why that may be.
func (r *run) notStarted(node int) error {
	greeting, hint := r.outside.Greeting(node), "does the program end each line, and flush its standard output?"
	if r.lab.World.Net.Paused(r.outside.Node(node)) {
		hint = "the script has paused it while it started; pause it later"
	} else if greeting != "init" {
		hint = "Maelstrom waits for that, too, before clients begin"
	}
	return fmt.Errorf("%s did not answer %[2]s with %[2]s_ok: %s", r.outside.Name(node), greeting, hint)
}

// follow does to the processes what the script has done to their nodes, beside crashes,
// and tells of it.
func (r *run) follow() {
	net := r.lab.World.Net
	for script := net.Script(); r.acted < len(script) && script[r.acted].At <= net.Now(); r.acted++ {
		if text := script[r.acted].Text; !strings.HasPrefix(text, "send ") { // code from the page
			fmt.Fprintf(r.errs, "judge: at %v the script does \"%s\"\n", script[r.acted].At, text)
		}
	}
	for _, p := range r.nodes {
		if paused := net.Paused(r.outside.Node(p.node)); paused != p.paused {
			p.pause(paused)
			for _, line := range p.held {
				r.say(p, line)
			}
			p.held = nil
		}
	}
}

// warnOfSilence tells of the first request without an answer. If all others wait as long, the verdict is minutes away.
func (r *run) warnOfSilence() {
	if said := r.outside.Silence(); said != "" && !r.warned {
		r.warned = true
		fmt.Fprintf(r.errs, "judge: %s. The run goes on; each such request holds its client up\n", asProgramsSay(said))
	}
}

// take takes what a program has said, or that it has ended.
func (r *run) take(s said) {
	p := s.by
	switch {
	case r.nodes[p.node] != p || r.broken: // its node has crashed since, or another's fault is told
	case s.end != "" && r.outside.Greeting(p.node) != "":
		r.problem = fmt.Errorf("%s ended before it answered %s: %s", p.name, r.outside.Greeting(p.node), s.end)
	case s.end != "":
		r.blame(p, "ended by itself: "+s.end)
	case p.paused:
		p.held = append(p.held, s.line)
	default:
		r.say(p, s.line)
	}
}

func (r *run) say(p *process, line []byte) {
	if second := r.lived / time.Second; second != p.second {
		p.second, p.messages = second, 0
	}
	if p.messages++; p.messages > mostMessages {
		r.blame(p, fmt.Sprintf("wrote more than %d messages in a second", mostMessages))
		return
	}
	if err := r.outside.Say(p.node, line); err != nil {
		r.blame(p, fmt.Sprintf("%v: %s", err, shorten(line)))
	}
}

func (r *run) blame(p *process, what string) {
	if !r.broken {
		r.broken = true
		r.outside.Blame(p.node, what)
	}
}

const mostShown = 300 // bytes of a line

func shorten(line []byte) string {
	if len(line) > mostShown {
		return strings.ToValidUTF8(string(line[:mostShown]), "") + " ..."
	}
	return string(line)
}

// Begin starts a node's process. With Crash and Deliver it makes a run an own.Programs.
func (r *run) Begin(node int, init []byte) {
	if r.problem != nil {
		return
	}
	p, err := start(node, r.outside.Name(node), r.program, r.heard, r.errs)
	if err != nil {
		r.problem = err
		return
	}
	r.nodes[node], r.all = p, append(r.all, p)
	p.read(init)
}

// Crash ends a node's process.
func (r *run) Crash(node int) {
	if p := r.nodes[node]; p != nil {
		delete(r.nodes, node)
		p.kill()
	}
}

// Deliver hands a process a message.
func (r *run) Deliver(node int, line []byte) {
	if p := r.nodes[node]; p != nil && !p.read(line) && !p.deaf {
		p.deaf = true
		fmt.Fprintf(r.errs, "judge: %s does not read its standard input: %d messages wait there, and others are lost\n", p.name, len(p.input))
	}
}

// end ends all processes, and waits until they are gone.
func (r *run) end() {
	for _, p := range r.nodes {
		p.kill()
	}
	for _, p := range r.all {
		<-p.gone
	}
}

// used is the processor time of all processes, when they are gone.
func (r *run) used() (sum time.Duration) {
	for _, p := range r.all {
		sum += p.used
	}
	return sum
}
