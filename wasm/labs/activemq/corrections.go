package activemq

import (
	"strings"

	"grapevine/wasm/lab"
)

// For the labs' Corrections: which runs each of them may have changed.

// mayFill says whether a run's messages can reach the broker's limit. Each action may order one more.
func mayFill(v lab.Values, script []lab.Action) bool {
	return mostBytes(v.Int("producers")*(v.Int("messages")+len(script)), v.Int("size")) >= int64(v.Int("memory"))<<10
}

// MayFillLane says whether so many messages of a size can reach the limit of the broker in a lane.
func MayFillLane(count, size int) bool { return mostBytes(count, size) >= laneMemory }

// mostBytes is what messages may come to at the broker: with what it adds to each, and an answer or a copy for a topic.
func mostBytes(count, size int) int64 { return 2 * int64(count) * int64(size+1024) }

// partsFromBroker is the Touches of the versions since which a client resets the connection to a broker that stays silent.
func partsFromBroker(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("cut")(v, script) || lab.Mentions("crash broker")(v, script) || lab.Mentions("pause broker")(v, script)
}

// leavesBrokerDown says whether no restart follows the broker's last crash.
func leavesBrokerDown(script []lab.Action) bool {
	var last lab.Action
	for _, a := range script {
		if a.At >= last.At && (strings.Contains(a.Do, "crash broker") || strings.Contains(a.Do, "restart broker")) {
			last = a
		}
	}
	return strings.Contains(last.Do, "crash")
}
