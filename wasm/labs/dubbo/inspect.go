package dubbo

import (
	"fmt"

	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	c, k, p := w.split(node)
	switch {
	case c != nil:
		return w.inspectConsumer(c)
	case k != nil:
		entries, version := k.Machine.Entries(serviceName)
		list := lab.NumberFact(lab.Text{En: "providers", Zh: "服务提供者"}, len(entries))
		for _, e := range entries {
			list.Parts = append(list.Parts, lab.Fact{Label: lab.Plain(e.ID), Value: lab.Say("lease ends in %v", "租约还剩 %v", max(sim.Time(e.Until)-w.net.Now(), 0))})
		}
		return []lab.Fact{{Label: lab.Text{En: "version", Zh: "版本"}, Value: lab.Plain(version.String())}, list}
	case p != nil:
		listed := lab.Text{En: "no", Zh: "否"}
		if p.listing.Standing() == registry.Listed {
			listed = lab.Text{En: "yes", Zh: "是"}
		}
		return []lab.Fact{
			{Label: lab.Text{En: "listed", Zh: "已注册"}, Value: listed},
			lab.NumberFact(lab.Text{En: "connections", Zh: "连接"}, len(p.conns)),
			lab.NumberFact(lab.Text{En: "threads busy", Zh: "忙的线程"}, min(p.busy, w.plan.threads)),
			lab.NumberFact(lab.Text{En: "calls that wait for a thread", Zh: "等待线程的调用"}, len(p.waiting)),
		}
	}
	return nil
}

func (w *world) inspectConsumer(c *consumer) []lab.Fact {
	open := lab.NumberFact(lab.Text{En: "open calls", Zh: "未返回的调用"}, len(c.open))
	for _, o := range c.open {
		open.Parts = append(open.Parts, lab.Fact{Label: lab.Plain(orders.Name(o.order)), Value: lab.Say("at provider/%d, attempt %d, request id %d", "在 provider/%d，第 %d 次，请求 ID %d", o.provider, o.attempt+1, o.id)})
	}
	list := lab.NumberFact(lab.Text{En: "providers", Zh: "服务提供者"}, len(c.cluster.Providers()))
	for _, p := range c.cluster.Providers() {
		tag := p.Tag
		if tag == "" {
			tag = "-"
		}
		list.Parts = append(list.Parts, lab.Fact{Label: lab.Plain(p.ID), Value: lab.Say("weight %d, open calls %d, tag %s", "权重 %d，未返回 %d，标签 %s", p.Weight, c.cluster.Active(p.ID), tag)})
	}
	return []lab.Fact{
		{Label: lab.Text{En: "strategy", Zh: "容错策略"}, Value: lab.Plain(fmt.Sprintf("%s, retries=%d", w.plan.cluster.Strategy, c.cluster.Retries()))},
		lab.NumberFact(lab.Text{En: "calls to be asked again later", Zh: "稍后重发的调用"}, c.cluster.Waiting()),
		open, list,
	}
}
