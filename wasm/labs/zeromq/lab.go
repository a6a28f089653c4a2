package zeromq

import (
	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// ZeroMQ is the lab queue/zeromq.
var ZeroMQ = lab.Lab{
	ID: "queue/zeromq", Version: 9, SameSince: 1,
	Corrections: []lab.Correction{
		// A run ended before a sender had found its receiver again.
		{Version: 2, Touches: lab.Mentions("restart")},
		{Version: 3, Touches: lab.EndedEarly},
		// A strict REQ's late answer counted as a wrong one, and a REQ that had to wait never asked.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Choice("pattern") == patternNames[reqRep] }},
		// A run ended while a sender without a queue waited for its connection.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool { return v.Bool("immediate") && lab.EndedEarly(v, script) }},
		// A question that waited for a peer to the end counted as asked.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("pattern") == patternNames[reqRep] && (v.Bool("immediate") || v.Bool("relaxed") && v.Int("hwm") < v.Int("messages"))
		}},
		{Version: 5, Touches: lab.MayLeaveManyGaps("messages")},
		// A closed socket with IMMEDIATE lingered on when it had lost its peer.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Bool("immediate") && (len(script) > 0 || lab.EndedEarly(v, script))
		}},
		// With bytes going both ways, a stream to a receiver at its mark could time out.
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			link := lab.Physics(v)
			disturbed := len(script) > 0 || link.Loss > 0 || link.Reorder > 0 || link.Jitter > 0 || lab.EndedEarly(v, script)
			return disturbed && v.Int("hwm") < v.Int("messages") && v.Int("messages")*(v.Int("size")+30) > 64<<10
		}},
		// A run ended while a slow packet carried a message, which then counted as lost.
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("pattern") != "req-rep" && messages.MayFlyLong(v, script)
		}},
		// A run's time was up before its large messages were through.
		{Version: 8, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := planOf(v)
			return p.allCarried() > p.length()
		}},
		// The time limit left out late faults.
		{Version: 9, Touches: func(v lab.Values, script []lab.Action) bool {
			p := planOf(v)
			return lab.ActsAfter(script, p.length()-messages.Grace)
		}},
	},
	Title: lab.Text{En: "ZeroMQ: queues without a broker", Zh: "ZeroMQ：没有代理的消息队列"},
	Claim: lab.Text{
		En: "There is no server in the middle: each socket has a queue for every peer. The type of the socket decides who gets a message, and what happens when a queue is full or nobody is there.",
		Zh: "中间没有服务器：每个套接字为每个对端各留一个队列。消息给谁、队列满了或者没有人时怎么办，由套接字的类型决定。"},
	Params: append([]lab.Param{
		{Name: "pattern", Kind: lab.Choice, Label: lab.Text{En: "Pattern", Zh: "模式"},
			Help: lab.Text{En: "Which sockets talk to one another.", Zh: "由哪些类型的套接字通信。"},
			Choices: []lab.Option{
				pushPull:     {Value: patternNames[pushPull], Label: lab.Text{En: "PUSH to PULL: share the work", Zh: "PUSH → PULL：分担工作"}},
				pubSub:       {Value: patternNames[pubSub], Label: lab.Text{En: "PUB to SUB: a copy for each", Zh: "PUB → SUB：人手一份"}},
				proxied:      {Value: patternNames[proxied], Label: lab.Text{En: "PUB to SUB, through a proxy", Zh: "PUB → SUB，经过转发"}},
				reqRep:       {Value: patternNames[reqRep], Label: lab.Text{En: "REQ and REP: ask and answer", Zh: "REQ 与 REP：一问一答"}},
				routerDealer: {Value: patternNames[routerDealer], Label: lab.Text{En: "ROUTER to DEALER: by name", Zh: "ROUTER → DEALER：按名字发送"}},
			}},
		lab.IntParam("senders", 1, 1, 6, lab.Text{En: "Senders", Zh: "发送方"}, lab.Text{En: "How many programs send.", Zh: "有几个程序发送消息。"}),
		lab.IntParam("receivers", 2, 1, messages.MaxGroups, lab.Text{En: "Receivers", Zh: "接收方"}, lab.Text{En: "How many programs receive.", Zh: "有几个程序接收消息。"}),
		lab.IntParam("messages", 12, 1, 100_000, lab.Text{En: "Messages", Zh: "消息数"}, lab.Text{En: "How many messages each sender has.", Zh: "每个发送方有多少条消息。"}),
		lab.SpanParam("wait", 500*sim.Millisecond, 60*sim.Second, lab.Text{En: "First message after", Zh: "多久后开始发送"},
			lab.Text{En: "How long senders wait before they begin: until others have found them.", Zh: "发送方等多久才发第一条，好让别人先连上来。"}),
		lab.SpanParam("every", 200*sim.Millisecond, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"}, lab.Text{En: "How long a sender waits from one message to the next.", Zh: "发出一条消息后隔多久再发下一条。"}),
		lab.SpanParam("work", 250*sim.Millisecond, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"}, lab.Text{En: "How long a receiver works on each message.", Zh: "接收方处理每条消息要多久。"}),
		lab.IntParam("hwm", 1000, 1, 100_000, lab.Text{En: "High-water mark", Zh: "高水位标记（HWM）"},
			lab.Text{En: "How many messages may wait in a socket for each peer, on either side. 1,000 is the default.", Zh: "每个套接字为每个对端最多积压多少条消息，两边都是。默认 1000。"}),
		messages.SizeParam(),
		{Name: "subscribe", Kind: lab.Choice, Label: lab.Text{En: "SUB subscribes to", Zh: "SUB 订阅"},
			Help: lab.Text{En: "A message goes to those who have subscribed to its beginning; an empty text means all. Who has subscribed to nothing gets nothing.", Zh: "消息只发给订阅了它开头文字的 SUB；订阅空文本表示全部。什么也没订阅，就什么也收不到。"},
			Choices: []lab.Option{
				{Value: "all", Label: lab.Text{En: "everything", Zh: "全部"}},
				{Value: "nothing", Label: lab.Text{En: "nothing", Zh: "什么也不订阅"}},
			}},
		lab.IntParam("absent", 0, 0, 3, lab.Text{En: "Peers that are not there", Zh: "不存在的对端"},
			lab.Text{En: "To how many addresses a PUSH connects at which nobody listens.", Zh: "PUSH 还连接了几个没有人监听的地址。"}),
		lab.BoolParam("immediate", false, lab.Text{En: "IMMEDIATE", Zh: "IMMEDIATE"},
			lab.Text{En: "Whether messages are queued only for peers that are connected.", Zh: "是否只为已经连上的对端排队。"}),
		lab.IntParam("strays", 0, 0, 1000, lab.Text{En: "To nobody", Zh: "收件人不存在"},
			lab.Text{En: "Of so many messages of a ROUTER, one is for a name that nobody has. 0: none.", Zh: "ROUTER 每几条消息里有一条的收件人并不存在。0 表示没有。"}),
		lab.BoolParam("mandatory", false, lab.Text{En: "ROUTER_MANDATORY", Zh: "ROUTER_MANDATORY"},
			lab.Text{En: "Whether a ROUTER reports that it cannot deliver.", Zh: "ROUTER 送不到时是否报错。"}),
		lab.SpanParam("patience", 900*sim.Millisecond, 60*sim.Second, lab.Text{En: "Patience", Zh: "最多等多久"},
			lab.Text{En: "How long a REQ waits for an answer before its program asks the next question.", Zh: "REQ 等不到应答，多久后就去问下一个问题。"}),
		lab.BoolParam("relaxed", false, lab.Text{En: "REQ_RELAXED", Zh: "REQ_RELAXED"},
			lab.Text{En: "Whether a REQ may ask again before it has an answer.", Zh: "REQ 没有得到应答时，是否允许再问。"}),
		lab.BoolParam("correlate", false, lab.Text{En: "REQ_CORRELATE", Zh: "REQ_CORRELATE"},
			lab.Text{En: "Whether a REQ numbers its questions, and throws away answers to earlier ones.", Zh: "REQ 是否给问题编号，并丢弃之前问题的应答。"}),
		{Name: "linger", Kind: lab.Choice, Label: lab.Text{En: "LINGER", Zh: "LINGER"},
			Help: lab.Text{En: "How long a closed socket goes on trying to send what it has. The default is for ever.", Zh: "套接字关闭后，还会为没发完的消息坚持多久。默认永远等下去。"},
			Choices: []lab.Option{
				{Value: "forever", Label: lab.Text{En: "for ever", Zh: "永远"}},
				{Value: "none", Label: lab.Text{En: "not at all", Zh: "不等"}},
			}},
	}, lab.LinkParams(40*sim.Millisecond, 0, 0)...),
	Moments: []lab.Moment{{Note: noteReads}, {Note: noteBlocks}, {Note: noteDrops}, {Note: noteStuck}, {Note: noteWrong}, {Note: noteUnknown}, {Note: noteUnreachable}, {Note: noteExits}},
	Presets: presets,
	States:  states, Signs: signs, Kinds: kinds, Layout: "columns", SpeedPermille: 300,
	Build: build,
}

var presets = []lab.Preset{
	{ID: "joiner", Label: lab.Text{En: "The slow joiner misses the first messages", Zh: "来晚一步，错过开头"}, Fails: "read", Remedy: "wait=500ms",
		Settings: lab.Settings("pattern", "pub-sub", "wait", "0s", "every", "30ms")},
	{ID: "nothing", Label: lab.Text{En: "A SUB that has subscribed to nothing", Zh: "SUB 忘了订阅"}, Fails: "read", Remedy: "subscribe=all",
		Settings: lab.Settings("pattern", "pub-sub", "subscribe", "nothing")},
	{ID: "drops", Label: lab.Text{En: "PUB drops at the mark", Zh: "PUB 满了就丢"}, Fails: "read", Remedy: "hwm=1000",
		Settings: lab.Settings("pattern", "pub-sub", "hwm", "3", "every", "5ms", "messages", "60", "work", "60ms", "size", "20000")},
	{ID: "blocks", Label: lab.Text{En: "PUSH waits at the mark", Zh: "PUSH 满了就等"}, About: "read", Measures: []string{"blocked"},
		Settings: lab.Settings("hwm", "3", "every", "5ms", "messages", "60", "work", "60ms", "size", "20000")},
	{ID: "stuck", Label: lab.Text{En: "After a lost reply, a REQ is stuck", Zh: "丢了一个应答，REQ 就卡住了"}, Fails: "asks", Remedy: "relaxed=true",
		Settings: lab.Settings("pattern", "req-rep", "receivers", "1", "messages", "6", "correlate", "true"),
		Script:   []lab.Action{{At: 1100 * sim.Millisecond, Do: "crash rep/0"}, {At: 1500 * sim.Millisecond, Do: "restart rep/0"}}},
	{ID: "wrong", Label: lab.Text{En: "Relaxed, a REQ takes the answer to an earlier question", Zh: "打开 REQ_RELAXED 后，REQ 拿到了上一个问题的应答"}, Fails: "own-answer", Remedy: "correlate=true",
		Settings: lab.Settings("pattern", "req-rep", "receivers", "1", "messages", "6", "relaxed", "true", "work", "500ms", "patience", "400ms")},
	{ID: "unknown", Label: lab.Text{En: "A ROUTER drops what is for nobody", Zh: "收件人不存在，ROUTER 悄悄丢掉"}, Fails: "read", Remedy: "mandatory=true",
		Settings: lab.Settings("pattern", "router-dealer", "strays", "4")},
	{ID: "absent", Label: lab.Text{En: "PUSH queues for a peer that was never there", Zh: "PUSH 为从未上线的对端排队"}, Fails: "read exits", Remedy: "immediate=true",
		Settings: lab.Settings("absent", "1")},
	{ID: "hangs", Label: lab.Text{En: "Close, and wait for ever", Zh: "关闭之后，永远等下去"}, About: "exits", Fails: "read exits",
		Settings: lab.Settings("messages", "3"), Script: []lab.Action{{At: sim.Millisecond, Do: "crash pull"}}},
	{ID: "proxy", Label: lab.Text{En: "A proxy in the middle", Zh: "中间放一个转发程序"}, Settings: lab.Settings("pattern", "proxy", "senders", "2")},
}

func build(v lab.Values, seed uint64) (*lab.World, error) {
	p := planOf(v)
	world := newWorld(p, seed).world()
	world.End = max(world.End, p.allCarried())
	world.Net.Overtime = sim.Overtime{Grace: messages.Grace}
	return world, nil
}

func planOf(v lab.Values) plan {
	p := plan{
		senders: v.Int("senders"), receivers: v.Int("receivers"), messages: v.Int("messages"), size: v.Int("size"), hwm: v.Int("hwm"),
		wait: v.Time("wait"), every: v.Time("every"), work: v.Time("work"), patience: v.Time("patience"),
		deaf: v.Choice("subscribe") == "nothing", absent: v.Int("absent"), strays: v.Int("strays"), link: lab.Physics(v),
		options: zeromq.Options{
			Immediate: v.Bool("immediate"), RouterMandatory: v.Bool("mandatory"), ReqRelaxed: v.Bool("relaxed"), ReqCorrelate: v.Bool("correlate"), LingerMicros: -1,
		},
	}
	p.pattern = pattern(v.Int("pattern"))
	if v.Choice("linger") == "none" {
		p.options.LingerMicros = 0
	}
	if p.pattern != pushPull {
		p.absent = 0
	}
	p.options.SendHWM, p.options.RecvHWM = p.hwm, p.hwm
	return p
}
