package bridge

import (
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"grapevine/tests/interop/thrift"
	"grapevine/wasm/engine/labtest"
)

// TestThrift: the virtual servers pass Apache's cross test, each protocol over each
// transport, and with the service's name in front of the function's.
func TestThrift(t *testing.T) {
	t.Parallel()
	var servers []thrift.Server
	for _, transport := range []string{"buffered", "framed", "http"} {
		for i, address := range playThrift(t, "transport="+transport) {
			servers = append(servers, thrift.Server{Protocol: []string{"binary", "compact", "json"}[i], Transport: transport, Address: address})
			if transport == "framed" {
				servers = append(servers, thrift.Server{Protocol: []string{"multi", "multic", "multij"}[i], Transport: transport, Address: address})
			}
		}
	}
	header := playThrift(t, "transport=header")[0]
	thrift.RunTheirClient(t, append(servers, thrift.Server{Protocol: "header", Transport: "buffered", Address: header}))
}

// playThrift bridges the lab without delays: what remains is the protocol.
func playThrift(t *testing.T, more ...string) (servers []string) {
	return Play(t, append([]string{"rpc/thrift", "calls=1", "delay=0s", "work=0s"}, more...)...)
}

// TestThriftOrders: a stock client places orders at a virtual server, and has to wait
// for as long as the server works on one.
func TestThriftOrders(t *testing.T) {
	t.Parallel()
	thrift.RunOrders(t, playThrift(t)[0], false)
	thrift.RunOrders(t, playThrift(t, "work=60s")[0], true)
}

// Thrift's clients print no more than "TSocket read 0 bytes" when they speak otherwise
// than the server. And netcat ends its side of the connection behind the call.
func TestThriftFromStrangers(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "rpc/thrift", "delay=0s", "work=10ms")
	ask := func(said string) string {
		conn, err := net.Dial("tcp", cluster.Addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		io.WriteString(conn, said)
		conn.(*net.TCPConn).CloseWrite()
		answer, _ := io.ReadAll(conn)
		return string(answer)
	}
	const call = "\x80\x01\x00\x01\x00\x00\x00\x08testVoid\x00\x00\x00\x07\x00"
	if got, want := ask("\x00\x00\x00\x15"+call), "\x00\x00\x00\x15\x80\x01\x00\x02\x00\x00\x00\x08testVoid\x00\x00\x00\x07\x00"; got != want {
		t.Errorf("the answer is %q, expected %q", got, want)
	}
	if told := cluster.Told(); strings.Contains(told, "expects") {
		t.Errorf("a call that fits is told of: %s", told)
	}
	ask(call)
	want := "server/0 expects TBinaryProtocol over TFramedTransport, and a program speaks TBinaryProtocol over TBufferedTransport to it: change the program, or give the bridge protocol=binary transport=buffered"
	if told := cluster.Told(); !strings.Contains(told, want) {
		t.Errorf("the bridge tells %q, expected %q in it", told, want)
	}
	ask("\x78\xda\x6a\x60\x64\x60\x04\x00")
	want = "server/0 expects TBinaryProtocol over TFramedTransport, and a program packs its calls by TZlibTransport: take that out of the program"
	if told := cluster.Told(); !strings.Contains(told, want) {
		t.Errorf("the bridge tells %q, expected %q in it", told, want)
	}
	ask("\x00\x00\x00\x10" + `{"metadata": {}}`)
	want = "server/0 expects TBinaryProtocol over TFramedTransport, and a program speaks thriftpy's own JSON"
	if told := cluster.Told(); !strings.Contains(told, want) {
		t.Errorf("the bridge tells %q, expected %q in it", told, want)
	}
	ask("\x00\xff\xff\xff\x80\x01\x00\x01" + strings.Repeat("x", 10)) // is cut off
	ask("\x01\x00\x00\x01\x80\x01\x00\x01")
	want = "server/0 ends the connection of a program: thrift: a frame of 16777217 bytes is announced, expected at most 16777216"
	if told := cluster.Told(); !strings.Contains(told, want) {
		t.Errorf("the bridge tells %q, expected %q in it", told, want)
	}
}

// A page's scripts speak JSON; over HTTP, only a request's body says so.
func TestThriftProtocolOverHTTP(t *testing.T) {
	t.Parallel()
	for protocol, want := range map[string]string{
		"json":   "",
		"binary": "server/0 expects TBinaryProtocol over THttpClient, and a program speaks TJSONProtocol over THttpClient to it: change the program, or give the bridge protocol=json transport=http",
	} {
		cluster := labtest.Start(t, "rpc/thrift", "delay=0s", "work=10ms", "transport=http", "protocol="+protocol)
		preflight, err := http.NewRequest(http.MethodOptions, "http://"+cluster.Addr, nil)
		if err != nil {
			t.Fatal(err)
		}
		if answer, err := http.DefaultClient.Do(preflight); err != nil {
			t.Fatal(err)
		} else {
			answer.Body.Close() // the call comes on the same connection
		}
		if answer, err := http.Post("http://"+cluster.Addr, "application/x-thrift", strings.NewReader(`[1,"testVoid",1,7,{}]`)); err == nil {
			answer.Body.Close()
		}
		if told := cluster.Told(); want == "" && told != "" || !strings.Contains(told, want) {
			t.Errorf("%s: the bridge tells %q, expected %q in it", protocol, told, want)
		}
	}
}

// Clients let a program put TFramedTransport around THttpClient, as around a socket.
func TestThriftFramesOverHTTP(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "rpc/thrift", "delay=0s", "work=10ms", "transport=http")
	const framed = "\x00\x00\x00\x15\x80\x01\x00\x01\x00\x00\x00\x08testVoid\x00\x00\x00\x07\x00"
	if answer, err := http.Post("http://"+cluster.Addr, "application/x-thrift", strings.NewReader(framed)); err == nil {
		answer.Body.Close()
	}
	want := "server/0 expects TBinaryProtocol over THttpClient, and a program puts TFramedTransport around its calls: take that out of the program"
	if told := cluster.Told(); !strings.Contains(told, want) {
		t.Errorf("the bridge tells %q, expected %q in it", told, want)
	}
}
