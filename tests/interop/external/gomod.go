package external

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// tools has the paths that Tool has found: finding one takes a second.
var tools sync.Map

// Tool returns the path of a program that go.mod names.
func Tool(t testing.TB, name string) string {
	t.Helper()
	path, ok := tools.Load(name)
	if !ok {
		path = runGo(t, "tool", "-n", name)
		tools.Store(name, path)
	}
	return path.(string)
}

// ModuleDir returns the folder of a module that the test imports.
func ModuleDir(t testing.TB, module string) string {
	t.Helper()
	return runGo(t, "list", "-m", "-f", "{{.Dir}}", module)
}

// BuildTests compiles a package's own tests into the project's build folder, and returns
// the program's path. args are those of go test: flags, then the package.
func BuildTests(t testing.TB, name string, args ...string) string {
	t.Helper()
	program, err := filepath.Abs("../../../build/interop-" + name + ".test")
	if err != nil {
		t.Fatal(err)
	}
	runGo(t, slices.Concat([]string{"test", "-c", "-o", program}, args)...)
	return program
}

// ReportTests takes what such a program has printed with -test.v, and how it has ended.
// Each of its tests that failed fails t.
func ReportTests(t testing.TB, whose string, out []byte, err error) {
	t.Helper()
	passed, failed, skipped := 0, 0, 0
	for line := range strings.Lines(string(out)) {
		switch {
		case strings.HasPrefix(line, "--- PASS"):
			passed++
		case strings.HasPrefix(line, "--- SKIP"):
			skipped++
			t.Log(strings.TrimSpace(line))
		case strings.HasPrefix(line, "--- FAIL"):
			failed++
			t.Error(strings.TrimSpace(line))
		}
	}
	t.Logf("%s's own tests: %d passed, %d skipped, %d failed", whose, passed, skipped, failed)
	if err != nil {
		t.Errorf("%v\n%s", err, out[max(0, len(out)-4000):])
	}
}

// runGo runs the go command, which must succeed, and returns what it prints.
func runGo(t testing.TB, args ...string) string {
	t.Helper()
	run := exec.Command("go", args...)
	run.Stderr = t.Output()
	out, err := run.Output()
	if err != nil {
		t.Fatalf("%v: %v", run, err)
	}
	return strings.TrimSpace(string(out))
}
