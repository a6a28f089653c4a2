package broker

import (
	"slices"
	"strings"

	"grapevine/protocols/kafka/meta"
	"grapevine/protocols/kafka/quorum"

	"github.com/twmb/franz-go/pkg/kerr"
)

// changed applies what has changed in the image.
func (b *Broker) changed(now int64, d *meta.Delta) {
	for _, id := range d.Brokers {
		if id == b.config.ID {
			b.activate(now)
			b.tellFence()
		} else {
			b.giveUp(now, id)
		}
	}
	if !b.active || b.down {
		return
	}
	for _, t := range d.Deleted {
		for number := range t.Partitions {
			if p := b.partitions[meta.PartitionID{Topic: t.ID, Partition: int32(number)}]; p != nil {
				b.drop(now, p)
			}
		}
		b.groups.TopicDeleted(now, t.Name)
	}
	if len(d.Deleted) > 0 {
		b.checkpoint(now) // or else a topic of the same name would have the old high watermarks after a crash
	}
	b.resizeCoordinators()
	for _, id := range d.Partitions {
		if t := b.image.TopicByID(id.Topic); t != nil {
			b.applyPartition(now, t, id.Partition)
		}
	}
	for _, r := range d.Configs {
		for _, p := range b.sorted { // rare: somebody altered a configuration
			if r.Kind == meta.BrokerKind || r.Name == p.topic {
				b.configurePartition(p)
			}
		}
	}
}

// applyAll applies the whole image, once the broker is active. What its disk
// has of topics that are no more, or not here any more, goes; first of all, since
// a topic that was made anew has the directories of the old one.
func (b *Broker) applyAll(now int64) {
	for _, p := range slices.Clone(b.sorted) {
		if b.image.Partition(p.id) == nil {
			b.drop(now, p)
		}
	}
	b.resizeCoordinators()
	for _, t := range b.image.Topics() {
		for number := range t.Partitions {
			b.applyPartition(now, t, int32(number))
		}
	}
	kept := map[string]bool{}
	for _, p := range b.sorted {
		kept[p.dir] = true
	}
	for _, id := range b.opener.queue {
		if t := b.image.TopicByID(id.Topic); t != nil {
			kept[dirOf(t.Name, id.Partition)] = true
		}
	}
	last := ""
	for _, file := range b.disk.List("") {
		dir, _, ok := strings.Cut(file, "/")
		if ok && dir != last && !kept[dir] && dir != dirOf(quorum.Topic, 0) {
			b.deleteDir(now, dir)
		}
		last = dir
	}
	b.tellFence()
}

// resizeCoordinators tells the coordinators how many partitions their topics
// have; as many as the settings say until they are there.
func (b *Broker) resizeCoordinators() {
	count := func(topic string, otherwise int32) int32 {
		if t := b.image.Topic(topic); t != nil {
			return int32(len(t.Partitions))
		}
		return otherwise
	}
	s := &b.config.Settings
	offsets, txns := count(offsetsTopicName, s.OffsetsPartitions), count(txnTopicName, s.TxnPartitions)
	if offsets != b.offsetsPartitions || txns != b.txnPartitions {
		b.offsetsPartitions, b.txnPartitions = offsets, txns
		b.groups.Resize(offsets)
		b.txns.Resize(txns, offsets)
	}
}

// tellFence tells whether the broker may work, when that has changed.
func (b *Broker) tellFence() {
	me := b.image.Broker(b.config.ID)
	if !b.active || me == nil || b.fenceTold && me.Fenced == b.fenced {
		return
	}
	b.fenceTold, b.fenced = true, me.Fenced
	kind := Unfenced
	if me.Fenced {
		kind = Fenced
	} else {
		b.open = true
	}
	b.tell(Event{Kind: kind, From: b.epoch})
}

// applyPartition makes, changes or drops a replica.
func (b *Broker) applyPartition(now int64, t *meta.Topic, number int32) {
	id := meta.PartitionID{Topic: t.ID, Partition: number}
	state := b.image.Partition(id)
	p := b.partitions[id]
	if state == nil || !slices.Contains(state.Replicas, b.config.ID) {
		if p != nil {
			b.drop(now, p)
		}
		return
	}
	if p == nil {
		if len(b.partitions) >= b.config.Limits.MaxPartitions {
			return
		}
		if b.opener.postpones(b, now, id) {
			return
		}
		p = b.newPartition(now, t, number)
	}
	p.apply(b, now, state)
}

// lookup finds the replica of a partition that a request names by its topic's
// name or, if that is "", by its id.
func (b *Broker) lookup(topic string, id meta.ID, number int32) *partition {
	if topic != "" {
		t := b.image.Topic(topic)
		if t == nil {
			return nil
		}
		id = t.ID
	}
	return b.partitions[meta.PartitionID{Topic: id, Partition: number}]
}

// unknown says why lookup found nothing.
func (b *Broker) unknown(byID bool, topic string, id meta.ID, number int32) *kerr.Error {
	t := b.image.TopicByID(id)
	if topic != "" {
		t = b.image.Topic(topic)
	}
	switch {
	case t == nil && byID && topic == "":
		return kerr.UnknownTopicID
	case t == nil || number < 0 || int(number) >= len(t.Partitions):
		return kerr.UnknownTopicOrPartition
	}
	return kerr.NotLeaderForPartition
}

// address is where the clients of one listener find a broker.
type address struct {
	meta.Listener
	rack *string
}

func (b *Broker) address(id int32, listener int) (address, bool) {
	broker := b.image.Broker(id)
	if broker == nil || broker.Fenced || listener >= len(broker.Listeners) {
		return address{}, false
	}
	return address{broker.Listeners[listener], broker.Rack}, true
}
