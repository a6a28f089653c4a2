package grpc

import (
	"slices"
	"strings"

	"grapevine/protocols/grpc"
	"grapevine/protocols/http2"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// GRPC is the lab rpc/grpc: the four kinds of call, and what ends them.
var GRPC = lab.Lab{
	ID: "rpc/grpc", Version: 12, SameSince: 1,
	Corrections: []lab.Correction{
		// Over 1,000 frames of cancelled calls ended a connection.
		{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("calls")*v.Int("messages") > 200 }},
		// An answer that had come, and was not read yet, was lost with its connection.
		{Version: 3, Touches: endsWhileReading},
		// A node did not do what was due while it was paused.
		{Version: 3, Touches: lab.Mentions("resume")},
		// A call's deadline did not run while it waited for a connection.
		{Version: 4, Touches: losesConnections},
		// A run ended before a server was done with calls that their clients had given up.
		{Version: 4, Touches: outlastsClients},
		{Version: 4, Touches: orders.WaitedForCrashed},
		// A call that crossed a GOAWAY failed, and was not sent again.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.Mentions("shutdown")(v, script) || v.Time("pings") > 0
		}},
		// A bidirectional call of one message had two.
		{Version: 6, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("messages") == 1 }},
		// A connection was ended on which hundreds of calls in a row were given up, or over 100 PINGs a second went.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("calls") > 150 && v.Time("deadline") > 0 || v.Time("keepalive") > 0 && v.Time("keepalive") < 10*sim.Millisecond
		}},
		// A call that a crash had taken did not count as lost while its client still waited,
		// and a call did not count as hung if nothing more happened before its client crashed.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return orders.HungUntilCrash(v, script, v.Time("deadline"))
		}},
		{Version: 9, Touches: lab.MayLeaveManyGaps("calls", "messages")},
		// A server that shut down during a handshake served that connection, and did not begin anew.
		{Version: 10, Touches: mayDialAtShutdown},
		// An ordered call was sent, though it had been cancelled before the first connection.
		{Version: 11, Touches: mayCancelUnconnected},
		// The time limit left out ordered work.
		{Version: 12, Touches: lab.Orders(callOrders...)},
		// And the round trips that a tiny window costs.
		{Version: 12, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("window") < tinyWindow }},
	},
	Title: lab.Text{En: "gRPC: four kinds of call", Zh: "gRPC：四种调用"},
	Claim: lab.Text{
		En: "A gRPC call is one HTTP/2 stream: messages go one way, the other, or both, a window holds back who sends too fast, and a status ends it.",
		Zh: "一次 gRPC 调用就是一个 HTTP/2 流：消息单向或双向流动，窗口挡住发得太快的一方，最后以一个状态码结束。"},
	Params: append([]lab.Param{
		{Name: "kind", Kind: lab.Choice, Label: lab.Text{En: "Kind of call", Zh: "调用种类"},
			Help: lab.Text{En: "What the clients call: one kind, or all four in turn.", Zh: "客户端调用哪一种；也可以四种轮流。"},
			Choices: []lab.Option{
				{Value: "mix", Label: lab.Text{En: "all four", Zh: "四种轮流"}},
				{Value: "unary", Label: kindNames[unary]},
				{Value: "server", Label: kindNames[serverStream]},
				{Value: "client", Label: kindNames[clientStream]},
				{Value: "bidi", Label: kindNames[bothStream]},
			}},
		lab.IntParam("clients", 1, 1, 10, lab.Text{En: "Clients", Zh: "客户端数"},
			lab.Text{En: "How many programs call.", Zh: "有多少个程序发起调用。"}),
		lab.IntParam("servers", 1, 1, 3, lab.Text{En: "Servers", Zh: "服务器数"},
			lab.Text{En: "How many servers there are; each client connects to one, and to the next when that leaves.", Zh: "有几台服务器；每个客户端连接其中一台，它离开了就换下一台。"}),
		lab.IntParam("calls", 8, 1, 100_000, lab.Text{En: "Calls", Zh: "调用次数"},
			lab.Text{En: "How many calls each client makes, one after the other.", Zh: "每个客户端依次发起多少次调用。"}),
		lab.IntParam("tasks", 2, 1, maxTasks/2, lab.Text{En: "Calls at once", Zh: "同时的调用数"},
			lab.Text{En: "How many calls each client has under way at once, all on one connection.", Zh: "每个客户端同时有多少个调用在路上，它们共用一条连接。"}),
		lab.IntParam("messages", 5, 1, 500, lab.Text{En: "Messages", Zh: "消息数"},
			lab.Text{En: "How many messages a streaming call has.", Zh: "一次流式调用有多少条消息。"}),
		lab.SpanParam("work", 40*sim.Millisecond, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"},
			lab.Text{En: "How long a server works on each message that it receives.", Zh: "服务器处理收到的每条消息要多久。"}),
		lab.SpanParam("read", 20*sim.Millisecond, 60*sim.Second, lab.Text{En: "Reading", Zh: "读取用时"},
			lab.Text{En: "How long a client takes to read a message.", Zh: "客户端读一条消息要多久。"}),
		lab.SpanParam("gap", 30*sim.Millisecond, 60*sim.Second, lab.Text{En: "Gap", Zh: "发送间隔"},
			lab.Text{En: "How long a client takes to make its next message, in client streaming.", Zh: "客户端流式调用里，客户端隔多久准备好下一条消息。"}),
		lab.SpanParam("think", 100*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
			lab.Text{En: "How long a program waits from one call to the next.", Zh: "程序一次调用返回后隔多久再调用。"}),
		lab.SpanParam("deadline", 2*sim.Second, 600*sim.Second, lab.Text{En: "Deadline", Zh: "截止时间"},
			lab.Text{En: "How long a call may take, also if it has to wait for a connection; the server is told. 0: for ever.", Zh: "一次调用最多可以用多久，等连接的时间也算在内；服务器也会知道。0 表示不限。"}),
		lab.IntParam("window", usualWindow, 16, 1<<20, lab.Text{En: "Window", Zh: "窗口"},
			lab.Text{En: "How many bytes a receiver lets the other end send on a stream before they are read.", Zh: "在读走之前，接收方允许对方在一个流上发送多少字节。"}),
		lab.SpanParam("keepalive", sim.Second, 600*sim.Second, lab.Text{En: "Keepalive", Zh: "保活"},
			lab.Text{En: "After how much silence a client sends a PING; it then waits as long for the answer. 0: never. Real servers allow one PING in 5 minutes, unless they are set up otherwise.", Zh: "客户端多久收不到数据就发 PING 探测；再等同样久，没有应答就放弃连接。0 表示从不探测。真实的服务器默认每 5 分钟只允许一次 PING。"}),
		lab.SpanParam("pings", 0, 600*sim.Second, lab.Text{En: "PINGs allowed every", Zh: "允许的 PING 间隔"},
			lab.Text{En: "How far apart a server wants a client's PINGs while it sends nothing itself. At the third that comes too soon it answers with GOAWAY. 0: as often as they like.", Zh: "服务器自己不发数据时，要求客户端的两次 PING 至少隔多久。第三次来得太早，服务器就发 GOAWAY 结束连接。0 表示不限。"}),
		lab.ShareParam("mistakes", 0, lab.Text{En: "Mistakes", Zh: "出错比例"},
			lab.Text{En: "The share of calls that ask for what the server cannot give.", Zh: "有多大比例的调用会提出服务器办不到的要求。"}),
		lab.BoolParam("metadata", true, lab.Text{En: "Metadata", Zh: "元数据"},
			lab.Text{En: "Whether calls and answers carry header fields of their own.", Zh: "调用和应答是否带上自己的头部字段。"}),
	}, lab.LinkParams(20*sim.Millisecond, 0, 0)...),
	Moments: []lab.Moment{{Note: noteCalls}, {Note: noteStarts}, {Note: noteEnds}, {Note: noteCancels}, {Note: noteStalls}, {Note: noteShuts}, {Note: noteClosed, Every: true}},
	Presets: presets,
	States:  states, Signs: signs, Kinds: kinds, Layout: "columns", SpeedPermille: 40,
	Orders: []lab.Button{
		{Role: "client", Form: "send {a} unary", Label: lab.Text{En: "Begin a unary call", Zh: "发起一元调用"}},
		{Role: "client", Form: "send {a} server", Label: lab.Text{En: "Begin server streaming", Zh: "发起服务端流式调用"}},
		{Role: "client", Form: "send {a} client", Label: lab.Text{En: "Begin client streaming", Zh: "发起客户端流式调用"}},
		{Role: "client", Form: "send {a} bidi", Label: lab.Text{En: "Begin bidirectional streaming", Zh: "发起双向流式调用"}},
		{Role: "client", Form: "send {a} mistake", Label: lab.Text{En: "Begin a call that fails", Zh: "发起一个会失败的调用"}},
		{Role: "client", Form: "send {a} cancel", Label: lab.Text{En: "Cancel the oldest call", Zh: "取消最早的调用"}},
		{Role: "server", Form: "send {a} shutdown", Label: lab.Text{En: "Shut down in good order", Zh: "有序关闭"}},
	},
	Build: buildGRPC,
}

