package meta

import "math"

const (
	maxLong     = math.MaxInt64
	maxInt      = math.MaxInt32
	maxLongText = "9223372036854775807"
)

// Reasons for what is not taken.
const (
	requestBytes = 100 << 20
	whyRequest   = "a request may have no more (socket.request.max.bytes)"
	whyThrottle  = "nothing is throttled"
	whyLevel     = "each way of compression has one level"
	whyTiers     = "there is no tiered storage"
)

// Kafka's entries of topics, with its defaults and ranges. Each acts, as
// protocols/kafka/broker/settings_test.go shows, or can be nothing but its default; a few are
// about a file system that our disk is not, and their Doc says so.
var topicKeys = []Key{
	{Name: "cleanup.policy", Type: List, Default: "delete", Broker: "log.cleanup.policy", one: []string{"compact", "delete"},
		Doc: "What happens to old segments: delete drops them by age and size, compact keeps the latest record of each key."},
	{Name: "compression.type", Type: String, Default: "producer", Broker: "compression.type", one: []string{"uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"},
		Doc: "How batches are kept: compressed like this, or as their producers did."},
	{Name: "delete.retention.ms", Type: Long, Default: "86400000", Broker: "log.cleaner.delete.retention.ms", max: maxLong,
		Doc: "How long a compacted log keeps a tombstone, so that consumers can see the deletion."},
	{Name: "file.delete.delay.ms", Type: Long, Default: "60000", Broker: "log.segment.delete.delay.ms", max: maxLong,
		Doc: "How long the file of a deleted segment stays in the file system. Nobody can see that here: the disk has it back at once."},
	{Name: "flush.messages", Type: Long, Default: maxLongText, Broker: "log.flush.interval.messages", min: 1, max: maxLong,
		Doc: "After how many records a log is synced; otherwise that is left to the system. With 1, only what is synced counts."},
	{Name: "flush.ms", Type: Long, Default: maxLongText, Broker: "log.flush.interval.ms", max: maxLong,
		Doc: "After how long a log is synced; otherwise that is left to the system. It is looked at when the log is used, and every 15 s."},
	{Name: "follower.replication.throttled.replicas", Type: List, Default: "", only: true, why: whyThrottle,
		Doc: "Which followers are throttled in a reassignment."},
	{Name: "index.interval.bytes", Type: Int, Default: "4096", Broker: "log.index.interval.bytes", max: maxInt,
		Doc: "Bytes of batches between two entries of a segment's index."},
	{Name: "leader.replication.throttled.replicas", Type: List, Default: "", only: true, why: whyThrottle,
		Doc: "Which leaders throttle in a reassignment."},
	{Name: "max.compaction.lag.ms", Type: Long, Default: maxLongText, Broker: "log.cleaner.max.compaction.lag.ms", min: 1, max: maxLong,
		Doc: "How long a record may wait for compaction, however little is new."},
	{Name: "max.message.bytes", Type: Int, Default: "1048588", Broker: "message.max.bytes", max: requestBytes, why: whyRequest,
		Doc: "The biggest batch that is taken, as compressed."},
	{Name: "message.timestamp.after.max.ms", Type: Long, Default: "3600000", Broker: "log.message.timestamp.after.max.ms", max: maxLong,
		Doc: "How far a record's timestamp may lie in the broker's future."},
	{Name: "message.timestamp.before.max.ms", Type: Long, Default: maxLongText, Broker: "log.message.timestamp.before.max.ms", max: maxLong,
		Doc: "How far a record's timestamp may lie in the broker's past."},
	{Name: "message.timestamp.type", Type: String, Default: "CreateTime", Broker: "log.message.timestamp.type", one: []string{"CreateTime", "LogAppendTime"},
		Doc: "Whose time a record bears: its producer's, or the broker's when it appends it."},
	{Name: "min.cleanable.dirty.ratio", Type: Double, Default: "0.5", Broker: "log.cleaner.min.cleanable.ratio",
		Doc: "How much of a log has to be new before it is compacted again. With 1 only max.compaction.lag.ms counts."},
	{Name: "min.compaction.lag.ms", Type: Long, Default: "0", Broker: "log.cleaner.min.compaction.lag.ms", max: maxLong,
		Doc: "How long a record is safe from compaction."},
	{Name: "min.insync.replicas", Type: Int, Default: "1", Broker: "min.insync.replicas", min: 1, max: maxInt,
		Doc: "How many replicas must be in sync for acks=all to be taken and for the high watermark to move."},
	{Name: "preallocate", Type: Boolean, Default: "false", Broker: "log.preallocate",
		Doc: "Whether a segment's file is made in its full size. Nobody can see that here: the disk gives room as it is needed."},
	{Name: "retention.bytes", Type: Long, Default: "-1", Broker: "log.retention.bytes", min: math.MinInt64, max: maxLong,
		Doc: "How big a partition's log may get before its oldest segment is deleted; below 0: as big as it likes."},
	{Name: "retention.ms", Type: Long, Default: "604800000", Broker: "log.retention.ms", min: -1, max: maxLong,
		Doc: "How old a segment may get before it is deleted; -1: as old as it likes."},
	{Name: "segment.bytes", Type: Int, Default: "1073741824", Broker: "log.segment.bytes", min: 14, max: maxInt,
		Doc: "How big a segment may get before the next begins."},
	{Name: "segment.index.bytes", Type: Int, Default: "10485760", Broker: "log.index.size.max.bytes", min: 4, max: maxInt,
		Doc: "How big a segment's index may get before the next segment begins."},
	{Name: "segment.jitter.ms", Type: Long, Default: "0", Broker: "log.roll.jitter.ms", max: maxLong,
		Doc: "By up to how much, by luck, segments begin sooner than segment.ms says, so that not all do at a time."},
	{Name: "segment.ms", Type: Long, Default: "604800000", Broker: "log.roll.ms", min: 1, max: maxLong,
		Doc: "How old a segment may get before the next begins."},
	{Name: "unclean.leader.election.enable", Type: Boolean, Default: "false", Broker: "unclean.leader.election.enable",
		Doc: "Whether a replica that is not in sync may lead when there is no other: available sooner, but records are lost."},
}

