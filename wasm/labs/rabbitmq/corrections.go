package rabbitmq

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// For the labs' Corrections: the runs in which a consumer may subscribe while it works. Older versions
// did so again if the work ended before the broker's answer.

// losesQueue says whether a visitor may take a consumer's queue from it.
func losesQueue(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(" "+orderConsume+" ")(v, script) || lab.Mentions("delete-queue")(v, script)
}

// ReturnsAtWork says whether work on a message may outlast a consumer's connection, and the making of the next.
func ReturnsAtWork(work sim.Time, v lab.Values, script []lab.Action) bool {
	return outlastsDialling(work, v) && (mayFallSilent(v, script) || slices.ContainsFunc(script, endsConnections))
}

// outlastsDialling says whether work takes as long as it does to connect again.
func outlastsDialling(work sim.Time, v lab.Values) bool {
	const handshakeDelays = 10 // five round trips, TCP's among them
	return work >= redialAfter+handshakeDelays*v.Time("delay")
}

// mayFallSilent says whether a node may be given up at any time, as its packets are lost or late.
func mayFallSilent(v lab.Values, script []lab.Action) bool {
	const timely = 200 * sim.Millisecond // well within the shortest heartbeat
	link := lab.Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > timely || lab.Mentions("lose")(v, script) || lab.Mentions("slow")(v, script)
}

// endsConnections says whether an action may end those of a consumer that lives on.
func endsConnections(a lab.Action) bool {
	return endsBroker(a) || strings.HasPrefix(a.Do, "cut ") || strings.HasPrefix(a.Do, "pause ")
}

func endsBroker(a lab.Action) bool {
	return strings.Contains(a.Do, "broker") && (strings.HasPrefix(a.Do, "crash ") || strings.HasSuffix(a.Do, " "+orderStop))
}

// troublesConsumers says whether a consumer of a cluster may lose its broker, or its queue's master, while it works.
func troublesConsumers(v lab.Values, script []lab.Action) bool {
	if len(script) == 0 { // the lab may play its own
		script = masterCrashes
	}
	from, tick := v.Time("from"), v.Time("tick")
	if mayFallSilent(v, script) || tick <= tickDelays*(v.Time("delay")+v.Time("jitter")) {
		return true
	}
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool { return !endsConnections(a) })
	meets := slices.ContainsFunc(faults, func(a lab.Action) bool {
		if endsBroker(a) && v.Choice("partitions") == "ignore" {
			return a.At > from
		}
		return script[len(script)-1].At+2*tick > from
	})
	masterless := v.Choice("queue") == "single" || len(faults) > 1
	return meets && (masterless || outlastsDialling(v.Time("work"), v))
}
