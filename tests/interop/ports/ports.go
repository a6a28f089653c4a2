package ports

import (
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
)

// given are the ports that Free has found: clients of an earlier test may still try them.
var given sync.Map

// Free finds n ports of 127.0.0.1 that nobody listens on. They lie below those that the
// system hands out by itself, so no other test gets one while its server is down.
func Free(t testing.TB, n int) (ports []int) {
	t.Helper()
	const first, count = 20_000, 12_000
	for range 100 {
		port := first + rand.IntN(count)
		if _, was := given.LoadOrStore(port, true); was {
			continue
		}
		l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			continue
		}
		l.Close()
		if ports = append(ports, port); len(ports) == n {
			return ports
		}
	}
	t.Fatalf("found only %d of %d free ports", len(ports), n)
	return nil
}
