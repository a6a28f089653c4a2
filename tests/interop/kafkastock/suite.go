package kafkastock

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"grapevine/tests/interop/external"
)

// suiteLimit is how long franz-go's own tests may take.
const suiteLimit = 10 * time.Minute

// RunSuite lets franz-go's own client tests loose on the brokers: those of the
// very version that go.mod names. It skips those in left, which cannot pass.
func RunSuite(t *testing.T, brokers []string, left ...string) {
	const module = "github.com/twmb/franz-go"
	program := external.BuildTests(t, "kgo", module+"/pkg/kgo")
	ctx, stop := context.WithTimeout(context.Background(), suiteLimit)
	defer stop()
	args := []string{"-test.v", "-test.parallel=8", "-test.timeout=" + (suiteLimit / 2).String()}
	if len(left) > 0 {
		args = append(args, "-test.skip=^("+strings.Join(left, "|")+")$")
	}
	play := func() ([]byte, error) {
		run := exec.CommandContext(ctx, program, args...)
		run.Dir = filepath.Join(external.ModuleDir(t, module), "pkg/kgo") // one of them reads its own source
		run.Env = append(os.Environ(), "KGO_SEEDS="+strings.Join(brokers, ","), "KGO_TEST_RF=1", "KGO_TEST_RECORDS=500", "KGO_TEST_MAX_TOPIC_PARTS=3", "KGO_LOG_LEVEL=none")
		return run.CombinedOutput()
	}
	out, err := play()
	if at := strings.Index(string(out), "panic: test timed out"); at >= 0 {
		// Seldom, one of them waits for ever. Its name is worth knowing, and a second try.
		t.Logf("%.2000s", out[at:])
		out, err = play()
	}
	external.ReportTests(t, "franz-go", out, err)
}
