package swim

import (
	"slices"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why members suspect one another, declare one another faulty, and have different lists.

func (g *group) reasons() lab.Reasons {
	return lab.Reasons{Event: g.whyEvent, Node: g.whyNode, Message: g.whySuspicion, Check: g.whyCheck}
}

// about is the test for the notes of a member, or of anybody, about a node.
func about(by, node sim.NodeID, codes ...uint16) func(*sim.Event) bool {
	is := lab.Noted(by, codes...)
	return func(e *sim.Event) bool { return is(e) && e.Value == int64(node) }
}

// noteIn is the first note of a suspicion with one of these codes; nil if there is none.
func (g *group) noteIn(past *lab.Past, number int, codes ...uint16) *sim.Event {
	if number == 0 {
		return nil
	}
	node, is := g.suspicions[number-1].node, lab.Noted(sim.Nobody, codes...)
	return past.First(nil, func(e *sim.Event) bool {
		return is(e) && (e.Code == noteRefutes && e.Node == node || e.Code != noteRefutes && e.Value == int64(node)) && g.suspicionAt(node, e.At) == number
	})
}

// overloaded says that a node was overloaded at some instant from one until another; nil if it was not.
func overloaded(past *lab.Past, node sim.NodeID, from, until sim.Time) lab.Causes {
	is := lab.Noted(node, noteBusy, noteCalm)
	last := past.Last(nil, func(e *sim.Event) bool {
		if e.Kind == sim.KindCrash && e.Node == node || is(e) && e.Code == noteCalm {
			return e.At < from
		}
		return is(e) && e.At <= until
	})
	if last == nil || last.Code != noteBusy {
		return nil
	}
	return past.Told(last)
}

// between is what kept two members from hearing each other in time.
func between(past *lab.Past, a, b sim.NodeID, from, until sim.Time) lab.Causes {
	return lab.All(past.Between(a, b, from, until), overloaded(past, a, from, until), overloaded(past, b, from, until))
}

// unanswered is why a probe has had no ack until a note: directly, and by helpers once they
// have been asked.
func (g *group) unanswered(past *lab.Past, e *sim.Event) lab.Causes {
	node, asks := sim.NodeID(e.Value), e
	if e.Code != noteAsks {
		asks = past.Last(e, lab.Noted(e.Node, noteAsks))
	}
	if e.Value >= int64(len(g.names)) {
		return nil
	}
	if asks == nil || asks.Value != e.Value {
		return lab.At(e.At, "the probe runs out before %s has read an ack or asked others", "%s 还没读到应答，也没来得及请别的成员，探测就到期了", g.net.Name(e.Node)).
			OnlyBecause(past.Stopped(e.Node, e.At-1, e.At))
	}
	timeout := sim.Time(g.config.TimeoutMicros)
	direct := between(past, e.Node, node, max(asks.At-timeout, 0), e.At)
	if gone := past.Last(e, lab.Noted(node, noteGone, noteJoined)); gone != nil && gone.Code == noteGone {
		direct = lab.All(direct, past.Told(gone))
	}
	direct = lab.Or(g.staysOut(past, node, asks.At-timeout), direct)
	if direct == nil && 2*(g.link.Delay+g.link.Jitter) > timeout {
		direct = lab.At(0, "there and back can take longer than it waits", "一来一回可能比它等的时间还长").
			Because(lab.If(g.link.Delay >= g.link.Jitter, past.Setting("delay")), lab.If(g.link.Delay < g.link.Jitter, past.Setting("jitter")), past.Setting("timeout"))
	}
	causes := lab.At(asks.At, "%s gets no ack from %s in time", "%s 没有按时收到 %s 的应答", g.net.Name(e.Node), g.net.Name(node)).Because(direct)
	if e.Code == noteAsks {
		return causes
	}
	var indirect lab.Causes
	past.First(asks, func(sent *sim.Event) bool {
		if sent.Kind == sim.KindSend && sent.Cause == asks.Cause && uint8(sent.Code) == kindPingReq {
			indirect = lab.All(indirect, between(past, e.Node, sent.Peer, asks.At, e.At), between(past, sent.Peer, node, asks.At, e.At))
		}
		return false
	})
	// What stands in the direct way has been said, and two more are enough.
	indirect = lab.All(direct, indirect)[len(direct):]
	if g.config.Helpers == 0 {
		indirect = past.Setting("helpers")
	}
	causes = lab.All(causes, lab.At(e.At, "no helper brings it one either", "也没有协助者带回应答").OnlyBecause(indirect[:min(len(indirect), 2)]))
	if !g.config.Lifeguard && e.Code != noteOnlyByTCP && overloaded(past, e.Node, asks.At, e.At) != nil {
		return lab.All(causes, lab.At(0, "it does not look for the fault in itself", "它不会先怀疑是自己出了问题").Because(past.Setting("lifeguard")))
	}
	return causes
}

// unrefuted is why a member that suspects an incarnation of a node has had no objection until an instant.
// Only an objection with a higher incarnation answers that.
func (g *group) unrefuted(past *lab.Past, number int, member sim.NodeID, incarnation uint32, until sim.Time) lab.Causes {
	s := &g.suspicions[number-1]
	objection := lab.During(s.from, until, lab.Noted(s.node, noteRefutes))
	if objects := past.First(nil, func(e *sim.Event) bool { return objection(e) && e.Value > int64(incarnation) }); objects != nil {
		return lab.At(objects.At, "%s objects, but %s has not heard that", "%s 反驳了，%s 却还没听到", g.net.Name(s.node), g.net.Name(member)).
			Because(between(past, member, s.node, objects.At, until))
	}
	if s.objected && !past.Whole() {
		return nil // the journal has forgotten when
	}
	var anew lab.Causes
	since := s.from
	if objects := past.Last(nil, objection); objects != nil {
		anew, since = lab.At(objects.At, "%s objects, but is suspected anew after that", "%s 反驳了，之后却再次被怀疑", g.net.Name(s.node)), objects.At
	}
	if stopped := lab.Or(past.Stopped(s.node, until, until), g.staysOut(past, s.node, until)); stopped != nil {
		return lab.All(anew, lab.At(0, "%s cannot object", "%s 无法反驳", g.net.Name(s.node)).Because(stopped))
	}
	return lab.All(anew, lab.At(0, "%s has not heard that it is suspected, so it does not object", "%s 不知道自己被怀疑，也就没有反驳", g.net.Name(s.node)).
		Because(between(past, member, s.node, since, until)))
}

func (g *group) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind == sim.KindSend && uint8(e.Code) == kindPing {
		// Who is overloaded also pings for others when a timer lets it read.
		if past.Step(e).Kind == sim.KindWake && overloaded(past, e.Node, e.At, e.At) == nil && past.Last(e, func(n *sim.Event) bool {
			return n.Cause == e.Cause && n.Kind == sim.KindNote && n.Code == noteAsks
		}) == nil {
			return lab.At(0, "%s probes one member a period", "%s 每个周期探测一个成员", g.net.Name(e.Node))
		}
	}
	if e.Kind != sim.KindNote {
		return nil
	}
	if listed := g.fromList(past, e); listed != nil {
		return listed
	}
	node := sim.NodeID(e.Value)
	switch e.Code {
	case noteAsks, noteSuspects, noteSuspectsToo:
		return g.unanswered(past, e)
	case noteOnlyByTCP:
		return lab.All(g.unanswered(past, e), past.Setting("tcp"))
	case noteDeclares:
		if g.config.SuspicionMult == 0 {
			return lab.All(g.unanswered(past, e), lab.At(0, "a suspect gets no time to object", "疑似故障的成员没有时间反驳").Because(past.Setting("suspicion")))
		}
		number := g.suspicionAt(node, e.At)
		return lab.All(past.Event(g.noteIn(past, number, noteSuspects)), g.unrefuted(past, number, e.Node, g.suspicions[number-1].incarnations[e.At], e.At),
			lab.At(e.At, "the time to object is over", "反驳的时限到了").Because(past.Setting("suspicion")))
	case noteAllKnow:
		return past.Event(past.Last(e, about(sim.Nobody, node, noteDeclares)))
	case noteRefutes:
		if back := g.joins(past, e.Node, e); back != nil && !g.accused(e.Node, e.At) {
			return lab.At(0, "the others' lists still tell of the time before it came back", "其他成员的列表里，记的还是它回来之前的情况").Because(past.Told(back))
		}
		return past.Event(past.Last(e, about(sim.Nobody, e.Node, noteSuspects, noteDeclares)))
	case noteRefuses:
		return g.nameTaken(past, node, e.At)
	case noteGone:
		return past.Event(past.Last(e, lab.Noted(e.Node, noteLeaves)))
	case noteJoined:
		if set := g.joins(past, e.Node, e); set != nil && (g.config.ExchangeMicros+g.config.ReconnectMicros == 0 ||
			e.At <= past.First(set, lab.Noted(e.Node, noteJoined)).At+g.link.Delay+3*g.link.Jitter) { // several may answer
			return lab.At(0, "it has asked the first members for their lists", "它向最早的几个成员要了成员列表").Because(past.Told(set))
		}
		return lab.At(0, "from time to time it exchanges lists with another", "它不时与别的成员交换列表").
			OnlyBecause(lab.If(g.config.ExchangeMicros > 0, past.Setting("exchange")), lab.If(g.config.ReconnectMicros > 0, past.Setting("reconnect")))
	}
	return nil
}

