//go:build !unix

package judge

import (
	"context"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// untilStopped is a context that Ctrl-C ends.
func untilStopped() (context.Context, func()) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// apart does nothing: there are no groups of processes here.
func apart(*exec.Cmd) {}

func killGroup(p *os.Process) { _ = p.Kill() } // it fails for one that is over

// pauseGroup does nothing: the node's messages wait, and its program goes on.
func pauseGroup(*os.Process, bool) {}
