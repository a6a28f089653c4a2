package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// The timeouts of timeouts.go are made for short links. Over longer ones no vote and no answer would
// come in time, where Kafka's own timeouts would do; so they grow with the delay, and with
// what a link has to carry.

// Up to these delays they stay as they are.
const (
	nearBrokers = 100 * sim.Millisecond
	nearClients = 250 * sim.Millisecond
)

// beyond is by how much a link's packets may take longer than near; 0 if they do not.
func beyond(link sim.Link, near sim.Time) sim.Time {
	return max(messages.OneWay(link)-near, 0)
}

// tooFar tells of the timeout for dialling, which is Kafka's own and does not grow.
func tooFar(link sim.Link) lab.Text {
	return messages.TooFar(link, 2, 10*sim.Second, lab.Text{En: "Kafka's clients", Zh: "Kafka 的客户端"})
}

// quickSession is how long a member of a group may be silent. After a rebalance its first
// heartbeat may need a new connection.
func quickSession(link sim.Link) int64 { return int64(2*sim.Second + 8*beyond(link, nearClients)) }

// stall is how long the network may hold up a consumer that will still get its records. After losses
// TCP waits longer with each try, and its group may forget it meanwhile: that is 40 s at 20%.
// Over a link that the script has slowed, it may need several tries to join: 30 s at 500 ms each way.
func (w *cluster) stall() (longest sim.Time) {
	for i := range w.plan.consumers {
		there, back := w.net.VerdictBetween(w.consumerID(i), w.brokerID(0)), w.net.VerdictBetween(w.brokerID(0), w.consumerID(i))
		loss := w.plan.link.Loss
		if more := max(there.Lose, back.Lose); more < sim.Certain {
			loss += more
		}
		longest = max(longest, 200*sim.Second*sim.Time(loss)/sim.Time(sim.Certain)+min(30*(there.After+back.After), 60*sim.Second))
	}
	return longest
}

// lengthenTimeouts fits the plan's timeouts to its link. To open a connection and ask twice takes six
// delays. A decision of the controller takes eight, and a broker waits half a session for it.
func (p *plan) lengthenTimeouts() {
	if p.brokers > 1 {
		more := int64(beyond(p.link, nearBrokers))
		p.settings.ElectionMicros += 6 * more
		p.settings.QuorumFetchMicros += 6 * more
		p.settings.ReplicaLagMicros += 6 * more
		p.settings.SessionMicros += 16 * more
	}
	more := beyond(p.link, nearClients)
	if p.patience > 0 {
		p.patience += 12 * more
	}
	if p.consume.RebalanceMicros > 0 {
		p.consume.RebalanceMicros += int64(12 * more)
	}
	const inFlight = 5 // a producer's requests
	p.produceSlack, p.fetchSlack = carrying(p.link, int64(min(inFlight, p.records)*p.size)), fetching(p.link, p.producers*p.records, p.size, int(p.settings.Partitions))
	if p.idle > 0 {
		p.idle += 40*more + p.fetchSlack
	}
	// That can be too little. But a timeout is part of a run's digest, so clientProcess extends it only when it is due.
	all := atWorst(p.link, logBytes(p.producers*p.records, p.size))
	if all > 0 {
		p.lull = sim.Second + 8*lab.Longest(p.link)
	}
	p.end = max(p.end+200*more+10*p.fetchSlack, 2*all)
}

// logBytes is how much room so many records take if each is a batch of its own, up to 16 GiB.
func logBytes(records, size int) int64 { return min(int64(records)*int64(size+80), 16<<30) }

// atWorst is carrying for a stream that moves half a window in a round trip: a writer is woken when
// half its buffer is free, and an acknowledgement may be delayed or held back. No more segments are lost.
func atWorst(link sim.Link, bytes int64) sim.Time {
	return carrying(sim.Link{Delay: lab.Longest(link) + sim.DefaultLimits().AckDelay/2, Loss: link.Loss / 2}, 2*bytes)
}

// carrying is how long a link takes for so many bytes of one connection: a round trip for each
// window, and another with a timeout for each segment that is lost. It is 0 up to a second,
// which all timeouts allow for.
func carrying(link sim.Link, bytes int64) sim.Time {
	limits, trip := sim.DefaultLimits(), 2*(link.Delay+link.Jitter)
	lost := bytes / int64(limits.SegmentBytes) * int64(link.Loss) / int64(sim.Certain)
	takes := sim.Time(bytes/int64(limits.ReceiveBytes))*trip + sim.Time(lost)*(trip+limits.MinRTO)
	if takes <= sim.Second {
		return 0
	}
	return takes
}

// fetching is that for the largest answer to a Fetch, which has a megabyte of each partition.
// A consumer that gave it up would ask for the same again, and never get a record.
func fetching(link sim.Link, records, size, partitions int) sim.Time {
	return carrying(link, min(int64(records)*int64(size), int64(partitions)<<20))
}