// endsWhileReading reports whether a connection may end while its client still reads: its
// server shuts down or is back at once, or reading outlasts the wait for a PING's answer.
func endsWhileReading(v lab.Values, script []lab.Action) bool {
	abrupt := lab.Mentions("shutdown")(v, script) || lab.Mentions("restart")(v, script)
	troubled := len(script) > 0 || v.Ratio("loss") > 0 || v.Time("pings") > 0
	reading := v.Time("read") * sim.Time(v.Int("messages"))
	return reading > 0 && (abrupt || troubled && v.Time("keepalive") > 0 && reading > v.Time("keepalive"))
}

// losesConnections reports whether a client may have to connect again.
func losesConnections(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	slow := v.Time("keepalive") > 0 && v.Time("keepalive") <= 4*(link.Delay+link.Jitter)
	return slow || link.Loss > 0 || v.Time("pings") > 0 ||
		slices.ContainsFunc(script, func(a lab.Action) bool { return !strings.HasPrefix(a.Do, "send client") })
}

// outlastsClients reports whether the last call may still be under way when its client is done:
// the program ends a pause after it, and at once after one that a visitor has ordered.
func outlastsClients(v lab.Values, script []lab.Action) bool {
	return orders.EndedEarly(v, script, max(v.Time("think"), 1)) ||
		slices.ContainsFunc(script, func(a lab.Action) bool { return !strings.HasSuffix(a.Do, "cancel") })
}

