package broker_test

import (
	"encoding/binary"
	"hash/crc32"
	"testing"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kerr"
)

// unstamped makes a batch whose header has -1 for its latest timestamp, as Sarama 1.43 sends them.
func unstamped(codec batch.Codec, timestamps ...int64) []byte {
	return claiming(-1, codec, timestamps...)
}

// claiming makes a batch whose header has latest, whatever its records have.
func claiming(latest int64, codec batch.Codec, timestamps ...int64) []byte {
	var builder batch.Builder
	for _, ms := range timestamps {
		builder.Add(ms, nil, []byte("v"), nil)
	}
	o := batch.NoProducer
	o.Codec = codec
	b := builder.Append(nil, o)
	binary.BigEndian.PutUint64(b[35:], uint64(latest))
	binary.BigEndian.PutUint32(b[17:], crc32.Checksum(b[21:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}

func TestABatchWithoutItsLatestTimestamp(t *testing.T) {
	for _, codec := range []batch.Codec{batch.None, batch.Snappy} {
		c := start(t, kafkatest.Config{})
		create(t, c, 3, "t", 1, 1)
		node, ms := leader(c, 3, "t", 0), kafkatest.Wall(0)
		answer, err := c.Ask(node, produceTo("t", 0, 1, unstamped(codec, ms, ms+20, ms+10)))
		if code := produced(t, answer, err).ErrorCode; code != 0 {
			t.Fatal(kerr.ErrorForCode(code))
		}
		if got := listOffsets(t, c, node, ms+5); got.Offset != 1 || got.Timestamp != ms+20 {
			t.Errorf("%v: offset %d at %d is found by its time, expected 1 at %d", codec, got.Offset, got.Timestamp, ms+20)
		}
		answer, err = c.Ask(node, produceTo("t", 0, 1, unstamped(codec, ms+24*3_600_000)))
		if code := produced(t, answer, err).ErrorCode; code != kerr.InvalidTimestamp.Code {
			t.Errorf("%v: a record of tomorrow gets %v, expected INVALID_TIMESTAMP", codec, kerr.ErrorForCode(code))
		}
	}
}

// kafka-go's Conn puts the last record's timestamp where the latest belongs.
func TestABatchWithAWrongLatestTimestamp(t *testing.T) {
	for _, codec := range []batch.Codec{batch.None, batch.Gzip} {
		// Short and long deltas are read by different code. Tomorrow's record is taken: see log.Log.AppendRetimed.
		for _, late := range []int64{20, 20_000, 24 * 3_600_000} {
			c := start(t, kafkatest.Config{})
			create(t, c, 3, "t", 1, 3)
			node, ms := leader(c, 3, "t", 0), kafkatest.Wall(0)
			answer, err := c.Ask(node, produceTo("t", 0, -1, claiming(ms+10, codec, ms, ms+late, ms-30, ms, ms+10)))
			if code := produced(t, answer, err).ErrorCode; code != 0 {
				t.Fatal(kerr.ErrorForCode(code))
			}
			if got := listOffsets(t, c, node, ms+15); got.Offset != 1 || got.Timestamp != ms+late {
				t.Errorf("%v: offset %d at %d is found by its time, expected 1 at %d", codec, got.Offset, got.Timestamp, ms+late)
			}
		}
	}
}
