package wire

import (
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Clients that never ask ApiVersions, or were told to be as old as Kafka 0.10, send
// and want records in a format that we lack. Kafka 4 lacks it too, and hangs up;
// their users then read "socket disconnected". We say UNSUPPORTED_VERSION of each
// partition that they name.

// answerOld appends the answer to a Produce or a Fetch that is too old.
func (e *UnsupportedVersion) answerOld(dst []byte, a *API) ([]byte, bool) {
	if !e.TooOld() || a.Key != produceKey && a.Key != fetchKey {
		return dst, false
	}
	r, err := a.parse(e.Version, []byte(e.body))
	if err != nil {
		return dst, false
	}
	answer := r.ResponseKind()
	switch r := r.(type) {
	case *kmsg.ProduceRequest:
		if r.Acks == 0 {
			return dst, false // nobody waits for an answer
		}
		o := answer.(*kmsg.ProduceResponse)
		for _, t := range r.Topics {
			refused := kmsg.ProduceResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				refused.Partitions = append(refused.Partitions, kmsg.ProduceResponseTopicPartition{Partition: p.Partition, ErrorCode: kerr.UnsupportedVersion.Code, BaseOffset: -1, LogAppendTime: -1})
			}
			o.Topics = append(o.Topics, refused)
		}
	case *kmsg.FetchRequest:
		o := answer.(*kmsg.FetchResponse)
		for _, t := range r.Topics {
			refused := kmsg.FetchResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				refused.Partitions = append(refused.Partitions, kmsg.FetchResponseTopicPartition{Partition: p.Partition, ErrorCode: kerr.UnsupportedVersion.Code, HighWatermark: -1, RecordBatches: []byte{}})
			}
			o.Topics = append(o.Topics, refused)
		}
	}
	return AppendResponse(dst, e.Correlation, answer), true
}
