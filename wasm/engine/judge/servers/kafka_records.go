package servers

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/wire"
)

// produce appends records to the judge's topic, and returns the index of their batch.
func (k *kafkaServer) produce(values ...string) (int, error) {
	if err := k.makeTopic(); err != nil {
		return 0, err
	}
	r := kmsg.NewPtrProduceRequest()
	if err := k.speak(r); err != nil {
		return 0, err
	}
	var b batch.Builder
	for _, v := range values {
		b.Add(time.Now().UnixMilli(), []byte("judge"), []byte(v), nil)
	}
	records := b.Append(nil, batch.NoProducer)
	t, p := kmsg.NewProduceRequestTopic(), kmsg.NewProduceRequestTopicPartition()
	p.Records = records
	t.Topic, t.TopicID, t.Partitions = k.topic, k.id, append(t.Partitions, p)
	r.Acks, r.TimeoutMillis, r.Topics = -1, int32(k.wait.Milliseconds()), append(r.Topics, t)
	l, err := k.connect()
	if err != nil {
		return 0, err
	}
	a, err := ask[*kmsg.ProduceResponse](l, r)
	if err != nil {
		return 0, err
	}
	if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		t, p := kmsg.NewProduceResponseTopic(), kmsg.NewProduceResponseTopicPartition()
		p.BaseOffset = k.next
		t.Topic, t.TopicID, t.Partitions = k.topic, k.id, append(t.Partitions, p)
		a.Topics = append(a.Topics[:0], t)
		return 0, l.wrong(a, "Produce to one partition is not answered with one")
	}
	got := &a.Topics[0].Partitions[0]
	if err := k.namesPartition(l, a, &a.Topics[0].Topic, &a.Topics[0].TopicID, &got.Partition); err != nil {
		return 0, err
	}
	if code := got.ErrorCode; code != 0 {
		got.ErrorCode, got.BaseOffset = 0, k.next
		if code == errNotLeader && k.brokers > 1 {
			return 0, l.wrong(a, "Produce is answered with error %d, expected 0. Metadata names %d brokers, and the judge expects a server with one broker: it follows no leader to another", code, k.brokers)
		}
		return 0, l.wrong(a, "Produce is answered with error %d, expected 0", code)
	}
	if offset := got.BaseOffset; offset != k.next {
		got.BaseOffset = k.next
		return 0, l.wrong(a, "the batch got the offset %d, expected %d: each record takes one, and the partition had %d records", offset, k.next, k.next)
	}
	batch.SetOffset(records, k.next, -1)
	k.next += int64(len(values))
	k.batches = append(k.batches, records)
	return len(k.batches) - 1, l.answeredOnce()
}

// namesPartition checks that an answer speaks of the judge's partition. By its version, one
// to Produce or Fetch has either the topic's name or its id; the id of others is nil.
func (k *kafkaServer) namesPartition(l *kafkaLine, a kmsg.Response, topic *string, id *[16]byte, partition *int32) error {
	named := *topic == k.topic
	if id != nil && a.GetVersion() > newest[a.Key()] {
		named, *id = *id == k.id, k.id
	}
	if named && *partition == 0 {
		return nil
	}
	*topic, *partition = k.topic, 0
	return l.wrong(a, "the answer to %s does not name the topic and the partition of its request: clients look for their part by these", wire.Find(a.Key()).Name)
}

// produceFirst has the topic's first batch written, once.
func (k *kafkaServer) produceFirst() (err error) {
	if k.batches == nil {
		_, err = k.produce("two teas")
	}
	return err
}

// fetch is a request for what stands in a topic from an offset on.
func (k *kafkaServer) fetch(topic string, id [16]byte, offset int64, wait time.Duration) (*kmsg.FetchRequest, error) {
	r := kmsg.NewPtrFetchRequest()
	if err := k.speak(r); err != nil {
		return nil, err
	}
	t, p := kmsg.NewFetchRequestTopic(), kmsg.NewFetchRequestTopicPartition()
	p.FetchOffset, p.PartitionMaxBytes = offset, 1<<20
	t.Topic, t.TopicID, t.Partitions = topic, id, append(t.Partitions, p)
	r.MaxWaitMillis, r.MinBytes, r.MaxBytes, r.Topics = int32(wait.Milliseconds()), 1, 1<<20, append(r.Topics, t)
	return r, nil
}

