package kafka

import (
	"slices"

	"grapevine/protocols/kafka/meta"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Why brokers do what they do: who leads, and who is in sync. The causes of what happens
// to records are in why_records.go, those of what groups do in why_groups.go and why_members.go.

// whyEvent knows the causes of the notes that follow from a rule of Kafka's, and not simply
// from the packet before them.
func (w *cluster) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote {
		return nil
	}
	topic, partition, _ := unpack(e.Value)
	at := partitionID{uint8(topic), partition}
	switch e.Code {
	case noteSent, noteAcked, noteFailed, noteTaken, noteRead:
		return w.whyRecordNote(past, e)
	case noteJoined, noteAssigned, noteIdle, noteRevoked, noteLost, noteLeft, noteRebalanced:
		return w.whyGroupNote(past, e)
	case noteLeads:
		return w.whyLeads(past, e, at)
	case noteFollows:
		return w.whyFollows(past, e, at)
	case noteTruncated:
		return past.Event(past.Last(e, w.ofPartition(at, sim.Nobody, noteLeads)))
	case noteInSync:
		return w.whyInSync(past, e, at)
	case noteWatermark:
		if shrinks := past.Last(e, w.ofPartition(at, e.Node, noteInSync)); shrinks != nil && shrinks.Cause == e.Cause {
			return past.Event(shrinks)
		}
		return lab.At(e.At, "all in-sync replicas have the records up to there", "所有同步副本都有了这之前的记录").
			Because(past.Told(past.Last(e, w.ofPartition(at, sim.Nobody, noteAppended))))
	case noteRefused:
		return lab.All(w.outOfSync(past, e, at), past.Setting("min-insync"))
	case noteRepeated:
		if i := slices.IndexFunc(w.history.writes, func(at write) bool { return at.note == e.ID }); i >= 0 {
			return lab.All(w.sentAgain(past, w.history.writes[i]), lab.Or(lab.If(w.plan.txn > 0, past.Setting("txn")), past.Setting("idempotent")))
		}
	case noteStarted:
		return w.whyDeleted(past, e)
	case noteController:
		if before := past.Last(e, knowsController(e.Node)); before != nil && before.Value != e.Value {
			former := w.brokerID(int(before.Value))
			return lab.At(e.At, "the controllers vote anew: they miss %s, which was the active one", "控制器们联系不上原来的活动控制器 %s，重新选举", w.net.Name(former)).OnlyBecause(w.unheard(past, former, before.At, e.At))
		}
	case noteFenced:
		if before := past.Last(e, lab.Noted(e.Node, noteUnfenced)); before != nil {
			return lab.At(e.At, "the controller has missed its heartbeats", "控制器没有按时收到它的心跳").OnlyBecause(w.unheard(past, e.Node, before.At, e.At))
		}
	}
	return nil
}

// noted is lab.Noted for the cluster's own nodes: other systems may share the network, and
// their notes the codes.
func (w *cluster) noted(node sim.NodeID, codes ...uint16) func(*sim.Event) bool {
	is, end := lab.Noted(node, codes...), w.consumerID(w.plan.consumers)
	return func(e *sim.Event) bool { return is(e) && e.Node >= w.first && e.Node < end }
}

// ofPartition is the test for a node's notes about a partition, or anybody's.
func (w *cluster) ofPartition(p partitionID, node sim.NodeID, codes ...uint16) func(*sim.Event) bool {
	is := w.noted(node, codes...)
	return func(e *sim.Event) bool {
		topic, partition, _ := unpack(e.Value)
		return is(e) && topic == int(p.topic) && partition == int32(uint8(p.partition))
	}
}

func knowsController(node sim.NodeID) func(*sim.Event) bool {
	is := lab.Noted(node, noteController)
	return func(e *sim.Event) bool { return is(e) && e.Value >= 0 }
}

// unheard is what has kept the controllers from hearing a broker, of late. Earlier crashes
// and pauses count only if nothing else is found.
func (w *cluster) unheard(past *lab.Past, node sim.NodeID, from, until sim.Time) (causes lab.Causes) {
	lately := max(from, until-2*sim.Time(w.plan.settings.SessionMicros))
	if causes = past.Stopped(node, lately, until); causes != nil {
		return causes
	}
	for i := range min(w.plan.brokers, maxVoters) {
		if voter := w.brokerID(i); voter != node && past.Crashes(voter, lately, until) == nil { // that was not the one who judged
			causes = lab.All(causes, past.Between(node, voter, lately, until))
		}
	}
	return lab.Or(causes, past.Stopped(node, from, until))
}

