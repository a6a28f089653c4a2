package plain

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/prototest"
)

var offer = Offer{Service: "grapevine.Orders", Version: "1.0.0", Methods: []string{"place", "fail", "throw"},
	Signatures: map[string]string{"place": "Receipt place(Order)"}}

// talk gives a provider what came, in pieces, and returns what it says. Each call is
// answered after 5 ms with its arguments.
func talk(c *Conn, pieces ...[]byte) string {
	var said strings.Builder
	hear := func(now int64) {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			switch {
			case e.Kind == dubbo.Ended:
				said.WriteString("(ended)")
			case e.Invocation.Method == "fail":
				c.Refuse(now+5000, e.ID, dubbo.ServiceError, "it fails")
			case e.Invocation.Method == "throw":
				c.Reply(now+5000, e.ID, dubbo.Result{Threw: true, Value: dubbo.Exception("java.lang.Exception", "thrown")})
			default:
				c.Reply(now+5000, e.ID, dubbo.Result{Value: hessian.Object("X", []string{"service", "got"}, hessian.Text(e.Invocation.Service), hessian.ListOf("", e.Invocation.Arguments...))})
			}
		}
		said.Write(c.Output())
		c.Sent(len(c.Output()))
	}
	for _, piece := range pieces {
		c.Receive(0, piece)
		hear(0)
	}
	return said.String()
}

