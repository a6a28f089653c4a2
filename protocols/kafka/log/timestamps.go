package log

import "grapevine/protocols/kafka/batch"

// Finding records by their timestamps, for ListOffsets.

// OffsetForTime finds the first record with a timestamp of at least ms; false:
// there is none.
func (l *Log) OffsetForTime(now, ms int64) (offset, timestamp int64, ok bool) {
	for _, s := range l.segments {
		if s.latest.timestamp < ms {
			continue
		}
		position := int64(0)
		if last, known := s.index.before(ms); known {
			position = s.index.position(last)
		}
		l.visit(now, s, position, func(latest int64) bool { return latest >= ms }, func(o, t int64) bool {
			offset, timestamp, ok = o, t, t >= ms
			return ok
		})
		if ok {
			return offset, timestamp, true
		}
	}
	return 0, 0, false
}

// MaxTimestamp finds the first record with the latest timestamp; false: the
// log is empty.
func (l *Log) MaxTimestamp(now int64) (offset, timestamp int64, ok bool) {
	look := func(s *segment, position int64) {
		l.visit(now, s, position, func(latest int64) bool { return !ok || latest > timestamp }, func(o, t int64) bool {
			if !ok || t > timestamp {
				offset, timestamp, ok = o, t, true
			}
			return false
		})
	}
	var latest *segment
	for i, s := range l.segments {
		if s.base < l.start && (i+1 == len(l.segments) || l.segments[i+1].base > l.start) {
			look(s, s.index.position(uint32(l.start-s.base))) // the latest of it may be gone
		} else if s.base >= l.start && s.bytes > 0 && (latest == nil || s.latest.timestamp > latest.latest.timestamp) {
			latest = s
		}
	}
	if latest == nil {
		return offset, timestamp, ok
	}
	look(latest, latest.index.position(latest.latest.last))
	if !ok || timestamp < latest.latest.timestamp { // that was of a batch which compaction has emptied
		ok = false
		for _, s := range l.segments {
			look(s, 0)
		}
	}
	return offset, timestamp, ok
}

// visit calls record for the records of a segment, from a position and the log
// start offset on, until it reports true; but only for batches whose latest
// timestamp is of interest.
func (l *Log) visit(now int64, s *segment, position int64, interesting func(latest int64) bool, record func(offset, timestamp int64) bool) {
	w := l.walk(now, s, s.bytes, position)
	var records []batch.Record
	for {
		h, ok, err := w.peek()
		if err != nil || !ok {
			return
		}
		if h.LastOffset() >= l.start && interesting(h.MaxTimestamp) {
			b, err := w.read(&h)
			if err != nil {
				return
			}
			// What its producer garbled is for its consumers to complain about.
			records, _ = batch.Records(records[:0], b, unpackLimits)
			for i := range records {
				if offset := h.BaseOffset + int64(records[i].OffsetDelta); offset >= l.start && record(offset, h.Timestamp(&records[i])) {
					return
				}
			}
		}
		w.skip(&h)
	}
}
