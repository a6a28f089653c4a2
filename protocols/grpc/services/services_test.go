package services

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/prototest"
)

// node is a server with every service.
type node struct {
	router *Router
	health *Health
	test   *TestService
	conn   *grpc.Conn
}

func newNode() *node {
	router := NewRouter(NewRegistry(), Goods)
	return &node{router, router.services[HealthService].(*Health), router.services[TestServiceName].(*TestService), grpc.NewServer(grpc.Config{})}
}

// end says to prototest how a machine is used: handle is told its events, and
// clock, if any, has the time too.
func end(c *grpc.Conn, clock Timed, handle func(now int64, e grpc.Event)) prototest.End {
	drain := func(now int64) {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			handle(now, e)
		}
	}
	return prototest.End{
		Receive: func(now int64, b []byte) { c.Receive(now, b); drain(now) },
		Output: func(now int64) []byte {
			b := bytes.Clone(c.Output())
			c.Sent(len(b))
			drain(now)
			return b
		},
		Deadline: func() (int64, bool) {
			at, ok := c.Deadline()
			if clock != nil {
				if due, has := clock.Deadline(); has && (!ok || due < at) {
					return due, true
				}
			}
			return at, ok
		},
		Tick: func(now int64) {
			c.Tick(now)
			if clock != nil {
				clock.Tick(now)
			}
			drain(now)
		},
	}
}

// ask makes one call over a slow pipe that cuts the bytes anywhere, and
// returns its messages and its status.
func ask(t *testing.T, n *node, method string, messages ...grpc.Message) (got [][]byte, status grpc.Status) {
	t.Helper()
	client := grpc.NewClient(grpc.Config{MaxQueuedBytes: 1 << 20})
	call, err := client.Call(0, method, grpc.Options{TimeoutMicros: 3_000_000})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range messages {
		call.Send(m)
	}
	call.CloseSend()
	status.Message = "no end"
	n.conn = grpc.NewServer(grpc.Config{})
	prototest.Run(end(client, nil, func(_ int64, e grpc.Event) {
		switch e.Kind {
		case grpc.Received:
			got = append(got, bytes.Clone(e.Message))
		case grpc.Finished:
			status = e.Status
		}
	}), end(n.conn, n.router, n.router.Handle), prototest.Pipe{Seed: 1, DelayMicros: 100, JitterMicros: 50, MaxPieceBytes: 3000}, 5_000_000)
	if len(n.test.sessions)+len(n.health.watchers) != 0 {
		t.Errorf("%s: the service remembers a call that is over", method)
	}
	return got, status
}

func as[T any, P interface {
	*T
	protobuf.Message
}](t *testing.T, b []byte) P {
	t.Helper()
	m := P(new(T))
	if err := protobuf.Unmarshal(b, m); err != nil {
		t.Fatal(err)
	}
	return m
}

func TestHealthList(t *testing.T) {
	n := newNode()
	*n.health = Health{}
	n.health.Set("", pb.HealthCheckResponseServing)
	n.health.Set("tea", pb.HealthCheckResponseNotServing)
	const want = "\x0a\x04\x12\x02\x08\x01" + "\x0a\x09\x0a\x03tea\x12\x02\x08\x02"
	if got, status := ask(t, n, pb.HealthList, &pb.HealthListRequest{}); status.Code != grpc.OK || len(got) != 1 || string(got[0]) != want {
		t.Errorf("the list is %q, %v; expected %q", got, status, want)
	}
	if _, status := ask(t, n, pb.HealthList); status.Code != grpc.Internal {
		t.Errorf("without a message: %v", status)
	}
}

