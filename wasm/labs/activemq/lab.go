package activemq

import (
	"grapevine/protocols/stomp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// ActiveMQ is the lab queue/activemq.
var ActiveMQ = lab.Lab{
	ID: "queue/activemq", Version: 15, SameSince: 1,
	Corrections: []lab.Correction{
		// A consumer got nothing of what waited behind the broker's page of 200 messages.
		{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("producers")*v.Int("messages") > 200 }},
		// A run ended before its readers had found the broker again.
		{Version: 3, Touches: lab.Mentions("restart broker")},
		{Version: 4, Touches: lab.EndedEarly},
		// An answer was committed on a new connection, without its ACK.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("answers") == "transaction" && lab.Mentions("leave")(v, script)
		}},
		// A run ended while messages waited behind one that a durable subscriber had no NACK for.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Choice("version") == "1.0" && v.Int("refuse") > 0 }},
		// A mistaken message that was lost on its way counted as refused.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("mistakes") > 0 && (lab.Mentions("producer")(v, script) || lab.Mentions("broker")(v, script))
		}},
		// Dead letters that a broker without a store had forgotten counted as kept.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return !v.Bool("store") && v.Int("refuse") > 0 && lab.Mentions("crash broker")(v, script)
		}},
		// Messages counted as confirmed though no receipt was asked for.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return !v.Bool("receipts") }},
		// A client that had given up a silent broker did not close its stream. Short heart-beats lead to that without a fault.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Time("heartbeat") > 0 && v.Time("heartbeat") < lab.Physics(v).Jitter+2*lab.Physics(v).Delay
		}},
		{Version: 4, Touches: partsFromBroker},
		// A dead letter that a second subscriber had refused counted as thrown away, too.
		{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("to") == "topic" && v.Int("refuse") > 0 && v.Bool("persistent") && v.Bool("durable") && v.Int("consumers") > 1
		}},
		// The memory of a broker that had crashed counted as full.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return mayFill(v, script) && lab.Mentions("crash broker")(v, script)
		}},
		// A run's time was up before slow heart-beats were missed, or large messages were through.
		{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool { return slack(v) > 0 }},
		// A client waited for ever for a CONNECTED that was lost.
		{Version: 6, Touches: stompclient.MayLoseGreeting},
		// A COMMIT was not synced unless it asked for a receipt.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("answers") == "transaction" && v.Choice("to") == "queue" && v.Bool("persistent") && v.Bool("store")
		}},
		// A broker whose store was full read on behind a SEND that asked for a receipt.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return mayFill(v, script) && v.Bool("store") && v.Bool("receipts")
		}},
		// A full broker dropped what a producer without heart-beats had sent before its connection ended.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return mayFill(v, script) && v.Time("heartbeat") == 0 && (len(script) > 0 || lab.Physics(v).Loss > 0)
		}},
		{Version: 9, Touches: lab.MayLeaveManyGaps("producers", "messages")},
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayOverrun(v, script, v.Int("messages"), v.Int("size"))
		}},
		// The time since the last event did not count for an idle consumer, nor for a full broker that crashed.
		{Version: 11, Touches: func(v lab.Values, script []lab.Action) bool {
			shares := v.Choice("to") == "queue" && messages.MayHoard(v, v.Choice("ack") != "auto") && !lab.IsRun(v, script, hoards, nil)
			return shares || mayFill(v, script) && lab.Mentions("crash broker")(v, script)
		}},
		// A run ended while an answer was on its way, to a message that the queue no longer held.
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("answers") != "none" && v.Choice("to") == "queue" && lab.EndedEarly(v, script)
		}},
		// A run ended while a slow packet carried a message, which then counted as lost.
		{Version: 12, Touches: messages.MayFlyLong},
		// A message seemed to be among the dead letters, though the broker had crashed before the disk had it there.
		{Version: 13, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("refuse") > 0 && v.Bool("persistent") && v.Bool("store") && lab.Mentions("crash broker")(v, script)
		}},
		// Answers that a crash had cost still counted while the broker was down.
		{Version: 13, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("answers") != "none" && leavesBrokerDown(script)
		}},
		// A producer without a connection dropped an order.
		{Version: 14, Touches: lab.Mentions(" " + orderMore)},
		// An ordered message repeated the last one's mistake. The time limit left out ordered work.
		{Version: 15, Touches: lab.Orders(orderMore)},
		// And late faults.
		{Version: 15, Touches: messages.ActsLate},
		// It also left out that a thread may work longer than the average.
		{Version: 15, Touches: func(v lab.Values, _ []lab.Action) bool { return threadSlack(v) > 0 }},
	},
	Title: lab.Text{En: "ActiveMQ: the broker pushes", Zh: "ActiveMQ：由代理推送"},
	Claim: lab.Text{
		En: "A broker pushes messages to its consumers and forgets them when they are acknowledged. When, for which messages, and what becomes of the others, surprises most who use it.",
		Zh: "代理把消息推送给消费者，确认之后就忘掉。什么时候算确认、确认了哪几条、其余的去了哪里，常常出乎使用者的意料。"},
	Params: append([]lab.Param{
		{Name: "to", Kind: lab.Choice, Label: lab.Text{En: "Destination", Zh: "目的地（Destination）"},
			Help: lab.Text{En: "A queue gives each message to one consumer, a topic gives a copy to every subscriber.", Zh: "队列把每条消息交给一个消费者；主题给每个订阅者各发一份。"},
			Choices: []lab.Option{
				{Value: "queue", Label: lab.Text{En: "a queue", Zh: "队列"}},
				{Value: "topic", Label: lab.Text{En: "a topic", Zh: "主题"}},
			}},
		lab.IntParam("producers", 1, 1, 10, lab.Text{En: "Producers", Zh: "生产者数"}, lab.Text{En: "How many programs send.", Zh: "有几个程序发送消息。"}),
		consumersParam(), messagesParam(14), messages.EveryParam(300 * sim.Millisecond), messages.WorkParam(700 * sim.Millisecond),
		{Name: "ack", Kind: lab.Choice, Default: 2, Label: lab.Text{En: "Acknowledgement", Zh: "确认方式（ack）"},
			Help: lab.Text{En: "auto: a message counts as consumed when it is sent. client: an ACK speaks of all before it too. client-individual: of one.", Zh: "auto：消息一发出就算消费了。client：一个 ACK 连同之前的全部确认。client-individual：只确认一条。"},
			Choices: []lab.Option{
				{Value: "auto", Label: lab.Text{En: "auto", Zh: "auto（自动）"}},
				{Value: "client", Label: lab.Text{En: "client", Zh: "client（累积）"}},
				{Value: "client-individual", Label: lab.Text{En: "client-individual", Zh: "client-individual（逐条）"}},
			}},
		lab.IntParam("prefetch", 1, 1, 1000, lab.Text{En: "Prefetch", Zh: "预取数（Prefetch）"},
			lab.Text{En: "How many messages a consumer is sent before it acknowledges one. ActiveMQ's own default is 1,000.", Zh: "消费者还没确认时，代理最多先发给它几条。ActiveMQ 的默认值是 1000。"}),
		lab.IntParam("workers", 1, 1, 20, lab.Text{En: "Threads", Zh: "线程数"},
			lab.Text{En: "On how many messages a consumer works at a time, if it has so many.", Zh: "消费者同时处理几条消息（手上有那么多的话）。"}),
		lab.IntParam("refuse", 0, 0, 1000, lab.Text{En: "One bad message in", Zh: "每几条有一条坏消息"},
			lab.Text{En: "Of so many messages, one cannot be worked on: it is answered by a NACK. 0: none.", Zh: "每几条里有一条无法处理，消费者以 NACK 应答。0 表示没有。"}),
		lab.BoolParam("persistent", true, lab.Text{En: "Persistent", Zh: "持久消息"},
			lab.Text{En: "Whether messages outlast the broker. By STOMP they do not, unless they say persistent:true.", Zh: "代理重启后消息是否还在。用 STOMP 时，只有写明 persistent:true 的才在。"}),
		lab.BoolParam("receipts", true, lab.Text{En: "Receipts", Zh: "回执（RECEIPT）"},
			lab.Text{En: "Whether producers ask the broker to tell that it has a message.", Zh: "生产者是否要求代理告知已收到消息。"}),
		lab.IntParam("mistakes", 0, 0, 1000, lab.Text{En: "Mistakes", Zh: "写错的消息"},
			lab.Text{En: "Of so many messages, one names no destination, and the broker refuses it. 0: none.", Zh: "每几条里有一条没写目的地，会被代理拒绝。0 表示没有。"}),
		durableParam(true),
		messages.LateParam(),
		lab.SpanParam("heartbeat", usualBeat, 60*sim.Second, lab.Text{En: "Heart-beats", Zh: "心跳"},
			lab.Text{En: "How often both ends say that they are there. 0: never, and who has crashed is not missed.", Zh: "双方多久报一次平安。0 表示不报，这样谁崩溃了也没人发现。"}),
		lab.BoolParam("store", true, lab.Text{En: "Store", Zh: "存储"},
			lab.Text{En: "Whether the broker has a disk (persistent=\"true\" in activemq.xml).", Zh: "代理是否有磁盘（activemq.xml 里的 persistent=\"true\"）。"}),
		lab.IntParam("memory", usualMemory>>10, 4, 1_000_000, lab.Text{En: "Space limit in KB", Zh: "空间上限（KB）"},
			lab.Text{En: "How much messages may take up at the broker before producers have to wait. Without a store it limits the memory. With one, what the memory cannot hold goes to the disk: then it limits the store, or the temporary space (memory and temporary files) for messages that need not outlast the broker.",
				Zh: "消息在代理上最多占多少空间；占满后生产者只能等。没有存储时，它限制的是内存。有存储时，内存放不下的消息会放到磁盘上，它限制的就是存储；不必在代理重启后保留的消息，占的则是临时空间（内存和临时文件）。"}),
		messages.SizeParam(),
		{Name: "version", Kind: lab.Choice, Default: 2, Label: lab.Text{En: "STOMP version", Zh: "STOMP 版本"},
			Help:    lab.Text{En: "What clients and broker speak. 1.0 has no NACK.", Zh: "客户端与代理使用的版本。1.0 没有 NACK。"},
			Choices: []lab.Option{{Value: "1.0", Label: lab.Plain("1.0")}, {Value: "1.1", Label: lab.Plain("1.1")}, {Value: "1.2", Label: lab.Plain("1.2")}}},
		answersParam(),
	}, lab.LinkParams(40*sim.Millisecond, 0, 0)...),
	Moments: moments,
	Presets: []lab.Preset{
		{ID: "bad", Label: lab.Text{En: "A bad message goes to ActiveMQ.DLQ at once", Zh: "坏消息马上进死信队列"}, Settings: lab.Settings("refuse", "4"), Script: []lab.Action{}},
		{ID: "nowhere", Label: lab.Text{En: "A bad message goes nowhere", Zh: "坏消息不知去向"}, Fails: "worked-on", Remedy: "persistent=true",
			Settings: lab.Settings("refuse", "4", "persistent", "false"), Script: []lab.Action{}},
		{ID: "fifth", Label: lab.Text{En: "Who acknowledges the fifth acknowledges the four before", Zh: "确认第五条，前四条也一起确认"}, Fails: "worked-on", Remedy: "ack=client-individual",
			Settings: lab.Settings("ack", "client", "workers", "5", "prefetch", "5", "consumers", "1", "every", "0s", "work", "1s"),
			Script:   []lab.Action{{At: 1400 * sim.Millisecond, Do: "crash consumer/0"}, {At: 2500 * sim.Millisecond, Do: "restart consumer/0"}}},
		{ID: "idle", Label: lab.Text{En: "The first consumer takes it all, the second stands idle", Zh: "第一个消费者全拿走，第二个闲着"}, Fails: "shared", Remedy: "prefetch=1",
			Settings: hoards, Script: []lab.Action{}},
		{ID: "full", Label: lab.Text{En: "The memory is full, and nobody says so", Zh: "内存满了，谁也不说"}, Fails: "room", Remedy: "memory=1024",
			Settings: lab.Settings("store", "false", "memory", "8", "size", "1000", "every", "50ms", "work", "2s"), Script: []lab.Action{}},
		{ID: "unheard", Label: lab.Text{En: "Refused, and the producer cannot tell which", Zh: "被拒绝了，却不知道是哪一条"}, Fails: "known", Remedy: "receipts=true",
			Settings: lab.Settings("mistakes", "5", "receipts", "false"), Script: []lab.Action{}},
		{ID: "away", Label: lab.Text{En: "A durable subscriber gets what came while it was away", Zh: "持久订阅者补收离开期间的消息"},
			Settings: lab.Settings("to", "topic")},
		{ID: "missed", Label: lab.Text{En: "One that is not durable does not", Zh: "不持久的订阅者收不到"}, Fails: "worked-on", Remedy: "durable=true",
			Settings: lab.Settings("to", "topic", "durable", "false")},
		{ID: "silent", Label: lab.Text{En: "Without heart-beats, a dead consumer keeps its message", Zh: "没有心跳，崩溃的消费者一直占着消息"}, Fails: "worked-on", Remedy: "heartbeat=500ms",
			Settings: lab.Settings("heartbeat", "0s")},
		{ID: "twice", Label: lab.Text{En: "It crashes between its answer and its ACK: answered twice", Zh: "应答之后、确认之前崩溃：应答了两次"}, Fails: "answered", Remedy: "answers=transaction",
			Settings: lab.Settings("answers", "alone", "messages", "7"), Script: []lab.Action{{At: 2400 * sim.Millisecond, Do: "crash consumer/0"}}},
		{ID: "aborted", Label: lab.Text{En: "ABORT takes an answer back", Zh: "ABORT 让应答作废"}, Settings: lab.Settings("answers", "transaction", "refuse", "4", "messages", "8"), Script: []lab.Action{}},
		{ID: "restart", Label: lab.Text{En: "The broker restarts", Zh: "代理重启"}, Settings: lab.Settings("work", "1500ms"), Script: restarts},
		{ID: "forgotten", Label: lab.Text{En: "The broker restarts and has forgotten them", Zh: "代理重启后忘了消息"}, Fails: "worked-on", Remedy: "persistent=true",
			Settings: lab.Settings("work", "1500ms", "persistent", "false"), Script: restarts},
	},
	States: nodeStates, Signs: []lab.Sign{signWaits, signGiven, signWorks, signAgain, signDone, signDead, messages.SignCutShort, signLost, signReject}, Kinds: packetKinds, Layout: "columns", SpeedPermille: 300,
	Orders: []lab.Button{
		{Role: "producer", Form: "send {a} " + orderMore, Label: lab.Text{En: "Send one more message", Zh: "再发一条消息"}},
		{Role: "consumer", Form: "send {a} " + orderLeave, Label: lab.Text{En: "Disconnect, and come back", Zh: "断开，再回来"}},
		{Role: "subscriber", Form: "send {a} " + orderLeave, Label: lab.Text{En: "Disconnect, and come back", Zh: "断开，再回来"}},
	},
	Script: func(v lab.Values, _ uint64) []lab.Action {
		if v.Choice("to") == "topic" {
			return leaves
		}
		// In the midst of its work, so that the message is given to another.
		return []lab.Action{{At: 2 * sim.Second, Do: "crash consumer/0"}}
	},
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		p := plan{
			producers: v.Int("producers"), messages: v.Int("messages"), every: v.Time("every"), work: v.Time("work"), late: v.Time("late"), heartbeat: v.Time("heartbeat"), size: v.Int("size"),
			ack: stomp.AckMode(v.Choice("ack")), persistent: v.Bool("persistent"), receipts: v.Bool("receipts"), durable: v.Bool("durable"), store: v.Bool("store"),
			prefetch: v.Int("prefetch"), workers: v.Int("workers"), refuse: v.Int("refuse"), mistakes: v.Int("mistakes"), memory: int64(v.Int("memory")) << 10,
			version: v.Choice("version"), link: lab.Physics(v),
		}
		if v.Choice("to") == "topic" {
			p.subscribers = v.Int("consumers")
		} else {
			p.consumers = v.Int("consumers")
		}
		p.answers = answering(v.Int("answers"))
		w := build(seed, p)
		var checks []lab.Check
		if p.answers != never && p.consumers > 0 {
			checks = append(checks, w.checkAnswered())
		}
		world := w.world(append(checks, w.checkWorked(), w.checkKnown(), w.checkShared(), w.checkPrompt())...)
		world.End += slack(v) + threadSlack(v)
		return world, nil
	},
}

// usualBeat is the time between heart-beats.
const usualBeat = 500 * sim.Millisecond

var (
	hoards   = lab.Settings("prefetch", "1000", "every", "20ms", "late", "1s")
	leaves   = []lab.Action{{At: 1500 * sim.Millisecond, Do: "crash subscriber/0"}, {At: 4 * sim.Second, Do: "restart subscriber/0"}}
	restarts = []lab.Action{{At: 2 * sim.Second, Do: "crash broker/0"}, {At: 3 * sim.Second, Do: "restart broker/0"}}
)
