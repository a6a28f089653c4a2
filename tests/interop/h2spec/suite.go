package h2spec

import (
	"bytes"
	"net"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	"grapevine/tests/interop/external"
)

// EarlyResets are the cases that a gRPC server leaves out: its clients reset streams that
// they never opened, and the others on the connection are to go on.
var EarlyResets = []string{"2: idle: Sends a RST_STREAM frame", "2: Sends a RST_STREAM frame on a idle stream"}

// RunSuite runs h2spec against a server that answers a GET of path with 200 and
// a body, and fails unless every case passes but those left out. Each of them runs,
// none is skipped.
func RunSuite(t testing.TB, addr, path string, left ...string) {
	t.Helper()
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		t.Fatal(err)
	}
	out, _ := exec.Command(external.Tool(t, "h2spec"), "-h", host, "-p", port, "-P", path, "-o", "10").CombinedOutput() // it fails if a case does
	_, list, _ := bytes.Cut(out, []byte("Failures:"))
	var failed []string
	for _, line := range regexp.MustCompile(`× (.+)`).FindAllSubmatch(list, -1) {
		failed = append(failed, string(line[1]))
	}
	sum := regexp.MustCompile(`(\d+) tests, \d+ passed, 0 skipped, \d+ failed`).FindSubmatch(out)
	if sum == nil || string(sum[1]) != "145" || !slices.Equal(failed, left) {
		t.Fatalf("h2spec: expected 145 cases to pass, but for %q\n%s", left, out)
	}
	t.Logf("h2spec: %s", sum[0])
}
