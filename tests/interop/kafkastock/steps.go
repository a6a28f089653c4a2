package kafkastock

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// patience is how long any one step may take, on a busy machine.
const patience = time.Minute

// client makes a franz-go client that is closed when the test ends.
func client(t *testing.T, brokers []string, opts ...kgo.Opt) *kgo.Client {
	t.Helper()
	c, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(brokers...)}, opts...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

func within(t *testing.T) context.Context {
	t.Helper()
	ctx, stop := context.WithTimeout(context.Background(), patience)
	t.Cleanup(stop)
	return ctx
}

// Topic makes a topic, waits until all brokers know it, and returns its name.
func Topic(t *testing.T, brokers []string, partitions int32, replicas int16, configs map[string]*string) string {
	t.Helper()
	topic := fmt.Sprintf("t-%s-%d", slug(t.Name()), time.Now().UnixNano())
	c := client(t, brokers)
	got, err := kadm.NewClient(c).CreateTopic(within(t), partitions, replicas, configs, topic)
	if err != nil || got.Err != nil {
		t.Fatalf("create %s: %v %v", topic, err, got.Err)
	}
	// A broker whose disk is busy may hear of it later than the client.
	all, err := kadm.NewClient(c).BrokerMetadata(within(t))
	if err != nil {
		t.Fatal(err)
	}
	ask := kmsg.NewPtrMetadataRequest()
	ask.Topics = []kmsg.MetadataRequestTopic{{Topic: &topic}}
	for _, id := range all.Brokers.NodeIDs() {
		Until(t, fmt.Sprintf("broker %d knows %s", id, topic), func() bool {
			answer, err := c.Broker(int(id)).Request(within(t), ask)
			return err == nil && answer.(*kmsg.MetadataResponse).Topics[0].ErrorCode == 0
		})
	}
	return topic
}

func slug(name string) string {
	b := []byte(name)
	for i, c := range b {
		if !('a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9') {
			b[i] = '-'
		}
	}
	return string(b)
}

// produce writes n records, numbered from first on, under ten keys.
func produce(t *testing.T, c *kgo.Client, topic string, first, n int) {
	t.Helper()
	var records []*kgo.Record
	for i := first; i < first+n; i++ {
		records = append(records, &kgo.Record{Topic: topic, Key: fmt.Appendf(nil, "key-%d", i%10), Value: fmt.Appendf(nil, "%d", i)})
	}
	if err := c.ProduceSync(within(t), records...).FirstErr(); err != nil {
		t.Fatalf("produce to %s: %v", topic, err)
	}
}

// consume reads until n records came, and returns their values in the order of
// arrival.
func consume(t *testing.T, c *kgo.Client, n int) (values []string) {
	t.Helper()
	ctx := within(t)
	for len(values) < n {
		f := c.PollFetches(ctx)
		if errs := f.Errors(); len(errs) > 0 {
			t.Fatalf("after %d of %d records: %+v", len(values), n, errs)
		}
		f.EachRecord(func(r *kgo.Record) { values = append(values, string(r.Value)) })
	}
	return values
}

// want are the values that produce writes, sorted.
func want(n int) (values []string) {
	for i := range n {
		values = append(values, fmt.Sprint(i))
	}
	slices.Sort(values)
	return values
}

// poll hands over the values of the records that a client reads, until it is closed.
func poll(ctx context.Context, c *kgo.Client, take func(value string)) {
	for ctx.Err() == nil {
		f := c.PollFetches(ctx)
		if f.IsClientClosed() {
			return
		}
		f.EachRecord(func(r *kgo.Record) { take(string(r.Value)) })
	}
}

// Until calls try again and again until it returns true.
func Until(t *testing.T, what string, try func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); !try(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("in vain: %s", what)
		}
	}
}
