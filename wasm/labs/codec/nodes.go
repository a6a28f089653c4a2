package codec

import (
	"errors"
	"fmt"
	"slices"
	"sort"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// writer is a client: it writes an order, sends it, and waits for the
// receipt.
type writer struct {
	sim.Idle
	w       *world
	member  int
	waits   bool
	call    int // how many it has made in this life
	receipt codec.Value
}

// Timers of a writer: the next call, and from timerGiveUp on, the end of
// its patience with a call.
const (
	timerWrite sim.Timer = iota
	timerGiveUp
)

// The packets' kinds.
const (
	kindOrder uint8 = iota
	kindReceipt
	kindRefusal
)

func (c *writer) Start(h *sim.Host) {
	if len(c.w.pairs[c.member].orders) >= c.w.plan.calls { // its last call was made in an earlier life
		c.next(h)
		return
	}
	h.After(0, timerWrite)
}

func (c *writer) Wake(h *sim.Host, t sim.Timer) {
	if t != timerWrite {
		if c.waits && int(t-timerGiveUp) == c.call {
			h.Note(noteUnanswered, 0)
			c.next(h)
		}
		return
	}
	c.write(h)
}

// write makes a call.
func (c *writer) write(h *sim.Host) {
	p, pair := &c.w.plan, &c.w.pairs[c.member]
	format, schema := p.formats[c.member], p.schema(pair.newWriter)
	message := format.Write(schema, p.order(schema))
	pair.orders = append(pair.orders, order{})
	pair.bytes += len(message)
	if pair.last != len(message) {
		h.Note(noteWrites, int64(len(message)))
	}
	pair.last, pair.lastNew = len(message), pair.newWriter
	pair.fields, pair.others = codec.Sizes(schema, format.Read(schema, message).Field)
	c.call++
	c.waits = true
	port := p.port(c.member, pair.newWriter)
	pair.orders[len(pair.orders)-1].packet = sim.EventID(c.w.net.Journal.Total()) + 1
	h.SendTo(sim.NodeID(len(p.formats)+c.member), port, port, kindOrder, message)
	h.After(p.patience(), timerGiveUp+sim.Timer(c.call))
}

// writers is the role of the clients.
type writers struct{ *sim.Hosts[*writer] }

// Deliver counts the first answer to each order. The client cannot: all receipts have the same bytes.
func (r writers) Deliver(ctx *sim.Ctx, p sim.Packet) {
	w := r.Member(ctx.Member()).w
	pair := &w.pairs[ctx.Member()]
	// The network's copy of a packet follows it in the journal.
	if sent := sort.Search(len(pair.answers), func(i int) bool { return pair.answers[i].packet > p.ID }); sent > 0 {
		if o := w.order(ctx.Member(), pair.answers[sent-1].order); o != nil && !o.answered {
			o.answered = true
			pair.answered++
		}
	}
	r.Hosts.Deliver(ctx, p)
}

func (c *writer) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	reading := c.w.plan.formats[c.member].Read(&codec.Receipt, payload)
	if reading.Err != nil || !c.waits {
		return // a second copy, or nothing that this client could read
	}
	c.receipt = reading.Value
	c.next(h)
}

// next goes on to the next call, if there is to be one.
func (c *writer) next(h *sim.Host) {
	p, pair := &c.w.plan, &c.w.pairs[c.member]
	c.waits = false
	if len(pair.orders) < p.calls {
		h.After(p.think, timerWrite)
	} else if !pair.finished {
		pair.finished = true
		c.w.done++
	}
}

// reader is a server: it reads an order by its own schema and answers.
type reader struct {
	sim.Idle
	w        *world
	member   int
	packet   sim.EventID     // that is being delivered
	outcomes []codec.Outcome // of the latest order
	order    int             // its number
	newer    bool            // it was read by the new structure
	unknown  int
	err      error
	worst    codec.Result
	knows    bool // an order has come
}

// readers is the role of the servers.
type readers struct{ *sim.Hosts[*reader] }

