package activemq

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"grapevine/protocols/machine"
	"grapevine/protocols/prototest"
	"grapevine/protocols/stomp"
)

// fate is what clients know of a message that they have sent.
type fate struct {
	persistent, sent bool // sent: a receipt said so
	touched          bool // somebody may have consumed it
	consumed         bool // a receipt said so
	inDLQ            bool // it may be there
}

// world is a broker that crashes, and clients who do what luck says.
type world struct {
	t       testing.TB
	draw    func(int) int
	config  Config
	disk    *prototest.Disk
	broker  *Broker
	now     int64
	clients []*player
	fates   []*fate
}

// player is one client, by our own client machine.
type player struct {
	*stomp.Client
	conn     Conn
	over     bool
	inbox    []stomp.Frame            // not acknowledged, of all its subscriptions
	modes    map[string]stomp.AckMode // by subscription
	subs     int
	receipts map[string]func()
	tx       string
	onCommit []func()
}

func (w *world) start() {
	var disk Disk
	if w.disk != nil {
		disk = w.disk
	}
	b, err := New(w.now, w.config, disk)
	if err != nil {
		w.t.Fatal(err)
	}
	b.journal.slack = 3000 // so that files are begun anew all the time
	w.broker, w.clients = b, nil
}

func (w *world) connect() *player {
	versions := []string{"1.0", "1.1", "1.2"}
	p := &player{modes: map[string]stomp.AckMode{}, receipts: map[string]func(){}}
	p.Client = stomp.NewClient(w.now, stomp.ClientConfig{Accept: versions[w.draw(3)], HeartBeat: stomp.HeartBeat{SendMillis: int64(w.draw(2)) * 1000, WantMillis: int64(w.draw(2)) * 1000}})
	p.conn = w.broker.Accept(w.now, "")
	w.clients = append(w.clients, p)
	w.settle()
	return p
}

// settle carries bytes until nobody has any, in pieces that luck cuts.
func (w *world) settle() {
	for busy := true; busy; {
		busy = false
		for _, p := range w.clients {
			if out := p.Output(); len(out) > 0 && !p.over {
				if n := min(w.broker.Window(p.conn), 1+w.draw(len(out))); n > 0 {
					w.broker.Receive(w.now, p.conn, out[:n])
					p.Sent(n)
					busy = true
				}
			}
			if out := w.broker.Output(p.conn); len(out) > 0 {
				n := 1 + w.draw(len(out))
				p.Receive(w.now, out[:n])
				w.broker.Sent(p.conn, n)
				busy = true
			}
			w.hear(p)
		}
		for _, ok := w.broker.Poll(); ok; _, ok = w.broker.Poll() {
		}
	}
	if w.broker.used < 0 {
		w.t.Fatalf("messages take up %d bytes", w.broker.used)
	}
}

func (w *world) hear(p *player) {
	for e, ok := p.Poll(); ok; e, ok = p.Poll() {
		switch e.Kind {
		case stomp.Message:
			switch f := w.fate(&e.Frame); p.modes[e.Frame.Get("subscription")] {
			case stomp.AckAuto:
				f.touched = true
			case "": // its subscription is over; with ack:auto it was consumed
				f.touched = true
			default:
				p.inbox = append(p.inbox, e.Frame)
			}
		case stomp.Receipt:
			if then := p.receipts[e.ID]; then != nil {
				then()
			}
		case stomp.Refused:
			w.t.Fatalf("refused: %s", e.Frame.Get("message"))
		case stomp.Over:
			p.over = true
		}
	}
}

func (w *world) fate(f *stomp.Frame) *fate {
	n, err := strconv.Atoi(strings.TrimRight(string(f.Body), "."))
	if err != nil {
		w.t.Fatalf("a message %q that nobody has sent", f.Body)
	}
	return w.fates[n]
}

// receipt asks for one, half of the time, and has something done when it comes.
func (w *world) receipt(p *player, then func()) []stomp.Header {
	if w.draw(2) == 0 {
		return nil
	}
	id := strconv.Itoa(len(p.receipts))
	p.receipts[id] = then
	return []stomp.Header{{Name: "receipt", Value: id}}
}

func (p *player) inTx(headers []stomp.Header) []stomp.Header {
	return append(headers, stomp.Header{Name: "transaction", Value: p.tx})
}

