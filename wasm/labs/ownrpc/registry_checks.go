package ownrpc

import (
	"cmp"

	"grapevine/wasm/lab"
)

// checkDeadCalls says that crashed servers are taken off the lists in time.
func (w *registryWorld) checkDeadCalls() lab.Check {
	bound := w.plan.bound()
	return lab.Check{
		Name: "dead-calls", Kind: lab.Always, Counts: true,
		Claim: lab.Say("No server is called any more when it has been dead for %v: a lease, a refresh, a timeout, and what messages take.",
			"服务器崩溃后过了 %v（租约、刷新间隔和超时，再加消息在路上的时间），就没有人再调用它。", bound),
		Holds: func() bool { return w.tally.deadFor <= bound },
		Detail: func() lab.Text {
			switch t := &w.tally; {
			case t.begun == 0:
				return noCallSent
			case t.answered == 0 && t.deadFor <= bound:
				return lab.Say("none of the %d calls got its answer in time; %s", "%d 次调用都没有及时得到应答；%s", lab.Count(t.begun), t.callsToDead())
			}
			return w.tally.callsToDead()
		},
	}
}

var noCallSent = lab.Text{En: "no call was sent", Zh: "没有发出过调用"}

// callsToDead says how many there were, and which came longest after its server's crash.
func (t *registryTally) callsToDead() lab.Text {
	switch t.toDead {
	case 0:
		return lab.Text{En: "nobody called a dead server", Zh: "没有人调用过已崩溃的服务器"}
	case 1:
		return lab.Say("1 call, #%d, went to a dead server, %v after the crash", "有 1 次调用（#%d）发给了已崩溃的服务器，在崩溃 %v 后", t.deadest, t.deadFor)
	}
	return lab.Say("%d calls went to a dead server, #%d as late as %v after the crash", "有 %d 次调用发给了已崩溃的服务器，最晚的是 #%d，在崩溃 %v 后", lab.Count(t.toDead), t.deadest, t.deadFor)
}

// checkAddresses says that nobody who knew servers is left without.
func (w *registryWorld) checkAddresses() lab.Check {
	return lab.Check{
		Name: "addresses", Kind: lab.Always,
		Claim: lab.Text{En: "A client that has once known a server always has one to call.", Zh: "客户端只要得到过服务器列表，就总有服务器可调用。"},
		Holds: func() bool { return w.tally.noServer == 0 },
		Detail: func() lab.Text {
			if w.tally.noServer == 0 && w.tally.begun == 0 {
				return noCallSent
			}
			if w.tally.noServer == 0 && w.tally.early > 0 {
				return lab.Say("calls not sent because their clients had not heard of any server yet: %d; no other met an empty list",
					"有 %d 次调用没有发出，当时客户端还没有得知任何服务器；其余调用都没有遇到空列表", lab.Count(w.tally.early))
			}
			if w.tally.noServer == 0 {
				return lab.Say("no call met an empty list; the oldest in use was %v old", "没有哪次调用遇到空列表；用过的列表最旧的是 %v 前的", w.tally.oldest)
			}
			return lab.Say("#%d could not be sent: its client had an empty list", "#%d 没有发出：客户端的列表变空了", w.tally.firstNoServer)
		},
	}
}

// checkUsersStay says that users keep their servers when another comes or goes.
func (w *registryWorld) checkUsersStay() lab.Check {
	return lab.Check{
		Name: "users-stay", Kind: lab.Always,
		Claim: lab.Text{En: "When one server comes or goes, at most twice its fair share of the users change servers.",
			Zh: "一台服务器上线或下线时，换服务器的用户不超过它应得份额的两倍。"},
		Holds: func() bool { return w.tally.movedBadly == 0 },
		Detail: func() lab.Text {
			if w.tally.movedOf == 0 && w.tally.movedOtherwise {
				return lab.Text{En: "users moved only when several servers came or went at once, which is not counted", Zh: "只有多台服务器同时上线或下线时才有用户换过服务器，这种情况不算在内"}
			}
			if w.tally.movedOf == 0 {
				return lab.Text{En: "nobody had to change", Zh: "没有人需要换"}
			}
			return lab.Say("%d of %s changed servers when one of %d servers came or went", "%[3]d 台服务器中有一台上线或下线时，%[2]s 个用户中有 %[1]d 个换了服务器", cmp.Or(w.tally.movedBadly, w.tally.movedMost), lab.Counted(w.plan.users, "user"), w.tally.movedOf)
		},
	}
}
