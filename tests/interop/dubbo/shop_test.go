package dubbo_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	tri "dubbo.apache.org/dubbo-go/v3/protocol/triple/triple_protocol"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/grpc/services"
	"grapevine/protocols/machine"
)

// An interface of Protocol Buffers over Triple is gRPC: here dubbo-go meets the shop
// of protocols/grpc, which has a call of each kind.

// shopMessage is an empty message of the shop's, or what a text says of it.
func shopMessage(name protoreflect.Name, text string) *dynamicpb.Message {
	var file descriptorpb.FileDescriptorProto
	must(proto.Unmarshal([]byte(pb.ShopProto), &file))
	d, err := protodesc.NewFile(&file, &protoregistry.Files{})
	must(err)
	m := dynamicpb.NewMessage(d.Messages().ByName(name))
	must(prototext.Unmarshal([]byte(text), m))
	return m
}

// textOf is a message in a line without spaces, which the library puts in by luck.
func textOf(m any) string {
	return strings.Join(strings.Fields(prototext.Format(m.(proto.Message))), "")
}

// TestShopTheirConsumer: dubbo-go calls our shop.
func TestShopTheirConsumer(t *testing.T) {
	addr := listen(t, func(socket net.Conn) {
		c, shop := grpc.NewServer(grpc.Config{}), &services.Shop{Goods: services.Goods}
		talk(socket, machine.FromHTTP2(c), func(now int64) {
			for e, ok := c.Poll(); ok; e, ok = c.Poll() {
				shop.Handle(now, e)
			}
		})
	})
	ctx := context.Background()
	client := func(path string) *tri.Client {
		return tri.NewClient(overHTTP2, "http://"+addr+path, tri.WithTimeout(patience))
	}

	quote := shopMessage("Quote", "")
	if err := client(pb.ShopPrice).CallUnary(ctx, tri.NewRequest(shopMessage("Item", `name: "tea" count: 1`)), tri.NewResponse(quote)); err != nil || textOf(quote) != `name:"tea"cents:120` {
		t.Errorf("Price: %s, %v", textOf(quote), err)
	}

	shelf, err := client(pb.ShopBrowse).CallServerStream(ctx, tri.NewRequest(shopMessage("Shelf", `name: "fruit"`)))
	must(err)
	got := ""
	for shelf.Receive(shopMessage("Quote", "")) {
		got += textOf(shelf.Msg()) + "; "
	}
	if want := `name:"apple"cents:40; name:"pear"cents:50; `; got != want || shelf.Err() != nil {
		t.Errorf("Browse: %s, %v", got, shelf.Err())
	}

	items, err := client(pb.ShopBuy).CallClientStream(ctx)
	must(err)
	must(items.Send(shopMessage("Item", `name: "tea" count: 2`)))
	must(items.Send(shopMessage("Item", `name: "pear" count: 1`)))
	bill := shopMessage("Bill", "")
	if err := items.CloseAndReceive(tri.NewResponse(bill)); err != nil || textOf(bill) != "items:3cents:290" {
		t.Errorf("Buy: %s, %v", textOf(bill), err)
	}

	offers, err := client(pb.ShopHaggle).CallBidiStream(ctx)
	must(err)
	must(offers.Send(shopMessage("Offer", `name: "tea" cents: 100`)))
	answer := shopMessage("Offer", "")
	if err := offers.Receive(answer); err != nil || !strings.HasPrefix(textOf(answer), `name:"tea"cents:1`) {
		t.Errorf("Haggle: %s, %v", textOf(answer), err)
	}
	must(offers.CloseRequest())
	must(offers.CloseResponse())
}

// theirShop is dubbo-go's, with two kinds of calls: one answer, and several.
func theirShop(t *testing.T) (addr string) {
	addr = freshAddr()
	s := tri.NewServer(addr)
	must(s.RegisterUnaryHandler(pb.ShopPrice, func() interface{} { return shopMessage("Item", "") }, func(_ context.Context, r *tri.Request) (*tri.Response, error) {
		if strings.Contains(textOf(r.Msg), "gold") {
			return nil, tri.NewError(tri.CodeNotFound, context.Canceled)
		}
		return tri.NewResponse(shopMessage("Quote", `name: "tea" cents: 120`)), nil
	}))
	must(s.RegisterBidiStreamHandler(pb.ShopHaggle, func(_ context.Context, stream *tri.BidiStream) error {
		for offer := shopMessage("Offer", ""); stream.Receive(offer) == nil; offer = shopMessage("Offer", "") {
			must(stream.Send(offer))
		}
		return nil
	}))
	go s.Run()
	t.Cleanup(func() { s.Stop() })
	return addr
}

// dial waits for a server that was just started.
func dial(t testing.TB, addr string) net.Conn {
	t.Helper()
	for {
		if socket, err := net.Dial("tcp", addr); err == nil {
			t.Cleanup(func() { socket.Close() })
			return socket
		}
		time.Sleep(time.Millisecond)
	}
}

// TestShopTheirProvider: our gRPC client calls dubbo-go.
func TestShopTheirProvider(t *testing.T) {
	c := grpc.NewClient(grpc.Config{})
	events := make(chan string, 100)
	l := talk(dial(t, theirShop(t)), machine.FromHTTP2(c), func(int64) {
		for e, ok := c.Poll(); ok; e, ok = c.Poll() {
			switch e.Kind {
			case grpc.Received: // a Quote has the same fields
				var offer pb.Offer
				must(offer.Merge(e.Message))
				events <- fmt.Sprint(offer.Name, " for ", offer.Cents)
			case grpc.Finished:
				events <- e.Status.Code.String()
			}
		}
	})
	call := func(method string, messages ...protobuf.Message) (got []string) {
		l.do <- func(now int64) {
			call, err := c.Call(now, method, grpc.Options{TimeoutMicros: patience.Microseconds()})
			must(err)
			for _, m := range messages {
				must(call.Send(m))
			}
			must(call.CloseSend())
		}
		for len(got) == 0 || strings.ToUpper(got[len(got)-1]) != got[len(got)-1] {
			got = append(got, <-events)
		}
		return got
	}
	tea := &pb.Offer{Name: "tea", Cents: 100}
	for _, one := range []struct{ got, want []string }{
		{call(pb.ShopPrice, &pb.Item{Name: "tea"}), []string{"tea for 120", "OK"}},
		{call(pb.ShopPrice, &pb.Item{Name: "gold"}), []string{"NOT_FOUND"}},
		{call(pb.ShopHaggle, tea, tea), []string{"tea for 100", "tea for 100", "OK"}},
	} {
		if strings.Join(one.got, "|") != strings.Join(one.want, "|") {
			t.Errorf("got %q, expected %q", one.got, one.want)
		}
	}
}