func TestShop(t *testing.T) {
	n := newNode()
	got, status := ask(t, n, pb.ShopPrice, &pb.Item{Name: "tea", Count: 3})
	if status.Code != grpc.OK || len(got) != 1 || as[pb.Quote](t, got[0]).Cents != 360 {
		t.Errorf("Price: %q %v", got, status)
	}
	got, status = ask(t, n, pb.ShopBuy, &pb.Item{Name: "tea", Count: 1}, &pb.Item{Name: "pear", Count: 2})
	if status.Code != grpc.OK || len(got) != 1 || as[pb.Bill](t, got[0]).Cents != 220 {
		t.Errorf("Buy: %q %v", got, status)
	}
	got, status = ask(t, n, pb.ShopBrowse, &pb.Shelf{Name: "fruit"})
	if status.Code != grpc.OK || len(got) != 2 || as[pb.Quote](t, got[1]).Name != "pear" {
		t.Errorf("Browse: %q %v", got, status)
	}
	got, status = ask(t, n, pb.ShopHaggle, &pb.Offer{Name: "tea", Cents: 60}, &pb.Offer{Name: "tea", Cents: 90}, &pb.Offer{Name: "tea", Cents: 96})
	var words []string
	for _, m := range got {
		o := as[pb.Offer](t, m)
		words = append(words, fmt.Sprint(o.Cents, " ", o.Accepted))
	}
	if s := strings.Join(words, ", "); status.Code != grpc.OK || s != "96 false, 96 false, 96 true" {
		t.Errorf("Haggle: %s %v", s, status)
	}
}

// A shelf that does not fit what may wait says so, and loses nothing in silence.
func TestLongShelf(t *testing.T) {
	n := newNode()
	n.router.services[ShopService].(*Shop).Goods = slices.Repeat([]Good{{"long", "thing", 1}}, 10_000)
	if got, status := ask(t, n, pb.ShopBrowse, &pb.Shelf{Name: "long"}); status.Code != grpc.ResourceExhausted || len(got) == 0 || len(got) == 10_000 {
		t.Errorf("%d messages, %v", len(got), status)
	}
}

// What a caller can do wrong, and what it is told.
func TestRefusals(t *testing.T) {
	const many = maxItems
	for _, c := range []struct {
		method   string
		messages []grpc.Message
		code     grpc.Code
		text     string
	}{
		{pb.ShopPrice, nil, grpc.Internal, "no message came"},
		{pb.ShopPrice, []grpc.Message{&pb.Item{Name: "tea"}, &pb.Item{Name: "tea"}}, grpc.Internal, "second message"},
		{pb.ShopPrice, []grpc.Message{grpc.Raw{0xff}}, grpc.Internal, "cannot be read"},
		{pb.ShopPrice, []grpc.Message{&pb.Item{Name: "gold"}}, grpc.NotFound, `no "gold"`},
		{pb.ShopPrice, []grpc.Message{&pb.Item{Name: "tea", Count: -1}}, grpc.InvalidArgument, "expected 0 to"},
		{pb.ShopBuy, []grpc.Message{&pb.Item{Name: "tea", Count: many}, &pb.Item{Name: "tea", Count: 1}}, grpc.ResourceExhausted, "basket"},
		{pb.ShopBrowse, []grpc.Message{&pb.Shelf{}}, grpc.NotFound, "no shelf"},
		{pb.ShopHaggle, []grpc.Message{&pb.Offer{Name: "gold"}}, grpc.NotFound, "gold"},
		{"/grapevine.shop.v1.Shop/Steal", nil, grpc.Unimplemented, `no method "Steal"`},
		{"/no.such.Service/M", nil, grpc.Unimplemented, "there are: grapevine.shop.v1.Shop, "},
		{"/nonsense", nil, grpc.Unimplemented, "is not /package.Service/Method"},
		{pb.HealthCheck, []grpc.Message{&pb.HealthCheckRequest{Service: "x"}}, grpc.NotFound, "x"},
		{pb.HealthCheck, nil, grpc.Internal, "no message"},
		{pb.HealthWatch, nil, grpc.Internal, "no message"},
		{pb.HealthWatch, []grpc.Message{&pb.HealthCheckRequest{}, &pb.HealthCheckRequest{}}, grpc.Internal, "one message"},
		{"/grpc.health.v1.Health/X", nil, grpc.Unimplemented, "X"},
		{"/grpc.reflection.v1.ServerReflection/X", nil, grpc.Unimplemented, "X"},
		{pb.TestServiceUnimplementedCall, nil, grpc.Unimplemented, "UnimplementedCall"},
		{pb.TestServiceUnaryCall, nil, grpc.Internal, "0 messages"},
		{pb.TestServiceUnaryCall, []grpc.Message{&pb.SimpleRequest{ResponseSize: -1}}, grpc.InvalidArgument, "expected 0 to"},
		{pb.TestServiceUnaryCall, []grpc.Message{&pb.SimpleRequest{ResponseStatus: &pb.EchoStatus{Code: 2, Message: "m"}}}, grpc.Unknown, "m"},
		{pb.TestServiceFullDuplexCall, []grpc.Message{&pb.StreamingOutputCallRequest{ResponseParameters: make10(3000)}}, grpc.ResourceExhausted, "more than 2000 answers are asked for at once"},
		{pb.TestServiceFullDuplexCall, []grpc.Message{&pb.StreamingOutputCallRequest{ResponseParameters: []*pb.ResponseParameters{{IntervalUs: 9_000_000}}}},
			grpc.DeadlineExceeded, "deadline"},
	} {
		_, status := ask(t, newNode(), c.method, c.messages...)
		if status.Code != c.code || !strings.Contains(status.Message, c.text) {
			t.Errorf("%s %v: got %v, expected %v and %q", c.method, c.messages, status, c.code, c.text)
		}
	}
}