// slowDisks are the brokers' disks that were slowed down for some time. A request that waits for
// one holds up those behind it on its connection, heartbeats too.
func (w *cluster) slowDisks(past *lab.Past, from, until sim.Time) (causes lab.Causes) {
	for i := range w.plan.brokers {
		causes = lab.All(causes, past.SlowDisk(w.brokerID(i), from, until))
	}
	return causes
}

// whyLeads is why a broker has become a partition's leader.
func (w *cluster) whyLeads(past *lab.Past, e *sim.Event, at partitionID) lab.Causes {
	before := past.Last(e, w.ofPartition(at, sim.Nobody, noteLeads))
	switch {
	case before == nil:
		return lab.At(e.At, "the controller chooses it when the topic is made", "创建主题时，控制器选了它")
	case before.Node == e.Node:
		return lab.At(e.At, "it led before, and is back", "它原来就是主副本，现在回来了").OnlyBecause(w.unheard(past, e.Node, before.At, e.At))
	}
	causes := lab.At(e.At, "the controller takes the lead from %s, which it no longer hears", "控制器联系不上 %s，不再让它做主副本", w.net.Name(before.Node)).OnlyBecause(w.unheard(past, before.Node, before.At, e.At))
	if left := w.leftSync(past, e, at, e.Node); left != nil && w.plan.settings.UncleanElection {
		return lab.All(causes, lab.At(e.At, "%s may lead though it is not in sync", "%s 虽然不同步，也可以当选", w.net.Name(e.Node)).Because(past.Setting("unclean")))
	}
	return causes
}

// whyFollows is why a broker follows. It may hear of an election before the new leader does.
func (w *cluster) whyFollows(past *lab.Past, e *sim.Event, at partitionID) lab.Causes {
	last := past.Last(e, w.ofPartition(at, sim.Nobody, noteLeads))
	leader, known := w.history.followedAt(e)
	var causes lab.Causes
	switch {
	case !known:
		return nil
	case leader < 0:
		causes = lab.At(e.At, "it hears from the controller that the partition has no leader", "它从控制器得知，这个分区没有主副本")
	case last != nil && last.Node == w.brokerID(leader):
		return past.Event(last)
	default:
		causes = lab.At(e.At, "it hears that the controller has made %s the leader", "它得知控制器选了 %s 做主副本", w.net.Name(w.brokerID(leader)))
	}
	if last == nil {
		return causes
	}
	return causes.Because(w.unheard(past, last.Node, last.At, e.At))
}

// syncBefore are a partition's in-sync sets until an event, or until now if that is nil.
func (w *cluster) syncBefore(e *sim.Event, at partitionID) []inSync {
	sets := w.history.partition(int(at.topic), at.partition).inSync
	for e != nil && len(sets) > 0 && sets[len(sets)-1].note >= e.ID {
		sets = sets[:len(sets)-1]
	}
	return sets
}

// leftSync is the note since which a broker was not in sync, before an event; nil if it was.
func (w *cluster) leftSync(past *lab.Past, before *sim.Event, at partitionID, node sim.NodeID) (note *sim.Event) {
	_, member := w.split(node)
	for _, set := range slices.Backward(w.syncBefore(before, at)) {
		if slices.Contains(set.replicas, int32(member)) {
			return note
		}
		note = past.Find(set.note)
	}
	return nil // it never had a replica
}

// outOfSync are the replicas that were not in sync before an event, or are not now.
func (w *cluster) outOfSync(past *lab.Past, before *sim.Event, at partitionID) (causes lab.Causes) {
	for i := range w.plan.brokers {
		node := w.brokerID(i)
		if left := w.leftSync(past, before, at, node); left != nil {
			causes = lab.All(causes, lab.At(left.At, "%s is no longer in sync", "%s 不再是同步副本", w.net.Name(node)).Because(w.lags(past, node, left.Node, left.At)))
		}
	}
	return causes
}

// lags is what had kept a follower from keeping up with its leader at an instant.
func (w *cluster) lags(past *lab.Past, follower, leader sim.NodeID, at sim.Time) lab.Causes {
	from := at - 2*sim.Time(w.plan.settings.ReplicaLagMicros)
	if causes := lab.All(past.Between(follower, leader, from, at), past.SlowDisk(follower, from, at)); causes != nil {
		return causes
	}
	return w.unheard(past, follower, from, at)
}