// fromList is why a member accuses a node of which no probe of its own has failed: what another's
// list says of faults it takes for a suspicion. It is nil for all other notes.
func (g *group) fromList(past *lab.Past, e *sim.Event) lab.Causes {
	if !lab.Noted(e.Node, noteSuspects, noteSuspectsToo, noteDeclares)(e) {
		return nil
	}
	node, step := sim.NodeID(e.Value), past.Step(e)
	if step.Kind != sim.KindDeliver || uint8(step.Code) != kindList {
		return nil
	}
	return lab.At(e.At, "the list of %s has %s as suspected or faulty", "在 %s 的列表里，%s 疑似故障或已确认故障", g.net.Name(step.Peer), g.net.Name(node)).
		Because(past.Event(past.Last(e, about(sim.Nobody, node, noteSuspects))))
}

// joins is the order or the restart with which a node last set out to join, before an event
// or now; nil for one that has been a member from the beginning.
func (g *group) joins(past *lab.Past, node sim.NodeID, before *sim.Event) *sim.Event {
	isOrder := past.OrderTo(node)
	return past.Last(before, func(e *sim.Event) bool {
		restarts := e.Node == node && e.Kind == sim.KindStart && e.Value > 0
		return restarts || isOrder(e) && slices.Contains(past.Action(e).Args(), "join") && !g.isIn(past, node, e)
	})
}

