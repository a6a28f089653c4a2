package dubbo

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

func (w *world) checks() []lab.Check {
	t := &w.tally
	return []lab.Check{
		orders.CheckOnce(orders.Only, &w.book),
		lab.None("room", lab.Finally, lab.Text{En: "No provider refuses a call because all its threads are busy.", Zh: "没有服务提供者因为线程都忙而拒绝调用。"},
			"calls refused, retries included: %d", "被拒绝的调用（含重试）：%d 次", func() int { return len(t.refused) }).
			Naming(func() string { return names(t.refused) }),
		lab.None("found", lab.Finally, lab.Text{En: "A consumer that has once known a provider always has one to ask.", Zh: "服务消费者只要得到过列表，就总有服务提供者可调用。"},
			"orders for which the consumer knew no provider: %d", "没有服务提供者可调用的订单：%d 份", func() int { return len(t.nobody) }).
			Naming(func() string { return names(t.nobody) }),
		{Name: "gone", Kind: lab.Finally, Claim: lab.Say("Nobody calls a provider that has left the registry %v ago or more.", "服务提供者注销 %v 之后，就没有人再调用它。", w.plan.grace()),
			Holds: func() bool { return t.stray == 0 },
			Detail: func() lab.Text {
				if t.stray == 0 {
					return lab.Text{}
				}
				return lab.Say("calls to providers that had left the registry: %d; %s was sent to one %v after it left", "发给已注销的服务提供者的调用：%d 次，最晚的是 %s，在注销 %v 后", lab.Count(t.stray), orders.Name(t.strayWho), t.strayFor)
			}},
	}
}

// names lists orders by their numbers, but for those from outside.
func names(of []int) string {
	var numbers []int
	for _, n := range of {
		if n >= 0 {
			numbers = append(numbers, int(orders.Number(n)))
		}
	}
	return lab.Numbers(numbers)
}
