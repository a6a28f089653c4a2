package kafka

import (
	"fmt"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Kafka is the lab queue/kafka.
var Kafka = lab.Lab{
	ID: "queue/kafka", Version: 15, SameSince: 1, Older: oneOwnReplica,
	Corrections: []lab.Correction{
		{Version: 3, Touches: func(v lab.Values, script []lab.Action) bool {
			// Compaction took a segment that it had compressed anew to the same size for unchanged.
			return correctedCluster(v, script) || v.Choice("cleanup") == "compact" && v.Choice("codec") != "none"
		}},
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return longWork(v.Time("work")) }},
		{Version: 4, Touches: earlyJoins},
		// A run ended before a consumer gave up the request that a broker's crash had swallowed.
		{Version: 4, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("own-replicas") == 1 && lab.Mentions("restart broker")(v, script)
		}},
		{Version: 5, Touches: bulky},
		{Version: 5, Touches: renumbered(true)},
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("own-replicas") > 1 && leadsAgain(v, script)
		}},
		// A batch that compaction had emptied was still compressed.
		{Version: 6, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Choice("cleanup") == "compact" && v.Choice("codec") != "none"
		}},
		{Version: 6, Touches: leavesAtOnce},
		{Version: 7, Touches: crashesAfterTruncation},
		// What was deleted as too old did not count where the partition had no leader in the end.
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			return lostForGood(script, v.Time("retention"), "crash", "cut")
		}},
		{Version: 8, Touches: reorderedCluster},
		{Version: 9, Touches: leavesUnopened},
		{Version: 10, Touches: slowVotes},
		{Version: 10, Touches: busyVoters},
		{Version: 10, Touches: overtaken},
		{Version: 10, Touches: Recommitted},
		{Version: 11, Touches: replacedAnswers},
		{Version: 12, Touches: Overfills("records")},
		{Version: 12, Touches: outlasting},
		{Version: 13, Touches: blamedSlightFault},
		{Version: 14, Touches: expiresAfterRestart},
		// The time limit left out ordered work.
		{Version: 15, Touches: lab.Orders(orderMore, orderRecord)},
		{Version: 15, Touches: actsLate},
	},
	Title: lab.Text{En: "Kafka: a topic is split into partitions", Zh: "Kafka：主题分成若干分区"},
	Claim: lab.Text{
		En: "A topic is split into partitions, each an ordered log on a broker's disk; producers append to them, and consumers pull at their own pace.",
		Zh: "主题分成若干分区，每个分区是代理磁盘上一份有序的日志；生产者往里追加，消费者按自己的节奏来拉取。"},
	Params: append([]lab.Param{
		brokersParam(3), partitionsParam(3, 12), producersParam(2), consumersParam(2, 8),
		lab.IntParam("groups", 1, 1, 8, lab.Text{En: "Consumer groups", Zh: "消费者组数"},
			lab.Text{En: "Into how many groups the consumers are divided. Each group gets every record, and shares them among its members.", Zh: "消费者分成几个组。每个组都得到全部记录，由组内成员分担。"}),
		{Name: "partitioner", Kind: lab.Choice, Label: lab.Text{En: "Partitioner", Zh: "分区器（Partitioner）"},
			Help: lab.Text{En: "How a producer chooses the partition: by the key's hash (murmur2), each in turn, or one until its batch is full. Sticky is for records without a key: those with one go by its hash.", Zh: "生产者怎样选分区：按键的哈希（murmur2）、轮询，或者认准一个，等批次装满再换。粘性只管没有键的记录；有键的仍按哈希。"},
			Choices: []lab.Option{
				{Value: "key", Label: lab.Text{En: "the key's hash", Zh: "键的哈希"}},
				{Value: "round-robin", Label: lab.Text{En: "each in turn", Zh: "轮询"}},
				{Value: "sticky", Label: lab.Text{En: "sticky", Zh: "粘性"}},
			}},
		recordsParam(30), everyParam(300 * sim.Millisecond), sizeParam(40), keysParam(5),
		lab.SpanParam("linger", 0, 10*sim.Second, lab.Text{En: "Linger", Zh: "等待凑批"},
			lab.Text{En: "How long a batch waits for more records before it is sent.", Zh: "一个批次为了多装几条记录，最多等多久再发。"}),
		lab.IntParam("batch", 16_384, 100, 1_000_000, lab.Text{En: "Batch size", Zh: "批次大小"},
			lab.Text{En: "How many bytes a batch holds at most.", Zh: "一个批次最多有多少字节。"}),
		codecParam(), workParam(100 * sim.Millisecond),
		lab.SpanParam("late", 0, 600*sim.Second, lab.Text{En: "Consumers come after", Zh: "消费者多久后才来"},
			lab.Text{En: "When the consumers begin, counted from the start of the run. Nobody begins before the cluster is up.", Zh: "消费者何时开始，从运行开始算起。集群启动之前，谁都不会开始。"}),
		lab.SpanParam("retention", usualRetention, 3600*sim.Second, lab.Text{En: "Retention", Zh: "保留时间"},
			lab.Text{En: "How long after its last record a segment of a log is deleted, read or not, full or not.", Zh: "日志段从它的最后一条记录算起保留多久；到时就删除，不管有没有人读过，也不管是否写满。"}),
		lab.IntParam("retention-bytes", 0, 0, 100_000_000, lab.Text{En: "Retention size", Zh: "保留大小"},
			lab.Text{En: "A partition's oldest segment is deleted, read or not, if at least this many bytes are left without it. Only whole segments go, so choose a small segment size too. Compaction ignores it. 0: no limit (Kafka's -1).", Zh: "分区去掉最旧的日志段后，如果至少还剩这么多字节，就删除这一段，不管有没有人读过。只能整段删除，所以日志段大小也要调小。压实时不起作用。0 表示不限（相当于 Kafka 的 -1）。"}),
		{Name: "cleanup", Kind: lab.Choice, Label: lab.Text{En: "Cleanup policy", Zh: "清理策略"},
			Help: lab.Text{En: "What makes room in a log: segments are deleted when they are too old or the log is too large, or closed ones are compacted, so that only the latest record of each key stays.", Zh: "日志怎样腾出空间：段到期或日志太大，就删除旧的段；或者把写满的段压实，每个键只留最新的一条。"},
			Choices: []lab.Option{
				{Value: "delete", Label: lab.Text{En: "delete what is old", Zh: "删除旧的"}},
				{Value: "compact", Label: lab.Text{En: "compact: the latest of each key", Zh: "压实：每个键留最新"}},
			}},
		segmentParam(usualSegment, 200),
		ownReplicasParam(),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: clusterMoments,
	Presets: []lab.Preset{
		{ID: "scattered", Label: lab.Text{En: "Each in turn: a key's order is lost", Zh: "轮流写：同一个键的顺序没了"}, Fails: "key-order", Remedy: "partitioner=key",
			Settings: lab.Settings("partitioner", "round-robin", "work", "500ms")},
		{ID: "groups", Label: lab.Text{En: "Two groups: each gets everything", Zh: "两个消费者组：各得全部记录"},
			Settings: lab.Settings("consumers", "4", "groups", "2")},
		{ID: "expired", Label: lab.Text{En: "Deleted before it was read", Zh: "还没读就过期了"}, Fails: "read-in-time", Remedy: "retention=1m",
			Settings: lab.Settings("late", "11s", "retention", "4s", "segment", "500", "partitions", "2")},
		{ID: "compacted", Label: lab.Text{En: "Compacted: only the latest of each key", Zh: "压实：每个键只剩最新的一条"}, About: "kept",
			Settings: lab.Settings("cleanup", "compact", "late", "11s", "segment", "300", "keys", "3", "partitions", "2")},
		{ID: "singly", Label: lab.Text{En: "Each record at once", Zh: "每条记录立即发送"}, Measures: []string{"packets", "bytes"},
			Settings: lab.Settings("every", "150ms", "records", "60", "size", "400", "work", "10ms", "partitioner", "sticky", "keys", "0")},
		{ID: "batches", Label: lab.Text{En: "Batches, compressed", Zh: "成批发送，并且压缩"}, Measures: []string{"packets", "bytes"},
			Settings: lab.Settings("linger", "2s", "codec", "gzip", "every", "150ms", "records", "60", "size", "400", "work", "10ms", "partitioner", "sticky", "keys", "0")},
	},
	States: clusterStates, Signs: logSigns, Kinds: clusterKinds, Layout: "columns", SpeedPermille: 250,
	Orders: []lab.Button{buttonMore, buttonLeave, buttonJoin},
	Build:  buildKafka,
}

func buildKafka(v lab.Values, seed uint64) (*lab.World, error) {
	if v.Choice("cleanup") == "compact" && v.Int("keys") == 0 {
		return nil, lab.Say("a compacted log takes only records with keys: give them some, or delete what is old", "压实的日志只收带键的记录：请设置键的个数，或者改为删除旧的")
	}
	consumers, groups := v.Int("consumers"), v.Int("groups")
	if groups > consumers {
		return nil, lab.Say("%d groups need as many consumers at least, and there are %d", "%d 个消费者组至少需要同样多的消费者，现在只有 %d 个", groups, consumers)
	}
	settings := quickBroker(broker.Settings{
		Partitions: int32(v.Int("partitions")), OffsetsReplication: int16(v.Int("own-replicas")), SegmentBytes: int32(v.Int("segment")),
		RetentionMicros: int64(max(v.Time("retention"), sim.Millisecond)), RetentionCheckMicros: int64(sim.Second), CleanupPolicy: v.Choice("cleanup"),
		RetentionBytes: int64(v.Int("retention-bytes")),
	})
	produce := client.ProducerConfig{Acks: client.AcksAll, Idempotent: true, LingerMicros: int64(v.Time("linger")), BatchBytes: v.Int("batch"), Codec: codecOf(v)}
	switch v.Choice("partitioner") {
	case "key":
		produce.Partitioner = client.Hashed
	case "round-robin":
		produce.Partitioner = client.RoundRobin
	}
	patience := sim.Time(0)
	if v.Int("own-replicas") > 1 {
		patience = quickPatience // with a coordinator that says nothing: another takes over
	}
	w := newCluster(seed, plan{
		brokers: v.Int("brokers"), producers: v.Int("producers"), consumers: consumers,
		whole: true, topics: []string{"orders"}, records: v.Int("records"), every: v.Time("every"), size: v.Int("size"), keys: v.Int("keys"),
		produce: produce,
		group: func(i int) string {
			if groups == 1 {
				return "readers"
			}
			return fmt.Sprintf("readers-%d", i*groups/consumers)
		},
		joins:   func(int) sim.Time { return v.Time("late") },
		consume: quickConsumer(lab.Physics(v)), patience: patience,
		work: func(int) sim.Time { return v.Time("work") }, commit: commitAfter,
		idle: quickIdle, end: length(v) + v.Time("late"),
		settings: settings, brokerRows: logRows,
		link: lab.Physics(v),
	})
	world := w.world(w.whenNotBegun(w.history.CheckOrder()), w.history.CheckKeyOrder(), w.checkInTime(), w.checkCopies(), w.checkKept())
	if groups > 1 { // each rises as high as the others: here the first and the last
		world.Curves = append(world.Curves[:2], w.readBy(w.groupName(0), lab.Blue), w.readBy(w.groupName(consumers-1), lab.Pink))
		world.Checks[0] = w.whenAllRead(world.Checks[0], func() lab.Text {
			return lab.Say(lab.Plural(w.history.Acked, "each of the %d groups has worked on %d record", "each of the %d groups has worked on all %d records, those of a partition in their order"),
				"%d 个消费者组各自都处理了全部 %d 条记录，分区之内顺序不变", groups, lab.Count(w.history.Acked))
		})
	}
	return world, nil
}

// readBy is how much a group has worked on.
func (w *cluster) readBy(group, color string) lab.Curve {
	return lab.Curve{ID: group, Label: lab.Say("worked on by %s", "%s 已处理", group), Color: color,
		Measure: func() int64 { return int64(w.history.ReadsOf[w.history.Group(group)]) }}
}
