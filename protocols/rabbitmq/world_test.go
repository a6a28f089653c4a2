package rabbitmq

import (
	"fmt"
	"slices"
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/protocols/prototest"
)

// world is a cluster in virtual time, with what is between its nodes. Clients have
// no way to go: they sit on their node.
type world struct {
	t       testing.TB
	agenda  prototest.Agenda
	config  Config
	nodes   []*node
	cuts    map[[2]int]bool
	jammed  nodeSet // nodes for which the transport takes nothing more
	draw    func(n int) int
	delay   int64            // from one node to another
	further map[[2]int]int64 // what two nodes, the lower one first, add to that
	watch   func(node int, e Event)
	waits   *bool // for WaitForDisk; nil: it is not called
	safely  bool  // HandOverSafely is turned on
}

type node struct {
	number int
	broker *Broker // nil: it is down
	disk   prototest.Disk
	pipes  map[Conn]*pipe
	due    int64 // when the agenda wakes it
	again  bool  // it has asked to be started again
	heard  map[Conn][]byte
}

// pipe is one end of a connection between two nodes.
type pipe struct {
	from, to *node
	conn     Conn // at from
	back     *pipe
	over     bool
	waiting  [][]byte // what a cut link holds up; nil: the end
}

const delayMicros = 500

// waitForDisks holds for all nodes, in their later lives too.
func (w *world) waitForDisks(waits bool) {
	w.waits = &waits
	for _, n := range w.nodes {
		n.broker.WaitForDisk(waits)
	}
}

// handOverSafely holds for all nodes, in their later lives too.
func (w *world) handOverSafely(safely bool) {
	w.safely = safely
	for _, n := range w.nodes {
		n.broker.HandOverSafely(safely)
	}
}

func newWorld(t testing.TB, config Config, n int) *world {
	w := &world{t: t, config: config, delay: delayMicros, cuts: map[[2]int]bool{}, further: map[[2]int]int64{}, draw: func(int) int { return 0 }}
	for i := range n {
		w.config.Nodes = append(w.config.Nodes, fmt.Sprintf("rabbit@mq%d", i+1))
		w.nodes = append(w.nodes, &node{number: i, disk: prototest.Disk{SyncMicros: 300}})
	}
	for i := range n {
		w.start(i)
	}
	return w
}

func (w *world) start(i int) {
	n := w.nodes[i]
	if n.broker != nil {
		return
	}
	c := w.config
	c.Node = i
	b, err := New(w.agenda.Now, c, &n.disk)
	if err != nil {
		w.t.Fatal(err)
	}
	if w.safely { // otherwise the default holds
		b.HandOverSafely(true)
	}
	if w.waits != nil {
		b.WaitForDisk(*w.waits)
	}
	n.broker, n.pipes, n.heard, n.due, n.again = b, map[Conn]*pipe{}, map[Conn][]byte{}, 0, false
	w.drain(n)
}

// crash ends a node at once. The others hear of it, or find out by its silence.
func (w *world) crash(i int) { w.end(i, false) }

// end is crash; with hangsUp the others surely hear of it.
func (w *world) end(i int, hangsUp bool) {
	n := w.nodes[i]
	if n.broker == nil {
		return
	}
	n.broker = nil
	n.disk.Crash(w.agenda.Now, func(unsynced int) int { return w.draw(unsynced + 1) })
	tells := w.draw(4) > 0 || hangsUp
	for _, id := range sorted(n.pipes) {
		if p := n.pipes[id]; tells {
			w.send(p, nil)
		} else {
			p.over = true
		}
	}
}

func (w *world) cut(a, b int, is bool) {
	w.cuts[[2]int{a, b}], w.cuts[[2]int{b, a}] = is, is
	if is {
		return
	}
	for _, i := range [...]int{a, b} {
		n := w.nodes[i]
		for _, id := range sorted(n.pipes) {
			p := n.pipes[id]
			waiting := p.waiting
			p.waiting = nil
			for _, bytes := range waiting {
				w.send(p, bytes)
			}
		}
	}
}

// heal has all nodes reach one another again.
func (w *world) heal() {
	for i := range w.nodes {
		for j := range i {
			w.cut(i, j, false)
		}
	}
}

// send takes bytes to the other end, or the end of them.
func (w *world) send(p *pipe, b []byte) {
	if w.cuts[[2]int{p.from.number, p.to.number}] {
		p.waiting = append(p.waiting, b)
		return
	}
	w.agenda.After(w.delay+w.further[[2]int{min(p.from.number, p.to.number), max(p.from.number, p.to.number)}], func() {
		back := p.back
		if back != nil && b != nil && back.from.broker != nil && back.from.pipes[back.conn] != back {
			w.send(back, nil) // its next life knows no such connection
		}
		if back == nil || back.over || back.from.broker == nil || back.from.pipes[back.conn] != back {
			return
		}
		if b == nil {
			back.over = true
			delete(back.from.pipes, back.conn)
			back.from.broker.Closed(w.agenda.Now, back.conn)
		} else {
			back.from.broker.Receive(w.agenda.Now, back.conn, b)
		}
		w.drain(back.from)
	})
}