// staysOut says so if at an instant the newcomer has restarted and not joined since. The first members rejoin by themselves.
func (g *group) staysOut(past *lab.Past, node sim.NodeID, at sim.Time) lab.Causes {
	if int(node) < g.n {
		return nil
	}
	set := g.joins(past, node, past.First(nil, func(e *sim.Event) bool { return e.At > at }))
	if set == nil || set.Kind != sim.KindStart {
		return nil
	}
	return lab.At(set.At, "%s restarts, and is no member until it is told to join", "%s 重启了，要等到让它加入才是成员", g.net.Name(node)).
		Because(past.LastCrash(node, set.At))
}

// isIn says whether a node is a member at an event, and has not said goodbye. It then ignores the order to join.
func (g *group) isIn(past *lab.Past, node sim.NodeID, e *sim.Event) bool {
	noted, starts := lab.Noted(node, noteJoined, noteLeaves, noteGone), lab.OfKind(node, sim.KindStart)
	last := past.Last(e, func(f *sim.Event) bool { return noted(f) || starts(f) })
	if last == nil || starts(last) {
		return int(node) < g.n
	}
	return last.Code == noteJoined
}

// nameTaken is why a node's name is not given to it.
func (g *group) nameTaken(past *lab.Past, node sim.NodeID, at sim.Time) lab.Causes {
	if int(node) >= len(g.names) {
		return nil
	}
	for other, name := range g.names {
		if owner := sim.NodeID(other); owner != node && name == g.names[node] {
			causes := lab.At(0, "%s and %s go by the same name, and a list has one address for each", "%s 和 %s 用了同一个名称，而列表里一个名称只对应一个地址", g.net.Name(node), g.net.Name(owner))
			if s := g.suspicionAt(owner, at); s > 0 && g.suspicions[s-1].declared {
				return lab.All(causes, lab.At(0, "the name of a faulty member is not free yet", "故障成员的名称还不能重用").Because(past.Setting("reclaim")))
			}
			return causes
		}
	}
	return nil
}

