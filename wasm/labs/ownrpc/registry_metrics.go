package ownrpc

import (
	"slices"

	"grapevine/wasm/lab"
)

func (w *registryWorld) metrics() []lab.Metric {
	t := &w.tally
	mean, worst := lab.MeanAndWorst(t.answered, t.waited, t.worst)
	return []lab.Metric{
		{Name: "calls", Label: lab.Text{En: "calls begun", Zh: "发起的调用"}, Value: float64(t.begun)},
		{Name: "answered", Label: lab.Text{En: "calls that returned", Zh: "成功返回的调用"}, Value: float64(t.answered)},
		{Name: "failed", Label: lab.Text{En: "calls that failed", Zh: "失败的调用"}, Value: float64(t.failed)},
		{Name: "to_dead", Label: lab.Text{En: "sent to a crashed server", Zh: "发给已崩溃服务器的调用"}, Value: float64(t.toDead)},
		{Name: "elsewhere", Label: lab.Text{En: "retries at another server", Zh: "换服务器重试的次数"}, Value: float64(t.elsewhere)},
		{Name: "homeless", Label: lab.Text{En: "calls with nobody left to call", Zh: "列表变空后无处可调用的次数"}, Value: float64(t.noServer)},
		{Name: "t_dead", Label: lab.Text{En: "called the longest after its crash", Zh: "崩溃后多久还有人调用"}, Value: float64(t.deadFor), Unit: "us"},
		{Name: "t_oldest", Label: lab.Text{En: "the oldest list in use", Zh: "用过的最旧列表"}, Value: float64(t.oldest), Unit: "us"},
		{Name: "t_call", Label: lab.Text{En: "a call takes, on average", Zh: "一次调用平均用时"}, Value: mean, Unit: "us"},
		{Name: "t_worst", Label: lab.Text{En: "the slowest call took", Zh: "最慢的一次用时"}, Value: worst, Unit: "us"},
		{Name: "busiest", Label: lab.Text{En: "the busiest server's share", Zh: "最忙服务器的份额"}, Value: lab.Share(slices.Max(t.byServer), t.answered), Unit: "ratio"},
		{Name: "moved", Label: lab.Text{En: "users that changed servers at once", Zh: "一次变更中换了服务器的用户"}, Value: float64(t.movedMost)},
		{Name: "asks", Label: lab.Text{En: "messages to and from the registry", Zh: "与注册中心的往来消息"}, Value: float64(t.asks)},
		{Name: "bytes", Label: lab.Text{En: "bytes sent", Zh: "发送的字节数"}, Value: float64(w.net.Journal.Bytes()), Unit: "bytes"},
	}
}
