//go:build unix

package judge

import (
	"os"
	"os/exec"
	"syscall"
)

// apart gives a process a group of its own: its children end with it, and Ctrl-C in
// the terminal does not reach it before us.
func apart(command *exec.Cmd) { command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// An error of these says that nobody is left in the group.

func killGroup(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) }

func pauseGroup(p *os.Process, paused bool) {
	signal := syscall.SIGCONT
	if paused {
		signal = syscall.SIGSTOP
	}
	_ = syscall.Kill(-p.Pid, signal)
}
