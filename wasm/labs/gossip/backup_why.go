package gossip

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why a node of gossip/backup has the value, lacks it, or has it again after its deletion.

func (b *backupRole) reasons() lab.Reasons {
	return lab.Reasons{Event: b.whyEvent, Node: b.whyNode, Check: b.whyCheck}
}

var certificate = lab.Text{En: "the death certificate", Zh: "死亡证书"}

// lastChange is the note with which a node came to hold what it holds, before an event or now.
func lastChange(past *lab.Past, node sim.NodeID, before *sim.Event) *sim.Event {
	return past.Last(before, lab.Noted(node, noteWrites, noteDeletes, noteRemoves, noteHearsOf, noteSwept, noteReturns, noteCancels, noteSleeps, noteAwakens))
}

// isCertificate reports whether a note of lastChange leaves a node with one.
func isCertificate(note *sim.Event) bool {
	return note.Value == 1 || note.Code == noteDeletes || note.Code == noteCancels || note.Code == noteSleeps || note.Code == noteAwakens
}

// wayOf is how a value or a certificate came to the node that noted it.
func (b *backupRole) wayOf(past *lab.Past, note *sim.Event) lab.Causes {
	var what any = theKey
	if isCertificate(note) {
		what = certificate
	}
	var way []hop
	for h, sent := hopOf(past, note); sent != nil && note.Code != noteAwakens; h, sent = hopOf(past, note) {
		way, note = append(way, h), lastChange(past, h.from, sent)
		if note != nil && note.Code == noteSleeps { // it answers first, and then notes the awakening
			note = past.First(sent, lab.Noted(h.from, noteAwakens))
		}
	}
	return passedOn(past, what, way, past.Event(note))
}

// whyOld is why a node has the deleted value, before an event or now: back to one that has
// had it ever since.
func (b *backupRole) whyOld(past *lab.Past, node sim.NodeID, before *sim.Event) lab.Causes {
	var way []hop
	var note *sim.Event
	until := past.Now()
	for {
		if before != nil {
			until = before.At
		}
		note = lastChange(past, node, before)
		h, sent := hopOf(past, note)
		if sent == nil || note.Code != noteReturns {
			break
		}
		way, node, before = append(way, h), h.from, sent
	}
	name := past.World().Net.Name(node)
	if way != nil && note != nil && past.First(note, lab.During(note.At, until, lab.Noted(sim.Nobody, noteDeletes, noteRemoves))) == nil {
		return passedOn(past, theKey, way, lab.At(until, "%s sends its copy before the deletion", "%s 在删除之前就发出了这份数据", name))
	}
	var missed lab.Causes
	if deletion := past.Last(before, lab.Noted(sim.Nobody, noteDeletes)); deletion != nil {
		if active := sim.Time(b.members[0].Store.Retention.Active); active > 0 {
			until = min(until, deletion.At+active)
		}
		missed = lab.All(past.Stopped(node, deletion.At, until), past.Between(deletion.Node, node, deletion.At, deletion.At))
	}
	return passedOn(past, theKey, way, lab.At(0, "%s has kept its copy: the deletion has not reached it", "%s 还留着旧数据：删除没有传到它", name).Because(missed))
}

// unopposed is why no certificate stands against the deleted value at a node, at an event or now;
// nil while there are some about.
func (b *backupRole) unopposed(past *lab.Past, node sim.NodeID, before *sim.Event) lab.Causes {
	at, r := past.Now(), &b.members[0].Store.Retention
	if before != nil {
		at = before.At
	}
	last := past.Last(before, lab.Noted(sim.Nobody, noteDeletes, noteRemoves, noteAwakens))
	switch {
	case last == nil:
		return nil
	case last.Code == noteRemoves:
		return past.Told(last).Because(past.Setting("certificates"))
	case r.Active == 0 || at < last.At+sim.Time(r.Active):
		return nil
	}
	expires := last.At + sim.Time(r.Active)
	keepers := lab.At(0, "none that keeps it dormant has met the old copy yet", "保管休眠证书的节点还没有遇到旧数据")
	if last.Code == noteAwakens {
		keepers = lab.At(0, "no old copy has awakened it again since", "此后还没有旧数据再次唤醒它")
	}
	never := lab.If(b.backup == 0, neverCompare(past))
	keepers = keepers.Because(past.Between(last.Node, node, at, at), never)
	if r.Keepers == 0 {
		keepers = lab.All(lab.At(0, "nobody keeps it dormant", "没有节点保管休眠的证书").Because(past.Setting("keepers")), never)
	} else if ends := expires + sim.Time(r.Dormant); at >= ends {
		keepers = lab.All(lab.At(ends, "those that kept it dormant forget it, too", "保管节点也把它忘掉了").Because(past.Setting("tau2")), never)
	}
	return lab.All(expiry(past, expires), keepers)
}

