package broker_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/kafkatest"
	"grapevine/protocols/kafka/log"
	"grapevine/protocols/kafka/meta"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// settingShown is a setting of a topic, and something that is so with one value
// and not so with the other.
type settingShown struct {
	name, with, without string
	others              []string // settings that it needs to be seen
	is                  func(s *shop) bool
}

// shop is a lone broker with the topic "t", and what is done with it.
type shop struct {
	t *testing.T
	*kafkatest.Cluster
	next int // number of records produced
}

// put appends a batch of one record and returns the answer. Its timestamp is
// that of the clock, and age milliseconds before.
func (s *shop) put(key, value string, age int64) kmsg.ProduceResponseTopicPartition {
	s.t.Helper()
	var b batch.Builder
	k, v := []byte(key), []byte(value)
	if key == "" {
		k = nil
	}
	if value == "" {
		v = nil
	}
	b.Add(kafkatest.Wall(s.Now)-age, k, v, nil)
	answer, err := s.Ask(0, produceTo("t", 0, 1, b.Append(nil, batch.NoProducer)))
	s.next++
	return produced(s.t, answer, err)
}

// puts appends n records with different keys.
func (s *shop) puts(n int) {
	s.t.Helper()
	for range n {
		if p := s.put(fmt.Sprint("key", s.next), "value", 0); p.ErrorCode != 0 {
			s.t.Fatal(kerr.ErrorForCode(p.ErrorCode))
		}
	}
}

func (s *shop) log() *log.Log { return s.Broker(0).Log("t", 0) }

// toldOldReader is the error for a consumer whose Fetch is older than zstd.
func (s *shop) toldOldReader() int16 {
	s.t.Helper()
	s.puts(1)
	old := s.Dial(0)
	defer old.Close()
	answer, err := old.AskAs(fetchFrom("t", 0, 0, 0), 9)
	if err != nil {
		s.t.Fatal(err)
	}
	return answer.(*kmsg.FetchResponse).Topics[0].Partitions[0].ErrorCode
}

// batches are those of the log, in order.
func (s *shop) batches() (all []batch.Header) {
	s.t.Helper()
	for at := s.log().Start(); at < s.log().End(); at = all[len(all)-1].Next() {
		b, err := s.log().Peek(at, 1)
		if err != nil || len(b) == 0 {
			s.t.Fatal(at, err)
		}
		h, _, _ := batch.Peek(b)
		all = append(all, h)
	}
	return all
}

// records is how many records there are, those of markers and the like included.
func (s *shop) records() (n int32) {
	s.t.Helper()
	for _, h := range s.batches() {
		n += h.Records
	}
	return n
}

// spare is how many of six records, one of them a tombstone, are left when there
// was time to compact them.
func (s *shop) spare() int32 {
	s.t.Helper()
	for i := range 4 {
		s.put("same", fmt.Sprint(i), 0)
	}
	s.put("gone", "", 0)
	s.put("other", "1", 0) // it is not sealed
	s.Run(40 * second)
	return s.records()
}

// lost is how many of five records a power failure takes.
func (s *shop) lost() int64 {
	s.t.Helper()
	s.puts(5)
	s.Run(20 * second)
	end := s.log().End()
	s.Kill(0)
	s.Lose(0)
	if err := s.Restart(0); err != nil {
		s.t.Fatal(err)
	}
	if !s.Until(s.Now+30*second, func() bool { return s.log() != nil }) {
		s.t.Fatal("the broker has not come back")
	}
	return end - s.log().End()
}

var compacted = []string{"cleanup.policy", "compact", "segment.bytes", "100"}

