package activemq

import "grapevine/wasm/lab"

func consumersParam() lab.Param {
	return lab.IntParam("consumers", 2, 1, 8, lab.Text{En: "Consumers", Zh: "消费者数"}, lab.Text{En: "How many programs receive.", Zh: "有几个程序接收消息。"})
}

func messagesParam(normal int64) lab.Param {
	return lab.IntParam("messages", normal, 1, 100_000, lab.Text{En: "Messages", Zh: "消息数"}, lab.Text{En: "How many messages each producer sends.", Zh: "每个生产者发送多少条消息。"})
}

func durableParam(normal bool) lab.Param {
	return lab.BoolParam("durable", normal, lab.Text{En: "Durable subscription", Zh: "持久订阅"},
		lab.Text{En: "Whether the broker keeps a topic's messages for subscribers that are away.", Zh: "订阅者不在时，代理是否替它保留主题的消息。"})
}
