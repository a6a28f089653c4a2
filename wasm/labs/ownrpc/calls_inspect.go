package ownrpc

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *calls) inspect(node sim.NodeID) []lab.Fact {
	client, server := w.split(node)
	switch {
	case client != nil:
		return w.inspectCaller(client)
	case server != nil:
		return w.inspectCallee(server)
	}
	return nil
}

func (w *calls) inspectCaller(c *caller) []lab.Fact {
	facts := []lab.Fact{lab.NumberFact(lab.Text{En: "calls begun", Zh: "已发起的调用"}, w.progress[c.member].calls)}
	for i := range c.tasks {
		t := &c.tasks[i]
		value := lab.Text{En: "between two calls", Zh: "两次调用之间"}
		switch t.step {
		case finished:
			value = lab.Text{En: "has made all its calls", Zh: "全部调用完毕"}
		case marshalling, suspended, unmarshalling:
			value = lab.Plain(w.history[t.place].call.text)
		}
		facts = append(facts, lab.Fact{Label: lab.Say("task %d", "任务 %d", i), Value: value})
	}
	waiting := lab.NumberFact(lab.Text{En: "waits for", Zh: "等待应答的请求"}, c.machine.Outstanding())
	for i := range min(c.machine.Outstanding(), 20) {
		o := c.machine.Waiting(i)
		waiting.Parts = append(waiting.Parts, lab.Fact{Label: lab.Say("call %d", "调用 %d", o.Number),
			Value: lab.Say("%s, attempt %d, waits until %v", "%s，第 %d 次发出，等到 %v", o.Function, o.Attempts, patience(o))})
	}
	return append(facts, waiting)
}

func (w *calls) inspectCallee(c *callee) []lab.Fact {
	kept := lab.Fact{Label: lab.Text{En: "duplicate table", Zh: "去重表"}}
	list := c.machine.Remembered(20)
	kept.Value = lab.Say("%d B of replies", "存有 %d 字节的应答", c.machine.RememberedBytes())
	for _, r := range list {
		value := lab.Say("%d B, until %v", "%d 字节，保留到 %v", r.Bytes, sim.Time(r.Expires))
		if r.Running {
			value = stillRuns
		}
		kept.Parts = append(kept.Parts, lab.Fact{Label: lab.Say("client %d, call %d", "客户端 %d，调用 %d", r.Call.Client&0xffff, r.Call.Number), Value: value})
	}
	facts := []lab.Fact{
		lab.NumberFact(lab.Text{En: "life", Zh: "第几次启动"}, int(w.disks[c.member].boots)),
		lab.NumberFact(lab.Text{En: "executions in this life", Zh: "本次启动后的执行次数"}, int(c.machine.Executions())),
		lab.NumberFact(lab.Text{En: "running now", Zh: "正在执行"}, c.machine.Running()),
	}
	if w.plan.shows.counter {
		facts = append(facts, lab.NumberFact(lab.Text{En: "counter", Zh: "计数器"}, int(w.disks[c.member].counter)))
	}
	if w.plan.shows.replies {
		facts = append(facts, kept)
	}
	return facts
}
