package compare

import (
	"math"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// again says whether a message was worked on more than once.
func again(m *messages.Message) bool { return m.ReadBy[0] > 1 }

// done is how many messages were worked on.
func done(l *messages.Lane) (n int) {
	for i := range l.All {
		if l.All[i].Done > 0 {
			n++
		}
	}
	return n
}

// repeated are the messages that were worked on more than once.
func repeated(l *messages.Lane) []int { return l.Where(again) }

// left are those that were sent and not worked on.
func left(l *messages.Lane) []int {
	return l.Where(func(m *messages.Message) bool { return m.Done == 0 })
}

// overtaken are the messages that were worked on after a later one with their key.
func overtaken(l *messages.Lane, keys int) (numbers []int) {
	soonest := make([]sim.Time, keys) // of the later ones
	for i := len(l.All) - 1; i >= 0; i-- {
		at, key := l.All[i].Done, i%keys
		if at == 0 {
			continue
		}
		if soonest[key] > 0 && soonest[key] < at {
			numbers = append(numbers, i)
		}
		if soonest[key] == 0 || at < soonest[key] {
			soonest[key] = at
		}
	}
	slices.Reverse(numbers)
	return numbers
}

// delays are how long messages took from their producer to the end of the work, the
// shortest first.
func delays(l *messages.Lane) (all []sim.Time) {
	for i := range l.All {
		if m := &l.All[i]; m.Done > 0 {
			all = append(all, m.Done-m.Sent)
		}
	}
	slices.Sort(all)
	return all
}

// metrics are the same for each system, one after the other.
func (w *world) metrics() (all []lab.Metric) {
	add := func(name, en, zh, unit string, value func(i int, l *messages.Lane) float64) {
		for i, l := range w.lanes {
			all = append(all, lab.Metric{Name: systems[i].id + "_" + name, Label: lab.Text{En: en, Zh: zh}, Of: lab.Plain(systems[i].name), Value: value(i, l), Unit: unit})
		}
	}
	count := func(of func(*messages.Lane) int) func(int, *messages.Lane) float64 {
		return func(_ int, l *messages.Lane) float64 { return float64(of(l)) }
	}
	var took [len(systems)][]sim.Time
	for i, l := range w.lanes {
		took[i] = delays(l)
	}
	within := func(percent int) func(int, *messages.Lane) float64 {
		return func(i int, _ *messages.Lane) float64 { return lab.Percentile(took[i], percent) }
	}
	each := func(of func(packets, bytes int) int) func(int, *messages.Lane) float64 {
		return func(_ int, l *messages.Lane) float64 {
			if len(l.All) == 0 {
				return math.NaN()
			}
			return math.Round(float64(of(l.Sent())) / float64(len(l.All)))
		}
	}
	add("sent", "sent", "已发送", "", count(func(l *messages.Lane) int { return len(l.All) }))
	add("done", "worked on", "已处理", "", count(done))
	add("t_half", "half of those worked on took at most", "已处理的消息，半数用时不超过", "us", within(50))
	add("t_most", "nine in ten took at most", "九成用时不超过", "us", within(90))
	add("t_worst", "the slowest took", "最慢的用时", "us", within(100))
	add("left", "not worked on: waiting, or lost", "没有处理：还在等，或已丢失", "", count(func(l *messages.Lane) int { return len(left(l)) }))
	add("again", "worked on again", "重复处理", "", count(func(l *messages.Lane) int { return l.Again + l.Copies }))
	add("overtaken", "out of order within their key", "同一个键内乱序的", "", count(func(l *messages.Lane) int { return len(overtaken(l, w.load.Keys)) }))
	add("packets", "packets a message", "每条消息的数据包", "", each(func(packets, _ int) int { return packets }))
	add("bytes", "bytes a message", "每条消息的字节", "bytes", each(func(_, bytes int) int { return bytes }))
	return all
}
