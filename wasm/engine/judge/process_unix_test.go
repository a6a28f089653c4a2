//go:build unix

package judge

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"
)

// A closed terminal or pipe stops the run as Ctrl-C does. If it killed the judge, the programs would run on.
func TestReaderGoes(t *testing.T) {
	if os.Getenv("BE_THE_JUDGE") != "" {
		os.Exit(Main([]string{"own/echo", "--", "sh", "-c", "while echo here >&2; do sleep 0.02; done"}, io.Discard, os.Stderr))
	}
	t.Parallel()
	for _, hangsUp := range []bool{false, !signal.Ignored(syscall.SIGHUP)} {
		command := exec.Command(os.Args[0], "-test.run=^TestReaderGoes$")
		command.Env = append(os.Environ(), "BE_THE_JUDGE=1")
		said, _ := command.StderrPipe() // Start tells of what fails
		if err := command.Start(); err != nil {
			t.Fatal(err)
		}
		if bufio.NewScanner(said).Scan(); hangsUp {
			_ = command.Process.Signal(syscall.SIGHUP)
		} else {
			said.Close()
		}
		if err := command.Wait(); command.ProcessState.ExitCode() != notRun {
			t.Errorf("hangs up: %t: %v, expected status %d", hangsUp, err, notRun)
		}
	}
}
