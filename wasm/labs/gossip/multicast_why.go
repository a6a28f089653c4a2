package gossip

import (
	"strconv"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why a member of gossip/multicast has a message, or has not. Messages are counted from 0 here.

func (m *multicast) reasons() lab.Reasons {
	return lab.Reasons{Event: m.whyEvent, Node: m.whyNode, Message: m.whyMessage,
		Check: func(past *lab.Past, name string) lab.Causes {
			for node := 1; node <= m.config.group && name == "all-hear"; node++ {
				if !m.crashed[node] && m.missed(node, m.messages) > 0 {
					return m.whyLacks(past, sim.NodeID(node), m.firstMissed(sim.NodeID(node)))
				}
			}
			return nil
		}}
}

func (m *multicast) firstMissed(node sim.NodeID) (id int) {
	for m.heard[node].Has(uint64(id)) {
		id++
	}
	return id
}

// gets is the test for the notes with which a node, or anybody, comes to have a message.
func gets(node sim.NodeID, id int) func(*sim.Event) bool {
	is := lab.Noted(node, noteSends, noteHears)
	return func(e *sim.Event) bool {
		return is(e) && (e.Code == noteSends && int(e.Value) == id || e.Code == noteHears && int(e.Value>>32) == id)
	}
}

// wayOf is how a message came to the node that noted it.
func (m *multicast) wayOf(past *lab.Past, note *sim.Event, id int) lab.Causes {
	var way []hop
	for h, sent := hopOf(past, note); sent != nil; h, sent = hopOf(past, note) {
		way, note = append(way, h), past.Last(sent, gets(h.from, id))
	}
	return passedOn(past, "#"+strconv.Itoa(id+1), way, past.Told(note))
}

func (m *multicast) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	switch {
	case e.Kind == sim.KindNote && e.Code == noteHears:
		return m.wayOf(past, e, int(e.Value>>32))
	case e.Kind == sim.KindNote && past.Step(e).Kind == sim.KindWake:
		return lab.At(0, "the source sends one message after the other", "源头一条接一条地发消息").Because(past.Setting("interval"))
	case e.Kind == sim.KindSend:
		payload, _ := past.World().Net.Journal.Payload(e.ID)
		p, _ := gossip.DecodeParcel(payload)
		rule := lab.At(0, "%s passes #%d on, once", "%s 把 #%d 往下传一次", nodeName(e.Node), p.ID+1)
		if m.config.method == "gossip" {
			rule = lab.At(0, "%s repeats #%d for some rounds, to members picked by chance", "%s 连续几轮把 #%d 转告给随机挑的成员", nodeName(e.Node), p.ID+1)
		}
		return rule.Because(m.wayOf(past, past.Last(e, gets(e.Node, int(p.ID))), int(p.ID)))
	}
	return nil
}

func (m *multicast) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	switch state := m.state(node); {
	case state == stateSource:
		return lab.At(0, "all messages begin here", "所有消息都从这里发出")
	case state == stateOutside:
		return lab.At(0, "the messages are for the first members only", "消息只发给排在前面的成员").Because(past.Setting("group"))
	case m.messages == 0:
		return lab.At(0, "the source has sent nothing yet", "源头还没有发过消息").Because(past.StoppedNow(0))
	case state == stateHeard:
		return m.wayOf(past, past.Last(nil, gets(node, m.messages-1)), m.messages-1)
	}
	return m.whyLacks(past, node, m.firstMissed(node))
}

// whyMessage is about the first member without it, one that has never crashed if there is one.
func (m *multicast) whyMessage(past *lab.Past, number int) lab.Causes {
	if number < 1 || number > m.messages {
		return nil
	}
	for _, crashed := range []bool{false, true} {
		for node := 1; node <= m.config.group; node++ {
			if m.crashed[node] == crashed && !m.heard[node].Has(uint64(number-1)) {
				return m.whyLacks(past, sim.NodeID(node), number-1)
			}
		}
	}
	return past.Event(past.Last(nil, gets(sim.Nobody, number-1)))
}

// whyLacks says that a member does not have a message, and why.
func (m *multicast) whyLacks(past *lab.Past, node sim.NodeID, id int) lab.Causes {
	name, c := nodeName(node), &m.config
	lacks := lab.At(0, "%s does not have #%d", "%s 没有 #%d", name, id+1)
	if had := past.Last(nil, gets(node, id)); had != nil {
		return lacks.Because(lab.At(had.At, "%s hears it, but keeps it only in memory", "%s 听到过，但只记在内存里", name).Because(past.LastCrash(node, past.Now())))
	}
	if stopped := past.StoppedNow(node); stopped != nil {
		return lacks.Because(stopped)
	}
	if sent := m.sentAt[id]; lab.Severed(past.World().Net, 0, node, sent, sent) { // no method gets across a cut
		if cut := cutOff(past, node, func(other sim.NodeID) bool { return m.heard[other].Has(uint64(id)) }, false); cut != nil {
			return lacks.Because(cut)
		}
	}
	s := search{past, func(_ uint8, payload []byte) bool {
		p, err := gossip.DecodeParcel(payload)
		return err == nil && int(p.ID) == id
	}, m.sentAt[id]}
	if c.method == "gossip" {
		coming, lost := s.astray(node)
		if coming != nil {
			return lacks.Because(lost, coming)
		}
		if lost == nil {
			lost = s.mostlyLost()
		}
		return lacks.Because(lost, lab.At(0, "each node tells a few members, picked by chance, and none has got through to %s", "每个节点只随机转告几个成员，谁都没有传到 %s", name).
			Because(past.Setting("fanout"), past.Setting("pushes")))
	}
	had, feeders := make([]bool, len(m.heard)), make([][]sim.NodeID, len(m.heard))
	is := gets(sim.Nobody, id)
	past.World().Net.Journal.WalkOn(0, func(e *sim.Event) {
		if is(e) {
			had[e.Node] = true
		}
	})
	for from, list := range c.neighbours {
		for _, to := range list {
			feeders[to] = append(feeders[to], sim.NodeID(from))
		}
	}
	without, _ := upstream(node, feeders, func(from sim.NodeID) bool { return had[from] || m.heard[from].Has(uint64(id)) })
	coming, lost := s.astray(without...)
	var way lab.Causes
	switch {
	case c.method == "tree" && len(without) > 1:
		way = lab.At(0, "the only way to %s leads through %s", "通往 %s 的唯一一条路经过 %s", name, nodeName(without[len(without)-1])).Because(past.Setting("method"))
	case lost != nil && c.method != "flood":
		way = lab.At(0, "only one copy is sent to %s", "发给 %s 的只有一份", name).Because(past.Setting("method"))
	case lost != nil:
		way = lab.At(0, "no other neighbour has brought it to %s", "别的邻居也没有把它传给 %s", name)
	}
	return lacks.Because(way, lost, coming)
}
