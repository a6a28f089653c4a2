package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Exchanges is the lab queue/rabbitmq.
var Exchanges = lab.Lab{
	ID: "queue/rabbitmq", Version: 23, SameSince: 1, Older: []lab.OldDefault{neverRecovered, {Version: 14, Setting: AnswerFirst}},
	Corrections: []lab.Correction{
		// A message that came back to a full queue was delivered again, where RabbitMQ drops it.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("length") > 0 && v.Choice("type") == "classic" && v.Choice("overflow") == "drop-head"
		}},
		{Version: 3, Touches: importsCorrected},
		{Version: 4, Touches: lab.EndedEarly},
		// The checks missed what was lost without acks or confirms, and what came back to a
		// transaction; they took an urgent message that was gone for one that waited.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			gone := v.Time("ttl") > 0 || v.Int("length") > 0 || len(script) > 0
			return !v.Bool("ack") || !v.Bool("confirms") || v.Bool("mandatory") && v.Choice("transactions") != "none" || v.Int("urgent") > 0 && gone
		}},
		{Version: 4, Touches: forgottenUnseen},
		// A broker that was shut down went on as a quorum queue's member.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("type") != "classic" && lab.Mentions(orderStop)(v, script)
		}},
		// The deliveries of a message from several queues were added up, as if it went round in one.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("bad") > 0 && v.Choice("refusal") == "requeue" && v.Choice("exchange") != "default"
		}},
		{Version: 5, Touches: beatsBriefly},
		{Version: 5, Touches: dropsExchange},
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("type") != "classic" && lab.Mentions("broker")(v, script) && inheritsUnseen(v, script)
		}},
		// An urgent message seemed to wait for those of another virtual host.
		{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("urgent") > 0 && v.Int("vhosts") > 1 }},
		// Where there were several queues, nobody looked whether the consumers of one shared its messages.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			ordered := lab.Mentions(" "+orderConsume+" ")(v, script)
			several := v.Choice("exchange") != "default" || v.Int("vhosts") > 1
			return (v.Int("prefetch") != 1 || !v.Bool("ack") || len(script) > 0) && (ordered || several && v.Int("consumers") > 2)
		}},
		// A run's time was up before bad messages had gone round often enough to be judged.
		{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := planOf(v)
			p.takeRefusals(v)
			return p.circling()+shortTick > p.spare()
		}},
		// All consumers of a virtual host had the same queue.
		{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("exchange") != "default" && v.Int("vhosts")%2 == 0 && v.Int("consumers") > v.Int("vhosts")
		}},
		// An urgent message seemed to overtake in queues that heed no priority, and might wait
		// the longer, the more consumers other queues had.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			prefetches := v.Int("prefetch") != 1 || !v.Bool("ack") || len(script) > 0
			return v.Int("urgent") > 0 && (v.Bool("dead") || lab.Mentions("send")(v, script) || prefetches && v.Choice("exchange") != "default")
		}},
		// A quorum queue delivered before its disk knew of it.
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("type") != "classic" || importsQuorum(v, script)
		}},
		// Messages without confirms counted as confirmed in no time.
		{Version: 7, Touches: lacksConfirms},
		// A consumer subscribed again before the broker had answered, and lost its connection or had two queues.
		{Version: 7, Touches: losesQueue},
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			isPreset := lab.IsRun(v, script, lab.Settings("work", "1.5s", "diskfirst", "false"), restarts) ||
				lab.IsRun(v, script, lab.Settings("work", "1.5s", "diskfirst", "false", "persistent", "false"), restarts)
			return !isPreset && ReturnsAtWork(v.Time("work"), v, script)
		}},
		// A producer missed a confirm beside a message whose key was too long.
		{Version: 7, Touches: PublishesLongName},
		// Losses were not counted in a run that ended because nothing was left to happen.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return mayRunDry(v, script) && (!v.Bool("ack") || lacksCopies(v))
		}},
		// A message seemed to lie in a queue, though its broker had crashed before the disk had it.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return !v.Bool("confirms") && lab.Mentions("broker")(v, script)
		}},
		// A message counted as thrown away, though it had been worked on.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			limited := v.Time("ttl") > 0 || v.Int("length") > 0
			return dropsByOrder(v, script) || limited && (len(script) > 0 || mayFallSilent(v, script))
		}},
		// A dead letter that no queue took seemed to lie in one.
		{Version: 9, Touches: losesDeadLetters},
		// Losses were not counted if time was up while heartbeats travelled, or the broker turned a consumer away.
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return !v.Bool("ack") && losesQueue(v, script) || (!v.Bool("ack") || !v.Bool("confirms")) && mayFallSilent(v, script)
		}},
		// A message seemed to be among the dead letters, though a queue had thrown it away.
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Bool("dead") && (dropsByOrder(v, script) || losesDeadLetters(v, script))
		}},
		// An imported queue's dead letters seemed to stay in it, whether another queue took them or none did.
		{Version: 10, Touches: lab.Mentions("dead-letter-exchange")},
		// Dead letters that an imported queue kept for another counted as lost after a crash.
		{Version: 11, Touches: lab.Mentions("at-least-once")},
		// An imported policy left idle queues alone, and gave the default exchange an alternate one.
		{Version: 12, Touches: lab.Mentions("policies")},
		{Version: 12, Touches: lab.MayLeaveManyGaps("producers", "messages")},
		// A new journal did not say which messages had been delivered.
		{Version: 13, Touches: fillsJournal},
		// An imported policy held for queues of other kinds, and did not go before a quorum queue's x-overflow.
		{Version: 14, Touches: lab.Mentions("policies")},
		// Operator policies were passed over, and arguments went before a policy's expiry or retention.
		{Version: 15, Touches: ImportsLimits},
		// A consumer's acknowledgements were not read, nor its silence noticed, while its backlog was sent.
		{Version: 16, Touches: func(v lab.Values, script []lab.Action) bool { return crowdsConsumer(v, script, v.Bool("ack")) }},
		{Version: 16, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayOverrun(v, script, v.Int("messages"), v.Int("size"))
		}},
		// A broker that was starting dropped these orders.
		{Version: 17, Touches: OrdersAfterStart},
		// A stream delivered messages before they were safe, and its consumers missed some after a fault.
		{Version: 17, Touches: ImportsStream},
		// A stream's copies were mirrors, which could lose confirmed messages. It has a log now, on one broker too.
		{Version: 18, Touches: ImportsStream},
		// An import that was refused looked as if it had worked.
		{Version: 18, Touches: ImportsBindings},
		// The time since the last event did not count for an idle consumer.
		{Version: 19, Touches: func(v lab.Values, script []lab.Action) bool {
			shares := v.Choice("exchange") == "default" || v.Int("consumers") > 2 || lab.Mentions(" "+orderConsume+" ")(v, script)
			return shares && messages.MayHoard(v, v.Bool("ack")) && !isOrWasRun(v, script, hoards, nil)
		}},
		// A run ended while a message without a confirm flew from a producer that had stopped or hung up, or back to one. It counted as lost.
		{Version: 20, Touches: func(v lab.Values, script []lab.Action) bool {
			return lacksConfirms(v, script) && (isUneven(v, script) || lab.EndedEarly(v, script))
		}},
		// A run ended while a slow packet or disk held up a message, which then counted as lost, or was left out of its order.
		{Version: 20, Touches: messages.MayFlyLong},
		// A message seemed to be among the dead letters, thrown away or given away, though the broker had crashed before the disk had that.
		{Version: 21, Touches: func(v lab.Values, script []lab.Action) bool {
			bySetting := v.Bool("dead") || v.Int("length") > 0 || v.Int("bad") > 0 || !v.Bool("ack")
			byOrder := lab.Mentions("dead")(v, script) || lab.Mentions("delete-queue")(v, script) || lab.Mentions(orderImport)(v, script)
			return (bySetting || byOrder) && v.Bool("persistent") && lab.Mentions("crash broker")(v, script)
		}},
		// A producer without a channel dropped these orders.
		{Version: 22, Touches: declaresByHand},
		{Version: 22, Touches: func(v lab.Values, script []lab.Action) bool {
			return (!v.Bool("confirms") || v.Choice("transactions") != "none") && publishesByHand(v, script)
		}},
		// Clients did not repeat the last binding if their connection ended before its answer.
		{Version: 22, Touches: interruptsBinding},
		// The time limit left out ordered work.
		{Version: 23, Touches: lab.Orders(orderMore, orderPublish, orderConsume)},
		// And late faults.
		{Version: 23, Touches: messages.ActsLate},
		{Version: 23, Touches: func(v lab.Values, script []lab.Action) bool { return noticesLate(v, script, 0) }},
	},
	Title: lab.Text{En: "RabbitMQ: exchanges, bindings, queues", Zh: "RabbitMQ：交换器、绑定、队列"},
	Claim: lab.Text{
		En: "Producers publish to an exchange, and its bindings decide which queues get the message. A confirm says that the broker has done so, not that any queue wanted it.",
		Zh: "生产者把消息发布到交换器，由绑定决定进哪些队列。收到确认只说明代理处理过了，并不说明有队列要它。"},
	Params: append([]lab.Param{
		{Name: "exchange", Kind: lab.Choice, Label: lab.Text{En: "Exchange", Zh: "交换器（Exchange）"},
			Help: lab.Text{En: "How it chooses among its bindings: by the whole routing key, by a pattern of words, by headers, or not at all. The default exchange knows each queue by its name.", Zh: "交换器怎样挑选绑定：整个路由键相同、按单词模式、按头部，或全都要。默认交换器按队列名投递。"},
			Choices: []lab.Option{
				{Value: "topic", Label: lab.Text{En: "topic", Zh: "主题交换器（topic）"}},
				{Value: "direct", Label: lab.Text{En: "direct", Zh: "直连交换器（direct）"}},
				{Value: "fanout", Label: lab.Text{En: "fanout", Zh: "扇出交换器（fanout）"}},
				{Value: "headers", Label: lab.Text{En: "headers", Zh: "头部交换器（headers）"}},
				{Value: "default", Label: lab.Text{En: "the default one", Zh: "默认交换器"}},
			}},
		producersParam(),
		consumersParam(), messagesParam(12), everyParam(400 * sim.Millisecond), messages.WorkParam(600 * sim.Millisecond), prefetchParam(1),
		lab.BoolParam("ack", true, lab.Text{En: "Acknowledgements", Zh: "消费者确认"},
			lab.Text{En: "Whether the broker keeps a message until its consumer is done. Otherwise it forgets what it has sent.", Zh: "代理是否把消息留到消费者处理完。否则一发出就忘掉。"}),
		confirmsParam(),
		lab.BoolParam("mandatory", false, lab.Text{En: "Mandatory", Zh: "必达（mandatory）"},
			lab.Text{En: "Whether a message that no queue gets comes back to its producer.", Zh: "没有队列要的消息，是否退回给生产者。"}),
		lab.IntParam("strays", 0, 0, 1000, lab.Text{En: "One without a binding in", Zh: "每几条有一条没有绑定"},
			lab.Text{En: "Of so many messages, one has a routing key that no binding has. 0: none.", Zh: "每几条里有一条的路由键不符合任何绑定。0 表示没有。"}),
		lab.IntParam("bad", 0, 0, 1000, lab.Text{En: "One bad message in", Zh: "每几条有一条坏消息"},
			lab.Text{En: "Of so many messages, one cannot be worked on. 0: none.", Zh: "每几条里有一条无法处理。0 表示没有。"}),
		{Name: "refusal", Kind: lab.Choice, Label: lab.Text{En: "A bad message is", Zh: "坏消息的去向"},
			Help: lab.Text{En: "What a consumer's basic.nack asks for. For one message, basic.reject does the same.", Zh: "消费者的否定确认（basic.nack）要求怎样处理。只针对一条消息时，basic.reject 的作用相同。"},
			Choices: []lab.Option{
				{Value: "reject", Label: lab.Text{En: "put aside", Zh: "放到一边"}},
				{Value: "requeue", Label: lab.Text{En: "put back into the queue", Zh: "重新入队"}},
				{Value: "basic-reject", Label: lab.Text{En: "put aside by basic.reject", Zh: "用 basic.reject 放到一边"}},
			}},
		lab.BoolParam("dead", false, lab.Text{En: "Dead letter exchange", Zh: "死信交换器（DLX）"},
			lab.Text{En: "Whether messages that a queue gets rid of go to a queue of their own.", Zh: "被队列丢弃的消息，是否转到专门的死信队列。"}),
		{Name: "type", Kind: lab.Choice, Label: lab.Text{En: "Queue type", Zh: "队列类型"},
			Help: lab.Text{En: "Quorum queues count how often a message was delivered. RabbitMQ 4.0 to 4.2 put it aside after 20 times, 3.10 does not. From 4.3 on a nack does not count, a basic.reject does.", Zh: "仲裁队列会记下消息投递了几次。RabbitMQ 4.0 到 4.2 满 20 次就放到一边，3.10 不会。从 4.3 起，nack 不计入次数，basic.reject 才计入。"},
			Choices: []lab.Option{
				{Value: "classic", Label: lab.Text{En: "classic", Zh: "经典队列"}},
				{Value: "quorum-3", Label: lab.Text{En: "quorum, as in 3.10", Zh: "仲裁队列（3.10）"}},
				{Value: "quorum-4", Label: lab.Text{En: "quorum, as in 4.0", Zh: "仲裁队列（4.0）"}},
			}},
		lab.SpanParam("ttl", 0, 600*sim.Second, lab.Text{En: "Time to live", Zh: "生存时间（TTL）"},
			lab.Text{En: "How long a message may wait in a queue. 0 sets no TTL here; in RabbitMQ, a TTL of 0 allows no waiting.", Zh: "消息在队列里最多等多久。这里 0 表示不设 TTL；RabbitMQ 里 TTL 为 0 则是不能等待。"}),
		lab.IntParam("length", 0, 0, 1_000_000, lab.Text{En: "Longest queue", Zh: "队列长度上限"},
			lab.Text{En: "How many messages may wait in a queue. 0: any number.", Zh: "一个队列里最多等待多少条消息。0 表示不限。"}),
		{Name: "overflow", Kind: lab.Choice, Label: lab.Text{En: "A full queue", Zh: "队列满了"},
			Help: lab.Text{En: "Who has to go when the queue is full.", Zh: "队列满了，谁让位。"},
			Choices: []lab.Option{
				{Value: "drop-head", Label: lab.Text{En: "throws its oldest message away", Zh: "丢掉最旧的消息"}},
				{Value: "reject-publish", Label: lab.Text{En: "refuses the new one", Zh: "拒绝新消息"}},
			}},
		persistentParam(), messages.LateParam(), heartbeatParam(), recoveryParam(), messages.SizeParam(), urgentParam(), vhostsParam(),
	}, append(append(transactionParams(), DiskFirstParam()), lab.LinkParams(40*sim.Millisecond, 0, 0)...)...),
	Moments: moments,
	Presets: []lab.Preset{
		{ID: "nowhere", Label: lab.Text{En: "Confirmed, and in no queue", Zh: "没有进任何队列，却得到确认"}, Fails: "routed", Remedy: "mandatory=true",
			Settings: lab.Settings("strays", "4"), Script: []lab.Action{}},
		{ID: "returned", Label: lab.Text{En: "Mandatory: it comes back", Zh: "设为必达：消息会退回来"}, Settings: lab.Settings("strays", "4", "mandatory", "true"), Script: []lab.Action{}},
		{ID: "full", Label: lab.Text{En: "A full queue drops messages", Zh: "队列满了，丢掉确认过的消息"}, Fails: "kept", Remedy: "overflow=reject-publish",
			Settings: lab.Settings("exchange", "default", "consumers", "1", "length", "3", "every", "100ms", "work", "900ms"), Script: []lab.Action{}},
		{ID: "poison", Label: lab.Text{En: "A bad message goes round for ever (3.10)", Zh: "谁也处理不了的消息一直打转（3.10）"}, Fails: "ends", Remedy: "type=quorum-4",
			Settings: lab.Settings("exchange", "default", "type", "quorum-3", "bad", "5", "refusal", "requeue", "work", "100ms", "every", "200ms"), Script: []lab.Action{}},
		{ID: "dead", Label: lab.Text{En: "Dead letters have a queue", Zh: "死信有自己的队列"},
			Settings: lab.Settings("bad", "4", "dead", "true"), Script: []lab.Action{}},
		{ID: "expired", Label: lab.Text{En: "Messages expire as they wait", Zh: "消息等得太久，过期了"}, Fails: "kept", Remedy: "ttl=10s",
			Settings: lab.Settings("exchange", "default", "consumers", "1", "ttl", "1s", "every", "200ms"), Script: []lab.Action{}},
		{ID: "hoard", Label: lab.Text{En: "Prefetch 100: the first consumer takes it all", Zh: "预取数为 100：第一个消费者全拿走"}, Fails: "shared", Remedy: "prefetch=1",
			Settings: hoards, Script: []lab.Action{}},
		{ID: "urgent", Label: lab.Text{En: "An urgent message overtakes", Zh: "紧急消息超过等待的消息"},
			Settings: lab.Settings("exchange", "default", "urgent", "6", "consumers", "1", "every", "150ms", "work", "500ms"), Script: []lab.Action{}},
		{ID: "behind", Label: lab.Text{En: "It does not overtake prefetched ones", Zh: "消费者预取走的，紧急消息超不过"}, Fails: "urgent", Remedy: "prefetch=1",
			Settings: lab.Settings("exchange", "default", "urgent", "6", "consumers", "1", "every", "150ms", "work", "500ms", "prefetch", "100"), Script: []lab.Action{}},
		{ID: "half", Label: lab.Text{En: "The producer crashes: half an order is made", Zh: "生产者崩溃，订单只做了一半"}, Fails: "whole", Remedy: "transactions=all",
			Settings: lab.Settings("exchange", "default", "together", "4", "consumers", "1", "messages", "8", "every", "250ms", "work", "300ms"),
			Script:   []lab.Action{{At: 2100 * sim.Millisecond, Do: "crash producer/0"}}},
		{ID: "transaction", Label: lab.Text{En: "Nobody sees it before the commit", Zh: "事务：提交之前，谁也看不到消息"},
			Settings: lab.Settings("exchange", "default", "transactions", "all", "together", "4", "rollbacks", "2", "consumers", "1", "every", "250ms", "work", "300ms"), Script: []lab.Action{}},
		{ID: "race", Label: lab.Text{En: "Commits or confirms: which is faster?", Zh: "逐条提交事务，还是用生产者确认：谁先完成？"}, Measures: []string{"by_commits", "by_confirms"},
			Settings: lab.Settings("exchange", "default", "transactions", "first", "producers", "2", "every", "0s", "work", "50ms"), Script: []lab.Action{}},
		{ID: "elsewhere", Label: lab.Text{En: "Another virtual host, another queue", Zh: "换个虚拟主机，同名的是另一个队列"}, Fails: "served", Remedy: "vhosts=1",
			Settings: lab.Settings("exchange", "default", "vhosts", "2", "messages", "8"), Script: []lab.Action{}},
		{ID: "restart", Label: lab.Text{En: "The broker restarts", Zh: "代理重启"}, About: "kept", Measures: []string{"again"}, Settings: lab.Settings("work", "1500ms"), Script: restarts},
		{ID: "forgotten", Label: lab.Text{En: "It restarts and has forgotten them", Zh: "代理重启后忘了消息"}, Fails: "kept", Remedy: "persistent=true",
			Settings: lab.Settings("work", "1500ms", "persistent", "false"), Script: restarts},
	},
	States: nodeStates, Signs: []lab.Sign{signSent, signReady, signUnacked, signWorks, signAgain, signDone, signDead, messages.SignCutShort, signLost, signBack}, Kinds: packetKinds, Layout: "columns", SpeedPermille: 300,
	Orders: append([]lab.Button{buttonMore}, handButtons(exchangeName, "drink.hot")...), File: definitionsFile,
	Script: func(lab.Values, uint64) []lab.Action {
		// In the midst of its work, so that the message comes again.
		return []lab.Action{{At: 2400 * sim.Millisecond, Do: "crash consumer/0"}, {At: 4 * sim.Second, Do: "restart consumer/0"}}
	},
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		p := planOf(v)
		p.brokers, p.late = 1, v.Time("late")
		p.mandatory, p.unroutable = v.Bool("mandatory"), v.Int("strays")
		p.takeRefusals(v)
		arguments := amqp.Table{}
		set := func(name string, value any) { arguments = append(arguments, amqp.Entry{Name: name, Value: value}) }
		if ttl := v.Time("ttl"); ttl > 0 {
			set("x-message-ttl", int64(ttl/sim.Millisecond))
		}
		if n := v.Int("length"); n > 0 {
			set("x-max-length", int64(n))
			set("x-overflow", v.Choice("overflow"))
			p.rejects = v.Choice("overflow") == "reject-publish"
		}
		if v.Choice("type") != "classic" {
			set("x-queue-type", "quorum")
		}
		if v.Choice("type") == "quorum-4" {
			set("x-delivery-limit", int64(20))
		}
		if v.Bool("dead") {
			set("x-dead-letter-exchange", deadExchange)
		}
		if p.urgent = v.Int("urgent"); p.urgent > 0 {
			if set("x-max-priority", int64(maxPriority)); v.Choice("type") != "classic" {
				return nil, lab.Say("quorum queues take no x-max-priority: choose classic queues, or no urgent messages", "仲裁队列不接受 x-max-priority：请选经典队列，或者不要紧急消息")
			}
		}
		p.together, p.rollbacks, p.vhosts = v.Int("together"), v.Int("rollbacks"), vhosts[:v.Int("vhosts")]
		p.transacting = map[string]int{"none": 0, "all": p.producers, "first": 1}[v.Choice("transactions")]
		p.cluster.VirtualHosts = p.vhosts
		p.topology = topologyOf(v.Choice("exchange"), arguments)
		if v.Bool("dead") {
			p.topology = p.topology.withDead()
		}
		w := build(seed, p)
		var checks []lab.Check // what the run is about comes first: it has the last word
		if p.urgent > 0 {
			checks = append(checks, w.checkUrgent())
		}
		if p.together > 1 {
			checks = append(checks, w.checkWhole())
		}
		if len(p.vhosts) > 1 {
			checks = append(checks, w.checkServed())
		}
		return w.world(append(checks, w.checkKept(), w.checkRouted(), w.checkEnds(), w.checkShared())...), nil
	},
}

// takeRefusals reads the parameters that say what becomes of bad messages.
func (p *plan) takeRefusals(v lab.Values) {
	p.bad, p.requeue, p.noAck, p.quorum = v.Int("bad"), v.Choice("refusal") == "requeue", !v.Bool("ack"), v.Choice("type") != "classic"
	p.basicReject = v.Choice("refusal") == "basic-reject"
}

var (
	hoards     = lab.Settings("exchange", "default", "prefetch", "100", "every", "20ms", "late", "1s", "messages", "16")
	restarts   = []lab.Action{{At: 2 * sim.Second, Do: "crash broker/0"}, {At: 3 * sim.Second, Do: "restart broker/0"}}
	buttonMore = lab.Button{Role: "producer", Form: "send {a} " + orderMore, Label: lab.Text{En: "Publish one more message", Zh: "再发布一条消息"}}
)