// whySuspicion is why a suspicion has gone as it has.
func (g *group) whySuspicion(past *lab.Past, number int) lab.Causes {
	if number < 1 || number > len(g.suspicions) {
		return nil
	}
	switch s := &g.suspicions[number-1]; {
	case s.over > 0 && s.objected:
		return past.Event(g.noteIn(past, number, noteRefutes))
	case s.over > 0:
		return lab.At(s.over, "all who suspected it have had newer word of it, or are gone themselves", "怀疑过它的成员，或者有了它的新消息，或者自己已经不在了").
			Because(past.Stopped(s.judge, s.over, s.over))
	case s.declared:
		return past.Event(g.noteIn(past, number, noteDeclares))
	}
	suspects := g.noteIn(past, number, noteSuspects)
	if suspects == nil {
		return g.accusedBefore(past, number)
	}
	doubter, incarnation := g.doubter(suspects)
	return lab.All(past.Event(suspects), g.unrefuted(past, number, doubter, incarnation, past.Now()))
}

// doubter is a member that suspects a node now, if possible the one whose note began the suspicion,
// and the incarnation that it suspects.
func (g *group) doubter(suspects *sim.Event) (sim.NodeID, uint32) {
	for i := range len(g.joined) {
		member := sim.NodeID((int(suspects.Node) + i) % len(g.joined))
		if !g.joined[member] {
			continue
		}
		if e := g.member(member).swim.Of(g.names[suspects.Value]); e.State == swim.Suspect {
			return member, e.Incarnation
		}
	}
	return suspects.Node, 0
}

// accusedBefore is for a suspicion that nobody began: old word of an earlier one has come late.
func (g *group) accusedBefore(past *lab.Past, number int) lab.Causes {
	s := &g.suspicions[number-1]
	return lab.At(s.from, "a member hears that %s is suspected", "有成员听说 %s 被怀疑", g.net.Name(s.node)).Because(past.Event(g.noteIn(past, s.before, noteSuspects, noteDeclares)))
}

