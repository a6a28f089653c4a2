package gossip

import (
	"slices"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why a site knows the news, or does not, and why it spreads it no more. Among very many the
// journal forgets soon, so the sites' own memory is asked wherever it knows.

func (p *population) reasons() lab.Reasons {
	return lab.Reasons{Event: p.whyEvent, Check: p.whyCheck,
		Node: func(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
			switch p.sites[node].State() {
			case gossip.Susceptible:
				return p.whyDeaf(past, node)
			case gossip.Infective:
				return p.whyKnows(past, node, nil)
			}
			return lab.All(p.whyRemoved(past, past.Last(nil, lab.Noted(node, noteRemoved))), p.whyKnows(past, node, nil))
		},
		Message: func(past *lab.Past, number int) lab.Causes {
			if number != 1 {
				return nil
			}
			return p.whyCheck(past, "all")
		}}
}

func (p *population) is(state gossip.State) func(sim.NodeID) bool {
	return func(node sim.NodeID) bool { return p.sites[node].State() == state }
}

func (p *population) knows(node sim.NodeID) bool { return p.sites[node].State() != gossip.Susceptible }

func bringsNews(kind uint8, _ []byte) bool {
	return gossip.RumorType(kind) == gossip.RumorPush || gossip.RumorType(kind) == gossip.RumorReply
}

func (p *population) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	switch {
	case e.Kind == sim.KindNote && e.Code == noteRemoved:
		return p.whyRemoved(past, e)
	case e.Kind == sim.KindNote:
		return p.whyKnows(past, e.Node, &sim.Event{ID: e.ID + 1})
	case e.Kind != sim.KindSend || past.Step(e).Kind != sim.KindWake:
		return nil
	case gossip.RumorType(e.Code) == gossip.RumorPush:
		return lab.At(0, "%s has the news, and tells others once a period", "%s 知道消息，每个周期都去告诉别人", p.net.Name(e.Node)).Because(p.whyKnows(past, e.Node, e))
	case gossip.RumorType(e.Code) == gossip.RumorKnock:
		return lab.At(0, "%s has to knock before each contact", "%s 每次联系别人都要先敲门", p.net.Name(e.Node)).Because(past.Setting("limit"))
	}
	return lab.At(0, "%s asks for news once a period", "%s 每个周期都去问有没有新消息", p.net.Name(e.Node)).Because(past.Setting("mode"))
}

// whyKnows is who told a site, and who told that one: before an event, or now.
func (p *population) whyKnows(past *lab.Past, node sim.NodeID, before *sim.Event) lab.Causes {
	var way []hop
	for {
		note, s := past.Last(before, lab.Noted(node, noteHeard)), &p.sites[node]
		h, sent := hopOf(past, note)
		hops := int64(s.Hops)
		switch {
		case note != nil:
			hops = note.Value
		case before != nil && past.LastCrash(node, past.Now()) != nil: // what it remembers may be of a later life
			return passedOn(past, "#1", way, nil)
		}
		origin := lab.At(0, "the news begins at %s", "消息从 %s 开始", p.net.Name(0))
		switch {
		case hops == 0:
			return passedOn(past, "#1", way, origin)
		case len(way) == maxHopsTold && hops > 1 || sent == nil && int64(s.Hops) != hops:
			return passedOn(past, "#1", way, lab.At(h.at, "%s hears #1, at step %d from its origin", "%s 听到 #1，离源头 %d 步", p.net.Name(node), hops).Because(origin))
		case sent == nil:
			h, sent = hop{from: sim.NodeID(s.Source), to: node}, &sim.Event{}
		}
		way, node, before = append(way, h), h.from, sent
	}
}

// whyRemoved is the stop rule, at the note with which a site followed it, if that is kept.
func (p *population) whyRemoved(past *lab.Past, note *sim.Event) lab.Causes {
	c, at := &p.config, sim.Time(0)
	if note != nil {
		at = note.At
	}
	if c.View != nil {
		return lab.At(at, "it is through with all whom it knows, and tells nobody twice", "认识的节点都轮过了，而它不会告诉同一个节点两次")
	}
	var rule, last lab.Causes
	switch {
	case c.Stop == gossip.Coin && c.Memory == gossip.Blind:
		rule = lab.At(at, "after each contact, useful or not, it tosses a coin, which now says stop", "不管有没有用，它每联系一次就抛一次硬币，这次的结果是停止")
	case c.Stop == gossip.Coin:
		rule = lab.At(at, "after each useless contact it tosses a coin, which now says stop", "每次无效联系之后它都抛一次硬币，这次的结果是停止")
	case c.Memory == gossip.Blind:
		rule = lab.At(at, "it counts all contacts, useful or not, and has reached %d", "不管有没有用，每次联系它都计数，现在满 %d 次了", c.K)
	default:
		rule = lab.At(at, "it counts useless contacts in a row, and has reached %d", "连续的无效联系满 %d 次了", c.K)
	}
	if h, sent := hopOf(past, note); sent != nil && c.Memory == gossip.Feedback {
		last = lab.At(h.at, "%s answers that it has heard already", "%s 反馈说早就知道了", p.net.Name(h.from))
	}
	if c.Memory == gossip.Blind {
		last = past.Setting("memory")
	}
	return rule.Because(last, past.Setting("k"))
}