var presets = []lab.Preset{
	{ID: "many", Label: lab.Text{En: "Ten clients, three servers", Zh: "十个客户端，三台服务器"},
		Settings: lab.Settings("clients", "10", "servers", "3", "calls", "20")},
	{ID: "deadline", Label: lab.Text{En: "The deadline passes", Zh: "过了截止时间"},
		Settings: lab.Settings("kind", "unary", "calls", "4", "work", "500ms", "deadline", "300ms")},
	{ID: "late-answer", Label: lab.Text{En: "The answer is on its way", Zh: "应答还在路上"}, Fails: "both-agree", Remedy: "deadline=2s",
		Settings: lab.Settings("kind", "unary", "calls", "4", "deadline", "70ms")},
	{ID: "cancel", Label: lab.Text{En: "The client cancels", Zh: "客户端取消"},
		Settings: lab.Settings("kind", "server", "calls", "2", "tasks", "1", "messages", "20", "window", "100"),
		Script:   []lab.Action{{At: 250 * sim.Millisecond, Do: "send client/0 cancel"}}},
	{ID: "mistakes", Label: lab.Text{En: "Calls that fail", Zh: "会失败的调用"},
		Settings: lab.Settings("kind", "unary", "calls", "12", "mistakes", "60%")},
	{ID: "slow-reader", Label: lab.Text{En: "A slow reader holds the server back", Zh: "读得慢，服务器就得等"}, Measures: []string{"stalls", "unread"},
		Settings: lab.Settings("kind", "server", "calls", "2", "tasks", "1", "messages", "60", "window", "200", "read", "30ms", "deadline", "10s")},
	{ID: "wide-window", Label: lab.Text{En: "The same, with a wide window", Zh: "读得一样慢，窗口很大"}, Fails: "not-flooded", Remedy: "window=200",
		Settings: lab.Settings("kind", "server", "calls", "2", "tasks", "1", "messages", "60", "read", "30ms", "deadline", "10s")},
	{ID: "shutdown", Label: lab.Text{En: "A server shuts down in good order", Zh: "服务器有序关闭"}, About: "nobody-hangs", Measures: []string{"goodbyes"},
		Settings: lab.Settings("servers", "2", "clients", "2"),
		Script:   []lab.Action{{At: 400 * sim.Millisecond, Do: "send server/0 shutdown"}}},
	{ID: "crash", Label: lab.Text{En: "A server crashes", Zh: "服务器崩溃"}, Fails: "none-lost",
		Settings: lab.Settings("servers", "2", "clients", "2", "keepalive", "300ms"),
		Script:   []lab.Action{{At: 400 * sim.Millisecond, Do: "crash server/0"}}},
	{ID: "cut", Label: lab.Text{En: "The link is cut, a PING notices", Zh: "链路断了，PING 发现"},
		Settings: lab.Settings("kind", "unary", "tasks", "1", "deadline", "0s"),
		Script:   cutBetweenCalls},
	{ID: "too-many-pings", Label: lab.Text{En: "A PING every second, at a real server", Zh: "每秒一次 PING，遇到真实的服务器"},
		Fails: "none-lost", Remedy: "keepalive=300s",
		Settings: lab.Settings("kind", "unary", "calls", "2", "tasks", "1", "work", "8s", "deadline", "0s", "pings", "300s")},
	{ID: "cut-unnoticed", Label: lab.Text{En: "The link is cut, nobody notices", Zh: "链路断了，没人发现"}, Fails: "nobody-hangs", Remedy: "keepalive=1s",
		Settings: lab.Settings("kind", "unary", "tasks", "1", "deadline", "0s", "keepalive", "0s"),
		Script:   cutBetweenCalls},
}

