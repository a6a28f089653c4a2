package codec

import (
	"slices"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// call is a pair's order as it stands at an instant; nil if the journal does not reach there.
func (w *world) call(past *lab.Past, pair, number int, until sim.Time) *orders.Call {
	sent := past.Find(w.order(pair, number).packet)
	if sent == nil {
		return nil
	}
	c := &orders.Call{Way: orders.Way{Past: past, Link: w.plan.link, Datagrams: true}, Order: number - 1, Client: sent.Node, Server: sent.Peer, Sent: sent.At, Until: until}
	c.Began = c.First(func(e *sim.Event) bool { return e.Kind == sim.KindDeliver && e.Cause == sent.ID })
	c.Done = c.Began
	return c
}

func (w *world) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote {
		return nil
	}
	switch e.Code {
	case noteWrites:
		if past.Last(e, lab.Noted(e.Node, noteWrites)) == nil {
			return orders.Next(past, e)
		}
		return past.Event(update(past, e.Node, e))
	case noteReads:
		return w.reading(past, past.Step(e))
	case noteUnanswered:
		if c := w.call(past, int(e.Node), w.about(e), e.At); c != nil {
			return c.TimedOut("")
		}
	}
	return nil
}

// update is the note with which a node got the new structure before an event; nil if it had the
// old one. A further update changes nothing, not even after a restart.
func update(past *lab.Past, node sim.NodeID, before *sim.Event) *sim.Event {
	if first := past.First(nil, lab.Noted(node, noteUpdated)); first != nil && first.ID < before.ID {
		return first
	}
	return nil
}

// keys are how the formats tell fields apart.
var keys = [...]lab.Text{
	codec.ByNumber: {En: "number", Zh: "编号"}, codec.ByPosition: {En: "position", Zh: "位置"}, codec.ByName: {En: "name", Zh: "名字"},
}

// arrival is an order as it comes to its server.
type arrival struct {
	came      *sim.Event
	pair      int
	message   []byte
	newWriter bool
	updated   *sim.Event // the server's note; nil: it has the old structure
}

// arrival is nil if the journal no longer has the order's bytes.
func (w *world) arrival(past *lab.Past, came *sim.Event) *arrival {
	payload, _ := w.net.Journal.Payload(came.Cause)
	d, ok := sim.ParseDatagram(payload)
	if !ok {
		return nil
	}
	return &arrival{came: came, pair: int(came.Node) % len(w.pairs), message: d.Data, newWriter: isNewer(d.DestinationPort),
		updated: update(past, came.Node, came)}
}

// read is what the server makes of it, or would make if it took no numbers for doubles.
func (a *arrival) read(p plan, doubles bool) (codec.Reading, []codec.Outcome) {
	p.doubles = doubles
	return p.read(a.pair, p.schema(a.updated != nil), p.schema(a.newWriter), a.message)
}

// reading is why a server makes of an order what it does, when that arrives.
func (w *world) reading(past *lab.Past, came *sim.Event) lab.Causes {
	a := w.arrival(past, came)
	if a == nil {
		return nil
	}
	_, got := a.read(w.plan, w.plan.doubles)
	_, exact := a.read(w.plan, false)
	if slices.EqualFunc(got, exact, func(x, y codec.Outcome) bool { return x.Result == y.Result }) {
		return w.byVersions(past, a)
	}
	rounded := lab.At(came.At, "%s takes every number for a double, which has no room for all digits beyond 2^53", "%s 把数字都当成双精度浮点数，超过 2^53 就存不下所有位数", w.net.Name(came.Node)).
		Because(past.Setting("doubles"), past.Setting("id"))
	return lab.All(rounded, lab.If(codec.Worst(exact) >= codec.Defaulted, w.byVersions(past, a)))
}