// whyDeaf is why a site has not heard.
func (p *population) whyDeaf(past *lab.Past, node sim.NodeID) lab.Causes {
	if stopped := past.StoppedNow(node); stopped != nil {
		return stopped
	}
	name, c := p.net.Name(node), &p.config
	s := search{past: past, carries: bringsNews}
	var forgot lab.Causes
	if crash := past.LastCrash(node, past.Now()); crash != nil {
		if heard := past.Last(nil, lab.Noted(node, noteHeard)); heard != nil {
			forgot, s.since = lab.At(heard.At, "%s hears it, but keeps it only in memory", "%s 听到过，但只记在内存里", name).Because(crash), heard.At
		} else if !past.Whole() {
			forgot = lab.At(0, "%s has come back knowing nothing", "%s 重启后什么都不记得", name).Because(crash)
		}
	}
	coming, lost := s.astray(node)
	if coming != nil {
		return lab.All(forgot, lost, coming)
	}
	if cut := cutOff(past, node, p.knows, c.Mode == gossip.Pull || c.Limit > 0); cut != nil {
		if slices.ContainsFunc(cut[0].Causes, func(c lab.Cause) bool { return c.At > 0 && c.At == p.cutForGood }) {
			cut = cut.Because(past.Setting("heal"))
		}
		return lab.All(forgot, cut)
	}
	if c.View != nil && c.View.Sight != gossip.Full {
		return lab.All(forgot, p.stuckInViews(s, node))
	}
	if lost == nil && c.Mode != gossip.Push {
		lost = past.Event(past.Last(nil, func(e *sim.Event) bool {
			return e.Kind == sim.KindDrop && e.Peer == node && e.At >= s.since && gossip.RumorType(e.Code) == gossip.RumorPull
		}))
	}
	if lost == nil {
		lost = s.mostlyLost()
	}
	if c.Mode != gossip.Push && forgot == nil {
		forgot = lab.At(0, "for a while %s cannot ask", "%s 有一阵没法去问", name).OnlyBecause(past.Stopped(node, 0, past.Now()))
	}
	switch {
	case p.infective == 0 && (p.net.InFlight() == 0 || p.silent()):
		return lab.All(forgot, lost, p.whySilent(past), p.doubled(past))
	case c.Mode == gossip.Push:
		coming = lab.At(0, "partners are picked by chance, and none that spreads it has got through to %s yet", "伙伴是随机挑的，正在传播的节点还没有联系上 %s", name)
	default:
		coming = lab.At(0, "partners are picked by chance, and %s has not got through to one that spreads it yet", "伙伴是随机挑的，%s 还没有联系上正在传播的节点", name)
	}
	return lab.All(forgot, lost, coming.Because(allStopped(past, p.is(gossip.Infective))))
}

// stuckInViews is why the news has not come along the few ways that lead to a site.
func (p *population) stuckInViews(s search, node sim.NodeID) lab.Causes {
	past, view := s.past, p.config.View
	feeders := make([][]sim.NodeID, len(p.sites))
	for from := range p.sites {
		for i := range view.Degree() {
			to := view.Peer(from, i)
			feeders[to] = append(feeders[to], sim.NodeID(from))
		}
	}
	settings := past.Setting("view")
	if view.Sight != gossip.Grid {
		settings = lab.All(settings, past.Setting("peers"))
	}
	var names []string
	for _, from := range feeders[node] {
		names = append(names, p.net.Name(from))
	}
	if names == nil {
		return lab.At(0, "nobody knows %s", "没有节点认识 %s", p.net.Name(node)).Because(settings)
	}
	heard := make([]bool, len(p.sites))
	p.net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind == sim.KindNote {
			heard[e.Node] = true
		}
	})
	without, border := upstream(node, feeders, func(from sim.NodeID) bool { return heard[from] || p.knows(from) })
	coming, stuck := s.astray(without...)
	for _, h := range border {
		from, to := p.net.Name(h.from), p.net.Name(h.to)
		switch {
		case coming == nil && p.is(gossip.Infective)(h.from) && !p.hasPassed(h):
			coming = lab.At(0, "%s spreads it, and has not come to %s yet", "%s 正在传播，还没轮到 %s", from, to).Because(past.StoppedNow(h.from))
		case stuck == nil && !p.knows(h.from):
			stuck = lab.At(0, "%s, which knows %s, has forgotten the news", "认识 %[2]s 的 %[1]s 已经忘了消息", from, to).Because(past.LastCrash(h.from, past.Now()))
		}
	}
	switch {
	case stuck != nil || coming != nil:
	case border == nil:
		stuck = lab.At(0, "no way leads to these from anybody that has heard", "从听说过的节点出发，没有路通到它们")
	default:
		stuck = lab.At(0, "%s is past %s already, and tells nobody twice", "%s 已经轮过了 %s，不会再告诉一次", p.net.Name(border[0].from), p.net.Name(border[0].to))
	}
	return lab.All(lab.At(0, "%s can hear it only from %s", "%s 只能从 %s 那里听说", p.net.Name(node), lab.Some(names)).Because(settings), stuck, coming)
}

