package messages

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// WorkParam is how long a consumer works on each message.
func WorkParam(normal sim.Time) lab.Param {
	return lab.SpanParam("work", normal, 60*sim.Second, lab.Text{En: "Work", Zh: "处理用时"},
		lab.Text{En: "How long a consumer works on each message.", Zh: "消费者处理每条消息要多久。"})
}

// SizeParam is how many bytes a message has.
func SizeParam() lab.Param {
	return lab.IntParam("size", 100, 10, 100_000, lab.Text{En: "Message size", Zh: "消息大小"}, lab.Text{En: "How many bytes a message has.", Zh: "一条消息有多少字节。"})
}

// EveryParam is how long a producer waits from one message to the next.
func EveryParam(normal sim.Time) lab.Param {
	return lab.SpanParam("every", normal, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
		lab.Text{En: "How long a producer waits from one message to the next.", Zh: "生产者发出一条消息后隔多久再发下一条。"})
}

// LateParam is how much later each consumer comes than the one before.
func LateParam() lab.Param {
	return lab.SpanParam("late", 0, 60*sim.Second, lab.Text{En: "One after another", Zh: "先后到来"},
		lab.Text{En: "How much later each consumer comes than the one before.", Zh: "每个消费者比前一个晚来多久。"})
}
