package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Where brokers listen: for clients, and for one another.
const (
	amqpPort = 5672
	nodePort = 25672
)

// plan is what a run is made of.
type plan struct {
	producers, brokers, consumers int
	messages                      int // of each producer
	every, work, heartbeat        sim.Time
	beatBytes                     int      // of a lane: so much on a stream may be heartbeats alone
	from, late                    sim.Time // when consumers come, and how much later each than the one before
	starts                        sim.Time // when producers publish first; 0: when they can
	slow                          int      // how many times as long the first consumer works; 0: as long
	size, prefetch                int
	noAck, confirms               bool
	recovers                      bool // clients connect again to a broker that no longer answered
	mandatory, persistent         bool
	insists                       bool     // producers publish again what was refused
	bad                           int      // every so-manyth message cannot be worked on; 0: none
	requeue                       bool     // and goes back then
	quorum                        bool     // the queues are quorum queues
	unroutable                    int      // every so-manyth message has a key that no binding has; 0: none
	urgent                        int      // every so-manyth message is; 0: none
	together                      int      // messages make an order; 0: each is for itself
	transacting                   int      // so many of the producers, the first ones, publish in transactions
	rollbacks                     int      // every so-manyth transaction is rolled back; 0: none
	vhosts                        []string // programs connect to them in turn; nil: "/"
	topology                      topology
	cluster                       rabbitmq.Config
	link                          sim.Link
	lane                          string  // begins the names of the roles, where others share the network
	kinds                         []uint8 // and what kinds of packets are called there
}

// arrives is when a consumer comes.
func (p *plan) arrives(member int) sim.Time { return p.from + p.late*sim.Time(member) }

// world is the brokers with their clients, and what somebody knows who sees them all.
type world struct {
	plan      plan
	net       *sim.Network
	first     sim.NodeID
	producers *sim.Hosts[*producer] // the first nodes
	servers   *sim.Hosts[*server]
	consumers *sim.Hosts[*consumer]
	disks     *sim.Disks
	date      messages.Date
	outside   bool       // programs outside take part
	tell      *lab.World // this one, for the Tell that a bridge sets

	messages.History
	push      messages.Push
	became    []became  // of each message, beside what the History says
	queues    []string  // all that there ever were, by their numbers
	troubles  []string  // why brokers have closed channels, each reason once
	removed   []removal // written only for "Why?", as the trail is
	lit       []rabbitmq.Step
	litHost   string // where those are
	hurries   []hurry
	hurried   int      // the first urgent message that waited while others were begun; -1: none
	overtook  bool     // an urgent message has passed others in a queue
	orders    []int    // how many messages each has
	told      []string // the messages of transactions, for notes
	served    []bool   // consumers that ever got a message
	twice     int      // the first message that was worked on again; -1: none
	sharing   messages.Sharing
	apartAt   sim.Time // since when nobody has served; sim.Forever: somebody does
	apart     sim.Time // for how long, at most
	everUp    bool     // somebody has served
	regrouped sim.Time // when a broker last joined a cluster, or took a queue over

	rounds                  map[copyIn]int // how often each could not be worked on; only looked up
	mostRefused, mostRounds int            // the message that consumers have refused most often, and how often
}

// jumboBytes is what a packet holds in a data centre, whose networks take frames of
// 9,000 bytes: a busy broker has many small messages for each node.
const jumboBytes = 8900

func build(seed uint64, p plan) *world { return join(sim.New(seed), p) }

