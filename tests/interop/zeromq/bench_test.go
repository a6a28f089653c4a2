package zeromq

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"grapevine/protocols/zeromq/zeromqtest"
	"grapevine/tests/interop/external"
)

var target = flag.String("target", "", "`HOST:PORT` of a PULL that the benchmark sends to instead of one of ours")

// BenchmarkStockClient is a PUSH of libzmq that sends messages of 100 bytes: to the PULL
// under test, and to one of libzmq.
//
//	go test ./zeromq -run xxx -bench . -target HOST:PORT
func BenchmarkStockClient(b *testing.B) {
	b.Run("ours", func(b *testing.B) {
		if *target != "" {
			push(b, *target)
			return
		}
		h := newHost(zeromqtest.Kind("PULL"), zeromqtest.Options(nil), 1)
		if err := h.listen("127.0.0.1:0"); err != nil {
			b.Fatal(err)
		}
		go func() {
			for _, err := h.take(true); err == nil; _, err = h.take(true) {
			}
		}()
		push(b, h.listener.Addr().String())
		h.end()
	})
	b.Run("stock", func(b *testing.B) {
		_, out := python(b, "testdata/pull.py")
		address, err := out.ReadString('\n')
		if err != nil {
			b.Fatal(err)
		}
		push(b, strings.TrimSpace(address))
	})
}

// push has libzmq send b.N messages.
func push(b *testing.B, address string) {
	in, out := python(b, "testdata/push.py", address)
	fmt.Fprintln(in, 1) // so that all is loaded
	if _, err := out.ReadString('\n'); err != nil {
		b.Fatal(err)
	}
	b.ResetTimer()
	fmt.Fprintln(in, b.N)
	if _, err := out.ReadString('\n'); err != nil {
		b.Fatal(err)
	}
	b.StopTimer()
}

// python runs a program until the benchmark ends.
func python(b *testing.B, args ...string) (in io.Writer, out *bufio.Reader) {
	run := exec.Command(external.Python, args...)
	run.Stderr = os.Stderr
	to, err := run.StdinPipe()
	if err != nil {
		b.Fatal(err)
	}
	from, err := run.StdoutPipe()
	if err == nil {
		err = run.Start()
	}
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { run.Process.Kill(); run.Wait() })
	return to, bufio.NewReader(from)
}