// hasPassed reports whether a site's walk through its view has been at a peer.
func (p *population) hasPassed(h hop) bool {
	for i := range int(p.sites[h.from].Sent) {
		if p.config.View.Peer(int(h.from), i) == int(h.to) {
			return true
		}
	}
	return false
}

// whySilent is how the last sites that spread the news came to stop.
func (p *population) whySilent(past *lab.Past) lab.Causes {
	var tired, crashed *sim.Event
	spreads := make([]bool, len(p.sites))
	p.net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind == sim.KindNote {
			if spreads[e.Node] = e.Code == noteHeard; e.Code == noteRemoved {
				tired = e
			}
		} else if e.Kind == sim.KindCrash && spreads[e.Node] {
			spreads[e.Node], crashed = false, e
		}
	})
	var causes lab.Causes
	if tired != nil {
		causes = lab.At(tired.At, "%s is the last to give up", "%s 最后一个停止传播", p.net.Name(tired.Node)).Because(p.whyRemoved(past, tired))
	}
	if crashed != nil {
		causes = lab.All(causes, lab.At(crashed.At, "%s crashes while it spreads it", "%s 在传播途中崩溃", p.net.Name(crashed.Node)))
	}
	return lab.At(0, "nobody spreads it any more", "已经没有节点在传播").Because(causes)
}

// doubled says so if the network has made two of some news, and that tires its sender.
func (p *population) doubled(past *lab.Past) lab.Causes {
	if p.config.Memory != gossip.Feedback || p.config.Stop == gossip.Never {
		return nil
	}
	copied := past.Last(nil, func(e *sim.Event) bool { return e.Kind == sim.KindCopy && bringsNews(uint8(e.Code), nil) })
	return lab.At(0, "news that arrives twice is answered as known, and so counts as a useless contact", "消息重复到达时，对方会回答早已知道，这也算一次无效联系").
		OnlyBecause(past.Event(copied))
}

// whySpreads is why a site has not lost interest.
func (p *population) whySpreads(past *lab.Past, node sim.NodeID) lab.Causes {
	causes, name := past.StoppedNow(node), p.net.Name(node)
	last := past.Last(nil, func(e *sim.Event) bool {
		return (e.Kind == sim.KindDrop || e.Kind == sim.KindDeliver) && (e.Node == node || e.Peer == node)
	})
	if last != nil && last.Kind == sim.KindDrop && p.config.Memory == gossip.Feedback {
		causes = lab.All(causes, lab.At(0, "a contact without feedback does not count", "没有反馈的联系不算数").Because(past.Event(last)))
	}
	rule := lab.At(0, "its coin has not said stop yet", "它还没抛出“停止”")
	if p.config.Stop == gossip.Counter {
		rule = lab.At(0, "its counter stands at %d of %d", "它的计数是 %d，满 %d 才停", p.sites[node].Count, p.config.K)
	}
	return lab.At(0, "%s still spreads it", "%s 还在传播", name).Because(rule, causes)
}

func (p *population) whyCheck(past *lab.Past, name string) lab.Causes {
	if name == "quiet" || name == "drops" {
		if node, found := firstNode(p.net, p.is(gossip.Infective)); found {
			return p.whySpreads(past, node)
		}
		return p.whySilent(past)
	}
	if node, found := firstNode(p.net, p.is(gossip.Susceptible)); found && name != "log" {
		return lab.At(0, "%s has not heard", "%s 没有听说", p.net.Name(node)).Because(p.whyDeaf(past, node))
	}
	last := past.Last(nil, lab.Noted(sim.Nobody, noteHeard))
	if last == nil {
		return nil
	}
	var lost, slow lab.Causes
	if name == "log" {
		lost = search{past: past, carries: bringsNews}.mostlyLost()
		if p.link.Delay+p.link.Jitter > p.period {
			slow = lab.At(0, "a packet can take longer than a round", "一个数据包在路上的时间可能超过一轮").
				Because(lab.If(p.link.Delay >= p.link.Jitter, past.Setting("delay")), lab.If(p.link.Delay < p.link.Jitter, past.Setting("jitter")), past.Setting("period"))
		}
		if h, sent := hopOf(past, last); sent != nil {
			slow = lab.All(slow, past.Rules(h.from, h.to, sent.At, sent.At, "slow"))
		}
	}
	return lab.All(lab.At(last.At, "%s is the last to hear", "%s 最后一个听到", p.net.Name(last.Node)).Because(past.WhyEvent(last)), lost, slow)
}
