package rabbitmq

import (
	"bytes"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
	"grapevine/protocols/rabbitmq/rabbitmqtest"
)

// virtual plays a script to a broker of ours, in virtual time.
type virtual struct {
	config Config
	broker *Broker
	disk   prototest.Disk
	now    int64
	names  map[string]Conn
	closed map[Conn]bool
	last   map[string][]byte // what a broker that is no more had said
}

func (v *virtual) start() {
	v.names, v.closed = map[string]Conn{}, map[Conn]bool{}
	var err error
	if v.broker, err = New(v.now, v.config, &v.disk); err != nil {
		panic(err)
	}
}

func (v *virtual) drain() {
	for e, ok := v.broker.Poll(); ok; e, ok = v.broker.Poll() {
		if e.Kind == Hangup {
			v.closed[e.Conn] = true
		}
	}
}

func (v *virtual) VirtualHost() string { return "/" }

func (v *virtual) Open(name string) {
	v.names[name] = v.broker.Accept(v.now)
	v.drain()
}

func (v *virtual) Write(name string, b []byte) {
	v.broker.Receive(v.now, v.names[name], b)
	v.drain()
}

func (v *virtual) Close(name string) {
	v.broker.Closed(v.now, v.names[name])
	v.drain()
}

func (v *virtual) Do(what string) {
	verb, rest, _ := strings.Cut(what, " ")
	switch verb {
	case "restart":
		v.broker.Shutdown(v.now)
		v.until(v.now + 1000) // the disk finishes
		for name, id := range v.names {
			v.last[name] = append(v.last[name], v.broker.Output(id)...)
		}
		v.again()
	case "crash":
		v.again()
	case "wait":
		millis, _ := strconv.ParseInt(rest, 10, 64)
		v.until(v.now + millis*1000)
	default:
		panic(what)
	}
}

// again starts the broker anew. Its connections are no more.
func (v *virtual) again() {
	v.disk.Crash(v.now, func(int) int { return 0 })
	old := v.names
	v.start()
	for name := range old {
		v.names[name] = 1 << 60
		v.closed[1<<60] = true
	}
}

// until lets the time pass.
func (v *virtual) until(then int64) {
	for at := v.broker.Deadline(); at <= then; at = v.broker.Deadline() {
		v.now = max(v.now, at)
		v.broker.Tick(v.now)
		v.drain()
	}
	v.now = then
}

// Read lets the time pass, if it is to wait, until there is something to read: a
// confirm needs the disk.
func (v *virtual) Read(name string, wait bool) (b []byte, closed bool) {
	id := v.names[name]
	if b = v.last[name]; len(b) > 0 {
		delete(v.last, name)
		return b, true
	}
	for until := v.now + 1_000_000; ; {
		for out := v.broker.Output(id); len(out) > 0; out = v.broker.Output(id) {
			b = append(b, out...)
			v.broker.Sent(id, len(out))
			v.drain()
		}
		at := v.broker.Deadline()
		if len(b) > 0 || v.closed[id] || !wait || at > until {
			return b, v.closed[id]
		}
		v.until(max(v.now, at))
	}
}

// TestScripts: ours answers as the real RabbitMQ did when the scripts were
// recorded; tests/interop/rabbitmq asks it again.
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no scripts", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			v := newVirtual(Config{Wall: func(now int64) int64 { return 1_700_000_000_000 + now/1000 }})
			if difference := prototest.Difference(rabbitmqtest.Play(string(text), v, false), string(text)); difference != "" {
				t.Error(difference)
			}
		})
	}
}

// lagging is a broker that takes a publish only when time passes.
type lagging struct {
	*virtual
	waiting []byte
}

func (l *lagging) Write(name string, b []byte) {
	if bytes.Contains(b, []byte("late")) {
		l.waiting = append(l.waiting, b...)
		return
	}
	l.virtual.Write(name, b)
}

func (l *lagging) Do(what string) {
	l.virtual.Write("a", l.waiting)
	l.waiting = nil
	l.virtual.Do(what)
}

// TestPlayPatiently: a count that lags is waited for, and a wrong one is written down.
func TestPlayPatiently(t *testing.T) {
	const script = `a.1> queue.declare queue=q
a.1< queue.declare-ok queue=q
a.1> basic.publish routing-key=q | | late
a.1> queue.declare queue=q passive
a.1< queue.declare-ok queue=q message-count=1
`
	if got := rabbitmqtest.Play(script, &lagging{virtual: newVirtual(Config{})}, false); got == script {
		t.Error("Play has asked again")
	}
	for _, listed := range []string{script, strings.Replace(script, "count=1", "count=2", 1)} {
		got := rabbitmqtest.PlayPatiently(listed, &lagging{virtual: newVirtual(Config{})})
		if difference := prototest.Difference(got, script); difference != "" {
			t.Error(difference)
		}
	}
}
