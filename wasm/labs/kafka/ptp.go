package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// PTP is the lab queue/ptp.
var PTP = lab.Lab{
	ID: "queue/ptp", Version: 13, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: waitsOrLeaves},
		{Version: 3, Touches: longOrUncommitted}, {Version: 3, Touches: lateCommits}, {Version: 3, Touches: earlyJoins},
		{Version: 4, Touches: bulky},
		{Version: 4, Touches: renumbered(false)},
		{Version: 5, Touches: leavesAtOnce},
		{Version: 6, Touches: Reordered},
		{Version: 6, Touches: stalled},
		{Version: 7, Touches: Recommitted},
		{Version: 8, Touches: stalledByScript},
		{Version: 9, Touches: AnswersLate},
		{Version: 10, Touches: Overfills("records")},
		{Version: 10, Touches: outlasting},
		{Version: 11, Touches: blamedSlightFault},
		{Version: 12, Touches: lateRepeats},
		// The time limit left out ordered work.
		{Version: 13, Touches: lab.Orders(orderMore, orderRecord)},
		{Version: 13, Touches: actsLate},
	},
	Title: lab.Text{En: "Point to point: one taker for each message", Zh: "点对点（PTP）：每条消息只由一个消费者处理"},
	Claim: lab.Text{
		En: "A queue decouples the producer from the consumers. They compete for its messages, and one takes each: within a partition, first in, first out.",
		Zh: "队列让生产者和消费者解耦。几个消费者竞争，每条消息只有一个消费者取走；在每个分区内，先进先出。"},
	Params: append([]lab.Param{
		partitionsParam(2, 8), consumersParam(2, 8), producersParam(1), recordsParam(14), everyParam(400 * sim.Millisecond),
		workParam(700 * sim.Millisecond), commitParam(), sizeParam(20), scatteredKeysParam(),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: sharedOut(lab.Text{En: "The consumers have shared the work out: each message goes to one of them.", Zh: "消费者分好了工：每条消息只由其中一个处理。"}),
	Presets: []lab.Preset{
		{ID: "dies", Label: lab.Text{En: "A consumer dies before its acknowledgement", Zh: "消费者还没确认就崩溃"}, Fails: "once", Remedy: "commit=after",
			Settings: lab.Settings("commit", "auto"),
			Script:   []lab.Action{{At: 5 * sim.Second, Do: "crash consumer/0"}}},
		{ID: "too-early", Label: lab.Text{En: "Acknowledged too early", Zh: "确认得太早"}, Fails: "all-read", Remedy: "commit=after",
			Settings: lab.Settings("commit", "before")},
		{ID: "away", Label: lab.Text{En: "All consumers are away for six seconds", Zh: "所有消费者离开六秒"},
			Settings: lab.Settings("records", "24"),
			Script: []lab.Action{
				{At: 4500 * sim.Millisecond, Do: "crash consumer"},
				{At: 10500 * sim.Millisecond, Do: "restart consumer"},
			}},
		{ID: "one-lane", Label: lab.Text{En: "One partition: strictly first in, first out", Zh: "只有一个分区：严格先进先出"},
			Settings: lab.Settings("partitions", "1"), About: "in-order"},
	},
	States: loneStates, Signs: queueSigns, Kinds: clusterKinds, Layout: "columns", SpeedPermille: 300,
	Orders: []lab.Button{buttonMore, buttonLeave, buttonJoin},
	Script: func(lab.Values, uint64) []lab.Action {
		// In the midst of its work, so that the message is given to another.
		return []lab.Action{{At: 4600 * sim.Millisecond, Do: "crash consumer/0"}}
	},
	Build: buildPTP,
}

func buildPTP(v lab.Values, seed uint64) (*lab.World, error) {
	w := newCluster(seed, plan{
		brokers: 1, producers: v.Int("producers"), consumers: v.Int("consumers"),
		topics: []string{"queue"}, records: v.Int("records"), every: v.Time("every"), size: v.Int("size"), keys: v.Int("keys"),
		produce: client.ProducerConfig{Acks: client.AcksAll, Idempotent: true, Partitioner: client.RoundRobin},
		group:   func(int) string { return "workers" },
		consume: quickConsumer(lab.Physics(v)), patience: quickPatience,
		work: func(int) sim.Time { return v.Time("work") }, commit: commitOf(v), repeats: true,
		idle: quickIdle, stalls: true, end: length(v),
		settings:   quickBroker(broker.Settings{Partitions: int32(v.Int("partitions"))}),
		link:       lab.Physics(v),
		brokerRows: queueRows,
	})
	once := w.whenAllRead(w.history.CheckOnce(), func() lab.Text {
		return lab.Say(lab.Plural(w.history.Acked, "%d record was worked on, and not twice", "all %d records were worked on, and none twice"),
			"%d 条记录全部处理了，没有一条处理两次", lab.Count(w.history.Acked))
	})
	return w.world(once, w.checkAllRead(), w.history.CheckOrder(), w.checkKept()), nil
}