// join adds brokers with their clients to a network.
func join(net *sim.Network, p plan) *world {
	if p.vhosts == nil {
		p.vhosts = vhosts[:1]
	}
	w := &world{plan: p, net: net, first: sim.NodeID(net.Nodes()), served: make([]bool, p.consumers), hurried: -1, twice: -1, apartAt: sim.Forever, rounds: map[copyIn]int{},
		History: messages.New(p.producers, lab.Text{En: "message", Zh: "消息"}, lab.Text{En: "queue", Zh: "队列"})}
	w.push = messages.Push{Trail: messages.Trail{Net: net}, Link: p.link, Heartbeat: p.heartbeat, AutoAck: p.noAck, Quorum: p.quorum,
		Client: w.client, Shut: w.shut, Shutdown: w.shutdown, ChannelClosed: channelClosed, Uncopied: w.unmirrored}
	for _, q := range p.topology.queues {
		w.Group(q.name)
		w.queue(q.name)
	}
	w.producers = sim.NewHosts(p.producers, func(i int) *producer { return &producer{client: client{w: w, vhost: w.vhostOf(i)}, member: i} })
	w.servers = sim.NewHosts(p.brokers, func(i int) *server { return &server{w: w, member: i} })
	w.consumers = sim.NewHosts(p.consumers, func(i int) *consumer { return &consumer{client: client{w: w, vhost: w.vhostOf(i)}, member: i} })
	marks := lab.TransportMarks(kindTransport)
	w.producers.Marks, w.servers.Marks, w.consumers.Marks = marks, marks, marks
	w.producers.Kinds, w.servers.Kinds, w.consumers.Kinds = p.kinds, p.kinds, p.kinds
	if p.lane == "" { // systems that are compared have the same packets
		w.producers.Limits.SegmentBytes, w.servers.Limits.SegmentBytes, w.consumers.Limits.SegmentBytes = jumboBytes, jumboBytes, jumboBytes
	}
	producers := w.net.AddRole(p.lane+"producer", p.producers, w.producers)
	brokers := w.net.AddRole(p.lane+"broker", p.brokers, w.servers)
	w.disks = w.net.AddDisks(brokers, messages.BrokerDisk())
	consumers := w.net.AddRole(p.lane+"consumer", p.consumers, w.consumers)
	for _, c := range [...]sim.RoleID{producers, brokers, consumers} {
		w.net.Connect(c, brokers, p.link)
		if c != brokers {
			w.net.Connect(brokers, c, p.link)
		}
	}
	w.net.Finished, w.net.OnSet = w.over, w.date.Set
	return w
}

// maxNames is how many queues a run tells apart, and how many reasons why a channel was
// closed; those beyond share the last number.
const maxNames = 64

// queue is the number of a queue.
func (w *world) queue(name string) int { return numberOf(&w.queues, name) }

// trouble is the number of a reason why a channel was closed.
func (w *world) trouble(why string) int { return numberOf(&w.troubles, why) }

// numberOf is a name's place among some, to which it is added if it is new.
func numberOf(names *[]string, name string) int {
	if i := slices.Index(*names, name); i >= 0 {
		return i
	}
	if len(*names) < maxNames {
		*names = append(*names, name)
	}
	return len(*names) - 1
}

// broker is a broker's node.
func (w *world) broker(member int) sim.NodeID { return w.first + sim.NodeID(w.plan.producers+member) }

// split says what a node is: one of the three is not nil, before the run has
// begun and for the bridge's nodes none.
func (w *world) split(node sim.NodeID) (p *producer, s *server, c *consumer) {
	i := int(node - w.first)
	if i < w.plan.producers {
		return w.producers.Member(i), nil, nil
	}
	if i -= w.plan.producers; i < w.plan.brokers {
		return nil, w.servers.Member(i), nil
	}
	if i -= w.plan.brokers; i < w.plan.consumers {
		return nil, nil, w.consumers.Member(i)
	}
	return nil, nil, nil
}

// eachBroker visits the brokers that are up.
func (w *world) eachBroker(visit func(member int, b *rabbitmq.Broker)) {
	for i := range w.plan.brokers {
		if s := w.servers.Member(i); s != nil && s.broker != nil && w.net.Up(w.broker(i)) {
			visit(i, s.broker)
		}
	}
}

// eachConsumer visits the consumers that are up.
func (w *world) eachConsumer(visit func(member int, c *consumer)) {
	for i := range w.plan.consumers {
		if c := w.consumers.Member(i); c != nil && w.net.Up(w.consumerID(i)) {
			visit(i, c)
		}
	}
}

