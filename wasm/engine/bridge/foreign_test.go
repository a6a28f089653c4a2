package bridge

import (
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/labs"
)

// Who speaks what no node does is not understood, and whoever runs the bridge hears why.
func TestProgramsThatSpeakOtherwise(t *testing.T) {
	says := func(first string) func(string) { return func(addr string) { visit(t, addr, first) } }
	for advice, come := range map[string]func(addr string){
		"turn TLS off there": func(addr string) {
			if c, err := tls.Dial("tcp", addr, &tls.Config{InsecureSkipVerify: true}); err == nil {
				c.Close()
				t.Error("the nodes speak TLS")
			}
		},
		"take a client that speaks STOMP":       says("\x00\x00\x00\xf0\x01ActiveMQ\x00\x00\x00\x0c\x01"),
		"a page opens a WebSocket":              says("GET / HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n"),
		"a program speaks MQTT":                 says("\x10\x0d\x00\x04MQTT\x04\x02\x00\x3c\x00\x01a"),
		"speaks MQTT to":                        says("\x10\x8c\x01\x00\x04MQTT\x04\x02\x00\x3c\x00\x80" + strings.Repeat("a", 128)),
		"take a client that speaks AMQP 0-9-1,": says("AMQP\x03\x01\x00\x00"),
	} {
		b := bridge(t, &echoLab)
		var out bytes.Buffer
		b.Tell(&out)
		for range 2 {
			come(b.Nodes()[0].Addr)
		}
		b.live.mu.Lock()
		if got := out.String(); strings.Count(got, advice) != 1 || strings.Count(got, "\n") != 1 {
			t.Errorf("told %q, expected once to %s", got, advice)
		}
		b.live.mu.Unlock()
	}
}

// visit says something to a node, and waits until it hangs up.
func visit(t *testing.T, addr, words string) {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.Write([]byte(words))
	c.(*net.TCPConn).CloseWrite()
	io.Copy(io.Discard, c)
}

// Whom a node hangs up on hears no more than that; whoever runs the bridge hears why.
func TestProgramsThatAreHungUpOn(t *testing.T) {
	listOffsets := "\x00\x00\x00\x13\x00\x02\x00\x00\x00\x00\x00\x01\x00\x01x\xff\xff\xff\xff\x00\x00\x00\x00"     // of version 0
	produce := "\x00\x00\x00\x15\x00\x00\x00\x00\x00\x00\x00\x01\x00\x01x\x00\x01\x00\x00\x00\x01\x00\x00\x00\x00" // likewise
	curve := "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x03\x00CURVE" + strings.Repeat("\x00", 47)
	for _, x := range []struct{ lab, words, why string }{
		{"rpc/dubbo", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "speak Triple with protocol=tri"},
		{"rpc/dubbo", "\xda\xbb\xc2\x00\x00\x00\x00\x00\x00\x00\x00\x01\x00\x90\x00\x00", "Data length too large"},
		{"rpc/grpc", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\x00\x00\x00\x04\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x01x", "DATA on stream 1, which is idle"},
		{"queue/ptp", listOffsets, "its client speaks as before Kafka 2.1"},
		{"queue/ptp", produce, "its client speaks as before Kafka 2.1"},
		{"queue/ptp", "GET / HTTP/1.1\r\n\r\n", "is the peer speaking Kafka"},
		{"queue/rabbitmq", "GET /api/overview HTTP/1.1\r\n\r\n", "RabbitMQ's management plugin is not here"},
		{"queue/rabbitmq", "\x00\x00\x00\x0c\x00\x11\x00\x01\x00\x00\x00\x01\x00\x00\x00\x00", "read the stream by AMQP 0-9-1"},
		{"queue/rabbitmq", "CONNECT\naccept-version:1.2\n\n\x00", "queue/activemq speaks it"},
		{"queue/zeromq", curve[:12] + "NULL\x00" + curve[17:], "its own must be PUSH"},
		{"queue/zeromq", curve, `the peer's mechanism is "CURVE", and ours "NULL"`},
	} {
		b := bridge(t, labs.Find(x.lab))
		var out bytes.Buffer
		b.Tell(&out)
		visit(t, b.Nodes()[0].Addr, x.words)
		b.live.mu.Lock()
		if got := out.String(); !strings.Contains(got, x.why) {
			t.Errorf("%s: told %q, expected %q", x.lab, got, x.why)
		}
		b.live.mu.Unlock()
	}
}

// Frames on a bare stream have no status in which the program could hear of their limit.
func TestAFrameTooLongForOurRPC(t *testing.T) {
	if got := toldOf(t, "rpc/transport", "transport", "stream", "\x00\x01\x00\x01"); !strings.Contains(got, "a frame's length is 65537") {
		t.Errorf("told %q", got)
	}
}

// Dubbo 3 takes either protocol for the other one, and then waits in vain.
func TestDubboToTriple(t *testing.T) {
	const call = "\xda\xbb\xc2\x00\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00"
	if got := toldOf(t, "rpc/dubbo", "protocol", "tri", call); !strings.Contains(got, "a program speaks dubbo:// to provider/0") {
		t.Errorf("told %q", got)
	}
}

// toldOf returns what the bridge of a lab with one setting tells of a visit to its first node.
func toldOf(t *testing.T, lab, name, value, words string) string {
	t.Helper()
	b, err := New(labs.Find(lab), &cmdline.Request{Run: api.Run{Params: []api.Setting{{Name: name, Value: value}}}})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	run(t, b).Tell(&out)
	visit(t, b.Nodes()[0].Addr, words)
	b.live.mu.Lock()
	defer b.live.mu.Unlock()
	return out.String()
}
