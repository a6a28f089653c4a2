package rabbitmq

import (
	"fmt"
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Mirrors is the lab queue/rabbitmq-mirrors.
var Mirrors = lab.Lab{
	ID: "queue/rabbitmq-mirrors", Version: 33, SameSince: 4,
	Older: []lab.OldDefault{neverRecovered, {Version: 23, Setting: AnswerFirst}, {Version: 26, Setting: oldHandover}},
	Corrections: []lab.Correction{
		{Version: 5, Touches: importsCorrected},
		// An imported queue that asked for its client's node was put where the fewest were.
		{Version: 6, Touches: lab.Mentions("client-local")},
		// A run ended while messages were under way of which nobody had a copy.
		{Version: 7, Touches: lacksConfirms},
		// Work that outlasted a connection was acknowledged on the next.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Time("work") > redialAfter }},
		// A run's time was up before the others had missed a broker that was away.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Time("tick") > shortTick }},
		// After a partition a quorum queue served one side only, autoheal could stop halfway, and a run ended while brokers began anew.
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			parted := lab.Physics(v).Loss > 0 || lab.Mentions("cut")(v, script) || lab.Mentions("pause")(v, script)
			if v.Choice("partitions") == "ignore" {
				return parted && v.Choice("queue") == "quorum"
			}
			return parted && (!slices.Equal(script, splits) || v.Choice("queue") == "quorum" && v.Choice("partitions") == "autoheal")
		}},
		// Much went wrong where brokers left or came back: they fell apart, messages and confirms were dropped
		// or held up, a quorum queue served without a majority, and runs ended too early.
		{Version: 7, Touches: troublesBrokers},
		// A broker began alone though another had outlived it, or waited for one that had left before it. One that
		// was back was taken for its former life. A quorum queue was refused for good, or had two leaders.
		{Version: 8, Touches: joinsInTrouble},
		// Who deleted a queue while its master was missing got no answer from the next master's broker.
		{Version: 9, Touches: lab.Mentions("delete-queue")},
		{Version: 10, Touches: beatsBriefly},
		{Version: 10, Touches: dropsExchange},
		// A cluster that never began counted as one that had always served.
		{Version: 10, Touches: mayNeverBegin},
		// Messages were confirmed when their queue vanished, because the next senior node had not heard of it.
		{Version: 10, Touches: declaresInTrouble},
		// A client was told of a queue that not all brokers knew yet.
		{Version: 11, Touches: meetsNewQueue},
		// Messages without confirms counted as confirmed in no time.
		{Version: 12, Touches: lacksConfirms},
		// A consumer subscribed again before the broker had answered, and lost its connection or had two queues.
		{Version: 12, Touches: losesQueue},
		{Version: 12, Touches: troublesConsumers},
		// Autoheal did not count all of a side's clients, and could throw away the side that had more.
		{Version: 12, Touches: weighsSides},
		// A producer missed a confirm beside a message whose key was too long.
		{Version: 12, Touches: PublishesLongName},
		// Losses were not counted in a run that ended because nothing was left to happen.
		{Version: 13, Touches: func(v lab.Values, script []lab.Action) bool { return mayRunDry(v, script) && lacksCopies(v) }},
		// A message seemed to lie in a queue, though its broker had crashed before the disk had it.
		{Version: 13, Touches: lacksConfirms},
		// A message counted as thrown away, though it had been worked on.
		{Version: 13, Touches: dropsByOrder},
		// A broker that lost its place in the cluster while it was shutting down began anew.
		{Version: 13, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.Mentions(" "+orderStop)(v, script) && !wasRun(v, script, oneLate, lateMirror("send broker/0 stop"))
		}},
		// A run ended before a consumer had subscribed.
		{Version: 13, Touches: delaysConsumers},
		// A paused broker counted as one that serves.
		{Version: 14, Touches: pausesLastBroker},
		// A dead letter that no queue took seemed to lie in one.
		{Version: 14, Touches: losesDeadLetters},
		// Losses were not counted if time was up while heartbeats travelled.
		{Version: 15, Touches: func(v lab.Values, script []lab.Action) bool { return !v.Bool("confirms") && mayFallSilent(v, script) }},
		// A run that ended soon after the last broker had gone counted as served.
		{Version: 15, Touches: endsUnserved},
		// An imported queue's dead letters seemed to stay in it, whether another queue took them or none did.
		{Version: 15, Touches: lab.Mentions("dead-letter-exchange")},
		// What was published during a failover was refused, or lost. All runs with copies have changed by that,
		// so earlier corrections that concerned only those are not listed.
		{Version: 16, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Choice("queue") != "single" || lab.Mentions(orderImport)(v, script)
		}},
		// A broker read from no producer again after it had given up another, for which much was waiting.
		{Version: 16, Touches: floodsLink},
		// The senior node and its heir both made a new queue, which then served nobody.
		{Version: 17, Touches: declaresAtShutdown},
		// A master that had been shut down still synchronised its mirrors.
		{Version: 18, Touches: syncsAfterShutdown},
		// A channel that deleted a queue during a failover got no more confirms.
		{Version: 19, Touches: lab.Mentions("delete-queue")},
		// An imported policy left idle queues alone, and gave the default exchange an alternate one.
		{Version: 19, Touches: lab.Mentions("policies")},
		{Version: 19, Touches: lab.MayLeaveManyGaps("producers", "messages")},
		// A broker deleted its old journal before the new one was safe.
		{Version: 20, Touches: outrunsDisk},
		// A new journal did not say which messages had been delivered.
		{Version: 20, Touches: fillsJournal},
		// Either could also happen when a broker was briefed after a fault.
		{Version: 20, Touches: briefsAgain},
		// Nothing expired in an idle queue after its consumer's broker was lost.
		{Version: 20, Touches: lab.Mentions("expires")},
		{Version: 20, Touches: lab.Mentions("message-ttl")},
		// A member of a quorum queue that was sent a snapshot threw away the entries behind it.
		{Version: 21, Touches: compactsLog},
		// An imported policy held for queues of other kinds, and did not go before a quorum queue's x-overflow.
		{Version: 22, Touches: lab.Mentions("policies")},
		// A quorum queue stayed without a leader, or some brokers did not hear of it. A member said that its disk had a new leader's entries too early.
		{Version: 22, Touches: electsInTrouble},
		// A broker that had missed the last changes of the senior one left clients waiting, or took a message twice.
		// A senior one that stopped before all had heard of a promotion began again with the former master.
		{Version: 22, Touches: missesChanges},
		// Two quorum queues of one name, made on both sides of a partition, were taken for one.
		{Version: 23, Touches: func(v lab.Values, script []lab.Action) bool {
			return (v.Int("brokers") > 3 || lab.Mentions("group-size")(v, script)) && electsInTrouble(v, script)
		}},
		// Operator policies were passed over, and arguments went before a policy's expiry or retention.
		{Version: 24, Touches: ImportsLimits},
		// A new master confirmed before its disk knew of the promotion, and two departures were written in the wrong order.
		// A broker did not hear that another had given it up just as their link came to stand.
		{Version: 24, Touches: briefsAgain},
		// A consumer's acknowledgements were not read, nor its silence noticed, while its backlog was sent.
		{Version: 25, Touches: func(v lab.Values, script []lab.Action) bool { return crowdsConsumer(v, script, true) }},
		{Version: 25, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayOverrun(v, script, v.Int("messages"), v.Int("size"))
		}},
		// When a link with a backlog ended, its broker read from publishers in the middle of that change.
		{Version: 25, Touches: func(v lab.Values, script []lab.Action) bool {
			return MayCrowd(v.Int("producers")*v.Int("messages")+len(script), v.Int("size"))
		}},
		// A mirror that had missed a short-lived master kept a stale message in place of a confirmed one.
		{Version: 26, Touches: missesMaster},
		// A broker that did not serve yet dropped these orders.
		{Version: 28, Touches: ordersUnserved},
		// An import was dropped if it needed what the one before had not made yet.
		{Version: 28, Touches: importsTwice},
		// A stream delivered messages before they were safe, and its consumers missed some after a fault.
		{Version: 28, Touches: ImportsStream},
		// A master that was promoted twice forgot a mirror, and confirmed nothing any more.
		{Version: 28, Touches: promotesTwice},
		// A broker waited for ever for one that had given it up just as their link came to stand.
		{Version: 28, Touches: mistakesSenior},
		// A stream's copies were mirrors, which could lose confirmed messages. It has a log now, on one broker too.
		{Version: 29, Touches: ImportsStream},
		// An import that was refused looked as if it had worked.
		{Version: 29, Touches: ImportsBindings},
		// Consumers, confirms or a shutdown could hang if brokers heard of a new master or leader in another order.
		{Version: 29, Touches: hearsOutOfTurn},
		// With a short tick, a broker that had restarted was given up before it was dialled again.
		{Version: 29, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("brokers") > 2 && v.Time("tick") < 1500*sim.Millisecond
		}},
		// The time since the last event did not count for an outage.
		{Version: 30, Touches: mayAllBeOut},
		// A run ended while brokers had yet to forward messages without confirms, which then counted as lost.
		{Version: 30, Touches: lacksConfirms},
		// A new quorum queue or stream got the number of a deleted one, whose log then replaced its messages.
		{Version: 31, Touches: deletesLog},
		// Messages without confirms counted as lost while brokers sent them again, and lost ones as awaited at the time limit.
		{Version: 31, Touches: lacksConfirms},
		// A run ended while a slow packet carried a message, which then counted as lost.
		{Version: 31, Touches: messages.MayFlyLong},
		// A producer without a channel dropped these orders.
		{Version: 32, Touches: declaresByHand},
		{Version: 32, Touches: func(v lab.Values, script []lab.Action) bool {
			return !v.Bool("confirms") && publishesByHand(v, script)
		}},
		// The time limit left out ordered work.
		{Version: 33, Touches: lab.Orders(orderMore, orderPublish, orderConsume)},
		// And late faults.
		{Version: 33, Touches: messages.ActsLate},
		{Version: 33, Touches: func(v lab.Values, script []lab.Action) bool { return noticesLate(v, script, v.Time("tick")) }},
		// It also left out the ways between brokers.
		{Version: 33, Touches: func(v lab.Values, _ []lab.Action) bool {
			p := planOf(v)
			p.brokers, p.quorum = v.Int("brokers"), v.Choice("queue") == "quorum"
			return p.relaying() > p.spare()
		}},
	},
	Title: lab.Text{En: "RabbitMQ: a master and its mirrors", Zh: "RabbitMQ：主队列与镜像队列"},
	Claim: lab.Text{
		En: "Each queue has its master at one node and mirrors at others, which carry no load. When the master's node dies, a mirror is promoted: and what it lacks is lost.",
		Zh: "每个队列有一个主队列，其他节点上是镜像队列；镜像不承担负载。主队列所在节点崩溃时，一个镜像被提升为主队列，它缺的消息就丢了。"},
	Params: append([]lab.Param{
		lab.IntParam("brokers", 3, 2, 5, lab.Text{En: "Brokers", Zh: "代理数"}, lab.Text{En: "How many nodes the cluster has.", Zh: "集群有几个节点。"}),
		{Name: "queue", Kind: lab.Choice, Label: lab.Text{En: "Queue", Zh: "队列"},
			Help: lab.Text{En: "RabbitMQ 3.x has mirrored queues. 4.x has quorum queues instead, in which a majority decides.", Zh: "RabbitMQ 3.x 有镜像队列；4.x 改用仲裁队列，由多数节点决定。"},
			Choices: []lab.Option{
				{Value: "mirrored", Label: lab.Text{En: "mirrored (3.x)", Zh: "镜像队列（3.x）"}},
				{Value: "quorum", Label: lab.Text{En: "quorum (4.x)", Zh: "仲裁队列（4.x）"}},
				{Value: "single", Label: lab.Text{En: "at one node alone", Zh: "只在一个节点上"}},
			}},
		{Name: "sync", Kind: lab.Choice, Label: lab.Text{En: "A mirror that comes later", Zh: "后来的镜像"},
			Help: lab.Text{En: "Whether it is sent the older messages too (ha-sync-mode).", Zh: "较早的消息是否也发给它（ha-sync-mode）。"},
			Choices: []lab.Option{
				{Value: "manual", Label: lab.Text{En: "gets what is new", Zh: "只收新消息（manual）"}},
				{Value: "automatic", Label: lab.Text{En: "gets all", Zh: "全部补齐（automatic）"}},
			}},
		{Name: "promote", Kind: lab.Choice, Label: lab.Text{En: "After a crash, promote", Zh: "崩溃后提升"},
			Help: lab.Text{En: "Whether a mirror that lacks messages may become the master if there is no better one (ha-promote-on-failure).", Zh: "没有更好的选择时，缺消息的镜像能否成为主队列（ha-promote-on-failure）。"},
			Choices: []lab.Option{
				{Value: "always", Label: lab.Text{En: "any mirror", Zh: "任何镜像（always）"}},
				{Value: "when-synced", Label: lab.Text{En: "synchronised ones only", Zh: "只限已同步的（when-synced）"}},
			}},
		{Name: "partitions", Kind: lab.Choice, Label: lab.Text{En: "Network partitions", Zh: "网络分区"},
			Help: lab.Text{En: "What nodes do that cannot reach one another (cluster_partition_handling).", Zh: "节点之间互相连不上时怎么办（cluster_partition_handling）。"},
			Choices: []lab.Option{
				rabbitmq.Ignore:        {Value: "ignore", Label: lab.Text{En: "both sides go on", Zh: "两边各自继续（ignore）"}},
				rabbitmq.PauseMinority: {Value: "pause-minority", Label: lab.Text{En: "the minority pauses", Zh: "少数派暂停（pause_minority）"}},
				rabbitmq.Autoheal:      {Value: "autoheal", Label: lab.Text{En: "one side begins anew afterwards", Zh: "事后一边重新开始（autoheal）"}},
			}},
		lab.SpanParam("tick", 2*sim.Second, 600*sim.Second, lab.Text{En: "Patience", Zh: "判定失联"},
			lab.Text{En: "After how long a silence a node counts as down (net_ticktime; RabbitMQ's default is 60 s).", Zh: "节点多久没有动静就算失联（net_ticktime，RabbitMQ 默认 60 秒）。"}),
		producersParam(),
		consumersParam(), messagesParam(16), everyParam(200 * sim.Millisecond), messages.WorkParam(400 * sim.Millisecond), prefetchParam(1),
		lab.SpanParam("from", 4500*sim.Millisecond, 600*sim.Second, lab.Text{En: "Consumers come after", Zh: "消费者多久后到来"},
			lab.Text{En: "How long messages gather before anybody works on them.", Zh: "先攒多久的消息，消费者才开始处理。"}),
		confirmsParam(), persistentParam(), heartbeatParam(), recoveryParam(), messages.SizeParam(), DiskFirstParam(), handoverParam(),
	}, lab.LinkParams(20*sim.Millisecond, 0, 0)...),
	Moments: mirrorMoments,
	Presets: []lab.Preset{
		{ID: "empty", Label: lab.Text{En: "The only mirror came late, and the master dies", Zh: "唯一的镜像来得晚，主队列却崩溃了"}, Fails: "kept", Remedy: "sync=automatic",
			Settings: oneLate, Script: lateMirror("crash broker/0")},
		{ID: "in-order", Label: lab.Text{En: "The same, but the master is shut down in order: the queue waits", Zh: "同样的情况，但有序关机：队列等着，不丢消息"},
			Settings: oneLate, Script: lateMirror("send broker/0 stop")},
		{ID: "again", Label: lab.Text{En: "After a promotion, a message comes again that was done", Zh: "提升之后，处理完的消息又来一次"}, Fails: "once",
			Settings: atOnce},
		{ID: "two", Label: lab.Text{En: "Two nodes: one crashes, and both are out", Zh: "两个节点：崩溃一个，两个都停"}, Fails: "serves", Remedy: "brokers=3",
			Settings: twoPaused, Script: oneOfTwo},
		{ID: "split", Label: lab.Text{En: "Two halves, two masters, and one is thrown away", Zh: "两边各有主队列，事后扔掉一边"}, Fails: "kept", Remedy: "partitions=pause-minority",
			Settings: twoHalves, Script: splits},
		{ID: "split-quorum", Label: lab.Text{En: "The same network, a quorum queue", Zh: "同样的网络，换成仲裁队列"},
			Settings: quorumHalves, Script: splits},
		{ID: "single", Label: lab.Text{En: "Without mirrors: the queue is out with its node", Zh: "没有镜像：节点崩溃，队列就不可用"}, About: "kept", Measures: []string{"t_worst"},
			Settings: lab.Settings("queue", "single")},
	},
	States: nodeStates, Signs: []lab.Sign{signSent, signReady, signUnacked, signWorks, signAgain, signDone, signLost}, Kinds: packetKinds, Layout: "columns", SpeedPermille: 300,
	File: definitionsFile,
	Orders: append([]lab.Button{buttonMore,
		{Role: "broker", Form: "send {a} " + orderStop, Label: lab.Text{En: "Shut down in order", Zh: "有序关机"}},
		{Role: "broker", Form: "send {a} " + orderStart, Label: lab.Text{En: "Start after a shutdown", Zh: "关机后再启动"}},
		{Role: "broker", Form: "send {a} " + orderSync, Label: lab.Text{En: "Synchronise its mirrors", Zh: "同步它的镜像"}},
	}, handButtons("", "orders")...),
	Script: func(lab.Values, uint64) []lab.Action { return slices.Clone(masterCrashes) },
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		p := planOf(v)
		p.brokers, p.insists, p.from = v.Int("brokers"), true, v.Time("from")
		p.safeHandover = v.Bool("handover")
		arguments := amqp.Table(nil)
		c := &p.cluster
		switch v.Choice("queue") {
		case "quorum":
			p.quorum = true
			arguments = amqp.Table{{Name: "x-queue-type", Value: "quorum"}, {Name: "x-delivery-limit", Value: int64(20)}}
		case "mirrored":
			c.Policy = rabbitmq.Policy{Mirrors: -1, SyncAutomatically: v.Choice("sync") == "automatic", PromoteOnlySynced: v.Choice("promote") == "when-synced"}
		}
		p.topology = topologyOf("default", arguments)
		c.Policy.MinMasters = true // so that clients speak to other nodes than the master's
		c.Partitions = rabbitmq.Partitions(v.Int("partitions"))
		c.TickMicros = int64(max(v.Time("tick"), sim.Millisecond))
		for i := range p.brokers {
			c.Nodes = append(c.Nodes, fmt.Sprintf("rabbit@broker-%d", i))
		}
		w := build(seed, p)
		return w.world(w.checkKept(), w.checkOnce(), w.checkServes()), nil
	},
}

