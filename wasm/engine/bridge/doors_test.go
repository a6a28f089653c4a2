package bridge

import (
	"context"
	"errors"
	"io"
	"net"
	"syscall"
	"testing"
	"time"

	"grapevine/wasm/sim"
)

func mustDo(t *testing.T, b *Bridge, actions ...string) {
	t.Helper()
	for _, action := range actions {
		if err := b.Do(action); err != nil {
			t.Fatal(err)
		}
	}
}

// taken is a connection to the echo that has become a stream.
func taken(t *testing.T, b *Bridge) *net.TCPConn {
	t.Helper()
	c := dial(t, b, 0)
	c.SetDeadline(time.Now().Add(10 * time.Second))
	c.Write([]byte("x"))
	if _, err := io.ReadFull(c, make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	return c
}

func refuses(addr string) bool {
	c, err := net.Dial("tcp", addr)
	if err == nil {
		c.Close()
	}
	return errors.Is(err, syscall.ECONNREFUSED)
}

// A node that is down from the start refuses, and answers after its restart.
func TestDownAtStart(t *testing.T) {
	b := start(t, "0s crash server/0")
	<-b.live.serving
	if !refuses(b.Nodes()[0].Addr) {
		t.Error("a node that is down takes connections")
	}
	mustDo(t, b, "restart server/0")
	taken(t, b)
}

// A bridge that ends while a node is down opens no door afterwards.
func TestEndsWhileDown(t *testing.T) {
	b := start(t)
	taken(t, b)
	mustDo(t, b, "crash server/0")
	b.live.end()
	if b.Do("restart server/0") == nil || b.live.doors[0].listener != nil || b.live.doors[1].listener != nil {
		t.Errorf("the doors after the end: %v", b.live.doors)
	}
}

// A node whose port another program has had meanwhile gets it back when it is free.
func TestPortTakenMeanwhile(t *testing.T) {
	b := start(t)
	taken(t, b)
	mustDo(t, b, "crash server/0")
	addr := b.Nodes()[0].Addr
	other, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	mustDo(t, b, "restart server/0")
	other.Close()
	ctx, stop := context.WithTimeout(t.Context(), 10*time.Second)
	defer stop()
	for !answers(t, b) {
		if time.Sleep(time.Millisecond); ctx.Err() != nil {
			t.Fatal("the node never listens again")
		}
	}
}

// A crash resets a program that only listens, also if the restart comes in the same instant.
func TestRestartAtOnce(t *testing.T) {
	b := start(t)
	c := taken(t, b)
	b.live.mu.Lock()
	net, at := b.live.play.World.Net, b.live.now()+sim.Second // by when the stream is quiet
	for _, text := range []string{"crash server/0", "restart server/0"} {
		action, err := net.ParseAction(at, text)
		if err = errors.Join(err, net.Schedule(action)); err != nil {
			t.Error(err)
		}
	}
	b.live.settle(b.live.advance(at))
	b.live.mu.Unlock()
	if !wasReset(c) {
		t.Error("the connection has outlived its node")
	}
}

// What a connection had left to say when it was reset is not said later.
func TestResetWithBytesLeft(t *testing.T) {
	b := start(t)
	c := taken(t, b)
	mustDo(t, b, "pause server/0")
	go c.Write(pattern(streamBytes + 1000))
	for left := false; !left; time.Sleep(time.Millisecond) {
		b.live.mu.Lock()
		for one := range b.live.conns[0] {
			left = len(one.chunk) > 0
		}
		b.live.mu.Unlock()
	}
	mustDo(t, b, "pause outside/0")
	answers(t, b) // this one finds the outside paused, which ends the other one
	io.ReadAll(c)
	mustDo(t, b, "resume outside/0", "resume server/0")
	taken(t, b)
}
