package rpc

import (
	"errors"

	"grapevine/protocols/cborhead"
)

// The duplicate table on a disk
//
// Behaviour: Save writes the replies as CBOR.
//
//	saved = [* [client, number, expires, code, body]]   ; oldest first
//	code  = 0..10 ; 0: body is a result, otherwise an error's text
//	body  = bstr
//
// Versions: there is one.
//
// Left out: a log of replies, as a server for real use would keep; Save writes
// all of the table each time. Running calls are not saved: of those that
// a crash interrupts, nothing is known afterwards.

// Save appends the duplicate table's replies to b, to be kept on a disk. To
// keep the promise of ExactlyOnce it is synced together with what the call
// changed, before the reply goes out.
func (s *Server) Save(b []byte) []byte {
	if s.seen == nil {
		return b
	}
	return s.seen.save(b)
}

// Load takes what Save wrote into the table of a new server. It fails, with
// nothing loaded, when the bytes are not Save's or exceed the limits, or calls
// are running already; without a duplicate table it does nothing.
func (s *Server) Load(now int64, saved []byte) error {
	if s.seen == nil {
		return nil
	}
	if len(s.running) > 0 {
		return errRunning
	}
	fresh := newDuplicates(s.seen.limits)
	if err := fresh.load(now, saved); err != nil {
		return err
	}
	s.seen = fresh
	return nil
}

var errRunning = errors.New("rpc: calls are running; load a saved duplicate table before the server takes calls")

// save appends the answers to b.
func (d *duplicates) save(b []byte) []byte {
	b = cborhead.Append(b, 0x80, uint64(len(d.kept)-d.head))
	for _, a := range d.kept[d.head:] {
		b = append(b, 0x85)
		b = cborhead.Append(b, 0x00, a.call.Client)
		b = cborhead.Append(b, 0x00, a.call.Number)
		b = cborhead.Append(b, 0x00, uint64(a.expires))
		b = append(b, byte(a.code))
		b = append(cborhead.Append(b, 0x40, uint64(len(a.body))), a.body...)
	}
	return b
}

var errSaved = errors.New("rpc: these are not the bytes of a saved duplicate table, or it is larger than the limits allow")

// load takes what save wrote into an empty table. What has expired is left out.
func (d *duplicates) load(now int64, b []byte) error {
	r := reader{rest: b}
	n := r.head(0x80, uint64(d.limits.MaxEntries), errKind)
	for i := uint64(0); i < n && r.err == nil; i++ {
		r.head(0x80, 5, errKind)
		a := answer{call: CallKey{r.uint(1<<64 - 1), r.uint(1<<64 - 1)}}
		a.expires = int64(r.uint(1<<63 - 1))
		a.code = Code(r.uint(uint64(maxWireCode)))
		a.body = append(a.body, r.take(0x40, uint64(d.limits.MaxBytes-d.bytes), errBytes)...)
		if _, twice := d.calls[a.call]; twice || a.expires < d.lastExpiry() {
			return errSaved
		}
		if r.err == nil && a.expires > now {
			d.keep(a, kept)
		}
	}
	if r.err != nil || len(r.rest) > 0 {
		return errSaved
	}
	return nil
}

// lastExpiry returns when the youngest answer expires.
func (d *duplicates) lastExpiry() int64 {
	if d.head == len(d.kept) {
		return 0
	}
	return d.kept[len(d.kept)-1].expires
}