func (w *world) dial(n *node, e Event) {
	p := &pipe{from: n, to: w.nodes[e.Node], conn: e.Conn}
	n.pipes[e.Conn] = p
	fail := func() {
		if n.broker != nil && n.pipes[e.Conn] == p {
			delete(n.pipes, e.Conn)
			n.broker.Closed(w.agenda.Now, e.Conn)
			w.drain(n)
		}
	}
	w.agenda.After(w.delay, func() {
		if p.to.broker == nil {
			w.agenda.After(w.delay, fail)
			return
		}
		if w.cuts[[2]int{n.number, e.Node}] {
			w.agenda.After(1_000_000, fail)
			return
		}
		p.back = &pipe{from: p.to, to: n, conn: p.to.broker.AcceptNode(w.agenda.Now), back: p}
		p.to.pipes[p.back.conn] = p.back
		w.drain(p.to)
		if n.broker != nil {
			w.flush(n, e.Conn)
		}
	})
}

func (w *world) flush(n *node, id Conn) {
	p := n.pipes[id]
	if p != nil && (p.back == nil || w.jammed.has(p.to.number)) {
		return // it does not stand yet, or is full
	}
	for out := n.broker.Output(id); len(out) > 0; out = n.broker.Output(id) {
		b := append([]byte(nil), out...)
		n.broker.Sent(id, len(out))
		if p != nil {
			for part := range slices.Chunk(b, creditBytes) { // no transport brings a backlog at once
				w.send(p, part)
			}
		} else {
			n.heard[id] = append(n.heard[id], b...)
		}
	}
}

func (w *world) drain(n *node) {
	if n.broker == nil {
		return
	}
	for e, ok := n.broker.Poll(); ok; e, ok = n.broker.Poll() {
		if w.watch != nil {
			w.watch(n.number, e)
		}
		switch e.Kind {
		case Dial:
			w.dial(n, e)
		case Send:
			w.flush(n, e.Conn)
		case Hangup:
			if p := n.pipes[e.Conn]; p != nil {
				p.over = true
				delete(n.pipes, e.Conn)
				w.send(p, nil)
			}
		case Restart:
			n.again = true
		}
	}
	if n.again {
		w.end(n.number, true)
		w.agenda.After(100_000, func() { w.start(n.number) })
		return
	}
	if at := n.broker.Deadline(); at < 1<<60 && (n.due == 0 || at < n.due) {
		n.due = at
		life := n.broker
		w.agenda.After(max(at-w.agenda.Now, 0), func() {
			if n.broker != life || n.due != at {
				return
			}
			n.due = 0
			if n.broker.Deadline() <= w.agenda.Now {
				n.broker.Tick(w.agenda.Now)
			}
			w.drain(n)
		})
	}
}

func (w *world) run(micros int64) { w.agenda.Run(w.agenda.Now + micros) }

// client is one on a node, with one channel.
type client struct {
	w       *world
	node    *node
	life    *Broker
	conn    Conn
	in      amqp.Reader
	channel amqp.Assembler
	zero    amqp.Assembler
}

// said is a method that a client got.
type said struct {
	amqp.Method
	message *amqp.Message
}

func (w *world) client(i int) *client {
	n := w.nodes[i]
	c := &client{w: w, node: n, life: n.broker, conn: n.broker.Accept(w.agenda.Now)}
	c.in.MaxFrame = 131072
	c.write([]byte(amqp.Header))
	c.say(0, &amqp.ConnectionStartOk{Mechanism: "PLAIN", Response: "\x00guest\x00guest", Locale: "en_US"})
	c.say(0, &amqp.ConnectionTuneOk{ConnectionTune: amqp.ConnectionTune{ChannelMax: 10, FrameMax: 131072}})
	c.say(0, &amqp.ConnectionOpen{VirtualHost: "/"})
	c.say(1, &amqp.ChannelOpen{})
	c.hear()
	return c
}

// alive says whether the client still has its connection.
func (c *client) alive() bool {
	return c.node.broker == c.life && c.life.conns[c.conn] != nil && c.life.conns[c.conn].phase == open
}

func (c *client) write(b []byte) {
	if c.node.broker == c.life {
		c.life.Receive(c.w.agenda.Now, c.conn, b)
		c.w.drain(c.node)
	}
}

func (c *client) say(channel uint16, m amqp.Method) { c.write(amqp.AppendMethod(nil, channel, m)) }

func (c *client) publish(key, body string) {
	p := amqp.Properties{DeliveryMode: amqp.Persistent}
	c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: key}, &amqp.Message{Properties: p.Encode(), Body: []byte(body)}, 0))
}

// hear returns what has come on the channel since the last time.
func (c *client) hear() (all []said) {
	if c.node.broker != c.life {
		return nil
	}
	c.w.flush(c.node, c.conn)
	c.in.Receive(c.node.heard[c.conn])
	delete(c.node.heard, c.conn)
	for {
		f, ok, err := c.in.Next()
		if err != nil {
			c.w.t.Fatal(err)
		}
		if !ok {
			return all
		}
		a := &c.zero
		if f.Channel == 1 {
			a = &c.channel
		}
		m, msg, err := a.Next(f)
		if err != nil {
			c.w.t.Fatal(err)
		}
		if m == nil || f.Channel == 0 {
			continue
		}
		switch used := m.(type) { // again and again
		case *amqp.BasicAck:
			copied := *used
			m = &copied
		case *amqp.BasicDeliver:
			copied := *used
			m = &copied
		}
		all = append(all, said{m, msg})
	}
}

// ask says something and waits for the answer.
func (c *client) ask(m amqp.Method) amqp.Method {
	c.say(1, m)
	for range 100 {
		if all := c.hear(); len(all) > 0 {
			return all[len(all)-1].Method
		}
		c.w.run(10_000)
	}
	return nil
}
