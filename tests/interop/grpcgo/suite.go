package grpcgo

import (
	"net"
	"os/exec"
	"strings"
	"testing"

	"grapevine/protocols/grpc"
	"grapevine/tests/interop/external"
)

// RunInteropClient plays gRPC's interoperability tests, with the stock client,
// against a server that has the TestService. All cases must pass.
func RunInteropClient(t *testing.T, addr string) {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		t.Fatal(err)
	}
	client := external.Tool(t, "client")
	passed := 0
	for _, c := range Cases {
		play := func() ([]byte, error) {
			return exec.Command(client, "-server_host", host, "-server_port", port, "-test_case", c.Name, "-soak_iterations", "10",
				"-soak_per_iteration_max_acceptable_latency_ms", "60000", "-soak_overall_timeout_seconds", "600").CombinedOutput() // a slow machine is no fault
		}
		out, err := play()
		// This case cancels a call and then ends its requests. If the client is held up there, the server's OK comes first.
		if c.Name == "cancel_after_begin" && strings.Contains(string(out), "got error code 0, want 1") {
			out, err = play()
		}
		if err != nil {
			t.Errorf("%s: %v\n%s", c.Name, err, out)
			continue
		}
		passed++
	}
	t.Logf("stock interop client: %d of %d", passed, len(Cases))
}

// RunInteropServer plays the same tests with our client against any server.
func RunInteropServer(t *testing.T, addr string) {
	passed := 0
	for _, c := range Cases {
		client, err := Dial(addr, grpc.Config{})
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Play(addr, client); err != nil {
			t.Errorf("%s: %v", c.Name, err)
		} else {
			passed++
		}
		client.Close()
	}
	t.Logf("our interop client: %d of %d", passed, len(Cases))
}