func (w *world) step() {
	w.clients = slices.DeleteFunc(w.clients, func(p *player) bool { return p.over })
	if len(w.clients) == 0 || len(w.clients) < 5 && w.draw(10) == 0 {
		w.connect()
	}
	p := w.clients[w.draw(len(w.clients))]
	what := w.draw(100)
	switch {
	case p.State() != stomp.Open:
	case what < 40:
		w.send(p)
	case what < 50 && len(p.modes) < 4:
		p.subs++
		id := strconv.Itoa(p.subs)
		mode := []stomp.AckMode{stomp.AckAuto, stomp.AckClient, stomp.AckIndividual}[w.draw(3)]
		p.modes[id] = mode
		p.Subscribe(w.now, id, "/queue/"+strconv.Itoa(w.draw(3)), mode, stomp.Header{Name: "activemq.prefetchSize", Value: strconv.Itoa(1 + w.draw(5))})
	case what < 80 && len(p.inbox) > 0:
		w.answer(p, w.draw(len(p.inbox)))
	case what < 84 && p.tx == "":
		p.tx = "t" + strconv.Itoa(w.draw(1000))
		p.Begin(w.now, p.tx)
	case what < 90 && p.tx != "":
		w.endTx(p)
	case what == 90 && p.modes[strconv.Itoa(p.subs)] != "":
		id := strconv.Itoa(p.subs)
		p.Unsubscribe(w.now, id)
		delete(p.modes, id)
		p.inbox = slices.DeleteFunc(p.inbox, func(m stomp.Frame) bool { return m.Get("subscription") == id })
	case what < 92:
		w.cut(p)
	case what < 94:
		p.Disconnect(w.now)
	case what == 94 && w.disk != nil:
		for range 1 + w.draw(3) {
			w.crash()
		}
		return
	}
	w.settle()
	w.wait(int64(w.draw(3)) * 1000)
}

// cut ends a connection. What was on its way counts as seen: with ack:auto it is
// consumed.
func (w *world) cut(p *player) {
	p.Receive(w.now, w.broker.Output(p.conn))
	w.hear(p)
	w.broker.Closed(w.now, p.conn)
	p.Closed(w.now)
}

// crash loses what the disk had not done, and starts the broker again.
func (w *world) crash() {
	for _, p := range w.clients {
		w.cut(p)
	}
	w.disk.Crash(w.now, func(unsynced int) int { return w.draw(unsynced + 1) })
	for _, f := range w.fates {
		f.touched = f.touched || !f.persistent // it may be lost
	}
	w.start()
	w.wait(int64(w.draw(3)) * 300)
}

func (w *world) send(p *player) {
	if p.tx != "" && w.broker.full() {
		return // it would wait for memory, and be refused if its transaction ends before
	}
	f := &fate{persistent: w.draw(2) == 0}
	body := strconv.Itoa(len(w.fates)) + strings.Repeat(".", w.draw(3)*1000)
	w.fates = append(w.fates, f)
	isPartOfTx := p.tx != ""
	headers := w.receipt(p, func() { f.sent = f.sent || !isPartOfTx })
	if f.persistent {
		headers = append(headers, stomp.Header{Name: "persistent", Value: "true"})
	}
	if p.tx != "" {
		headers = p.inTx(headers)
		p.onCommit = append(p.onCommit, func() { f.sent = true })
	}
	p.Send(w.now, "/queue/"+strconv.Itoa(w.draw(3)), []byte(body), headers...)
}

// answer acknowledges or refuses a message, with what that means for others.
func (w *world) answer(p *player, i int) {
	m := p.inbox[i]
	sub := m.Get("subscription")
	if w.draw(4) == 0 && p.Version() != stomp.V10 && p.tx == "" {
		f := w.fate(&m)
		f.touched, f.inDLQ = true, f.persistent
		p.Nack(w.now, &m, w.receipt(p, func() {})...)
		p.inbox = slices.Delete(p.inbox, i, i+1)
		return
	}
	var all []*fate
	kept := p.inbox[:0]
	for j, one := range p.inbox {
		if j == i || j < i && p.modes[sub] == stomp.AckClient && one.Get("subscription") == sub {
			w.fate(&one).touched = true
			all = append(all, w.fate(&one))
		} else {
			kept = append(kept, one)
		}
	}
	p.inbox = kept
	consumed := func() {
		for _, f := range all {
			f.consumed = true
		}
	}
	if p.tx == "" {
		p.Ack(w.now, &m, w.receipt(p, consumed)...)
		return
	}
	p.onCommit = append(p.onCommit, consumed)
	p.Ack(w.now, &m, p.inTx(nil)...)
}

