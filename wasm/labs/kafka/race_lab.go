package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// raceDelay is the lab's default delay.
const raceDelay = sim.Millisecond

// Disk is the lab queue/kafka-disk.
var Disk = lab.Lab{
	ID: "queue/kafka-disk", Version: 13, SameSince: 1,
	Corrections: []lab.Correction{
		// A rate counted the first batch, without its time.
		{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("batch") > 1 }},
		// Over a long link a race was shorter than a round trip, or never began.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool {
			return beyond(lab.Physics(v), nearClients) > 0 || votersApart(v) > 0
		}},
		// A batch held fewer records than asked for.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return v.Int("batch") > 1 }},
		// With a script, the clock could begin later than the first acknowledgement.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return len(script) > 0 && (v.Int("partitions") > 1 || v.Int("batch") > 1)
		}},
		{Version: 5, Touches: leavesAtOnce},
		// As crashesAfterTruncation, but here the load alone can change a leader.
		{Version: 6, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("brokers") > 1 && lab.Mentions("crash broker")(v, script)
		}},
		// Moves and bytes were counted that waited in a disk's queue. In other runs that holds five rows at most.
		{Version: 7, Touches: func(v lab.Values, _ []lab.Action) bool {
			return v.Int("batch") > 1 || v.Int("cache") > 0 || v.Int("brokers") > 1
		}},
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return Reordered(v, script) || lab.Physics(v).Reorder > messages.FewReordered && votersApart(v) > 0
		}},
		{Version: 9, Touches: func(v lab.Values, script []lab.Action) bool { return v.Int("brokers") > 1 && leavesUnopened(v, script) }},
		// Here the disks are busy enough to hold up any election after the first.
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return slowVotes(v, script) || v.Int("brokers") > 1 && lab.Mentions("broker")(v, script)
		}},
		// Rates were cut to whole numbers, which could decide ten-times where the table takes under 100 records a second.
		{Version: 11, Touches: func(v lab.Values, script []lab.Action) bool {
			link := lab.Physics(v)
			return len(script) > 0 || link.Loss > 0 || beyond(link, 20*sim.Millisecond) > 0
		}},
		// After a truncation, a consumer did not ask the next leader whether it has still less.
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("consumers") > 0 && !v.Bool("sync") && lab.Mentions("crash broker")(v, script)
		}},
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool {
			return v.Int("consumers") > 0 && replacedAnswers(v, script)
		}},
		// A rate counted the first burst of acknowledgements, without its time. Nearly any setting can make bursts.
		{Version: 13, Touches: func(v lab.Values, script []lab.Action) bool {
			return len(script) > 0 || slices.ContainsFunc(v.Settings(false), func(s lab.Setting) bool { return s.Name != "disk" })
		}},
	},
	Title: lab.Text{En: "The disk: in sequence, or all over the place", Zh: "磁盘：顺序写，还是随机写"},
	Claim: lab.Text{
		En: "A log is written where it ends, so the disk's head stays where it is; a table is written all over, and the head has to move for each row. The same records, the same disk: one has many times the throughput.",
		Zh: "日志总写在末尾，磁头不用挪；表要写到各处，每一行磁头都得移动。同样的记录、同样的磁盘，吞吐量差许多倍。"},
	Params: append([]lab.Param{
		{Name: "disk", Kind: lab.Choice, Label: lab.Text{En: "Disk", Zh: "磁盘"},
			Help: lab.Text{En: "A hard disk moves a head (8 ms); a solid-state one has none (60 µs).", Zh: "机械硬盘要移动磁头（8 毫秒）；固态盘没有磁头（60 微秒）。"},
			Choices: []lab.Option{
				{Value: "hard", Label: lab.Text{En: "hard disk", Zh: "机械硬盘"}},
				{Value: "solid", Label: lab.Text{En: "solid state", Zh: "固态盘"}},
			}},
		lab.IntParam("cache", 0, 0, 1_000_000, lab.Text{En: "Page cache in KB", Zh: "页缓存（KB）"},
			lab.Text{En: "How much the system keeps in memory; a fifth of it may be written later, in pages of 4 KB: less than 20 KB only does harm. 0: there is none.", Zh: "系统在内存里留多少页；其中五分之一可以晚点再写到盘上。每页 4 KB，所以不足 20 KB 反而更慢。0 表示没有页缓存。"}),
		lab.BoolParam("sync", false, lab.Text{En: "Sync to disk", Zh: "同步落盘"},
			lab.Text{En: "Whether a record only counts as written when the disk has made sure of it (flush.messages=1).", Zh: "是否等磁盘确认写好，才算写好一条记录（flush.messages=1）。"}),
		lab.IntParam("batch", 1, 1, 1000, lab.Text{En: "Records a batch", Zh: "每批记录数"},
			lab.Text{En: "How many records a producer puts into one batch.", Zh: "生产者把几条记录装成一批。"}),
		partitionsParam(1, 200),
		lab.IntParam("brokers", 1, 1, 9, lab.Text{En: "Brokers", Zh: "代理服务器（Broker）数"},
			lab.Text{En: "How many brokers share the log's partitions, each with a disk of its own.", Zh: "日志的分区由几台代理服务器（Broker）分担；每台都有自己的磁盘。"}),
		optionalConsumersParam(4),
		lab.SpanParam("time", 400*sim.Millisecond, 60*sim.Second, lab.Text{En: "Length", Zh: "时长"},
			lab.Text{En: "How long both write. Beyond 250 ms of delay: ten round trips at least.", Zh: "双方写多久。延迟超过 250 毫秒时，至少写十个来回。"}),
		sizeParam(100),
		segmentParam(100_000, 1_000),
	}, lab.LinkParams(raceDelay, 0, 0)...),
	Moments: cachedMoments,
	Presets: []lab.Preset{
		{ID: "batches", Label: lab.Text{En: "Batches of twenty", Zh: "二十条一批"}, Settings: lab.Settings("batch", "20")},
		{ID: "solid", Label: lab.Text{En: "A solid-state disk", Zh: "固态盘"}, Fails: "ten-times", Settings: lab.Settings("disk", "solid")},
		{ID: "memory", Label: lab.Text{En: "The page cache takes it all", Zh: "页缓存全装下了"}, Fails: "ten-times", Settings: lab.Settings("cache", "65536")},
		{ID: "full", Label: lab.Text{En: "A page cache that fills up", Zh: "页缓存很快就满"}, Settings: lab.Settings("cache", "256")},
		{ID: "partitions", Label: lab.Text{En: "Twenty partitions: twenty ends", Zh: "二十个分区：二十个末尾"}, Fails: "ten-times", Settings: lab.Settings("partitions", "20")},
		{ID: "partitions-cached", Label: lab.Text{En: "Twenty partitions behind a page cache", Zh: "二十个分区，加上页缓存"}, Settings: lab.Settings("partitions", "20", "cache", "1024", "time", "1s")},
		{ID: "reader", Label: lab.Text{En: "A consumer reads along", Zh: "一个消费者跟着读"}, Fails: "ten-times", Settings: lab.Settings("consumers", "1")},
		{ID: "reader-cached", Label: lab.Text{En: "It reads from the page cache", Zh: "它从页缓存里读"}, Measures: []string{"cached", "log_read"}, Settings: lab.Settings("consumers", "1", "cache", "256")},
		{ID: "sync", Label: lab.Text{En: "Each batch is made sure of", Zh: "每批都确认落盘"}, Settings: lab.Settings("sync", "true", "batch", "5", "time", "300ms")},
		{ID: "power", Label: lab.Text{En: "The power fails", Zh: "断电"}, Fails: "on-disk", Settings: lab.Settings("cache", "256"),
			Script: []lab.Action{{At: 500 * sim.Millisecond, Do: "crash broker"}, {At: 500 * sim.Millisecond, Do: "crash table"},
				{At: 520 * sim.Millisecond, Do: "restart broker"}, {At: 520 * sim.Millisecond, Do: "restart table"}}},
	},
	States: diskStates, Kinds: clusterKinds, Layout: "columns", SpeedPermille: 10,
	Build: buildDisk,
}

