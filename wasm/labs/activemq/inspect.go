package activemq

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) (facts []lab.Fact) {
	p, s, c := w.split(node)
	add := func(en, zh string, n int) { facts = append(facts, lab.NumberFact(lab.Text{En: en, Zh: zh}, n)) }
	session := func(c *client) {
		version := lab.Plain("-")
		if c.IsOpen() {
			version = lab.Plain("STOMP " + c.Machine.Version().String())
		}
		facts = append(facts, lab.Fact{Label: lab.Text{En: "connection", Zh: "连接"}, Value: version})
	}
	switch {
	case p != nil:
		session(&p.client)
		add("messages sent", "已发送的消息", w.SentBy(p.member))
	case s != nil && s.broker != nil:
		for _, q := range s.broker.Queues() {
			facts = append(facts, lab.Fact{Label: lab.Plain(q.Name),
				Value: lab.Say("%d wait, %d are with consumers, of whom there are %d", "%d 条在等待，%d 条在消费者手里；消费者 %d 个", q.Waiting, q.Given, q.Consumers)})
		}
		for i := 0; w.plan.durable && i < w.plan.subscribers; i++ {
			facts = append(facts, lab.NumberFact(keptLabel(i), len(s.broker.Subscriber(subscriberName(i), durableName))))
		}
		if used, limit := s.broker.Memory(); w.plan.subscribers > 0 {
			facts = append(facts, lab.Fact{Label: w.plan.space(), Value: lab.Say("%d of %d bytes", "%d / %d 字节", lab.Count(used), lab.Count(limit))})
		}
	case c != nil:
		session(&c.client)
		add("prefetched", "预取的消息", len(c.inbox))
		add("under work", "正在处理的消息", len(c.jobs))
	}
	return facts
}