func make10(n int) (list []*pb.ResponseParameters) {
	for range n {
		list = append(list, &pb.ResponseParameters{Size: 10})
	}
	return list
}

// The TestService keeps its intervals, and does not let answers pile up.
func TestStreams(t *testing.T) {
	n := newNode()
	for _, c := range []struct {
		method string
		asks   []*pb.ResponseParameters
		times  int
	}{
		{pb.TestServiceStreamingOutputCall, []*pb.ResponseParameters{{Size: 5, IntervalUs: 1000}, {Size: 70_000}, {Size: 0, IntervalUs: 5000}}, 1},
		{pb.TestServiceFullDuplexCall, make10(700), 4},
		{pb.TestServiceHalfDuplexCall, make10(700), 2},
		{pb.TestServiceHalfDuplexCall, []*pb.ResponseParameters{{Size: 100_000}, {Size: 1}}, 3},
	} {
		var messages []grpc.Message
		for range c.times {
			messages = append(messages, &pb.StreamingOutputCallRequest{ResponseParameters: c.asks})
		}
		got, status := ask(t, n, c.method, messages...)
		if status.Code != grpc.OK || len(got) != c.times*len(c.asks) {
			t.Fatalf("%s: %d messages, expected %d; %v", c.method, len(got), c.times*len(c.asks), status)
		}
		for i, m := range got {
			if size := len(as[pb.StreamingOutputCallResponse](t, m).Payload.Body); size != int(c.asks[i%len(c.asks)].Size) {
				t.Errorf("%s: message %d has %d bytes", c.method, i, size)
			}
		}
	}
}

// A server with one service of its own is asked for the usual ones, too.
func TestBeside(t *testing.T) {
	n := newNode()
	beside := &Beside{Service: "grapevine.orders.v1.Orders", Proto: pb.OrdersProto}
	n.router = &Router{}
	for _, name := range []string{beside.Service, HealthService, ReflectionService} {
		n.router.Add(name, beside)
	}
	got, status := ask(t, n, pb.ServerReflectionServerReflectionInfo, &pb.ServerReflectionRequest{MessageRequest: askServices},
		&pb.ServerReflectionRequest{MessageRequest: askSymbol, FileContainingSymbol: pb.OrdersPlace[1 : len(pb.OrdersPlace)-len("/Place")]})
	if status.Code != grpc.OK || len(got) != 2 || len(as[pb.ServerReflectionResponse](t, got[0]).ListServicesResponse.Service) != 4 ||
		as[pb.ServerReflectionResponse](t, got[1]).MessageResponse != answerFile {
		t.Errorf("reflection: %q, %v", got, status)
	}
	for _, service := range []string{"", beside.Service} {
		got, status := ask(t, n, pb.HealthCheck, &pb.HealthCheckRequest{Service: service})
		if status.Code != grpc.OK || as[pb.HealthCheckResponse](t, got[0]).Status != pb.HealthCheckResponseServing {
			t.Errorf("health of %q: %q, %v", service, got, status)
		}
	}
	if _, status := ask(t, n, "/grapevine.orders.v1.Orders/Steal"); status.Code != grpc.Unimplemented {
		t.Errorf("a method that there is not: %v", status)
	}
}

