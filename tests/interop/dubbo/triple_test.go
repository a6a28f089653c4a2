//lint:file-ignore SA1019 as in orders_test.go

package dubbo_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	"dubbo.apache.org/dubbo-go/v3/config"
	_ "dubbo.apache.org/dubbo-go/v3/protocol/triple"
	tri "dubbo.apache.org/dubbo-go/v3/protocol/triple/triple_protocol"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/triple"
)

// overHTTP2 connects as dubbo-go's own consumer does, by HTTP/2 without TLS.
var overHTTP2 = &http.Client{Transport: &http.Transport{Protocols: onlyHTTP2()}}

func onlyHTTP2() *http.Protocols {
	p := new(http.Protocols)
	p.SetUnencryptedHTTP2(true)
	return p
}

// TestTripleTheirConsumer: dubbo-go calls our provider, with Hessian 2 in a wrapper.
func TestTripleTheirConsumer(t *testing.T) {
	addr, _ := provide(t, func() conn { return triple.NewServer(triple.Config{}) }, sell)
	orders := tri.NewClient(overHTTP2, "http://"+addr+"/grapevine.Orders/place", tri.WithHessian2(), tri.WithTimeout(patience))
	call := func(ctx context.Context, o *Order) (r Receipt, err error) {
		into := &r
		err = orders.CallUnary(ctx, tri.NewRequest([]interface{}{o}), tri.NewResponse(&into))
		return *into, err
	}
	if r, err := call(context.Background(), &Order{ID: 7, Item: "tea", Count: 2}); err != nil || r != (Receipt{7, 700}) {
		t.Errorf("%+v, %v", r, err)
	}
	if r, err := call(tri.AppendToOutgoingContext(context.Background(), "discount", "all"), &Order{ID: 7, Item: "tea", Count: 2}); err != nil || r != (Receipt{7, 0}) {
		t.Errorf("with an attachment: %+v, %v", r, err)
	}
	if r, err := call(context.Background(), &Order{Item: "coffee"}); err == nil || !strings.Contains(err.Error(), "coffee is sold out") {
		t.Errorf("the exception is %+v, %v", r, err)
	}
}

// TestTripleTheirOldConsumer: dubbo-go configured as for dubbo:// has an older client
// for Triple, with a gRPC of its own.
func TestTripleTheirOldConsumer(t *testing.T) {
	addr, _ := provide(t, func() conn { return triple.NewServer(triple.Config{}) }, sell)
	orders := &Orders{}
	refer(t, addr, orders, func(b *config.ReferenceConfigBuilder) {
		b.SetProtocol("tri").SetURL("tri://" + addr).SetSerialization("hessian2")
	})
	if r, err := orders.Place(context.Background(), &Order{ID: 7, Item: "tea", Count: 2}); err != nil || *r != (Receipt{7, 700}) {
		t.Errorf("%+v, %v", r, err)
	}
	if r, err := orders.Place(context.Background(), &Order{Item: "coffee"}); err == nil || !strings.Contains(err.Error(), "coffee is sold out") {
		t.Errorf("the exception is %+v, %v", r, err)
	}
}

// TestTripleTheirProvider: our consumer calls dubbo-go.
func TestTripleTheirProvider(t *testing.T) {
	addr := freshAddr()
	s := tri.NewServer(addr)
	must(s.RegisterUnaryHandler("/grapevine.Orders/place", func() interface{} { return []interface{}{new(*Order)} },
		func(ctx context.Context, r *tri.Request) (*tri.Response, error) {
			o := *r.Msg.([]interface{})[0].(**Order)
			if o.Item == "coffee" {
				return nil, errors.New("coffee is sold out")
			}
			return tri.NewResponse([]interface{}{&Receipt{o.ID, 350 * int64(o.Count)}}), nil
		}, tri.WithExpectedCodecName("hessian2")))
	go s.Run()
	t.Cleanup(func() { s.Stop() })
	dial(t, addr)
	c := connect(t, addr, triple.NewClient(triple.Config{}))
	if e := c.call(t, place(7, "tea")); e.Status != dubbo.OK || e.Result.Value.Get("cents").Number() != 700 {
		t.Errorf("%+v", e)
	}
	if e := c.call(t, place(7, "coffee")); e.Status != dubbo.ServiceError || e.Text != "coffee is sold out" {
		t.Errorf("%+v", e)
	}
	if e := c.call(t, dubbo.Invocation{Service: ordersService, Method: "find"}); e.Status != dubbo.ServiceNotFound {
		t.Errorf("%+v", e)
	}
}
