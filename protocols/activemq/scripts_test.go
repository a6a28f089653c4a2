package activemq

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"grapevine/protocols/activemq/activemqtest"
	"grapevine/protocols/prototest"
)

// virtual plays a script to a broker of ours, in virtual time.
type virtual struct {
	config Config
	disk   *prototest.Disk // nil: none
	broker *Broker
	now    int64
	names  map[string]Conn
	closed map[Conn]bool
}

func (v *virtual) start() {
	var err error
	v.names, v.closed = map[string]Conn{}, map[Conn]bool{}
	if v.disk == nil {
		v.broker, err = New(v.now, v.config, nil)
	} else {
		v.broker, err = New(v.now, v.config, v.disk)
	}
	if err != nil {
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

func (v *virtual) Open(name string) {
	v.names[name] = v.broker.Accept(v.now, "tcp://10.0.0.1:5000")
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
		v.disk.Crash(v.now, func(int) int { return 0 })
		old := v.names
		v.start()
		for name := range old { // connections that are no more
			v.names[name] = 1 << 60
			v.closed[1<<60] = true
		}
	case "wait":
		millis, _ := strconv.ParseInt(rest, 10, 64)
		for until := v.now + millis*1000; ; {
			if at := v.broker.Deadline(); at > until {
				v.now = until
				return
			} else {
				v.now = max(v.now, at)
			}
			v.broker.Tick(v.now)
			v.drain()
		}
	}
}

func (v *virtual) Read(name string, _ int) (b []byte, closed bool) {
	id := v.names[name]
	for {
		out := v.broker.Output(id)
		if len(out) == 0 {
			return b, v.closed[id]
		}
		b = append(b, out...)
		v.broker.Sent(id, len(out))
		v.drain()
	}
}

// TestScripts: ours answers as the real ActiveMQ did when the scripts were
// recorded; tests/interop/activemq asks it again.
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
			options := activemqtest.ReadOptions(string(text))
			v := &virtual{now: 1, config: Config{Name: "real", MemoryBytes: int64(options.MemoryBytes)}}
			v.config.Wall = func(now int64) int64 { return 1_700_000_000_000 + now/1000 }
			if options.Persistent {
				v.disk = &prototest.Disk{}
				v.config.MemoryBytes = int64(options.DiskBytes)
			}
			v.start()
			got := activemqtest.Play(string(text), v, false)
			if difference := prototest.Difference(got, string(text)); difference != "" {
				t.Error(difference)
			}
		})
	}
}