// returned checks that an answer to Fetch begins with the batch of this index. It may break
// off anywhere behind that.
func (k *kafkaServer) returned(l *kafkaLine, answer kmsg.Response, first int) error {
	a, want := answer.(*kmsg.FetchResponse), k.batches[first]
	if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		t, p := kmsg.NewFetchResponseTopic(), kmsg.NewFetchResponseTopicPartition()
		p.HighWatermark, p.RecordBatches = k.next, want
		t.Topic, t.TopicID, t.Partitions = k.topic, k.id, append(t.Partitions, p)
		a.Topics = append(a.Topics[:0], t)
		return l.wrong(a, "Fetch of one partition is not answered with one")
	}
	p := &a.Topics[0].Partitions[0]
	if err := k.namesPartition(l, a, &a.Topics[0].Topic, &a.Topics[0].TopicID, &p.Partition); err != nil {
		return err
	}
	got, code := p.RecordBatches, cmp.Or(a.ErrorCode, p.ErrorCode)
	p.RecordBatches, a.ErrorCode, p.ErrorCode = want, 0, 0
	if code != 0 {
		return l.wrong(a, "Fetch is answered with error %d, expected 0", code)
	}
	if len(got) == 0 {
		return l.wrong(a, "Fetch returns nothing, expected the batch of %d bytes that Produce was given", len(want))
	}
	// The leader's epoch is the server's to write, and the CRC leaves it out.
	const epoch, epochEnd = 12, 16
	var all []byte
	for _, b := range k.batches[first:] {
		copy(b[epoch:epochEnd], got[min(len(got), len(all)+epoch):])
		all = append(all, b...)
	}
	if len(got) >= epochEnd && !bytes.Equal(got[:8], want[:8]) {
		return l.wrong(a, "Fetch begins with a batch whose base offset is %d, expected %d. Write a batch's offset into its first 8 bytes, and begin with the batch that has the offset asked for",
			int64(binary.BigEndian.Uint64(got)), binary.BigEndian.Uint64(want))
	}
	if !bytes.HasPrefix(got, want) {
		why := "it is not as it came"
		if _, _, err := batch.Parse(got); err != nil {
			why = plain(err)
		}
		return l.wrong(a, "the batch did not come back byte for byte: %s. Keep batches as they come: only the base offset and the leader's epoch are yours to write, and the CRC covers neither", why)
	}
	if !bytes.HasPrefix(all, got) {
		p.RecordBatches = all
		return l.wrong(a, "behind its first batch Fetch returns something else than the batches that follow it in the partition, each with its own base offset")
	}
	p.RecordBatches = got
	return k.marks(l, a)
}

// marks checks what an answer to Fetch says of its partition, beside the records.
func (k *kafkaServer) marks(l *kafkaLine, a *kmsg.FetchResponse) error {
	p := &a.Topics[0].Partitions[0]
	if mark := p.HighWatermark; mark != k.next {
		p.HighWatermark = k.next
		return l.wrong(a, "Fetch says that the high watermark is %d, expected %d, the offset of the next record: by it consumers know how far behind they are", mark, k.next)
	}
	if stable := p.LastStableOffset; stable != k.next && stable != -1 { // -1: not known
		p.LastStableOffset = k.next
		return l.wrong(a, "Fetch says that the last stable offset is %d, expected %d, the high watermark, as no transaction is open: by it consumers find the partition's end", stable, k.next)
	}
	if replica := p.PreferredReadReplica; replica != -1 {
		p.PreferredReadReplica = -1
		return l.wrong(a, "Fetch names the preferred read replica %d, expected -1 for none: clients drop the records, and ask that broker", replica)
	}
	return nil
}

// readBack fetches the batch that holds an offset.
func (k *kafkaServer) readBack(offset int64, first int) error {
	r, err := k.fetch(k.topic, k.id, offset, k.wait/2)
	if err != nil {
		return err
	}
	l, err := k.connect()
	if err != nil {
		return err
	}
	a, err := ask[*kmsg.FetchResponse](l, r)
	if err != nil {
		return err
	}
	return k.returned(l, a, first)
}

func (k *kafkaServer) fetches() error {
	if err := k.produceFirst(); err != nil {
		return err
	}
	return k.readBack(0, 0)
}

func (k *kafkaServer) goOn() error {
	if err := k.produceFirst(); err != nil {
		return err
	}
	two, err := k.produce("one coffee", "three teas")
	if err != nil {
		return err
	}
	last, err := k.produce("the bill")
	if err != nil {
		return err
	}
	if err := k.readBack(3, last); err != nil {
		return err
	}
	if err := k.readBack(2, two); err != nil {
		return when("offset 2 is in the midst of the batch that begins at 1, so that batch comes whole", err)
	}
	other := &kafkaServer{server: k.server, offered: k.offered}
	return when("another topic has a log of its own", other.fetches())
}

func (k *kafkaServer) unknownTopic() error {
	r, err := k.fetch(k.fresh(), [16]byte{1, 2, 3}, 0, 0)
	if err != nil {
		return err
	}
	want := int16(errUnknownTopic)
	if r.Version > newest[fetchKey] {
		want = errUnknownID
	}
	l, err := k.connect()
	if err != nil {
		return err
	}
	a, err := ask[*kmsg.FetchResponse](l, r)
	if err != nil {
		return err
	}
	if a.ErrorCode != want {
		if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
			t := kmsg.NewFetchResponseTopic()
			t.Topic, t.TopicID = r.Topics[0].Topic, r.Topics[0].TopicID
			t.Partitions = append(t.Partitions, kmsg.NewFetchResponseTopicPartition())
			t.Partitions[0].ErrorCode = want
			a.Topics = append(a.Topics[:0], t)
			return l.wrong(a, "Fetch of a topic that is none is not answered with that topic and its error, expected error %d", want)
		}
		if p := &a.Topics[0].Partitions[0]; p.ErrorCode != want {
			code := p.ErrorCode
			p.ErrorCode = want
			return l.wrong(a, "Fetch of a topic that is none is answered with error %d, expected %d", code, want)
		}
		none, t := kafkaServer{topic: r.Topics[0].Topic, id: r.Topics[0].TopicID}, &a.Topics[0]
		if err := none.namesPartition(l, a, &t.Topic, &t.TopicID, &t.Partitions[0].Partition); err != nil {
			return err
		}
	}
	_, err = l.ask(apiVersions(0))
	return err
}