// The settings of the presets, in their order.
var (
	oneLate      = lab.Settings("brokers", "2", "from", "10s")
	atOnce       = lab.Settings("from", "0s", "every", "300ms")
	twoPaused    = lab.Settings("brokers", "2", "partitions", "pause-minority", "messages", "8")
	twoHalves    = lab.Settings("partitions", "autoheal", "producers", "3", "from", "14s", "messages", "12", "every", "500ms")
	quorumHalves = lab.Settings("queue", "quorum", "partitions", "pause-minority", "producers", "3", "from", "14s", "messages", "12", "every", "500ms")
)

var masterCrashes = []lab.Action{{At: 2400 * sim.Millisecond, Do: "crash broker/0"}, {At: 6 * sim.Second, Do: "restart broker/0"}}

var oneOfTwo = []lab.Action{{At: 2 * sim.Second, Do: "crash broker/1"}, {At: 9 * sim.Second, Do: "restart broker/1"}}

// lateMirror has the mirror miss the first messages, and ends the master.
func lateMirror(ends string) []lab.Action {
	return []lab.Action{{At: 500 * sim.Millisecond, Do: "crash broker/1"}, {At: 3 * sim.Second, Do: "restart broker/1"},
		{At: 5500 * sim.Millisecond, Do: ends}, {At: 6500 * sim.Millisecond, Do: "crash broker/0"}, {At: 14 * sim.Second, Do: "restart broker/0"}}
}

var splits = []lab.Action{{At: 2 * sim.Second, Do: "cut broker/0 broker/1-2"}, {At: 9 * sim.Second, Do: "heal"}}
