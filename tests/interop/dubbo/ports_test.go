package dubbo_test

import (
	"net"
	"sync"
)

// holding has the connections by which freshAddr holds its ports.
var holding sync.Map

// freshAddr is an address to listen on, whose port the system gives to nobody else while
// the tests run: one connection to it stays open. That lets dubbo-go's servers, which are
// told their port, find it free. And no later test gets it, for dubbo-go's consumers share
// their connections by address. Package ports is out of this module's reach.
func freshAddr() string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(err)
	defer l.Close()
	addr := l.Addr().String()
	caller, err := net.Dial("tcp", addr)
	must(err)
	called, err := l.Accept()
	must(err)
	holding.Store(caller, called)
	return addr
}
