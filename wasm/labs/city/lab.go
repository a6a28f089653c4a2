package city

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// Shop is the lab city/shop.
var Shop = lab.Lab{
	ID: "city/shop", Version: 12, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: misended}, {Version: 2, Touches: stranded}, {Version: 2, Touches: opensSoon},
		// A client waited for ever for a CONNECTED that was lost.
		{Version: 3, Touches: stompclient.MayLoseGreeting},
		// gRPC ended the connection on which hundreds of calls in a row were given up.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("orders")*(1+v.Int("retries")) > 250 }},
		{Version: 5, Touches: waitsUnseen},
		// The queue read on behind a SEND that waited for room in its store, which holds some 60,000 orders.
		{Version: 6, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("customers")*v.Int("orders")*(1+v.Int("retries")) > 50_000
		}},
		{Version: 7, Touches: mayPackLonger},
		{Version: 7, Touches: lab.MayLeaveManyGaps("customers", "orders", "retries")},
		// Over long links, the queue gave its clients up before their first heart-beat could arrive.
		{Version: 8, Touches: messages.LengthensHeartbeat},
		// A run ended before a call arrived that its customer had given up.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.Mentions("slow")(v, script) || lab.Longest(lab.Physics(v)) > v.Time("timeout")
		}},
		{Version: 9, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayOverrun(v, script, v.Int("customers")*v.Int("orders")*(1+v.Int("retries")), 0)
		}},
		// A run ended before a slow order arrived whose sender had crashed.
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayFlyLong(v, script) && (len(script) == 0 || lab.Mentions("crash")(v, script)) // its own script has a crash
		}},
		// After a visitor's order, a customer's pauses stayed too short.
		{Version: 11, Touches: lab.Mentions(" " + orderMore)},
		// The time limit left out ordered work.
		{Version: 12, Touches: lab.Orders(orderMore)},
		// And late faults.
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool {
			p := planOf(v)
			return lab.ActsAfter(script, p.usualEnd()-messages.Grace)
		}},
	},
	Title: lab.Text{En: "A shop in the city", Zh: "城里的商店"},
	Claim: lab.Text{
		En: "Customers find shops by gossip, place orders by remote calls, and a queue carries the orders to the warehouse. One crash is felt in all three.",
		Zh: "顾客通过 Gossip 找到商店，用远程调用下订单，再由消息队列把订单送到仓库。一次崩溃，三处都能感觉到。"},
	Params: append([]lab.Param{
		lab.IntParam("customers", 2, 1, 8, lab.Text{En: "Customers", Zh: "顾客数"}, lab.Text{En: "How many programs place orders.", Zh: "有几个程序下订单。"}),
		lab.IntParam("shops", 3, 1, 8, lab.Text{En: "Shops", Zh: "商店数"}, lab.Text{En: "How many servers take orders.", Zh: "有几台服务器接订单。"}),
		lab.IntParam("orders", 8, 1, 10_000, lab.Text{En: "Orders", Zh: "订单数"}, lab.Text{En: "How many orders each customer places, one after the other.", Zh: "每个顾客依次下多少份订单。"}),
		lab.SpanParam("think", 600*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"}, lab.Text{En: "How long a customer waits from one order to the next.", Zh: "一份订单结束后隔多久再下一份。"}),
		lab.SpanParam("work", 400*sim.Millisecond, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"}, lab.Text{En: "How long a shop works on an order before it writes it into the queue.", Zh: "商店处理一份订单要多久，处理完才写进队列。"}),
		{Name: "answer", Kind: lab.Choice, Label: lab.Text{En: "A shop answers", Zh: "商店何时应答"},
			Help: lab.Text{En: "When the customer gets its receipt: once the queue has confirmed the order, or as soon as the shop has it.", Zh: "顾客什么时候拿到回执：队列确认收到订单之后，还是商店一接到订单。"},
			Choices: []lab.Option{
				{Value: "late", Label: lab.Text{En: "when the queue has it", Zh: "队列收到之后"}},
				{Value: "early", Label: lab.Text{En: "at once", Zh: "立即"}},
			}},
		lab.IntParam("retries", 2, 0, 10, lab.Text{En: "Other shops", Zh: "再找几家"}, lab.Text{En: "How many other shops a customer asks if it gets no answer.", Zh: "没有应答时，顾客再找几家别的商店。"}),
		lab.PeriodParam("timeout", sim.Second, 60*sim.Second, lab.Text{En: "Timeout", Zh: "超时"}, lab.Text{En: "How long a customer waits for an answer.", Zh: "顾客等应答最多等多久。"}),
		lab.SpanParam("pack", 250*sim.Millisecond, 60*sim.Second, lab.Text{En: "Packing", Zh: "打包用时"}, lab.Text{En: "How long the warehouse packs an order.", Zh: "仓库打包一份订单要多久。"}),
		lab.BoolParam("remembers", false, lab.Text{En: "The warehouse remembers", Zh: "仓库记得订单号"},
			lab.Text{En: "It leaves an order that it has packed before. It forgets them when it crashes.", Zh: "已经打包过的订单不再打包。仓库崩溃后会忘记。"}),
		lab.PeriodParam("period", 500*sim.Millisecond, 60*sim.Second, lab.Text{En: "Gossip every", Zh: "Gossip 周期"},
			lab.Text{En: "How long each node waits from one probe of another to the next.", Zh: "每个节点隔多久探测另一个节点。"}),
	}, lab.LinkParams(20*sim.Millisecond, 0, 0)...),
	Moments: []lab.Moment{
		{Note: noteFinds},
		{Note: notePlaces},
		{Note: noteWrites},
		{Note: notePacks},
		{Note: noteAgain, Every: true, Slower: 2},
		{Note: noteAvoids, Crashed: true},
		{Kind: sim.KindStart, Every: true, Crashed: true, Words: lab.Text{En: "{node} is back.", Zh: "{node} 恢复运行。"}},
		{Note: noteCloses},
		{Note: noteParts},
		{Note: noteReturns, Slower: 2},
		{Note: noteTwice, Every: true, Slower: 2},
		{Note: noteKnows, Slower: 2},
		{Note: noteFailed},
	},
	Presets: []lab.Preset{
		{ID: "receipt", Label: lab.Text{En: "A receipt for an order that is lost", Zh: "有回执，订单却丢了"}, Fails: "packed", Remedy: "answer=late",
			Settings: lab.Settings("answer", "early"), Script: shopCrash(2600 * sim.Millisecond)},
		{ID: "twice", Label: lab.Text{En: "No answer comes through, so another shop takes the order too", Zh: "应答传不回来，另一家商店又接了同一份订单"}, Fails: "once", Remedy: "remembers=true",
			Script: []lab.Action{{At: dies, Do: "cut shop to customer"}, {At: dies + 2*sim.Second, Do: "heal"}}},
		{ID: "queue", Label: lab.Text{En: "The queue is down for two seconds", Zh: "队列停了两秒"}, Fails: "once", Remedy: "remembers=true",
			Script: []lab.Action{{At: dies, Do: "crash queue/0"}, {At: dies + 2*sim.Second, Do: "restart queue/0"}}},
		{ID: "closes", Label: lab.Text{En: "A shop closes in good order", Zh: "商店正常停业"}, About: "packed", Measures: []string{"again"},
			Script: []lab.Action{{At: dies, Do: "send shop/1 leave"}, {At: dies + 4*sim.Second, Do: "send shop/1 join"}}},
		{ID: "slow", Label: lab.Text{En: "The gossip is slow, and a dead shop is called again and again", Zh: "Gossip 太慢，一再调用已崩溃的商店"}, Measures: []string{"again", "t_first"},
			Settings: lab.Settings("period", "3s"), Script: []lab.Action{{At: dies, Do: "crash shop/1"}}},
	},
	States: states, Signs: signs, Kinds: kinds, Layout: "columns", SpeedPermille: 400,
	Orders: []lab.Button{
		{Role: "customer", Form: "send {a} " + orderMore, Label: lab.Text{En: "Place one more order", Zh: "再下一份订单"}},
		{Role: "shop", Form: "send {a} " + orderLeave, Label: lab.Text{En: "Close in order", Zh: "正常停业"}},
		{Role: "shop", Form: "send {a} " + orderJoin, Label: lab.Text{En: "Open again", Zh: "重新开业"}},
	},
	Script: func(v lab.Values, _ uint64) []lab.Action {
		if v.Int("shops") == 1 {
			return nil // there is no shop/1
		}
		return shopCrash(dies)
	},
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		return newWorld(planOf(v), seed).world(), nil
	},
}

func planOf(v lab.Values) plan {
	return plan{
		customers: v.Int("customers"), shops: v.Int("shops"), orders: v.Int("orders"), retries: v.Int("retries"),
		think: v.Time("think"), work: v.Time("work"), timeout: v.Time("timeout"), pack: v.Time("pack"), period: v.Time("period"),
		early: v.Choice("answer") == "early", remembers: v.Bool("remembers"), link: lab.Physics(v),
	}
}

// begins is when the first order is placed: all have found one another by then.
const begins = 1500 * sim.Millisecond

// dies is when most scripts' first action comes; shop/1 then has an order in hand.
const dies = 2900 * sim.Millisecond

func shopCrash(at sim.Time) []lab.Action {
	return []lab.Action{{At: at, Do: "crash shop/1"}, {At: at + 5*sim.Second, Do: "restart shop/1"}}
}
