package log

import (
	"math"

	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
)

// judge checks what a leader is about to append, whose headers are in
// l.headers. It changes nothing.
func (l *Log) judge(now int64, batches []byte) error {
	var seen []producer // as they will be behind the batches judged so far
	for i := range l.headers {
		h := &l.headers[i]
		b := batches[:h.Bytes]
		batches = batches[h.Bytes:]
		if h.Bytes > l.config.MaxBatchBytes {
			return kerr.MessageTooLarge
		}
		if h.Records != h.LastOffsetDelta+1 || h.LastOffsetDelta < 0 {
			return kerr.InvalidRecord
		}
		if err := l.judgeRecords(now, h, b); err != nil {
			return err
		}
		if h.ProducerID < 0 {
			continue
		}
		if h.BaseSequence < 0 && !h.Control() && !h.Transactional() {
			return kerr.InvalidRecord
		}
		p := l.among(&seen, h.ProducerID)
		if h.Control() {
			m, ok := batch.ParseMarker(b)
			if !ok {
				return kerr.InvalidRecord
			}
			if err := p.checkMarker(h, m); err != nil {
				return err
			}
			p.begin(h.ProducerEpoch)
			p.coordinator, p.open = m.CoordinatorEpoch, -1
			continue
		}
		if err := p.check(h); err != nil {
			return err
		}
		if h.Transactional() && p.open < 0 && len(l.txns.open) >= l.config.MaxProducers/2 {
			return kerr.PolicyViolation // no room would be left for producers to forget
		}
		p.take(h)
	}
	return nil
}

// among returns a producer of those seen, where it is put if need be.
func (l *Log) among(seen *[]producer, id int64) *producer {
	for i := range *seen {
		if (*seen)[i].id == id {
			return &(*seen)[i]
		}
	}
	*seen = append(*seen, l.producers.known(id))
	return &(*seen)[len(*seen)-1]
}

// judgeRecords checks the keys and timestamps of a batch's records. It unpacks them only
// if the header's MaxTimestamp, which it trusts, does not settle the matter.
func (l *Log) judgeRecords(now int64, h *batch.Header, b []byte) error {
	if h.Control() {
		return nil
	}
	oldest, latest := l.TimestampRange(now)
	if !l.config.Compact && oldest == math.MinInt64 && h.MaxTimestamp <= latest && !lacksLatest(h) {
		return nil
	}
	faults, err := l.Faults(now, b)
	for _, f := range faults {
		if f.Err == kerr.InvalidTimestamp {
			return f.Err
		}
	}
	if len(faults) > 0 || err != nil {
		return kerr.InvalidRecord
	}
	return nil
}

// A Fault is a record for which Append refuses its whole batch.
type Fault struct {
	Record    int32       // its number within the batch, from 0
	Err       *kerr.Error // InvalidRecord: it has no key, and the log is compacted; InvalidTimestamp: that is out of range
	Timestamp int64       // ms
}

// maxFaults is how many Faults tells: enough for a producer to mend its ways.
const maxFaults = 10_000

// Faults says which records of a batch have made Append refuse it. The error is
// of a batch whose records cannot be read.
func (l *Log) Faults(now int64, b []byte) (faults []Fault, err error) {
	h, _, err := batch.Peek(b)
	if err != nil {
		return nil, err
	}
	records, err := batch.Records(nil, b, unpackLimits)
	if err != nil {
		return nil, err
	}
	oldest, latest := l.TimestampRange(now)
	for i := range records {
		f := Fault{Record: int32(i), Timestamp: h.FirstTimestamp + records[i].TimestampDelta}
		switch {
		case l.config.Compact && records[i].Key == nil:
			f.Err = kerr.InvalidRecord
		case f.Timestamp != noTimestamp && (f.Timestamp < oldest || f.Timestamp > latest):
			f.Err = kerr.InvalidTimestamp
		default:
			continue
		}
		if faults = append(faults, f); len(faults) == maxFaults {
			break
		}
	}
	return faults, nil
}

// noTimestamp is that of a producer without a clock.
const noTimestamp = -1

// TimestampRange is where timestamps of producers have to be, in ms: anywhere
// if the broker gives its own.
func (l *Log) TimestampRange(now int64) (oldest, latest int64) {
	oldest, latest = math.MinInt64, math.MaxInt64
	if l.config.AppendTime {
		return oldest, latest
	}
	ms := l.config.Wall(now)
	if l.config.PastMicros != math.MaxInt64 {
		oldest = ms - l.config.PastMicros/1000
	}
	if l.config.FutureMicros != math.MaxInt64 {
		latest = ms + l.config.FutureMicros/1000
	}
	return oldest, latest
}
