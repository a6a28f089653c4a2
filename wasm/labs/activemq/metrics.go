package activemq

import (
	"slices"

	"grapevine/wasm/lab"
)

func (w *world) metrics() []lab.Metric {
	number := func(name, en, zh string, n int) lab.Metric {
		return lab.Metric{Name: name, Label: lab.Text{En: en, Zh: zh}, Value: float64(n)}
	}
	return slices.Concat(w.Sending(), w.Reading(), []lab.Metric{
		number("buried", "in the dead letter queue", "死信队列里的消息", w.buried()),
		number("discarded", "thrown away", "被丢掉的消息", w.count(func(b *became) bool { return b.discarded })),
		number("refused", "refused by the broker", "被代理拒绝的消息", w.count(func(b *became) bool { return b.refused })),
	})
}
