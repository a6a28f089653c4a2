package compare

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/activemq"
	"grapevine/wasm/labs/kafka"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/rabbitmq"
	"grapevine/wasm/labs/zeromq"
	"grapevine/wasm/sim"
)

// system is one of those that are compared.
type system struct {
	id, name         string
	broker, consumer string // its roles; no broker: there is none
	color            string
	join             func(*sim.Network, *messages.Load) *messages.Lane
}

var systems = [...]system{
	{"kafka", "Kafka", "kafka-broker", "kafka-consumer", lab.Orange, kafka.Join},
	{"rabbitmq", "RabbitMQ", "rabbitmq-broker", "rabbitmq-consumer", lab.Blue, rabbitmq.Join},
	{"activemq", "ActiveMQ", "activemq-broker", "activemq-consumer", lab.Green, activemq.Join},
	{"zeromq", "ZeroMQ", "", "zeromq-pull", lab.Pink, zeromq.Join},
}

// world is the systems on their network.
type world struct {
	load  *messages.Load
	net   *sim.Network
	end   sim.Time // when the time is up
	lanes [len(systems)]*messages.Lane
	at    []spot         // by role
	asked *messages.Lane // while a node's state is explained: its lane. whyMessage then asks only that one
}

// spot is a role's place: in which lane, and where there.
type spot struct {
	lane, place int
}

func newWorld(load *messages.Load, seed uint64) *world {
	w := &world{load: load, net: sim.New(seed)}
	for i := range systems {
		w.lanes[i] = systems[i].join(w.net, load)
		w.end = max(w.end, w.lanes[i].World.End)
		for place := range w.lanes[i].Roles {
			w.at = append(w.at, spot{i, place})
		}
	}
	w.net.Finished = w.over
	return w
}

// over says that every lane's story is told. Kafka's lane does not know of records that slow packets
// are bringing to its broker, so they are waited for here, and get the time to be read.
func (w *world) over() bool {
	if slices.ContainsFunc(w.lanes[:], func(l *messages.Lane) bool { return !l.Over() }) {
		return false
	}
	l := w.lanes[0]
	if _, broker := w.net.Role(l.Roles[1]); len(left(l)) > 0 && l.Expects(w.net, broker.First, 0) {
		l.AwaitedUntil = w.net.Now() + messages.Quiet
	}
	return w.net.Now() >= l.AwaitedUntil
}

// lane is that of a node, and which of its roles the node has: 0 is the producer's, the
// last one the consumers'.
func (w *world) lane(node sim.NodeID) (l *messages.Lane, place int) {
	at := w.at[w.net.RoleOf(node)]
	return w.lanes[at.lane], at.place
}

func (w *world) world() *lab.World {
	world := &lab.World{
		Net: w.net, End: w.end, Card: w.card, Remains: w.card, Adds: w.adds, Metrics: w.metrics, Checks: w.checks(), Why: w.reasons(), CurveMax: int64(w.load.Messages),
		State:   func(node sim.NodeID) uint8 { l, _ := w.lane(node); return l.World.State(node) },
		Inspect: func(node sim.NodeID) []lab.Fact { l, _ := w.lane(node); return l.World.Inspect(node) },
		Say:     func(e *sim.Event) lab.Text { l, _ := w.lane(e.Node); return l.World.Say(e) },
		Trace: func(number int) lab.Trace {
			var names []string
			var traces []lab.Trace
			for i, l := range w.lanes {
				names, traces = append(names, systems[i].name), append(traces, l.World.Trace(number))
			}
			return lab.Beside(names, traces)
		},
		Doing: func(e *sim.Event) lab.Doing {
			if l, _ := w.lane(e.Node); l.World.Doing != nil {
				return l.World.Doing(e)
			}
			return lab.Unsaid
		},
		Talk: func(t lab.Talk) lab.Dissect {
			for _, l := range w.lanes { // each has ports of its own
				if dissect := l.World.Talk(t); dissect != nil {
					return dissect
				}
			}
			return nil
		},
	}
	for i, l := range w.lanes {
		world.Curves = append(world.Curves, lab.Curve{ID: systems[i].id, Label: lab.Say("worked on: %s", "已处理：%s", systems[i].name), Color: systems[i].color,
			Measure: func() int64 { return int64(done(l)) }})
	}
	return world
}

// kinds and states are those of messages.Lane.
var kinds = []lab.Kind{
	messages.LaneMessage:   {ID: "message", Name: lab.Text{En: "message", Zh: "消息"}, Label: lab.Text{En: "a message, on its way to a consumer", Zh: "消息，正送往消费者"}, Mark: "M", Color: lab.Orange},
	messages.LaneAck:       {ID: "ack", Name: lab.Text{En: "acknowledgement", Zh: "确认"}, Label: lab.Text{En: "a consumer is done with it (Kafka: commits, and other words with the group)", Zh: "消费者处理完了（Kafka：提交偏移量等与消费者组的往来）"}, Mark: "A", Color: lab.Blue},
	messages.LaneConfirm:   {ID: "confirm", Name: lab.Text{En: "receipt", Zh: "回执"}, Label: lab.Text{En: "the broker tells the producer that it has it", Zh: "代理告诉生产者：收到了"}, Mark: "R", Color: lab.Green},
	messages.LaneAsk:       {ID: "ask", Name: lab.Text{En: "question", Zh: "询问"}, Label: lab.Text{En: "a consumer asks for more: in Kafka alone", Zh: "消费者来拉取消息，只有 Kafka 这样做"}, Mark: "F", Color: lab.Yellow},
	messages.LaneControl:   {ID: "control", Name: lab.Text{En: "control", Zh: "控制"}, Label: lab.Text{En: "greetings, heartbeats and the like", Zh: "握手、心跳等"}, Mark: "C", Color: lab.Grey},
	messages.LaneTransport: lab.TransportKind,
}

var states = []lab.State{
	messages.LaneIdle:  {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	messages.LaneBusy:  {ID: "busy", Label: lab.Text{En: "at work", Zh: "工作中"}, Shape: "disc", Color: lab.Orange},
	messages.LaneApart: {ID: "apart", Label: lab.Text{En: "has no connection", Zh: "没有连接"}, Shape: "ring", Color: lab.Pink},
}
