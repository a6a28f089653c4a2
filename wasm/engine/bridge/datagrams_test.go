package bridge

import (
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/labs"
)

// answer is what comes to a socket within a time, nil if nothing does.
func answer(socket net.PacketConn, within time.Duration) []byte {
	b := make([]byte, 2000)
	socket.SetReadDeadline(time.Now().Add(within))
	n, _, err := socket.ReadFrom(b)
	if err != nil {
		return nil
	}
	return b[:n]
}

// A program's datagram reaches the node at the address where it was sent to, and the
// answer comes from there. Who has sent nothing that a node understands is sent nothing.
func TestDatagrams(t *testing.T) {
	b, err := New(labs.Find("gossip/membership"), requestFor("n=5", "period=100ms", "timeout=50ms", "-script", os.DevNull))
	if err != nil {
		t.Fatal(err)
	}
	run(t, b)
	member := b.Nodes()[4]
	socket, err := net.Dial("udp", member.Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	// As memberlist writes them: a ping, and news of a member.
	fmt.Fprint(socket, "\x00\x82\xa5SeqNo\x07\xa4Node\xa8", member.Node)
	if reply := answer(socket.(net.PacketConn), time.Minute); !strings.Contains(string(reply), "\xa5SeqNo\x07") {
		t.Errorf("the answer to a ping is %q", reply)
	}

	silent, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	port := silent.LocalAddr().(*net.UDPAddr).Port
	fmt.Fprintf(socket, "\x04\x84\xa4Addr\xa4\x7f\x00\x00\x01\xabIncarnation\x01\xa4Node\xa6silent\xa4Port\xcd%s", []byte{byte(port >> 8), byte(port)})
	if b := answer(silent, 2*time.Second); b != nil {
		t.Errorf("a port that was only spoken of is sent %q", b)
	}
}

// Only this machine's programs can take part, and both kinds of port have to be free.
func TestDatagramsStayHere(t *testing.T) {
	open := func(advertise, address string, remote bool) error {
		b, err := New(labs.Find("gossip/membership"), requestFor("n=5"))
		if err != nil {
			t.Fatal(err)
		}
		b.Advertise = advertise
		err = b.Listen(address, remote)
		for _, l := range b.listeners {
			l.Close()
		}
		b.live.closeSockets()
		return err
	}
	taken := takeUDP(t, 6)
	port := taken.LocalAddr().(*net.UDPAddr).Port
	for _, c := range []struct {
		advertise, address string
		remote             bool
		want               string
	}{
		{"", "", false, ""},
		{"", "", true, "neither -allow-remote nor -advertise"},
		{"example", "", false, "neither -allow-remote nor -advertise"},
		{"", "[::1]:0", false, "expected an address such as -listen 127.0.0.1:7946"},
		{"", "0.0.0.0:0", false, "other machines could reach that"},
		{"", taken.LocalAddr().String(), false, fmt.Sprintf("port %d of UDP is in use by another program, and this lab needs %d to %d, of TCP and of UDP", port, port, port+5)},
	} {
		err := open(c.advertise, c.address, c.remote)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("-advertise %q -listen %q, remote %v: %v, expected %q", c.advertise, c.address, c.remote, err, c.want)
		}
	}
}

// takeUDP takes a port of UDP from which on n ports of TCP are free. It looks below the
// ports that systems give to whoever asks for any, so that none is taken meanwhile.
func takeUDP(t *testing.T, n int) net.PacketConn {
	t.Helper()
search:
	for first := 20000; first < 30000; first += n {
		for port := first; port < first+n; port++ {
			l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
			if err != nil {
				continue search
			}
			l.Close()
		}
		socket, err := net.ListenPacket("udp", fmt.Sprintf("127.0.0.1:%d", first))
		if err == nil {
			t.Cleanup(func() { socket.Close() })
			return socket
		}
	}
	t.Fatal("no ports are free")
	return nil
}

func requestFor(settings ...string) *cmdline.Request {
	var r cmdline.Request
	if err := r.Parse(append([]string{"gossip/membership"}, settings...)); err != nil {
		panic(err)
	}
	return &r
}
