package zeromq

import (
	"bufio"
	_ "embed"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"strconv"
	"testing"
	"time"

	"grapevine/protocols/zeromq/zeromqtest"
	"grapevine/tests/interop/external"
	"grapevine/tests/interop/ports"
)

//go:embed testdata/sockets.py
var sockets string

// patience is how long something that is to come may take.
const patience = 10 * time.Second

// Libzmq is libzmq, in a process of Python.
type Libzmq struct {
	t   testing.TB
	in  io.Writer
	out *bufio.Reader
}

// StartLibzmq starts one, which ends with the test.
func StartLibzmq(t testing.TB) *Libzmq {
	t.Helper()
	external.NeedPython(t, "zmq")
	run := exec.Command(external.Python, "-c", sockets)
	in, _ := run.StdinPipe()
	out, _ := run.StdoutPipe()
	errors, _ := run.StderrPipe()
	if err := run.Start(); err != nil {
		t.Fatal(err)
	}
	told := make(chan string)
	go func() {
		b, _ := io.ReadAll(errors)
		told <- string(b)
	}()
	t.Cleanup(func() {
		in.Close()
		if text := <-told; text != "" {
			t.Error(text)
		}
		run.Wait()
	})
	return &Libzmq{t, in, bufio.NewReader(out)}
}

// Do passes a call on.
func (r *Libzmq) Do(verb, name string, args []string) (parts [][]byte, said string) {
	words := append([]string{}, args...)
	switch verb {
	case "send", "try", "subscribe", "unsubscribe":
		for i, part := range args {
			words[i] = hex.EncodeToString([]byte(part))
		}
	}
	line, _ := json.Marshal([]any{verb, name, words})
	fmt.Fprintf(r.in, "%s\n", line)
	answer, err := r.out.ReadBytes('\n')
	if err != nil {
		r.t.Fatalf("libzmq's process has ended at %s %s", verb, name)
	}
	var list []string
	if json.Unmarshal(answer, &list) != nil || list == nil {
		json.Unmarshal(answer, &said)
		return nil, said
	}
	for _, part := range list {
		b, _ := hex.DecodeString(part)
		parts = append(parts, b)
	}
	return parts, ""
}

// Wait waits for the other end.
func (*Libzmq) Wait() { time.Sleep(time.Millisecond) }
func (*ours) Wait()   { time.Sleep(time.Millisecond) }
func (*mixed) Wait()  { time.Sleep(time.Millisecond) }

// ours are our sockets.
type ours struct {
	t     testing.TB
	hosts map[string]*host
}

func startOurs(t testing.TB) *ours {
	o := &ours{t, map[string]*host{}}
	t.Cleanup(func() {
		for _, h := range o.hosts {
			h.end()
			h.dissect(t)
		}
	})
	return o
}

// Do does a call.
func (o *ours) Do(verb, name string, args []string) (parts [][]byte, said string) {
	h := o.hosts[name]
	var m [][]byte
	for _, part := range args {
		m = append(m, []byte(part))
	}
	switch verb {
	case "new":
		o.hosts[name] = newHost(zeromqtest.Kind(args[0]), zeromqtest.Options(args[1:]), uint64(len(o.hosts)))
	case "bind":
		if err := h.listen(args[0][len("tcp://"):]); err != nil {
			return nil, "EADDRINUSE"
		}
	case "connect":
		h.ends = append(h.ends, args[0][len("tcp://"):])
		h.do(func(now int64) { h.socket.Connect(now, len(h.ends)) })
	case "subscribe":
		h.do(func(now int64) { h.socket.Subscribe(now, args[0]) })
	case "unsubscribe":
		h.do(func(now int64) { h.socket.Unsubscribe(now, args[0]) })
	case "close":
		h.close()
	case "send", "try":
		return nil, zeromqtest.Said(h.send(verb == "send", m))
	case "take", "look":
		parts, err := h.take(verb == "take")
		if err != nil {
			return nil, zeromqtest.Said(err)
		}
		return parts, ""
	case "stream":
		count, _ := strconv.Atoi(args[0])
		size, _ := strconv.Atoi(args[1])
		for i := range count {
			if err := h.send(true, [][]byte{strconv.AppendInt(nil, int64(i), 10), make([]byte, size)}); err != nil {
				return nil, err.Error()
			}
		}
	case "drain":
		count, _ := strconv.Atoi(args[0])
		for i := range count {
			m, err := h.take(true)
			if err != nil || string(m[0]) != strconv.Itoa(i) {
				return nil, fmt.Sprintf("message %d is %q: %v", i, m, err)
			}
		}
		return nil, "ok"
	}
	return nil, ""
}

// mixed gives each socket of a script to one of two players, and each a port. To the
// players their names begin with the script's.
type mixed struct {
	t       testing.TB
	script  string
	which   func(name string) zeromqtest.Player
	players map[string]zeromqtest.Player
	ports   map[string]string
}

func newMixed(t testing.TB, which func(name string) zeromqtest.Player) *mixed {
	return &mixed{t, t.Name(), which, map[string]zeromqtest.Player{}, map[string]string{}}
}

// Do has the socket's player do a call.
func (m *mixed) Do(verb, name string, args []string) (parts [][]byte, said string) {
	switch verb {
	case "new":
		m.players[name] = m.which(name)
	case "bind":
		args = []string{m.port(name)}
	case "connect":
		args = []string{m.port(args[0])}
	}
	return m.players[name].Do(verb, m.script+" "+name, args)
}

func (m *mixed) port(name string) string {
	if m.ports[name] == "" {
		m.ports[name] = fmt.Sprint("tcp://127.0.0.1:", ports.Free(m.t, 1)[0])
	}
	return m.ports[name]
}
