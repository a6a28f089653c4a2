package grpc_test

import (
	"slices"
	"testing"

	"grapevine/protocols/grpc"
	"grapevine/protocols/http2"
)

// TestContinue: a client that holds its body back until 100 Continue gets its answer,
// whether the request is handed on or refused.
func TestContinue(t *testing.T) {
	for method, status := range map[string]string{"POST": "200", "PUT": "405"} {
		client, server := http2.NewClient(http2.Config{}), grpc.NewServer(grpc.Config{})
		server.TakeRequests(func(r *grpc.Request) { r.Answer(200, "text/plain", string(r.Body)) })
		stream, err := client.Open([]http2.HeaderField{{Name: ":method", Value: method}, {Name: ":scheme", Value: "http"},
			{Name: ":path", Value: "/"}, {Name: ":authority", Value: "here"}, {Name: "expect", Value: "100-Continue"}}, false)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for range 3 {
			server.Receive(0, client.Output())
			client.Sent(len(client.Output()))
			for more := true; more; {
				_, more = server.Poll()
			}
			client.Receive(0, server.Output())
			server.Sent(len(server.Output()))
			for e, ok := client.Poll(); ok; e, ok = client.Poll() {
				if len(e.Fields) > 0 {
					got = append(got, e.Fields[0].Value)
				}
				if e.Kind == http2.Interim {
					client.SendData(stream, []byte("tea"), true)
				}
			}
		}
		if want := []string{"100", status}; !slices.Equal(got, want) {
			t.Errorf("%s: the statuses are %v, expected %v", method, got, want)
		}
	}
}
