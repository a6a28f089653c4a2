package headless

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// progress tells people how far a sweep is: on a terminal in one line that is
// written over, else in a line now and then. What else there is to say goes
// through its Write, so that the two do not mix.
type progress struct {
	mu      sync.Mutex
	out     io.Writer
	live    bool
	shown   bool // the line stands on the terminal
	done    uint64
	all     uint64
	trouble string // why nothing comes
	began   time.Time
	over    chan struct{}
}

// startProgress begins to tell of a sweep with so many seeds. If its lines go
// to the terminal, they are progress enough.
func startProgress(out io.Writer, all uint64, linesShow bool) *progress {
	p := &progress{out: out, all: all, live: isTerminal(out) && !linesShow, began: time.Now(), over: make(chan struct{})}
	go p.tell()
	return p
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

func (p *progress) tell() {
	pause := 10 * time.Second
	if p.live {
		pause = time.Second
	}
	for {
		select {
		case <-p.over:
			return
		case <-time.After(pause):
		}
		p.mu.Lock()
		p.show(time.Since(p.began))
		p.mu.Unlock()
		if !p.live {
			pause *= 2 // a long sweep is not to fill a log
		}
	}
}

// stop leaves the last word standing, if there was one on a terminal.
func (p *progress) stop() {
	close(p.over)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shown {
		p.show(time.Since(p.began))
		fmt.Fprintln(p.out)
	}
	p.out = io.Discard
}

// seed notes that one more run is played, if not written: it may have to wait
// for those before it.
func (p *progress) seed() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done++
	p.trouble = ""
}

// stuck notes why nothing comes.
func (p *progress) stuck(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trouble = err.Error()
}

const clearLine = "\r\x1b[K"

// show writes the line; who calls it holds mu.
func (p *progress) show(passed time.Duration) {
	text := fmt.Sprintf("run: %d of %d seeds", p.done, p.all)
	switch rate := float64(p.done) / passed.Seconds(); {
	case p.trouble != "":
		text += "; asking again: " + p.trouble
	case p.done > 0:
		text += fmt.Sprintf(", %.3g a second", rate)
		if p.done < p.all {
			text += fmt.Sprintf(", %v to go", time.Duration(float64(p.all-p.done)/rate*float64(time.Second)).Round(time.Second))
		}
	}
	if !p.live {
		fmt.Fprintln(p.out, text)
		return
	}
	// A line that wraps could not be written over.
	fmt.Fprintf(p.out, "%s%.79s", clearLine, text)
	p.shown = true
}

// Write says something else, in place of the line.
func (p *progress) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shown {
		p.shown = false
		fmt.Fprint(p.out, clearLine)
	}
	return p.out.Write(b)
}
