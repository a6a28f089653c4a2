package bridge

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/machine"
	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/tests/interop/serve"
)

// patience is how long an answer may take, on a busy machine.
const patience = time.Minute

// converse has a machine talk to a server until it is done.
func converse(t *testing.T, address string, m machine.Conn, done func(now int64) bool) {
	t.Helper()
	socket, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer time.AfterFunc(patience, func() { socket.Close() }).Stop()
	isDone := false
	serve.Talk(socket, m, func(now int64) bool {
		isDone = isDone || done(now)
		return isDone || now >= patience.Microseconds()
	})
	if !isDone {
		t.Error("no answer came")
	}
}

// TestFrameworksFirstOrder: whoever tries a server out leaves out what he can, the
// order's number first.
func TestFrameworksFirstOrder(t *testing.T) {
	t.Parallel()
	servers := Play(t, "rpc/frameworks", "calls=1", "delay=0s", "work=10ms")
	t.Run("gRPC", func(t *testing.T) {
		conn, err := grpc.NewClient(servers[0], grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		if err := conn.Invoke(ctx, "/grapevine.orders.v1.Orders/Place", &emptypb.Empty{}, &emptypb.Empty{}); err != nil {
			t.Error(err)
		}
	})
	t.Run("Dubbo", func(t *testing.T) {
		c := dubbo.NewClient(dubbo.Config{})
		if _, err := c.Call(0, dubbo.Invocation{Service: "grapevine.Orders", Method: "place", Types: "Lgrapevine/Order;",
			Arguments: []hessian.Value{hessian.Object("grapevine.Order", []string{"item"}, hessian.Text("tea"))}}, dubbo.Options{}); err != nil {
			t.Fatal(err)
		}
		converse(t, servers[2], c, func(int64) bool {
			e, ok := c.Poll()
			if ok && e.Status != dubbo.OK {
				t.Errorf("the order is answered with %v", e.Status)
			}
			return ok
		})
	})
}

// TestThriftFunctions: the servers of both labs have all functions of the interface, and
// say what is wrong with an order as Go's stubs do: "Internal error" alone helps nobody.
func TestThriftFunctions(t *testing.T) {
	t.Parallel()
	tea := &services.Item{Name: "tea", Count: 2}
	for _, address := range []string{Play(t, "rpc/frameworks", "calls=1", "delay=0s", "work=10ms")[1], playThrift(t)[0]} {
		ask := func(call func(c services.OrdersClient), result func(thrift.Event) (*services.Receipt, error)) (r *services.Receipt, err error) {
			t.Helper()
			c := thrift.NewClient(thrift.Config{Transport: thrift.Framed})
			call(services.OrdersClient{Client: c})
			converse(t, address, c, func(int64) bool {
				e, ok := c.Poll()
				if ok {
					r, err = result(e)
				}
				return ok
			})
			return r, err
		}
		place := func(o *services.Order) (*services.Receipt, error) {
			t.Helper()
			return ask(func(c services.OrdersClient) { c.Place(0, thrift.Options{}, o) }, services.OrdersPlaceResult)
		}
		for _, id := range []int64{0, 7} {
			if r, err := place(&services.Order{Id: id, Customer: "Ann", Item: tea}); err != nil || *r != (services.Receipt{Id: id, Cents: 240}) {
				t.Errorf("order %d: %v, %v", id, r, err)
			}
		}
		if r, err := ask(func(c services.OrdersClient) { c.Find(0, thrift.Options{}, 7) }, services.OrdersFindResult); err != nil || r.Cents != 240 {
			t.Errorf("order 7 is found as %v, %v", r, err)
		}
		for want, order := range map[string]*services.Order{
			"Internal error processing place: the call has no order":             nil,
			"Internal error processing place: order 8 has no item":               {Id: 8, Customer: "Ann"},
			`Internal error processing place: 0 of "tea": expected 1 to 1000000`: {Id: 8, Customer: "Ann", Item: &services.Item{Name: "tea"}},
		} {
			var told *thrift.ApplicationError
			if _, err := place(order); !errors.As(err, &told) || *told != (thrift.ApplicationError{Code: thrift.InternalError, Text: want}) {
				t.Errorf("got %v, expected %q", err, want)
			}
		}
	}
}