func neverCompare(past *lab.Past) lab.Causes {
	return lab.At(0, "nodes never compare their stores", "节点之间从不比对数据").Because(past.Setting("backup"))
}

func expiry(past *lab.Past, at sim.Time) lab.Causes {
	return lab.At(at, "the death certificate expires", "死亡证书到期").Because(past.Setting("tau1"))
}

func (b *backupRole) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	name := past.World().Net.Name
	if e.Kind == sim.KindSend && past.Step(e).Kind == sim.KindWake {
		if uint8(e.Code) == kindRumor {
			return lab.At(0, "%s tells its rumour to one other node a period", "%s 每个周期把谣言告诉一个节点", name(e.Node)).Because(past.Event(lastChange(past, e.Node, e)))
		}
		return lab.At(0, "from time to time %s compares its store with another's", "%s 定期找一个节点比对数据", name(e.Node)).Because(past.Setting("backup"))
	}
	if e.Kind != sim.KindNote {
		return nil
	}
	h, sent := hopOf(past, e)
	switch e.Code {
	case noteHearsOf, noteSwept, noteCancels:
		return b.wayOf(past, e)
	case noteReturns:
		return lab.All(b.whyOld(past, e.Node, &sim.Event{ID: e.ID + 1, At: e.At}), b.unopposed(past, e.Node, e))
	case noteSleeps:
		return lab.All(expiry(past, e.At),
			lab.At(0, "it is one of the retention sites", "它是保管节点之一").Because(past.Setting("keepers")))
	case noteAwakens:
		if sent == nil {
			return nil
		}
		causes := lab.At(e.At, "%s shows it a value that counts as older than the certificate", "%s 给它看的数据，算起来比证书旧", name(h.from))
		deletion, has := past.Last(e, lab.Noted(sim.Nobody, noteDeletes)), lastChange(past, h.from, sent)
		if deletion != nil && has != nil && has.ID > deletion.ID && has.Code != noteReturns {
			causes = causes.Because(lab.At(0, "it was written after the deletion, but the certificate has been awakened since", "它是删除之后写入的，可证书在那以后又被唤醒过"))
		} else {
			causes = causes.Because(b.whyOld(past, h.from, sent))
		}
		if b.members[0].Store.Retention.Renew {
			return lab.All(lab.At(e.At, "each awakening counts as a new deletion, later than all that was written before", "证书每被唤醒一次都算重新删除，比之前的所有写入都新").Because(past.Setting("activation")), causes)
		}
		return causes
	case noteQuiet:
		if sent != nil && uint8(past.Step(e).Code) == kindVerdict {
			return lab.At(e.At, "%s answers that it has heard already, and that is one useless contact too many", "%s 反馈说早就知道了，无效联系的次数满了", name(h.from)).Because(past.Setting("k"))
		}
	case noteSettledAll:
		if note := lastChange(past, e.Node, e); note != nil && note.Cause == e.Cause {
			return past.Event(note)
		}
	}
	return nil
}

func (b *backupRole) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	note := lastChange(past, node, nil)
	switch state := b.nodesNow[node].state; {
	case state == stateBack && !b.deleted && b.states[stateCertificate]+b.states[stateDormant] == 0:
		return lab.All(b.whyOld(past, node, nil), lab.At(b.ordered, "a new value is written, which it lacks", "后来写入了新数据，它还没有").Because(b.whyLacks(past, node)))
	case state == stateBack:
		return lab.All(b.whyOld(past, node, nil), b.unopposed(past, node, nil))
	case state != stateLacks:
		return past.Event(note)
	case b.latest.Counter == 0:
		return lab.At(0, "nothing has been written yet", "还没有写入过数据")
	case !b.deleted:
		return b.whyLacks(past, node)
	case note == nil:
		return lab.All(lab.If(past.Whole(), lab.At(0, "the value has never come to it", "数据从来没有传到过它")),
			past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteDeletes, noteRemoves))))
	case note.Code == noteSleeps:
		return lab.At(0, "it has forgotten its dormant certificate", "它忘掉了休眠的死亡证书").Because(past.Setting("tau2"))
	case isCertificate(note):
		return lab.All(past.Told(note), lab.At(0, "the death certificate has expired", "死亡证书已经到期").Because(past.Setting("tau1")))
	}
	return past.Event(note)
}

