//go:build !js

package kafka

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/wire"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// bridged is told where programs outside reach the brokers.
func (w *cluster) bridged(addresses []string) {
	for _, a := range addresses {
		i := strings.LastIndexByte(a, ':')
		port, err := strconv.ParseUint(a[i+1:], 10, 16)
		if err != nil {
			panic("kafka: not an address: " + a)
		}
		w.outside = append(w.outside, client.Address{Host: strings.Trim(a[:i], "[]"), Port: int32(port)})
	}
	// Programs write to hundreds of partitions at once. A hard disk needs longer for that than the
	// labs' brokers wait for one another, so leaders would change without a fault.
	if w.plan.table { // queue/kafka-disk has the disk that its parameters say, and waits longer instead
		w.plan.settings.SessionMicros = max(w.plan.settings.SessionMicros, kafkaSessionMicros)
	} else {
		w.disks.AsFastAs(sim.SolidState())
	}
	w.disks.Enlarge(w.plan.disk.CapacityBytes + spareBytes)
	w.disks.AllowFiles(math.MaxInt32) // five for each segment; their bytes bound them
	if w.plan.brokers > 1 {
		messages.Widen(&w.brokers.Limits)
		w.plan.settings.SpreadMicros = spreadDelays*int64(w.plan.link.Delay+w.plan.link.Jitter) + spreadDiskMicros
	} else {
		w.brokers.Limits.Widen()
	}
	// Programs choose their records' timestamps, so these stay for Kafka's 7 days, not for the lab's minutes.
	s := &w.plan.settings
	if s.RetentionMicros == int64(usualRetention) && s.SegmentBytes == usualSegment {
		s.RetentionMicros = 0
		if !w.limitsSize() { // a segment of Kafka's 1 GiB would outgrow every limit
			s.SegmentBytes = 0
		}
	}
}

// kafkaSessionMicros is Kafka's default of broker.session.timeout.ms.
const kafkaSessionMicros = 9_000_000

// What the controller has decided is known to all brokers when a fetch that was under way has
// been answered, the next one too, and their disks have it.
const (
	spreadDelays     = 3
	spreadDiskMicros = 30_000
)

// advise tells whoever runs the bridge why a broker does not serve a program, which itself
// learns no more than that. Most often it is an old client.
func (b *brokerNode) advise(why error) {
	name := b.w.net.Name(b.w.brokerID(b.member))
	var version *wire.UnsupportedVersion
	if errors.As(why, &version) && version.TooOld() {
		b.w.tell.Advise(name + " does not understand a program, as Kafka 4 would not: its client speaks as before Kafka 2.1; set a later version of Kafka in its settings, or take a newer client")
		return
	}
	b.w.tell.Advise(fmt.Sprintf("%s hangs up on a program: %v", name, why))
}

// tellNotCreated says why a program waits for a topic in vain: it only hears that the topic is not there yet.
func (b *brokerNode) tellNotCreated(topic string, why error) {
	b.w.tell.Advise(fmt.Sprintf("the topic %s is not created, and programs that use it wait: %v", topic, why))
}

// reservedBytes of a disk are kept for indexes and for Kafka's own topics, whose names
// begin with "__". Without room for metadata, no topic could be deleted to make room.
const reservedBytes = 8 << 20

// spareBytes come on top, as commits go on while records are refused. The coordinators' topics
// are compacted only in segments of 100 MB, and compaction writes before it deletes.
const spareBytes = 1 << 30

// refusesWrite says whether records would take reserved bytes at the bridge, and then tells
// whoever runs it: stock producers try again for minutes before they report an error.
func (b *brokerNode) refusesWrite(file string, size int) bool {
	w := b.w
	fits := b.disk.Bytes()+int64(size) <= w.plan.disk.CapacityBytes-reservedBytes
	if w.outside == nil || fits || size == 0 || strings.HasPrefix(file, "__") || !strings.HasSuffix(file, ".log") {
		return false
	}
	b.w.tell.Advise(fmt.Sprintf("the disk of %s is full (%d MB), and takes no more records: delete a topic, or start the bridge again", w.net.Name(w.brokerID(b.member)), w.plan.disk.CapacityBytes>>20))
	return true
}

// allowHalfClose has programs outside get their answers after they have closed their side.
func (b *brokerNode) allowHalfClose() {
	b.Ending = func(now int64, conn wire.Conn) bool {
		return len(b.w.outside) > 0 && b.Stream(conn).LocalPort() == outsidePort && b.broker.Drain(now, conn)
	}
}
