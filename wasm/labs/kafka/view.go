package kafka

import (
	"strconv"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// world is the cluster as a lab shows it; a lab adds its checks.
func (w *cluster) world(checks ...lab.Check) *lab.World {
	if len(checks) > 0 {
		checks[0] = w.whenTooFar(w.whenCutShort(checks[0]))
	}
	world := &lab.World{
		Net: w.net, End: w.plan.end,
		State: w.state, Inspect: w.inspect, Card: w.card, Remains: w.remains, Talk: w.talk, Doing: w.doing, Say: w.say, Adds: w.adds, Quiet: w.quiet, Trace: w.trace,
		Why:     lab.Reasons{Begin: func() { w.asked = true }, Event: w.whyEvent, Node: w.whyNode, Message: w.whyRecord, Check: w.whyCheck},
		Metrics: w.metrics, Checks: checks,
		Curves:   w.history.Curves(),
		Kinds:    w.shownKinds(),
		Outside:  w.bridged,
		CurveMax: int64(w.plan.records * w.plan.producers),
	}
	w.tell = world
	for i := range w.plan.brokers {
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.brokerID(i), Port: outsidePort, Name: "Kafka",
			Serves: func() bool { return w.unfenced[i] }})
	}
	return world
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateBusy
	stateLeads
	stateApart
	stateFollows
)

// loneStates are those of labs with a single broker.
var loneStates = clusterStates[:stateFollows]

var clusterStates = []lab.State{
	stateIdle:    {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	stateBusy:    {ID: "busy", Label: lab.Text{En: "has records under way or at work", Zh: "有记录在途，或正在处理"}, Shape: "disc", Color: lab.Orange},
	stateLeads:   {ID: "leads", Label: lab.Text{En: "leads partitions", Zh: "持有主副本"}, Shape: "disc", Color: lab.Blue},
	stateApart:   {ID: "apart", Label: lab.Text{En: "does not take part", Zh: "没有参与"}, Shape: "ring", Color: lab.Pink},
	stateFollows: {ID: "follows", Label: lab.Text{En: "only follows", Zh: "只有次级副本"}, Shape: "ring", Color: lab.Blue},
}

// state is what a node is doing.
func (w *cluster) state(node sim.NodeID) uint8 {
	switch role, i := w.split(node); role {
	case roleProducer:
		if s := w.producers.Member(i); s != nil && s.producer != nil {
			switch {
			case s.why != nil:
				return stateApart
			case s.producer.Pending() > 0:
				return stateBusy
			}
		}
	case roleBroker:
		b := w.brokers.Member(i)
		if b == nil || b.broker == nil || !b.unfenced {
			return stateApart
		}
		state := stateIdle
		for _, p := range b.broker.Partitions() {
			switch {
			case internal(p.Topic):
			case p.Leads:
				return stateLeads
			case w.plan.brokers > 1:
				state = stateFollows
			}
		}
		return state
	case roleConsumer:
		r := w.consumers.Member(i)
		switch {
		case r == nil || r.consumer == nil || r.why != nil:
			return stateApart
		case r.busy:
			return stateBusy
		}
	}
	return stateIdle
}

// doing says what a note means for the line of its node in the sequence view.
func (w *cluster) doing(e *sim.Event) lab.Doing {
	switch e.Code {
	case noteTaken:
		return lab.Working
	case noteRead:
		return lab.Resting
	case noteAcked, noteFailed:
		return w.doings.Of(e)
	case noteSent:
		return lab.Waiting
	}
	return lab.Unsaid
}
