package log

import (
	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
)

// What a leader changes in batches before it appends them: offsets and its epoch
// always; timestamps and the codec where the configuration says so.

// unpackLimits are for what a leader has taken, or is about to take: how large
// that may be was for the broker to judge.
var unpackLimits = batch.Limits{MaxBatchBytes: 128 << 20}

// lacksLatest reports whether a producer has left it to the leader to find a batch's
// latest timestamp. Sarama 1.43 sends -1.
func lacksLatest(h *batch.Header) bool { return h.MaxTimestamp < h.FirstTimestamp }

// stamp puts batches into l.buffer as they are to be kept, and brings l.headers
// up to date.
func (l *Log) stamp(now int64, batches []byte, epoch int32, retime bool) error {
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
		} else if (retime || lacksLatest(h)) && batch.SetMaxTimestamp(l.buffer[at:], unpackLimits) != nil {
			return kerr.InvalidRecord
		}
		batch.SetOffset(l.buffer[at:], next, epoch)
		*h, _, _ = batch.Peek(l.buffer[at:])
		next = h.Next()
	}
	return nil
}
