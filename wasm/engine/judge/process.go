package judge

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"grapevine/wasm/labs/own"
)

// process is one life of a node's program.
type process struct {
	node   int
	name   string // as Maelstrom calls the node
	input  chan []byte
	unread atomic.Int64  // bytes in input
	killed chan struct{} // closed when nobody listens any more
	gone   chan struct{} // closed when it has ended, and all is read
	used   time.Duration // of processor time, when it is gone

	mu      sync.Mutex // guards what follows: an ID may be another's once the process is gone
	process *os.Process
	over    bool

	// What follows belongs to the run.
	paused   bool
	held     [][]byte      // what a paused one had written before it stopped
	deaf     bool          // it does not read
	second   time.Duration // in which it has written
	messages int           // so many
}

// said is a line that a process has written, or how it has ended.
type said struct {
	by   *process
	line []byte
	end  string
}

const (
	mostWaiting = 10_000      // messages that a program has not read
	mostUnread  = 256 << 20   // bytes in them
	lastWords   = time.Second // for which a process's children may keep its output open after its end
)

// start starts a node's program. What it says comes by heard, and what it writes on
// standard error goes to errs.
func start(node int, name string, program []string, heard chan<- said, errs io.Writer) (*process, error) {
	p := &process{node: node, name: name, input: make(chan []byte, mostWaiting), killed: make(chan struct{}), gone: make(chan struct{})}
	tell := func(s said) {
		select {
		case heard <- s:
		case <-p.killed:
		}
	}
	output := &lines{take: func(line []byte) {
		if len(bytes.TrimSpace(line)) > 0 {
			tell(said{by: p, line: line})
		}
	}}
	complaints := &lines{take: func(line []byte) { fmt.Fprintf(errs, "%s: %s\n", name, line) }}
	command := exec.Command(program[0], program[1:]...)
	command.Stdout, command.Stderr, command.WaitDelay = output, complaints, lastWords
	apart(command)
	input, err := command.StdinPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		hint := ""
		if _, here := os.Stat(program[0]); here == nil && filepath.Base(program[0]) == program[0] {
			hint = "; a file of this folder is named with ./ before it"
		}
		return nil, fmt.Errorf("%s cannot be started: %w%s", name, err, hint)
	}
	p.process = command.Process
	go p.feed(input)
	go func() {
		_ = command.Wait() // ProcessState says it better
		p.used = command.ProcessState.UserTime() + command.ProcessState.SystemTime()
		p.sweep()
		output.end()
		complaints.end()
		tell(said{by: p, end: command.ProcessState.String()})
		close(p.gone)
	}()
	return p, nil
}

// kill ends the process at once, as a crash does, and nobody hears of it any more.
func (p *process) kill() {
	close(p.killed)
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.over {
		killGroup(p.process)
	}
}

// sweep kills the children of a process that has ended.
func (p *process) sweep() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.over = true
	killGroup(p.process)
}

// pause stops the process, or lets it go on.
func (p *process) pause(paused bool) {
	p.paused = paused
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.over {
		pauseGroup(p.process, paused)
	}
}

// read has the process read a line. It reports false if too many wait already.
func (p *process) read(line []byte) bool {
	if p.unread.Load() > mostUnread {
		return false
	}
	line = append(line, '\n')
	select {
	case p.input <- line:
		p.unread.Add(int64(len(line)))
		return true
	default:
		return false
	}
}

// feed writes what the process reads.
func (p *process) feed(input io.Writer) {
	for {
		select {
		case line := <-p.input:
			p.unread.Add(-int64(len(line)))
			_, _ = input.Write(line) // who does not read any more hears nothing
		case <-p.gone:
			return
		}
	}
}

// lines takes bytes apart into lines.
type lines struct {
	take func(line []byte)
	rest []byte
}

// longestLine is where a line is cut: one byte beyond the limit, so that it is still refused.
const longestLine = own.LongestLine + 1

func (l *lines) Write(b []byte) (int, error) {
	l.rest = append(l.rest, b...)
	rest := l.rest
	for {
		line, after, ended := bytes.Cut(rest, []byte("\n"))
		if !ended && len(rest) < longestLine {
			break
		}
		if !ended {
			line, after = rest[:longestLine], rest[longestLine:]
		}
		l.take(bytes.Clone(bytes.TrimSuffix(line, []byte("\r"))))
		rest = after
	}
	l.rest = append(l.rest[:0], rest...)
	return len(b), nil
}

// end takes what has no line's end behind it.
func (l *lines) end() {
	if len(l.rest) > 0 {
		l.take(l.rest)
	}
}

// shared is a writer for several at a time.
type shared struct {
	mu     sync.Mutex
	to     io.Writer
	unread func() // called when the reader has gone, as head does; may be nil
}

func (s *shared) Write(b []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n, err := s.to.Write(b)
	if errors.Is(err, syscall.EPIPE) && s.unread != nil {
		s.unread()
	}
	return n, err
}