// whyInSync is why a leader's in-sync set is another now.
func (w *cluster) whyInSync(past *lab.Past, e *sim.Event, at partitionID) (causes lab.Causes) {
	all, n := w.syncBefore(nil, at), len(w.syncBefore(e, at))
	if n == 0 {
		return lab.At(e.At, "all replicas begin empty, and so in sync", "所有副本一开始都是空的，因此都是同步的")
	}
	for i := range w.plan.brokers {
		node := w.brokerID(i)
		switch was, is := slices.Contains(all[n-1].replicas, int32(i)), n < len(all) && slices.Contains(all[n].replicas, int32(i)); {
		case was && !is:
			causes = lab.All(causes, lab.At(e.At, "%s has not kept up with the leader", "%s 没有跟上主副本", w.net.Name(node)).Because(w.lags(past, node, e.Node, e.At)))
		case is && !was && node != e.Node:
			causes = lab.All(causes, lab.At(e.At, "%s has caught up with the leader", "%s 追上了主副本", w.net.Name(node)).Because(past.Told(past.Last(e, w.ofPartition(at, node, noteAppended)))))
		}
	}
	return causes
}

// leaderless is why a partition has no leader now.
func (w *cluster) leaderless(past *lab.Past, at partitionID) lab.Causes {
	where, now := w.where(int(at.topic), at.partition), past.Now()
	last := past.Last(nil, w.ofPartition(at, sim.Nobody, noteLeads))
	if last == nil {
		if unmade := w.unmade(past); unmade != nil {
			return lab.At(0, "partition %s has had no leader yet: its topic is not made", "分区 %s 还没有过主副本：主题还没有创建", where).Because(unmade)
		}
		return lab.At(0, "partition %s has had no leader yet: the cluster is still coming up", "分区 %s 还没有过主副本：集群还在启动", where)
	}
	causes := lab.At(0, "%s, which led it, cannot go on", "原来的主副本 %s 不能继续工作", w.net.Name(last.Node)).OnlyBecause(w.unheard(past, last.Node, last.At, now))
	if w.net.Up(last.Node) && past.Crashes(last.Node, last.At, now) != nil {
		causes = lab.All(causes, lab.At(0, "it is back, and the controller has yet to let it lead", "它已经重启，还要等控制器准许它做主副本").Because(w.isolated(past, last.Node)))
	}
	voters, down := min(w.plan.brokers, maxVoters), lab.Causes(nil)
	for i := range voters {
		down = lab.All(down, past.Stopped(w.brokerID(i), now, now))
	}
	switch sets := w.syncBefore(nil, at); {
	case len(sets) == 0: // a lone broker
	case 2*len(down) >= voters:
		causes = lab.All(causes, lab.At(0, "too few controllers run to elect another", "运行中的控制器不过半，选不出新的主副本").Because(down))
	case w.replicas() == 1:
		causes = lab.All(causes, lab.At(0, "the partition has no other replica", "这个分区没有别的副本").Because(past.Setting("replicas")))
	case w.divided(past) != nil:
		causes = lab.All(causes, lab.At(0, "too few controllers reach one another to elect another", "能互相联系的控制器不过半，选不出新的主副本").Because(w.divided(past)))
	case len(sets[len(sets)-1].replicas) > 1 && w.lastEligible(past, at) != nil:
		causes = lab.All(causes, w.lastEligible(past, at), past.Setting("unclean"))
	case len(sets[len(sets)-1].replicas) > 1 || w.plan.settings.UncleanElection:
		causes = lab.All(causes, lab.At(0, "the controller waits %v for a broker before it elects another", "控制器要等 %v 才认定代理已停机，另选主副本", sim.Time(w.plan.settings.SessionMicros)),
			lab.At(0, "the controllers are held up in agreeing on another", "控制器们迟迟定不下新的主副本").OnlyBecause(w.heldUp(past, last.Node)))
	default:
		causes = lab.All(causes, lab.At(0, "no other replica is in sync", "没有别的同步副本").Because(w.outOfSync(past, nil, at)), past.Setting("unclean"))
	}
	return lab.At(0, "partition %s has no leader", "分区 %s 没有主副本", where).Because(causes)
}

