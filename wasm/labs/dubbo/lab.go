package dubbo

import (
	"slices"
	"strings"

	"grapevine/protocols/dubbo/cluster"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The limits that let all nodes have a card.
const (
	maxConsumers = 16
	maxProviders = 24
)

// Dubbo is the lab rpc/dubbo.
var Dubbo = lab.Lab{
	ID: "rpc/dubbo", Version: 9, SameSince: 1,
	Corrections: []lab.Correction{
		// A subscription ended after a provider's lease, before it was renewed.
		{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Choice("follow") == "watch" }},
		// A run ended before calls arrived that their consumers had given up.
		{Version: 2, Touches: func(v lab.Values, script []lab.Action) bool { return orders.EndedEarly(v, script, v.Time("timeout")) }},
		{Version: 2, Touches: orders.WaitedForCrashed},
		// Leases were too short for a slow link.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := plan{link: lab.Physics(v)}
			return p.heartbeat() > sim.Second
		}},
		{Version: 3, Touches: forksMayMeet},
		// Where packets were held back, the first orders came before the connections.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool { return lab.Physics(v).Reorder > 0 }},
		// Failback asked once too often for a call that had found no provider.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("cluster") == "failback" && (len(script) > 0 || lab.Physics(v).Loss > 0 || v.Int("providers") == 1)
		}},
		// Over Triple, a connection ended when over 500 calls in a row were given up.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("protocol") == "tri" && (v.Int("calls")+len(script))*(1+max(v.Int("retries"), 3)) > 500
		}},
		{Version: 6, Touches: mayLeaveTwice},
		{Version: 7, Touches: lab.MayLeaveManyGaps("calls", "retries")},
		// The run's time was up while a consumer still had attempts to make.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := planOf(v)
			return p.allAttempts() > p.leeway()
		}},
		// The answer to a heartbeat shortened a provider's lease if it came after that to a later one.
		{Version: 8, Touches: func(_ lab.Values, script []lab.Action) bool { return len(script) > 0 }},
		// The time limit left out ordered work.
		{Version: 9, Touches: lab.Orders(orderPlace)},
	},
	Title: lab.Text{En: "Dubbo: what happens when a provider fails", Zh: "Dubbo：服务提供者失败时会怎样"},
	Claim: lab.Text{
		En: "Consumers find providers by a registry, choose one for each call, and by default ask another when that one is silent. That saves calls from crashes, and has slow orders executed three times.",
		Zh: "服务消费者通过注册中心找到服务提供者，每次调用选一个；它没有应答时，默认换一个再试。这样崩溃不影响调用，可是慢的订单会被执行三次。"},
	Params: append([]lab.Param{
		{Name: "cluster", Kind: lab.Choice, Label: lab.Text{En: "Cluster strategy", Zh: "集群容错策略（Cluster）"},
			Help: lab.Text{En: "What a consumer does when a call fails.", Zh: "调用失败时，服务消费者怎么办。"},
			Choices: []lab.Option{
				cluster.Failover:  {Value: "failover", Label: lab.Text{En: "failover: ask another", Zh: "失败自动切换（Failover），换一个再试"}},
				cluster.Failfast:  {Value: "failfast", Label: lab.Text{En: "failfast: report it", Zh: "快速失败（Failfast），直接报错"}},
				cluster.Failsafe:  {Value: "failsafe", Label: lab.Text{En: "failsafe: pass over it", Zh: "失败安全（Failsafe），忽略错误"}},
				cluster.Failback:  {Value: "failback", Label: lab.Text{En: "failback: ask again later", Zh: "失败自动恢复（Failback），稍后重发"}},
				cluster.Forking:   {Value: "forking", Label: lab.Text{En: "forking: ask two at once", Zh: "并行调用（Forking），同时调用两个"}},
				cluster.Broadcast: {Value: "broadcast", Label: lab.Text{En: "broadcast: ask all", Zh: "广播调用（Broadcast），逐个调用所有"}},
			}},
		lab.IntParam("retries", 2, 0, 20, lab.Text{En: "Retries", Zh: "重试次数（retries）"},
			lab.Text{En: "How often a consumer asks again after the first time. 2 is Dubbo's default; with failback it is 3.", Zh: "第一次之后最多再试几次。Dubbo 默认 2 次，failback 则默认 3 次。"}),
		{Name: "set-at", Kind: lab.Choice, Label: lab.Text{En: "Retries are set at", Zh: "重试次数在哪里设置"},
			Help: lab.Text{En: "Since Dubbo 2.7.9 only the consumer's own setting counts; what a provider says about retries is read too late.", Zh: "从 Dubbo 2.7.9 起，只有服务消费者自己的设置有效；服务提供者写的重试次数读得太晚，不起作用。"},
			Choices: []lab.Option{
				{Value: "consumer", Label: lab.Text{En: "the consumers", Zh: "服务消费者"}},
				{Value: "provider", Label: lab.Text{En: "the providers", Zh: "服务提供者"}},
			}},
		lab.PeriodParam("timeout", sim.Second, 60*sim.Second, lab.Text{En: "Timeout", Zh: "超时（timeout）"},
			lab.Text{En: "How long a consumer waits for each answer. 1 s is Dubbo's default.", Zh: "每次最多等多久。Dubbo 默认 1 秒。"}),
		{Name: "balance", Kind: lab.Choice, Label: lab.Text{En: "Load balancing", Zh: "负载均衡（LoadBalance）"},
			Help: lab.Text{En: "How a consumer chooses the provider to ask.", Zh: "怎样选出这次要调用的服务提供者。"},
			Choices: []lab.Option{
				cluster.Random:         {Value: "random", Label: lab.Text{En: "random", Zh: "随机"}},
				cluster.RoundRobin:     {Value: "roundrobin", Label: lab.Text{En: "round robin", Zh: "轮询"}},
				cluster.LeastActive:    {Value: "leastactive", Label: lab.Text{En: "least active", Zh: "最少活跃优先"}},
				cluster.ConsistentHash: {Value: "consistenthash", Label: lab.Text{En: "consistent hash of the customer", Zh: "按顾客一致性哈希"}},
			}},
		{Name: "protocol", Kind: lab.Choice, Label: lab.Text{En: "Protocol", Zh: "协议"},
			Help: lab.Text{En: "What is spoken on the connections: Dubbo's own, or Triple, which any gRPC client can speak too.", Zh: "连接上说什么：Dubbo 自己的协议，或者 Triple（gRPC 客户端也能用）。"},
			Choices: []lab.Option{
				{Value: "dubbo", Label: lab.Text{En: "dubbo, with Hessian 2", Zh: "dubbo 协议，Hessian 2"}},
				{Value: "tri", Label: lab.Text{En: "Triple, over HTTP/2", Zh: "Triple，基于 HTTP/2"}},
			}},
		lab.IntParam("consumers", 2, 1, maxConsumers, lab.Text{En: "Consumers", Zh: "服务消费者数"},
			lab.Text{En: "How many programs call.", Zh: "有几个程序发起调用。"}),
		lab.IntParam("providers", 3, 1, maxProviders, lab.Text{En: "Providers", Zh: "服务提供者数"},
			lab.Text{En: "How many programs offer the service.", Zh: "有几个程序提供这个服务。"}),
		lab.IntParam("calls", 10, 1, 100_000, lab.Text{En: "Orders", Zh: "订单数"},
			lab.Text{En: "How many orders each consumer places.", Zh: "每个服务消费者下多少份订单。"}),
		lab.SpanParam("think", 500*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
			lab.Text{En: "How long a consumer waits from one order to the next; not for the answer.", Zh: "隔多久下一份订单，不等上一份的应答。"}),
		lab.SpanParam("work", 200*sim.Millisecond, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"},
			lab.Text{En: "How long a provider works on an order.", Zh: "服务提供者处理一份订单要多久。"}),
		lab.IntParam("slow", 0, 0, maxProviders, lab.Text{En: "Slow providers", Zh: "慢的服务提供者"},
			lab.Text{En: "How many providers are slow: their database is busy, say.", Zh: "有几个服务提供者很慢，比如数据库正忙。"}),
		lab.SpanParam("slowly", 1500*sim.Millisecond, 60*sim.Second, lab.Text{En: "A slow one's work", Zh: "慢的处理用时"},
			lab.Text{En: "How long a slow provider works on an order.", Zh: "慢的服务提供者处理一份订单要多久。"}),
		lab.IntParam("threads", 200, 1, 1000, lab.Text{En: "Threads", Zh: "线程数（threads）"},
			lab.Text{En: "How many orders a provider works on at once. 200 is Dubbo's default.", Zh: "服务提供者最多同时处理几份订单。Dubbo 默认 200。"}),
		lab.IntParam("queue", 0, 0, 10_000, lab.Text{En: "Queue", Zh: "等待队列（queues）"},
			lab.Text{En: "How many may wait for a thread; others are refused. 0 is Dubbo's default.", Zh: "没有空闲线程时，最多几份订单排队；再多就拒绝。Dubbo 默认 0。"}),
		{Name: "follow", Kind: lab.Choice, Label: lab.Text{En: "To learn of changes", Zh: "怎样得知变化"},
			Help: lab.Text{En: "Whether the registry tells them every change, or they ask now and then.", Zh: "注册中心有变化就通知，还是隔一段时间查一次。"},
			Choices: []lab.Option{
				{Value: "watch", Label: lab.Text{En: "subscribe", Zh: "订阅"}},
				{Value: "ask", Label: lab.Text{En: "ask now and then", Zh: "定时查询"}},
			}},
		lab.PeriodParam("refresh", 4*sim.Second, 60*sim.Second, lab.Text{En: "Refresh", Zh: "刷新间隔"},
			lab.Text{En: "How often a consumer asks for the list, or renews its subscription.", Zh: "隔多久查一次列表，或续一次订阅。"}),
		lab.BoolParam("protect", false, lab.Text{En: "Empty protection", Zh: "空列表保护"},
			lab.Text{En: "Whether consumers keep the providers they know when the registry says that there are none.", Zh: "注册中心说一个服务提供者都没有时，服务消费者是否继续使用原来的列表。"}),
		lab.BoolParam("gray", false, lab.Text{En: "Gray release", Zh: "灰度发布"},
			lab.Text{En: "A rule sends the orders of consumer/0 to provider/0 alone, which has the new version.", Zh: "用一条路由规则，把 consumer/0 的订单只发给装了新版的 provider/0。"}),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: moments,
	Presets: presets,
	States:  states, Signs: signs, Kinds: kinds, Layout: "columns", SpeedPermille: 300,
	Orders: []lab.Button{
		{Role: "consumer", Form: "send {a} " + orderPlace, Label: lab.Text{En: "Place one more order", Zh: "再下一份订单"}},
		{Role: "provider", Form: "send {a} " + orderLeave, Label: lab.Text{En: "Deregister", Zh: "注销"}},
		{Role: "provider", Form: "send {a} " + orderJoin, Label: lab.Text{En: "Register again", Zh: "重新注册"}},
	},
	Script: func(v lab.Values, _ uint64) []lab.Action {
		if v.Int("providers") < 2 {
			return nil
		}
		return []lab.Action{{At: 2500 * sim.Millisecond, Do: "crash provider/1"}, {At: 5 * sim.Second, Do: "restart provider/1"}}
	},
	Build: build,
}

// forksMayMeet reports whether a consumer that forks may have a connection to only one of its
// providers. Version 2 asked that one twice.
func forksMayMeet(v lab.Values, script []lab.Action) bool {
	link, providers := lab.Physics(v), v.Int("providers")
	return v.Choice("cluster") == "forking" && providers > 1 && (providers == 2 || len(script) > 0 || link.Loss > 0 || link.Reorder > 0)
}

// mayLeaveTwice reports whether a script may deregister one provider twice. Version 5 counted
// the time since it had left from the second order.
func mayLeaveTwice(_ lab.Values, script []lab.Action) bool {
	var places []string
	for _, a := range script {
		if words := strings.Fields(a.Do); len(words) == 3 && words[2] == orderLeave {
			if slices.Contains(places, words[1]) {
				return true
			}
			places = append(places, words[1])
		}
	}
	return len(places) > 1 && slices.ContainsFunc(places, func(p string) bool { return p == "provider" || strings.Contains(p, "-") })
}

var moments = []lab.Moment{{Note: noteExecutes}, {Note: noteElsewhere, Every: true}, {Note: noteTwice}, {Note: noteRefuses}, {Note: noteFailed}, {Note: noteIgnored}, {Note: noteNobody}, {Note: noteStray}}

var noScript = []lab.Action{} // nothing happens but what the parameters say

var presets = []lab.Preset{
	{ID: "thrice", Label: lab.Text{En: "A slow order is executed three times", Zh: "慢订单被执行三次"}, Fails: "once", Remedy: "retries=0", Script: noScript,
		Settings: lab.Settings("slow", "3", "consumers", "1", "calls", "2", "think", "4s")},
	{ID: "ignored", Label: lab.Text{En: "Retries set to 0, at the wrong end", Zh: "重试次数设成了 0，却设错了地方"}, Fails: "once", Remedy: "set-at=consumer", Script: noScript,
		Settings: lab.Settings("slow", "3", "consumers", "1", "calls", "2", "think", "4s", "retries", "0", "set-at", "provider")},
	{ID: "full", Label: lab.Text{En: "200 threads are busy: the next is refused", Zh: "200 个线程都忙，下一个调用被拒绝"}, Fails: "room", Remedy: "queue=100",
		Settings: lab.Settings("consumers", "1", "providers", "1", "calls", "230", "think", "5ms", "work", "2s", "timeout", "5s")},
	{ID: "empty", Label: lab.Text{En: "The registry comes back and knows nobody", Zh: "注册中心重启后，列表是空的"}, Fails: "found", Remedy: "protect=true",
		Script: []lab.Action{{At: 2 * sim.Second, Do: "cut provider registry"}, {At: 2100 * sim.Millisecond, Do: "crash registry/0"}, {At: 2500 * sim.Millisecond, Do: "restart registry/0"}, {At: 5 * sim.Second, Do: "heal"}}},
	{ID: "removed", Label: lab.Text{En: "A provider has left the registry: still called", Zh: "服务提供者已经注销，还有人调用"}, Fails: "gone", Remedy: "follow=watch",
		Settings: lab.Settings("follow", "ask"),
		Script:   []lab.Action{{At: 1600 * sim.Millisecond, Do: "send provider/1 " + orderLeave}}},
	{ID: "failfast", Label: lab.Text{En: "A slow provider, failfast", Zh: "一个慢的服务提供者：快速失败"}, Measures: []string{"unjust"}, Script: noScript,
		Settings: lab.Settings("cluster", "failfast", "slow", "1")},
	{ID: "failsafe", Label: lab.Text{En: "A slow provider, failsafe", Zh: "一个慢的服务提供者：失败安全"}, Measures: []string{"ignored"}, Script: noScript,
		Settings: lab.Settings("cluster", "failsafe", "slow", "1")},
	{ID: "failback", Label: lab.Text{En: "A crash, failback", Zh: "一次崩溃：失败自动恢复"}, Measures: []string{"calls", "elsewhere"},
		Settings: lab.Settings("cluster", "failback")},
	{ID: "forking", Label: lab.Text{En: "Ask two at once: both execute it", Zh: "同时调用两个：两个都执行"}, Fails: "once", Remedy: "cluster=failover", Script: noScript,
		Settings: lab.Settings("cluster", "forking", "calls", "4")},
	{ID: "broadcast", Label: lab.Text{En: "Ask all: good for caches, not for orders", Zh: "逐个调用所有：适合刷新缓存，不适合下订单"}, Fails: "once", Remedy: "cluster=failover", Script: noScript,
		Settings: lab.Settings("cluster", "broadcast", "calls", "4")},
	{ID: "least", Label: lab.Text{En: "A slow provider gets less: least active", Zh: "慢的少分一些：最少活跃优先"}, Measures: []string{"t_call"}, Script: noScript,
		Settings: lab.Settings("slow", "1", "slowly", "900ms", "balance", "leastactive", "timeout", "3s", "think", "150ms", "calls", "30")},
	{ID: "gray", Label: lab.Text{En: "A gray release, by a rule", Zh: "灰度发布：按规则路由"}, Measures: []string{"orders", "gray"}, Settings: lab.Settings("gray", "true"), Script: noScript},
	{ID: "triple", Label: lab.Text{En: "The same crash over Triple", Zh: "同样的崩溃，改用 Triple"}, About: "once", Measures: []string{"calls", "elsewhere"}, Settings: lab.Settings("protocol", "tri")},
}

func build(v lab.Values, seed uint64) (*lab.World, error) {
	return newWorld(planOf(v), seed).world(), nil
}

func planOf(v lab.Values) plan {
	p := plan{
		triple: v.Choice("protocol") == "tri", watch: v.Choice("follow") == "watch",
		consumers: v.Int("consumers"), providers: v.Int("providers"), calls: v.Int("calls"),
		threads: v.Int("threads"), queue: v.Int("queue"), slow: v.Int("slow"), gray: v.Bool("gray"),
		think: v.Time("think"), work: v.Time("work"), slowly: v.Time("slowly"), timeout: v.Time("timeout"), refresh: v.Time("refresh"),
		link: lab.Physics(v),
	}
	p.cluster = cluster.Config{Retries: v.Int("retries"), RetryMicros: int64(failbackAfter), KeepWhenEmpty: v.Bool("protect")}
	switch {
	case v.Choice("set-at") == "provider":
		p.cluster.Retries = 0 // the default
	case p.cluster.Retries == 0:
		p.cluster.Retries = -1
	}
	p.cluster.Strategy, p.cluster.Balance = cluster.Strategy(v.Int("cluster")), cluster.Balance(v.Int("balance"))
	return p
}