// The answers are those of Dubbo 2.7's handlers.
func TestTelnet(t *testing.T) {
	for _, c := range []struct{ typed, want string }{
		{"\r\n", "dubbo>"},
		{"ls\n", "PROVIDER:\r\ngrapevine.Orders:1.0.0\r\ndubbo>"},
		{"ls Orders\r\n", "grapevine.Orders:1.0.0 (as provider):\r\n\tplace\r\n\tfail\r\n\tthrow\r\ndubbo>"},
		{"\n", "dubbo>"}, // Enter, as netcat and programs send it
		{"ls -l Orders\n", "grapevine.Orders:1.0.0 (as provider):\r\n\tReceipt place(Order)\r\n\tfail\r\n\tthrow\r\ndubbo>"},
		{"ls Orders -l\n", "grapevine.Orders:1.0.0 (as provider):\r\n\tReceipt place(Order)\r\n"},
		{"ls -l\n", "PROVIDER:\r\ngrapevine.Orders:1.0.0\r\ndubbo>"},
		{"cd Orders\n", "Used the Orders as default.\r\nYou can cancel default service by command: cd /\r\ndubbo>"},
		{"cd /\n", "Cancelled default service grapevine.Orders.\r\ndubbo>"},
		{"cd Tea\n", "No such service Tea\r\ndubbo>"},
		{"ls Tea\r\n", "No such service: Tea\r\ndubbo>"},
		{"invoke place({\"id\": 7, \"of\": [1.5, null, true]}, \"ä\")\r\n",
			"Use default service grapevine.Orders.\r\nresult: {\"service\":\"grapevine.Orders\",\"got\":[{\"id\":7,\"of\":[1.5,null,true]},\"ä\"]}\r\nelapsed: 5 ms.\r\ndubbo>"},
		{"invoke orders.place()\r\nps\r\n", "Use default service grapevine.Orders.\r\nresult: {\"service\":\"grapevine.Orders\",\"got\":[]}\r\nelapsed: 5 ms.\r\ndubbo>Unsupported command: ps\r\ndubbo>"},
		{"invoke grapevine.Orders:1.0.0.place ( 7 )\r\n", "Use default service grapevine.Orders.\r\nresult: {\"service\":\"grapevine.Orders\",\"got\":[7]}"},
		{"invoke grapevine.Orders:2.0.0.place(7)\r\n", "Use default service grapevine.Orders:2.0.0.\r\nNo such service grapevine.Orders:2.0.0\r\ndubbo>"},
		{"ls grapevine.Orders:1.0.0\r\n", "grapevine.Orders:1.0.0 (as provider):"},
		{"invoke api.GreetingService:1.0.0.sayHello(\"a\")\r\n", "Use default service api.GreetingService.\r\nresult: \"Hello a\""},
		{"invoke throw()\r\n", "Use default service grapevine.Orders.\r\nFailed to invoke method throw, cause: java.lang.Exception: thrown\r\ndubbo>"},
		{"invoke place\r\n", "Invalid parameters, format: service.method(args)\r\ndubbo>"},
		{"invoke place({)\r\n", "Invalid json argument, cause: "},
		{"invoke sell(1)\r\n", "Use default service grapevine.Orders.\r\nNo such method sell in service grapevine.Orders\r\ndubbo>"},
		{"invoke DemoService.sayBye(1)\r\n", "Use default service DemoService.\r\nNo such method sayBye in service DemoService\r\ndubbo>"},
		{"invoke Tea.place(1)\r\n", "Use default service Tea.\r\nNo such service Tea\r\ndubbo>"},
		{"invoke org.apache.dubbo.demo.DemoService.sayHello(\"a b\")\r\n", "Use default service org.apache.dubbo.demo.DemoService.\r\nresult: \"Hello a b\"\r\nelapsed: 0 ms.\r\ndubbo>"},
		{"invoke place({id:7,'of':[1L,'it\\'s \"a\"',],$a_1 : \"b, c: 'd'\",2:true,})\n",
			"Use default service grapevine.Orders.\r\nresult: " + `{"service":"grapevine.Orders","got":[{"id":7,"of":[1,"it's \"a\""],"$a_1":"b, c: 'd'","2":true}]}`},
		{"invoke place({数量:Set['茶',1e2]})\n", "Use default service grapevine.Orders.\r\nresult: " + `{"service":"grapevine.Orders","got":[{"数量":["茶",100`},
		{"invoke place({id:tea})\n", "Invalid json argument, cause: "},
		{"invoke place('tea\\)\n", "Invalid json argument, cause: "},
		{"invoke DemoService.sayHello({\"name\":7})\n", "Use default service DemoService.\r\nresult: \"Hello 7\""},
		{"invoke DemoService.sayHello(null)\n", "Use default service DemoService.\r\nresult: \"Hello null\""},
		{"invoke DemoService.sayHello({a: 'b', c: 'd'})\n", "Use default service DemoService.\r\nsayHello of DemoService takes one text, or an object with one\r\ndubbo>"},
		{"invoke DemoService.$echo('OK')\n", "Use default service DemoService.\r\nresult: \"OK\""},
		{"invoke DemoService.sayHello(\"\xca\xc0\xbd\xe7\")\n", "The line is not UTF-8"}, // GBK
		{"lx\b茶\x7fs\r\x00", "PROVIDER:"},                                                   // Enter, a key at a time
		{"\b\x1b[A\x1bOB\x1b[3~\x01ls\r\n", "PROVIDER:"},                                    // arrows and Delete
		{"\xff\xfb\x1f\xff\xfd\x0a\xff\xfa\x1f\x00\x0a\xff\xf0\xff\xf1ls\r\n", "PROVIDER:"}, // options, as PuTTY begins
		{"l\xff\xf4\xff\xfd\x06", "(ended)"},                                                // Ctrl-C
		{"\xff\xed\xff\xfd\x06", "(ended)"},                                                 // Ctrl-Z
		{"\x03", "(ended)"},                                                                 // Ctrl-C of Windows
		{"\x04", "(ended)"},                                                                 // Ctrl-D
		{"status\n", "OK\r\ndubbo>"},
		{"exit\r\nls\r\n", "(ended)"},
		{"GET / HTTP/1.1\r\n\r\n", "(ended)HTTP/1.1 400 Bad Request"},
	} {
		prototest.Split(t, []byte(c.typed), func(pieces ...[]byte) string {
			got := talk(NewTelnet(dubbo.NewServer(dubbo.Config{}), offer), pieces...)
			if !strings.HasPrefix(got, c.want) {
				t.Fatalf("%q: %q, expected %q", c.typed, got, c.want)
			}
			return got
		})
	}
}

// A call's time counts from its turn, whenever its line and the next one have come.
func TestElapsed(t *testing.T) {
	c := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	c.Receive(0, []byte("invoke place()\ninvoke place()\n"))
	for now := int64(0); now < 15_000; now += 5000 {
		e, _ := c.Poll()
		if now == 5000 {
			c.Receive(now+1000, []byte("invoke place()\n"))
		}
		c.Reply(now+5000, e.ID, dubbo.Result{})
	}
	if got := string(c.Output()); strings.Count(got, "elapsed: 5 ms.") != 3 {
		t.Errorf("%q, expected 5 ms three times", got)
	}
}

