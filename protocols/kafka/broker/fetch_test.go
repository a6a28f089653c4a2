package broker_test

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// An answer keeps to its limits, that of each partition and that of all, but for
// the very first batch: whoever has room for one batch then gets on, whatever
// the partitions hold. It is so for consumers and for followers.
func TestFetchKeepsToItsLimits(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "t", 3, 1)
	const each, size = 5, 9_000
	for i := range 3 * each {
		answer, err := c.Ask(0, produceTo("t", int32(i%3), 1, records(string(make([]byte, size)))))
		if p := produced(t, answer, err); p.ErrorCode != 0 {
			t.Fatal(p)
		}
	}
	for _, x := range []struct {
		all, one int32
		want     string // batches of each partition
	}{
		{1 << 20, 1 << 20, "[5 5 5]"},
		{10_000, 1 << 20, "[1 0 0]"},
		{1, 1, "[1 0 0]"},
		{1 << 20, 20_000, "[2 2 2]"},
		{1 << 20, 1, "[1 0 0]"},
		{30_000, 20_000, "[2 1 0]"},
		{64_000, 1 << 20, "[5 2 0]"},
	} {
		for _, replica := range []int32{-1, 7} {
			r := fetchFrom("t", 0, 0, 0)
			r.ReplicaID, r.MaxBytes = replica, x.all
			topic := &r.Topics[0]
			topic.Partitions[0].PartitionMaxBytes = x.one
			for i := range int32(2) {
				p := topic.Partitions[0]
				p.Partition = i + 1
				topic.Partitions = append(topic.Partitions, p)
			}
			answer, err := c.Dial(0).AskAs(r, 12)
			if err != nil {
				t.Fatal(err)
			}
			var got []int
			for _, p := range answer.(*kmsg.FetchResponse).Topics[0].Partitions {
				got = append(got, len(values(t, p.RecordBatches)))
			}
			if fmt.Sprint(got) != x.want {
				t.Errorf("at most %d bytes, %d of a partition, replica %d: %v batches came, expected %s", x.all, x.one, replica, got, x.want)
			}
		}
	}
}

// A topic whose max.message.bytes says so takes a record of 20 MB, which its
// followers copy and its consumers get; compressed ones, too.
func TestLargeRecords(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 2, Settings: quick})
	create(t, c, 2, "t", 1, 2, "max.message.bytes", "2147483647", "min.insync.replicas", "2", "cleanup.policy", "compact")
	node := leader(c, 2, "t", 0)
	value := strings.Repeat("grape", 4_000_000)
	for i, codec := range []batch.Codec{batch.None, batch.Snappy} {
		var b batch.Builder
		b.Add(kafkatest.Wall(c.Now), []byte("k"), []byte(value), nil)
		o := batch.NoProducer
		o.Codec = codec
		answer, err := c.Ask(node, produceTo("t", 0, -1, b.Append(nil, o)))
		if p := produced(t, answer, err); p.ErrorCode != 0 {
			t.Fatalf("%v: %v", codec, kerr.ErrorForCode(p.ErrorCode))
		}
		if end := c.Broker(1-node).Log("t", 0).End(); end != int64(i+1) {
			t.Errorf("%v: the follower's log ends at %d", codec, end)
		}
		if o := listOffsets(t, c, node, 1); o.Offset != 0 {
			t.Errorf("%v: its time is not found: %+v", codec, o)
		}
	}
}

// Who reads a compacted topic from outside gets to its end, though whole segments of it
// are without records by now: some clients stop at an answer that has none.
func TestFetchPassesOverWhatCompactionLeaves(t *testing.T) {
	s := &shop{t: t, Cluster: start(t, kafkatest.Config{Brokers: 1, Settings: quick})}
	create(t, s.Cluster, 1, "t", 1, 1, "cleanup.policy", "compact", "segment.bytes", "100", "min.cleanable.dirty.ratio", "0")
	for i := range 9 {
		s.put("same", fmt.Sprint(i), 0)
	}
	s.put("other", "last", 0)
	s.Run(60 * second)
	c := s.DialAt(0, 1)
	var got []read
	for next, answers := int64(0), 0; next < s.log().End() && answers < 20; answers++ {
		answer, err := c.AskAs(fetchFrom("t", 0, next, 0), 12)
		if err != nil {
			t.Fatal(err)
		}
		all := values(t, answer.(*kmsg.FetchResponse).Topics[0].Partitions[0].RecordBatches)
		if len(all) == 0 {
			t.Fatalf("nothing came from offset %d on, after %v", next, got)
		}
		got = append(got, all...)
		next = got[len(got)-1].offset + 1
	}
	if want := "[{8 8} {9 last}]"; fmt.Sprint(got) != want {
		t.Errorf("%v came, expected %s", got, want)
	}
}

// A reader that is behind does not wait for MinBytes, though whole batches do not
// fill its answer to the byte, or their segment ends. At the log's end it waits.
func TestFetchWaitsOnlyAtTheEnd(t *testing.T) {
	for _, segment := range []string{"1000000", "10000"} {
		c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
		create(t, c, 1, "t", 1, 1, "segment.bytes", segment)
		for range 5 {
			produced2(t, c, 0, string(make([]byte, 9_000)))
		}
		for _, from := range []int64{0, 4} {
			r := fetchFrom("t", 0, from, 5000)
			r.MinBytes, r.Topics[0].Partitions[0].PartitionMaxBytes = 20_000, 20_000
			before := c.Now
			if _, err := c.Dial(0).AskAs(r, 12); err != nil {
				t.Fatal(err)
			}
			if took := c.Now - before; (took >= 5*second) != (from == 4) {
				t.Errorf("segments of %s bytes, from offset %d of 5: answered after %d us", segment, from, took)
			}
		}
	}
}

// Nor does it get batches without records between the others, where segments were merged.
func TestFetchLeavesOutEmptiedBatches(t *testing.T) {
	s := &shop{t: t, Cluster: start(t, kafkatest.Config{Brokers: 1, Settings: quick})}
	create(t, s.Cluster, 1, "t", 1, 1, "cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0")
	for _, key := range "abbbbc" {
		s.put(string(key), "value", 0)
		s.Run(second)
	}
	s.Run(60 * second)
	answer, err := s.DialAt(0, 1).AskAs(fetchFrom("t", 0, 0, 0), 12)
	if err != nil {
		t.Fatal(err)
	}
	var bases []int64
	for rest := answer.(*kmsg.FetchResponse).Topics[0].Partitions[0].RecordBatches; len(rest) > 0; {
		h, size, err := batch.Parse(rest)
		if err != nil {
			t.Fatal(err)
		}
		bases, rest = append(bases, h.BaseOffset), rest[size:]
	}
	if want := "[0 4]"; fmt.Sprint(bases) != want {
		t.Errorf("the batches %v came, expected %s", bases, want)
	}
}