// lastEligible says that the controller has left a partition without a leader, because it hears none of
// those that may lead it; nil if not. The in-sync set may have shrunk since a leader last told it.
func (w *cluster) lastEligible(past *lab.Past, at partitionID) lab.Causes {
	var latest *meta.Partition
	for i := range w.plan.brokers {
		b := w.brokers.Member(i)
		if b == nil || b.broker == nil {
			continue
		}
		if t := b.broker.Image().Topic(w.plan.topics[at.topic]); t != nil && int(at.partition) < len(t.Partitions) {
			if p := &t.Partitions[at.partition]; latest == nil || p.PartitionEpoch > latest.PartitionEpoch {
				latest = p
			}
		}
	}
	if latest == nil || latest.Leader != meta.NoLeader || w.plan.settings.UncleanElection {
		return nil
	}
	var names []string
	var faults lab.Causes
	for _, id := range append(slices.Clone(latest.ISR), latest.ELR...) {
		node := w.brokerID(int(id))
		fault := lab.Or(past.StoppedNow(node), w.isolated(past, node))
		if fault == nil {
			return nil
		}
		names, faults = append(names, w.net.Name(node)), lab.All(faults, fault)
	}
	return lab.All(
		lab.At(0, "only %s may lead it, and the controller hears nothing from there", "只有 %s 可以做主副本，控制器却联系不上", lab.Some(names)).Because(faults),
		lab.If(!w.plan.settings.FlushEach && len(names) < len(latest.Replicas),
			lab.At(0, "a broker that is back from a crash may have lost records, and no longer counts as in sync", "崩溃后重启的代理可能丢了记录，不再算同步副本").Because(past.Setting("sync"))))
}

// isolated is what parts a broker from all others now; nil if it reaches one.
func (w *cluster) isolated(past *lab.Past, node sim.NodeID) (causes lab.Causes) {
	for i := range w.plan.brokers {
		if other, now := w.brokerID(i), past.Now(); other != node {
			if lab.Reaches(w.net, node, other) {
				return nil
			}
			causes = lab.All(causes, past.Rules(node, other, now, now, "cut"), past.Rules(other, node, now, now, "cut"))
		}
	}
	return causes
}

// divided is what parts each controller from each other one now; nil if two, a majority, are together.
func (w *cluster) divided(past *lab.Past) (causes lab.Causes) {
	for i := range min(w.plan.brokers, maxVoters) {
		for k := range i {
			if lab.Reaches(w.net, w.brokerID(k), w.brokerID(i)) {
				return nil
			}
			causes = lab.All(causes, past.Between(w.brokerID(k), w.brokerID(i), past.Now(), past.Now()))
		}
	}
	return causes
}

// heldUp is what hinders the controllers now, a former leader aside: each vote and each
// decision crosses the network, and is written to their disks.
func (w *cluster) heldUp(past *lab.Past, former sim.NodeID) (causes lab.Causes) {
	now, voters := past.Now(), min(w.plan.brokers, maxVoters)
	for i := range voters {
		for k := range voters {
			if a, b := w.brokerID(i), w.brokerID(k); a != b && a != former && b != former {
				causes = lab.All(causes, past.SlowDisk(a, now, now), past.Between(a, b, now, now), past.Rules(a, b, now, now, "lose"))
			}
		}
	}
	return causes
}

// unmade is the fault that keeps the lab's topic from being made; nil if none is known.
func (w *cluster) unmade(past *lab.Past) lab.Causes {
	if !w.open() {
		return w.awaited(past)
	}
	var down lab.Causes
	running := w.plan.brokers
	for i := range w.plan.brokers {
		if stopped := lab.Or(past.StoppedNow(w.brokerID(i)), w.isolated(past, w.brokerID(i))); stopped != nil {
			down, running = lab.All(down, stopped), running-1
		}
	}
	if replicas := int(w.plan.settings.ReplicationFactor); running < replicas {
		return lab.At(0, "in this lab a new topic needs a running broker for each replica, %d in all", "在这个实验里，新主题的每个副本都要有一台运行中的代理，共需 %d 台", replicas).Because(down)
	}
	return nil
}

// awaited is the fault for which the lab's programs have not begun; nil if none is known.
func (w *cluster) awaited(past *lab.Past) lab.Causes {
	if w.open() {
		return nil
	}
	var faults lab.Causes
	for i, joined := range w.unfenced {
		if !joined {
			faults = lab.All(faults, lab.Or(w.isolated(past, w.brokerID(i)), w.unheard(past, w.brokerID(i), 0, past.Now())))
		}
	}
	return programsWait().OnlyBecause(faults)
}

