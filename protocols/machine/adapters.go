package machine

import "slices"

// Adapters for the machines whose methods differ from the contract's. Those methods
// are released, so they cannot change.

// At translates a Deadline that says by false that there is none: those of
// http2, grpc and gossip.
func At(at int64, ok bool) int64 {
	if !ok {
		return Never
	}
	return at
}

// OrNever translates a Deadline that says by 0 that there is none: those of rpc.
func OrNever(at int64) int64 { return At(at, at != 0) }

// FromHTTP2 makes a Conn of an http2.Conn or a grpc.Conn.
func FromHTTP2(m http2Like) Conn { return http2Conn{m} }

type http2Like interface {
	Receive(now int64, b []byte)
	Output() []byte
	Sent(n int)
	Disconnected()
	Tick(now int64)
	Deadline() (at int64, ok bool)
}

type http2Conn struct{ http2Like }

func (c http2Conn) Closed(int64)    { c.Disconnected() }
func (c http2Conn) Deadline() int64 { return At(c.http2Like.Deadline()) }

// FromTransport makes a Conn of an rpc.Transport, which need not hear of its end.
func FromTransport(m transport) Conn { return transportConn{m} }

type transport interface {
	Receive(now int64, b []byte)
	Output() []byte
	Sent(n int)
	Tick(now int64)
	Deadline() int64
}

type transportConn struct{ transport }

func (transportConn) Closed(int64)      {}
func (c transportConn) Deadline() int64 { return OrNever(c.transport.Deadline()) }

// FromKafka makes a Process of Kafka's broker, whose Output gives the bytes
// away: what was not sent of them is kept here.
func FromKafka[ID comparable](m giver[ID]) Process[ID] {
	return &keeper[ID]{giver: m, rests: map[ID]rest{}}
}

// FromKafkaClient does the same for Kafka's client and table. These count on it
// that all their output is taken whenever they say that there is some.
func FromKafkaClient[ID comparable](m giver[ID]) Process[ID] {
	return &keeper[ID]{giver: m, rests: map[ID]rest{}, all: true}
}

type giver[ID comparable] interface {
	Receive(now int64, conn ID, b []byte)
	Output(conn ID) []byte
	Closed(now int64, conn ID)
	Tick(now int64)
	Deadline() int64
}

type keeper[ID comparable] struct {
	giver[ID]
	rests map[ID]rest // only looked up
	all   bool
}

// rest is what was given and not yet sent: in the machine's memory until Sent,
// which is to follow at once, and in ours after that.
type rest struct {
	bytes []byte
	ours  bool
}

func (k *keeper[ID]) Output(conn ID) []byte {
	r, waits := k.rests[conn]
	if waits && !k.all {
		return r.bytes
	}
	b := k.giver.Output(conn)
	switch {
	case len(b) == 0:
	case !waits:
		r = rest{bytes: b}
	case r.ours:
		r.bytes = append(r.bytes, b...)
	default:
		r = rest{slices.Concat(r.bytes, b), true}
	}
	if len(b) > 0 {
		k.rests[conn] = r
	}
	return r.bytes
}

func (k *keeper[ID]) Sent(conn ID, n int) {
	r := k.rests[conn]
	if r.bytes = r.bytes[n:]; len(r.bytes) == 0 {
		delete(k.rests, conn)
		return
	}
	if !r.ours {
		r = rest{slices.Clone(r.bytes), true}
	}
	k.rests[conn] = r
}

func (k *keeper[ID]) Closed(now int64, conn ID) {
	delete(k.rests, conn)
	k.giver.Closed(now, conn)
}
