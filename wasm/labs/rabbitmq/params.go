package rabbitmq

import (
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// planOf reads the parameters that both labs have.
func planOf(v lab.Values) plan {
	return plan{
		producers: v.Int("producers"), consumers: v.Int("consumers"), messages: v.Int("messages"), every: v.Time("every"), work: v.Time("work"),
		heartbeat: heartbeatOf(v), size: v.Int("size"), prefetch: v.Int("prefetch"), confirms: v.Bool("confirms"), persistent: v.Bool("persistent"), recovers: v.Bool("recovery"),
		diskFirst: v.Bool("diskfirst"), link: lab.Physics(v), cluster: rabbitmq.Config{Name: "rabbit@broker-0"},
	}
}

func producersParam() lab.Param {
	return lab.IntParam("producers", 1, 1, 10, lab.Text{En: "Producers", Zh: "生产者数"}, lab.Text{En: "How many programs publish.", Zh: "有几个程序发布消息。"})
}

func consumersParam() lab.Param {
	return lab.IntParam("consumers", 2, 1, 8, lab.Text{En: "Consumers", Zh: "消费者数"}, lab.Text{En: "How many programs consume; the queues have them in turn.", Zh: "有几个程序消费消息，依次分给各个队列。"})
}

func messagesParam(normal int64) lab.Param {
	return lab.IntParam("messages", normal, 1, 100_000, lab.Text{En: "Messages", Zh: "消息数"}, lab.Text{En: "How many messages each producer publishes.", Zh: "每个生产者发布多少条消息。"})
}

func everyParam(normal sim.Time) lab.Param {
	return lab.SpanParam("every", normal, 60*sim.Second, lab.Text{En: "Pause", Zh: "间隔"},
		lab.Text{En: "How long a producer waits from one message to the next. 0: as fast as confirms come, with 1,000 messages on their way.", Zh: "生产者发布一条消息后隔多久再发下一条。0 表示跟着确认尽快发，最多 1000 条在途。"})
}

func prefetchParam(normal int64) lab.Param {
	return lab.IntParam("prefetch", normal, 0, 65535, lab.Text{En: "Prefetch", Zh: "预取数（Prefetch）"},
		lab.Text{En: "How many messages a consumer may have that it has not acknowledged. 0: any number.", Zh: "消费者手上最多有几条尚未确认的消息。0 表示不限。"})
}

func confirmsParam() lab.Param {
	return lab.BoolParam("confirms", true, lab.Text{En: "Publisher confirms", Zh: "生产者确认（Publisher Confirm）"},
		lab.Text{En: "Whether producers hear when the broker has a message safe, and publish again what they hear nothing of.", Zh: "代理存好消息后是否告知生产者；没有回音的，生产者会重新发布。"})
}

func persistentParam() lab.Param {
	return lab.BoolParam("persistent", true, lab.Text{En: "Persistent", Zh: "持久消息"},
		lab.Text{En: "Whether messages outlast the broker (delivery mode 2).", Zh: "代理重启后消息是否还在（delivery mode 2）。"})
}

func heartbeatParam() lab.Param {
	return lab.SpanParam("heartbeat", 2*sim.Second, 60*sim.Second, lab.Text{En: "Heartbeats", Zh: "心跳"},
		lab.Text{En: "After how long a silence client and broker ask themselves whether the other is there, in whole seconds, one at least. 0: never.", Zh: "客户端与代理多久没有动静就确认对方是否还在，取整秒，最少 1 秒。0 表示不管。"})
}

// heartbeatOf is one second at least, unless it is none: AMQP counts in whole seconds.
func heartbeatOf(v lab.Values) sim.Time {
	if beat := v.Time("heartbeat"); beat > 0 {
		return max(beat, sim.Second)
	}
	return 0
}

func recoveryParam() lab.Param {
	return lab.BoolParam("recovery", true, lab.Text{En: "Automatic recovery", Zh: "自动恢复连接"},
		lab.Text{En: "Whether a client connects again after its broker has stopped answering heartbeats. Off: it hangs up and stays away.", Zh: "代理不再应答心跳后，客户端是否重新连接。关闭时，它断开后就不再回来。"})
}

// neverRecovered is what the labs with recoveryParam did in version 1.
var neverRecovered = lab.OldDefault{Version: 1, Setting: lab.Setting{Name: "recovery", Value: "false"}}

// DiskFirstParam is there for older links, whose brokers did not wait.
func DiskFirstParam() lab.Param {
	return lab.BoolParam("diskfirst", true, lab.Text{En: "Declares wait for the disk", Zh: "声明等待磁盘"},
		lab.Text{En: "Whether RabbitMQ answers a durable declare, or lets a broker join, only when its disk has the record. Off, as in older links: a crash just then can lose the queue or confirmed messages.",
			Zh: "RabbitMQ 是否等记录写入磁盘后，才应答持久的声明、接纳别的代理。关闭时（旧链接就是这样），恰在此时崩溃会丢掉队列或已确认的消息。"})
}

// AnswerFirst is what the labs did before they had DiskFirstParam.
var AnswerFirst = lab.Setting{Name: "diskfirst", Value: "false"}

// handoverParam is there for older links, whose brokers handed over otherwise.
func handoverParam() lab.Param {
	return lab.BoolParam("handover", true, lab.Text{En: "Safe handover", Zh: "安全交接"},
		lab.Text{En: "Whether a broker that shuts down leaves all further decisions to the others. Off, as in older links: if several go at once, confirmed messages can be lost, or one never stops.",
			Zh: "有序关机的代理是否把之后的决定都交给其他代理。关闭时（旧链接就是这样），几个代理同时退出可能丢掉已确认的消息，或有代理一直停不下来。"})
}

// oldHandover is what queue/rabbitmq-mirrors did before it had handoverParam.
var oldHandover = lab.Setting{Name: "handover", Value: "false"}
