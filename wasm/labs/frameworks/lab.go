package frameworks

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// Frameworks is the lab rpc/frameworks.
var Frameworks = lab.Lab{
	ID: "rpc/frameworks", Version: 8, SameSince: 1,
	Corrections: []lab.Correction{
		// A run ended before calls arrived that their clients had given up.
		{Version: 2, Touches: func(v lab.Values, script []lab.Action) bool { return orders.EndedEarly(v, script, v.Time("timeout")) }},
		{Version: 2, Touches: orders.WaitedForCrashed},
		// gRPC ended the connection on which hundreds of calls in a row were given up.
		{Version: 3, Touches: givesUpMany},
		// A call did not count as unanswered if nothing more happened before its client crashed.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return orders.HungUntilCrash(v, script, v.Time("timeout")*sim.Time(1+v.Int("retries")))
		}},
		{Version: 5, Touches: lab.MayLeaveManyGaps("calls", "retries")},
		// gRPC's bytes included the prefaces of connections that never stood.
		{Version: 6, Touches: mayDialInVain},
		// After a visitor's order, a client's pauses stayed too short, also those before it connects again.
		{Version: 7, Touches: lab.Mentions("send")},
		// The time limit left out ordered work.
		{Version: 8, Touches: lab.Orders(orderPlace)},
	},
	Title: lab.Text{En: "gRPC, Thrift, Dubbo: one call, three ways", Zh: "gRPC、Thrift、Dubbo：同一个调用，三种做法"},
	Claim: lab.Text{
		En: "The same order, placed by three frameworks at servers that are equally slow and crash at the same instant: how many bytes it takes, what the client is told, and how often the order is executed.",
		Zh: "同一份订单，用三种框架发给同样慢、同时崩溃的服务器：各要多少字节，客户端得到什么结果，订单又执行了几次。"},
	Params: append([]lab.Param{
		lab.IntParam("retries", 2, 0, 10, lab.Text{En: "Dubbo's retries", Zh: "Dubbo 的重试次数"},
			lab.Text{En: "How often Dubbo's client asks again after a failure. 2 is its default; the other two do not ask again by themselves.", Zh: "失败后 Dubbo 客户端再试几次，默认 2 次。另外两种默认不会自己重试。"}),
		lab.IntParam("calls", 5, 1, 100_000, lab.Text{En: "Orders", Zh: "订单数"},
			lab.Text{En: "How many orders each client places, one after the other.", Zh: "每个客户端依次下多少份订单。"}),
		lab.SpanParam("think", 800*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
			lab.Text{En: "How long a client waits from one order to the next.", Zh: "一份订单结束后隔多久再下一份。"}),
		lab.SpanParam("work", 300*sim.Millisecond, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"},
			lab.Text{En: "How long a server works on an order.", Zh: "服务器处理一份订单要多久。"}),
		lab.PeriodParam("timeout", sim.Second, 60*sim.Second, lab.Text{En: "Timeout", Zh: "超时"},
			lab.Text{En: "How long a client waits for an answer. gRPC calls it a deadline, and tells the server.", Zh: "客户端等应答最多等多久。gRPC 叫截止时间（Deadline），并且会告诉服务器。"}),
	}, lab.LinkParams(80*sim.Millisecond, 0, 0)...),
	Moments: []lab.Moment{{Note: noteStarts}, {Note: noteExecutes}, {Note: noteAgain, Every: true}, {Note: noteStops}, {Note: noteTwice}, {Note: noteFailed, Every: true}},
	Presets: []lab.Preset{
		{ID: "slow", Label: lab.Text{En: "A slow server", Zh: "服务器很慢"}, Fails: "once", Remedy: "retries=0", Settings: lab.Settings("work", "1500ms", "calls", "2", "think", "4s")},
		{ID: "slow-once", Label: lab.Text{En: "A slow server, and Dubbo without retries", Zh: "服务器很慢，Dubbo 不重试"}, Measures: []string{"grpc_unjust", "thrift_unjust", "dubbo_unjust"},
			Settings: lab.Settings("work", "1500ms", "calls", "2", "think", "4s", "retries", "0")},
		{ID: "crash", Label: lab.Text{En: "All servers crash while they work", Zh: "服务器处理到一半，全部崩溃"}, Measures: []string{"grpc_calls", "thrift_calls", "dubbo_calls"}, Settings: longWork,
			Script: crashAtWork},
		{ID: "lost", Label: lab.Text{En: "The answers do not come through", Zh: "应答传不回来"}, Fails: "once", Remedy: "retries=0",
			Script: answersLost},
		{ID: "many", Label: lab.Text{En: "A thousand small calls", Zh: "一千次小调用"}, Measures: []string{"grpc_bytes", "thrift_bytes", "dubbo_bytes"}, Settings: lab.Settings("calls", "1000", "think", "0s", "work", "1ms", "delay", "1ms")},
	},
	States: states, Signs: signs, Kinds: kinds, Layout: "pairs", SpeedPermille: 250,
	Orders: []lab.Button{{Role: "client", Form: "send {a} " + orderPlace, Label: lab.Text{En: "Place one more order", Zh: "再下一份订单"}}},
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		p := plan{calls: v.Int("calls"), retries: v.Int("retries"), think: v.Time("think"), work: v.Time("work"), timeout: v.Time("timeout"), link: lab.Physics(v)}
		return newWorld(p, seed).world(), nil
	},
}

// What the presets with faults are made of.
var (
	longWork    = lab.Settings("work", "600ms")
	crashAtWork = []lab.Action{{At: 700 * sim.Millisecond, Do: "crash server"}, {At: 1200 * sim.Millisecond, Do: "restart server"}}
	answersLost = []lab.Action{{At: 500 * sim.Millisecond, Do: "cut server to client"}, {At: 4 * sim.Second, Do: "heal"}}
)

// mayDialInVain reports whether a client may dial and get no connection. In the presets none does.
func mayDialInVain(v lab.Values, script []lab.Action) bool {
	if lab.IsRun(v, script, longWork, crashAtWork) || lab.IsRun(v, script, nil, answersLost) {
		return false
	}
	link := lab.Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > 5*sim.Second || slices.ContainsFunc(script, func(a lab.Action) bool { return sim.IsFault(a.Do) })
}

// givesUpMany reports whether a client may give up over 250 calls.
func givesUpMany(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	late := len(script) > 0 || link.Loss > 0 || v.Time("timeout") <= v.Time("work")+4*(link.Delay+link.Jitter)
	return late && v.Int("calls")+len(script) > 250
}