// The requests are shaped as Triple's specification shows them.
func TestJSON(t *testing.T) {
	post := func(method, body string) string {
		return "POST /grapevine.Orders/" + method + " HTTP/1.1\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n" + body
	}
	for _, c := range []struct{ sent, want string }{
		{post("place", "7\r\n[\"tea\"]\r\n0\r\n\r\n"), "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 44\r\n\r\n{\"service\":\"grapevine.Orders\",\"got\":[\"tea\"]}"},
		{post("place/", "8\r\n{\"id\":1}\r\n0\r\n\r\n"), "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 45\r\n\r\n{\"service\":\"grapevine.Orders\",\"got\":[{\"id\":1}]}"[:40]},
		{post("place", "1\r\n[\r\n0\r\n\r\n"), "HTTP/1.1 400 Bad Request"},
		{post("fail", "0\r\n\r\n"), "HTTP/1.1 500 Internal Server Error\r\nContent-Type: application/json\r\nContent-Length: 37\r\n\r\n{\"message\":\"it fails\",\"status\":\"500\"}"},
		{post("throw", "0\r\n\r\n"), "HTTP/1.1 500 Internal Server Error\r\nContent-Type: application/json\r\nContent-Length: 35\r\n\r\n{\"message\":\"thrown\",\"status\":\"500\"}"},
		{"POST /a HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n", "HTTP/1.1 404 Not Found"},
		{"POST /a/b HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n", "HTTP/1.1 404 Not Found"},
		{"POST /a/b HTTP/1.1\r\nContent-Type: text/plain\r\nContent-Length: 0\r\n\r\n", "HTTP/1.1 415 "},
		{"OPTIONS /grapevine.Orders/place HTTP/1.1\r\nOrigin: http://localhost:3000\r\nAccess-Control-Request-Headers: content-type\r\n\r\n",
			"HTTP/1.1 204 No Content\r\nAccess-Control-Allow-Origin: *\r\nAccess-Control-Allow-Methods: POST\r\nAccess-Control-Allow-Headers: content-type\r\n\r\n"},
		{"POST /grapevine.Orders/place HTTP/1.1\r\nOrigin: http://localhost:3000\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n",
			"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nAccess-Control-Allow-Origin: *\r\n"},
		{"GET /grapevine.Orders/place?id=7&note=a+%E8%8C%B6%20b&zip=012 HTTP/1.1\r\n\r\n",
			"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 76\r\n\r\n{\"service\":\"grapevine.Orders\",\"got\":[{\"id\":7,\"note\":\"a 茶 b\",\"zip\":\"012\"}]}"},
		{"POST /grapevine.Orders/place?id=7 HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 7\r\n\r\ncount=2",
			"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 57\r\n\r\n{\"service\":\"grapevine.Orders\",\"got\":[{\"id\":7,\"count\":2}]}"},
		{"POST /grapevine.Orders/place HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 10\r\n\r\n[{\"id\":7}]", "HTTP/1.1 415 "},
		{"POST /grapevine.Orders/place HTTP/1.1\r\nContent-Type: Application/JSON ; charset=UTF-8\r\nContent-Length: 10\r\n\r\n[{\"id\":7}]",
			"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 47\r\n\r\n{\"service\":\"grapevine.Orders\",\"got\":[{\"id\":7}]}"},
		{"GET /org.apache.dubbo.samples.api.GreetingsService/sayHi?name=you HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 11\r\n\r\n\"Hello you\""},
		{"GET /org.apache.dubbo.rest.demo.DemoService/hello?name=world HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 13\r\n\r\n\"Hello world\""},
		{"POST /greet.GreetService/Greet HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: 16\r\n\r\n{\"name\":\"Dubbo\"}", "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 26\r\n\r\n{\"greeting\":\"Hello Dubbo\"}"},
		{"POST /demo.v1.ExampleService/Say HTTP/1.1\r\nContent-Type: application/proto\r\nContent-Length: 4\r\n\r\n\x0a\x02me", "HTTP/1.1 200 OK\r\nContent-Type: application/proto\r\nContent-Length: 10\r\n\r\n\x0a\x08Hello me"},
		{"POST /demo.v1.ExampleService/Say HTTP/1.1\r\nContent-Type: application/proto\r\nContent-Length: 2\r\n\r\n\x10\x02", "HTTP/1.1 200 "},
		{"POST /v1.ExampleService/Say HTTP/1.1\r\nContent-Type: application/proto\r\nContent-Length: 4\r\n\r\n\x0a\x05me", "HTTP/1.1 400 "},
		{"GET /a/b HTTP/1.1\r\n\r\n", "HTTP/1.1 404 Not Found"},
		{"PUT /a/b HTTP/1.1\r\n\r\n", "(ended)HTTP/1.1 405 "},
	} {
		got := talk(NewJSON(triple.NewServer(triple.Config{}), offer), []byte(c.sent))
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%q: %q, expected %q", c.sent, got, c.want)
		}
	}
}

