package broker

import (
	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/meta"
	"grapevine/protocols/kafka/txn"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// WriteTxnMarkers (key 27)
//
// Behaviour: the marker of a transaction goes from its coordinator to the leaders of
// all partitions that it has touched, and is answered when it is replicated.
//
// Versions: 0 and 1.

// markerWrite is one transaction's marker in one partition.
type markerWrite struct {
	topic    string
	number   int32
	producer int64
	commit   bool
	// who wants to know: a broker that asked, or our own coordinator
	request *markerRequest
	slot    *kmsg.WriteTxnMarkersResponseMarkerTopicPartition
	id      uint64
}

// markerRequest is a WriteTxnMarkers that is not answered yet.
type markerRequest struct {
	call   *call
	answer *kmsg.WriteTxnMarkersResponse
	left   int
}

// writeMarker appends a marker.
func (b *Broker) writeMarker(now int64, w *markerWrite, epoch int16, coordinatorEpoch int32) {
	a := ackWait{what: ackMarker, marker: w}
	p := b.lookup(w.topic, meta.ID{}, w.number)
	if p == nil {
		b.markerDone(now, nil, w, b.unknown(false, w.topic, meta.ID{}, w.number))
		return
	}
	if p.role != leading {
		b.markerDone(now, p, w, kerr.NotLeaderForPartition)
		return
	}
	delete(p.guards, w.producer) // what was verified before is over
	marker := batch.AppendMarker(nil, batch.Marker{Commit: w.commit, CoordinatorEpoch: coordinatorEpoch}, w.producer, epoch, b.config.Wall(now))
	if a.upTo, a.err = b.appendSafely(now, p, marker); a.err == nil {
		e := Event{Kind: Aborts, Topic: p.topic, Part: p.id.Partition, Leading: true, From: a.upTo - 1}
		if w.commit {
			e.Kind = Commits
		}
		b.tell(e)
	}
	b.await(p, a)
}

// markerDone tells what became of a marker.
func (b *Broker) markerDone(now int64, p *partition, w *markerWrite, err *kerr.Error) {
	if err == nil && p.internal == offsetsTopic {
		b.groups.Marker(now, w.number, w.producer, w.commit)
	}
	if w.request == nil {
		b.txns.Marked(now, w.id, w.topic, w.number, err)
		return
	}
	if err != nil {
		w.slot.ErrorCode = err.Code
	}
	if w.request.left--; w.request.left == 0 {
		b.respond(w.request.call, w.request.answer)
	}
}

// sendMarkers has a transaction's markers written, here and elsewhere.
func (b *Broker) sendMarkers(now int64, e txn.Markers) {
	elsewhere := map[int32]*kmsg.WriteTxnMarkersRequest{}
	var nodes []int32
	for _, to := range e.Partitions {
		t := b.image.Topic(to.Topic)
		if t == nil || to.Partition < 0 || int(to.Partition) >= len(t.Partitions) {
			b.txns.Marked(now, e.ID, to.Topic, to.Partition, kerr.UnknownTopicOrPartition)
			continue
		}
		leader := t.Partitions[to.Partition].Leader
		switch leader {
		case -1:
			b.txns.Marked(now, e.ID, to.Topic, to.Partition, kerr.LeaderNotAvailable)
			continue
		case b.config.ID:
			w := &markerWrite{topic: to.Topic, number: to.Partition, producer: e.ProducerID, commit: e.Commit, id: e.ID}
			b.writeMarker(now, w, e.ProducerEpoch, e.CoordinatorEpoch)
			continue
		}
		r := elsewhere[leader]
		if r == nil {
			r = kmsg.NewPtrWriteTxnMarkersRequest()
			m := kmsg.NewWriteTxnMarkersRequestMarker()
			m.ProducerID, m.ProducerEpoch, m.Committed, m.CoordinatorEpoch = e.ProducerID, e.ProducerEpoch, e.Commit, e.CoordinatorEpoch
			r.Markers = append(r.Markers, m)
			elsewhere[leader] = r
			nodes = append(nodes, leader)
		}
		m := &r.Markers[0]
		if n := len(m.Topics); n == 0 || m.Topics[n-1].Topic != to.Topic {
			m.Topics = append(m.Topics, kmsg.WriteTxnMarkersRequestMarkerTopic{Topic: to.Topic})
		}
		last := &m.Topics[len(m.Topics)-1]
		last.Partitions = append(last.Partitions, to.Partition)
	}
	for _, node := range nodes {
		b.ask(now, node, forMarkers, followUp{what: followUpMarkers, id: e.ID}, elsewhere[node], b.config.Settings.RequestMicros)
	}
}

// marked takes another broker's answer, nil: there is none.
func (b *Broker) marked(now int64, id uint64, request *kmsg.WriteTxnMarkersRequest, response *kmsg.WriteTxnMarkersResponse) {
	for _, t := range request.Markers[0].Topics {
		for _, number := range t.Partitions {
			b.txns.Marked(now, id, t.Topic, number, markerError(response, t.Topic, number))
		}
	}
}

func markerError(response *kmsg.WriteTxnMarkersResponse, topic string, number int32) *kerr.Error {
	if response != nil {
		for i := range response.Markers {
			for _, t := range response.Markers[i].Topics {
				for _, p := range t.Partitions {
					if t.Topic == topic && p.Partition == number {
						return kerr.TypedErrorForCode(p.ErrorCode)
					}
				}
			}
		}
	}
	return kerr.NotLeaderForPartition // as good as any that has it tried again
}

func (b *Broker) handleWriteTxnMarkers(now int64, k *call, r *kmsg.WriteTxnMarkersRequest) {
	answer := r.ResponseKind().(*kmsg.WriteTxnMarkersResponse)
	request := &markerRequest{call: k, answer: answer, left: 1}
	for i := range r.Markers {
		m := &r.Markers[i]
		o := kmsg.WriteTxnMarkersResponseMarker{ProducerID: m.ProducerID}
		for _, t := range m.Topics {
			topic := kmsg.WriteTxnMarkersResponseMarkerTopic{Topic: t.Topic, Partitions: make([]kmsg.WriteTxnMarkersResponseMarkerTopicPartition, len(t.Partitions))}
			for j, number := range t.Partitions {
				slot := &topic.Partitions[j]
				slot.Partition = number
				request.left++
				w := &markerWrite{topic: t.Topic, number: number, producer: m.ProducerID, commit: m.Committed, request: request, slot: slot}
				b.writeMarker(now, w, m.ProducerEpoch, m.CoordinatorEpoch)
			}
			o.Topics = append(o.Topics, topic)
		}
		answer.Markers = append(answer.Markers, o)
	}
	if request.left--; request.left == 0 {
		b.respond(k, answer)
	}
}
