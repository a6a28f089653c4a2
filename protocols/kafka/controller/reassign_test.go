package controller

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// To drop an in-sync replica while one that stays is behind would stop producers with acks=all.
func TestFewerReplicasWaitForThoseThatStay(t *testing.T) {
	o := newOne(t).brokers(3).create("t", map[string]string{"min.insync.replicas": "2"}, []int32{1, 2, 3})
	o.alter(1, "t", 0, 1, 3)
	r := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	r.Topics = []kmsg.AlterPartitionAssignmentsRequestTopic{{Topic: "t", Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Replicas: []int32{1, 2}}}}}
	o.call(r)
	o.want("t", 0, "[1 2 3] isr [1 3] +[] -[3] leader 1 epoch 0")
	o.alter(1, "t", 0, 1, 2, 3)
	o.want("t", 0, "[1 2] isr [1 2] leader 1 epoch 1")
}
