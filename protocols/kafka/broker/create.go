package broker

import (
	"errors"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Topics that are created on first use
//
// Behaviour: a topic that a client may create by asking for it, and the two
// that coordinators write to, are asked of the active controller; meanwhile the
// client is told that the topic is unknown or has no leader, or that the coordinator is not
// available, and asks again. Why the controller refuses, only the broker's owner hears.
//
// Left out: creating a topic when Produce or Fetch ask for it.

// internalTopic is which of the coordinators' topics a topic is, if any.
type internalTopic uint8

const (
	_ internalTopic = iota
	offsetsTopic
	txnTopic
)

const (
	offsetsTopicName = "__consumer_offsets"
	txnTopicName     = "__transaction_state"
	// maxCreating is how many topics may wait for the controller.
	maxCreating = 100
)

func internalOf(topic string) internalTopic {
	switch topic {
	case offsetsTopicName:
		return offsetsTopic
	case txnTopicName:
		return txnTopic
	}
	return 0
}

// createOnUse has a topic created, if it may be, and reports whether it will be there soon.
func (b *Broker) createOnUse(now int64, topic string) bool {
	if slices.Contains(b.creating, topic) {
		return true
	}
	if internalOf(topic) == 0 && b.config.Settings.NoAutoCreate || len(b.creating) >= maxCreating {
		return false
	}
	b.creating = append(b.creating, topic)
	b.attend(now, ownCreate)
	return true
}

// creation is the request for what is to be created.
func (b *Broker) creation() kmsg.Request {
	if len(b.creating) == 0 {
		return nil
	}
	r := kmsg.NewPtrCreateTopicsRequest()
	r.TimeoutMillis = int32(b.config.Settings.RequestMicros / 1000)
	s := &b.config.Settings
	for _, name := range b.creating {
		t := kmsg.NewCreateTopicsRequestTopic()
		t.Topic = name
		set := func(name, value string) {
			t.Configs = append(t.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
		}
		switch internalOf(name) {
		case offsetsTopic:
			t.NumPartitions, t.ReplicationFactor = s.OffsetsPartitions, s.OffsetsReplication
			set("cleanup.policy", "compact")
			set("segment.bytes", "104857600")
		case txnTopic:
			t.NumPartitions, t.ReplicationFactor = s.TxnPartitions, s.TxnReplication
			set("cleanup.policy", "compact")
			set("segment.bytes", "104857600")
			set("min.insync.replicas", strconv.Itoa(int(s.TxnMinInsync)))
			set("unclean.leader.election.enable", "false")
		default:
			t.NumPartitions, t.ReplicationFactor = s.Partitions, s.ReplicationFactor
		}
		r.Topics = append(r.Topics, t)
	}
	return r
}

// created takes the controller's answer, and tells of refusals. Nothing is retried: a
// client that still misses its topic will ask for it again.
func (b *Broker) created(now int64, r *kmsg.CreateTopicsResponse) {
	for i := range r.Topics {
		t := &r.Topics[i]
		b.creating = slices.DeleteFunc(b.creating, func(other string) bool { return other == t.Topic })
		if err := kerr.ErrorForCode(t.ErrorCode); t.ErrorMessage != nil && err != nil && err != kerr.TopicAlreadyExists && !kerr.IsRetriable(err) {
			b.tell(Event{Kind: NotCreated, Topic: t.Topic, Err: errors.New(*t.ErrorMessage)})
		}
	}
	if len(b.creating) > 0 {
		b.again(now, ownCreate, retryMicros)
	}
}
