package broker

import (
	"fmt"
	"strings"

	"grapevine/protocols/kafka/log"
	"grapevine/protocols/kafka/meta"
	"grapevine/protocols/kafka/timers"
)

// Opening logs
//
// Theory of operation: a new replica costs a sync, and a hard disk does a
// hundred of them in a second. Opening 400 at once lets nothing else be written
// for that long: no record of the metadata log, for which heartbeats and all
// that clients ask of the controller wait; a broker alone would take itself for
// dead. So the logs are opened a portion at a time, the next one when the disk
// is done with the last, and whoever writes in between waits for one portion at
// most. Until its turn comes a replica is as one whose broker has not read the
// metadata yet: clients are told to ask again.

// openedAtOnce is how many logs a portion has. On a hard disk that takes half a
// second: where sessions are not longer than that, portions are of no use, and
// there are none.
const (
	openedAtOnce  = 32
	portionMicros = 500_000
)

// opener queues the logs that have to wait, and opens the next portion when it rings.
type opener struct {
	timer timers.Timer[alarm]
	queue []meta.PartitionID
	waits map[meta.PartitionID]bool // what is in the queue
	count int                       // of the present portion
	until int64                     // when the disk is done with it
}

// postpones reports whether a log is to be opened later, and sees to that.
func (o *opener) postpones(b *Broker, now int64, id meta.PartitionID) bool {
	if now >= o.until {
		o.count = 0
	}
	if o.count < openedAtOnce || b.config.Settings.SessionMicros <= portionMicros {
		o.count++
		return false
	}
	if !o.waits[id] {
		if o.waits == nil {
			o.waits = map[meta.PartitionID]bool{}
		}
		o.waits[id] = true
		o.queue = append(o.queue, id)
	}
	if !o.timer.IsSet() {
		b.timers.Set(&o.timer, o.until)
	}
	return true
}

func (o *opener) ring(b *Broker, now int64) {
	queue := o.queue
	o.queue = nil
	clear(o.waits)
	if !b.active || b.down {
		return // applyAll will see to all of them
	}
	for _, id := range queue {
		if t := b.image.TopicByID(id.Topic); t != nil {
			b.applyPartition(now, t, id.Partition)
		}
	}
}

// idFile holds the topic's id within a partition's directory: a topic that was
// deleted and made again has another.
const idFile = "partition.metadata"

// openLog opens a replica's log, or makes it.
func (b *Broker) openLog(now int64, p *partition) {
	file := p.dir + "/" + idFile
	id := fmt.Sprintf("%x", p.id.Topic[:])
	text, err := b.readFile(now, file)
	if text = strings.TrimSpace(text); err == nil && text != id {
		if !strings.HasPrefix(id, text) { // a crash may have cut it
			b.deleteDir(now, p.dir)
		}
		b.opener.until = b.replaceFile(now, file, []byte(id+"\n"))
	}
	if err == nil {
		p.log, err = log.Open(now, b.disk, p.dir, b.logConfig(p.topic))
	}
	if err != nil {
		p.role = failed
		p.fail(b, err)
		return
	}
	if len(b.config.Listeners) > 1 { // programs outside delete records; runs without them keep their digests
		p.log.KeepStarts()
	}
	b.opener.until = max(b.opener.until, p.log.ReadyAt())
	b.configurePartition(p)
	p.highWatermark = min(max(b.checkpointed[p.dir], p.log.Start()), p.log.End())
}
