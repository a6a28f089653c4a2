package gossip

import (
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why a store has the newest version of a key, or has not.

func (r *replicas) reasons() lab.Reasons {
	return lab.Reasons{Event: r.whyEvent, Node: r.whyNode, Check: r.whyCheck}
}

// versionIn is the version of a key that a packet brings: an empty store takes whatever comes.
func versionIn(payload []byte, key string) gossip.Version {
	var empty gossip.Replica
	_ = empty.Receive(payload) // what is no message brings nothing
	e, _ := empty.Store.Get(key)
	return e.Version
}

func (r *replicas) search(past *lab.Past, key int, v gossip.Version) search {
	return search{past: past, carries: func(kind uint8, payload []byte) bool {
		return (kind == kindPush || kind == kindReply) && versionIn(payload, keyName(key)) == v
	}}
}

// took is the note with which a node came to have a version, before an event.
func (r *replicas) took(past *lab.Past, node sim.NodeID, before *sim.Event, packed int64) (note *sim.Event) {
	key, v := unpackVersion(packed)
	is, s := lab.Noted(node, noteWrite, noteTook, noteSettled, noteMany), r.search(past, key, v)
	past.Last(before, func(e *sim.Event) bool {
		if is(e) && e.Code != noteMany && e.Value == packed {
			note = e
			return true
		}
		// Whole stores bring it again and again: the earliest of this life counts.
		if is(e) && e.Code == noteMany {
			if _, sent := hopOf(past, e); sent != nil && s.isIn(sent.Code, sent.ID) {
				note = e
			}
		}
		return e.Kind == sim.KindStart && e.Node == node
	})
	return note
}

// wayOf is how a version came from its writer to the node that noted it.
func (r *replicas) wayOf(past *lab.Past, note *sim.Event, packed int64) lab.Causes {
	var way []hop
	for h, sent := hopOf(past, note); sent != nil; h, sent = hopOf(past, note) {
		way, note = append(way, h), r.took(past, h.from, sent, packed)
	}
	key, _ := unpackVersion(packed)
	return passedOn(past, keyName(key), way, past.Told(note))
}

func (r *replicas) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	name := past.World().Net.Name
	switch {
	case e.Kind == sim.KindSend && past.Step(e).Kind == sim.KindWake:
		return lab.At(0, "once a period %s opens an exchange with partners picked by chance", "%s 每个周期随机找伙伴交换一次数据", name(e.Node))
	case e.Kind != sim.KindNote:
	case e.Code == noteWrite && past.Step(e).Kind == sim.KindWake:
		return lab.At(0, "it is one of the writes that the lab makes by itself", "这是实验自己安排的一次写入").Because(past.Setting("writes"), past.Setting("updates"))
	case e.Code == noteTook:
		return r.wayOf(past, e, e.Value)
	case e.Code == noteSettled:
		return lab.All(lab.At(e.At, "its own value has the same counter, and the writer with the greater number wins", "它自己的值计数相同，而写者编号大的胜出").Because(past.Setting("tiebreak")), r.wayOf(past, e, e.Value))
	case e.Code == noteMany:
		if h, sent := hopOf(past, e); sent != nil {
			return lab.At(e.At, "an exchange with %s brings what it lacks, or has only in older versions", "与 %s 交换数据，得到了自己没有的或较新的条目", name(h.from))
		}
	case e.Code == noteCurrent:
		return past.Event(past.Last(e, lab.Noted(e.Node, noteTook, noteSettled, noteMany)))
	}
	return nil
}

func (r *replicas) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	for key, v := range r.newest {
		if r.version(int(node), key) != v {
			return r.whyLacks(past, node, key, v)
		}
	}
	switch note := past.Last(nil, lab.Noted(node, noteCurrent, noteWrite)); {
	case note != nil && note.Code == noteCurrent:
		return past.WhyEvent(note)
	case note != nil || !past.Whole():
		return past.Event(note)
	}
	return lab.At(0, "nothing has been written since the run began", "运行开始以来还没有写入过")
}

