package activemq

import (
	"slices"

	"grapevine/protocols/stomp"
)

// transaction is what a client has sent and acknowledged between BEGIN and its
// end. Its name is the connection's own.
type transaction struct {
	name    string
	sends   []*sending
	entries []*entry
	over    bool
	spoilt  bool // it can only be taken back
}

// refuses notes that a frame of the transaction cannot be done, and returns why. A client
// that waits for a receipt hears that in time, and may go on. Any other may have sent its
// COMMIT already, which must not do the rest alone.
func (tx *transaction) refuses(f *stomp.Frame, why error) error {
	if _, waits := f.Look("receipt"); !waits {
		tx.spoilt = true
	}
	return why
}

// acknowledges says whether the transaction has acknowledged a message, by its message-id.
// Before 1.2 it may do so again, as workers do who finish out of turn under ack:client.
func (tx *transaction) acknowledges(message, sub string, hasSub bool) bool {
	return slices.ContainsFunc(tx.entries, func(e *entry) bool {
		return e.id == message && !e.refused && (!hasSub || e.sub.name == sub && !e.sub.over)
	})
}

// txOf returns the transaction that a frame belongs to; nil: to none.
func (c *conn) txOf(f *stomp.Frame) (*transaction, error) {
	name, ok := f.Look("transaction")
	if !ok {
		return nil, nil
	}
	if tx := c.txs[name]; tx != nil {
		return tx, nil
	}
	return nil, refuseWith("Invalid transaction id: %s", name)
}

func (b *Broker) onBegin(now int64, c *conn, f *stomp.Frame) (int64, error) {
	name, ok := f.Look("transaction")
	switch {
	case !ok:
		return 0, refuseWith("Must specify the transaction you are beginning")
	case c.txs[name] != nil:
		return 0, refuseWith("The transaction was already started: %s", name)
	case len(c.txs) >= b.config.Limits.MaxTransactions:
		return 0, refuseWith("A connection has %d transactions at most", len(c.txs))
	}
	c.txs[name] = &transaction{name: name}
	return now, nil
}

// ending returns the transaction that a COMMIT or an ABORT ends.
func (c *conn) ending(f *stomp.Frame) (*transaction, error) {
	tx, err := c.txOf(f)
	if err == nil && tx == nil {
		return nil, refuseWith("Must specify the transaction you are committing") // for an ABORT as well
	}
	return tx, err
}

func (b *Broker) onCommit(now int64, c *conn, f *stomp.Frame) (int64, error) {
	tx, err := c.ending(f)
	if err != nil {
		return 0, err
	}
	if tx.spoilt {
		b.abort(c, tx)
		return 0, refuseWith("COMMIT FAILED: Transaction marked rollback only xaErrorCode:100")
	}
	// A NACK cannot be part of a transaction: the message is its consumer's again.
	refused := slices.DeleteFunc(slices.Clone(tx.entries), func(e *entry) bool { return !e.refused })
	acknowledged := slices.DeleteFunc(slices.Clone(tx.entries), func(e *entry) bool { return e.refused })
	var puts []put
	for _, s := range tx.sends {
		puts = append(puts, b.route(now, s)...)
	}
	// What was sent in time to a temporary destination has gone with it.
	puts = slices.DeleteFunc(puts, func(p put) bool { return b.isGone(p.to) })
	done, err := b.commit(now, puts, acknowledged, true)
	if err != nil {
		b.abort(c, tx)
		return 0, err
	}
	for _, s := range tx.sends {
		b.release(s.message)
	}
	for _, e := range acknowledged {
		b.finish(e, commit)
	}
	tx.sends, tx.entries = nil, refused
	b.abort(c, tx)
	return done, nil
}

func (b *Broker) onAbort(now int64, c *conn, f *stomp.Frame) (int64, error) {
	tx, err := c.ending(f)
	if err == nil {
		b.abort(c, tx)
	}
	return now, err
}

// abort takes back what was promised. The messages stay with their consumer, which
// may acknowledge them again; if it has gone, they wait for another.
func (b *Broker) abort(c *conn, tx *transaction) {
	for _, s := range tx.sends {
		b.release(s.message)
	}
	left := map[*subscription][]*entry{} // subscriptions that are over
	for _, e := range tx.entries {
		if s := e.sub; s.over {
			left[s] = append(left[s], e)
			continue
		}
		e.move(abort)
		e.refused = false
		// With ack:client ActiveMQ leaves the room that was made: the next ACK speaks of
		// this message too, and without a next message none would come.
		if e.sub.mode == stomp.AckIndividual {
			e.count(true)
		}
		if e.ack != "" {
			c.acks[e.ack] = e
		}
	}
	for _, e := range tx.entries {
		if all := left[e.sub]; e.sub != nil && len(all) > 0 {
			b.giveBack(e.sub, all)
		}
	}
	tx.over = true
	delete(c.txs, tx.name)
}