// Entries of topics that can be nothing but their default, and that the answer to
// CreateTopics leaves out: that answer is part of labs' runs, which more bytes would change.
var rareTopicKeys = []Key{
	{Name: "compression.gzip.level", Type: Int, Default: "-1", Broker: "compression.gzip.level", min: -1, max: 9, only: true, why: whyLevel,
		Doc: "How hard gzip tries, if batches are compressed by it here."},
	{Name: "compression.lz4.level", Type: Int, Default: "9", Broker: "compression.lz4.level", min: 1, max: 17, only: true, why: whyLevel,
		Doc: "How hard LZ4 tries, if batches are compressed by it here."},
	{Name: "compression.zstd.level", Type: Int, Default: "3", Broker: "compression.zstd.level", min: -131072, max: 22, only: true, why: whyLevel,
		Doc: "How hard zstd tries, if batches are compressed by it here."},
	{Name: "local.retention.bytes", Type: Long, Default: "-2", min: -2, max: maxLong, only: true, why: whyTiers,
		Doc: "How much of a log is kept here, the rest being in remote storage; -2: retention.bytes."},
	{Name: "local.retention.ms", Type: Long, Default: "-2", min: -2, max: maxLong, only: true, why: whyTiers,
		Doc: "How long a log is kept here, before it is in remote storage alone; -2: retention.ms."},
	{Name: "remote.log.copy.disable", Type: Boolean, Default: "false", only: true, why: whyTiers,
		Doc: "Whether nothing more is copied to remote storage."},
	{Name: "remote.log.delete.on.disable", Type: Boolean, Default: "false", only: true, why: whyTiers,
		Doc: "Whether what is in remote storage goes when that is no more used."},
	{Name: "remote.storage.enable", Type: Boolean, Default: "false", only: true, why: whyTiers,
		Doc: "Whether old segments move to remote storage."},
}

