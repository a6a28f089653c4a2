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

	// What the lab knows; each may be nil.
	Work   lab.Causes // why the server takes its time
	Queued lab.Causes // why the request, if it has come, is not taken up
	Kept   lab.Causes // the same where it is known to have come, or not to have left: no fault is blamed then
	Unread lab.Causes // why the answer, if it has come, is not taken
}

// First is the first event that passes a test, between Sent and Until.
func (c *Call) First(is func(*sim.Event) bool) *sim.Event {
	return c.Past.First(nil, lab.During(c.Sent, c.Until, is))
}

// Follow finds Began and Done by their notes, for a server that sets a timer when it begins
// and ends when that runs out.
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

// Overdue is why the client has no answer in time: where the call is, and what took long before.
func (c *Call) Overdue() (causes lab.Causes) {
	name, server := Name(c.Order), c.name(c.Server)
	if c.Began != nil && c.Began.At-c.Sent > c.usual()+c.Slack {
		causes = lab.At(c.Began.At, "%s gets to %s only after %v", "过了 %[3]v，%[1]s 才开始处理 %[2]s", server, name, c.Began.At-c.Sent).
			OnlyBecause(c.Held(c.Client, c.Server, c.Sent, c.Began.At), c.Queued)
	}
	if c.Done != nil && c.Done.At > c.Began.At && c.Done.At+c.usual() >= c.Until { // too late for any answer
		causes = lab.All(causes, Worked(c.Past, c.Done, c.Began.At, c.Order, c.Work))
	}
	if round := 2 * c.usual(); c.Began != nil && c.Done == nil && round >= c.Until-c.Sent { // even no work may be too much
		causes = lab.All(causes, lab.At(0, "a request and its answer can take %v on their way alone", "请求和应答光在路上就可能用掉 %v", round).Because(c.Length()))
	}
	return lab.All(causes, c.stands())
}

// TimedOut is why a client gives an attempt up, by the setting of this name.
func (c *Call) TimedOut(setting string) lab.Causes {
	return lab.At(c.Until, "%s has waited %v for the answer to %s, in vain", "%s 等了 %v，仍没有 %s 的应答", c.name(c.Client), c.Until-c.Sent, Name(c.Order)).
		Because(c.Overdue(), c.Past.Setting(setting))
}

// Patience is why the client has not given up: by its settings, unless it is paused, for then
// none of them can make it.
func (c *Call) Patience(settings lab.Causes) lab.Causes {
	return lab.Or(c.Past.Stopped(c.Client, c.Until, c.Until), settings)
}

// travels is why a request or an answer has not been taken yet.
func (c *Call) travels(what lab.Text, from, to sim.NodeID, sent sim.Time, there lab.Causes) lab.Causes {
	switch held := c.HeldUp(what, from, to, sent, c.Until); {
	case held != nil:
		return held
	case there != nil && c.Until >= sent+c.Link.Delay:
		return there
	case c.Until <= sent+c.usual():
		return lab.At(sent, "%s is still on its way to %s", "%s还在去 %s 的路上", what, c.name(to)).Because(c.Length())
	}
	return lab.At(sent, "%s has not been taken by %s", "%s还没有被 %s 接收", what, c.name(to))
}
