package thrift

import (
	"grapevine/protocols/http1"
	"grapevine/protocols/thrift/wire"
)

// carrier is what a transport does: it puts something around messages, and finds
// them again.
type carrier interface {
	// next finds the message that b begins with. Until it is all there, the next
	// call brings the same bytes with more behind them. An error ends the connection.
	next(b []byte) (found, error)
	// begin writes what stands before a message behind b, and end mends that when
	// the message is written. from is where begin began.
	begin(b []byte, c *cover) []byte
	end(b []byte, from int) []byte
}

// found is what next finds.
type found struct {
	bytes    int    // with all that is around the message; 0: it is not all there
	message  []byte // lies in b, unless it came in parts; may be empty over HTTP
	protocol wire.Protocol
	info     []Info

	// Over HTTP an answer belongs to a request, which may wait behind others.
	seq   int32  // client: of the call
	send  string // client: the next request; server: what comes before the answer
	aside bool   // server: no call, but a preflight, which send answers
	deaf  bool   // server: its client reads no response to a oneway call
	fault error  // client: what came in place of a message
	last  bool   // the connection ends with this exchange
}

// cover is what some transports say beside a message.
type cover struct {
	seq      int32
	protocol wire.Protocol
	info     []Info
}

func newCarrier(c Config, isClient bool) carrier {
	switch {
	case c.Transport == Framed:
		return newFramed(c.Protocol, c.MaxMessageBytes)
	case c.Transport == Header:
		return newHeadered(c)
	case c.Transport == HTTP && isClient:
		return newHTTPClient(c)
	case c.Transport == HTTP:
		return &httpServer{reader: http1.Reader{Methods: []string{"POST", "OPTIONS"}, MaxBodyBytes: c.MaxMessageBytes}, protocol: c.Protocol}
	}
	return &buffered{protocol: c.Protocol, finder: wire.NewFinder(c.Protocol, c.MaxMessageBytes)}
}

// buffered puts nothing around messages.
type buffered struct {
	protocol wire.Protocol
	finder   wire.Finder
}

func (u *buffered) next(b []byte) (found, error) {
	n, err := u.finder.Next(b)
	return found{bytes: n, message: b[:n], protocol: u.protocol}, err
}

func (u *buffered) begin(b []byte, _ *cover) []byte { return b }
func (u *buffered) end(b []byte, _ int) []byte      { return b }
