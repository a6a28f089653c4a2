package rabbitmq

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	_ "github.com/rabbitmq/amqp091-go" // go.mod says which version

	"grapevine/tests/interop/external"
)

// RunAMQP091 lets amqp091-go's own integration tests loose on a broker: those of
// the very version that go.mod names, and of them those that need a broker alone,
// where the others want rabbitmqctl or the management plugin. It skips those in left, too.
func RunAMQP091(t *testing.T, addr string, left ...string) {
	t.Helper()
	const module = "github.com/rabbitmq/amqp091-go"
	program, source := external.BuildTests(t, "amqp091", "-tags=integration", module), external.ModuleDir(t, module)
	var names []string
	for _, file := range []string{"integration_test.go", "connection_test.go"} {
		text, err := os.ReadFile(filepath.Join(source, file))
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range regexp.MustCompile(`(?m)^func (Test\w+)\(t `).FindAllSubmatch(text, -1) {
			names = append(names, string(found[1]))
		}
	}
	left = append(left, "TestConnection_Close_WhenMemoryAlarmIsActive")
	const limit = 5 * time.Minute
	run := exec.Command(program, "-test.v", "-test.timeout="+limit.String(), "-test.run=^("+strings.Join(names, "|")+")$", "-test.skip=^("+strings.Join(left, "|")+")$")
	run.Dir = t.TempDir()
	run.Env = append(os.Environ(), "AMQP_URL=amqp://guest:guest@"+addr+"/")
	out, err := run.CombinedOutput()
	external.ReportTests(t, "amqp091-go", out, err)
}

// RunPika lets Debian's python3-pika talk to a broker.
func RunPika(t *testing.T, addr string) {
	t.Helper()
	external.NeedPython(t, "pika")
	talk(t, external.Python, script("talk.py"), addr)
}

// RunTools lets Debian's amqp-tools talk to a broker.
func RunTools(t *testing.T, addr string) {
	t.Helper()
	external.Need(t, "amqp-publish", "amqp-tools")
	talk(t, "bash", script("talk.sh"), "amqp://guest:guest@"+addr) // a / behind it would name the virtual host ""
}

// script finds a file of this package's, for tests of others as well.
func script(name string) string { return filepath.Join("..", "rabbitmq", "testdata", name) }

func talk(t *testing.T, program string, args ...string) {
	t.Helper()
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Errorf("%s: %v\n%s", args[0], err, out)
	}
}
