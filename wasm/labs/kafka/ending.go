package kafka

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// over says that the story is told.
func (w *cluster) over() bool { return w.atRest() && w.net.Now() >= w.lastChange() }

// atRest says that all has been sent and settled, every
// partition has a leader again, and for some time nothing happened. The time
// is short if all has been read as well.
func (w *cluster) atRest() bool {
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
	return w.allLed()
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

// leastLength is that bound where consumers need no time. Only the race has a shorter one.
func leastLength(v lab.Values) sim.Time {
	return 120*sim.Second + sim.Time(v.Int("records"))*v.Time("every")
}

// perRecord is the time to send one more record, and for the slowest consumer to work on it and commit it.
func (p *plan) perRecord() sim.Time {
	work := sim.Time(0)
	for i := 0; p.work != nil && i < p.consumers; i++ {
		work = max(work, p.work(i))
	}
	return p.every + work + 8*lab.Longest(p.link) + atWorst(p.link, logBytes(1, p.size))
}