// byVersions is what the two programs' structures do to an order, doubles aside.
func (w *world) byVersions(past *lab.Past, a *arrival) lab.Causes {
	p, came, updated, newWriter := &w.plan, a.came, a.updated, a.newWriter
	reading, outcomes := a.read(*p, false)
	format, worst := p.formats[a.pair], codec.Worst(outcomes)
	var versions lab.Causes
	switch writer, reader := w.net.Name(came.Peer), w.net.Name(came.Node); {
	case newWriter == (updated != nil) || p.change.ID == "none":
		return lab.At(came.At, "%s and %s go by the same structure", "%s 和 %s 用的结构定义相同", writer, reader)
	case newWriter:
		versions = lab.At(came.At, "%s writes by the new structure, and %s reads by the old one", "%s 按新版结构定义写，%s 却按旧版读", writer, reader)
		updated = update(past, came.Peer, came)
	default:
		versions = lab.At(came.At, "%s writes by the old structure, and %s reads by the new one", "%s 按旧版结构定义写，%s 却按新版读", writer, reader)
	}
	causes := lab.All(versions.Because(past.Journalled(updated), past.Setting("change")),
		lab.At(0, "in the format “%s” a field is known by its %s, and only the reader's structure says what it means", "“%s”格式只凭%s来认字段，字段的含义全看读的一方的结构定义", nameOf(format), keys[format.By]))
	if worst == codec.Kept {
		return lab.At(came.At, "it finds all its fields, though the versions differ", "虽然版本不同，它要的字段都找得到").Because(causes[1:], past.Setting("change"))
	}
	o := outcomes[slices.IndexFunc(outcomes, func(o codec.Outcome) bool { return o.Result == worst })]
	switch worst {
	case codec.Denied:
		return lab.At(came.At, "the bytes do not fit its structure: %v", "这些字节与它的结构定义对不上：%v", refusal(reading.Err)).Because(causes)
	case codec.Wrong:
		return lab.At(came.At, "it takes %s for the value of %s", "它把 %s 当成了 %s 的值", short(o.Got.String()), o.Def.Name).Because(causes)
	}
	return lab.At(came.At, "it finds no value for %s", "它找不到 %s 的值", o.Def.Name).Because(causes)
}

// whyMessage is about the format in which the order has fared worst, or has not arrived.
func (w *world) whyMessage(past *lab.Past, number int) (causes lab.Causes) {
	worst := len(fates)
	for pair := range w.pairs {
		o := w.order(pair, number)
		if o == nil || o.read && o.fate() >= worst {
			continue
		}
		switch c := w.call(past, pair, number, past.Now()); {
		case c == nil:
		case c.Began != nil:
			worst, causes = o.fate(), w.reading(past, c.Began)
		default:
			c.Until = max(c.Sent, min(c.Until, c.Sent+w.plan.patience())) // what comes later has no bearing on it
			return c.Unanswered()
		}
	}
	return causes
}

func (w *world) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	switch c, r := w.split(node); {
	case c != nil && c.waits:
		if call := w.call(past, c.member, len(w.pairs[c.member].orders), past.Now()); call != nil {
			return orders.Awaits(call.Order, call.Sent, call.Unanswered())
		}
	case c != nil:
		return orders.Rests(past, w.pairs[c.member].finished)
	case r != nil && r.knows:
		if came := past.Last(nil, lab.OfKind(node, sim.KindDeliver)); came != nil {
			return w.reading(past, came)
		}
	case r != nil:
		return lab.At(0, "no order has come since it started", "它启动以来还没有收到订单").Because(past.Silence(node, sim.NodeID(r.member), past.Now()))
	}
	return nil
}

// whyCheck is about the first reading that has broken it.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	result := codec.Denied
	switch name {
	case "nothing-lost":
		result = codec.Defaulted
	case "nothing-wrong":
		result = codec.Wrong
	}
	reads := lab.Noted(sim.Nobody, noteReads)
	first := past.First(nil, func(e *sim.Event) bool { return reads(e) && codec.Result(e.Value) == result })
	if first == nil && result == codec.Defaulted {
		return w.lostUnnoted(past)
	}
	return past.Event(first)
}

// lostUnnoted is why a value is lost in an order that also has a wrong one: a note tells only the worst.
func (w *world) lostUnnoted(past *lab.Past) lab.Causes {
	came := past.First(nil, func(e *sim.Event) bool {
		if e.Kind != sim.KindDeliver || uint8(e.Code) != kindOrder {
			return false
		}
		a := w.arrival(past, e)
		if a == nil {
			return false
		}
		_, exact := a.read(w.plan, false)
		return codec.Worst(exact) == codec.Defaulted
	})
	if came == nil {
		return nil
	}
	return w.byVersions(past, w.arrival(past, came))
}
