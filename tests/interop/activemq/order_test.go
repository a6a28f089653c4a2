package activemq

import (
	"fmt"
	"net"
	"testing"
	"time"

	"grapevine/protocols/stomp"
)

// TestReceiptComesBeforeItsMessage: a client that gets its own message is told first that
// the broker has it, by SEND and by COMMIT.
func TestReceiptComesBeforeItsMessage(t *testing.T) {
	brokers(t, func(t *testing.T, addr string, _ func()) {
		c, err := net.Dial("tcp", addr)
		must(t, err)
		defer c.Close()
		in := stomp.Reader{Lenient: true}
		next := func() string {
			for {
				f, ok, err := in.Next()
				must(t, err)
				if ok {
					return f.Command
				}
				c.SetReadDeadline(time.Now().Add(patience))
				b := make([]byte, 4096)
				n, err := c.Read(b)
				must(t, err)
				in.Receive(b[:n])
			}
		}
		fmt.Fprint(c, "CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\ndestination:/queue/own\nreceipt:s\n\n\x00")
		next()
		next()
		for i := range 40 {
			if i%2 == 0 {
				fmt.Fprint(c, "SEND\ndestination:/queue/own\npersistent:true\nreceipt:r\n\nx\x00")
			} else {
				fmt.Fprint(c, "BEGIN\ntransaction:t\n\n\x00SEND\ndestination:/queue/own\npersistent:true\ntransaction:t\n\nx\x00COMMIT\ntransaction:t\nreceipt:r\n\n\x00")
			}
			if first, second := next(), next(); first != "RECEIPT" || second != "MESSAGE" {
				t.Fatalf("round %d: %s came before %s", i, first, second)
			}
		}
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