// whyLacks is why what was written or deleted last has not come to a node.
func (b *backupRole) whyLacks(past *lab.Past, node sim.NodeID) lab.Causes {
	if stopped := past.StoppedNow(node); stopped != nil {
		return stopped
	}
	has := func(other sim.NodeID) bool {
		e, _ := b.members[other].Store.Get(theKey)
		return e.Version == b.latest
	}
	if cancels := past.Last(nil, lab.Noted(node, noteCancels)); cancels != nil && cancels.At >= b.ordered {
		return past.Event(cancels)
	}
	stopped := allStopped(past, has)
	if _, kept := firstNode(past.World().Net, has); !kept || stopped != nil {
		return lab.At(0, "no running node has it", "运行中的节点都没有它").Because(lab.Or(stopped, past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteCancels)))))
	}
	s := search{past, func(kind uint8, payload []byte) bool {
		return (kind == kindRumor || kind == kindAnswer) && versionIn(payload, theKey) == b.latest
	}, b.ordered}
	coming, lost := s.astray(node)
	if coming != nil {
		return lab.All(lost, coming)
	}
	if cut := cutOff(past, node, has, false); cut != nil {
		return cut
	}
	rumour := lab.At(0, "partners are picked by chance, and the rumour has not come to it yet", "伙伴是随机挑的，谣言还没有传到它")
	if b.hot == 0 {
		quiet := past.Last(nil, lab.Noted(sim.Nobody, noteQuiet))
		if quiet != nil && (quiet.At < b.ordered || quiet.Value == 0) { // who was down did not count as missed
			quiet = nil
		}
		rumour = lab.At(0, "the rumour has died out without reaching it", "谣言还没传到它就平息了").Because(past.Event(quiet))
	}
	if b.backup == 0 {
		return lab.All(lost, rumour, neverCompare(past))
	}
	return lab.All(lost, rumour, lab.At(0, "no comparison has brought it yet", "还没有哪次比对把它补上").Because(past.Setting("backup")))
}

func (b *backupRole) whyCheck(past *lab.Past, name string) lab.Causes {
	net := past.World().Net
	if name == "newer-lives" {
		return past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteCancels)))
	}
	old := func(node sim.NodeID) bool {
		v, has := b.value(int(node))
		return has && v.Compare(b.erased) <= 0
	}
	// Where most have the deleted value, it is the others that differ.
	if node, found := firstNode(net, func(node sim.NodeID) bool { return !old(node) }); found && name == "all-equal" && 2*len(b.undead()) > b.living {
		if apart := lab.Or(past.StoppedNow(node), cutOff(past, node, old, false)); apart != nil {
			return lab.At(0, "most have the deleted value, but not %s", "多数节点有已删除的数据，%s 却没有", net.Name(node)).Because(apart)
		}
	}
	if node, found := firstNode(net, old); found {
		unopposed := b.unopposed(past, node, nil)
		if unopposed == nil && b.deleted {
			unopposed = b.whyLacks(past, node)
		}
		// However long certificates last, they do not get to one that has been away ever since.
		away := lab.Or(past.StoppedNow(node), cutOff(past, node, func(other sim.NodeID) bool { return !old(other) }, false))
		if lost := allLost(past, node, sim.Time(b.erased.Counter)); away == nil && lost != nil && b.certificates {
			return lab.All(b.whyOld(past, node, nil), lost)
		}
		return lab.All(b.whyOld(past, node, nil), lab.If(away == nil || !b.certificates || away.Latest() > sim.Time(b.erased.Counter), unopposed))
	}
	if node, found := firstNode(net, func(node sim.NodeID) bool { return !b.nodesNow[node].right }); found {
		return lab.At(0, "%s lacks what was written last", "%s 没有最后写入的数据", net.Name(node)).Because(b.whyLacks(past, node))
	}
	return nil
}
