//go:build unix

package servers

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
)

// TestNobody: a port at which nothing listens fails the first stage. The test holds it
// meanwhile, so that nobody else can.
func TestNobody(t *testing.T) {
	s, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Close(s)
	if err := syscall.Bind(s, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	name, err := syscall.Getsockname(s)
	if err != nil {
		t.Fatal(err)
	}
	at := fmt.Sprint("127.0.0.1:", name.(*syscall.SockaddrInet4).Port)
	if status, said := run(t, "kafka", at); status != failed || !strings.Contains(said, "Nothing takes a connection at "+at) || !strings.Contains(said, "0 of 21 stages passed") {
		t.Errorf("status %d, %s", status, said)
	}
	// The command that is offered repeats the trial as it was.
	want := at + " -method /shop.Shop/Order -wait 9s -stage listen\n"
	if _, said := run(t, "grpc", at, "-wait", "9s", "-method", "/shop.Shop/Order"); !strings.HasSuffix(said, want) {
		t.Errorf("%s; expected it to end with %q", said, want)
	}
}
