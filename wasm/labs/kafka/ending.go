package kafka

import (
	"slices"

	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/group"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// over says that the story is told: all has been sent and settled, every
// partition has a leader again, and for some time nothing happened. The time
// is short if all has been read as well.
func (w *cluster) over() bool {
	p := &w.plan
	disturbed := messages.LastAction(w.net)
	for i := range p.consumers {
		if p.joins != nil {
			disturbed = max(disturbed, p.joins(i))
		}
	}
	idle := p.idle
	if p.stalls && w.unread() {
		idle += w.stall()
	}
	// A rebalance that is still to come has a group read again what it has not committed.
	if !w.unread() && (disturbed+p.idle <= w.net.Now() || !p.repeats || !w.owesCommits()) {
		idle = min(idle, quickEnd+4*beyond(p.link, nearClients))
	}
	if p.idle == 0 || max(w.history.Changed, disturbed)+idle > w.net.Now() || w.atLongWork() || w.awaitsJoin() || w.awaitsTimeout() || w.awaitsCommitted() {
		return false
	}
	if w.fetched > 0 && w.fetched+p.lull > w.net.Now() && w.unread() { // an answer is still arriving
		return false
	}
	if p.losses && disturbed+p.idle > w.net.Now() && w.parted() { // a leader may yet be deposed
		return false
	}
	for i := range p.producers {
		if s := w.producers.Member(i); s != nil && w.net.Up(w.producerID(i)) && !s.done() {
			return false
		}
		// A request that its producer has given up still comes, when TCP tries again, and is written.
		if !p.produce.Idempotent && lab.UnderWay(w.net, w.producerID(i), w.producers.Host(i), func(s *sim.Stream) bool { return s.Unacknowledged() > 0 && w.knows(s, i) }) {
			return false
		}
	}
	return w.allLed() && !w.awaitsRepeat(max(w.history.Changed, disturbed))
}

// parted says whether a pause or a cut parts two brokers that are up.
func (w *cluster) parted() bool {
	for i := range w.plan.brokers {
		for k := range i {
			if a, b := w.brokerID(i), w.brokerID(k); w.net.Up(a) && w.net.Up(b) && !lab.Reaches(w.net, a, b) {
				return true
			}
		}
	}
	return false
}

// knows says whether a broker has the other end of a producer's stream: after a crash it has not.
func (w *cluster) knows(s *sim.Stream, producer int) (found bool) {
	if role, member := w.split(s.Peer()); role == roleBroker && w.brokers.Host(member) != nil {
		w.brokers.Host(member).Streams(func(end *sim.Stream) bool {
			found = end.Peer() == w.producerID(producer) && end.PeerPort() == s.LocalPort()
			return !found
		})
	}
	return found
}

// unread says whether records are left for a group. Where its work is judged, those count too
// that are in a log while their producer has had no acknowledgement.
func (w *cluster) unread() bool {
	if w.history.Unread > 0 || !w.plan.repeats {
		return w.history.Unread > 0
	}
	for topic := range w.plan.topics {
		for part := range w.plan.settings.Partitions {
			p := w.history.partitions[partitionID{uint8(topic), part}]
			if p != nil && slices.ContainsFunc(p.found[:len(w.history.Groups)], func(found []int32) bool { return int64(len(found)) < p.watermark }) {
				return true
			}
		}
	}
	return false
}

// awaitsJoin says whether records are left for a consumer that is joining its group, at a broker
// that it reaches. A JoinGroup that a crash has swallowed is given up later than a silence ends a run.
func (w *cluster) awaitsJoin() bool {
	if !w.plan.repeats || !w.unread() {
		return false
	}
	for i := range w.plan.consumers {
		if r := w.consumers.Member(i); r != nil && r.consumer != nil && r.why == nil && r.joining() && lab.Reaches(w.net, w.consumerID(i), w.brokerID(0)) {
			return true
		}
	}
	return false
}

// awaitsTimeout says whether records are left for a consumer whose request a broker's crash may have
// swallowed, where clients give a request up later than a silence ends a run.
func (w *cluster) awaitsTimeout() bool {
	if w.plan.patience > 0 || !w.unread() {
		return false
	}
	for i := range w.plan.brokers {
		if lab.CrashedSince(w.net, w.brokerID(i), w.net.Now()-kafkaPatience-w.plan.idle) {
			return slices.ContainsFunc(w.history.All, func(m messages.Message) bool {
				return m.Fate == messages.Acked && w.history.Missing(&m) > 0 && w.removed(&m) == lab.Text{}
			})
		}
	}
	return false
}

// awaitsCommitted says whether a transaction has ended so lately that the consumer may yet read what it held back.
func (w *cluster) awaitsCommitted() bool {
	return w.txnEnded > 0 && w.net.Now() < w.txnEnded+w.plan.idle && w.plan.consume.ReadCommitted && w.unread() && lab.Reaches(w.net, w.consumerID(0), w.brokerID(0))
}

// owesCommits says whether a group has worked on records that it has not committed.
func (w *cluster) owesCommits() bool {
	for i := range w.plan.consumers {
		r := w.consumers.Member(i)
		if r == nil || w.plan.group(i) == "" {
			continue
		}
		for topic := range w.plan.topics {
			for part := range w.plan.settings.Partitions {
				if p := w.history.partitions[partitionID{uint8(topic), part}]; p != nil && int64(len(p.found[r.group])) > p.committed[r.group] {
					return true
				}
			}
		}
	}
	return false
}

// awaitsRepeat says whether the check "once" is about to fail: work is not committed, and no member
// keeps its place behind it. A consumer gets the time to lose a request, and then to join anew.
// Where records are unread, over has waited for it already.
func (w *cluster) awaitsRepeat(quietSince sim.Time) bool {
	p, b := &w.plan, w.brokers.Member(0)
	if !p.stalls || w.history.Again > 0 || w.unread() || w.net.Now() >= quietSince+2*p.idle+w.stall() {
		return false
	}
	for i := range p.consumers {
		r := w.reader(i)
		if r == nil || p.group(i) == "" {
			continue
		}
		for part := range p.settings.Partitions {
			done := int64(len(w.history.partition(0, part).found[r.group]))
			if done > max(0, b.broker.Committed(p.group(i), p.topics[0], part)) && !w.keepsPlace(p.group(i), part, done) {
				return true
			}
		}
	}
	return false
}

// reader is a consumer that means to read, and reaches the lone broker; else nil.
func (w *cluster) reader(member int) *consumerNode {
	r, at, broker := w.consumers.Member(member), w.consumerID(member), w.brokerID(0)
	loses := max(w.net.VerdictBetween(at, broker).Lose, w.net.VerdictBetween(broker, at).Lose)
	if r == nil || r.consumer == nil || r.why != nil || r.away || !lab.Reaches(w.net, at, broker) || loses >= sim.Certain {
		return nil
	}
	return r
}

// keepsPlace says whether a member of a stable group rests at an offset of a partition. One whose
// commit is not answered may yet lose its session. After a crash, the broker may yet miss a member.
func (w *cluster) keepsPlace(name string, part int32, offset int64) bool {
	all := w.membershipsOf(w.history.Group(name), nil)
	if len(all) == 0 || lab.CrashedSince(w.net, w.brokerID(0), max(all[len(all)-1].at, w.net.Now()-2*w.plan.idle)) {
		return false
	}
	for i := range w.plan.consumers {
		r := w.reader(i)
		if r == nil || w.plan.group(i) != name || r.busy || r.commits > 0 {
			continue
		}
		current := func(g group.Look) bool {
			return g.ID == name && g.State == group.Stable && g.Generation == r.consumer.Group().Generation
		}
		there := func(p client.Position) bool { return p.Partition == part && p.Offset >= offset }
		if slices.ContainsFunc(r.consumer.Positions(), there) && slices.ContainsFunc(w.brokers.Member(0).broker.Groups(), current) {
			return true
		}
	}
	return false
}

// atLongWork says whether a consumer is in the midst of work that may outlast the silence
// which ends a run. One that is paused is waited for no longer than its work would take.
func (w *cluster) atLongWork() bool {
	for i := range w.plan.consumers {
		work, ok := w.worksOn(i)
		if ok && work.Until-work.Since > quickWork && w.net.Now() <= work.Until && w.net.Up(w.consumerID(i)) {
			return true
		}
	}
	return false
}

// length bounds how long a run goes on: some time beyond all that its
// producers send and its consumers work on.
func length(v lab.Values) sim.Time {
	each := sim.Time(0)
	for _, p := range v.Settings(true) {
		switch p.Name {
		case "every", "work", "slow":
			each += v.Time(p.Name)
		}
	}
	return 120*sim.Second + sim.Time(v.Int("records")*v.Int("producers"))*each + 100*(v.Time("delay")+v.Time("jitter"))
}
