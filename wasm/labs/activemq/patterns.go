package activemq

import (
	"grapevine/protocols/stomp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// Patterns is the lab queue/patterns.
var Patterns = lab.Lab{
	ID: "queue/patterns", Version: 11, SameSince: 1,
	Corrections: []lab.Correction{
		// A run ended before its readers had found the broker again.
		{Version: 2, Touches: lab.Mentions("restart broker")},
		{Version: 3, Touches: lab.EndedEarly},
		// What waited for the queue's consumers counted against the topic.
		{Version: 3, Touches: lab.Mentions("consumer")},
		{Version: 3, Touches: partsFromBroker},
		// On a slow network the broker hung up on everybody, for want of heart-beats.
		{Version: 4, Touches: func(v lab.Values, _ []lab.Action) bool { return fittingBeat(lab.Physics(v)) > usualBeat }},
		// A client waited for ever for a CONNECTED that was lost.
		{Version: 5, Touches: stompclient.MayLoseGreeting},
		// A broker whose store was full read on behind a SEND that waited.
		{Version: 6, Touches: func(v lab.Values, _ []lab.Action) bool { return MayFillLane(v.Int("messages"), patternSize) }},
		{Version: 7, Touches: lab.MayLeaveManyGaps("messages")},
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool {
			return messages.MayOverrun(v, script, 2*v.Int("messages"), patternSize)
		}},
		// A run ended while a slow packet carried a message, which then counted as lost.
		{Version: 9, Touches: messages.MayFlyLong},
		// A producer without a connection dropped an order.
		{Version: 10, Touches: lab.Mentions(" " + orderMore)},
		// The time limit left out ordered work.
		{Version: 11, Touches: lab.Orders(orderMore)},
		// And late faults.
		{Version: 11, Touches: messages.ActsLate},
	},
	Title: lab.Text{En: "Queue and topic: one taker, or a copy for each", Zh: "队列与主题：一人处理，还是人手一份"},
	Claim: lab.Text{
		En: "The same messages go into a queue and into a topic. From the queue each is taken by one consumer, first in, first out; of the topic every subscriber gets a copy.",
		Zh: "同样的消息，既进队列又进主题。队列里的每条只由一个消费者取走，先进先出；主题则给每个订阅者各发一份。"},
	Params: append([]lab.Param{
		consumersParam(),
		lab.IntParam("subscribers", 2, 1, messages.MaxGroups-1, lab.Text{En: "Subscribers", Zh: "订阅者数"}, lab.Text{En: "How many programs subscribe to the topic.", Zh: "有几个程序订阅主题。"}),
		messagesParam(10), messages.EveryParam(500 * sim.Millisecond), messages.WorkParam(600 * sim.Millisecond),
		durableParam(false),
	}, lab.LinkParams(60*sim.Millisecond, 0, 0)...),
	Moments: patternMoments,
	Presets: []lab.Preset{
		{ID: "away", Label: lab.Text{En: "A subscriber and a consumer are away for a while", Zh: "一个订阅者和一个消费者离开一会儿"}, Fails: "a-copy-each", Remedy: "durable=true",
			Script: []lab.Action{
				{At: 2 * sim.Second, Do: "crash subscriber/0"}, {At: 2 * sim.Second, Do: "crash consumer/0"},
				{At: 4 * sim.Second, Do: "restart subscriber/0"}, {At: 4 * sim.Second, Do: "restart consumer/0"},
			}},
		{ID: "crowd", Label: lab.Text{En: "Four of each", Zh: "两边各四个"}, Settings: lab.Settings("consumers", "4", "subscribers", "4")},
	},
	States: nodeStates, Signs: []lab.Sign{signWaits, signGiven, signCopies, signWorks, signDone, messages.SignCutShort, signLost}, Kinds: packetKinds, Layout: "fork", SpeedPermille: 300,
	Orders: ActiveMQ.Orders,
	Build: func(v lab.Values, seed uint64) (*lab.World, error) {
		beat := fittingBeat(lab.Physics(v))
		w := build(seed, plan{
			producers: 1, consumers: v.Int("consumers"), subscribers: v.Int("subscribers"), messages: v.Int("messages"), every: v.Time("every"), work: v.Time("work"), heartbeat: beat, size: patternSize,
			ack: stomp.AckIndividual, persistent: true, receipts: true, durable: v.Bool("durable"), store: true, prefetch: 1, workers: 1,
			memory: laneMemory, version: "1.2", link: lab.Physics(v),
		})
		world := w.world(w.checkOnce(), w.checkCopies())
		world.End += 5 * (beat - usualBeat) // on such a link it takes long to begin, too
		return world, nil
	},
}

// patternSize is how many bytes a message has.
const patternSize = 20

// fittingBeat is a time between heart-beats with which connections last on a link.
func fittingBeat(link sim.Link) sim.Time { return max(usualBeat, 2*(link.Delay+link.Jitter)) }
