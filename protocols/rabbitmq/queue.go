package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq/raft"
)

// queue is what all nodes know of a queue.
type queue struct {
	number              uint64    // no other queue on this side of a partition has or had it
	alone               [1]*queue // this one: the list of queues that most messages go to
	vhost               *vhost
	name                string
	durable, autoDelete bool
	owner               ref // of an exclusive queue: the connection that alone may use it
	exclusive           bool
	declared            amqp.Table
	settings            settings
	policy              Policy
	leader              int            // the node with its master
	mirrors             []int          // the oldest first
	synced              nodeSet        // those that have all that the master has, and the master
	process             *process       // that has its messages, here; nil: this node has no master and no mirror
	quorum              *quorum        // this node's member of a quorum queue or a stream
	kept                *raft.Saved    // what the disk has of it, until it begins
	across              *link          // by which a leader that is apart has told of itself: see apart.go
	unsureUntil         int64          // so long other nodes, or the disk, may not know of it; 0: they do
	safeFrom            uint64         // see syncFor
	unled               bool           // a new quorum queue, of whose first leader this node has not heard
	held                []func()       // commands that wait for that leader
	moves               uint32         // how often this node's channels have begun anew with it: see isBeforeMove
	missed              missed         // see remind.go
	outbox              line[outgoing] // what was published here, and is not confirmed: see outbox.go

	//lint:ignore U1000 the page is built without disbanded.go
	lacking nodeSet // the nodes of other sides that do not have it
}