// over says that the story is told: all messages are sent, and of those that are
// left in queues none can be worked on.
func (w *world) over() bool {
	last := max(w.Changed, messages.LastAction(w.net))
	if w.net.Now() < max(last, w.plan.arrives(w.plan.consumers-1))+messages.Quiet {
		return false
	}
	for i := range w.plan.producers {
		if w.net.Up(w.first+sim.NodeID(i)) && (w.Made[i] < w.plan.messages || w.Waiting[i] > 0) {
			return false
		}
	}
	done := true
	w.eachBroker(func(_ int, b *rabbitmq.Broker) {
		w.eachQueue(b, func(_ string, q *rabbitmq.QueueState) {
			done = done && !(q.Serves && q.Consumers > 0 && q.Ready+q.Unacked > 0)
		})
	})
	w.eachConsumer(func(_ int, c *consumer) { done = done && len(c.jobs)+len(c.inbox) == 0 && !w.returns(c) })
	return done && !w.awaitsPromotion() && !w.regroups() && !w.mayBegin(last) && !w.awaitsTakers() && !w.awaitsConsumer() && !w.underWay()
}

// hasEnded says that the story is told, that its time is up, or that nothing is left to happen.
// Programs outside set no time, and may always come.
func (w *world) hasEnded() bool {
	return w.over() || !w.outside && (w.net.Now() >= w.length() && !w.mayArrive() || w.net.Next() > sim.Forever)
}

// awaitsPromotion says whether two brokers were parted so lately that they have yet to miss one
// another, to promote a mirror, and to hear from its consumers again.
func (w *world) awaitsPromotion() bool {
	before := max(0, w.net.Now()-sim.Time(w.plan.cluster.TickMicros)-messages.Quiet)
	for i := range w.plan.brokers {
		for j := range i {
			if a, b := w.broker(i), w.broker(j); !lab.Reaches(w.net, a, b) && !lab.Severed(w.net, a, b, before, before) {
				return true
			}
		}
	}
	return false
}

// regroups says whether the brokers, which all reach one another, have yet to serve again: with
// a leader for each quorum queue, and as one cluster, unless they ignore partitions.
func (w *world) regroups() (some bool) {
	for i := range w.plan.brokers {
		s := w.servers.Member(i)
		if s == nil || s.stops || w.plan.brokers == 1 {
			return false
		}
		for j := range i {
			if !lab.Reaches(w.net, w.broker(i), w.broker(j)) {
				return false
			}
		}
		some = some || s.broker == nil || !s.broker.Serves() || w.plan.cluster.Partitions != rabbitmq.Ignore && len(s.broker.Runs()) < w.plan.brokers
	}
	return some || w.elects()
}

// beginsWithin is how long brokers take to start anew, dial and listen for others, beside their links' delays.
const beginsWithin = 7 * sim.Second

// mayBegin says whether brokers that are out of service since an instant may yet serve without those that are away.
func (w *world) mayBegin(since sim.Time) bool {
	if link := &w.plan.link; w.plan.brokers == 1 || w.net.Now() >= since+beginsWithin+40*(link.Delay+link.Jitter) {
		return false
	}
	living, serving := 0, 0
	for i := range w.plan.brokers {
		if s := w.servers.Member(i); s != nil && w.net.Up(w.broker(i)) && !s.stops {
			if living++; s.broker != nil && s.broker.Serves() {
				serving++
			}
		}
	}
	if 2*living > w.plan.brokers {
		return serving == 0 || w.elects()
	}
	return living > 0 && serving == 0 && w.plan.cluster.Partitions != rabbitmq.PauseMinority
}

// elects says whether a quorum queue has no leader.
func (w *world) elects() bool {
	var all, led []string
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		w.eachQueue(b, func(_ string, q *rabbitmq.QueueState) {
			if q.Kind == "quorum" {
				all = append(all, q.Name)
			}
			if q.Leader == member && q.Serves {
				led = append(led, q.Name)
			}
		})
	})
	return slices.ContainsFunc(all, func(name string) bool { return !slices.Contains(led, name) })
}