func (g *group) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	now, number, subject := past.Now(), g.latest[g.subject], g.net.Name(g.subject)
	switch g.state(node) {
	case stateBusy:
		return past.Event(past.Last(nil, lab.Noted(node, noteBusy)))
	case stateSuspect, stateFaulty:
		return g.whySuspicion(past, g.latest[node])
	case stateTCP:
		_, deaf := g.deafTo(node)
		return past.Rules(node, deaf, now, now, "cut udp")
	case stateOutside:
		if gone := past.LastInLife(nil, node, noteGone); gone != nil {
			return past.Event(gone)
		}
		return lab.Or(g.staysOut(past, node, now), lab.At(0, "it has not been told to join", "还没有让它加入"))
	case stateFine:
		if number == 0 {
			return lab.At(0, "nobody has been suspected yet", "还没有成员被怀疑过")
		}
		if s := &g.suspicions[number-1]; s.over > 0 {
			return lab.At(s.over, "the latest suspicion, of %s (#%d), is over", "最近一次怀疑已经结束：%s（#%d）", subject, number).Because(g.whySuspicion(past, number))
		} else if g.member(node).swim.Of(g.names[g.subject]).Since < int64(s.from) {
			return lab.At(0, "word about %s (#%d) travels with probes and acks, and none has brought it here yet", "关于 %s（#%d）的消息靠探测和应答捎带，还没有带到这里", subject, number).
				Because(between(past, node, s.judge, now, now))
		}
		return lab.At(0, "it has newer word of %s than the suspicion (#%d)", "它有 %s 的新消息，比这次怀疑（#%d）更新", subject, number).Because(past.Told(g.noteIn(past, number, noteRefutes)))
	}
	e := g.member(node).swim.Of(g.names[g.subject])
	return g.whyThinks(past, node, g.subject, &e)
}

// whyThinks is how a member has come to suspect a node, or to take it for faulty.
func (g *group) whyThinks(past *lab.Past, member, node sim.NodeID, e *swim.Entry) lab.Causes {
	since, codes := sim.Time(e.Since), []uint16{noteSuspects, noteSuspectsToo}
	if e.State == swim.Faulty {
		codes = []uint16{noteDeclares}
	}
	if own := past.Last(nil, about(member, node, codes...)); own != nil && own.At == since {
		return past.Event(own)
	}
	number := g.suspicionAt(node, since)
	step := past.Last(nil, lab.During(since, since, lab.OfKind(member, sim.KindDeliver, sim.KindWake)))
	switch {
	case step != nil && step.Kind == sim.KindDeliver:
		return lab.At(since, "a packet from %s brings it the word", "%s 发来的数据包捎来了这个消息", g.net.Name(step.Peer)).Because(past.Event(g.noteIn(past, number, codes...)))
	case step != nil && number > 0 && e.State == swim.Faulty && overloaded(past, member, since, since) == nil:
		// Only the first to declare it says so.
		return lab.At(since, "its own wait for an objection from %s is over", "它自己等 %s 反驳的时限到了", g.net.Name(node)).Because(g.unrefuted(past, number, member, e.Incarnation, since))
	}
	return past.Event(g.noteIn(past, number, codes...))
}

func (g *group) whyCheck(past *lab.Past, name string) lab.Causes {
	if name == "no-false-alarm" {
		return past.Event(past.Last(nil, lab.During(g.tally.wrongAt, g.tally.wrongAt, lab.Noted(sim.Nobody, noteDeclares))))
	}
	// The one that the verdict names comes first.
	who, _, _ := g.odd()
	stays, _ := g.staying()
	for i := range len(g.joined) {
		member := sim.NodeID((int(who) + i) % len(g.joined))
		for node := 0; node < len(g.joined) && stays[member]; node++ {
			e := g.member(member).swim.Of(g.names[node])
			if listed := e.State.Here() && e.Addr == g.addrs[node]; listed != stays[node] {
				return g.whyListed(past, member, sim.NodeID(node), &e)
			}
		}
	}
	return nil
}

// probedLate is why the crash of a newcomer may not be known yet; nil for other nodes.
func (g *group) probedLate(past *lab.Past, node sim.NodeID) lab.Causes {
	if int(node) < g.n || g.config.Random || g.config.Insert || g.net.Up(node) || g.seen[node].faulty > 0 || g.names[node] != g.net.Name(node) {
		return nil
	}
	walk := sim.Time(g.n) * sim.Time(g.config.PeriodMicros)
	if set := g.joins(past, node, nil); set == nil || past.Now() > set.At+walk+longestSuspicion(&g.config, g.n) {
		return nil
	}
	return lab.At(0, "members probe a newcomer only after they have been through their old lists, which takes up to %d periods",
		"成员要把原来的列表探测完一遍，才会探测新成员，最多要等 %d 个周期", g.n).Because(past.Setting("insert"))
}