var topicSettings = []settingShown{
	{"cleanup.policy", "compact", "delete", nil, func(s *shop) bool { return s.put("", "no key", 0).ErrorCode == kerr.InvalidRecord.Code }},
	{"compression.type", "gzip", "producer", nil, func(s *shop) bool { s.puts(1); return s.batches()[0].Codec() == batch.Gzip }},
	{"compression.type", "zstd", "gzip", nil, func(s *shop) bool { return s.toldOldReader() == kerr.UnsupportedCompressionType.Code }},
	{"compression.type", "gzip", "zstd", nil, func(s *shop) bool { return s.toldOldReader() == 0 }},
	{"delete.retention.ms", "0", "86400000", append([]string{"min.cleanable.dirty.ratio", "0"}, compacted...), func(s *shop) bool {
		first := s.spare()
		s.puts(1) // for a second compaction
		s.Run(20 * second)
		return s.records() == first
	}},
	{"flush.messages", "1", "9", nil, func(s *shop) bool { return s.lost() == 0 }},
	{"flush.messages", "3", "9", nil, func(s *shop) bool { return s.lost() == 2 }},
	{"flush.ms", "10000", "60000", nil, func(s *shop) bool { return s.lost() == 0 }},
	{"index.interval.bytes", "0", "4096", []string{"segment.bytes", "1000"}, func(s *shop) bool {
		s.puts(20)
		return len(s.Disk(0).Contents("t-0/00000000000000000000.index")) > 0
	}},
	{"max.compaction.lag.ms", "10000", "86400000", append([]string{"min.cleanable.dirty.ratio", "1"}, compacted...), func(s *shop) bool { return s.spare() < 6 }},
	{"max.compaction.lag.ms", "5000", "60000", []string{"cleanup.policy", "compact", "segment.ms", "9223372036854775807"}, func(s *shop) bool {
		s.puts(1)
		s.Run(10 * second)
		s.puts(1)
		return len(s.log().Segments()) == 2
	}},
	{"max.message.bytes", "1000", "2000", nil, func(s *shop) bool {
		return s.put("k", strings.Repeat("v", 1500), 0).ErrorCode == kerr.MessageTooLarge.Code
	}},
	{"max.message.bytes", "0", "2000", nil, func(s *shop) bool { return s.put("k", "v", 0).ErrorCode == kerr.MessageTooLarge.Code }},
	{"message.timestamp.after.max.ms", "5000", "60000", nil, func(s *shop) bool { return s.put("k", "v", -30_000).ErrorCode == kerr.InvalidTimestamp.Code }},
	{"message.timestamp.before.max.ms", "5000", "60000", nil, func(s *shop) bool { return s.put("k", "v", 30_000).ErrorCode == kerr.InvalidTimestamp.Code }},
	{"message.timestamp.type", "LogAppendTime", "CreateTime", nil, func(s *shop) bool { return s.put("k", "v", 30_000).LogAppendTime > 0 }},
	{"min.cleanable.dirty.ratio", "0.5", "1", compacted, func(s *shop) bool { return s.spare() < 6 }},
	{"min.compaction.lag.ms", "10000", "60000", append([]string{"min.cleanable.dirty.ratio", "0"}, compacted...), func(s *shop) bool { return s.spare() < 6 }},
	{"retention.bytes", "300", "-1", []string{"segment.bytes", "100"}, func(s *shop) bool { s.puts(10); s.Run(20 * second); return s.log().Start() > 0 }},
	{"retention.ms", "5000", "-1", []string{"segment.bytes", "100"}, func(s *shop) bool { s.puts(10); s.Run(20 * second); return s.log().Start() > 0 }},
	{"segment.bytes", "100", "1000", nil, func(s *shop) bool { s.puts(2); return len(s.log().Segments()) == 2 }},
	{"segment.index.bytes", "30", "300", []string{"index.interval.bytes", "0"}, func(s *shop) bool { s.puts(10); return len(s.log().Segments()) > 1 }},
	{"segment.jitter.ms", "100000", "0", []string{"segment.ms", "100000"}, func(s *shop) bool {
		for range 10 {
			s.puts(1)
			s.Run(9 * second)
		}
		return len(s.log().Segments()) > 1
	}},
	{"segment.ms", "5000", "60000", nil, func(s *shop) bool { s.puts(1); s.Run(10 * second); s.puts(1); return len(s.log().Segments()) == 2 }},
}

// Settings that are shown elsewhere, because more than one broker is needed; and
// those that nobody can see on a disk like ours.
var (
	shownElsewhere = []string{"min.insync.replicas", "unclean.leader.election.enable"} // replicas_test.go
	neverSeen      = []string{"file.delete.delay.ms", "preallocate"}
)

// Each setting of a topic that can be set does something.
func TestTopicSettingsAct(t *testing.T) {
	settings := quick
	settings.RetentionCheckMicros = 5 * second
	for _, shown := range topicSettings {
		t.Run(shown.name+"="+shown.with, func(t *testing.T) {
			for value, want := range map[string]bool{shown.with: true, shown.without: false} {
				c := start(t, kafkatest.Config{Brokers: 1, Settings: settings})
				create(t, c, 1, "t", 1, 1, append([]string{shown.name, value}, shown.others...)...)
				if got := shown.is(&shop{t: t, Cluster: c}); got != want {
					t.Errorf("%s=%s is seen: %v, expected %v", shown.name, value, got, want)
				}
			}
		})
	}
}

// A setting does what is shown above, or can be nothing but what it is; and all
// that a running broker takes for itself is a default of topics.
func TestEverySettingIsAccountedFor(t *testing.T) {
	defaults := map[string]bool{}
	for _, k := range meta.AllKeys(meta.TopicKind) {
		defaults[k.Broker] = true
		ways := 0
		for _, way := range []bool{
			slices.ContainsFunc(topicSettings, func(s settingShown) bool { return s.name == k.Name }),
			slices.Contains(shownElsewhere, k.Name), slices.Contains(neverSeen, k.Name), k.Only(),
		} {
			if way {
				ways++
			}
		}
		if ways != 1 {
			t.Errorf("%s is accounted for in %d ways, expected one", k.Name, ways)
		}
	}
	for _, k := range meta.AllKeys(meta.BrokerKind) {
		if !k.Fixed && !k.Only() && !defaults[k.Name] {
			t.Errorf("%s can be set, and is no topic's default", k.Name)
		}
	}
}
