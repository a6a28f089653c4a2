package broker

import (
	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/coordinator"
	"grapevine/protocols/kafka/meta"
	"grapevine/protocols/kafka/txn"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The coordinators' logs
//
// Behaviour: who leads a partition of __consumer_offsets or __transaction_state
// coordinates the groups or transactions that are hashed to it. It loads what
// is in the log when the high watermark has reached the place where it took
// office: then all of it is safe, and nothing of it can turn out to have been
// somebody else's. What the coordinators write is appended like a producer's
// records with acks=all.
//
// Left out: the time that loading takes.

const loadBytes = 1 << 20 // read at once

// load gives a coordinator what is in its partition.
func (b *Broker) load(now int64, p *partition) {
	p.loaded = true
	for from, end := p.log.Start(), p.log.End(); from < end; {
		batches, _, err := p.log.Read(now, from, loadBytes, end)
		if err != nil {
			p.fail(b, err)
			break
		}
		if len(batches) == 0 {
			break // compaction took the last batches out
		}
		b.loadBatches(now, p, batches)
		from = endOf(batches)
	}
	if p.internal == offsetsTopic {
		b.groups.Loaded(now, p.id.Partition, p.leaderEpoch)
	} else {
		b.txns.Loaded(now, p.id.Partition, p.leaderEpoch)
	}
}

// loadBatches gives a coordinator batches of its partition. From the first call on, even
// one without batches, it answers COORDINATOR_LOAD_IN_PROGRESS until load is done.
func (b *Broker) loadBatches(now int64, p *partition, batches []byte) {
	if p.internal == offsetsTopic {
		b.groups.Load(now, p.id.Partition, batches)
	} else {
		b.txns.Load(now, p.id.Partition, batches)
	}
}

// unload has a coordinator forget a partition.
func (b *Broker) unload(p *partition) {
	p.loaded = false
	if p.internal == offsetsTopic {
		b.groups.Unload(p.id.Partition)
	} else {
		b.txns.Unload(p.id.Partition)
	}
}

// drainCoordinators does what the coordinators want done. It reports whether
// there was anything.
func (b *Broker) drainCoordinators(now int64) bool {
	drained := false
	for e, ok := b.groups.Poll(); ok; e, ok = b.groups.Poll() {
		drained = true
		if a, ok := e.(coordinator.Append); ok {
			b.tellGroup(a.Batch)
		}
		b.carryOut(now, e, offsetsTopicName, ackGroup)
	}
	for e, ok := b.txns.Poll(); ok; e, ok = b.txns.Poll() {
		drained = true
		b.carryOut(now, e, txnTopicName, ackTxn)
	}
	return drained
}

// carryOut does one thing that a coordinator wants, whose internal topic it is.
func (b *Broker) carryOut(now int64, e coordinator.Event, topic string, what ackKind) {
	switch e := e.(type) {
	case coordinator.Reply:
		b.reply(now, e.Token, e.Resp)
	case coordinator.Append:
		b.coordinatorAppend(now, topic, e.Partition, ackWait{what: what, id: e.ID}, e.Batch)
	case txn.Markers:
		b.sendMarkers(now, e)
	case txn.NeedIDs:
		b.needIDs = true
		b.attend(now, ownIDs)
	}
}

// tellGroup tells of a new generation of a group that the coordinator writes down.
func (b *Broker) tellGroup(records []byte) {
	list, err := batch.Records(nil, records, batch.Limits{})
	if err != nil {
		return
	}
	for i := range list {
		var key kmsg.GroupMetadataKey
		var value kmsg.GroupMetadataValue
		if r := &list[i]; r.Value != nil && len(r.Key) > 1 && r.Key[1] == groupMetadataKey && key.ReadFrom(r.Key) == nil && value.ReadFrom(r.Value) == nil {
			b.tell(Event{Kind: Rebalanced, Group: key.Group, Epoch: value.Generation, Count: int32(len(value.Members))})
		}
	}
}

// groupMetadataKey is the version of a key of __consumer_offsets that is a
// group's, not an offset's.
const groupMetadataKey = 2

// allocation is the request for producer ids.
func (b *Broker) allocation() kmsg.Request {
	if !b.needIDs || !b.active {
		return nil
	}
	r := kmsg.NewPtrAllocateProducerIDsRequest()
	r.BrokerID, r.BrokerEpoch = b.config.ID, b.epoch
	return r
}

// coordinatorAppend appends what a coordinator writes. What fails at once is
// told when its turn comes: outcomes are told in order.
func (b *Broker) coordinatorAppend(now int64, topic string, number int32, a ackWait, records []byte) {
	p := b.lookup(topic, meta.ID{}, number)
	if p == nil || p.role != leading {
		b.acknowledge(now, p, a, kerr.NotLeaderForPartition)
		return
	}
	a.upTo, a.err = b.appendSafely(now, p, records)
	b.await(p, a)
}

// appendSafely appends if enough replicas are in sync.
func (b *Broker) appendSafely(now int64, p *partition, records []byte) (end int64, err *kerr.Error) {
	if len(p.isr) < p.minInsync {
		return p.log.End(), kerr.NotEnoughReplicas
	}
	_, last, failure := p.append(b, now, records, false)
	if failure == nil {
		return last + 1, nil
	}
	err, ok := failure.(*kerr.Error)
	if !ok {
		err = kerr.UnknownServerError
	}
	return p.log.End(), err
}
