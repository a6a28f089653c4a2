//go:build !js

package thrift

import (
	"bytes"
	"fmt"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/labs/orders"
)

// offered is what a server has for programs outside: the store, and the services of
// Apache Thrift's tutorial and cross test.
var offered = services.All

// watchOutside begins a connection with a program outside.
func (k *serverNode) watchOutside(t *thread) {
	t.Conn.Machine = &outsideConn{Server: t.machine, server: k, thread: t}
	t.Window = t.machine.Window
}

// outsideConn is the machine of a connection with a program outside, which may speak in
// another way than the server does. Thrift's servers then hang up, or wait for the rest
// of a message, and the program hears nothing: so whoever runs the bridge is told.
type outsideConn struct {
	*thrift.Server
	server *serverNode
	thread *thread
	first  []byte // of the connection, until it has been seen how it speaks
	seen   bool
	told   bool // that it speaks otherwise
}

// maxHead is how far a request's body is looked for.
const maxHead = 8 << 10

// Receive takes bytes, and looks at the first.
func (c *outsideConn) Receive(now int64, b []byte) {
	if !c.seen {
		c.first = append(c.first, b[:min(len(b), maxHead-len(c.first))]...)
		c.look()
		c.seen = c.seen || len(c.first) == maxHead
	}
	c.Server.Receive(now, b)
}

// FirstBytes are enough to see how somebody speaks.
const FirstBytes = 8

// look finds out how the program speaks. Over HTTP, only a request's body tells the protocol.
func (c *outsideConn) look() {
	transport, protocol, known := thrift.Recognise(c.first)
	enough := len(c.first) >= FirstBytes
	by := transport // over HTTP: how the message lies in the body
	if known && transport == thrift.HTTP && c.server.w.plan.serverTransport == thrift.HTTP {
		body := c.first
		for ; enough && known && by == thrift.HTTP; by, protocol, known = thrift.Recognise(body) { // OPTIONS has none
			_, body, _ = bytes.Cut(body, []byte("\r\n\r\n"))
			enough = len(body) >= FirstBytes
		}
	}
	if c.seen = enough; !enough {
		return
	}
	switch {
	case !known:
		if way := ForeignWay(c.first); way != "" {
			c.tellOf(way)
		}
	case transport == thrift.HTTP && (by == thrift.Framed || by == thrift.Header):
		c.tellOf("puts " + transportClasses[by] + " around its calls: take that out of the program")
	default:
		c.told = c.server.advise(transport, protocol)
	}
}

// tellOf names a program's way to speak that no setting of the bridge would suit.
func (c *outsideConn) tellOf(way string) {
	c.told = true
	c.server.say(c.server.expects() + ", and a program " + way)
}

// ForeignWay says, by a connection's first bytes, what a program does that no server here
// understands, and what to change; "": nothing of the kind, or fewer than FirstBytes have come.
func ForeignWay(first []byte) string {
	switch {
	case len(first) < FirstBytes:
	case isZlib(first):
		return "packs its calls by TZlibTransport: take that out of the program"
	case isSASL(first):
		return "logs in by SASL, as those for Hive do: take TSaslClientTransport out of the program"
	case isThriftpyJSON(first):
		return "speaks thriftpy's own JSON, which Apache's libraries do not know: " +
			"take another protocol there than TJSONProtocolFactory, the same as the server's, such as binary"
	}
	return ""
}

// isZlib says whether a stream begins with zlib's header (RFC 1950).
func isZlib(b []byte) bool { return b[0] == 0x78 && (int(b[0])<<8|int(b[1]))%31 == 0 }

// isSASL says whether a stream begins with SASL's START, a length, and a mechanism's name.
// Read as a frame, that announces 16 MiB, for which a server waits.
func isSASL(b []byte) bool { return string(b[:4]) == "\x01\x00\x00\x00" && b[5] >= 'A' && b[5] <= 'Z' }

// isThriftpyJSON says whether a stream begins with a length and an object. Apache's JSON is a list.
func isThriftpyJSON(b []byte) bool { return b[0] == 0 && string(b[4:6]) == `{"` }

// Closed says that no more will come. As Apache's servers do, ours still answers what
// has come: netcat and its like say so behind a call, and wait.
func (c *outsideConn) Closed(int64) { c.thread.last = true }

// classes are what Apache's libraries call the ways to speak.
var (
	protocolClasses  = [...]string{wire.Binary: "TBinaryProtocol", wire.OldBinary: "TBinaryProtocol", wire.Compact: "TCompactProtocol", wire.JSON: "TJSONProtocol"}
	transportClasses = [...]string{thrift.Buffered: "TBufferedTransport", thrift.Framed: "TFramedTransport", thrift.HTTP: "THttpClient", thrift.Header: "THeaderTransport"}
)

// tellEnd says why a program's connection is ended, if that was not to be expected.
func (k *serverNode) tellEnd(t *thread, why error) {
	if c, ok := t.Conn.Machine.(*outsideConn); ok && !c.told {
		orders.TellEnd(k.w.tell, k.w.net.Name(k.w.server(k.member)), why)
	}
}

// advise says how a program would have to speak; false: it does so.
func (k *serverNode) advise(transport thrift.Transport, protocol wire.Protocol) bool {
	w := k.w
	own, expected := w.plan.serverTransport, w.plan.protocol(k.member)
	if transport == own && protocol == expected || own == thrift.Header && transport != thrift.HTTP && protocol != wire.JSON {
		return false
	}
	came := transportClasses[transport]
	setting := "transport=" + transport.String()
	if transport != thrift.Header && (transport != thrift.HTTP || own == thrift.HTTP) { // otherwise it is not known
		came = protocolClasses[protocol] + " over " + came
		setting = "protocol=" + protocol.String() + " " + setting
	}
	k.say(fmt.Sprintf("%s, and a program speaks %s to it: change the program, or give the bridge %s", k.expects(), came, setting))
	return true
}

// expects says how the server speaks.
func (k *serverNode) expects() string {
	w := k.w
	return fmt.Sprintf("%s expects %s over %s", w.net.Name(w.server(k.member)), protocolClasses[w.plan.protocol(k.member)], transportClasses[w.plan.serverTransport])
}

// say tells whoever runs the bridge something.
func (k *serverNode) say(text string) {
	k.w.tell.Advise(text)
}
