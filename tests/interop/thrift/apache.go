package thrift

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	_ "github.com/apache/thrift/lib/go/thrift" // go.mod says which version

	"grapevine/tests/interop/external"
)

// apache is where Apache's test programs are, and the code generated for them.
type apache struct{ module, generated string }

// needApache skips a test where Thrift is not installed.
func needApache(t testing.TB) apache {
	t.Helper()
	external.Need(t, "thrift", "thrift-compiler")
	external.NeedPython(t, "thrift")
	a := apache{module(t), t.TempDir()}
	if out, err := exec.Command("thrift", "--gen", "py", "-out", a.generated, filepath.Join(a.module, "test", "ThriftTest.thrift")).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return a
}

// module is the folder of Apache Thrift's Go module, which has much besides Go.
func module(t testing.TB) string {
	t.Helper()
	return external.ModuleDir(t, "github.com/apache/thrift")
}

// told is what testdata/run.py says of a program.
type told struct {
	Job, Port, Status int
	Output            string
}

// run runs a program for each list of arguments, and hands on what is said of them:
// as often as there are lists. Servers run until the test ends.
func (a apache) run(t testing.TB, what string, jobs [][]string, hear func(told)) {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	python := exec.Command(external.Python, "../thrift/testdata/run.py", filepath.Join(a.module, "test", "py"), a.generated, what)
	python.Env = append(os.Environ(), "PYTHONDONTWRITEBYTECODE=1") // the module's folder stays as it is
	python.Stderr = log
	in, err := python.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := python.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := python.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { in.Close(); python.Wait() })
	if err := json.NewEncoder(in).Encode(jobs); err != nil {
		t.Fatal(err)
	}
	decoder := json.NewDecoder(bufio.NewReader(out))
	for range jobs {
		var said told
		if err := decoder.Decode(&said); err != nil {
			text, _ := os.ReadFile(log.Name())
			t.Fatalf("%v\n%s", err, text)
		}
		hear(said)
	}
}