func (k *kafkaServer) longPoll() error {
	if err := k.produceFirst(); err != nil {
		return err
	}
	r, err := k.fetch(k.topic, k.id, k.next, 2*k.wait)
	if err != nil {
		return err
	}
	l, err := k.connect()
	if err != nil {
		return err
	}
	id, b := k.encode(r)
	if err := l.say(b); err != nil {
		return err
	}
	if early, _ := l.listen(l.moment(300 * time.Millisecond)); early {
		if _, err := l.hear(id, r); err != nil {
			return err
		}
		return l.fault("a Fetch at the end of the partition is answered at once, expected it to wait: it asks for 1 byte at least, and allows %v", 2*k.wait)
	}
	late, err := k.produce("a late tea")
	if err != nil {
		return err
	}
	a, err := l.hear(id, r)
	if err == nil && comeAgain(a) {
		a, err = ask[*kmsg.FetchResponse](l, r)
	}
	if err != nil {
		return when("a record was written while a Fetch waited for it", err)
	}
	if err := k.returned(l, a, late); err != nil {
		return err
	}
	return k.inVain(l)
}

// inVain has a Fetch wait for a record that does not come.
func (k *kafkaServer) inVain(l *kafkaLine) error {
	wait := min(100*time.Millisecond, k.wait/4)
	r, err := k.fetch(k.topic, k.id, k.next, wait)
	if err != nil {
		return err
	}
	situation := fmt.Sprintf("a Fetch allows %v, and no record is written", wait)
	a, err := ask[*kmsg.FetchResponse](l, r)
	if err != nil {
		return when(situation, err)
	}
	if code := a.ErrorCode; code != 0 {
		a.ErrorCode = 0
		return l.wrong(a, "%s: it is answered with error %d, expected 0", situation, code)
	}
	if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
		if p := &a.Topics[0].Partitions[0]; p.ErrorCode != 0 || len(p.RecordBatches) > 0 {
			p.ErrorCode, p.RecordBatches = 0, []byte{}
			return l.wrong(a, "%s: expected an answer without an error and without records", situation)
		}
		t := &a.Topics[0]
		if err := k.namesPartition(l, a, &t.Topic, &t.TopicID, &t.Partitions[0].Partition); err != nil {
			return when(situation, err)
		}
		return when(situation, k.marks(l, a))
	}
	return nil
}

func (k *kafkaServer) lost() error {
	l, err := k.connect()
	if err != nil {
		return err
	}
	_, b := k.encode(apiVersions(0))
	if err := l.say(b[:len(b)-3]); err != nil {
		return err
	}
	l.conn.Close()
	if l, err = k.connect(); err != nil {
		return err
	}
	if _, err := l.ask(apiVersions(0)); err != nil {
		return err
	}
	if err := k.produceFirst(); err != nil {
		return err
	}
	return k.readBack(0, 0)
}

func (k *kafkaServer) listOffsets() error {
	if err := k.produceFirst(); err != nil {
		return err
	}
	r := kmsg.NewPtrListOffsetsRequest()
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	for _, c := range []struct {
		time, want int64
		name       string
	}{{-2, 0, "first"}, {-1, k.next, "next"}} {
		t, p := kmsg.NewListOffsetsRequestTopic(), kmsg.NewListOffsetsRequestTopicPartition()
		p.Timestamp, p.MaxNumOffsets = c.time, 1
		t.Topic, t.Partitions = k.topic, append(t.Partitions, p)
		r.Topics = append(r.Topics[:0], t)
		a, err := ask[*kmsg.ListOffsetsResponse](l, r)
		if err != nil {
			return err
		}
		if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
			return l.fault("ListOffsets of one partition is not answered with one")
		}
		got := &a.Topics[0].Partitions[0]
		if err := k.namesPartition(l, a, &a.Topics[0].Topic, nil, &got.Partition); err != nil {
			return err
		}
		offset := got.Offset
		if r.Version == 0 && len(got.OldStyleOffsets) > 0 {
			offset = got.OldStyleOffsets[0]
		}
		if code := got.ErrorCode; code != 0 || offset != c.want {
			got.ErrorCode, got.Offset, got.OldStyleOffsets = 0, c.want, []int64{c.want}
			return l.wrong(a, "ListOffsets for time %d says offset %d with error %d, expected the %s offset, %d", c.time, offset, code, c.name, c.want)
		}
	}
	return nil
}
