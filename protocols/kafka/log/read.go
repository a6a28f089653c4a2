package log

import (
	"math"
	"slices"
	"sort"

	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
)

// holder is the number of the segment that holds an offset, or would.
func (l *Log) holder(offset int64) int {
	return max(0, sort.Search(len(l.segments), func(i int) bool { return l.segments[i].base > offset })-1)
}

// Read returns whole batches from the one that holds offset from on, up to
// maxBytes but always the first, and only those that end below the offset
// below. It returns nothing at from == End or when below is reached, and at
// most what one segment holds. at is when the disk is done. OffsetOutOfRange:
// from is not within Start to End. KafkaStorageError: the disk's, or the bytes of
// a sealed segment are no batches any more. The bytes are the caller's.
func (l *Log) Read(now, from int64, maxBytes int, below int64) (batches []byte, at int64, err error) {
	l.settle(now)
	return l.read(now, from, maxBytes, below, false)
}

// ReadWithin is Read that keeps to maxBytes: it returns nothing where the first
// batch alone has more.
func (l *Log) ReadWithin(now, from int64, maxBytes int, below int64) (batches []byte, at int64, err error) {
	l.settle(now)
	return l.read(now, from, maxBytes, below, true)
}

// Peek is Read for inspectors: in the Log it moves nothing, not even what is
// due. What it costs the disk is the Disk's affair.
func (l *Log) Peek(from int64, maxBytes int) (batches []byte, err error) {
	batches, _, err = l.read(0, from, maxBytes, math.MaxInt64, false)
	return batches, err
}

func (l *Log) read(now, from int64, maxBytes int, below int64, strict bool) (batches []byte, at int64, err error) {
	if from < l.start || from > l.end {
		return nil, now, kerr.OffsetOutOfRange
	}
	if from >= min(l.end, below) {
		return nil, now, nil
	}
	i := l.holder(from)
	s := l.segments[i]
	r := reading{log: l, now: now, at: now, segment: s}
	position := s.index.position(uint32(from - s.base))
	// Between two entries of the index there may be as much to skip.
	most := max(int64(max(maxBytes, 0))+l.config.IndexIntervalBytes, batch.HeaderBytes)
	for {
		b, err := r.read(position, most)
		if err != nil {
			return nil, now, err
		}
		skip, take := r.choose(b, from, int64(maxBytes), below)
		position += skip
		switch {
		case strict && int64(r.first.Bytes) > int64(maxBytes):
			return nil, r.at, nil
		case take > 0 && r.shared:
			return slices.Clone(b[skip : skip+take]), r.at, nil
		case take > 0:
			return b[skip : skip+take : skip+take], r.at, nil
		case skip > 0:
			// The batch wanted is not yet among what was read.
		case r.done:
			return nil, r.at, nil
		case int64(r.first.Bytes) > most:
			most = int64(r.first.Bytes)
		default: // a sealed segment's bytes are not what they were
			return nil, r.at, kerr.KafkaStorageError
		}
	}
}

// reading is one Read.
type reading struct {
	log     *Log
	now, at int64
	segment *segment
	first   batch.Header // the first batch to be taken, once it is known
	done    bool         // there is none
	shared  bool         // what was read last lies in Log.buffer
}

// smallReadBytes is the most that is read into Log.buffer, from which the batches
// wanted are then copied. A read begins at an entry of the index, so a reader that
// keeps up skips most of it.
const smallReadBytes = 16 << 10

func (r *reading) read(position, most int64) ([]byte, error) {
	size := int(max(0, min(most, r.segment.bytes-position)))
	var b []byte
	if r.shared = size <= smallReadBytes; r.shared {
		r.log.buffer = slices.Grow(r.log.buffer[:0], size)
		b = r.log.buffer[:size]
	} else {
		b = make([]byte, size)
	}
	n, at, err := r.log.disk.ReadAt(r.now, r.segment.file, b, position)
	if err != nil {
		return nil, kerr.KafkaStorageError
	}
	r.at = max(r.at, at)
	return b[:n], nil
}

// choose says how many bytes to skip until the batch that holds from, and how
// many to take of those behind. When it takes none the batch is not whole in b.
func (r *reading) choose(b []byte, from, maxBytes, below int64) (skip, take int64) {
	r.first = batch.Header{}
	for {
		h, size, err := batch.Peek(b[min(skip+take, int64(len(b))):])
		if err != nil {
			return skip, take
		}
		switch whole := skip+take+int64(size) <= int64(len(b)); {
		case take == 0 && h.LastOffset() < from:
			skip += int64(size)
		case take == 0 && h.LastOffset() >= below:
			r.done = true
			return 0, 0
		case take == 0:
			if r.first = h; !whole {
				return skip, 0
			}
			take = int64(size)
		case !whole || take+int64(size) > maxBytes || h.LastOffset() >= below:
			return skip, take
		default:
			take += int64(size)
		}
	}
}