// maxBatchBytes is the largest batch: Kafka's default of max.message.bytes, nearly.
const maxBatchBytes = 1_000_000

// The states of nodes here: the servers are busy while their disks are.
var diskStates = []lab.State{
	stateIdle: clusterStates[stateIdle],
	stateBusy: {ID: "busy", Label: lab.Text{En: "has records under way, or is at its disk", Zh: "有记录在途，或正在用磁盘"}, Shape: "disc", Color: lab.Orange},
}

// votersApart is how much longer a packet between brokers may take than the race's timeouts allow for.
func votersApart(v lab.Values) sim.Time {
	if v.Int("brokers") == 1 {
		return 0
	}
	return beyond(lab.Physics(v), 50*sim.Millisecond)
}

func buildDisk(v lab.Values, seed uint64) (*lab.World, error) {
	disk := sim.HardDisk()
	if v.Choice("disk") == "solid" {
		disk = sim.SolidState()
	}
	disk.CacheBytes = int64(v.Int("cache")) << 10
	disk.DirtyBytes = disk.CacheBytes / 5
	settings := broker.Settings{
		Partitions: int32(v.Int("partitions")), SegmentBytes: int32(v.Int("segment")), FlushEach: v.Bool("sync"),
		ElectionMicros: int64(10 * sim.Millisecond), HeartbeatMicros: int64(20 * sim.Millisecond), SessionMicros: int64(80 * sim.Millisecond),
	}
	brokers := v.Int("brokers")
	if brokers > 1 { // controllers that vote wait for the network, and for one another's disks
		away := 4 * (v.Time("delay") + v.Time("jitter"))
		settings.ElectionMicros, settings.HeartbeatMicros, settings.SessionMicros = int64(50*sim.Millisecond+away), int64(50*sim.Millisecond), int64(300*sim.Millisecond+away)
		if more := int64(votersApart(v)); more > 0 {
			settings.ElectionMicros += 6 * more
			settings.SessionMicros += 16 * more
			settings.QuorumFetchMicros = int64(2*sim.Second) + 6*more
		}
	}
	const inFlight = 5
	size := v.Int("size")
	if all := v.Int("batch") * size; all > maxBatchBytes {
		return nil, lab.Say("a batch would have %d bytes, and brokers take up to %d: make records smaller, or put fewer into a batch", "一批会有 %d 字节，而代理最多收 %d 字节：请减小记录，或减少每批记录数", all, maxBatchBytes)
	}
	tableBatch := sim.Time(v.Int("batch")) * disk.Seek // how long the table takes for one
	link, length := lab.Physics(v), v.Time("time")
	more := beyond(link, nearClients)
	if more > 0 {
		length = max(length, 20*(link.Delay+link.Jitter))
	}
	w := newCluster(seed, plan{
		brokers: brokers, whole: brokers > 1, producers: 2, consumers: v.Int("consumers"), table: true,
		topics: []string{"log", "table"}, records: 1 << 30, size: size,
		produce: client.ProducerConfig{Acks: client.AcksAll, MaxInFlight: inFlight, BatchRecords: v.Int("batch"), BatchBytes: 1 << 20, Partitioner: client.RoundRobin},
		window:  inFlight * v.Int("batch") * brokers, retry: 10 * sim.Millisecond, patience: max(2*sim.Second, 2*inFlight*tableBatch) + 12*more,
		group:      func(int) string { return "" },
		reads:      func(int) []string { return []string{"log"} },
		consume:    client.ConsumerConfig{Reset: client.ResetEarliest},
		work:       func(int) sim.Time { return 0 },
		brokerRows: segmentRows,
		settings:   settings, end: max(10*sim.Second, 3*tableBatch) + 4*length + 200*max(more, votersApart(v)),
		link: link, disk: disk,
	})
	race := race{w: w, length: length, batch: v.Int("batch"), found: make([]byte, size)}
	return race.world(), nil
}
