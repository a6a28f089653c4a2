package kafka

import (
	"fmt"
	"slices"
	"strings"

	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// The ports of a broker: brokers and clients of the run come to the first, the
// bridge's to the second, and learn other addresses there.
const (
	insidePort  = 9092
	outsidePort = 9094
)

// cluster is the world of these labs.
type cluster struct {
	plan    plan
	net     *sim.Network
	first   sim.NodeID
	history history
	doings  lab.Doings

	producers  *sim.Hosts[*producerNode] // the first nodes
	brokers    *sim.Hosts[*brokerNode]
	consumers  *sim.Hosts[*consumerNode]
	disks      *sim.Disks             // of the brokers
	tables     *sim.Hosts[*tableNode] // the very first node, if there is one
	tableDisks *sim.Disks
	inTxn      []txnRecords // of the producers
	txnEnded   sim.Time     // when a producer last heard the end of a transaction; 0: never

	unfenced []bool        // by broker: it has been unfenced at least once
	lives    []*brokerNode // of each broker, the last one that has begun
	surveyed *survey       // the last one

	fetched sim.Time // when a full segment last came to a client that no fault held up, if the plan has a lull

	twin     func() *cluster // builds it once more; nil in a twin, and in a lane of queue/compare
	forecast *forecast       // the last one

	race *race // of queue/kafka-disk; a field, because snapshots do not reach what only closures hold

	asked  bool   // the run is played to answer "why?"
	unsent []int  // if asked: the records that an abort has taken out of their producer's queue
	trims  []trim // if asked: the deletions from logs whose size is limited
	lost   []int  // the acknowledged records that their partition's latest leader lacks, in order

	outside []client.Address // where the bridge lets programs reach the brokers
	tell    *lab.World       // this one, for the Tell that a bridge sets
	date    messages.Date
}

func newCluster(seed uint64, p plan) *cluster {
	twin := func() *cluster {
		w := join(sim.New(seed), p)
		if p.idle > 0 { // the race has a fixed length
			w.net.Overtime = sim.Overtime{Orders: []string{orderMore, orderRecord}, Each: p.perRecord(), Grace: messages.Grace}
		}
		return w
	}
	w := twin()
	w.twin = twin
	return w
}

// join adds a cluster with its clients to a network.
func join(net *sim.Network, p plan) *cluster {
	if p.disk == (sim.DiskPhysics{}) {
		p.disk = sim.HardDisk()
	}
	if !p.table { // the race has timeouts of its own
		p.awaitMembers()
		p.lengthenTimeouts()
	}
	w := &cluster{plan: p, net: net, first: sim.NodeID(net.Nodes()), history: newHistory(p.producers, p.size), unfenced: make([]bool, p.brokers),
		lives: make([]*brokerNode, p.brokers), inTxn: make([]txnRecords, p.producers)}
	w.producers = sim.NewHosts(p.producers, func(i int) *producerNode { return &producerNode{w: w, member: i} })
	w.brokers = sim.NewHosts(p.brokers, func(i int) *brokerNode { return &brokerNode{w: w, member: i} })
	w.consumers = sim.NewHosts(p.consumers, func(i int) *consumerNode {
		return &consumerNode{w: w, member: i, group: w.history.Group(w.groupName(i))}
	})
	marks := lab.TransportMarks(kindTransport)
	w.producers.Marks, w.brokers.Marks, w.consumers.Marks = marks, marks, marks
	w.producers.Kinds, w.brokers.Kinds, w.consumers.Kinds = p.kinds, p.kinds, p.kinds
	var roles []sim.RoleID
	add := func(name string, count int, role sim.Role) {
		if count > 0 {
			roles = append(roles, w.net.AddRole(p.lane+name, count, role))
		}
	}
	if p.table {
		w.tables = sim.NewHosts(1, func(int) *tableNode { return &tableNode{w: w} })
		w.tables.Marks = marks
		add("table", 1, w.tables)
		w.tableDisks = w.net.AddDisks(roles[0], p.disk)
	}
	add("producer", p.producers, w.producers)
	add("broker", p.brokers, w.brokers)
	w.disks = w.net.AddDisks(roles[len(roles)-1], p.disk)
	add("consumer", p.consumers, w.consumers)
	for _, from := range roles {
		for _, to := range roles {
			w.net.Connect(from, to, p.link)
		}
	}
	w.net.Finished, w.net.OnSet = w.over, w.date.Set
	return w
}

// groupName is a consumer's group, or its own name if it reads alone.
func (w *cluster) groupName(consumer int) string {
	if name := w.plan.group(consumer); name != "" {
		return name
	}
	return clientID(consumer)
}

func (w *cluster) consumerID(member int) sim.NodeID {
	return w.brokerID(w.plan.brokers + member)
}

// clientID is how a consumer's client calls itself.
func clientID(consumer int) string { return fmt.Sprintf("consumer-%d", consumer) }

func (w *cluster) brokerID(member int) sim.NodeID { return w.producerID(w.plan.producers + member) }

func (w *cluster) producerID(member int) sim.NodeID {
	if w.plan.table {
		member++
	}
	return w.first + sim.NodeID(member)
}

type nodeRole uint8

const (
	roleOutside nodeRole = iota // a node of the bridge
	roleTable
	roleProducer
	roleBroker
	roleConsumer
)

// split is a node's role, and its number in that role.
func (w *cluster) split(node sim.NodeID) (role nodeRole, member int) {
	p := &w.plan
	n := int(node) - int(w.producerID(0))
	switch {
	case n < 0:
		return roleTable, 0
	case n < p.producers:
		return roleProducer, n
	case n < p.producers+p.brokers:
		return roleBroker, n - p.producers
	case n < p.producers+p.brokers+p.consumers:
		return roleConsumer, n - p.producers - p.brokers
	}
	return roleOutside, 0
}

// host is a broker's name in the network's own addresses.
func host(member int) string { return fmt.Sprintf("broker-%d", member) }

// find is the node behind an address that a client was told; false: nobody is there.
func (w *cluster) find(name string) (sim.NodeID, bool) {
	for i := range w.plan.brokers {
		if name == host(i) {
			return w.brokerID(i), true
		}
	}
	if w.plan.table && name == tableHost {
		return w.first, true
	}
	return 0, false
}

// writesTable says whether a producer writes to the table.
func (w *cluster) writesTable(member int) bool {
	return w.plan.table && member == w.plan.producers-1
}

// bootstrap are the addresses that clients are given.
func (w *cluster) bootstrap() (all []client.Address) {
	for i := range w.plan.brokers {
		all = append(all, client.Address{Host: host(i), Port: insidePort})
	}
	return all
}

// usualRetention and usualSegment are the lab's, where nobody asks for others.
const (
	usualRetention = 600 * sim.Second
	usualSegment   = 1_000_000
)

// open says whether clients may come. Where partitions are to be shared out
// among all brokers, they wait for the last of these.
func (w *cluster) open() bool { return !w.plan.whole || !slices.Contains(w.unfenced, false) }

// openPause is how long a client waits before it looks again.
const openPause = 50 * sim.Millisecond

// topicsOf are the topics that a consumer reads.
func (w *cluster) topicsOf(consumer int) []string {
	if reads := w.plan.reads; reads != nil {
		return reads(consumer)
	}
	return w.plan.topics
}

// topic is the number of a topic's name; -1 for those that are not of the plan.
func (w *cluster) topic(name string) int { return slices.Index(w.plan.topics, name) }

// internal tells Kafka's own topics.
func internal(topic string) bool { return strings.HasPrefix(topic, "__") }

// partitionsOf are all partitions of the topics that a consumer reads.
func (w *cluster) partitionsOf(consumer int) (all []client.TopicPartition) {
	for _, topic := range w.topicsOf(consumer) {
		for part := range w.plan.settings.Partitions {
			all = append(all, client.TopicPartition{Topic: topic, Partition: part})
		}
	}
	return all
}

// replicas is how many replicas a partition has.
func (w *cluster) replicas() int {
	return max(1, min(int(w.plan.settings.ReplicationFactor), w.plan.brokers))
}

// minInsync is how many of them have to be in sync. As Kafka does, brokers ask for no more
// than there are.
func (w *cluster) minInsync() int { return min(int(w.plan.settings.MinInsync), w.replicas()) }

// members are the consumers of a group.
func (w *cluster) members(group int) (nodes []sim.NodeID) {
	for i := range w.plan.consumers {
		if w.history.Group(w.groupName(i)) == group {
			nodes = append(nodes, w.consumerID(i))
		}
	}
	return nodes
}

func (w *cluster) groupOf(consumer sim.NodeID) int {
	_, member := w.split(consumer)
	return w.history.Group(w.groupName(member))
}

func (w *cluster) producerOf(number int) sim.NodeID {
	return w.producerID(int(w.history.All[number].Producer))
}