func (w *world) endTx(p *player) {
	command, then := "ABORT", func() {}
	if w.draw(3) > 0 {
		all := p.onCommit
		command, then = "COMMIT", func() {
			for _, f := range all {
				f()
			}
		}
	}
	p.Do(w.now, &stomp.Frame{Command: command, Headers: append(w.receipt(p, then), stomp.Header{Name: "transaction", Value: p.tx})})
	p.tx, p.onCommit = "", nil
}

func (w *world) wait(micros int64) {
	for until := w.now + micros; ; {
		next := w.broker.Deadline()
		for _, p := range w.clients {
			next = min(next, p.Deadline())
		}
		if next > until {
			w.now = until
			return
		}
		w.now = max(w.now, next)
		w.broker.Tick(w.now)
		for _, p := range w.clients {
			if p.Deadline() <= w.now {
				p.Tick(w.now)
			}
		}
		w.settle()
	}
}

// finish takes all that is left out of the queues, and looks who is missing.
func (w *world) finish() {
	w.wait(10_000)
	for _, p := range w.clients {
		w.cut(p)
	}
	w.clients = nil
	if w.disk != nil && w.draw(2) == 0 {
		w.start() // an orderly end
		for _, f := range w.fates {
			f.touched = f.touched || !f.persistent
		}
	}
	last := w.connect()
	w.wait(2000)
	seen := map[string]int{}
	for i, name := range []string{"0", "1", "2", "ActiveMQ.DLQ"} {
		last.modes[strconv.Itoa(i)] = stomp.AckClient
		last.Subscribe(w.now, strconv.Itoa(i), "/queue/"+name, stomp.AckClient)
		w.settle()
		for len(last.inbox) > 0 { // each ACK may make room for what a producer has left waiting
			m := shift(&last.inbox)
			body, f := strings.TrimRight(string(m.Body), "."), w.fate(&m)
			if seen[body]++; seen[body] > 1 {
				w.t.Errorf("message %s comes twice", body)
			}
			if f.consumed {
				w.t.Errorf("message %s comes again after a receipt for its ACK", body)
			}
			if m.Get("subscription") == "3" && !f.inDLQ {
				w.t.Errorf("message %s is in the dead letter queue, and nobody has refused it", body)
			}
			last.Ack(w.now, &m)
			w.settle()
		}
	}
	for i, f := range w.fates {
		if f.sent && !f.touched && seen[strconv.Itoa(i)] == 0 {
			w.t.Errorf("message %d is lost: %+v", i, *f)
		}
	}
	if used, _ := w.broker.Memory(); used != 0 || w.broker.journal.live != 0 {
		w.t.Errorf("nothing is left, and takes up %d bytes, and %d of the journal", used, w.broker.journal.live)
	}
}

func game(t testing.TB, draw func(int) int) (step, finish func()) {
	w := &world{t: t, draw: draw, now: 1, config: Config{MemoryBytes: 30_000}}
	if draw(3) > 0 {
		w.disk = &prototest.Disk{SyncMicros: 500}
	}
	w.start()
	return w.step, w.finish
}

// TestRandomClients: no message that a receipt was given for gets lost, and none
// comes again after a receipt for its ACK, whatever clients, memory and crashes do.
func TestRandomClients(t *testing.T) { prototest.PlayRandom(t, 300, 400, game) }

// FuzzClients lets the fuzzer choose what happens.
func FuzzClients(f *testing.F) { prototest.PlayFuzzed(f, 400, game) }

// TestContract: the broker is a machine as all are.
func TestContract(t *testing.T) {
	b, err := New(1, Config{}, &prototest.Disk{SyncMicros: 100})
	if err != nil {
		t.Fatal(err)
	}
	conn := b.Accept(1, "")
	b.Receive(1, conn, []byte("CONNECT\naccept-version:1.2\nheart-beat:9000,1000\n\n\x00"+
		"SEND\ndestination:/queue/a\npersistent:true\nexpires:3000\n\nhi\x00SEND\nreceipt:1\ndestination:/queue/a\npersistent:true\n\nhi\x00"))
	prototest.Contract(t, machine.Of(b, conn), func() bool { _, ok := b.Poll(); return ok }, 1, 100_000_000)
}

// TestMoves: the table leads everywhere, and out of everything but the end.
func TestMoves(t *testing.T) {
	reached := map[state]bool{waiting: true}
	for range states {
		for from := range states {
			for _, m := range moves[from] {
				if m.ok && reached[from] {
					reached[m.to] = true
				}
			}
		}
	}
	if len(reached) != int(states) {
		t.Errorf("only %v can be reached", reached)
	}
}
