//go:build !js

package dubbo

import (
	"fmt"
	"math"
	"slices"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/dubbo/plain"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/http2"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// toOutside is a provider's end for somebody outside, who may be a person: one can call
// by telnet, and Triple by curl.
func (p *plan) toOutside() speaker {
	if p.triple {
		return plain.NewJSON(triple.NewTolerantServer(triple.Config{}), Offer())
	}
	return plain.NewTelnet(p.server(), Offer())
}

// Offer is what Serve answers.
func Offer() plain.Offer {
	return plain.Offer{Service: serviceName, Version: serviceVersion, Methods: []string{"place"},
		Signatures: map[string]string{"place": "grapevine.Receipt place(grapevine.Order)"}}
}

// tellEnd tells whoever runs the bridge why a provider ends a connection: the program itself
// hears nothing, and waits.
func (w *world) tellEnd(h *sim.Host, why error) {
	if why != http2.ErrDisconnected {
		orders.TellEnd(w.tell, w.net.Name(h.Self()), why)
	}
}

// maxCount is the most that an order's count, an int of Java, holds. Its price fits a long.
const maxCount = math.MaxInt32

// unfit says what of a call the provider does not have, or cannot take: i as it came, and
// the call that it means.
func unfit(i, call *dubbo.Invocation) (dubbo.Status, string) {
	switch {
	case i.Service != serviceName || i.Version != "" && i.Version != serviceVersion:
		return dubbo.NotExported(*i)
	case i.Group != "":
		return dubbo.NotInGroup(*i)
	case call.Method == echo && len(call.Arguments) == 1:
		return dubbo.OK, ""
	case call.Method != "place" || len(call.Arguments) != 1:
		return dubbo.ServiceError, serviceName + " has one method: place(grapevine.Order)"
	}
	order := ordered(call)
	if order.Kind != hessian.ObjectKind && order.Kind != hessian.MapKind { // it would pass as an order without fields
		return dubbo.ServiceError, "place takes a grapevine.Order, an object or a map, and got: " + order.Kind.String()
	}
	if len(order.Items) > 0 && !namesAField(order) {
		return dubbo.ServiceError, "place takes a grapevine.Order, with id, customer, item or count, and got none of these"
	}
	for _, name := range [...]string{"id", "count"} {
		if kind := fieldOf(order, name).Kind; kind != hessian.NullKind && kind != hessian.IntKind && kind != hessian.LongKind {
			return dubbo.ServiceError, "the order's " + name + " has to be an int or a long, and is: " + kind.String()
		}
	}
	if count := int64(fieldOf(order, "count").Bits); count < 0 || count > maxCount {
		return dubbo.ServiceError, fmt.Sprintf("the order's count is %d, expected 0 to %d", count, maxCount)
	}
	return dubbo.OK, ""
}

// namesAField says whether an object or a map has any of an order's fields. Others beside them
// are passed over.
func namesAField(order hessian.Value) bool {
	isField := func(name string) bool { return name == "id" || name == "customer" || name == "item" || name == "count" }
	if order.Kind == hessian.ObjectKind {
		return slices.ContainsFunc(order.Names, isField)
	}
	for i := 0; i < len(order.Items); i += 2 {
		if isField(order.Items[i].Text) {
			return true
		}
	}
	return false
}
