package bridge

import (
	"net/netip"
	"syscall"
)

// reserve binds a socket that does not listen: connections are refused, and the system does
// not hand the port out as a free one. The bridge can still listen there. Errors are ignored.
func reserve(addr string) (release func()) {
	at, err := netip.ParseAddrPort(addr)
	if err != nil {
		return func() {}
	}
	family, to := syscall.AF_INET6, syscall.Sockaddr(&syscall.SockaddrInet6{Port: int(at.Port()), Addr: at.Addr().As16()})
	if at.Addr().Is4() {
		family, to = syscall.AF_INET, &syscall.SockaddrInet4{Port: int(at.Port()), Addr: at.Addr().As4()}
	}
	socket, err := syscall.Socket(family, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return func() {}
	}
	_ = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	_ = syscall.Bind(socket, to)
	return func() { syscall.Close(socket) }
}
