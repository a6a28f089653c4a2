package orders

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Call is one attempt of a call, as far as it had come at an instant: from it all labs
// about calls answer "why is there no answer?". What keeps its bytes is in why_way.go.
type Call struct {
	Way
	Order          int
	Client, Server sim.NodeID
	Sent, Until    sim.Time
	// Began and Done are when the server took it up, and answered; nil: not until then.
	Began, Done *sim.Event
	// Slack is how long a server needs anyway before it takes up what has come.
	Slack sim.Time
	// Work is why the server takes its time; Queued what keeps a request that has come from
	// being taken up, and Unread an answer, as far as the lab knows.
	Work, Queued, Unread lab.Causes
	// Kept is why a request that is known to have come is not taken up: it goes before all faults.
	Kept lab.Causes
}

// About tells a node's notes about an order, or anybody's: for Past.Last and Past.First.
func About(node sim.NodeID, order int, codes ...uint16) func(*sim.Event) bool {
	is := lab.Noted(node, codes...)
	return func(e *sim.Event) bool { return is(e) && Noted(e) == order }
}

// First is the first event of which is says yes, from when the call was sent until it is
// looked at.
func (c *Call) First(is func(*sim.Event) bool) *sim.Event {
	return c.Past.First(nil, func(e *sim.Event) bool { return e.At >= c.Sent && e.At <= c.Until && is(e) })
}

// Follow finds Began and Done, of a server that says when it begins, and sets a timer then.
func (c *Call) Follow(begins uint16, ends ...uint16) *Call {
	if c.Began = c.First(About(c.Server, c.Order, begins)); c.Began != nil {
		ended := About(c.Server, c.Order, ends...)
		c.Done = c.First(func(e *sim.Event) bool { return ended(e) && c.Past.Step(e).Cause == c.Began.Cause })
	}
	return c
}

// Unanswered is why the client has no answer yet, and what lies in store for it.
func (c *Call) Unanswered() lab.Causes {
	causes := c.stands()
	if c.Done != nil || c.cut(c.Client, c.Server, c.Sent) != nil || c.Past.Crashes(c.Client, c.Sent, c.Until) != nil {
		return causes
	}
	return lab.All(causes, lab.At(0, "an answer would not get back now", "现在就算应答也送不回去").OnlyBecause(c.cut(c.Server, c.Client, c.Until)))
}

// stands is where the call is, and why there.
func (c *Call) stands() lab.Causes {
	name, server := Name(c.Order), c.name(c.Server)
	switch crashed := c.Past.Crashes(c.Client, c.Sent, c.Until); {
	case crashed != nil:
		return lab.At(crashed[0].At, "nobody waits for %s any more", "已经没有人在等 %s 了", name).Because(crashed[:1])
	case c.Began == nil && c.Kept != nil:
		return c.Kept
	case c.Began == nil:
		return c.travels(lab.Say("the request for %s", "%s 的请求", name), c.Client, c.Server, c.Sent, c.Queued)
	case c.Done != nil:
		return c.travels(lab.Say("the answer to %s", "%s 的应答", name), c.Server, c.Client, c.Done.At, c.Unread)
	}
	if crashed := c.Past.Crashes(c.Server, c.Began.At, c.Until); crashed != nil {
		return lab.At(c.Began.At, "%s begins %s, and never answers", "%s 开始处理 %s，却没能应答", server, name).Because(crashed[:1])
	}
	return lab.At(c.Began.At, "%s has begun %s, and is not done yet", "%s 已开始处理 %s，但还没做完", server, name).
		Because(c.Work, c.Past.Stopped(c.Server, c.Began.At, c.Until))
}

// Overdue is why the client has no answer in time: also by what took time before.
func (c *Call) Overdue() (causes lab.Causes) {
	name, server := Name(c.Order), c.name(c.Server)
	if c.Began != nil && c.Began.At-c.Sent > c.longest()+c.Slack {
		causes = lab.At(c.Began.At, "%s gets to %s only after %v", "过了 %[3]v，%[1]s 才开始处理 %[2]s", server, name, c.Began.At-c.Sent).
			OnlyBecause(c.Held(c.Client, c.Server, c.Sent, c.Began.At), c.Queued)
	}
	if c.Done != nil && c.Done.At > c.Began.At && c.Done.At+c.longest() >= c.Until { // too late for any answer
		causes = lab.All(causes, Worked(c.Past, c.Done, c.Began.At, c.Order, c.Work))
	}
	return lab.All(causes, c.stands())
}

// TimedOut is why a client gives an attempt up, by the setting of this name.
func (c *Call) TimedOut(setting string) lab.Causes {
	return lab.At(c.Until, "%s has waited %v for the answer to %s, in vain", "%s 等了 %v，仍没有 %s 的应答", c.name(c.Client), c.Until-c.Sent, Name(c.Order)).
		Because(c.Overdue(), c.Past.Setting(setting))
}

// travels is why a request or an answer has not been taken yet.
func (c *Call) travels(what lab.Text, from, to sim.NodeID, sent sim.Time, there lab.Causes) lab.Causes {
	switch held := c.Held(from, to, sent, c.Until); {
	case held != nil:
		return lab.At(sent, "%s is held up or lost on its way to %s", "%s在发往 %s 的路上受阻或丢失", what, c.name(to)).Because(held)
	case there != nil && c.Until >= sent+c.Link.Delay:
		return there
	case c.Until <= sent+c.longest():
		setting := "delay"
		if c.Link.Jitter > c.Link.Delay {
			setting = "jitter"
		}
		return lab.At(sent, "%s is still on its way to %s", "%s还在去 %s 的路上", what, c.name(to)).Because(c.Past.Setting(setting))
	}
	return lab.At(sent, "%s has not been taken by %s", "%s还没有被 %s 接收", what, c.name(to))
}

// Worked is why a server is done with an order at an event, and no sooner.
func Worked(past *lab.Past, done *sim.Event, began sim.Time, order int, work lab.Causes) lab.Causes {
	return lab.At(began, "%[1]s needs %[3]v for %[2]s", "%s 处理 %s 用了 %v", past.World().Net.Name(done.Node), Name(order), done.At-began).
		Because(work, past.Stopped(done.Node, began, done.At))
}

// Begun is the step in which the timer was set that has led to a note.
func Begun(past *lab.Past, e *sim.Event) *sim.Event { return past.Step(past.Step(e)) }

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

// Awaits is why a client waits, by what its call does.
func Awaits(order int, since sim.Time, causes lab.Causes) lab.Causes {
	return lab.At(since, "it waits for the answer to %s", "它在等 %s 的应答", Name(order)).Because(causes)
}

// Twice is why an order is executed once more, of a server that does not look for duplicates.
func Twice(again lab.Causes) lab.Causes {
	return lab.All(again, lab.At(0, "a server executes every request that it gets: it keeps no table of duplicates", "服务器收到请求就执行：它没有去重表"))
}

// Forgot is the crash by which a registry has lost its list, if it was started again after
// one event, which may be nil, and before another.
func Forgot(past *lab.Past, registry sim.NodeID, after, before *sim.Event) lab.Causes {
	start := past.Last(before, func(e *sim.Event) bool { return e.Kind == sim.KindStart && e.Node == registry })
	if start == nil || start.Value == 0 || after != nil && after.ID > start.ID {
		return nil
	}
	return lab.At(start.At, "%s starts again with an empty list, on which everybody has to register anew", "%s 重启后列表是空的，大家都得重新注册", past.World().Net.Name(registry)).
		Because(past.Crashes(registry, start.At-1, start.At))
}