// whyListed is why what a member's list says of a node is not true.
func (g *group) whyListed(past *lab.Past, member, node sim.NodeID, e *swim.Entry) lab.Causes {
	who, whom, now := g.net.Name(member), g.net.Name(node), past.Now()
	apart := between(past, member, node, now, now)
	switch {
	case e.State.Here() && e.Addr == g.addrs[node]:
		why := lab.At(0, "word of that has not reached it yet", "消息还没有传到它").Because(past.StoppedNow(member), overloaded(past, member, now, now))
		if gone := past.Last(nil, lab.Noted(node, noteLeaves, noteGone)); g.net.Up(node) {
			why = lab.All(lab.Or(past.Told(gone), past.LastCrash(node, now)), why,
				lab.At(0, "by itself it finds that out only when it probes %s", "靠它自己，要等探测到 %s 时才会发现", whom))
		} else if seen := g.seen[node]; seen.faulty > 0 {
			why = lab.All(past.Event(g.noteIn(past, g.latest[node], noteDeclares)), why)
		} else if seen.suspect > 0 {
			why = lab.At(0, "%s is only suspected, and still has time to object", "%s 只是疑似故障，反驳的时限还没到", whom).Because(past.Event(g.noteIn(past, g.latest[node], noteSuspects)), past.Setting("suspicion"))
		} else {
			why = lab.All(past.StoppedNow(node), lab.At(0, "no probe of it has run out yet", "对它的探测还没有哪次以失败结束"))
		}
		return lab.At(0, "%s still has %s on its list", "%s 的列表里还有 %s", who, whom).Because(why, g.probedLate(past, node))
	case e.State != swim.Unknown && e.Addr != g.addrs[node]:
		return lab.At(0, "%s does not take %s into its list", "%s 没有把 %s 加入列表", who, whom).Because(g.nameTaken(past, node, now))
	case e.State == swim.Faulty:
		var never lab.Causes
		if now >= g.net.Limit(past.World().End) && now-sim.Time(e.Since) < illPeriods*sim.Time(g.config.PeriodMicros) { // an objection may still come
			never = lab.At(now, "the run's time is up", "运行的时间用完了")
		} else if g.config.ReconnectMicros == 0 && apart == nil { // while they are apart, trying would not help
			never = lab.At(0, "members do not try to reach one that they take for faulty", "成员不会再联系已确认故障的成员").Because(past.Setting("reconnect"))
		}
		return lab.At(sim.Time(e.Since), "%s takes %s for faulty, and has heard no objection since", "%s 认为 %s 已故障，此后没有听到反驳", who, whom).
			Because(g.whyThinks(past, member, node, e), never, apart)
	}
	if set := g.joins(past, member, nil); set != nil && past.First(set, lab.Noted(member, noteJoined)) == nil {
		return lab.At(0, "%s has asked the first members for their lists, and has got none yet", "%s 向最早的几个成员要了成员列表，还没有收到", who).
			Because(past.Told(set), between(past, member, 0, set.At, now))
	}
	var never lab.Causes
	if g.config.ExchangeMicros == 0 {
		never = lab.At(0, "members do not exchange whole lists", "成员之间不交换完整的列表").Because(past.Setting("exchange"))
	}
	if set := g.joins(past, node, nil); set != nil {
		apart = between(past, member, node, set.At, now)
	}
	return lab.At(0, "%s has not heard that %s is there", "%s 不知道 %s 在场", who, whom).Because(
		lab.At(0, "such word travels with probes and acks, and none has brought it", "这种消息靠探测和应答捎带，还没有带到").Because(apart), never)
}
