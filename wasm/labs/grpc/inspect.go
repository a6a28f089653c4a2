package grpc

import (
	"fmt"
	"strings"

	"grapevine/protocols/grpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	client, server := w.split(node)
	switch {
	case client != nil:
		return w.inspectClient(client)
	case server != nil:
		return w.inspectServer(server)
	}
	return nil
}

func (w *world) inspectClient(c *clientNode) []lab.Fact {
	begun := 0 // those that a visitor has ordered, too
	for i := range w.history {
		if w.history[i].client == c.member {
			begun++
		}
	}
	facts := []lab.Fact{lab.NumberFact(lab.Text{En: "calls begun", Zh: "已发起的调用"}, begun)}
	for _, p := range c.conns {
		facts = append(facts, connectionFact(lab.Say("connection to server/%d", "到 server/%d 的连接", p.calls.server), p))
	}
	for _, t := range c.tasks {
		switch {
		case t.step == taskCalling:
			facts = append(facts, callFact(lab.Plain(w.history[t.place].name()), t.call, t.conn))
		case t.underWay():
			r := &w.history[t.place]
			facts = append(facts, lab.Fact{Label: lab.Plain(r.name()), Value: r.became(), Parts: []lab.Fact{deadlineFact(w.deadline(t.place))}})
		}
	}
	last := lab.Fact{Label: lab.Text{En: "last status", Zh: "最近的状态"}, Value: lab.Plain("-")}
	if len(c.last.codes) > 0 {
		last.Value = lab.Plain(c.last.status.Code.String())
		if m := c.last.status.Message; m != "" {
			last.Parts = append(last.Parts, lab.Fact{Label: lab.Text{En: "its words", Zh: "说明"}, Value: lab.Plain(m)})
		}
	}
	return append(facts, last, metadataFact(lab.Text{En: "last metadata from a server", Zh: "最近收到的服务器元数据"}, c.last.header))
}

func (w *world) inspectServer(k *serverNode) []lab.Fact {
	facts := []lab.Fact{lab.NumberFact(lab.Text{En: "calls under way", Zh: "进行中的调用"}, len(k.byCall))}
	for _, p := range k.conns {
		facts = append(facts, connectionFact(lab.Say("connection of %s", "来自 %s 的连接", w.net.Name(p.Stream.Peer())), p))
	}
	for i := range k.jobs {
		if j := &k.jobs[i]; j.call != nil {
			name := j.call.Method
			if j.place >= 0 {
				name += " " + orders.Name(j.place)
			}
			fact := callFact(lab.Say("%s on stream %d", "%s，走流 %d", name, j.call.Stream()), j.call, j.conn)
			fact.Parts = append(fact.Parts, metadataFact(lab.Text{En: "metadata", Zh: "元数据"}, j.call.Metadata))
			facts = append(facts, fact)
		}
	}
	return facts
}

func connectionFact(label lab.Text, p *conn) lab.Fact {
	http := p.grpc.HTTP()
	return lab.Fact{Label: label, Value: lab.Plain(p.Stream.State()), Parts: []lab.Fact{
		lab.NumberFact(lab.Text{En: "open streams", Zh: "打开的流"}, http.Streams()),
		lab.NumberFact(lab.Text{En: "the connection's window for sending, bytes", Zh: "整条连接的发送窗口（字节）"}, http.SendWindow(0)),
		lab.NumberFact(lab.Text{En: "the connection's window for receiving, bytes", Zh: "整条连接的接收窗口（字节）"}, http.ReceiveWindow(0)),
	}}
}

var callStates = [...]lab.Text{
	grpc.Begun:     {En: "request goes on, no answer yet", Zh: "请求未完，还没有应答"},
	grpc.Asked:     {En: "request complete, no answer yet", Zh: "请求已发完，还没有应答"},
	grpc.Answering: {En: "request goes on, answer begun", Zh: "请求未完，应答已开始"},
	grpc.Replying:  {En: "request complete, answer begun", Zh: "请求已发完，应答已开始"},
	grpc.Over:      {En: "over", Zh: "已结束"},
}

func callFact(label lab.Text, call *grpc.Call, p *conn) lab.Fact {
	http := p.grpc.HTTP()
	return lab.Fact{Label: label, Value: callStates[call.State()], Parts: []lab.Fact{
		{Label: lab.Text{En: "stream", Zh: "流"}, Value: lab.Plain(http.StreamState(call.Stream()).String())},
		deadlineFact(sim.Time(call.Deadline)),
		lab.NumberFact(lab.Text{En: "may send, bytes", Zh: "还能发送（字节）"}, http.SendWindow(call.Stream())),
		lab.NumberFact(lab.Text{En: "waits for the window, bytes", Zh: "等窗口的（字节）"}, call.Queued()),
		lab.NumberFact(lab.Text{En: "unread, bytes", Zh: "未读（字节）"}, call.Unread()),
	}}
}

func deadlineFact(at sim.Time) lab.Fact {
	fact := lab.Fact{Label: lab.Text{En: "deadline", Zh: "截止时间"}, Value: lab.Text{En: "none", Zh: "无"}}
	if at < sim.Forever {
		fact.Value = lab.Plain(at.String())
	}
	return fact
}

// metadataFact lists metadata; values under keys that end in -bin as hexadecimal.
func metadataFact(label lab.Text, m grpc.Metadata) lab.Fact {
	fact := lab.NumberFact(label, len(m))
	for _, pair := range m {
		value := pair.Value
		if strings.HasSuffix(pair.Key, "-bin") {
			value = fmt.Sprintf("% x", pair.Value)
		}
		fact.Parts = append(fact.Parts, lab.Fact{Label: lab.Plain(pair.Key), Value: lab.Plain(value)})
	}
	return fact
}
