package group

import (
	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/coordinator"
	"grapevine/protocols/kafka/timers"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Coordinator is the group coordinator of a broker, for all partitions of
// __consumer_offsets that it leads.
type Coordinator struct {
	config Config

	partitions coordinator.Partitions[partition]
	groups     int // in all partitions

	timers  timers.Heap[due]
	builder batch.Builder
	outbox  coordinator.Outbox // numbers what is written, and records that are loaded: what came later has the greater number
}

// New returns a Coordinator that leads nothing yet.
func New(config Config) *Coordinator {
	config = config.withDefaults()
	return &Coordinator{config: config, partitions: make([]*partition, config.Partitions)}
}

// Resize says how many partitions __consumer_offsets has: it was created with
// another number than Config's, or has grown, which gives groups to other
// partitions, where nothing is known of them.
func (c *Coordinator) Resize(partitions int32) {
	c.partitions.Resize(partitions, c.Unload)
}

// Handle takes a request from a client. It must be of one of these kinds, in
// any version that names topics by name: JoinGroup, SyncGroup, Heartbeat,
// LeaveGroup, OffsetCommit (to v9), OffsetFetch (to v9), TxnOffsetCommit (to
// v5), DescribeGroups, ListGroups, DeleteGroups, OffsetDelete. Clients name
// themselves by clientID; host is where they are, for DescribeGroups. The
// request is the coordinator's to keep.
func (c *Coordinator) Handle(now int64, token uint64, clientID, host string, req kmsg.Request) {
	switch req := req.(type) {
	case *kmsg.JoinGroupRequest:
		c.join(now, token, clientID, host, req)
	case *kmsg.SyncGroupRequest:
		c.sync(now, token, req)
	case *kmsg.HeartbeatRequest:
		c.heartbeat(now, token, req)
	case *kmsg.LeaveGroupRequest:
		c.leave(now, token, req)
	case *kmsg.OffsetCommitRequest:
		c.commit(now, token, req)
	case *kmsg.TxnOffsetCommitRequest:
		c.commitInTxn(now, token, req)
	case *kmsg.OffsetFetchRequest:
		c.fetch(token, req)
	case *kmsg.DescribeGroupsRequest:
		c.describe(token, req)
	case *kmsg.ListGroupsRequest:
		c.list(token, req)
	case *kmsg.DeleteGroupsRequest:
		c.deleteGroups(now, token, req)
	case *kmsg.OffsetDeleteRequest:
		c.deleteOffsets(now, token, req)
	default:
		panic("group: a request that is not for the group coordinator")
	}
}

// Poll returns the next event, until there is none: a coordinator.Reply, or a
// coordinator.Append to __consumer_offsets.
func (c *Coordinator) Poll() (coordinator.Event, bool) { return c.outbox.Poll() }

// Appended says that the batch of the coordinator.Append with the id is replicated, or
// why not. An id of a partition that was unloaded since is passed over.
func (c *Coordinator) Appended(now int64, id uint64, err *kerr.Error) {
	c.outbox.Appended(now, id, clientError(err))
}

// Deadline returns when Tick is due next; machine.Never: there is nothing to wait for.
func (c *Coordinator) Deadline() int64 { return c.timers.Deadline() }

// Tick does what is due: sessions, rebalances, expiry. It costs nothing when nothing is due.
func (c *Coordinator) Tick(now int64) {
	for t, ok := c.timers.Due(now); ok; t, ok = c.timers.Due(now) {
		switch {
		case t.Of.member != nil && t.Of.member.storing > 0:
			c.watch(now, t.Of.member)
		case t.Of.member != nil:
			c.leaves(now, t.Of.member)
		case t.Of.group != nil:
			c.groupDue(now, t.Of.group)
		default:
			c.expire(now, t.Of.partition)
		}
	}
}

// code returns the error code of err, 0 for nil.
func code(err *kerr.Error) int16 {
	if err == nil {
		return 0
	}
	return err.Code
}