// The quick start's first program finds whom it greets.
func TestGreeter(t *testing.T) {
	for _, c := range []struct {
		method string
		names  []string
		want   string
	}{
		{pb.GreeterSayHello, []string{"world"}, "Hello world"},
		{pb.GreeterSayHelloAgain, []string{"you"}, "Hello again, you"},
		{pb.GreeterSayHelloStreamReply, []string{"you"}, strings.TrimSuffix(strings.Repeat("Hello you|", 10), "|")},
		{pb.GreeterSayHelloBidiStream, []string{"a", "b"}, "Hello a|Hello b"},
		{pb.GreeterSayHello, nil, ""},
		{"/helloworld.Greeter/SayGoodbye", []string{"you"}, ""},
	} {
		var names []grpc.Message
		for _, name := range c.names {
			names = append(names, &pb.HelloRequest{Name: name})
		}
		got, status := ask(t, newNode(), c.method, names...)
		var said []string
		for _, m := range got {
			said = append(said, as[pb.HelloReply](t, m).Message)
		}
		if words := strings.Join(said, "|"); words != c.want || (status.Code == grpc.OK) != (c.want != "") {
			t.Errorf("%s(%q): %q, %v, expected %q", c.method, c.names, words, status, c.want)
		}
	}
}

// All greetings come, also when they are more than a window and the call's queue hold.
func TestLongGreetings(t *testing.T) {
	for _, length := range []int{20_000, 500_000} {
		name := strings.Repeat("a", length)
		got, status := ask(t, newNode(), pb.GreeterSayHelloStreamReply, &pb.HelloRequest{Name: name})
		if len(got) != 10 || status.Code != grpc.OK || as[pb.HelloReply](t, got[9]).Message != "Hello "+name {
			t.Errorf("a name of %d bytes: %d greetings, %v", length, len(got), status)
		}
	}
}

// The basics tutorial's program finds its way.
func TestRouteGuide(t *testing.T) {
	trail, nowhere := features[0].Location, &pb.Point{Latitude: 1}
	note := func(at *pb.Point, text string) grpc.Message { return &pb.RouteNote{Location: at, Message: text} }
	for _, c := range []struct {
		method   string
		messages []grpc.Message
		want     string
	}{
		{pb.RouteGuideGetFeature, []grpc.Message{trail}, "Berkshire Valley Management Area Trail, Jefferson, NJ, USA"},
		{pb.RouteGuideGetFeature, []grpc.Message{nowhere}, ""},
		{pb.RouteGuideListFeatures, []grpc.Message{&pb.Rectangle{Lo: &pb.Point{Latitude: 407300000, Longitude: -750000000}, Hi: &pb.Point{Latitude: 408000000, Longitude: -730000000}}},
			"Morristown, NJ, USA|Newark, NJ, USA"},
		{pb.RouteGuideRouteChat, []grpc.Message{note(nil, "1"), note(nowhere, "2"), note(trail, "3"), note(nil, "4"), note(trail, "5"), note(nil, "6")}, "1|3|1|4"},
	} {
		got, status := ask(t, newNode(), c.method, c.messages...)
		var said []string
		for _, m := range got {
			if c.method == pb.RouteGuideRouteChat {
				said = append(said, as[pb.RouteNote](t, m).Message)
			} else {
				said = append(said, as[pb.Feature](t, m).Name)
			}
		}
		if words := strings.Join(said, "|"); words != c.want || status.Code != grpc.OK {
			t.Errorf("%s: %q, %v, expected %q", c.method, words, status, c.want)
		}
	}
	// The answers to one note may be more than the window and the call's queue hold together.
	long := slices.Repeat([]grpc.Message{note(trail, strings.Repeat("x", 30_000))}, 10)
	if got, status := ask(t, newNode(), pb.RouteGuideRouteChat, long...); len(got) != 45 || status.Code != grpc.OK {
		t.Errorf("ten long notes have %d answers, %v; expected 45", len(got), status)
	}
	// From Newark to New York it is just under 14,252 m on a globe, from pole to pole 20,015 km.
	for _, c := range []struct {
		route []grpc.Message
		want  string
	}{
		{[]grpc.Message{features[2].Location, features[4].Location}, "2 2 14251"},
		{[]grpc.Message{&pb.Point{Latitude: 900000000}, &pb.Point{Latitude: -900000000}}, "2 0 20015086"},
		{[]grpc.Message{&pb.Point{}, &pb.Point{Longitude: 900}}, "2 0 10"},
		{slices.Repeat([]grpc.Message{&pb.Point{Latitude: 60e7}, &pb.Point{Latitude: 60e7, Longitude: 1}}, 500), "1000 0 5"}, // steps of 5.6 mm
		{nil, "0 0 0"},
	} {
		got, status := ask(t, newNode(), pb.RouteGuideRecordRoute, c.route...)
		if len(got) != 1 {
			t.Fatalf("%d summaries, %v", len(got), status)
		}
		s := as[pb.RouteSummary](t, got[0])
		if told := fmt.Sprint(s.PointCount, s.FeatureCount, s.Distance); told != c.want {
			t.Errorf("points, features and metres are %s, expected %s", told, c.want)
		}
	}
}

