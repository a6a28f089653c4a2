package bridge

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

// A reserved port refuses connections, is nobody else's, and can be listened on again.
func TestReserve(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	at := l.Addr().(*net.TCPAddr)
	l.Close()
	defer reserve(at.String())()
	if _, err := net.Dial("tcp", at.String()); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("who connects gets %v", err)
	}
	if _, err := (&net.Dialer{LocalAddr: at}).Dial("tcp", at.String()); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("who wants the port gets %v", err)
	}
	if l, err = net.Listen("tcp", at.String()); err != nil {
		t.Fatal(err)
	}
	l.Close()
}
