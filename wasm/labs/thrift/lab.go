package thrift

import (
	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// Thrift is the lab rpc/thrift.
var Thrift = lab.Lab{
	ID: "rpc/thrift", Version: 9, SameSince: 1,
	Corrections: []lab.Correction{
		// A run ended while a server worked, if another one was down.
		{Version: 2, Touches: func(v lab.Values, script []lab.Action) bool { return v.Int("servers") > 1 && len(script) > 0 }},
		// Over HTTP, a call behind another was not sent if it was oneway, or given up meanwhile.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("transport") == "http" && (v.Choice("function") == "rate" || v.Choice("after") == "reuse")
		}},
		// A run ended before calls arrived that their clients had given up.
		{Version: 3, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("function") == "place" && orders.EndedEarly(v, script, v.Time("timeout"))
		}},
		{Version: 3, Touches: orders.WaitedForCrashed},
		// A call did not count as unanswered if nothing more happened before its client crashed.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return orders.HungUntilCrash(v, script, v.Time("timeout"))
		}},
		{Version: 5, Touches: lab.MayLeaveManyGaps("calls")},
		// Oneway calls to a crashed server did not count as lost while a call to another was unacknowledged.
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("function") == "rate" && lab.Mentions("crash server")(v, script)
		}},
		// Oneway calls that a crash had taken did not count as lost after the restart, while others might still be executed.
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("function") == "rate" && lab.Mentions("restart")(v, script)
		}},
		// After a visitor's call, a client's pauses stayed too short, also those before it connects again.
		{Version: 8, Touches: lab.Mentions("send")},
		// The run's time was up before all calls were made, if each ended its connection.
		{Version: 8, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := planOf(v)
			return p.withRedials() > p.withoutRedials()
		}},
		// The time limit left out ordered work.
		{Version: 9, Touches: lab.Orders(orderCall)},
	},
	Title: lab.Text{En: "Thrift: one interface, several protocols", Zh: "Thrift：一个接口，多种协议"},
	Claim: lab.Text{
		En: "The same call, written in binary, compact or JSON, over one transport or another. Nothing on the wire says which, so both ends have to agree; and what a client is told depends on more than the interface.",
		Zh: "同一个调用，可以用二进制、紧凑或 JSON 协议来写，也可以换传输层。数据里并不说明用的是哪一种，双方必须事先约定；客户端得到什么结果，也不只取决于接口。"},
	Params: append([]lab.Param{
		{Name: "protocol", Kind: lab.Choice, Label: lab.Text{En: "Protocol", Zh: "协议层（TProtocol）"},
			Help: lab.Text{En: "How values are written as bytes. All: the servers speak binary, compact and JSON in turn.", Zh: "值怎样写成字节。“三种”：服务器依次使用二进制、紧凑和 JSON。"},
			Choices: []lab.Option{
				{Value: "all", Label: lab.Text{En: "all three", Zh: "三种"}},
				{Value: "binary", Label: protocolNames[wire.Binary]},
				{Value: "compact", Label: protocolNames[wire.Compact]},
				{Value: "json", Label: protocolNames[wire.JSON]},
			}},
		{Name: "transport", Kind: lab.Choice, Label: lab.Text{En: "Transport", Zh: "传输层（TTransport）"},
			Help:    lab.Text{En: "How messages lie in the connection's bytes.", Zh: "消息怎样放进连接的字节流。"},
			Choices: transportChoices()},
		{Name: "server", Kind: lab.Choice, Label: lab.Text{En: "The servers' transport", Zh: "服务器的传输层"},
			Help:    lab.Text{En: "What the servers expect, if it is not what the clients use.", Zh: "如果与客户端不同，服务器按哪一种来读。"},
			Choices: append([]lab.Option{{Value: "same", Label: lab.Text{En: "the same", Zh: "相同"}}}, transportChoices()...)},
		{Name: "function", Kind: lab.Choice, Label: lab.Text{En: "Function", Zh: "函数"},
			Help: lab.Text{En: "What the clients call: place returns a receipt, or throws SoldOut; rate is oneway and returns nothing at all.", Zh: "客户端调用哪个函数：place 返回回执，或者抛出 SoldOut；rate 是单向调用（oneway），什么也不返回。"},
			Choices: []lab.Option{
				{Value: "place", Label: lab.Plain("place")},
				{Value: "rate", Label: lab.Text{En: "rate, oneway", Zh: "rate（oneway）"}},
			}},
		lab.IntParam("clients", 3, 1, 30, lab.Text{En: "Clients", Zh: "客户端数"},
			lab.Text{En: "How many programs call. Each has one connection, and one call at a time.", Zh: "有几个程序发起调用。每个只有一条连接，一次只发一个调用。"}),
		lab.IntParam("servers", 3, 1, 9, lab.Text{En: "Servers", Zh: "服务器数"},
			lab.Text{En: "How many servers there are; the clients are spread over them.", Zh: "有几台服务器；客户端平均分给它们。"}),
		lab.IntParam("calls", 8, 1, 100_000, lab.Text{En: "Calls", Zh: "调用次数"},
			lab.Text{En: "How many calls each client makes, one after the other.", Zh: "每个客户端依次发起多少次调用。"}),
		lab.SpanParam("think", 300*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
			lab.Text{En: "How long a client waits from one call to the next.", Zh: "客户端一次调用返回后隔多久再调用。"}),
		lab.SpanParam("work", usualWork, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"},
			lab.Text{En: "How long a server works on a call.", Zh: "服务器处理一次调用要多久。"}),
		lab.SpanParam("slow", 0, 60*sim.Second, lab.Text{En: "The third call takes", Zh: "第三次调用用时"},
			lab.Text{En: "How long the third call of each client takes instead. 0: as long as others.", Zh: "每个客户端的第三次调用要处理多久。0 表示与别的相同。"}),
		lab.SpanParam("timeout", 3*sim.Second, 600*sim.Second, lab.Text{En: "Timeout", Zh: "超时"},
			lab.Text{En: "How long a client waits for an answer. The server is not told. 0: for ever.", Zh: "客户端等应答最多等多久，服务器并不知道。0 表示一直等。"}),
		{Name: "after", Kind: lab.Choice, Label: lab.Text{En: "After a timeout", Zh: "超时之后"},
			Help: lab.Text{En: "What a client does with a connection on which an answer is still to come.", Zh: "应答还没到的那条连接，客户端怎么处理。"},
			Choices: []lab.Option{
				{Value: "close", Label: lab.Text{En: "close it, open another", Zh: "关掉，另开一条"}},
				{Value: "reuse", Label: lab.Text{En: "use it again", Zh: "继续使用"}},
			}},
		{Name: "match", Kind: lab.Choice, Label: lab.Text{En: "Sequence ids", Zh: "序号（seqid）"},
			Help: lab.Text{En: "Whether clients compare an answer's number with that of their call. Generated code does so in Java and Go, and does not in Python.", Zh: "客户端是否核对应答的序号。生成的 Java 和 Go 代码会核对，Python 的不会。"},
			Choices: []lab.Option{
				{Value: "checked", Label: lab.Text{En: "compared", Zh: "核对"}},
				{Value: "ignored", Label: lab.Text{En: "not looked at", Zh: "不看"}},
			}},
		{Name: "schema", Kind: lab.Choice, Label: lab.Text{En: "The clients' Order", Zh: "客户端的 Order"},
			Help: lab.Text{En: "The new version of the struct has an address, and no customer any more. The servers have the old one, which requires a customer.", Zh: "新版结构体多了 address，去掉了 customer；服务器仍是旧版，而旧版要求必须有 customer（required）。"},
			Choices: []lab.Option{
				{Value: "same", Label: lab.Text{En: "the same as the servers'", Zh: "与服务器相同"}},
				{Value: "new", Label: lab.Text{En: "the new version", Zh: "新版"}},
			}},
		lab.IntParam("sold-out", 4, 0, 1000, lab.Text{En: "Sold out", Zh: "缺货"},
			lab.Text{En: "Of so many orders, one is for what the shop does not have. 0: none.", Zh: "每几份订单里有一份要的东西店里没有。0 表示没有。"}),
		lab.IntParam("bugs", 0, 0, 1000, lab.Text{En: "Bugs", Zh: "程序错误"},
			lab.Text{En: "Of so many calls, a server fails at one with an error that the interface does not declare. 0: none.", Zh: "每几次调用里，服务器有一次出错，而接口没有声明这种异常。0 表示没有。"}),
		{Name: "undeclared", Kind: lab.Choice, Label: lab.Text{En: "Undeclared errors", Zh: "未声明的异常"},
			Help: lab.Text{En: "What a server does about them: that depends on its language and its settings.", Zh: "服务器怎么处理：这取决于语言和设置。"},
			Choices: []lab.Option{
				{Value: "answer", Label: lab.Text{En: "answered: INTERNAL_ERROR", Zh: "应答 INTERNAL_ERROR"}},
				{Value: "close", Label: lab.Text{En: "the connection is closed", Zh: "关闭连接"}},
			}},
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: []lab.Moment{{Note: noteStarts}, {Note: notePuzzled}, {Note: noteReceipt}, {Note: noteToldSoldOut}, {Note: noteTimeout}, {Note: noteWrong}, {Note: noteRejected}, {Note: noteBug}, {Note: noteLost}},
	Presets: []lab.Preset{
		{ID: "json", Label: lab.Text{En: "One protocol: JSON, to be read by people", Zh: "只用 JSON：人也能读"}, Measures: []string{"json_call", "json_answer"}, Settings: lab.Settings("protocol", "json")},
		{ID: "http", Label: lab.Text{En: "The same calls over HTTP", Zh: "同样的调用，改走 HTTP"}, Measures: []string{"binary_call", "binary_answer"}, Settings: lab.Settings("transport", "http")},
		{ID: "unframed", Label: lab.Text{En: "A framed client, an unframed server", Zh: "客户端分帧，服务器不分帧"}, Fails: "answered understood", Remedy: "server=same",
			Settings: lab.Settings("protocol", "binary", "server", "buffered", "timeout", "0s")},
		{ID: "frameless", Label: lab.Text{En: "An unframed client, a framed server", Zh: "客户端不分帧，服务器分帧"}, Fails: "understood connected", Remedy: "server=same",
			Settings: lab.Settings("protocol", "binary", "transport", "buffered", "server", "framed", "calls", "3")},
		{ID: "late", Label: lab.Text{En: "After a timeout, the answer to the call before", Zh: "超时之后，收到的是上一次调用的应答"}, Fails: "own-answer", Remedy: "after=close",
			Settings: lab.Settings("slow", "1s", "timeout", "600ms", "after", "reuse", "match", "ignored")},
		{ID: "out-of-sequence", Label: lab.Text{En: "The same, with sequence ids compared", Zh: "同样的情形，但核对序号"}, Fails: "own-answer", Remedy: "after=close",
			Settings: lab.Settings("slow", "1s", "timeout", "600ms", "after", "reuse")},
		{ID: "required", Label: lab.Text{En: "A required field is dropped", Zh: "去掉了一个 required 字段"}, Fails: "understood", Remedy: "schema=same",
			Settings: lab.Settings("schema", "new")},
		{ID: "oneway", Label: lab.Text{En: "A oneway call fails, and nobody knows", Zh: "单向调用失败，没人知道"}, Fails: "known", Remedy: "function=place",
			Settings: lab.Settings("function", "rate", "bugs", "3")},
		{ID: "undeclared", Label: lab.Text{En: "An undeclared error closes the connection", Zh: "未声明的异常让连接断开"}, Fails: "connected", Remedy: "undeclared=answer",
			Settings: lab.Settings("bugs", "3", "undeclared", "close")},
	},
	States: states, Signs: signs, Kinds: kinds, Layout: "columns", SpeedPermille: 200,
	Orders: []lab.Button{{Role: "client", Form: "send {a} " + orderCall, Label: lab.Text{En: "Call once more", Zh: "再调用一次"}}},
	Build:  build,
}

// protocolNames are what Thrift's own documents call them, where a visitor reads.
var protocolNames = [...]lab.Text{
	wire.Binary:    {En: "binary", Zh: "二进制协议"},
	wire.OldBinary: {En: "old binary", Zh: "旧式二进制协议"},
	wire.Compact:   {En: "compact", Zh: "紧凑协议"},
	wire.JSON:      {En: "JSON", Zh: "JSON 协议"},
}

var transportNames = [...]lab.Text{
	thrift.Buffered: {En: "unframed", Zh: "缓冲传输（不分帧）"},
	thrift.Framed:   {En: "framed", Zh: "分帧传输"},
	thrift.HTTP:     {En: "HTTP", Zh: "HTTP"},
	thrift.Header:   {En: "header", Zh: "Header 传输"},
}

// transports are the choices, the usual one first.
var transports = [...]thrift.Transport{thrift.Framed, thrift.Buffered, thrift.HTTP, thrift.Header}

func transportChoices() (all []lab.Option) {
	for _, t := range transports {
		all = append(all, lab.Option{Value: t.String(), Label: transportNames[t]})
	}
	return all
}

func transportNamed(name string, otherwise thrift.Transport) thrift.Transport {
	for _, t := range transports {
		if t.String() == name {
			return t
		}
	}
	return otherwise
}

func build(v lab.Values, seed uint64) (*lab.World, error) {
	return newWorld(planOf(v), seed).world(), nil
}

func planOf(v lab.Values) plan {
	p := plan{
		transport: transportNamed(v.Choice("transport"), thrift.Framed),
		clients:   v.Int("clients"), servers: v.Int("servers"), calls: v.Int("calls"),
		think: v.Time("think"), work: v.Time("work"), slow: v.Time("slow"), timeout: v.Time("timeout"),
		reuse: v.Choice("after") == "reuse", ignore: v.Choice("match") == "ignored", rate: v.Choice("function") == "rate",
		newer: v.Choice("schema") == "new", soldOut: v.Int("sold-out"), bugs: v.Int("bugs"), hangUp: v.Choice("undeclared") == "close",
		link: lab.Physics(v),
	}
	p.serverTransport = transportNamed(v.Choice("server"), p.transport)
	switch v.Choice("protocol") {
	case "all":
		p.protocols = []wire.Protocol{wire.Binary, wire.Compact, wire.JSON}
	case "binary":
		p.protocols = []wire.Protocol{wire.Binary}
	case "compact":
		p.protocols = []wire.Protocol{wire.Compact}
	case "json":
		p.protocols = []wire.Protocol{wire.JSON}
	}
	return p
}

// usualWork is the default of "work". While "work" has it, only the shop's calls take that
// long: those of Apache's tutorial and cross test are answered at once.
const usualWork = 200 * sim.Millisecond
