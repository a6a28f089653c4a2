package messages

import "grapevine/wasm/lab"

// Trace tells of a message what the History knows.
func (h *History) Trace(number int) lab.Trace { return lab.Trace{Fate: h.Became(number)} }

// Became says where a message is, or how it ended, as far as the History knows.
func (h *History) Became(number int) lab.Text {
	if number < 0 || number >= len(h.All) {
		return lab.Text{}
	}
	switch m := &h.All[number]; {
	case m.Fate == Aborted:
		return lab.Text{En: "taken back with its transaction", Zh: "随事务一起中止"}
	case m.Again:
		return lab.Text{En: "worked on more than once", Zh: "被处理了不止一次"}
	case m.Done > 0 && h.Missing(m) == 0:
		return lab.Text{En: "worked on", Zh: "已处理"}
	case m.Done > 0:
		return lab.Text{En: "worked on by some, and not by others", Zh: "有的消费者处理了，还有的没有"}
	case m.Forgotten:
		return lab.Text{En: "forgotten by its producer in a crash", Zh: "生产者崩溃，把它忘了"}
	case m.Fate == Failed:
		return lab.Text{En: "given up by its producer", Zh: "生产者已放弃"}
	case m.Fate == Acked:
		return lab.Text{En: "acknowledged, and not worked on yet", Zh: "已确认，还没有处理"}
	}
	return lab.Text{En: "on its way: its producer has no acknowledgement yet", Zh: "在途：生产者还没有收到确认"}
}
