package activemq

// Drain says that a client writes no more, and has the frames that came from it carried out.
// It is given no further messages. true: the broker is not done, and will hang up. Otherwise, or
// if the connection cannot be written to, call Closed.
//
// It is for a caller who reads as far ahead as Window allows. That is much further than ActiveMQ
// does, so a program may exit here that would still wait there, and Closed alone would lose its work.
//
// The client's SENDs are taken even without room. They are in memory already, and if they waited, the
// connection would keep what others need to make room: its messages, transactions and place among MaxConns.
// Each connection that was held up earlier has one SEND taken first. Otherwise clients that come and go
// could keep the broker full, and one that stays would wait for ever.
func (b *Broker) Drain(now int64, id Conn) bool {
	c := b.conns[id]
	if c == nil {
		return false
	}
	c.draining = true
	for c.held != nil {
		b.resume(now)
	}
	b.markReady(c)
	b.settle(now)
	return b.conns[id] != nil
}