// whyLacks says that a node does not have a version, and why.
func (r *replicas) whyLacks(past *lab.Past, node sim.NodeID, key int, v gossip.Version) lab.Causes {
	net, c := past.World().Net, &r.config
	name, mine := net.Name(node), r.version(int(node), key)
	lacks := lab.At(0, "%s lacks %s", "%s 缺少 %s", name, sayVersion("%s, version %v", "%s 的版本 %v", keyName(key), v))
	wrote := func(v gossip.Version) *sim.Event {
		is := lab.Noted(sim.Nobody, noteWrite)
		return past.Last(nil, func(e *sim.Event) bool { return is(e) && e.Value == packVersion(key, v) })
	}
	has := func(other sim.NodeID) bool { return r.version(int(other), key) == v }
	s, write := r.search(past, key, v), wrote(v)
	if write != nil {
		s.since = write.At
	}
	holder, kept := firstNode(net, has)
	switch stopped := past.StoppedNow(node); {
	case c.noTies && mine.Counter == v.Counter:
		return lacks.Because(lab.At(0, "its own value has the same counter: neither counts as newer, so it keeps its own", "它自己的值计数相同，分不出新旧，于是守着自己的").
			Because(past.Told(wrote(mine)), past.Told(write), past.Setting("tiebreak")))
	case stopped != nil:
		return lacks.Because(stopped)
	case int(node) == c.joiner && past.Now() < c.join:
		return lacks.Because(lab.At(0, "it has not joined yet", "它还没有加入").Because(past.Setting("join")))
	}
	var empty lab.Causes
	if crash := past.LastCrash(node, past.Now()); crash != nil && crash[0].At >= s.since {
		empty, s.since = lab.At(0, "it has come back with an empty store", "它重启后数据是空的").Because(crash), crash[0].At
	} else if int(node) == c.joiner && c.join >= s.since {
		empty = lab.At(c.join, "it joins with an empty store", "它带着空库加入")
	} else {
		empty = past.Told(write)
	}
	coming, lost := s.astray(node)
	switch cut := cutOff(past, node, has, c.method != gossip.ByFull || c.flow == gossip.Take); {
	case coming != nil:
	case !kept:
		return lacks.Because(past.Told(write), lab.At(0, "no running node has it any more", "运行中的节点都没有它了").Because(past.LastCrash(sim.NodeID(v.Writer&0xffff), past.Now())))
	case cut != nil:
		return lacks.Because(empty, cut)
	default:
		if lost == nil { // an exchange may fail before any value is sent
			lost = past.Event(past.Last(nil, func(e *sim.Event) bool {
				return e.Kind == sim.KindDrop && e.Why == sim.WhyLoss && e.At >= s.since &&
					(c.flow&gossip.Give != 0 && e.Node == node && has(e.Peer) || c.flow&gossip.Take != 0 && e.Peer == node && has(e.Node))
			}))
		}
		now := past.Now()
		slow := lab.Or(past.Rules(holder, node, now, now, "slow"), past.Rules(node, holder, now, now, "slow"))
		coming = lab.Or(lab.At(0, "no exchange has brought it yet", "还没有哪次交换把它带来").OnlyBecause(slow),
			lab.At(0, "partners are picked by chance, and no exchange has brought it yet", "伙伴是随机挑的，还没有哪次交换把它带来")).Because(allStopped(past, has))
	}
	return lacks.Because(empty, lost, coming)
}

// whyCheck is about the first key of which two running nodes have different versions, and
// about a tie if there is one: that will not pass.
func (r *replicas) whyCheck(past *lab.Past, name string) (causes lab.Causes) {
	if name == "settled" {
		return lab.At(0, "no node with the losing one of two such values has been sent the winning one", "持有落败那个值的节点，都没有收到过胜出的那个").Because(r.whyCheck(past, "all-equal"))
	}
	net := past.World().Net
	for key := range r.newest {
		var best gossip.Version
		for node := range r.members {
			if v := r.version(node, key); v.Compare(best) > 0 {
				best = v
			}
		}
		if node, found := firstNode(net, func(node sim.NodeID) bool { return r.version(int(node), key) != best }); found {
			if r.config.noTies && r.version(int(node), key).Counter == best.Counter {
				return r.whyLacks(past, node, key, best)
			} else if causes == nil {
				causes = r.whyLacks(past, node, key, best)
			}
		}
	}
	return causes
}
