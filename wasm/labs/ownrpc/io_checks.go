package ownrpc

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *ioWorld) checkAnswered() lab.Check {
	late := func() (sum int) {
		for _, t := range w.tallies {
			sum += t.late
		}
		return sum
	}
	return lab.Check{
		Name: "answered", Kind: lab.Always,
		Claim: lab.Say("Every request is answered within %v.", "每个请求都在 %v 内得到应答。", w.plan.limit),
		Holds: func() bool { return late() == 0 && w.asleep() == sim.Nobody },
		Detail: func() lab.Text {
			if client := w.asleep(); late() == 0 && client != sim.Nobody {
				return lab.Say("%s is paused, and has had no answer within %v", "%s 暂停了，过了 %v 还没有拿到应答", w.net.Name(client), w.plan.limit)
			}
			if late() == 0 {
				slowest := w.tallies[0]
				for _, t := range w.tallies {
					if t.asked == 0 {
						return lab.Say("%s/0 was sent no request", "没有请求发给 %s/0", ioRoles[t.model])
					}
					if t.slowest > slowest.slowest {
						slowest = t
					}
				}
				said := lab.Say("the slowest answer took %v, at %s/0", "最慢的应答用了 %v，来自 %s/0", slowest.slowest, ioRoles[slowest.model])
				halved := slowest.halved
				if halved == 0 || len(w.tallies) > 1 { // side by side, what matters is which server is slow
					return said
				}
				return lab.Say("%d "+lab.Plural(halved, "frame was", "frames were")+" sent in two halves, %v apart; counted from a frame's last byte, %s",
					"有 %d 个帧分成两半、相隔 %v 发出；从整个帧发完算起，%s", lab.Count(halved), ioHalfWait, said)
			}
			for _, t := range w.tallies {
				switch {
				case t.late == 0:
				case t.lostFirst && t.lateFirst > 0:
					return lab.Say("#%d to %s/0 gets no answer: its connection was lost", "发给 %[2]s/0 的 #%[1]d 得不到应答：连接断了", t.lateFirst, ioRoles[t.model])
				case t.lostFirst:
					return lab.Say("a request to %s/0 gets no answer: its connection was lost", "发给 %s/0 的一个请求得不到应答：连接断了", ioRoles[t.model])
				case t.lateFirst > 0:
					return lab.Say("#%d to %s/0 had no answer within %v", "发给 %[2]s/0 的 #%[1]d 过了 %[3]v 还没有应答", t.lateFirst, ioRoles[t.model], w.plan.limit)
				default:
					return lab.Say("a request to %s/0 had no answer within %v", "发给 %s/0 的一个请求过了 %v 还没有应答", ioRoles[t.model], w.plan.limit)
				}
			}
			return lab.Text{}
		},
	}
}

func (w *ioWorld) checkAccepted() lab.Check {
	return lab.Check{
		Name: "accepted", Kind: lab.Always,
		Claim: lab.Text{En: "No connection is turned away.", Zh: "没有连接被拒绝。"},
		Holds: func() bool {
			for _, t := range w.tallies {
				if t.refused > 0 {
					return false
				}
			}
			return true
		},
		Detail: func() lab.Text {
			for _, t := range w.tallies {
				if t.refused > 0 && !t.whenFull.noMemory {
					return lab.Say("%s/0 had no room for another connection: its %d "+lab.Plural(w.plan.pool, "thread was", "threads were")+" taken, and its queue was full", "%s/0 再也容不下新连接：%d 个线程都被占用，排队的连接也已达上限",
						ioRoles[t.model], lab.Count(w.plan.pool))
				}
				if t.refused > 0 {
					return lab.Say("%s/0 had no room for another connection: %d "+lab.Plural(t.threadsMax, "thread", "threads")+", %d MiB of memory in use", "%s/0 再也容不下新连接：已有 %d 个线程，用了 %d MiB",
						ioRoles[t.model], lab.Count(t.threadsMax), lab.Count(t.memoryMax>>20))
				}
			}
			return lab.Text{En: "none was turned away for want of room", Zh: "没有连接因为容不下而被拒绝"}
		},
	}
}