func programsWait() lab.Causes {
	return lab.At(0, "the lab's programs wait until all brokers have joined the cluster", "实验里的程序要等所有代理都加入集群才开始")
}

// whyNode is why a node is in its state, where its last change does not say.
func (w *cluster) whyNode(past *lab.Past, node sim.NodeID, since *sim.Event) lab.Causes {
	role, member := w.split(node)
	if awaited := w.awaited(past); awaited != nil && role != roleBroker {
		return awaited
	}
	switch state := w.state(node); {
	case state == stateLeads:
		for _, p := range w.brokers.Member(member).broker.Partitions() {
			if topic := w.topic(p.Topic); p.Leads && topic >= 0 {
				return past.Event(past.Last(nil, w.ofPartition(partitionID{uint8(topic), p.Part}, node, noteLeads)))
			}
		}
	case state == stateFollows:
		return past.Event(past.Last(nil, lab.Noted(node, noteFollows)))
	case role == roleBroker && state == stateIdle:
		return lab.At(0, "it neither leads nor copies a partition that the lab's programs use", "实验里的程序用到的分区，它既不做主副本，也不复制")
	case role == roleBroker && state == stateApart:
		return lab.At(since.At, "it is fenced until the controller has its registration and its heartbeats", "控制器收到它的注册和心跳之前，它是被隔离的").Because(w.unheard(past, node, since.At, past.Now()))
	case role == roleProducer && state == stateApart:
		s, in := w.producers.Member(member), w.inTxn[member].records
		causes := lab.At(since.At, "its client has given up for good: %s", "它的客户端彻底放弃了：%s", s.whyStopped())
		switch {
		case len(in) > 0 && w.history.All[in[0]].Fate == messages.Aborted:
			return causes.Because(w.whyTakenBack(past, in[0]))
		case s.txn.timedOut:
			return causes.Because(w.whyOverdue(past, node, w.history.All[in[0]].Sent, since.At))
		}
		return causes
	case role == roleProducer && state == stateBusy:
		if waiting := w.history.Unsettled(member); waiting != nil {
			en, zh := "it waits for the acknowledgement of #%d", "它在等 #%d 的确认"
			if w.unconfirmed() {
				en, zh = "it has not sent #%d yet", "它还没有发出 #%d"
			}
			return lab.At(w.history.All[waiting[0]].Sent, en, zh, waiting[0]).Because(w.whyWaiting(past, waiting[0]))
		}
	case role == roleConsumer && state == stateBusy:
		return past.Event(past.Last(nil, lab.Noted(node, noteTaken)))
	case role == roleProducer && state == stateIdle:
		return lab.At(0, "it waits for no acknowledgement, and has no record to send now", "它没有在等的确认，现在也没有要发的记录").Because(past.Told(past.Last(nil, lab.Noted(node, noteAcked, noteFailed))))
	case role == roleConsumer && state == stateIdle:
		return w.whyIdle(past, node, w.consumers.Member(member))
	case role == roleConsumer && past.Last(nil, lab.Noted(node, noteLeft)) == nil && w.consumers.Member(member).why == nil:
		causes := lab.At(0, "its program has not begun to read yet", "它的程序还没开始读")
		if w.consumers.Member(member).away {
			return causes.Because(w.left(past, node, past.Now()))
		}
		if joins := w.plan.joins; joins != nil && joins(member) > past.Now() {
			return causes.Because(past.Setting("late"), past.Setting("join"))
		}
		return causes.Because(programsWait())
	}
	return nil
}

// whyCheck is for the checks that are about no one record, or about two.
func (w *cluster) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "led":
		for topic, name := range w.plan.topics {
			for part := range w.plan.settings.Partitions {
				if !w.led(name, part) {
					return w.leaderless(past, partitionID{uint8(topic), part})
				}
			}
		}
	case "kept", "read-stays":
		s := w.survey()
		number := s.firstLost
		if name == "read-stays" && s.vanished != nil {
			number = slices.Min(s.vanished)
		}
		for _, at := range w.writesOf(number) { // whatever else has become of it
			if b, _ := w.leader(w.plan.topics[at.topic], at.partition); b == nil {
				return w.leaderless(past, at.where())
			}
		}
	case "key-order":
		return w.overtaken(past, w.history.FirstScattered(), true)
	case "in-order":
		return w.overtaken(past, w.history.FirstDisordered(), false)
	}
	return nil
}
