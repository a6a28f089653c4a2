package external

import (
	"os/exec"
	"testing"
)

// Python is Debian's own: another on the PATH does not see Debian's packages.
const Python = "/usr/bin/python3"

// Need skips a test where a program is missing, and names the package that has it.
func Need(t testing.TB, program, debianPackage string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("no %s here (on Debian: apt-get install %s)", program, debianPackage)
	}
}

// NeedPython skips a test where Python lacks a module.
func NeedPython(t testing.TB, module string) {
	t.Helper()
	if err := exec.Command(Python, "-c", "import "+module).Run(); err != nil {
		t.Skipf("no python3-%s here (on Debian: apt-get install python3-%[1]s)", module)
	}
}