// Kafka's entries of brokers that we have. Those of topics' defaults and a few
// more can be altered while the cluster runs.
var brokerKeys = []Key{
	{Name: "auto.create.topics.enable", Type: Boolean, Default: "true", Fixed: true,
		Doc: "Whether a topic is created when a client first asks for it."},
	{Name: "broker.heartbeat.interval.ms", Type: Int, Default: "2000", Fixed: true, min: 1, max: maxInt,
		Doc: "How often a broker tells the controller that it lives."},
	{Name: "broker.session.timeout.ms", Type: Int, Default: "9000", Fixed: true, min: 1, max: maxInt,
		Doc: "How long the controller waits for a heartbeat before it fences the broker."},
	{Name: "compression.gzip.level", Type: Int, Default: "-1", min: -1, max: 9, only: true, why: whyLevel, Doc: "Default of topics' compression.gzip.level."},
	{Name: "compression.lz4.level", Type: Int, Default: "9", min: 1, max: 17, only: true, why: whyLevel, Doc: "Default of topics' compression.lz4.level."},
	{Name: "compression.type", Type: String, Default: "producer", one: []string{"uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"},
		Doc: "Default of topics' compression.type."},
	{Name: "compression.zstd.level", Type: Int, Default: "3", min: -131072, max: 22, only: true, why: whyLevel, Doc: "Default of topics' compression.zstd.level."},
	{Name: "controller.quorum.election.timeout.ms", Type: Int, Default: "1000", Fixed: true, min: 1, max: maxInt,
		Doc: "How long a candidate for active controller waits for votes, and up to as much more."},
	{Name: "controller.quorum.fetch.timeout.ms", Type: Int, Default: "2000", Fixed: true, min: 1, max: maxInt,
		Doc: "How long a controller goes without the active one before it stands for election."},
	{Name: "default.replication.factor", Type: Int, Default: "1", Fixed: true, min: 1, max: math.MaxInt16,
		Doc: "Replicas of each partition of a topic that does not say."},
	{Name: "follower.replication.throttled.rate", Type: Long, Default: maxLongText, min: 1, max: maxLong, only: true, why: whyThrottle,
		Doc: "How many bytes a second followers may copy in a reassignment."},
	{Name: "group.initial.rebalance.delay.ms", Type: Int, Default: "3000", Fixed: true, max: maxInt,
		Doc: "How long an empty group waits for more members before its first rebalance."},
	{Name: "group.max.session.timeout.ms", Type: Int, Default: "1800000", Fixed: true, min: 1, max: maxInt,
		Doc: "The longest session timeout that a group's member may ask for."},
	{Name: "group.min.session.timeout.ms", Type: Int, Default: "6000", Fixed: true, min: 1, max: maxInt,
		Doc: "The shortest session timeout that a group's member may ask for."},
	{Name: "leader.replication.throttled.rate", Type: Long, Default: maxLongText, min: 1, max: maxLong, only: true, why: whyThrottle,
		Doc: "How many bytes a second leaders may give away in a reassignment."},
	{Name: "log.cleaner.delete.retention.ms", Type: Long, Default: "86400000", max: maxLong, Doc: "Default of topics' delete.retention.ms."},
	{Name: "log.cleaner.max.compaction.lag.ms", Type: Long, Default: maxLongText, min: 1, max: maxLong, Doc: "Default of topics' max.compaction.lag.ms."},
	{Name: "log.cleaner.min.cleanable.ratio", Type: Double, Default: "0.5", Doc: "Default of topics' min.cleanable.dirty.ratio."},
	{Name: "log.cleaner.min.compaction.lag.ms", Type: Long, Default: "0", max: maxLong, Doc: "Default of topics' min.compaction.lag.ms."},
	{Name: "log.cleanup.policy", Type: List, Default: "delete", one: []string{"compact", "delete"}, Doc: "Default of topics' cleanup.policy."},
	{Name: "log.flush.interval.messages", Type: Long, Default: maxLongText, min: 1, max: maxLong, Doc: "Default of topics' flush.messages."},
	{Name: "log.flush.interval.ms", Type: Long, Default: maxLongText, max: maxLong, Doc: "Default of topics' flush.ms."},
	{Name: "log.index.interval.bytes", Type: Int, Default: "4096", max: maxInt, Doc: "Default of topics' index.interval.bytes."},
	{Name: "log.index.size.max.bytes", Type: Int, Default: "10485760", min: 4, max: maxInt, Doc: "Default of topics' segment.index.bytes."},
	{Name: "log.message.timestamp.after.max.ms", Type: Long, Default: "3600000", max: maxLong, Doc: "Default of topics' message.timestamp.after.max.ms."},
	{Name: "log.message.timestamp.before.max.ms", Type: Long, Default: maxLongText, max: maxLong, Doc: "Default of topics' message.timestamp.before.max.ms."},
	{Name: "log.message.timestamp.type", Type: String, Default: "CreateTime", one: []string{"CreateTime", "LogAppendTime"}, Doc: "Default of topics' message.timestamp.type."},
	{Name: "log.preallocate", Type: Boolean, Default: "false", Doc: "Default of topics' preallocate."},
	{Name: "log.retention.bytes", Type: Long, Default: "-1", min: math.MinInt64, max: maxLong, Doc: "Default of topics' retention.bytes."},
	{Name: "log.retention.check.interval.ms", Type: Long, Default: "300000", Fixed: true, min: 1, max: maxLong,
		Doc: "How often segments are looked at for retention."},
	{Name: "log.retention.ms", Type: Long, Default: "604800000", min: -1, max: maxLong, Doc: "Default of topics' retention.ms."},
	{Name: "log.roll.jitter.ms", Type: Long, Default: "0", max: maxLong, Doc: "Default of topics' segment.jitter.ms."},
	{Name: "log.roll.ms", Type: Long, Default: "604800000", min: 1, max: maxLong, Doc: "Default of topics' segment.ms."},
	{Name: "log.segment.bytes", Type: Int, Default: "1073741824", min: 14, max: maxInt, Doc: "Default of topics' segment.bytes."},
	{Name: "log.segment.delete.delay.ms", Type: Long, Default: "60000", max: maxLong, Doc: "Default of topics' file.delete.delay.ms."},
	{Name: "message.max.bytes", Type: Int, Default: "1048588", max: requestBytes, why: whyRequest, Doc: "Default of topics' max.message.bytes."},
	{Name: "min.insync.replicas", Type: Int, Default: "1", Common: true, min: 1, max: maxInt, Doc: "Default of topics' min.insync.replicas."},
	{Name: "node.id", Type: Int, Default: "-1", Fixed: true, min: 0, max: maxInt, Doc: "The number of this node."},
	{Name: "num.partitions", Type: Int, Default: "1", Fixed: true, min: 1, max: maxInt,
		Doc: "Partitions of a topic that does not say."},
	{Name: "offsets.topic.num.partitions", Type: Int, Default: "50", Fixed: true, min: 1, max: maxInt,
		Doc: "Partitions of the topic that holds the groups' offsets."},
	{Name: "offsets.topic.replication.factor", Type: Short, Default: "3", Fixed: true, min: 1, max: math.MaxInt16,
		Doc: "Replicas of the topic that holds the groups' offsets."},
	{Name: "replica.alter.log.dirs.io.max.bytes.per.second", Type: Long, Default: maxLongText, min: 1, max: maxLong, only: true, why: whyThrottle,
		Doc: "How many bytes a second may move from one directory of a broker to another."},
	{Name: "replica.fetch.max.bytes", Type: Int, Default: "1048576", Fixed: true, max: maxInt,
		Doc: "What a follower asks for of one partition at a time."},
	{Name: "replica.fetch.wait.max.ms", Type: Int, Default: "500", Fixed: true, max: maxInt,
		Doc: "How long a follower's fetch waits at the leader for something new."},
	{Name: "replica.lag.time.max.ms", Type: Long, Default: "30000", Fixed: true, min: 1, max: maxLong,
		Doc: "How long a follower may not have caught up before it leaves the in-sync set."},
	{Name: "transaction.state.log.min.isr", Type: Int, Default: "2", Fixed: true, min: 1, max: maxInt,
		Doc: "The min.insync.replicas of the topic that holds transactions."},
	{Name: "transaction.state.log.num.partitions", Type: Int, Default: "50", Fixed: true, min: 1, max: maxInt,
		Doc: "Partitions of the topic that holds transactions."},
	{Name: "transaction.state.log.replication.factor", Type: Short, Default: "3", Fixed: true, min: 1, max: math.MaxInt16,
		Doc: "Replicas of the topic that holds transactions."},
	{Name: "unclean.leader.election.enable", Type: Boolean, Default: "false", Common: true, Doc: "Default of topics' unclean.leader.election.enable."},
}
