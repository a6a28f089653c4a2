package log

import (
	"math"

	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
)

// What a leader makes of batches before it appends them: it looks at their
// records, as far as the configuration has something to say of them, and stamps
// them with what is the leader's to give.

// unpackLimits are for what a leader has taken, or is about to take: how large
// that may be was for the broker to judge.
var unpackLimits = batch.Limits{MaxBatchBytes: 128 << 20}

// A Fault is a record that Append refuses, and its whole batch for its sake.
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

// judgeRecords looks at the records of a batch, if there is anything to judge.
// The latest of their timestamps is believed to be what the header says, if it says.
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

// lacksLatest reports whether a producer has left it to the leader to find a batch's
// latest timestamp. Sarama 1.43 sends -1.
func lacksLatest(h *batch.Header) bool { return h.MaxTimestamp < h.FirstTimestamp }

// stamp puts batches into l.buffer as they are to be kept, and brings l.headers
// up to date.
func (l *Log) stamp(now int64, batches []byte, epoch int32) error {
	l.buffer = l.buffer[:0]
	next := l.end
	for i := range l.headers {
		h := &l.headers[i]
		b := batches[:h.Bytes]
		batches = batches[h.Bytes:]
		at := len(l.buffer)
		if l.config.Recompress && h.Codec() != l.config.Codec && !h.Control() {
			var err error
			if l.buffer, err = batch.Recompress(l.buffer, b, l.config.Codec, unpackLimits); err != nil {
				return kerr.InvalidRecord
			}
			if len(l.buffer)-at > l.config.MaxBatchBytes {
				return kerr.MessageTooLarge
			}
		} else {
			l.buffer = append(l.buffer, b...)
		}
		if l.config.AppendTime {
			batch.SetAppendTime(l.buffer[at:], l.config.Wall(now))
		} else if lacksLatest(h) && batch.SetMaxTimestamp(l.buffer[at:], unpackLimits) != nil {
			return kerr.InvalidRecord
		}
		batch.SetOffset(l.buffer[at:], next, epoch)
		*h, _, _ = batch.Peek(l.buffer[at:])
		next = h.Next()
	}
	return nil
}
