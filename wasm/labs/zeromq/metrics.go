package zeromq

import (
	"slices"

	"grapevine/wasm/lab"
)

// taken is what comes closest to an acknowledgement here.
var taken = lab.Text{En: "taken by a socket", Zh: "套接字收下的"}

func (w *world) metrics() []lab.Metric {
	t := &w.tally
	sending := w.Sending()
	sending[1].Label = taken
	own := []lab.Metric{
		{Name: "dropped", Label: lab.Text{En: "thrown away by sockets", Zh: "被套接字丢掉的"}, Value: float64(t.dropped)},
		{Name: "blocked", Label: lab.Text{En: "times a program had to wait for room in a send queue", Zh: "程序等待发送队列空位的次数"}, Value: float64(t.blocked)},
		{Name: "stuck", Label: lab.Text{En: "questions that could not be asked", Zh: "问不出去的问题"}, Value: float64(len(t.stuck))},
		{Name: "wrong", Label: lab.Text{En: "answers to another question", Zh: "答非所问的应答"}, Value: float64(len(t.wrong))},
	}
	return slices.Concat(sending, w.Reading(), own, lab.Traffic(w.net))
}
