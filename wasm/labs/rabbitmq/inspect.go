package rabbitmq

import (
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) (facts []lab.Fact) {
	p, s, c := w.split(node)
	add := func(en, zh string, n int) { facts = append(facts, lab.NumberFact(lab.Text{En: en, Zh: zh}, n)) }
	session := func(c *client) {
		at := lab.Plain("-")
		if c.isOpen() {
			at = lab.Say("to %s", "连到 %s", w.net.Name(w.broker(c.at)))
		}
		facts = append(facts, lab.Fact{Label: lab.Text{En: "connection", Zh: "连接"}, Value: at})
		if c.closedFor != "" {
			facts = append(facts, lab.Fact{Label: lab.Text{En: "the broker closed its channel", Zh: "代理关闭信道的原因"}, Value: lab.Plain(c.closedFor)})
		}
	}
	switch {
	case p != nil:
		session(&p.client)
		add("messages published", "已发布的消息", w.SentBy(p.member))
		add("not confirmed yet", "尚未确认的消息", w.Waiting[p.member])
	case s != nil && s.broker != nil:
		w.eachQueue(s.broker, func(vhost string, q *rabbitmq.QueueState) {
			facts = append(facts, lab.Fact{Label: w.in(vhost, lab.Plain(q.Name)), Value: s.has(vhost, q)})
		})
		if kept := w.outboxOf(s.broker); len(kept) > 0 && w.net.Up(node) {
			facts = append(facts, lab.Fact{Label: lab.Text{En: "kept until the queue confirms", Zh: "留着等队列确认的消息"}, Value: lab.Plain(lab.Numbers(kept))})
		}
		for _, vhost := range w.plan.vhosts {
			for _, x := range s.broker.Exchanges(vhost) {
				for _, b := range x.Bindings {
					facts = append(facts, lab.Fact{Label: w.in(vhost, lab.Say("%s (%s)", "%s（%s）", x.Name, x.Type)), Value: lab.Plain("→ " + b.To + " " + b.Key)})
				}
			}
		}
	case c != nil:
		session(&c.client)
		add("prefetched", "预取的消息", len(c.inbox))
	}
	return facts
}

// has says what a broker has of a queue. Only the one that serves it knows of its consumers.
func (s *server) has(vhost string, q *rabbitmq.QueueState) lab.Text {
	_, copies := s.broker.Front(vhost, q.Name, 0)
	switch {
	case q.Unread:
		return onDisk
	case q.Leader != s.member:
		return lab.Say("led by broker/%d; copies here: %d", "由 broker/%d 负责；这里存有 %d 条", q.Leader, copies)
	case !q.Serves:
		return lab.Say("is not served; copies here: %d", "不提供服务；这里存有 %d 条", copies)
	}
	return lab.Say("%d ready, %d unacknowledged, consumers: %d", "%d 条就绪，%d 条未确认，消费者 %d 个", q.Ready, q.Unacked, q.Consumers)
}
