package servers

import (
	"bufio"
	"net"
	"strings"
	"testing"

	"grapevine/wasm/engine/labtest"
)

// Only 1.2 has a server hang up after its ERROR, and no version makes it answer an unknown command.
func TestWhatAnUnknownCommandMayLeadTo(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/activemq", "messages=1", "delay=0s").Addr
	staysAfterError := func(version string) relay {
		return relay{asks: replaced("BREW\n", "SEND\ndestination:/queue/brew\nreceipt:brew\n"), says: func(b []byte) []byte {
			return replaced("version:1.2", "version:"+version)(replaced("RECEIPT", "ERROR")(b))
		}}
	}
	for _, c := range []struct {
		name  string
		relay relay
		wait  string
		want  string
	}{
		{"1.0", staysAfterError("1.0"), "1m", `"result": "passed"`},
		{"1.1", staysAfterError("1.1"), "1m", `"result": "passed"`},
		{"1.2", staysAfterError("1.2"), "5s", "after ERROR the connection is still open"},
		{"hangs", relay{asks: replaced("BREW\n", "SEND\ncontent-length:9999\n")}, "5s", "nothing came within 5s, expected ERROR"},
		{"passed over", relay{asks: withoutWords("BREW")}, "5s", `"result": "lacking"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.relay.size = stompSize
			_, said := run(t, "stomp", c.relay.listen(t, to), "-stage", "error", "-wait", c.wait, "-json")
			if !strings.Contains(strings.Join(strings.Fields(said), " "), c.want) {
				t.Errorf("expected %s in %s", c.want, said)
			}
		})
	}
}

// The specification of 1.0 writes "receipt-id: x" in its examples. In later versions the space belongs to the value.
func TestSpacesBehindAHeadersColon(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/activemq", "messages=1", "delay=0s").Addr
	for _, c := range []struct{ version, padded, stage, want string }{
		{"1.0", "version", "connect", `"result": "passed"`},
		{"1.0", "receipt-id", "receipt", `"result": "passed"`},
		{"1.0", "destination", "ack", `"result": "passed"`},
		{"1.1", "receipt-id", "receipt", "RECEIPT has receipt-id: judge-1, expected judge-1"},
		{"1.2", "version", "connect", "CONNECTED has version: 1.2, expected one that the client offers"},
	} {
		t.Run(c.version+" "+c.padded, func(t *testing.T) {
			t.Parallel()
			r := relay{size: stompSize, asks: replaced(offeredVersions, c.version), says: replaced(c.padded+":", c.padded+": ")}
			_, said := run(t, "stomp", r.listen(t, to), "-stage", c.stage, "-wait", "1m", "-json")
			if !strings.Contains(strings.Join(strings.Fields(said), " "), c.want) {
				t.Errorf("expected %s in %s", c.want, said)
			}
		})
	}
}

// A server that dies of an unknown command ends the connection too, and has not passed by that.
func TestDeathByAnUnknownCommand(t *testing.T) {
	t.Parallel()
	diesSaying(t, "")
	diesSaying(t, "ERROR\n\n\x00")
}

func diesSaying(t *testing.T, lastWords string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for alive := true; ; alive = false { // it keeps its port, which another test might get
			conn, err := l.Accept()
			if err != nil {
				return
			}
			if alive {
				frames := bufio.NewReader(conn)
				frames.ReadString(0)
				conn.Write([]byte("CONNECTED\nversion:1.2\n\n\x00"))
				frames.ReadString(0)
				conn.Write([]byte(lastWords))
			}
			conn.Close()
		}
	}()
	if status, said := run(t, "stomp", l.Addr().String(), "-stage", "error", "-wait", "1m"); status != failed || !strings.Contains(said, "the unknown command BREW") {
		t.Errorf("status %d: %s", status, said)
	}
}
