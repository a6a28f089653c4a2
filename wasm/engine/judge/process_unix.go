//go:build unix

package judge

import (
	"context"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// untilStopped is a context that signals end. If they ended the judge, its programs would run on.
func untilStopped() (context.Context, func()) {
	// SIGPIPE stops nothing, since a crashed program's input raises it too. Ignore would pass on to the programs.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	stops := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as by nohup
		stops = append(stops, syscall.SIGHUP)
	}
	return signal.NotifyContext(context.Background(), stops...)
}

// apart gives a process a group of its own: its children end with it, and Ctrl-C in
// the terminal does not reach it before us.
func apart(command *exec.Cmd) { command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// An error of these says that nobody is left in the group.

func killGroup(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) }

func pauseGroup(p *os.Process, paused bool) {
	sent := syscall.SIGCONT
	if paused {
		sent = syscall.SIGSTOP
	}
	_ = syscall.Kill(-p.Pid, sent)
}
