package ownrpc

import (
	"strconv"

	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *registryWorld) inspect(node sim.NodeID) []lab.Fact {
	c, k, s := w.split(node)
	switch {
	case c != nil:
		return w.inspectClient(c)
	case k != nil:
		return w.inspectRegistry(k)
	case s != nil:
		return []lab.Fact{
			{Label: lab.Text{En: "registration", Zh: "注册状态"}, Value: standingWords[s.listing.Standing()]},
			{Label: lab.Text{En: "life", Zh: "第几次启动"}, Value: lab.Plain(strconv.FormatUint(w.lives[s.member], 10))},
			lab.NumberFact(lab.Text{En: "calls being executed", Zh: "正在执行的调用"}, s.busy()),
			lab.NumberFact(lab.Text{En: "calls executed", Zh: "执行过的调用"}, s.ran),
		}
	}
	return nil
}

func (w *registryWorld) inspectRegistry(k *registryNode) []lab.Fact {
	entries, version := k.Machine.Entries(serviceName)
	list := lab.Fact{Label: lab.Text{En: "instances", Zh: "实例"}}
	for _, e := range entries {
		list.Parts = append(list.Parts, lab.Fact{Label: lab.Plain(e.ID),
			Value: lab.Say("lease ends in %v, weight %d, life %d", "租约还剩 %v，权重 %d，第 %d 次启动", max(sim.Time(e.Until)-w.net.Now(), 0), e.Weight, e.Life)})
	}
	return []lab.Fact{
		{Label: lab.Text{En: "service", Zh: "服务"}, Value: lab.Plain(serviceName)},
		{Label: lab.Text{En: "version", Zh: "版本"}, Value: lab.Plain(version.String())},
		lab.NumberFact(lab.Text{En: "watches", Zh: "监听者"}, k.Machine.Watches()),
		list,
	}
}

func (w *registryWorld) inspectClient(c *registryClient) []lab.Fact {
	view, _ := c.registry.View(int64(w.net.Now()), serviceName)
	knowledge := lab.Fact{Label: lab.Text{En: "knowledge", Zh: "列表状态"}, Value: knowledgeWords[view.Knowledge]}
	if view.Knowledge == registry.Ignorant {
		return []lab.Fact{knowledge}
	}
	list := lab.Fact{Label: lab.Text{En: "list", Zh: "列表"}}
	for _, i := range view.Instances {
		if s := w.serverAt(i.Address); s >= 0 {
			l := &c.links[s]
			list.Parts = append(list.Parts, lab.Fact{Label: lab.Plain(i.ID),
				Value: lab.Say("calls: %d, open: %d", "调用 %d 次，%d 次未返回", l.calls, l.active)})
		}
	}
	told := lab.Text{En: "one that knows everybody", Zh: "列表完整的"}
	if view.Young {
		told = lab.Text{En: "a young one: others are kept", Zh: "刚启动的：其余的先留着"}
		if w.plan.believe {
			told = lab.Text{En: "a young one: believed", Zh: "刚启动的：照样相信"}
		}
	}
	return []lab.Fact{
		{Label: lab.Text{En: "the registry was", Zh: "告知它的注册中心是"}, Value: told},
		knowledge,
		{Label: lab.Text{En: "true for certain", Zh: "确认于"}, Value: lab.Say("%v ago", "%v 前", sim.Time(view.AgeMicros))},
		{Label: lab.Text{En: "version", Zh: "版本"}, Value: lab.Plain(view.Version.String())},
		list,
	}
}
