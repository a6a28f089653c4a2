package plain

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/grpc"
)

// TestDemo: who begins with the first program of Dubbo's documents is greeted.
func TestDemo(t *testing.T) {
	hello := dubbo.Invocation{Service: "org.apache.dubbo.demo.DemoService", Version: "1.0.0", Method: "sayHello", Types: "Ljava/lang/String;", Arguments: []hessian.Value{hessian.Text("dubbo")}}
	wrapped := hello
	wrapped.Types, wrapped.Arguments = "Ldemo/Request;", []hessian.Value{hessian.Object("demo.Request", []string{"name"}, hessian.Text("dubbo"))}
	for _, call := range []dubbo.Invocation{hello, dubbo.Generic(hello), wrapped, dubbo.Generic(wrapped)} {
		for _, c := range []struct{ client, server Programs }{
			{dubbo.NewClient(dubbo.Config{}), NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)},
			{triple.NewClient(triple.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)},
		} {
			if _, err := c.client.Call(0, call, dubbo.Options{}); err != nil {
				t.Fatal(err)
			}
			got := ""
			for range 5 {
				c.server.Receive(0, c.client.Output())
				c.client.Sent(len(c.client.Output()))
				for _, ok := c.server.Poll(); ok; _, ok = c.server.Poll() {
				}
				c.client.Receive(0, c.server.Output())
				c.server.Sent(len(c.server.Output()))
				for e, ok := c.client.Poll(); ok; e, ok = c.client.Poll() {
					got += e.Result.Value.Text
				}
			}
			if got != "Hello dubbo" {
				t.Errorf("%T, %s: the answer is %q", c.client, call.Method, got)
			}
		}
	}
	// Programs with a .proto speak gRPC to Triple.
	const chat, nameless = "/chat.Chat/Join", "/helloworld.Greeter/sayHello"
	client, server := grpc.NewClient(grpc.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)
	for method, want := range map[string]string{"/greet.GreetService/Greet": "\x0a\x08Hello me", "/helloworld.Greeter/SayHello": "\x0a\x08Hello me", "/demo.DemoService/SayHello": "\x0a\x08Hello me",
		nameless:                  "\x0a\x06Hello ",
		chat:                      "Service not found:chat.Chat" + has,
		"/greet.TeaService/Greet": "Service not found:greet.TeaService" + has} {
		call, err := client.Call(0, method, grpc.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if method == chat { // its clients wait for an answer, and the stream stays open
			call.Send(grpc.Raw("\x3a\x00"))
		} else if method == nameless {
			call.SendLast(grpc.Raw(""))
		} else {
			call.SendLast(grpc.Raw("\x0a\x02me"))
		}
		if got, _ := heard(client, server); got != want {
			t.Errorf("%s: the answer is %q", method, got)
		}
	}
	web := talk(NewJSON(triple.NewServer(triple.Config{}), offer), []byte("POST /org.apache.dubbo.samples.DemoService/sayHello HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n[\"dubbo\"]"))
	if !strings.HasSuffix(web, "\r\n\r\n\"Hello dubbo\"") {
		t.Errorf("by JSON the answer is %q", web)
	}
}

// TestGreetings: an empty text is left out of a message, and Java's tools add the class.
// Who sends what no greeter takes is not told that the service is missing.
func TestGreetings(t *testing.T) {
	for _, c := range []struct{ kind, body, want string }{
		{"proto", "", "\x0a\x06Hello "},
		{"json", `{"name":null}`, `{"greeting":"Hello "}`},
		{"json", `{"name":null,"age":0}`, `{"greeting":"Hello "}`},
		{"json", `{"a":1,"b":2,"name":null}`, `{"greeting":"Hello "}`},
		{"json", `{}`, `{"greeting":"Hello "}`},
		{"json", `{"class":"greet.GreetRequest","name":"me"}`, `{"greeting":"Hello me"}`},
		{"json", `["a","b"]`, `{"message":"Greet of greet.GreetService takes one text, or an object with one","status":"404"}`},
	} {
		request := fmt.Sprintf("POST /greet.GreetService/Greet HTTP/1.1\r\nContent-Type: application/%s\r\nContent-Length: %d\r\n\r\n%s", c.kind, len(c.body), c.body)
		if got := talk(NewJSON(triple.NewServer(triple.Config{}), offer), []byte(request)); !strings.HasSuffix(got, "\r\n\r\n"+c.want) {
			t.Errorf("to %q the answer is %q, expected %q", c.body, got, c.want)
		}
	}
}

// heard is what a client of gRPC is answered, and whether its call has ended.
func heard(client *grpc.Conn, server *Conn) (got string, ended bool) {
	for range 5 {
		server.Receive(0, client.Output())
		client.Sent(len(client.Output()))
		for _, ok := server.Poll(); ok; _, ok = server.Poll() {
		}
		client.Receive(0, server.Output())
		server.Sent(len(server.Output()))
		for e, ok := client.Poll(); ok; e, ok = client.Poll() {
			got += string(e.Message) + e.Status.Message
			ended = ended || e.Kind == grpc.Finished
		}
	}
	return got, ended
}