// A program finds the provider that it would find without all this. Some ask what there
// is, as a person does, before their calls and between them.
func TestPrograms(t *testing.T) {
	asked := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	ls := func() {
		if got := talk(asked, []byte("ls\n")); !strings.HasPrefix(got, "PROVIDER:") {
			t.Errorf("ls: %q", got)
		}
	}
	ls()
	defer ls()
	for _, c := range []struct{ client, server Programs }{
		{dubbo.NewClient(dubbo.Config{}), NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)},
		{dubbo.NewClient(dubbo.Config{}), asked},
		{triple.NewClient(triple.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)},
	} {
		if _, err := c.client.Call(0, dubbo.Invocation{Service: offer.Service, Method: "place", Types: "I", Arguments: []hessian.Value{hessian.Int(7)}}, dubbo.Options{}); err != nil {
			t.Fatal(err)
		}
		got := int64(0)
		for range 5 {
			c.server.Receive(0, c.client.Output())
			c.client.Sent(len(c.client.Output()))
			for e, ok := c.server.Poll(); ok; e, ok = c.server.Poll() {
				if e.Kind == dubbo.Called {
					c.server.Reply(0, e.ID, dubbo.Result{Value: e.Invocation.Arguments[0]})
				}
			}
			c.client.Receive(0, c.server.Output())
			c.server.Sent(len(c.server.Output()))
			for e, ok := c.client.Poll(); ok; e, ok = c.client.Poll() {
				got += e.Result.Value.Number()
			}
		}
		if got != 7 {
			t.Errorf("%T: the answer is %d, expected 7", c.client, got)
		}
	}
}

// has ends the answer to a call of a service that is not there.
const has = "; this provider has grapevine.Orders, version 1.0.0, and in any package DemoService, GreetingsService, GreetingService, GreetService, ExampleService, Greeter"

// Triple's providers say UNIMPLEMENTED, which gRPC's clients look for: one that asks for
// reflection, for example, then tries the older kind.
func TestNotFound(t *testing.T) {
	const no = "Service not found:%s" + has
	for _, c := range []struct {
		call   dubbo.Invocation
		status dubbo.Status
		text   string
	}{
		{dubbo.Invocation{Service: "grapevine.Orders", Method: "place", Version: "1.0.0"}, dubbo.OK, ""},
		{dubbo.Invocation{Service: "grapevine.Orders", Method: "$echo"}, dubbo.OK, ""},
		{dubbo.Invocation{Service: "grapevine.Stock", Method: "Check"}, dubbo.ServiceNotFound, fmt.Sprintf(no, "grapevine.Stock")},
		{dubbo.Invocation{Service: "grapevine.Orders", Method: "place", Version: "2.0"}, dubbo.ServiceNotFound, fmt.Sprintf(no, "grapevine.Orders")},
		{dubbo.Invocation{Service: "grapevine.Orders", Method: "place", Group: "test"}, dubbo.ServiceNotFound, fmt.Sprintf(no, "grapevine.Orders")},
		{dubbo.Invocation{Service: "grapevine.Orders", Method: "sayHello"}, dubbo.ServiceNotFound, "Method : sayHello not found of service:grapevine.Orders, which has: place, fail, throw"},
	} {
		client, server := triple.NewClient(triple.Config{}), NewJSON(triple.NewServer(triple.Config{}), offer)
		if _, err := client.Call(0, c.call, dubbo.Options{}); err != nil {
			t.Fatal(err)
		}
		var got dubbo.Event
		for range 5 {
			server.Receive(0, client.Output())
			client.Sent(len(client.Output()))
			for e, ok := server.Poll(); ok; e, ok = server.Poll() {
				if e.Kind == dubbo.Called {
					server.Reply(0, e.ID, dubbo.Result{})
				}
			}
			client.Receive(0, server.Output())
			server.Sent(len(server.Output()))
			for e, ok := client.Poll(); ok; e, ok = client.Poll() {
				if e.Kind == dubbo.Returned {
					got = e
				}
			}
		}
		if got.Status != c.status || got.Text != c.text {
			t.Errorf("%+v: %v %q, expected %v %q", c.call, got.Status, got.Text, c.status, c.text)
		}
	}
}

// Whatever is typed, nothing panics; and JSON means to telnet what it means elsewhere.
func FuzzTelnet(f *testing.F) {
	f.Add("invoke place({id:7L,'of':Set['a\\'',],})\r\n\xff\xfa\x1f\xff\xf0\x1b[3~\b")
	f.Add(`{"a":[-1e2,"b, ]: \" 'c'\\",null]}`)
	f.Fuzz(func(t *testing.T, text string) {
		talk(NewTelnet(dubbo.NewServer(dubbo.Config{}), offer), []byte("\n"+text))
		if want, err := parse(text); err == nil {
			if got, err := parse(strict(text)); err != nil || format(got) != format(want) {
				t.Errorf("%q is read as %s, %v", text, format(got), err)
			}
		}
	})
}
