package kafka

import (
	"fmt"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// PubSub is the lab queue/pubsub.
var PubSub = lab.Lab{
	ID: "queue/pubsub", Version: 13, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: waitsOrLeaves},
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool { return longWork(max(v.Time("work"), v.Time("slow"))) }},
		{Version: 3, Touches: func(v lab.Values, script []lab.Action) bool {
			return owedCommits(v, script, busyUntil(v, min(v.Time("work"), v.Time("slow"))))
		}},
		{Version: 3, Touches: func(v lab.Values, script []lab.Action) bool {
			return earlyJoin(v, script, max(v.Time("work"), v.Time("slow")))
		}},
		{Version: 4, Touches: bulky},
		{Version: 4, Touches: renumbered(false)},
		{Version: 5, Touches: leavesAtOnce},
		{Version: 6, Touches: Reordered},
		{Version: 6, Touches: stalled},
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool { return v.Int("durable") > 0 && forgotten(v, script) }},
		{Version: 7, Touches: Recommitted},
		{Version: 8, Touches: stalledByScript},
		{Version: 9, Touches: AnswersLate},
		{Version: 10, Touches: Overfills("records")},
		{Version: 10, Touches: outlasting},
		{Version: 11, Touches: blamedSlightFault},
		// A run ended before a subscriber that its group had forgotten read records again.
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool { return v.Int("durable") > 0 && forgotten(v, script) }},
		// The time limit left out ordered work.
		{Version: 13, Touches: lab.Orders(orderMore, orderRecord)},
		{Version: 13, Touches: actsLate},
	},
	Title: lab.Text{En: "Publish and subscribe: a copy for everyone", Zh: "发布/订阅（Pub-Sub）：人手一份"},
	Claim: lab.Text{
		En: "A publisher writes to a topic, and every subscriber gets its own copy, at its own pace; a durable one also gets what came while it was away.",
		Zh: "发布者写入主题，每个订阅者都按自己的节奏得到一份；持久订阅者离开期间的消息也不会错过。"},
	Params: append([]lab.Param{
		consumersParam(3, 8),
		lab.IntParam("durable", 3, 0, 8, lab.Text{En: "Durable subscribers", Zh: "持久订阅者数"},
			lab.Text{En: "How many of the subscribers, the first ones, are durable: the broker keeps their place.", Zh: "有几个订阅者（从前往后数）是持久的：代理替它们记着读到哪里。"}),
		partitionsParam(1, 8), producersParam(1), recordsParam(16), everyParam(400 * sim.Millisecond),
		workParam(100 * sim.Millisecond),
		lab.SpanParam("slow", 800*sim.Millisecond, 60*sim.Second, lab.Text{En: "The slow one's work", Zh: "最慢者的处理用时"},
			lab.Text{En: "How long the last subscriber works on each message.", Zh: "最后一个订阅者处理每条消息要多久。"}),
		sizeParam(20), scatteredKeysParam(),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: sharedOut(lab.Text{En: "A subscriber is ready for its own copy of every record.", Zh: "一个订阅者已就位：每条记录它都会得到一份。"}),
	Presets: []lab.Preset{
		{ID: "away", Label: lab.Text{En: "Two are away: one durable, one not", Zh: "两个订阅者离开：一个持久，一个不持久"}, Fails: "all-read", Remedy: "durable=3",
			Settings: lab.Settings("durable", "2", "records", "24", "slow", "100ms"),
			Script:   twoAway},
		{ID: "durable", Label: lab.Text{En: "Away, and durable", Zh: "离开，但都是持久的"},
			Settings: lab.Settings("records", "24", "slow", "100ms"),
			Script:   twoAway},
	},
	States: loneStates, Signs: topicSigns, Kinds: clusterKinds, Layout: "columns", SpeedPermille: 300,
	Orders: []lab.Button{buttonMore, buttonLeave, buttonJoin},
	Build:  buildPubSub,
}

var twoAway = []lab.Action{
	{At: 4 * sim.Second, Do: "crash consumer/1-2"},
	{At: 6500 * sim.Millisecond, Do: "restart consumer/1-2"},
}

func buildPubSub(v lab.Values, seed uint64) (*lab.World, error) {
	consume := quickConsumer(lab.Physics(v))
	durable := v.Int("durable")
	w := newCluster(seed, plan{
		brokers: 1, producers: v.Int("producers"), consumers: v.Int("consumers"),
		topics: []string{"news"}, records: v.Int("records"), every: v.Time("every"), size: v.Int("size"), keys: v.Int("keys"),
		produce: client.ProducerConfig{Acks: client.AcksAll, Idempotent: true, Partitioner: client.RoundRobin},
		group: func(i int) string {
			if i < durable {
				return fmt.Sprintf("subscriber-%d", i)
			}
			return ""
		},
		consume: consume, patience: quickPatience,
		fresh: func(i int) bool { return i >= durable },
		work: func(i int) sim.Time {
			if i == v.Int("consumers")-1 {
				return v.Time("slow")
			}
			return v.Time("work")
		},
		static: true, repeats: true,
		idle: quickIdle, stalls: true, end: length(v),
		settings: quickBroker(broker.Settings{Partitions: int32(v.Int("partitions"))}),
		link:     lab.Physics(v),
		copies:   copiesByNumber, brokerRows: topicRows,
	})
	world := w.world(w.checkACopyEach(), w.history.CheckOnce(), w.history.CheckOrder(), w.checkKept())
	world.Adds = w.whoIsReady
	last := v.Int("consumers") - 1
	world.Curves = []lab.Curve{
		{ID: "sent", Label: lab.Text{En: "records sent", Zh: "发送的记录"}, Color: lab.Grey, Measure: func() int64 { return int64(len(w.history.All)) }},
		{ID: "first", Label: lab.Text{En: "read by the first subscriber", Zh: "第一个订阅者读了"}, Color: lab.Blue, Measure: func() int64 { return int64(w.history.ReadsOf[0]) }},
	}
	if last > 0 {
		world.Curves = append(world.Curves, lab.Curve{ID: "slow", Label: lab.Text{En: "by the last one", Zh: "最后一个读了"}, Color: lab.Pink,
			Measure: func() int64 { return int64(w.history.ReadsOf[last]) }})
	}
	return world, nil
}

// whoIsReady names the subscriber whose group has formed: each durable one is a group of its own.
func (w *cluster) whoIsReady(e *sim.Event) lab.Text {
	if e.Kind != sim.KindNote || e.Code != noteRebalanced {
		return lab.Text{}
	}
	group, _, _ := unpack(e.Value)
	return lab.Say("It is %s.", "它是 %s。", w.net.Name(w.members(group)[0]))
}
