package group

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
)

// What was committed for topics that are deleted
//
// Behaviour: as Kafka's OffsetMetadataManager.onPartitionsDeleted. A topic that
// is made anew under the same name begins at offset 0, and groups that went on
// where they had been in the old one would miss its first records. So the
// offsets of a deleted topic get tombstones, those included that open
// transactions or commits under way will write. Kafka leaves it there; we also
// look when a partition is loaded, and now and then, for what was committed for
// partitions that are not there: the deletion may have found no coordinator,
// or the tombstones too few replicas.

// TopicDeleted forgets what all groups have committed for a topic. Call it
// before anybody is told that there is another one of that name.
func (c *Coordinator) TopicDeleted(now int64, topic string) {
	for _, p := range c.partitions {
		if p != nil && !p.loading {
			c.orphan(now, p, func(at position) bool { return at.topic == topic })
		}
	}
}

// missing reports whether the partition of an offset does not exist.
func (c *Coordinator) missing(at position) bool { return !c.config.Exists(at.topic, at.partition) }

// orphansAtOnce is how many tombstones one batch holds.
const orphansAtOnce = 1000

// orphan writes tombstones for the offsets whose partitions are gone.
func (c *Coordinator) orphan(now int64, p *partition, gone func(at position) bool) {
	var all []groupPosition
	for _, g := range p.groups {
		for _, at := range g.positions() {
			if gone(at) {
				all = append(all, groupPosition{g.id, at})
			}
		}
	}
	for _, key := range slices.Collect(maps.Keys(p.coming)) { // they lie before the tombstones in the log
		if gone(key.position) {
			all = append(all, key)
		}
	}
	sort.Slice(all, func(i, j int) bool {
		return cmp.Or(cmp.Compare(all[i].group, all[j].group), all[i].compare(all[j].position)) < 0
	})
	all = slices.Compact(all)
	for some := range slices.Chunk(all, orphansAtOnce) {
		for _, key := range some {
			c.builder.Add(c.config.Wall(now), offsetKey(key.group, key.position), nil, nil)
		}
		c.outbox.Append(p.number, c.builder.Append(nil, batch.NoProducer), func(_ int64, err *kerr.Error) {
			for _, key := range some {
				if g := p.byID[key.group]; g != nil && err == nil {
					g.take(key.position)
				}
			}
		})
	}
}
