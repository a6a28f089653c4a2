//lint:file-ignore SA1019 dubbo-go's package config is the way to start one service, and nothing else

package dubbo_test

import (
	"context"
	"errors"
	"net"
	"os"
	"testing"

	"dubbo.apache.org/dubbo-go/v3/common/constant"
	"dubbo.apache.org/dubbo-go/v3/config"
	hessian2 "github.com/apache/dubbo-go-hessian2"

	_ "dubbo.apache.org/dubbo-go/v3/cluster/cluster/failover"
	_ "dubbo.apache.org/dubbo-go/v3/cluster/loadbalance/random"
	_ "dubbo.apache.org/dubbo-go/v3/filter/generic"
	_ "dubbo.apache.org/dubbo-go/v3/protocol/dubbo"
	_ "dubbo.apache.org/dubbo-go/v3/protocol/protocolwrapper"
	_ "dubbo.apache.org/dubbo-go/v3/proxy/proxy_factory"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
)

// The labs' interface, as dubbo-go has it.
const ordersService = "grapevine.Orders"

type Order struct {
	ID       int64  `hessian:"id"`
	Customer string `hessian:"customer"`
	Item     string `hessian:"item"`
	Count    int32  `hessian:"count"`
}

func (*Order) JavaClassName() string { return "grapevine.Order" }

type Receipt struct {
	ID    int64 `hessian:"id"`
	Cents int64 `hessian:"cents"`
}

func (*Receipt) JavaClassName() string { return "grapevine.Receipt" }

// Shop is dubbo-go's provider.
type Shop struct{}

func (*Shop) MethodMapper() map[string]string { return map[string]string{"Place": "place"} }

func (*Shop) Place(ctx context.Context, o *Order) (*Receipt, error) {
	if o.Item == "coffee" {
		return nil, errors.New("coffee is sold out")
	}
	attachments, _ := ctx.Value(constant.AttachmentKey).(map[string]interface{})
	if attachments["discount"] == "all" {
		return &Receipt{ID: o.ID}, nil
	}
	return &Receipt{ID: o.ID, Cents: 350 * int64(o.Count)}, nil
}

// Orders is dubbo-go's consumer: it fills in the function.
type Orders struct {
	Place func(ctx context.Context, o *Order) (*Receipt, error) `dubbo:"place"`
}

// root is dubbo-go's configuration. Only what is asked for is started: its whole
// start would also look for registries, and serve metadata.
var root *config.RootConfig

// shopAddr is where dubbo-go's provider answers.
var shopAddr string

func TestMain(m *testing.M) {
	hessian2.RegisterPOJO(&Order{})
	hessian2.RegisterPOJO(&Receipt{})
	shopAddr = freshAddr()
	_, port, _ := net.SplitHostPort(shopAddr)
	root = config.NewRootConfigBuilder().
		SetLogger(config.NewLoggerConfigBuilder().SetLevel("fatal").Build()).
		AddProtocol("dubbo", config.NewProtocolConfigBuilder().SetName("dubbo").SetIp("127.0.0.1").SetPort(port).
			SetParams(map[string]string{"heartbeat-period": "100ms"}).Build()).Build()
	root.TLSConfig = nil
	must(root.Logger.Init())
	config.SetRootConfig(*root)
	shop := config.NewServiceConfigBuilder().SetInterface(ordersService).SetProtocolIDs("dubbo").SetNotRegister(true).Build()
	shop.Filter = "generic_service"
	must(shop.Init(root))
	shop.Implement(&Shop{})
	must(shop.Export())
	os.Exit(m.Run())
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// refer makes dubbo-go a consumer of what is at an address.
func refer(t testing.TB, addr string, service any, change func(*config.ReferenceConfigBuilder)) *config.ReferenceConfig {
	t.Helper()
	b := config.NewReferenceConfigBuilder().SetInterface(ordersService).SetProtocol("dubbo").SetURL("dubbo://" + addr).SetRetries("0").SetRequestTimeout(patience.String()).SetFilter("-cshutdown")
	change(b)
	ref := b.Build()
	must(ref.Init(root))
	ref.Refer(service)
	ref.Implement(service)
	return ref
}

// sell is our provider of the same interface.
func sell(c conn, now int64, e dubbo.Event) {
	if e.Kind != dubbo.Called {
		return
	}
	i, isGeneric := dubbo.FromGeneric(e.Invocation)
	if i.Service != ordersService || i.Method != "place" || len(i.Arguments) != 1 {
		c.Refuse(now, e.ID, dubbo.ServiceNotFound, "there is no "+i.Service+"."+i.Method)
		return
	}
	o := i.Arguments[0]
	if o.Get("item").Text == "coffee" {
		c.Reply(now, e.ID, dubbo.Result{Threw: true, Value: dubbo.Exception("grapevine.SoldOut", "coffee is sold out")})
		return
	}
	cents := 350 * o.Get("count").Number()
	if i.Attachment("discount") == "all" {
		cents = 0
	}
	receipt := hessian.Object("grapevine.Receipt", []string{"id", "cents"}, hessian.Long(o.Get("id").Number()), hessian.Long(cents))
	if isGeneric {
		receipt = dubbo.Generalize(receipt)
	}
	c.Reply(now, e.ID, dubbo.Result{Value: receipt})
}

// place is the call of ours.
func place(id int64, item string) dubbo.Invocation {
	return dubbo.Invocation{Service: ordersService, Method: "place", Types: "Lgrapevine/Order;", Arguments: []hessian.Value{
		hessian.Object("grapevine.Order", []string{"id", "customer", "item", "count"}, hessian.Long(id), hessian.Text("Ada"), hessian.Text(item), hessian.Int(2)),
	}}
}
