package compare

import (
	"math"
	"slices"
	"strings"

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

// which are the messages of which is says yes.
func which(is func(*messages.Message) bool) func(*messages.Lane) []int {
	return func(l *messages.Lane) (numbers []int) {
		for i := range l.All {
			if is(&l.All[i]) {
				numbers = append(numbers, i)
			}
		}
		return numbers
	}
}

// left are those that were sent and not worked on.
var left = which(func(m *messages.Message) bool { return m.Done == 0 })

// lost are those of them that their producer takes for delivered, and that no node has any more.
func (w *world) lost(l *messages.Lane) []int {
	var kept []int
	for place, role := range l.Roles {
		_, span := w.net.Role(role)
		for node := span.First; span.Has(node); node++ {
			kept = append(kept, l.Holds(node)...)
			if place == len(l.Roles)-1 && w.net.Up(node) {
				if work, ok := l.Works(int(node - span.First)); ok {
					kept = append(kept, work.Number)
				}
			}
		}
	}
	slices.Sort(kept)
	return slices.DeleteFunc(left(l), func(number int) bool {
		_, is := slices.BinarySearch(kept, number)
		return is || l.All[number].Fate != messages.Acked
	})
}

// isStalled says whether a pause or a cut parts two nodes that are up, in a system that has lost
// messages: nobody looks into its connections.
func (w *world) isStalled() bool {
	for a := range sim.NodeID(w.net.Nodes()) {
		l, _ := w.lane(a)
		for b := range a {
			if other, _ := w.lane(b); l == other && w.net.Up(a) && w.net.Up(b) && !lab.Reaches(w.net, a, b) && len(w.lost(l)) > 0 {
				return true
			}
		}
	}
	return false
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
	share := func(percent int) func(int, *messages.Lane) float64 {
		return func(i int, _ *messages.Lane) float64 {
			if len(took[i]) == 0 {
				return math.NaN()
			}
			return float64(took[i][(len(took[i])*percent+99)/100-1])
		}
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
	add("t_half", "half of these within", "其中半数在多久内", "us", share(50))
	add("t_most", "nine in ten of these within", "其中九成在多久内", "us", share(90))
	add("t_worst", "the slowest of these", "其中最慢的", "us", share(100))
	add("left", "not worked on: waiting, or lost", "没有处理：还在等，或已丢失", "", count(func(l *messages.Lane) int { return len(left(l)) }))
	add("again", "worked on again", "重复处理", "", count(func(l *messages.Lane) int { return l.Again + l.Copies }))
	add("overtaken", "out of order within their key", "同一个键内乱序的", "", count(func(l *messages.Lane) int { return len(overtaken(l, w.load.Keys)) }))
	add("packets", "packets a message", "每条消息的数据包", "", each(func(packets, _ int) int { return packets }))
	add("bytes", "bytes a message", "每条消息的字节", "bytes", each(func(_, bytes int) int { return bytes }))
	return all
}

func (w *world) checks() []lab.Check {
	check := func(name string, claim, found, none lab.Text, which func(l *messages.Lane) []int) lab.Check {
		return lab.Check{Name: name, Kind: lab.Finally, Claim: claim,
			Holds: func() bool {
				return !slices.ContainsFunc(w.lanes[:], func(l *messages.Lane) bool { return len(which(l)) > 0 })
			},
			Detail: func() lab.Text {
				var en, zh []string
				for i, l := range w.lanes {
					if numbers := which(l); len(numbers) > 0 {
						count := lab.Say("%[2]d by %[1]s (%[3]s)", "%s 有 %d 条（%s）", systems[i].name, len(numbers), lab.Numbers(numbers))
						en, zh = append(en, count.En), append(zh, count.Zh)
					}
				}
				if en == nil {
					return none
				}
				return lab.Text{En: found.En + ": " + strings.Join(en, ", "), Zh: found.Zh + "：" + strings.Join(zh, "，")}
			}}
	}
	kept := check("kept", lab.Text{En: "No system loses a message.", Zh: "每个系统都不丢消息。"}, lab.Text{En: "messages lost", Zh: "丢失的消息"}, lab.Text{En: "all that was sent was worked on", Zh: "发送的消息全部处理了"}, w.lost)
	found := kept.Detail
	kept.Detail = func() lab.Text {
		if kept.Holds() && slices.ContainsFunc(w.lanes[:], func(l *messages.Lane) bool { return left(l) != nil }) {
			return lab.Text{En: "none is lost: what was not worked on still waits at some node, or was never confirmed to its producer", Zh: "没有消息丢失：没有处理的还在某个节点等着，或者从未向生产者确认"}
		}
		text := found()
		if kept.Holds() || !w.isStalled() {
			return text
		}
		return lab.Text{En: text.En + "; some may only be stuck on their way, as a pause or a cut still lasts", Zh: text.Zh + "；暂停或断网还没结束，有些可能只是堵在路上"}
	}
	return []lab.Check{
		kept,
		check("once", lab.Text{En: "No message is worked on twice.", Zh: "每条消息只处理一次。"}, lab.Text{En: "messages worked on again", Zh: "重复处理的消息"}, lab.Text{En: "nothing was worked on again", Zh: "没有重复处理"}, which(again)),
		check("key-order", lab.Text{En: "Messages with the same key are worked on in the order in which they were sent.", Zh: "同一个键的消息，按发送的顺序处理。"}, lab.Text{En: "messages out of order within their key", Zh: "同一个键内乱序的消息"}, lab.Text{En: "each key is in order", Zh: "每个键内的顺序都对"}, func(l *messages.Lane) []int { return overtaken(l, w.load.Keys) }),
	}
}