// Deliver lets the server know which packet it is: an order's bytes do not have its number.
func (r readers) Deliver(ctx *sim.Ctx, p sim.Packet) {
	r.Member(ctx.Member()).packet = p.ID
	r.Hosts.Deliver(ctx, p)
}

func (c *reader) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	p, pair := &c.w.plan, &c.w.pairs[c.member]
	format := p.formats[c.member]
	schema, written := p.schema(pair.newReader), p.schema(isNewer(port))
	reading, outcomes := p.read(c.member, schema, written, payload)
	worst := codec.Worst(outcomes)
	c.order, c.newer = pair.sentBy(c.packet), pair.newReader
	again := false // the network has doubled it
	if c.order > 0 {
		o := &pair.orders[c.order-1]
		again = o.read && o.result == worst
		o.read, o.result, o.skipped = true, worst, reading.Unknown > 0
	}
	if !c.knows || worst != c.worst {
		c.w.readings[sim.EventID(c.w.net.Journal.Total())+1] = c.order
		h.Note(noteReads, int64(worst))
	}
	c.outcomes, c.unknown, c.err, c.worst, c.knows = outcomes, reading.Unknown, reading.Err, worst, true
	if !again {
		c.count(pair)
	}
	accepted, text, kind := true, "thank you", kindReceipt
	if reading.Err != nil {
		accepted, text, kind = false, "bad order", kindRefusal
	}
	message := format.Write(&codec.Receipt, codec.NewReceipt(p.id, accepted, text))
	pair.answers = append(pair.answers, answer{packet: sim.EventID(c.w.net.Journal.Total()) + 1, order: c.order})
	h.SendTo(from, port, fromPort, kind, message)
}

// count adds the latest reading to the pair's books: once for each way in which fields fared badly.
func (c *reader) count(pair *pair) {
	for _, result := range []codec.Result{codec.Defaulted, codec.Wrong, codec.Denied} {
		i := slices.IndexFunc(c.outcomes, func(o codec.Outcome) bool { return o.Result == result })
		if i < 0 {
			continue
		}
		f := &pair.faults[result]
		f.count++
		if result == codec.Denied {
			f.latest = lab.Say("#%d is refused (%s)", "#%d 被拒收（%s）", c.order, refusal(c.err))
		} else {
			f.latest = misread(c.outcomes[i], c.order)
		}
	}
}

// refusal says why an order could not be read.
func refusal(err error) lab.Text {
	var m *codec.Mismatch
	if errors.As(err, &m) {
		return lab.Text{En: err.Error(), Zh: fmt.Sprintf("字节 %d 处的值类型不对，%s 应当是 %s", m.At, m.Def.Name, m.Def.Kind())}
	}
	return lab.Explain(err)
}

// misread says what a field was taken for, and what had been written.
func misread(o codec.Outcome, order int) lab.Text {
	got := short(o.Got.String())
	if o.Wrote.Type == codec.Absent {
		return lab.Say("%s is read as %s, which meant something else when it was written (#%d)", "%s 读成了 %s，而写的时候，它是别的意思（#%d）", o.Def.Name, got, order)
	}
	return lab.Say("%s is read as %s, and %s was written (#%d)", "%s 读成了 %s，写的是 %s（#%d）", o.Def.Name, got, short(o.Wrote.String()), order)
}

var errOrder = lab.Say("programs here take the order \"update\"", "这里的程序只接受命令“update”（升级）")

func accepts(args []string) error {
	if len(args) != 1 || args[0] != "update" {
		return errOrder
	}
	return nil
}

// Accepts takes "update".
func (c *writer) Accepts(args []string) error { return accepts(args) }

// Accepts takes "update".
func (c *reader) Accepts(args []string) error { return accepts(args) }

// Order gives the program the new schema, from its next message on.
func (c *writer) Order(h *sim.Host, _ []string) {
	c.w.pairs[c.member].newWriter = true
	h.Note(noteUpdated, 0)
}

// Order gives the program the new schema, from its next message on.
func (c *reader) Order(h *sim.Host, _ []string) {
	c.w.pairs[c.member].newReader = true
	h.Note(noteUpdated, 0)
}
