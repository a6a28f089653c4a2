package messages

import (
	"bytes"
	"slices"
	"strconv"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What answers to "why?" share among queues. Those of brokers that push are in why_push.go.

// Setting says how a parameter is set. In queue/compare one choice stands for all that makes
// a system safe or fast.
func Setting(past *lab.Past, name string) lab.Causes {
	set := past.Setting(name)
	if set == nil && slices.Contains([]string{"ack", "prefetch", "persistent", "confirms", "receipts", "immediate"}, name) {
		return past.Setting("settings")
	}
	return set
}

// About is the test for the notes about a message by the nodes from first to before end:
// other systems may share the network, and their notes the codes.
func About(first, end sim.NodeID, number int, codes ...uint16) func(*sim.Event) bool {
	is := lab.Noted(sim.Nobody, codes...)
	return func(e *sim.Event) bool {
		return is(e) && int(int32(e.Value)) == number && e.Node >= first && e.Node < end
	}
}

// Crash is a node's first crash from one instant until another; nil if there is none.
func Crash(past *lab.Past, node sim.NodeID, from, until sim.Time) *sim.Event {
	return past.First(nil, lab.During(from, until, lab.OfKind(node, sim.KindCrash)))
}

// Started is when a node last started, until an instant.
func Started(past *lab.Past, node sim.NodeID, at sim.Time) sim.Time {
	if e := past.Last(nil, lab.During(0, at, lab.OfKind(node, sim.KindStart))); e != nil {
		return e.At
	}
	return 0
}

// Ordered is the order of the script that an event follows at once; nil if it does not.
func Ordered(past *lab.Past, e *sim.Event) lab.Causes {
	if step := past.Step(e); step.Kind == sim.KindOrder {
		return past.Told(step)
	}
	return nil
}

// Pace is what makes a consumer's work take its time; slow: longer than that of the others.
func Pace(past *lab.Past, slow bool) lab.Causes {
	return lab.All(past.Setting("work"), lab.If(slow, past.Setting("slow")))
}

// Sends is why a program sends a message.
func Sends(past *lab.Past, e *sim.Event) lab.Causes {
	return lab.Or(Ordered(past, e), lab.At(e.At, "its program sends one message after the other", "它的程序一条接一条地发消息").Because(past.Setting("every")))
}

// Progress says how far a producer has come with what it has to send.
func Progress(past *lab.Past, made, of int) lab.Causes {
	if made >= of {
		return lab.At(0, "it has sent all its messages", "它的消息都发完了").Because(past.Setting("messages"))
	}
	return lab.At(0, "it has sent %d of its %d messages so far", "它有 %[2]d 条消息要发，目前发了 %[1]d 条", made, of)
}

// Bad is why nobody can work on a message; a parameter makes some so.
func Bad(past *lab.Past, number int, setting string) lab.Causes {
	return lab.At(0, "#%d is one of the bad messages", "#%d 是一条无法处理的坏消息", number).Because(past.Setting(setting))
}

// OnItsWay says that a message has left for a node, and nothing has stopped it.
func OnItsWay(sent sim.Time, number int, to string) lab.Causes {
	return lab.At(sent, "#%d is on its way to %s", "#%d 正在去 %s 的路上", number, to)
}

// AtWork says that a node is not done with a message yet.
func AtWork(since sim.Time, node string, number int) lab.Causes {
	return lab.At(since, "%s is still at work on #%d", "%s 还在处理 #%d", node, number)
}

// Unfinished says that a crash has taken a message from the node that had got it.
func Unfinished(past *lab.Past, got sim.Time, number int, crash *sim.Event) lab.Causes {
	return lab.At(got, "%s gets #%d, and does not finish it", "%s 收到 #%d，却没有处理完", past.World().Net.Name(crash.Node), number).Because(past.Told(crash))
}

// Carries says whether an event is the sending, the arrival or the death of a packet in which
// a message of a History begins.
func Carries(net *sim.Network, e *sim.Event, number int) bool {
	id := e.ID
	if e.Kind == sim.KindDeliver || e.Kind == sim.KindDrop {
		id = e.Cause
	} else if e.Kind != sim.KindSend {
		return false
	}
	payload, _ := net.Journal.Payload(id)
	return bytes.Contains(payload, []byte("#"+strconv.Itoa(number)+"."))
}
