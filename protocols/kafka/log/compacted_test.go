package log

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"grapevine/protocols/kafka/batch"
)

func keyed(ms int64, key, value []byte) []byte {
	var b batch.Builder
	b.Add(ms, key, value, nil)
	return b.Append(nil, batch.NoProducer)
}

func (l *Log) mustCompact(t *testing.T, now int64) {
	t.Helper()
	if begun, err := l.Compact(now, l.End()); !begun || err != nil {
		t.Fatalf("compaction has begun: %v, %v", begun, err)
	}
}

// A record without a key, from before the log was compacted, replaces none with an empty key.
func TestNoKeyIsNotTheEmptyKey(t *testing.T) {
	l := open(t, NewMemory(), Config{SegmentBytes: 1})
	l.mustAppend(t, 0, keyed(0, []byte{}, []byte("stays")))
	l.mustAppend(t, 0, keyed(0, nil, []byte("goes")))
	l.mustAppend(t, 0, one(0, batch.NoProducer))
	l.Configure(Config{SegmentBytes: 1, Compact: true})
	l.mustCompact(t, 0)
	if values, _ := replay(t, l, 0); values[""] != "stays" {
		t.Errorf("what is left: %q", values)
	}
}

// zipped is a batch as a producer compresses it whose gzip is not ours.
func zipped(b *batch.Builder) []byte {
	const lengthAt, crcAt, attributesAt = 8, 17, 21
	plain := b.Append(nil, batch.NoProducer)
	out := bytes.NewBuffer(slices.Clone(plain[:batch.HeaderBytes]))
	w := gzip.NewWriter(out)
	w.Write(plain[batch.HeaderBytes:])
	w.Close()
	made := out.Bytes()
	binary.BigEndian.PutUint32(made[lengthAt:], uint32(len(made)-lengthAt-4))
	binary.BigEndian.PutUint16(made[attributesAt:], uint16(batch.Gzip))
	binary.BigEndian.PutUint32(made[crcAt:], checksum(made[attributesAt:]))
	return made
}

// A batch that is compressed anew may have as many bytes as before, with fewer records.
// What was replaced goes all the same: else it would be back when its tombstone has gone.
func TestCompactedToTheSameSize(t *testing.T) {
	for n := 2; n < 200; n++ {
		var all, rest batch.Builder
		for i := range n {
			key, value := fmt.Append(nil, i), fmt.Appendf(nil, `{"order":%d,"item":"tea"}`, i*i)
			if all.Add(0, key, value, nil); i > 0 {
				rest.AddAt(int32(i), 0, key, value, nil)
			}
		}
		b := zipped(&all)
		if len(b) != len(rest.Append(nil, batch.Options{Codec: batch.Gzip})) {
			continue
		}
		l := open(t, NewMemory(), Config{SegmentBytes: 1, Compact: true, TombstoneMicros: 1000})
		l.mustAppend(t, 0, b)
		l.mustAppend(t, 0, keyed(0, []byte("0"), nil))
		l.mustAppend(t, 0, one(0, batch.NoProducer))
		l.mustCompact(t, 1_000_000)
		if _, offsets := replay(t, l, 1_000_000); slices.Contains(offsets["0"], 0) {
			t.Errorf("the deleted key's value is still there: %v", offsets["0"])
		}
		return
	}
	t.Fatal("no batch keeps its size with this gzip: try more of them, or nothing is tested")
}

// A batch that compaction has emptied still bears its timestamp, which no record has.
func TestMaxTimestampAfterCompaction(t *testing.T) {
	l := open(t, NewMemory(), Config{SegmentBytes: 1, Compact: true})
	l.mustAppend(t, 0, one(900, batch.NoProducer))
	l.mustAppend(t, 0, one(500, batch.NoProducer))
	l.mustAppend(t, 0, one(100, batch.NoProducer))
	l.mustCompact(t, 0)
	if offset, ms, ok := l.MaxTimestamp(0); offset != 1 || ms != 500 || !ok {
		t.Errorf("the latest is %d at offset %d (%v), expected 500 at 1", ms, offset, ok)
	}
}

// A tombstone's time runs from its first compaction, whatever its timestamp (KIP-534):
// who has read the value just before has that long to hear of the deletion.
func TestTombstoneOutlastsItsValue(t *testing.T) {
	const second = 1_000_000
	l := open(t, NewMemory(), Config{SegmentBytes: 1, Compact: true, DirtyMillionths: -1, TombstoneMicros: 10 * second})
	l.mustAppend(t, 0, keyed(0, []byte("gone"), []byte("value")))
	l.mustAppend(t, 0, keyed(0, []byte("gone"), nil))
	for _, step := range []struct {
		now  int64
		left []int64
	}{{60 * second, []int64{1}}, {69 * second, []int64{1}}, {71 * second, nil}} {
		l.mustAppend(t, step.now, one(0, batch.NoProducer))
		l.mustCompact(t, step.now)
		if _, offsets := replay(t, l, step.now); !slices.Equal(offsets["gone"], step.left) {
			t.Errorf("after %d s the key is at %v, expected %v", step.now/second, offsets["gone"], step.left)
		}
	}
}
