package broker

import (
	"sort"

	"grapevine/protocols/kafka/meta"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// ListOffsets (key 2), OffsetForLeaderEpoch (23)
//
// Behaviour: ListOffsets gives the log start offset, the end (for consumers the
// high watermark, or the last stable offset), the first offset with a timestamp
// that is not earlier (KIP-79), and the one with the latest timestamp
// (KIP-734). A leader whose high watermark has not reached the place where it
// took office answers OFFSET_NOT_AVAILABLE, lest offsets seem to go back
// (KIP-207). OffsetForLeaderEpoch says where an epoch ended here (KIP-320).
//
// A partition that ListOffsets names twice gets both answers. Kafka refuses both
// with INVALID_REQUEST.
//
// Versions: ListOffsets 1 to 7, OffsetForLeaderEpoch 2 to 4.

const (
	latestTimestamp   = -1
	earliestTimestamp = -2
	maxTimestamp      = -3
)

func (b *Broker) handleListOffsets(now int64, k *call, r *kmsg.ListOffsetsRequest) {
	answer := r.ResponseKind().(*kmsg.ListOffsetsResponse)
	for i := range r.Topics {
		t := &r.Topics[i]
		topic := kmsg.ListOffsetsResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			a := &t.Partitions[j]
			o := kmsg.NewListOffsetsResponseTopicPartition()
			o.Partition, o.Offset, o.Timestamp, o.LeaderEpoch = a.Partition, -1, -1, -1
			err := b.unknown(false, t.Topic, meta.ID{}, a.Partition)
			if p := b.lookup(t.Topic, meta.ID{}, a.Partition); p != nil {
				if err = p.checkLeader(a.CurrentLeaderEpoch); err == nil {
					err = p.listOffset(now, r, a, &o)
				}
			}
			if err != nil {
				o.ErrorCode = err.Code
			}
			topic.Partitions = append(topic.Partitions, o)
		}
		answer.Topics = append(answer.Topics, topic)
	}
	b.respond(k, answer)
}

func (p *partition) listOffset(now int64, r *kmsg.ListOffsetsRequest, a *kmsg.ListOffsetsRequestTopicPartition, o *kmsg.ListOffsetsResponseTopicPartition) *kerr.Error {
	limit, _ := p.limit(r.ReplicaID != -1, r.IsolationLevel == 1)
	var offset, timestamp int64
	found := false
	switch {
	case a.Timestamp == earliestTimestamp:
		o.Offset = p.log.Start()
		o.LeaderEpoch = p.epochAt(o.Offset)
		return nil
	case a.Timestamp == latestTimestamp: // below
	case a.Timestamp == maxTimestamp:
		offset, timestamp, found = p.log.MaxTimestamp(now)
	case a.Timestamp < 0:
		return kerr.UnsupportedVersion
	default:
		offset, timestamp, found = p.log.OffsetForTime(now, a.Timestamp)
	}
	switch {
	case found && offset < limit:
		o.Offset, o.Timestamp, o.LeaderEpoch = offset, timestamp, p.epochAt(offset)
	case r.ReplicaID == -1 && p.highWatermark < p.epochStart: // the limit is not what it was under the former leader
		if r.Version >= 5 {
			return kerr.OffsetNotAvailable
		}
		return kerr.LeaderNotAvailable
	case a.Timestamp == latestTimestamp:
		o.Offset, o.LeaderEpoch = limit, p.leaderEpoch
	}
	return nil
}

// epochAt is the leader epoch of the record at an offset, -1: none is there.
func (p *partition) epochAt(offset int64) int32 {
	epochs := p.log.Epochs()
	i := sort.Search(len(epochs), func(i int) bool { return epochs[i].Start > offset })
	if i == 0 {
		return -1
	}
	return epochs[i-1].Epoch
}

func (b *Broker) handleOffsetForLeaderEpoch(k *call, r *kmsg.OffsetForLeaderEpochRequest) {
	answer := r.ResponseKind().(*kmsg.OffsetForLeaderEpochResponse)
	for i := range r.Topics {
		t := &r.Topics[i]
		topic := kmsg.OffsetForLeaderEpochResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			a := &t.Partitions[j]
			o := kmsg.NewOffsetForLeaderEpochResponseTopicPartition()
			o.Partition, o.LeaderEpoch, o.EndOffset = a.Partition, -1, -1
			err := b.unknown(false, t.Topic, meta.ID{}, a.Partition)
			if p := b.lookup(t.Topic, meta.ID{}, a.Partition); p != nil {
				if err = p.checkLeader(a.CurrentLeaderEpoch); err == nil {
					o.LeaderEpoch, o.EndOffset = p.log.EndOffsetFor(a.LeaderEpoch)
				}
			}
			if err != nil {
				o.ErrorCode = err.Code
			}
			topic.Partitions = append(topic.Partitions, o)
		}
		answer.Topics = append(answer.Topics, topic)
	}
	b.respond(k, answer)
}
