package dubbo

import (
	"math"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
)

// What Dubbo's own providers say to consumers that are not the lab's: they echo, take
// generic calls, and have no other version or group than their own.
func TestServe(t *testing.T) {
	order := dubbo.Invocation{Service: serviceName, Method: "place", Types: "Lgrapevine/Order;", Arguments: []hessian.Value{
		hessian.Object("grapevine.Order", []string{"id", "count"}, hessian.Long(5), hessian.Int(3))}}
	with := func(change func(*dubbo.Invocation)) dubbo.Invocation {
		i := order
		change(&i)
		return i
	}
	for name, c := range map[string]struct {
		call   dubbo.Invocation
		status dubbo.Status
		kind   hessian.Kind
	}{
		"a call":          {order, dubbo.OK, hessian.ObjectKind},
		"its version":     {with(func(i *dubbo.Invocation) { i.Version = "1.0.0" }), dubbo.OK, hessian.ObjectKind},
		"a generic call":  {dubbo.Generic(order), dubbo.OK, hessian.MapKind},
		"without waiting": {with(func(i *dubbo.Invocation) { *i = dubbo.Generic(*i); i.Method = "$invokeAsync" }), dubbo.OK, hessian.MapKind},
		"another version": {with(func(i *dubbo.Invocation) { i.Version = "2.0" }), dubbo.BadRequest, 0},
		"another group":   {with(func(i *dubbo.Invocation) { i.Group = "test" }), dubbo.ServiceError, 0},
		"named arguments": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("order"), dubbo.Generalize(order.Arguments[0]))}
		}), dubbo.OK, hessian.ObjectKind},
		"another name": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("request"), dubbo.Generalize(order.Arguments[0]))}
		}), dubbo.ServiceError, 0},
		"another object": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.Object("java.util.UUID", []string{"mostSigBits"}, hessian.Long(1))}
		}), dubbo.ServiceError, 0},
		"no order": {with(func(i *dubbo.Invocation) { i.Arguments = []hessian.Value{hessian.Text("tea")} }), dubbo.ServiceError, 0},
		"a text for a number": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("id"), hessian.Text("1001"), hessian.Text("count"), hessian.Text("3"))}
		}), dubbo.OK, hessian.ObjectKind},
		"a text in a generic call": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.Object("grapevine.Order", []string{"count"}, hessian.Text("3"))}
			*i = dubbo.Generic(*i)
		}), dubbo.OK, hessian.MapKind},
		"a text that is no number": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("count"), hessian.Text("three"))}
		}), dubbo.ServiceError, 0},
		"whole doubles, as from Gson": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("id"), hessian.Double(0x4014000000000000), hessian.Text("count"), hessian.Double(0x4008000000000000))}
			*i = dubbo.Generic(*i)
		}), dubbo.OK, hessian.MapKind},
		"two and a half": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("id"), hessian.Long(5), hessian.Text("count"), hessian.Double(0x4004000000000000))}
		}), dubbo.ServiceError, 0},
		"less than none": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("count"), hessian.Int(-2))}
		}), dubbo.ServiceError, 0},
		"more than has a price": {with(func(i *dubbo.Invocation) {
			i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("count"), hessian.Long(1e17))}
		}), dubbo.ServiceError, 0},
		"another method": {with(func(i *dubbo.Invocation) { i.Method = "sell" }), dubbo.ServiceError, 0},
	} {
		result, status, text := Serve(c.call)
		if status != c.status || result.Value.Kind != c.kind || status == dubbo.OK && result.Value.Get("cents").Number() != 360 || status != dubbo.OK && text == "" {
			t.Errorf("%s: %+v, %v %q", name, result, status, text)
		}
	}
	one := with(func(i *dubbo.Invocation) {
		i.Arguments = []hessian.Value{hessian.MapOf("", hessian.Text("id"), hessian.Long(5))}
	})
	if result, _, text := Serve(one); result.Value.Get("cents").Number() != 120 {
		t.Errorf("an order without a count: %+v %q, expected the price of one", result, text)
	}
	echo := with(func(i *dubbo.Invocation) { i.Method, i.Arguments = "$echo", []hessian.Value{hessian.Text("ok")} })
	for _, call := range []dubbo.Invocation{echo, dubbo.Generic(echo)} {
		if echoed, status, _ := Serve(call); status != dubbo.OK || echoed.Value.Text != "ok" {
			t.Errorf("the echo of %s is %+v, %v", call.Method, echoed, status)
		}
	}
}

func TestWholeDoublesBecomeLongs(t *testing.T) {
	for f, whole := range map[float64]bool{0: true, 1: true, -7: true, 1<<53 - 1: true,
		0.5: false, -2.5: false, 5e-324: false, 1e300: false, math.Inf(1): false, math.NaN(): false} {
		got := fieldOf(hessian.MapOf("", hessian.Text("id"), hessian.Double(math.Float64bits(f))), "id")
		if (got.Kind == hessian.LongKind) != whole || whole && int64(got.Bits) != int64(f) {
			t.Errorf("%v becomes %+v", f, got)
		}
	}
}
