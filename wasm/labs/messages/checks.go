package messages

import (
	"strings"

	"grapevine/wasm/lab"
)

// text puts the lab's own words into a sentence.
func (h *History) text(en, zh string) lab.Text {
	return lab.Text{
		En: strings.NewReplacer("{message}", h.Word.En, "{lane}", h.Lane.En).Replace(en),
		Zh: strings.NewReplacer("{message}", h.Word.Zh, "{lane}", h.Lane.Zh).Replace(zh),
	}
}

func (h *History) none(name string, kind lab.CheckKind, claim, claimZh, found, foundZh string, count func() int) lab.Check {
	counted := h.text(found, foundZh)
	return lab.None(name, kind, h.text(claim, claimZh), counted.En, counted.Zh, count)
}

// which names the messages that pass a test.
func (h *History) which(is func(*Message) bool) func() string {
	return func() string { return lab.Numbers(h.Where(is)) }
}

// first names the first message that a check objects to, with an ellipsis if there are more.
func first(number, count *int) func() string {
	return func() string {
		if *count > 1 {
			return lab.Numbers([]int{*number}) + " …"
		}
		return lab.Numbers([]int{*number})
	}
}

// CheckCopies: no message is there twice, to be worked on as if it were two.
func (h *History) CheckCopies() lab.Check {
	return h.none("no-copies", lab.Always, "No {message} is written twice.", "没有{message}被写入两次。",
		"{message}s read again at another offset: %d", "在另一个偏移量又读到的{message}：%d 条", func() int { return h.copied }).Naming(first(&h.firstCopied, &h.copied))
}

// CheckOrder: each group reads a producer's messages of a lane in the order in
// which they were sent.
func (h *History) CheckOrder() lab.Check {
	return h.none("in-order", lab.Always, "Within a {lane}, a producer's {message}s are read in the order in which it sent them.", "在一个{lane}里，同一生产者的{message}按发送的顺序被读到。",
		"{message}s out of order: %d", "顺序颠倒的{message}：%d 条", func() int { return h.Disordered }).Naming(first(&h.firstDisordered, &h.Disordered))
}

// CheckKeyOrder: a key's messages are read in the order in which they were sent.
func (h *History) CheckKeyOrder() lab.Check {
	return h.none("key-order", lab.Always, "A producer's {message}s with the same key are read in the order in which it sent them.", "同一生产者、同一个键的{message}，按发送的顺序被读到。",
		"{message}s read after a later one with the same key: %d", "比同键后来的{message}还晚读到的：%d 条", func() int { return h.Scattered }).Naming(first(&h.firstScattered, &h.Scattered))
}

// CheckOnce: no group works on a message twice.
func (h *History) CheckOnce() lab.Check {
	return h.none("once", lab.Always, "No {message} is worked on twice.", "没有{message}被处理两次。",
		"{message}s worked on again: %d", "被再次处理的{message}：%d 条", func() int { return h.repeated }).Naming(h.which(func(m *Message) bool { return m.Again }))
}

// CheckAllRead: every group reads every message that was acknowledged. Only those count
// for which known is true.
func (h *History) CheckAllRead(known func(*Message) bool) lab.Check {
	missing := func() (n int) {
		for i := range h.All {
			if m := &h.All[i]; m.Fate == Acked && known(m) {
				n += h.Missing(m)
			}
		}
		return n
	}
	return h.none("all-read", lab.Finally, "Every {message} that was acknowledged is worked on.", "凡是确认过的{message}，都被处理了。",
		"{message}s that nobody worked on: %d", "没有被处理的{message}：%d 条", missing).
		Naming(h.which(func(m *Message) bool { return m.Fate == Acked && known(m) && h.Missing(m) > 0 }))
}

// CheckCommitted: nobody reads what was taken back.
func (h *History) CheckCommitted() lab.Check {
	return h.none("only-committed", lab.Always, "No consumer reads a {message} whose transaction is taken back.", "没有消费者读到被中止的事务里的{message}。",
		"{message}s read whose transaction was taken back: %d", "被读到、事务却中止了的{message}：%d 条", func() int { return h.Dirty }).
		Naming(h.which(func(m *Message) bool { return m.Fate == Aborted && m.ReadBy != [MaxGroups]uint8{} }))
}
