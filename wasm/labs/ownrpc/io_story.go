package ownrpc

import (
	"strconv"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// trace tells of a request where it waited, and for which thread.
func (w *ioWorld) trace(number int) lab.Trace {
	r := w.book.requests.of(number)
	if r == nil {
		return lab.Trace{}
	}
	fate := ioFates[r.fate]
	switch {
	case r.ended == 0 && lab.CrashedSince(w.net, r.client.node, r.asked):
		fate = lab.Text{En: "its client has crashed", Zh: "它的客户端崩溃了"}
	case (r.fate == ioIsThere || r.fate == ioIsRead) && lab.CrashedSince(w.net, sim.NodeID(w.count+r.server), r.came):
		fate = lab.Text{En: "its server has crashed", Zh: "它的服务器崩溃了"}
	}
	return lab.Trace{Fate: fate, Tell: func(e *sim.Event) lab.Text { return w.tell(number, e) }}
}

var ioFates = [...]lab.Text{
	ioIsHalf:     {En: "half of it is sent", Zh: "只发出了一半"},
	ioIsSent:     {En: "on its way to the server", Zh: "正在发往服务器"},
	ioIsThere:    {En: "at the server, which has not read it yet", Zh: "已到服务器，还没有被读取"},
	ioIsRead:     {En: "its server works on it", Zh: "服务器正在处理"},
	ioIsReplied:  {En: "its reply is on its way to the client", Zh: "应答正在发往客户端"},
	ioIsAnswered: {En: "answered in time", Zh: "按时得到应答"},
	ioIsLate:     {En: "answered too late", Zh: "得到应答，但超时了"},
	ioIsLost:     {En: "never answered: its connection was lost", Zh: "没有应答：连接断了"},
	ioIsGivenUp:  {En: "never answered: its client gave up at the end of the run", Zh: "没有应答：运行结束时客户端不再等了"},
}

func (w *ioWorld) tell(number int, e *sim.Event) lab.Text {
	r := w.book.requests.of(number)
	if r == nil {
		return lab.Text{}
	}
	if e.Kind == sim.KindCrash && int(e.Node) == w.count+r.server && e.ID > r.steps[0].event && (r.ended == 0 || e.ID < r.ended) {
		return lab.Say("crashes, and #%d with it", "崩溃，#%d 也随之丢失", number)
	}
	var all lab.Text
	for i := range r.steps {
		if r.steps[i].event != e.ID {
			continue
		}
		said := w.sayStep(number, r, &r.steps[i])
		if all.En != "" {
			all.En, all.Zh = all.En+"; ", all.Zh+"；"
		}
		all.En, all.Zh = all.En+said.En, all.Zh+said.Zh
	}
	return all
}

func (w *ioWorld) sayStep(number int, r *ioRequest, s *ioStep) lab.Text {
	model := w.plan.models[r.server]
	server, loop := ioRoles[model]+"/0", model == ioLoop
	thread := ioThreadName(loop, int(s.thread))
	switch s.what {
	case ioSendsHalf:
		return lab.Say("sends half of #%d to %s", "把 #%d 的一半发给 %s", number, server)
	case ioSends:
		if s.toDead {
			return lab.Say("sends #%d to %s, which has crashed", "把 #%d 发给 %s，而它已崩溃", number, server)
		}
		if s.rest {
			return lab.Say("sends the rest of #%d", "发出 #%d 的另一半", number)
		}
		return lab.Say("sends #%d to %s", "把 #%d 发给 %s", number, server)
	case ioComesHalf:
		if loop {
			return lab.Say("has %[2]d of the %[3]d bytes of #%[1]d: the decoder keeps them, and %[4]s serves others", "收到 #%d 的 %d 字节，共 %d 字节：解码器先存着，%s 去服务别人",
				number, s.count, s.most, thread)
		}
		if s.thread == nobody {
			return lab.Say("has %[2]d of the %[3]d bytes of #%[1]d, whose connection has no thread yet", "收到 #%d 的 %d 字节，共 %d 字节；它的连接还没有线程", number, s.count, s.most)
		}
		return lab.Say("has %[2]d of the %[3]d bytes of #%[1]d: %[4]s stays blocked until the rest comes", "收到 #%d 的 %d 字节，共 %d 字节：线程 %s 一直阻塞到收齐为止",
			number, s.count, s.most, thread)
	case ioComesTooSoon:
		return lab.Say("has #%d, whose connection is still to be accepted", "收到 #%d，但它的连接还没有被接受", number)
	case ioComesQueued:
		if s.count == 0 {
			return lab.Say("has #%d, but all threads serve other connections; its own is the next", "收到 #%d，但线程都在服务别的连接：下一个就轮到它的连接", number)
		}
		return lab.Say("has #%d, but all threads serve other connections, and more wait before its own: %d", "收到 #%d，但线程都在服务别的连接，前面还有 %d 个连接在等", number, s.count)
	case ioComes:
		return ioQueued(lab.Say("has #%d", "收到 #%d", number), loop, thread, s.count)
	case ioTaken:
		return lab.Say("%[2]s turns to #%[1]d, which has waited %[3]v for it", "#%d 等了 %[3]v，%[2]s 才来处理它", number, thread, s.took)
	case ioRead:
		switch {
		case w.plan.wait == 0:
			return lab.Say("%[2]s has read #%[1]d", "%[2]s 读完了 #%[1]d", number, thread)
		case !loop:
			return lab.Say("%[2]s has read #%[1]d and asks the database: it is blocked until the answer comes", "%[2]s 读完 #%[1]d，去查数据库：有结果之前一直阻塞", number, thread)
		}
		return lab.Say("%[2]s has read #%[1]d and asks the database", "%[2]s 读完 #%[1]d，去查数据库", number, thread)
	case ioStalls:
		if w.plan.loops > 1 {
			return lab.Say("%[2]s waits for the database on behalf of #%[1]d, and serves none of its other connections", "%[2]s 在替 #%[1]d 等数据库，顾不上它负责的其他连接", number, thread)
		}
		return lab.Say("stands still: %[2]s waits for the database on behalf of #%[1]d, and nobody else is served", "整个停住：%[2]s 在替 #%[1]d 等数据库，别的请求都没人处理", number, thread)
	case ioFound:
		return ioQueued(lab.Say("gets what #%d wants of the database", "收到数据库给 #%d 的结果", number), loop, thread, s.count)
	case ioReplied:
		return lab.Say("%[2]s has made the reply to #%[1]d", "%[2]s 写好了 #%[1]d 的应答", number, thread)
	case ioOverdue:
		return lab.Say("has waited for more than %v: the answer to #%d is overdue", "等了超过 %v：#%d 的应答超时了", w.plan.limit, number)
	case ioAnswered:
		if r.found == 0 {
			return lab.Say("has the answer to #%d after %s: %s until it was read at the server", "收到 #%d 的应答，用时 %s：其中在服务器上等到读完用了 %s", number, ioSpan(s.took), ioSpan(r.read-r.came))
		}
		return lab.Say("has the answer to #%d after %s: %s until it was read at the server, %s for the database", "收到 #%d 的应答，用时 %s：其中在服务器上等到读完用了 %s，查数据库用了 %s",
			number, ioSpan(s.took), ioSpan(r.read-r.came), ioSpan(r.found-r.read))
	case ioGivesUp:
		return lab.Say("hangs up, as the run is over: #%d gets no answer", "运行结束，断开连接：#%d 得不到应答", number)
	case ioTurnedAway:
		return lab.Say("turns the connection of #%d away: there is no room", "拒绝 #%d 的连接：没有余地了", number)
	}
	return lab.Say("loses the connection: #%d gets no answer", "连接断了：#%d 得不到应答", number)
}

// ioQueued goes on with who works on a request, or who is before it.
func ioQueued(what lab.Text, loop bool, thread string, before int32) lab.Text {
	next := lab.Say(": %s goes on with it", "：%s 接着处理", thread)
	switch {
	case before > 0 && loop:
		next = lab.Say(": it is number %[2]d on the ready list of %[1]s", "：它在 %s 的就绪列表里排第 %d", thread, before+1)
	case before > 0:
		next = lab.Say(": %s could go on, but all cores are busy; it is number %d in the run queue", "：%s 可以接着处理，但 CPU 核都在忙；它在运行队列里排第 %d", thread, before)
	}
	return lab.Text{En: what.En + next.En, Zh: what.Zh + next.Zh}
}

// ioThreadName is what the cards call a thread.
func ioThreadName(loop bool, t int) string {
	if loop {
		return "loop " + strconv.Itoa(t)
	}
	return "T" + strconv.Itoa(t)
}
