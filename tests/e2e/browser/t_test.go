package browser

import (
	"os"
	"os/exec"
	"testing"
)

// A part that fails ends the process, so the test runs itself as one.
func TestFailedPartCleansUpTheWhole(t *testing.T) {
	if os.Getenv("GRAPEVINE_FAILING_PART") != "" {
		whole := &Program{Name: "bench"}
		whole.Cleanup(func() { os.Stderr.WriteString("server ended\n") })
		whole.Part("frames ?loss=0%25&cut=0s").Fatalf("no %s", "canvas")
	}
	run := exec.Command(os.Args[0], "-test.run", t.Name())
	run.Env = append(os.Environ(), "GRAPEVINE_FAILING_PART=yes")
	out, err := run.CombinedOutput()
	if want := "frames ?loss=0%25&cut=0s: no canvas\nserver ended\n"; err == nil || string(out) != want {
		t.Errorf("got %q, %v; expected %q and status 1", out, err, want)
	}
}
