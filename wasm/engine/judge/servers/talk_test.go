package servers

import (
	"net"
	"strings"
	"testing"
	"time"
)

// A grader that shortens -wait still finds a server that says what it must not.
func TestHowLongTheJudgeListensForWhatMustNotCome(t *testing.T) {
	const ms = time.Millisecond
	for wait, want := range map[time.Duration]time.Duration{400 * ms: 100 * ms, time.Second: 200 * ms, usualWait: 200 * ms, time.Minute: 2400 * ms} {
		if got := (&talk{wait: wait}).moment(200 * ms); got != want {
			t.Errorf("-wait %v: %v, expected %v", wait, got, want)
		}
	}
}

func TestTooNewDoesNotSayThatVersion0WasAskedFor(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		if conn, err := l.Accept(); err == nil {
			defer conn.Close()
			conn.Read(make([]byte, 1000))
			// Error 35, with the fields of version 4.
			conn.Write([]byte("\x00\x00\x00\x13\x00\x00\x00\x01\x00\x23\x02\x00\x12\x00\x00\x00\x04\x00\x00\x00\x00\x00\x00"))
		}
	}()
	status, said := run(t, "kafka", l.Addr().String(), "-stage", "too-new", "-wait", "1m")
	if status != failed || !strings.Contains(said, "version 0, which every client can read") {
		t.Errorf("status %d:\n%s", status, said)
	}
}

func TestJudgesAtOneServerTakeDifferentNames(t *testing.T) {
	var one, other server
	for range 1000 {
		if name := one.fresh(); name == other.fresh() {
			t.Fatalf("both take %s", name)
		}
	}
}

// endless is the address of a server that writes until its one client hangs up.
func endless(t *testing.T, next func() []byte) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		if conn, err := l.Accept(); err == nil {
			defer conn.Close()
			for err == nil {
				_, err = conn.Write(next())
			}
		}
	}()
	return l.Addr().String()
}

func TestAFloodIsNotKept(t *testing.T) {
	t.Parallel()
	beats, writes := []byte(strings.Repeat("\n", 1<<20)), 0
	at := endless(t, func() []byte {
		if writes++; writes > 40 { // so that a judge without a limit does not take all memory
			return []byte("CONNECTED\n\n\x00")
		}
		return beats
	})
	if status, said := run(t, "stomp", at, "-stage", "connect", "-wait", "1m"); status != failed || !strings.Contains(said, "writes without end") {
		t.Errorf("status %d: %s", status, said)
	}
}