// awaitsTakers says whether messages wait, and the cluster has changed so lately that consumers
// may have yet to find their queue.
func (w *world) awaitsTakers() bool {
	if w.net.Now() < w.regrouped+messages.Quiet {
		for number := range w.All {
			if w.fateSoFar(number) == inQueue {
				return true
			}
		}
	}
	return false
}

// awaitsConsumer says whether a broker has messages for a consumer that it reaches. In a cluster,
// only one counts that has yet to subscribe: the others may be with the other side of a partition.
func (w *world) awaitsConsumer() (some bool) {
	w.eachBroker(func(self int, b *rabbitmq.Broker) {
		w.eachConsumer(func(member int, c *consumer) {
			waits := func(q rabbitmq.QueueState) bool { return q.Name == c.queue() && q.Ready > 0 }
			comes := !c.resigned() && (w.plan.brokers == 1 || !c.isOpen() || c.asking > 0)
			some = some || comes && b.Serves() && slices.ContainsFunc(b.Queues(c.vhost), waits) && lab.Reaches(w.net, w.consumerID(member), w.broker(self))
		})
	})
	return some
}

// underWay says whether a stream has messages of which nobody keeps a copy.
func (w *world) underWay() (some bool) {
	p := &w.plan
	sends := func(node sim.NodeID, h *sim.Host) bool {
		return messages.UnderWay(w.net, node, h) && lab.UnderWay(w.net, node, h, func(s *sim.Stream) bool { return s.Unacknowledged() > p.beatBytes })
	}
	for i := range p.producers {
		some = some || !p.confirms && sends(w.first+sim.NodeID(i), w.producers.Host(i))
	}
	return some || p.noAck && sends(w.broker(0), w.servers.Host(0))
}

// mayArrive says whether what is underWay may be messages. Long after the last one it is not, if there is
// other talk: a consumer asks for a missing queue for ever, and on a slow link heartbeats overlap.
// Those also end a connection on which a message is stuck.
func (w *world) mayArrive() bool {
	idle, beat := w.net.Now()-w.Changed, w.plan.heartbeat
	return w.underWay() && (idle < shortTick || len(w.troubles) == 0 && (beat == 0 || idle < 3*beat))
}

// returns says whether a consumer is on its way back to a broker that it can reach.
func (w *world) returns(c *consumer) bool {
	if !w.plan.recovers || w.plan.lane != "" || len(w.net.Rules()) > 0 {
		return false
	}
	served := false
	w.eachBroker(func(_ int, b *rabbitmq.Broker) { served = served || b.Serves() })
	return served && (!c.isOpen() || w.net.Now() < c.openedAt+messages.Quiet)
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	return sim.Time(p.messages*p.producers)*(p.every+p.turn()) + p.arrives(p.consumers) + max(p.spare(), p.circling()+shortTick)
}

// spare is the time that a run has for its faults.
func (p *plan) spare() sim.Time {
	return 20*sim.Second + max(sim.Time(p.cluster.TickMicros), shortTick)
}

// turn is how long a consumer takes for a message, with the ways there and back.
func (p *plan) turn() sim.Time { return p.work + 2*(p.link.Delay+p.link.Jitter) + 10*sim.Millisecond }

// circling is how long bad messages take to go round maxRounds times. A classic queue gives the
// same ones again, as many as the prefetch allows; in a quorum queue they all have their rounds.
func (p *plan) circling() sim.Time {
	if p.bad == 0 || !p.requeue || p.noAck {
		return 0
	}
	bad := p.messages * p.producers / p.bad
	if p.prefetch > 0 && !p.quorum {
		bad = min(bad, p.prefetch)
	}
	return sim.Time(bad*maxRounds) * p.turn()
}

// shortTick is the brokers' patience for which every run has time.
const shortTick = 10 * sim.Second
