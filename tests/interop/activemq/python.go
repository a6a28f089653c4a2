package activemq

import (
	_ "embed"
	"os/exec"
	"testing"

	"grapevine/tests/interop/external"
)

//go:embed testdata/talk.py
var talk string

// RunPython lets Debian's python3-stomp do one of the things in testdata/talk.py at a broker,
// in a version of STOMP: "10", "11" or "12". It returns what that has printed.
func RunPython(t *testing.T, addr, version string, what ...string) string {
	t.Helper()
	external.NeedPython(t, "stomp")
	run := exec.Command(external.Python, append([]string{"-c", talk, addr, version}, what...)...)
	run.Stderr = t.Output()
	out, err := run.Output()
	if err != nil {
		t.Fatalf("python3-stomp, %v in version %s: %v", what, version, err)
	}
	return string(out)
}
