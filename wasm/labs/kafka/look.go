package kafka

import (
	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/broker"
)

// How cards, checks and "Why?" read a broker's logs without changing the run.

// logRecord is one record of a log.
type logRecord struct {
	offset int64
	number int // in the history; -1: from outside, or a marker

	producer int64
	marker   marker
}

// marker says whether an entry of a log is a transaction's commit or abort marker.
type marker uint8

const (
	noMarker marker = iota
	commitMarker
	abortMarker
)

func markerOf(h batch.Header, b []byte) marker {
	m, ok := batch.ParseMarker(b)
	switch {
	case !h.Control() || !ok:
		return noMarker
	case m.Commit:
		return commitMarker
	}
	return abortMarker
}

// tail are the last records of a replica's log, at most shown.
func (b *brokerNode) tail(p *broker.PartitionState) []logRecord {
	return b.window(p, b.end(p)-shown, shown)
}

// window are the records of a replica's log from an offset on, at most so many.
// Looking is not the broker's doing: it costs no time and moves nothing.
func (b *brokerNode) window(p *broker.PartitionState, from, most int64) []logRecord {
	at := topicPart{p.Topic, p.Part}
	if b.windows == nil {
		b.windows = map[topicPart]*windowOf{}
	}
	t := b.windows[at]
	if t == nil {
		t = &windowOf{}
		b.windows[at] = t
	}
	from = max(from, p.Start)
	if end := b.end(p); t.from != from || t.end != end || t.bytes != p.Bytes || t.epoch != p.LeaderEpoch {
		*t = windowOf{from: from, end: end, bytes: p.Bytes, epoch: p.LeaderEpoch, records: t.records[:0]}
		b.look(p, from, min(end, from+most), func(r logRecord) { t.records = append(t.records, r) })
	}
	return t.records
}

type topicPart struct {
	topic string
	part  int32
}

// windowOf caches what window has found. It is valid while from, end, bytes and epoch are the log's.
type windowOf struct {
	from, end int64
	bytes     int64
	epoch     int32
	records   []logRecord
}

// look calls see for each record of a replica's log in a range of offsets.
func (b *brokerNode) look(p *broker.PartitionState, from, below int64, see func(logRecord)) {
	log := b.broker.Log(p.Topic, p.Part)
	if log == nil {
		return
	}
	b.disk.looking = true
	defer func() { b.disk.looking = false }()
	var records []batch.Record
	for from < below {
		bytes, err := log.Peek(from, maxLookBytes)
		if err != nil || len(bytes) == 0 {
			return
		}
		for len(bytes) > 0 {
			h, n, err := batch.Parse(bytes)
			if err != nil {
				return
			}
			if records, err = batch.Records(records[:0], bytes[:n], batch.Limits{}); err != nil {
				return
			}
			for i := range records {
				r := logRecord{offset: h.BaseOffset + int64(records[i].OffsetDelta), number: -1, producer: h.ProducerID, marker: markerOf(h, bytes[:n])}
				if number, ok := b.w.history.Number(records[i].Value); ok && !h.Control() {
					r.number = number
				}
				if r.offset >= from && r.offset < below {
					see(r)
				}
			}
			from = h.LastOffset() + 1
			bytes = bytes[n:]
		}
	}
}

// maxLookBytes is how much of a log is looked at at once.
const maxLookBytes = 1 << 20
