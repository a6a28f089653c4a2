package thrift

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

func (w *world) checks() []lab.Check {
	t := &w.tally
	return []lab.Check{
		lab.None("own-answer", lab.Finally, lab.Text{En: "No call gets the answer to another call.", Zh: "任何调用都不会得到别的调用的应答。"},
			"answers to another question: %d", "答非所问的应答：%d 个", func() int { return len(t.wrong) }).
			Naming(func() string { return lab.Numbers(t.wrong) }),
		orders.CheckAnswered(w.net.Now, orders.Only, &w.book),
		lab.None("understood", lab.Finally, lab.Text{En: "A server can read every message that it gets.", Zh: "服务器收到的每条消息都能解析。"},
			"messages that a server could not read: %d", "服务器无法解析的消息：%d 条", func() int { return t.rejected }).
			Naming(func() string { return lab.Some(t.misread) }),
		lab.None("known", lab.Finally, lab.Text{En: "No client takes a failed or lost call for a success.", Zh: "客户端不会把失败或丢失的调用当作成功。"},
			"failures of which the client does not know: %d", "客户端不知道的失败：%d 次", func() int { return len(w.silent()) }).
			Naming(func() string { return lab.Numbers(w.silent()) }),
		lab.None("connected", lab.Finally, lab.Text{En: "No server closes the connection of a client that needs it.", Zh: "客户端还要用的连接，服务器不会关闭。"},
			"connections closed by a server: %d", "被服务器关闭的连接：%d 条", func() int { return t.lost }).
			Naming(func() string { return lab.Some(t.left) }),
	}
}

// silent are the numbers of the calls that their clients take for done, though a server has
// failed at them, or they were oneway and are lost.
func (w *world) silent() (numbers []int) {
	lost := make([]bool, w.plan.servers) // what a server has not executed by now
	if w.plan.rate {
		coming := orders.Coming(w.net, w.clients, w.servers, kindOneway)
		for i := range lost {
			k := w.servers.Member(i)
			lost[i] = k == nil || !w.net.Up(w.server(i)) || !coming && !w.net.Paused(w.server(i)) && k.working() == 0
		}
	}
	for n := range w.book.All {
		o := &w.book.All[n]
		if o.Fate == orders.Placed && (w.became[n].failed || w.plan.rate && o.Executed == 0 && (lost[w.plan.serverOf(o.Client)] || w.toFormerLife(n))) {
			numbers = append(numbers, int(orders.Number(n)))
		}
	}
	return numbers
}

// toFormerLife says whether an order's server has restarted since the order's connection opened.
func (w *world) toFormerLife(n int) bool {
	return w.servers.Member(w.plan.serverOf(w.book.All[n].Client)).started > w.became[n].opened
}
