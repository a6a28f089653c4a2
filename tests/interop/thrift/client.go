package thrift

import (
	"fmt"
	"net"
	"os/exec"
	"regexp"
	"strconv"
	"testing"

	"grapevine/tests/interop/external"
)

// Server is where a server listens, and what Apache's client is told to speak there.
type Server struct{ Protocol, Transport, Address string }

var ran = regexp.MustCompile(`Ran (\d+) tests in `)

// RunTheirClient has Apache's client try all its cases at each of the servers.
func RunTheirClient(t *testing.T, servers []Server) {
	t.Helper()
	a := needApache(t)
	var jobs [][]string
	for _, s := range servers {
		host, port, err := net.SplitHostPort(s.Address)
		if err != nil {
			t.Fatal(err)
		}
		jobs = append(jobs, combination{s.Protocol, s.Transport}.arguments("--host="+host, "--port="+port))
	}
	a.run(t, "clients", jobs, func(said told) {
		found := ran.FindStringSubmatch(said.Output)
		if said.Status != 0 || found == nil || found[1] != strconv.Itoa(len(cases)) {
			t.Errorf("%+v: status %d, expected %d cases to pass\n%s", servers[said.Job], said.Status, len(cases), said.Output)
		}
	})
	t.Logf("%d combinations of %d cases each", len(servers), len(cases))
}

// RunOrders has a small Python program, with the stubs that Apache's compiler writes,
// place orders at a server of the labs' interface, which speaks binary in frames.
// Busy says that the server is expected to take longer than the program waits.
func RunOrders(t *testing.T, address string, busy bool) {
	t.Helper()
	needApache(t)
	stubs := t.TempDir()
	if out, err := exec.Command("thrift", "--gen", "py", "-out", stubs, "../../../protocols/thrift/services/orders.thrift").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if out, err := exec.Command(external.Python, "../thrift/testdata/orders.py", stubs, address, fmt.Sprint(busy)).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
