package ownrpc

import (
	"math"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// metrics are those of every lab about calls.
func (w *calls) metrics() []lab.Metric {
	t := &w.tally
	mean, worst := callTimes(t.returned, t.waited, t.worst)
	all := []lab.Metric{
		{Name: "calls", Label: lab.Text{En: "calls begun", Zh: "发起的调用"}, Value: float64(t.begun)},
		{Name: "returned", Label: lab.Text{En: "calls that returned", Zh: "成功返回的调用"}, Value: float64(t.returned)},
		{Name: "failed", Label: lab.Text{En: "calls that failed", Zh: "失败的调用"}, Value: float64(t.failed)},
		{Name: "executed", Label: lab.Text{En: "executions at the servers", Zh: "服务器执行的次数"}, Value: float64(t.executed)},
		{Name: "again", Label: lab.Text{En: "executed once more", Zh: "重复执行的次数"}, Value: float64(t.again)},
		{Name: "wrong", Label: lab.Text{En: "of a function nobody called", Zh: "执行了错误函数的次数"}, Value: float64(t.wrong)},
		{Name: "resent", Label: lab.Text{En: "requests sent again", Zh: "重发的请求"}, Value: float64(t.resent)},
		{Name: "repeated", Label: lab.Text{En: "answered from the duplicate table", Zh: "由去重表应答的次数"}, Value: float64(t.repeated)},
		{Name: "ignored", Label: lab.Text{En: "duplicates ignored while the call ran", Zh: "执行期间忽略的重复请求"}, Value: float64(t.ignored)},
		{Name: "t_call", Label: lab.Text{En: "a call takes, on average", Zh: "一次调用平均用时"}, Value: mean, Unit: "us"},
		{Name: "t_worst", Label: lab.Text{En: "the slowest call took", Zh: "最慢的一次用时"}, Value: worst, Unit: "us"},
		{Name: "held", Label: lab.Text{En: "messages that were held up", Zh: "被耽搁的消息"}, Value: float64(t.held)},
		{Name: "t_held", Label: lab.Text{En: "the longest was held up for", Zh: "最久耽搁了"}, Value: float64(t.heldWorst), Unit: "us"},
		{Name: "messages", Label: lab.Text{En: "packets sent", Zh: "发送的数据包数"}, Value: float64(w.net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: lab.Text{En: "bytes sent", Zh: "发送的字节数"}, Value: float64(w.net.Journal.Bytes()), Unit: "bytes"},
	}
	if w.plan.shows.counter {
		all = append(all, lab.Metric{Name: "counter", Label: lab.Text{En: "the counters stand at", Zh: "计数器的值"}, Value: float64(w.counted())})
	}
	return all
}

// callTimes are the mean and the longest time of so many calls that returned; of none, they are not measured.
func callTimes(returned int, sum, longest sim.Time) (mean, worst float64) {
	if returned == 0 {
		return math.NaN(), math.NaN()
	}
	return float64(sum) / float64(returned), float64(longest)
}

// share is a / b, for display; 0 of nothing.
func share(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

// counted is the sum of the servers' counters.
func (w *calls) counted() (n int64) {
	for i := range w.lives {
		n += w.lives[i].counter
	}
	return n
}

// checkReturns says that nobody is left waiting.
func (w *calls) checkReturns() lab.Check {
	return lab.Check{
		Name: "returns", Kind: lab.Finally,
		Claim: lab.Text{En: "Every call returned to its caller with a result.", Zh: "每次调用都带着结果返回了。"},
		Holds: func() bool { return w.tally.begun > 0 && w.tally.returned == w.tally.begun },
		Detail: func() lab.Text {
			if w.tally.begun == 0 {
				return lab.Text{En: "no call has begun", Zh: "还没有发起过调用"}
			}
			if missing := w.which((*outcome).lacks); missing != "" {
				said := lab.Say("%d of %d calls returned, but not %s", "%[2]d 次调用中有 %[1]d 次返回了结果，%[3]s 没有", w.tally.returned, w.tally.begun, missing)
				if w.tally.returned == 0 {
					said = lab.Say("0 of %d calls returned; no result for %s", "%d 次调用都没有返回结果：%s", w.tally.begun, missing)
				}
				if refused := w.which(func(o *outcome) bool { return o.lacks() && o.noRoom }); refused != "" {
					return lab.Say("%s; refused by a full duplicate table: %s", "%s；因去重表已满而被拒绝过的：%s", said, refused)
				}
				return said
			}
			return lab.Say("%d of %d calls returned", "%[2]d 次调用中有 %[1]d 次返回了结果", w.tally.returned, w.tally.begun)
		},
	}
}

// lacks reports whether a call has brought its caller no result, or none yet.
func (o *outcome) lacks() bool { return !o.over || o.err != nil }

// which names the calls of which is says yes.
func (w *calls) which(is func(*outcome) bool) string {
	var numbers []int
	for i := range w.history {
		if is(&w.history[i]) {
			numbers = append(numbers, i+1)
		}
	}
	return lab.Numbers(numbers)
}

// checkLikeHome says that a remote call gives what the same call would have
// given at home.
func (w *calls) checkLikeHome() lab.Check {
	return lab.None("like-at-home", lab.Always, lab.Text{En: "Each result is what the same function would have returned at home.", Zh: "每个结果都和在本地调用同一个函数一样。"},
		"results that differ: %d", "不同的结果：%d 个", func() int { return w.tally.untrue }).
		Naming(func() string {
			return w.which(func(o *outcome) bool {
				return o.over && o.err == nil && o.call.expect != "" && o.result != o.call.expect
			})
		})
}

// checkRightFunction says that nobody ran what nobody called.
func (w *calls) checkRightFunction() lab.Check {
	return lab.None("right-function", lab.Always, lab.Text{En: "The server runs the function that the client called.", Zh: "服务器执行的就是客户端要调用的那个函数。"},
		"executions of another function: %d", "执行了别的函数：%d 次", func() int { return w.tally.wrong }).
		Naming(func() string {
			return w.which(func(o *outcome) bool { return o.instead != "" })
		})
}

// checkOnce says that no call was executed twice.
func (w *calls) checkOnce() lab.Check {
	return lab.None("never-twice", lab.Always, lab.Text{En: "No call is executed more than once.", Zh: "没有哪次调用被执行超过一次。"},
		"executions too many: %d", "多执行了 %d 次", func() int { return w.tally.again }).
		Naming(func() string { return w.which(func(o *outcome) bool { return o.executed > 1 }) })
}

// checkFlowing says that requests and replies do not wait for one another.
func (w *calls) checkFlowing() lab.Check {
	return lab.Check{
		Name: "nobody-waits", Kind: lab.Always, Counts: true,
		Claim: lab.Text{En: "Each message that arrives does so as soon as the link allows.", Zh: "凡是到达的消息，都没有在路上被耽搁。"},
		Holds: func() bool { return w.tally.held == 0 },
		Detail: func() lab.Text {
			if w.tally.held == 0 {
				return lab.Text{}
			}
			return lab.Say("messages held up: %d; one of call #%d waited longest, %v", "有 %d 条消息被耽搁；等得最久的属于调用 #%d，等了 %v", w.tally.held, w.tally.heldWho, w.tally.heldWorst)
		},
	}
}
