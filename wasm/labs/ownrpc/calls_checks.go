package ownrpc

import "grapevine/wasm/lab"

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
				said := lab.Say("%d of %s returned, but not %s", "%[2]s 次调用中有 %[1]d 次返回了结果，%[3]s 没有", lab.Count(w.tally.returned), lab.Counted(w.tally.begun, "call"), missing)
				if w.tally.returned == 0 {
					said = lab.Say("0 of %s returned; no result for %s", "%s 次调用都没有返回结果：%s", lab.Counted(w.tally.begun, "call"), missing)
				}
				if refused := w.which(func(o *outcome) bool { return o.lacks() && o.noRoom }); refused != "" {
					return lab.Say("%s; refused by a full duplicate table: %s", "%s；因去重表已满而被拒绝过的：%s", said, refused)
				}
				return said
			}
			return lab.Say("%d of %s returned", "%[2]s 次调用中有 %[1]d 次返回了结果", lab.Count(w.tally.returned), lab.Counted(w.tally.begun, "call"))
		},
	}
}

// checkLikeLocal says that a remote call gives what the same call would have
// given locally.
func (w *calls) checkLikeLocal() lab.Check {
	return lab.None("like-at-home", lab.Always, lab.Text{En: "Each result is what the same function would have returned at home.", Zh: "每个结果都和在本地调用同一个函数一样。"},
		"results that differ: %d", "不同的结果：%d 个", func() int { return w.tally.untrue }).
		Naming(func() string {
			return w.which(func(o *outcome) bool {
				return o.over && o.err == nil && o.call.expect != "" && o.result != o.call.expect
			})
		})
}

// checkRightFunction says that servers run only the functions that were called.
func (w *calls) checkRightFunction() lab.Check {
	return lab.None("right-function", lab.Always, lab.Text{En: "The server runs the function that the client called.", Zh: "服务器执行的就是客户端要调用的那个函数。"},
		"times the wrong function ran: %d", "执行了别的函数：%d 次", func() int { return w.tally.wrong }).
		Naming(func() string {
			return w.which(func(o *outcome) bool { return o.instead != "" })
		})
}

// checkOnce says that no call was executed twice.
func (w *calls) checkOnce() lab.Check {
	return lab.None("never-twice", lab.Always, lab.Text{En: "No call is executed more than once.", Zh: "没有哪次调用被执行超过一次。"},
		"times a call was executed again: %d", "多执行了 %d 次", func() int { return w.tally.again }).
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
			return lab.Say("messages held up: %d; a message of call #%d waited longest, %v", "有 %d 条消息被耽搁；等得最久的属于调用 #%d，等了 %v", lab.Count(w.tally.held), w.tally.heldWho, w.tally.heldWorst)
		},
	}
}

// lacks reports whether a call has brought its caller no result, or none yet.
func (o *outcome) lacks() bool { return !o.over || o.err != nil }

// which names the calls that pass a test.
func (w *calls) which(is func(*outcome) bool) string {
	var numbers []int
	for i := range w.history {
		if is(&w.history[i]) {
			numbers = append(numbers, i+1)
		}
	}
	return lab.Numbers(numbers)
}
