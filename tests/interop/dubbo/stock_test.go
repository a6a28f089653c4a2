//lint:file-ignore SA1019 as in orders_test.go

package dubbo_test

import (
	"bytes"
	"context"
	"flag"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"dubbo.apache.org/dubbo-go/v3/config"
	tri "dubbo.apache.org/dubbo-go/v3/protocol/triple/triple_protocol"

	"grapevine/protocols/dubbo"
)

// The server under test, if it is not one of ours in this program: the tests of the
// bridge name one of the lab's providers.
var (
	target = flag.String("target", "", "`HOST:PORT` of a provider of grapevine.Orders")
	speaks = flag.String("speaks", "dubbo", "what the target speaks: dubbo, or tri for Triple")
	busy   = flag.Bool("busy", false, "the target has one thread, and that works for longer than the test")
)

// underTest is the target, or one of ours.
func underTest(t testing.TB) (addr string) {
	if *target != "" {
		return *target
	}
	addr, _ = provide(t, func() conn { return dubbo.NewServer(dubbo.Config{}) }, sell)
	return addr
}

// client returns a function that places an order by dubbo-go, over one connection.
func client(t testing.TB, addr string) func(id int64) (Receipt, error) {
	t.Helper()
	if *speaks == "dubbo" {
		orders := &Orders{}
		refer(t, addr, orders, plain)
		return func(id int64) (r Receipt, err error) {
			got, err := orders.Place(context.Background(), tea(id))
			if err == nil {
				r = *got
			}
			return r, err
		}
	}
	alive := &http.Client{Transport: &http.Transport{Protocols: onlyHTTP2(), HTTP2: &http.HTTP2Config{SendPingTimeout: 100 * time.Millisecond}}}
	orders := tri.NewClient(alive, "http://"+addr+"/grapevine.Orders/place", tri.WithHessian2(), tri.WithTimeout(patience))
	return func(id int64) (r Receipt, err error) {
		into := &r
		err = orders.CallUnary(context.Background(), tri.NewRequest([]interface{}{tea(id)}), tri.NewResponse(&into))
		return *into, err
	}
}

func tea(id int64) *Order { return &Order{ID: id, Customer: "Ada", Item: "tea", Count: 2} }

// TestStockClient: dubbo-go places orders at the provider under test, and keeps the
// connection by heartbeats in between.
func TestStockClient(t *testing.T) {
	if *busy {
		t.Skip("the target is busy")
	}
	w := watch(t, underTest(t))
	place := client(t, w.addr)
	for _, id := range []int64{900_001, 900_002} {
		if r, err := place(id); err != nil || r.ID != id || r.Cents == 0 {
			t.Fatalf("order %d: %+v, %v", id, r, err)
		}
		w.waitForHeartbeat()
	}
	if len(w.dialled) != 1 {
		t.Errorf("%d connections, expected one", len(w.dialled))
	}
	if *speaks == "tri" { // and by the client that dubbo-go's older configuration has
		orders := &Orders{}
		refer(t, w.addr, orders, func(b *config.ReferenceConfigBuilder) {
			b.SetProtocol("tri").SetURL("tri://" + w.addr).SetSerialization("hessian2")
		})
		if r, err := orders.Place(context.Background(), tea(900_003)); err != nil || r.ID != 900_003 {
			t.Errorf("%+v, %v", r, err)
		}
	}
}

// TestStockClientRefused: of two calls at a time the target's only thread takes one.
func TestStockClientRefused(t *testing.T) {
	if !*busy {
		t.Skip("the target is not busy")
	}
	place := client(t, *target)
	failed := make(chan error, 2)
	for id := range int64(2) {
		go func() { _, err := place(900_001 + id); failed <- err }()
	}
	if err := <-failed; err == nil || !strings.Contains(err.Error(), "thread pool is exhausted") {
		t.Errorf("the first to come back has %v, expected that no thread was free", err)
	}
}

// watched is an address that passes on to another, and what came back from there.
type watched struct {
	addr    string
	dialled chan net.Conn
	mu      sync.Mutex
	heard   bytes.Buffer
}

func watch(t testing.TB, to string) *watched {
	w := &watched{dialled: make(chan net.Conn, 10)}
	w.addr = listen(t, func(socket net.Conn) {
		there := dial(t, to)
		w.dialled <- there
		go func() { io.Copy(there, socket); there.Close() }()
		go func() { io.Copy(io.MultiWriter(socket, w), there); socket.Close() }()
	})
	return w
}

func (w *watched) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.heard.Write(b)
}

// waitForHeartbeat waits until the server has answered one more.
func (w *watched) waitForHeartbeat() {
	answer := "\x00\x00\x08\x06\x01\x00\x00\x00\x00" // an HTTP/2 PING with ACK
	if *speaks == "dubbo" {
		answer = "\xda\xbb\x22\x14" // an event of Hessian 2, answered: OK
	}
	w.mu.Lock()
	w.heard.Reset()
	for !strings.Contains(w.heard.String(), answer) {
		w.mu.Unlock()
		time.Sleep(10 * time.Millisecond)
		w.mu.Lock()
	}
	w.mu.Unlock()
}

// BenchmarkStockClient is an order placed by dubbo-go over dubbo://, ten at a time: at
// the provider under test, and at dubbo-go's own.
//
//	go test -run xxx -bench Stock -target HOST:PORT
func BenchmarkStockClient(b *testing.B) {
	b.Run("ours", func(b *testing.B) { benchPlace(b, underTest(b)) })
	b.Run("stock", func(b *testing.B) { benchPlace(b, shopAddr) })
}

func benchPlace(b *testing.B, addr string) {
	orders := &Orders{}
	refer(b, addr, orders, plain)
	b.SetParallelism(5)
	b.ResetTimer()
	b.RunParallel(func(p *testing.PB) {
		for p.Next() {
			if r, err := orders.Place(context.Background(), tea(900_001)); err != nil || r.ID != 900_001 {
				b.Errorf("%+v, %v", r, err)
				return
			}
		}
	})
}
