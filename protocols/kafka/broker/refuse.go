package broker

import (
	"fmt"

	"grapevine/protocols/kafka/batch"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// refuse says in an answer to Produce why a batch was not taken, and which of its records
// are at fault, if any (KIP-467).
func (b *Broker) refuse(now int64, p *partition, records []byte, err error, slot *kmsg.ProduceResponseTopicPartition) {
	slot.ErrorCode = asCode(err)
	text := ""
	switch h, _, broken := batch.Peek(records); {
	case broken != nil:
	case err == error(kerr.MessageTooLarge) && h.Bytes <= p.maxBatchBytes:
		text = fmt.Sprintf("A batch of %d bytes grows too large for topic %s, which takes up to %d once decompressed and %d in its compression.type: see max.message.bytes",
			h.Bytes, p.topic, p.maxUnpackedBytes(), p.maxBatchBytes)
	case err == error(kerr.MessageTooLarge):
		text = fmt.Sprintf("A batch of %d bytes came, and topic %s takes up to %d: see max.message.bytes", h.Bytes, p.topic, p.maxBatchBytes)
	case err == error(kerr.InvalidRecord), err == error(kerr.InvalidTimestamp):
		if wrong := h.CheckProduced(); wrong != nil {
			text = wrong.Error()
		} else {
			text = p.refusedRecords(now, records, slot)
		}
	}
	if text != "" {
		slot.ErrorMessage = &text
	}
}

// refusedRecords lists the records that the log does not take, and sums up.
func (p *partition) refusedRecords(now int64, records []byte, slot *kmsg.ProduceResponseTopicPartition) (sum string) {
	faults, err := p.log.Faults(now, records)
	if err != nil {
		return err.Error()
	}
	noKey := fmt.Sprintf("Compacted topic cannot accept message without key in topic partition %s", p.dir)
	oldest, latest := p.log.TimestampRange(now)
	for _, f := range faults {
		why := &noKey
		if f.Err == kerr.InvalidTimestamp {
			text := fmt.Sprintf("Timestamp %d is out of range, expected %d to %d: see message.timestamp.before.max.ms and message.timestamp.after.max.ms", f.Timestamp, max(oldest, 0), latest)
			why = &text
		}
		slot.ErrorRecords = append(slot.ErrorRecords, kmsg.ProduceResponseTopicPartitionErrorRecord{RelativeOffset: f.Record, ErrorMessage: why})
	}
	if len(faults) == 0 {
		return ""
	}
	return fmt.Sprintf("%d of the batch's records were refused, record %d first: %s", len(faults), faults[0].Record, *slot.ErrorRecords[0].ErrorMessage)
}