// A watcher hears of each change, and a slow one of the latest.
func TestWatch(t *testing.T) {
	n := newNode()
	client := grpc.NewClient(grpc.Config{})
	call, _ := client.Call(0, pb.HealthWatch, grpc.Options{TimeoutMicros: 1000})
	call.SendLast(&pb.HealthCheckRequest{Service: "s"})
	states := []pb.HealthCheckResponseServingStatus{pb.HealthCheckResponseServing, pb.HealthCheckResponseServing, pb.HealthCheckResponseNotServing}
	var heard []pb.HealthCheckResponseServingStatus
	prototest.Run(end(client, nil, func(_ int64, e grpc.Event) {
		if e.Kind == grpc.Received {
			heard = append(heard, as[pb.HealthCheckResponse](t, e.Message).Status)
			if len(states) > 0 {
				for len(states) > 0 && states[0] == heard[len(heard)-1] {
					states = states[1:]
				}
				if len(states) > 0 {
					n.health.Set("s", states[0])
				}
			}
		}
	}), end(n.conn, n.router, n.router.Handle), prototest.Pipe{}, 1_000_000)
	if got := fmt.Sprint(heard); got != "[3 1 2]" || len(n.health.watchers) != 0 {
		t.Errorf("the watcher hears %s, and %d still watch", got, len(n.health.watchers))
	}
}

func TestReflection(t *testing.T) {
	n := newNode()
	for _, method := range []string{pb.ServerReflectionServerReflectionInfo, pb.ServerReflectionV1AlphaServerReflectionInfo} {
		got, status := ask(t, n, method,
			&pb.ServerReflectionRequest{MessageRequest: askServices},
			&pb.ServerReflectionRequest{MessageRequest: askSymbol, FileContainingSymbol: "grapevine.shop.v1.Shop.Buy"},
			&pb.ServerReflectionRequest{MessageRequest: askFile, FileByFilename: "grpc/testing/test.proto"},
			&pb.ServerReflectionRequest{MessageRequest: askSymbol, FileContainingSymbol: "no.such"},
			&pb.ServerReflectionRequest{MessageRequest: askExtension, FileContainingExtension: &pb.ExtensionRequest{}},
			&pb.ServerReflectionRequest{MessageRequest: askExtensions, AllExtensionNumbersOfType: "grapevine.shop.v1.Item"},
			&pb.ServerReflectionRequest{MessageRequest: askExtensions, AllExtensionNumbersOfType: "no.such"},
			&pb.ServerReflectionRequest{},
		)
		var words []string
		for _, b := range got {
			m := as[pb.ServerReflectionResponse](t, b)
			switch m.MessageResponse {
			case answerFile:
				words = append(words, fmt.Sprint("files ", len(m.FileDescriptorResponse.FileDescriptorProto)))
			case answerServices:
				words = append(words, fmt.Sprint("services ", len(m.ListServicesResponse.Service)))
			case answerError:
				words = append(words, fmt.Sprint("error ", m.ErrorResponse.ErrorCode))
			case answerExtensions:
				words = append(words, m.AllExtensionNumbersResponse.BaseTypeName)
			}
		}
		const want = "services 7, files 1, files 3, error 5, error 5, grapevine.shop.v1.Item, error 5, error 3"
		if s := strings.Join(words, ", "); s != want || status.Code != grpc.OK {
			t.Errorf("got %s, %v, expected %s", s, status, want)
		}
	}
}
