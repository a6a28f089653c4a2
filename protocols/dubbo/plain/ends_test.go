package plain

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/triple"
)

// netcat says that it sends no more when its input has ended, and waits for the answers.
func TestAnswersAfterTheLastLine(t *testing.T) {
	c := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	c.Receive(0, []byte("invoke place(1)\ninvoke place(2)\n"))
	c.Closed(0)
	if got := talk(c, nil); !strings.Contains(got, `"got":[1]`) || !strings.Contains(got, `"got":[2]`) || !strings.Contains(got, "(ended)") {
		t.Errorf("%q, expected both results and the end", got)
	}
}

// So does a program of dubbo:// that is played from a file.
func TestAnswersAfterTheLastCall(t *testing.T) {
	client, c := dubbo.NewClient(dubbo.Config{}), NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	if _, err := client.Call(0, dubbo.Invocation{Service: offer.Service, Method: "place"}, dubbo.Options{}); err != nil {
		t.Fatal(err)
	}
	c.Receive(0, client.Output())
	c.Closed(0)
	call, _ := c.Poll()
	if e, ok := c.Poll(); ok {
		t.Fatalf("%+v before the call is answered", e)
	}
	c.Refuse(0, call.ID, dubbo.ServiceError, "sold out")
	if got := talk(c, nil); !strings.Contains(got, "sold out") || strings.Count(got, "(ended)") != 1 {
		t.Errorf("%q, expected the answer and one end", got)
	}
}

// Who asks for the connection's end may wait for it: so ApacheBench does. Node and Python
// send their next request there, unless the answer announces the end.
func TestLastRequest(t *testing.T) {
	for _, head := range []string{"HTTP/1.0", "HTTP/1.1\r\nConnection: close"} {
		got := talk(NewJSON(triple.NewServer(triple.Config{}), offer), []byte("GET /grapevine.Orders/place?id=7 "+head+"\r\n\r\n"))
		if !strings.Contains(got, "200 OK") || !strings.Contains(got, "\r\nConnection: close\r\n") || !strings.Contains(got, "(ended)") {
			t.Errorf("%q: %q, expected an answer that announces the end, and the end", head, got)
		}
	}
}

// A body by HTTP/1.1 may be as long as any other message of Dubbo's.
func TestLongBody(t *testing.T) {
	body := `["tea"` + strings.Repeat(" ", 2<<20) + "]"
	request := fmt.Appendf(nil, "POST /grapevine.Orders/place HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", len(body), body)
	if got := talk(NewJSON(triple.NewServer(triple.Config{}), offer), request); !strings.HasSuffix(got, `"got":["tea"]}`) {
		t.Errorf("%q, expected the result", got)
	}
}

func TestTooMuchIsTold(t *testing.T) {
	c := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	c.Receive(0, []byte("invoke place('"+strings.Repeat("x", 1<<20)))
	if e, _ := c.Poll(); e.Kind != dubbo.Ended || e.Err == nil || !strings.Contains(e.Err.Error(), "more than 1048576 bytes") {
		t.Errorf("%+v, expected the end, and the limit as its reason", e)
	}
}