// cutBetweenCalls: the server has answered one call and has not heard of the next.
var cutBetweenCalls = []lab.Action{{At: 430 * sim.Millisecond, Do: "cut client server"}, {At: 11 * sim.Second, Do: "heal"}}

// usualWindow is HTTP/2's own. Programs outside get a wider one, unless another is set.
const usualWindow = 65_535

func buildGRPC(v lab.Values, seed uint64) (*lab.World, error) {
	w := &world{plan: plan{
		mix: v.Choice("kind") == "mix", clients: v.Int("clients"), servers: v.Int("servers"), each: v.Int("calls"),
		tasks: v.Int("tasks"), messages: v.Int("messages"), work: v.Time("work"), read: v.Time("read"), gap: v.Time("gap"),
		think: v.Time("think"), deadline: v.Time("deadline"), window: v.Int("window"), mistakes: v.Ratio("mistakes"),
		metadata: v.Bool("metadata"), link: lab.Physics(v),
	}}
	w.plan.kind = kindNamed(v.Choice("kind"))
	w.plan.config = grpc.Config{HTTP2: http2.Config{StreamWindowBytes: w.plan.window}}.Patient()
	w.plan.clientConfig = w.plan.config
	w.plan.config.HTTP2.MinPingMicros = int64(v.Time("pings"))
	w.plan.clientConfig.Authority = "shop.example"
	w.plan.clientConfig.HTTP2.KeepaliveMicros = int64(v.Time("keepalive"))
	w.plan.clientConfig.HTTP2.KeepaliveTimeoutMicros = int64(v.Time("keepalive"))
	return w.build(seed), nil
}

// mayDialAtShutdown says whether a handshake may be under way when a server shuts down: the
// first one, or one after a connection's end.
func mayDialAtShutdown(v lab.Values, script []lab.Action) bool {
	link, keepalive := lab.Physics(v), v.Time("keepalive")
	connecting := 4 * lab.Longest(link)
	redials := len(script) > 1 || link.Loss > 0 || v.Time("pings") > 0 || connecting >= settingsTimeout || keepalive > 0 && keepalive <= connecting
	return lab.Mentions("shutdown")(v, script) && (redials || script[0].At <= connecting)
}

// mayCancelUnconnected says whether a visitor may order a call and cancel it before a client's first connection.
func mayCancelUnconnected(v lab.Values, script []lab.Action) bool {
	connecting := 4 * lab.Longest(lab.Physics(v))
	late := losesConnections(v, script) || connecting >= settingsTimeout || lab.Physics(v).Reorder > 0
	calls, cancels := false, false
	for _, a := range script {
		if strings.Contains(a.Do, "send") && (late || a.At <= connecting) {
			isCancel := strings.Contains(a.Do, "cancel")
			calls, cancels = calls || !isCancel, cancels || isCancel
		}
	}
	return calls && cancels
}
