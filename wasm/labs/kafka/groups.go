package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Groups is the lab queue/kafka-groups.
var Groups = lab.Lab{
	ID: "queue/kafka-groups", Version: 15, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: waitsOrLeaves},
		// A run ended before a long session did.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool { return idleOfGroup(v) > quickIdle }},
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			// Up to this session, heartbeats come soon enough for any work that is not long.
			return v.Time("session") > 7500*sim.Millisecond || longOrUncommitted(v, script)
		}},
		{Version: 4, Touches: lateCommits},
		{Version: 4, Touches: earlyJoins},
		{Version: 5, Touches: bulky},
		{Version: 5, Touches: renumbered(false)},
		// A member that was forgotten while it joined committed what it had lost, in its next generation.
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			link := lab.Physics(v)
			return v.Choice("assignor") == string(client.CooperativeSticky) &&
				(len(script) > 0 || link.Loss > 0 || 6*(link.Delay+link.Jitter) > v.Time("session") || bulky(v, script))
		}},
		{Version: 6, Touches: leavesAtOnce},
		{Version: 7, Touches: Reordered},
		{Version: 7, Touches: stalled},
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Bool("static") && (forgotten(v, script) || v.Time("session") < 2*sim.Second)
		}},
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return leavesBy(script, sim.Time(v.Int("consumers")-1)*v.Time("join"))
		}},
		{Version: 9, Touches: Recommitted},
		{Version: 10, Touches: stalledByScript},
		{Version: 11, Touches: AnswersLate},
		{Version: 12, Touches: Overfills("records")},
		{Version: 12, Touches: outlasting},
		{Version: 13, Touches: blamedSlightFault},
		{Version: 14, Touches: lateRepeats},
		// The time limit left out ordered work.
		{Version: 15, Touches: lab.Orders(orderMore, orderRecord)},
		{Version: 15, Touches: actsLate},
	},
	Title: lab.Text{En: "Consumer groups: more partitions, more consumers", Zh: "消费者组：分区多，消费者才能多"},
	Claim: lab.Text{
		En: "The members of a group share a topic's partitions: each partition has one owner, and when members come or go, a rebalance shares them anew, for the next generation.",
		Zh: "组内成员分担主题的分区：每个分区只分给一个成员；有成员加入或离开，就重新分配（重平衡），代次加一。"},
	Params: append([]lab.Param{
		partitionsParam(4, 12), consumersParam(3, 10),
		lab.SpanParam("join", 3*sim.Second, 600*sim.Second, lab.Text{En: "Next member after", Zh: "下一个成员隔多久"},
			lab.Text{En: "How long after each other the consumers join.", Zh: "消费者一个接一个加入，中间隔多久。"}),
		{Name: "assignor", Kind: lab.Choice, Label: lab.Text{En: "Assignor", Zh: "分配策略"},
			Help: lab.Text{En: "How the group's leader shares the partitions. Cooperative: members keep what stays theirs while the rest moves.", Zh: "组长怎样分配分区。协作式：重平衡时，不变的分区照常处理，只转移需要换消费者的。"},
			Choices: []lab.Option{
				{Value: string(client.Range), Label: lab.Text{En: "range", Zh: "按范围（range）"}},
				{Value: string(client.RoundRobinAssign), Label: lab.Text{En: "round robin", Zh: "轮询（round robin）"}},
				{Value: string(client.StickyAssign), Label: lab.Text{En: "sticky", Zh: "粘性（sticky）"}},
				{Value: string(client.CooperativeSticky), Label: lab.Text{En: "cooperative sticky", Zh: "协作粘性（cooperative sticky）"}},
			}},
		lab.SpanParam("session", 2*sim.Second, 60*sim.Second, lab.Text{En: "Session timeout", Zh: "会话超时"},
			lab.Text{En: "After how long without a heartbeat a member is thought dead. It has to be some six times the network's delay, or longer. Less than a second counts as one second.", Zh: "多久收不到心跳，就认为成员已经失效。它至少要有网络延迟的六倍左右。不足一秒的，按一秒算。"}),
		lab.BoolParam("static", false, lab.Text{En: "Static members", Zh: "静态成员"},
			lab.Text{En: "Whether members have fixed names: one that restarts within its session gets back what it had, without a rebalance.", Zh: "成员是否有固定的名字：在会话超时之内重启，就拿回原来的分区，不用重新分配。"}),
		producersParam(1), recordsParam(48), everyParam(250 * sim.Millisecond), workParam(300 * sim.Millisecond), commitParam(), sizeParam(20), scatteredKeysParam(),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: clusterMoments,
	Presets: []lab.Preset{
		{ID: "idle", Label: lab.Text{En: "More consumers than partitions", Zh: "消费者比分区多"}, Measures: []string{"idle"},
			Settings: lab.Settings("partitions", "3", "consumers", "5", "join", "2s")},
		{ID: "crash", Label: lab.Text{En: "A crash before the commit", Zh: "提交之前崩溃"}, Fails: "once", Remedy: "commit=after",
			Settings: lab.Settings("commit", "auto", "join", "0s"),
			Script:   []lab.Action{{At: 4950 * sim.Millisecond, Do: "crash consumer/0"}}},
		{ID: "too-early", Label: lab.Text{En: "Committed before the work", Zh: "先提交，后处理"}, Fails: "all-read", Remedy: "commit=after",
			Settings: lab.Settings("commit", "before", "join", "0s"),
			Script:   []lab.Action{{At: 5050 * sim.Millisecond, Do: "crash consumer/0"}}},
		{ID: "cooperative", Label: lab.Text{En: "Cooperative: most partitions never stop", Zh: "协作式：多数分区不用停"}, Measures: []string{"revoked"},
			Settings: lab.Settings("assignor", string(client.CooperativeSticky))},
		{ID: "static", Label: lab.Text{En: "A static member restarts", Zh: "静态成员重启"}, Measures: []string{"rebalances"},
			Settings: lab.Settings("static", "true", "session", "6s", "join", "0s"),
			Script:   []lab.Action{{At: 5 * sim.Second, Do: "crash consumer/1"}, {At: 7 * sim.Second, Do: "restart consumer/1"}}},
	},
	States: loneStates, Signs: groupSigns, Kinds: clusterKinds, Layout: "columns", SpeedPermille: 300,
	Orders: []lab.Button{buttonMore, buttonLeave, buttonJoin},
	Build:  buildGroups,
}

// idleOfGroup is quickIdle, or as long as it takes for a session to end, for the other
// members to hear of that with their next heartbeat, and to share anew.
func idleOfGroup(v lab.Values) sim.Time {
	session := v.Time("session")
	return max(quickIdle, session+session/3+2*sim.Second)
}

// maxHeartbeat is Kafka's default. Members hear of a rebalance by their heartbeats, so these
// do not grow with a long session.
const maxHeartbeat = 3 * sim.Second

func buildGroups(v lab.Values, seed uint64) (*lab.World, error) {
	consume := quickConsumer(lab.Physics(v))
	consume.Assignors = []client.Assignor{client.Assignor(v.Choice("assignor"))}
	consume.SessionMicros = int64(max(v.Time("session"), sim.Second))
	consume.HeartbeatMicros = min(consume.SessionMicros/3, int64(maxHeartbeat))
	w := newCluster(seed, plan{
		brokers: 1, producers: v.Int("producers"), consumers: v.Int("consumers"),
		topics: []string{"orders"}, records: v.Int("records"), every: v.Time("every"), size: v.Int("size"), keys: v.Int("keys"),
		produce: client.ProducerConfig{Acks: client.AcksAll, Idempotent: true, Partitioner: client.RoundRobin},
		group:   func(int) string { return "workers" },
		joins:   func(i int) sim.Time { return sim.Time(i) * v.Time("join") },
		static:  v.Bool("static"),
		consume: consume, patience: quickPatience,
		work: func(int) sim.Time { return v.Time("work") }, commit: commitOf(v), repeats: true,
		idle: idleOfGroup(v), stalls: true, end: length(v) + sim.Time(v.Int("consumers"))*v.Time("join"),
		settings:   quickBroker(broker.Settings{Partitions: int32(v.Int("partitions"))}),
		link:       lab.Physics(v),
		brokerRows: groupRows,
	})
	world := w.world(w.checkDisjoint(), w.history.CheckOnce(), w.checkAllRead(), w.history.CheckOrder())
	world.Metrics = w.groupMetrics
	return world, nil
}
