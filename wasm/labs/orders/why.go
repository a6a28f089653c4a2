package orders

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The answers to "why?" that all labs about calls give alike. Why a call has no answer is in
// why_call.go, what keeps its bytes in why_way.go, why a connection ends in why_connection.go.

// About is lab.Noted for the notes about one order.
func About(node sim.NodeID, order int, codes ...uint16) func(*sim.Event) bool {
	is := lab.Noted(node, codes...)
	return func(e *sim.Event) bool { return is(e) && Noted(e) == order }
}

// OfNotes makes a lab.Reasons.Event of what a lab knows about its notes. Other events, and
// notes about orders from outside, are left to the journal.
func OfNotes(why func(past *lab.Past, note *sim.Event, order int) lab.Causes) func(*lab.Past, *sim.Event) lab.Causes {
	return func(past *lab.Past, e *sim.Event) lab.Causes {
		if e.Kind != sim.KindNote || Noted(e) < 0 {
			return nil
		}
		return why(past, e, Noted(e))
	}
}

// Worked is why a server is done with an order at an event, and no sooner.
func Worked(past *lab.Past, done *sim.Event, began sim.Time, order int, work lab.Causes) lab.Causes {
	return lab.At(began, "%[1]s needs %[3]v for %[2]s", "%s 处理 %s 用了 %v", past.World().Net.Name(done.Node), Name(order), done.At-began).
		Because(work, past.Stopped(done.Node, began, done.At))
}

// Begun is the step in which the timer was set that has led to a note.
func Begun(past *lab.Past, e *sim.Event) *sim.Event { return past.Step(past.Step(e)) }

// Executed is Worked for a server's note that comes when the timer of its work runs out.
func Executed(past *lab.Past, note *sim.Event, work lab.Causes) lab.Causes {
	return Worked(past, note, Begun(past, note).At, Noted(note), work)
}

// Next is why a program makes a call; nil if the script has asked for it.
func Next(past *lab.Past, e *sim.Event) lab.Causes {
	if past.Step(e).Kind == sim.KindOrder {
		return nil
	}
	return lab.At(e.At, "its program makes one call after the other, and it is time for the next", "它的程序一次接一次地调用，现在轮到下一次")
}

// Rests is why a client has nothing to do.
func Rests(past *lab.Past, finished bool) lab.Causes {
	if finished {
		return lab.At(0, "its program has made all its calls", "它的程序已经做完了全部调用").Because(past.Setting("calls"))
	}
	return lab.At(0, "its program pauses before its next call", "它的程序在等下一次调用的时刻").Because(past.Setting("think"))
}

// Unasked is why a server has nothing to do.
func Unasked() lab.Causes {
	return lab.At(0, "it works only when it is called, and has no call in hand", "它只在被调用时才工作，现在手上没有调用")
}

// KeepsList is why a registry has nothing to do.
func KeepsList() lab.Causes {
	return lab.At(0, "the registry only keeps the list: calls do not pass through it", "注册中心只管列表，调用并不经过它")
}

// Awaits is why a client waits, by what its call does.
func Awaits(order int, since sim.Time, causes lab.Causes) lab.Causes {
	return lab.At(since, "it waits for the answer to %s", "它在等 %s 的应答", Name(order)).Because(causes)
}

// Twice is why an order is executed once more, of a server that does not look for duplicates.
func Twice(again lab.Causes) lab.Causes {
	return lab.All(again, lab.At(0, "a server executes every request that it gets: it keeps no table of duplicates", "服务器收到请求就执行：它没有去重表"))
}

// Left is the order "leave" with which a server has deregistered, before an event or now: the
// first since its start or its last "join", for a further one changes nothing.
func Left(past *lab.Past, server sim.NodeID, before *sim.Event) *sim.Event {
	isOrder, starts := past.OrderTo(server), lab.OfKind(server, sim.KindStart)
	registered := past.Last(before, func(e *sim.Event) bool {
		return starts(e) || isOrder(e) && slices.Contains(past.Action(e).Args(), "join")
	})
	return past.First(registered, isOrder)
}

// Forgot is the crash by which a registry has lost its list, if it was started again after
// one event, which may be nil, and before another.
func Forgot(past *lab.Past, registry sim.NodeID, after, before *sim.Event) lab.Causes {
	start := past.Last(before, lab.OfKind(registry, sim.KindStart))
	if start == nil || start.Value == 0 || after != nil && after.ID > start.ID {
		return nil
	}
	return lab.At(start.At, "%s starts again with an empty list, on which everybody has to register anew", "%s 重启后列表是空的，大家都得重新注册", past.World().Net.Name(registry)).
		Because(past.Crashes(registry, start.At-1, start.At))
}
