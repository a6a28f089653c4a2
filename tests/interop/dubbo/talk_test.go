package dubbo_test

import (
	"net"
	"testing"
	"time"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/machine"
)

// patience is how long an answer may take, on a busy machine.
const patience = time.Minute

// conn is an end of either protocol.
type conn interface {
	machine.Conn
	Call(now int64, i dubbo.Invocation, o dubbo.Options) (id uint64, err error)
	Reply(now int64, id uint64, r dubbo.Result)
	Refuse(now int64, id uint64, s dubbo.Status, text string)
	Poll() (dubbo.Event, bool)
}

// line is a machine on a socket. One goroutine has it.
type line struct {
	machine machine.Conn
	drain   func(now int64)
	socket  net.Conn
	begun   time.Time
	do      chan func(now int64)
	over    chan struct{}
	heard   []byte // all that the peer said; read it within do
}

// talk plays a machine on a socket until that ends.
func talk(socket net.Conn, m machine.Conn, drain func(now int64)) *line {
	l := &line{machine: m, drain: drain, socket: socket, begun: time.Now(), do: make(chan func(int64)), over: make(chan struct{})}
	read := make(chan []byte)
	go func() {
		defer close(read)
		for {
			b := make([]byte, 64<<10)
			n, err := socket.Read(b)
			if err != nil {
				return
			}
			read <- b[:n]
		}
	}()
	go l.run(read)
	return l
}

func (l *line) now() int64 { return time.Since(l.begun).Microseconds() }

func (l *line) run(read chan []byte) {
	defer close(l.over)
	defer l.socket.Close()
	for {
		l.drain(l.now())
		for b := l.machine.Output(); len(b) > 0; b = l.machine.Output() {
			n, _ := l.socket.Write(b)
			l.machine.Sent(n)
			l.drain(l.now())
			if n == 0 {
				break
			}
		}
		wait := time.Duration(min(max(l.machine.Deadline()-l.now(), 0), 3600_000_000)) * time.Microsecond
		select {
		case b, ok := <-read:
			if !ok {
				l.machine.Closed(l.now())
				l.drain(l.now())
				return
			}
			l.heard = append(l.heard, b...)
			l.machine.Receive(l.now(), b)
		case f := <-l.do:
			f(l.now())
		case <-time.After(wait):
			l.machine.Tick(l.now())
		}
	}
}

// listen gives each connection that comes in to serve, until the test ends.
func listen(t testing.TB, serve func(socket net.Conn)) (addr string) {
	t.Helper()
	l, err := net.Listen("tcp", freshAddr())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			socket, err := l.Accept()
			if err != nil {
				return
			}
			serve(socket)
		}
	}()
	return l.Addr().String()
}

// provide serves with machines of ours, whose events handle answers.
func provide(t testing.TB, start func() conn, handle func(c conn, now int64, e dubbo.Event)) (addr string, lines chan *line) {
	lines = make(chan *line, 100)
	return listen(t, func(socket net.Conn) {
		c := start()
		lines <- talk(socket, c, func(now int64) {
			for e, ok := c.Poll(); ok; e, ok = c.Poll() {
				handle(c, now, e)
			}
		})
	}), lines
}

// consumer is a client's machine of ours, that a test can wait for.
type consumer struct {
	*line
	conn conn
	told map[uint64]chan dubbo.Event
	all  chan dubbo.Event // those that are no answers
}

func connect(t testing.TB, addr string, c conn) *consumer {
	t.Helper()
	socket, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { socket.Close() })
	k := &consumer{conn: c, told: map[uint64]chan dubbo.Event{}, all: make(chan dubbo.Event, 1000)}
	k.line = talk(socket, c, func(int64) {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			if e.Kind == dubbo.Returned {
				k.told[e.ID] <- e
			} else {
				k.all <- e
			}
		}
	})
	return k
}

// call waits for what becomes of a call.
func (k *consumer) call(t testing.TB, i dubbo.Invocation) dubbo.Event {
	t.Helper()
	told := make(chan dubbo.Event, 1)
	failed := make(chan error, 1)
	k.do <- func(now int64) {
		id, err := k.conn.Call(now, i, dubbo.Options{TimeoutMicros: patience.Microseconds()})
		k.told[id] = told
		failed <- err
	}
	if err := <-failed; err != nil {
		t.Fatal(err)
	}
	return <-told
}
