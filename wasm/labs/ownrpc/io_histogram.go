package ownrpc

import (
	"math/bits"

	"grapevine/wasm/sim"
)

// ioHistogram counts times, for percentiles. A bucket is at most a sixteenth as wide as the
// times in it are long.
type ioHistogram struct {
	count   int
	buckets [ioBuckets]uint32
}

const (
	ioBucketBits = 4
	ioBuckets    = 32 << ioBucketBits // up to 2^35 us, more than nine hours
)

func ioBucket(t sim.Time) int {
	u := uint64(max(t, 0))
	if u < 1<<ioBucketBits {
		return int(u)
	}
	shift := bits.Len64(u) - 1 - ioBucketBits
	return min((shift+1)<<ioBucketBits+int(u>>shift&(1<<ioBucketBits-1)), ioBuckets-1)
}

// ioBucketEnd is the longest time in a bucket.
func ioBucketEnd(b int) sim.Time {
	if b < 1<<ioBucketBits {
		return sim.Time(b)
	}
	shift := b>>ioBucketBits - 1
	return (sim.Time(1<<ioBucketBits|b&(1<<ioBucketBits-1))+1)<<shift - 1
}

func (s *ioHistogram) add(t sim.Time) {
	s.count++
	s.buckets[ioBucket(t)]++
}

func (s *ioHistogram) clear() { *s = ioHistogram{} }

// percentile returns a time that so many percent do not exceed; 0 if there are
// none.
func (s *ioHistogram) percentile(percent int) sim.Time {
	left := (s.count*percent + 99) / 100
	for b, n := range s.buckets {
		if left -= int(n); left <= 0 && s.count > 0 {
			return ioBucketEnd(b)
		}
	}
	return 0
}