// TestHealth: Triple's providers answer gRPC's probes.
func TestHealth(t *testing.T) {
	const serving, unknown = "\x08\x01", "\x08\x03"
	client, server := grpc.NewClient(grpc.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)
	for _, c := range []struct{ method, request, want string }{
		{"Check", "", serving},
		{"Check", "\x0a\x10grapevine.Orders", serving},
		{"Check", "\x10\x01\x0a\x12helloworld.Greeter", serving},
		{"Check", "\x0a\x15grpc.health.v1.Health", serving},
		{"Check", "\x0a\x03tea", `nobody knows the service "tea"`},
		{"List", "", "\x0a\x04\x12\x02" + serving + "\x0a\x16\x0a\x10grapevine.Orders\x12\x02" + serving},
		{"Watch", "", serving},
		{"Watch", "\x0a\x03tea", unknown},
	} {
		call, err := client.Call(0, "/grpc.health.v1.Health/"+c.method, grpc.Options{})
		if err != nil {
			t.Fatal(err)
		}
		call.SendLast(grpc.Raw(c.request))
		if got, ended := heard(client, server); got != c.want || ended != (c.method != "Watch") {
			t.Errorf("%s of %q: the answer is %q, ended: %v", c.method, c.request, got, ended)
		}
	}
}

// A call without a message is not one with an empty name.
func TestNoMessage(t *testing.T) {
	client, server := grpc.NewClient(grpc.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)
	call, err := client.Call(0, "/helloworld.Greeter/SayHello", grpc.Options{})
	if err != nil {
		t.Fatal(err)
	}
	call.CloseSend()
	if got, ended := heard(client, server); !ended || got != "Fail to decode request due to: the call has no message, expected one" {
		t.Errorf("the answer is %q, ended: %v", got, ended)
	}
}

// A greeter that is sent a number, or asked for another method, is there all the same.
func TestGreeterRefuses(t *testing.T) {
	for method, want := range map[string]string{
		"sayHello": "sayHello of demo.DemoService takes one text, or an object with one",
		"echo":     "Method : echo not found of service:demo.DemoService, which has: sayHello, hello",
	} {
		direct := dubbo.Invocation{Service: "demo.DemoService", Method: method, Types: "I", Arguments: []hessian.Value{hessian.Int(1)}}
		for _, call := range []dubbo.Invocation{direct, dubbo.Generic(direct)} {
			client, server := dubbo.NewClient(dubbo.Config{}), NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
			if _, err := client.Call(0, call, dubbo.Options{}); err != nil {
				t.Fatal(err)
			}
			client.Receive(0, []byte(talk(server, client.Output())))
			if e, _ := client.Poll(); e.Text != want {
				t.Errorf("%s: the answer is %q, expected %q", call.Method, e.Text, want)
			}
		}
	}
}

// TestDefaultService: what cd has chosen holds for pwd, ls and invoke, a greeter too.
func TestDefaultService(t *testing.T) {
	conn := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	for _, c := range []struct{ typed, want string }{
		{"pwd", "/\r\n"},
		{"cd Orders", "Used the Orders as default."},
		{"pwd", "Orders\r\n"},
		{"invoke place(7)", "Use default service grapevine.Orders.\r\nresult: "},
		{"cd demo.DemoService", "Used the demo.DemoService as default."},
		{"cd Tea", "No such service Tea"},
		{"pwd", "demo.DemoService\r\n"},
		{"ls", "Use default service demo.DemoService.\r\ndemo.DemoService (as provider):\r\n\tsayHello"},
		{"invoke sayHello('a')", "Use default service demo.DemoService.\r\nresult: \"Hello a\""},
		{"invoke Orders.place(7)", "Use default service grapevine.Orders.\r\nresult: "},
		{"cd /", "Cancelled default service demo.DemoService."},
		{"pwd", "/\r\n"},
		{"ls", "PROVIDER:"},
		{"invoke place(7)", "Use default service grapevine.Orders.\r\nresult: "},
	} {
		if got := talk(conn, []byte(c.typed+"\n")); !strings.HasPrefix(got, c.want) {
			t.Errorf("to %q the answer is %q, expected %q", c.typed, got, c.want)
		}
	}
}

// Most libraries leave an empty name out; protobuf.js writes it.
func TestEmptyNameIsGreeted(t *testing.T) {
	for _, request := range []string{"", "\x0a\x00"} {
		client, server := grpc.NewClient(grpc.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)
		call, err := client.Call(0, "/helloworld.Greeter/SayHello", grpc.Options{})
		if err != nil {
			t.Fatal(err)
		}
		call.SendLast(grpc.Raw(request))
		if got, _ := heard(client, server); got != "\x0a\x06Hello " {
			t.Errorf("to %q the answer is %q", request, got)
		}
	}
}
