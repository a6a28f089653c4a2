package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateBusy
	stateShut
	stateApart
	stateQueueless
)

var nodeStates = []lab.State{
	stateIdle:      {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	stateBusy:      {ID: "busy", Label: lab.Text{En: "holds messages, or works on one", Zh: "手上有消息，或正在处理"}, Shape: "disc", Color: lab.Orange},
	stateShut:      {ID: "shut", Label: lab.Text{En: "a broker that serves nobody", Zh: "不提供服务的代理"}, Shape: "bar", Color: lab.Pink},
	stateApart:     {ID: "apart", Label: lab.Text{En: "has no connection", Zh: "没有连接"}, Shape: "ring", Color: lab.Pink},
	stateQueueless: {ID: "queueless", Label: lab.Text{En: "waits for its queue", Zh: "在等它的队列"}, Shape: "ring", Color: lab.Yellow},
}

func (w *world) state(node sim.NodeID) uint8 {
	p, s, c := w.split(node)
	switch {
	case p != nil:
		switch {
		case !p.isOpen():
			return stateApart
		case w.Made[p.member] < w.plan.messages || w.Waiting[p.member] > 0:
			return stateBusy
		}
	case s != nil:
		if !s.serves() {
			return stateShut
		}
		busy := len(s.broker.Gathered()) > 0
		w.eachQueue(s.broker, func(vhost string, q *rabbitmq.QueueState) {
			_, held := s.broker.Front(vhost, q.Name, 0) // a mirror's copies too
			busy = busy || held > 0 || len(s.broker.Outbox(vhost, q.Name)) > 0
		})
		if busy {
			return stateBusy
		}
	case c != nil:
		if !c.isOpen() {
			return stateApart
		}
		if len(c.jobs)+len(c.inbox) > 0 {
			return stateBusy
		}
		if !c.ready && c.closedFor != "" {
			return stateQueueless
		}
	}
	return stateIdle
}

var packetKinds = []lab.Kind{
	kindPublish:   {ID: "publish", Name: lab.Plain("publish"), Label: lab.Text{En: "basic.publish: a message to an exchange", Zh: "basic.publish：把消息发给交换器"}, Mark: "P", Color: lab.Orange},
	kindDeliver:   {ID: "deliver", Name: lab.Plain("deliver"), Label: lab.Text{En: "basic.deliver: the broker pushes it to a consumer", Zh: "basic.deliver：代理把消息推送给消费者"}, Mark: "D", Color: lab.Yellow},
	kindAck:       {ID: "ack", Name: lab.Plain("ack"), Label: lab.Text{En: "basic.ack: the consumer is done with it", Zh: "basic.ack：消费者处理完了"}, Mark: "A", Color: lab.Blue},
	kindNack:      {ID: "nack", Name: lab.Plain("nack"), Label: lab.Text{En: "basic.nack: it cannot be worked on, or was not taken", Zh: "basic.nack：无法处理，或没有接收"}, Mark: "N", Color: lab.Pink},
	kindConfirm:   {ID: "confirm", Name: lab.Plain("confirm"), Label: lab.Text{En: "basic.ack to a producer: the publisher confirm", Zh: "发给生产者的 basic.ack：生产者确认"}, Mark: "C", Color: lab.Green},
	kindReturn:    {ID: "return", Name: lab.Plain("return"), Label: lab.Text{En: "basic.return: no queue wants it", Zh: "basic.return：没有队列要它"}, Mark: "R", Color: lab.Pink},
	kindControl:   {ID: "control", Name: lab.Text{En: "control", Zh: "控制"}, Label: lab.Text{En: "declaring, binding, consuming and the like", Zh: "声明、绑定、订阅等"}, Mark: "M", Color: lab.Orange},
	kindBeat:      {ID: "beat", Name: lab.Text{En: "heartbeat", Zh: "心跳"}, Label: lab.Text{En: "heartbeat: I am still here", Zh: "心跳：我还在"}, Mark: "H", Color: lab.Grey},
	kindForward:   {ID: "forward", Name: lab.Text{En: "forwarded", Zh: "转发"}, Label: lab.Text{En: "forwarded to or from the node with the queue", Zh: "转发给队列所在的节点，或从那里转回"}, Mark: "F", Color: lab.Yellow},
	kindCopy:      {ID: "copy", Name: lab.Text{En: "copy", Zh: "复制"}, Label: lab.Text{En: "what happened to a message, for mirrors", Zh: "把消息的变化告诉镜像"}, Mark: "K", Color: lab.Blue},
	kindCluster:   {ID: "cluster", Name: lab.Text{En: "cluster", Zh: "集群"}, Label: lab.Text{En: "brokers among themselves: who runs, what is declared", Zh: "代理之间：谁在运行，声明了什么"}, Mark: "B", Color: lab.Grey},
	kindCommit:    {ID: "commit", Name: lab.Text{En: "transaction", Zh: "事务"}, Label: lab.Text{En: "tx.commit, tx.rollback, and the answers", Zh: "tx.commit、tx.rollback 及其应答"}, Mark: "X", Color: lab.Green},
	kindReject:    {ID: "reject", Name: lab.Plain("reject"), Label: lab.Text{En: "basic.reject: it cannot be worked on", Zh: "basic.reject：无法处理"}, Mark: "J", Color: lab.Pink},
	kindTransport: lab.TransportKind,
}

// kinds are those that this run may have.
func (w *world) kinds() (kinds []uint8) {
	for k := range uint8(len(packetKinds)) {
		if w.plan.brokers == 1 && (k == kindForward || k == kindCopy || k == kindCluster) || k == kindReturn && !w.plan.mandatory || k == kindCommit && w.plan.transacting == 0 ||
			k == kindReject && !w.plan.basicReject {
			continue
		}
		kinds = append(kinds, k)
	}
	return kinds
}

func talk(t lab.Talk) lab.Dissect {
	if t.Datagram || t.Port != amqpPort && t.Port != nodePort {
		return nil
	}
	if t.Port == nodePort {
		return rabbitmq.Dissect
	}
	return amqp.Dissect
}

func (w *world) world(checks ...lab.Check) *lab.World {
	var listeners []lab.Listener
	for i := range w.plan.brokers {
		serves := func() bool {
			s := w.servers.Member(i)
			return s != nil && s.serves()
		}
		listeners = append(listeners, lab.Listener{Node: w.broker(i), Port: amqpPort, Name: "AMQP", Serves: serves, Web: true})
	}
	curves := w.Curves()
	curves[1].Label = lab.Text{En: "confirmed", Zh: "已得到生产者确认"} // "acknowledged" is what consumers do
	if w.plan.lane == "" {
		w.net.Overtime = w.plan.overtime()
	}
	all := &lab.World{
		Net: w.net, End: w.length(), State: w.state, Inspect: w.inspect, Card: w.card, Remains: w.remains, Talk: talk, Doing: messages.Doing(noteBegins, noteDone, noteCannot), Say: w.say, Trace: w.trace, Why: w.reasons(),
		Metrics: w.metrics, Checks: checks, CurveMax: int64(w.plan.messages * w.plan.producers), Kinds: w.kinds(),
		Curves: curves, Listeners: listeners, Import: w.importFile, Export: w.exportFile, Quiet: w.mayBeSaved,
	}
	w.tell, all.Outside = all, w.bridged
	return all
}
