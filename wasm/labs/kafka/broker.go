package kafka

import (
	"cmp"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/wire"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// brokerNode is a node with a broker.
type brokerNode struct {
	driver.Process[wire.Conn]
	w        *cluster
	member   int
	broker   *broker.Broker
	disk     *disk
	unfenced bool                    // it may lead
	former   *brokerNode             // the last life before this one that had opened its logs; nil: none
	why      error                   // why there is no broker: its disk cannot be used
	windows  map[topicPart]*windowOf // for the card; only looked up
	left     map[topicPart]int64     // of a dead broker: where its logs end on its disk; only looked up
}

// maxVoters is how many brokers, the first ones, are controllers as well.
const maxVoters = 3

func (b *brokerNode) Start(h *sim.Host) {
	if last := b.w.lives[b.member]; last != nil && last.broker != nil {
		b.former = last.keeper()
		b.former.former = nil
	}
	b.w.lives[b.member] = b
	p := &b.w.plan
	config := broker.Config{ID: int32(b.member), ClusterID: "grapevine", Rand: h.Rand, Wall: b.w.date.Wall, FromFirst: true, Settings: withInternalTopics(p.settings, p.brokers),
		OnFenced:  b.w.outside != nil, // the recorded runs of links wait for all replicas
		Listeners: []broker.Listener{{Name: "INSIDE", Host: host(b.member), Port: insidePort}}}
	if len(b.w.outside) > 0 {
		at := b.w.outside[b.member]
		config.Listeners = append(config.Listeners, broker.Listener{Name: "OUTSIDE", Host: at.Host, Port: at.Port})
	}
	for i := range min(p.brokers, maxVoters) {
		config.Voters = append(config.Voters, int32(i))
	}
	b.disk = &disk{Disk: driver.Disk{Disk: b.w.disks.Member(b.member), Host: h}, owner: b}
	if b.broker, b.why = broker.New(int64(h.Now()), config, b.disk); b.why != nil {
		h.Note(noteBroken, 0)
		return
	}
	if b.w.outside != nil { // programs outside may still hold IDs from an earlier bridge with this seed
		b.broker.DateIDs(b.w.date.Wall(0))
	}
	b.Process = driver.Process[wire.Conn]{Machine: machine.FromKafka(b.broker), Accept: b.accept, Window: b.broker.Window, Settle: b.settle, MarksOf: b.w.marksOf(h.Self())}
	b.allowHalfClose()
	h.Listen(insidePort)
	h.Listen(outsidePort)
	b.settle(h)
}

// accept names a connection that came in: those from inside come to the first
// listener, those from outside to the second.
func (b *brokerNode) accept(h *sim.Host, s *sim.Stream) wire.Conn {
	listener := 0
	if s.LocalPort() == outsidePort && len(b.w.outside) > 0 {
		listener = 1
	}
	from := s.From()
	if from != "" {
		from = "/" + from // as Java writes addresses, and Kafka with it
	}
	return b.broker.AcceptFrom(int64(h.Now()), listener, from)
}

// settle hands on what the broker says, until it says nothing more.
func (b *brokerNode) settle(h *sim.Host) {
	for e, ok := b.broker.Poll(); ok; e, ok = b.broker.Poll() {
		switch e.Kind {
		case broker.Dial:
			b.Dial(h, e.Conn, b.w.brokerID(int(e.Node)), insidePort)
		case broker.Send:
			b.Send(h, e.Conn)
		case broker.Room:
			b.Resume(h, e.Conn)
		case broker.Hangup:
			// To a program outside it looks as if nobody listened yet: stock
			// clients try again then, while some take a connection that is closed
			// for a fatal error. Clients within the lab know better.
			s := b.Stream(e.Conn)
			outside := s != nil && s.LocalPort() == outsidePort
			if outside && e.Err == broker.ErrTooEarly {
				b.Reset(e.Conn)
				break
			}
			if outside && e.Err != nil {
				b.advise(e.Err)
			}
			b.Hangup(h, e.Conn)
		case broker.Declined:
			b.advise(e.Err)
		case broker.NotCreated:
			b.tellNotCreated(e.Topic, e.Err)
		default:
			b.w.told(h, b.member, &e)
		}
	}
	b.Arm(h)
}

func (b *brokerNode) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine {
		b.Tick(h)
	}
	b.settle(h)
}

// withInternalTopics configures the topics for committed offsets and for transaction state: one
// partition each, and Kafka's default of three replicas unless the lab sets another number.
// Transactions go on when one replica is missing.
func withInternalTopics(s broker.Settings, brokers int) broker.Settings {
	replicas := int16(min(cmp.Or(int(s.OffsetsReplication), 3), brokers))
	s.OffsetsPartitions, s.OffsetsReplication = 1, replicas
	s.TxnPartitions, s.TxnReplication, s.TxnMinInsync = 1, replicas, min(max(int32(replicas)-1, 1), 2)
	return s
}
