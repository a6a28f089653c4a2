package compare

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

func (w *world) checks() []lab.Check {
	check := func(name string, claim, found, none lab.Text, which func(l *messages.Lane) []int) lab.Check {
		return lab.Check{Name: name, Kind: lab.Finally, Claim: claim,
			Holds: func() bool {
				return !slices.ContainsFunc(w.lanes[:], func(l *messages.Lane) bool { return len(which(l)) > 0 })
			},
			Detail: func() lab.Text {
				count := w.counted(which)
				if count.En == "" {
					return none
				}
				return lab.Text{En: found.En + ": " + count.En, Zh: found.Zh + "：" + count.Zh}
			}}
	}
	kept := check("kept", lab.Text{En: "No system loses a message.", Zh: "每个系统都不丢消息。"}, lab.Text{En: "messages lost", Zh: "丢失的消息"}, lab.Text{En: "all that was sent was worked on", Zh: "发送的消息全部处理了"}, w.lost)
	found := kept.Detail
	kept.Detail = func() lab.Text {
		if waits := w.counted(left); kept.Holds() && waits.En != "" {
			return w.withTooFar(lab.Text{En: "none is lost, but not all were worked on: " + waits.En + "; these still wait at some node, or were never confirmed to their producer", Zh: "没有消息丢失，但有些没有处理：" + waits.Zh + "；它们还在某个节点等着，或者从未向生产者确认"})
		}
		text := w.withTooFar(found())
		if kept.Holds() || !w.isStalled() {
			return text
		}
		return lab.Text{En: text.En + "; some may only be stuck on their way, as a pause or a cut still lasts", Zh: text.Zh + "；暂停或断网还没结束，有些可能只是堵在路上"}
	}
	return []lab.Check{
		kept,
		check("once", lab.Text{En: "No message is worked on twice.", Zh: "没有消息被处理两次。"}, lab.Text{En: "messages worked on again", Zh: "重复处理的消息"}, lab.Text{En: "nothing was worked on again", Zh: "没有重复处理"}, repeated),
		check("key-order", lab.Text{En: "Messages with the same key are worked on in the order in which they were sent.", Zh: "同一个键的消息，按发送的顺序处理。"}, lab.Text{En: "messages out of order within their key", Zh: "同一个键内乱序的消息"}, lab.Text{En: "each key is in order", Zh: "每个键内的顺序都对"}, func(l *messages.Lane) []int { return overtaken(l, w.load.Keys) }),
	}
}

// counted says how many such messages each system has, and which; nothing if none has any.
func (w *world) counted(which func(*messages.Lane) []int) lab.Text {
	var en, zh []string
	for i, l := range w.lanes {
		if numbers := which(l); len(numbers) > 0 {
			count := lab.Say("%[2]d by %[1]s (%[3]s)", "%s 有 %d 条（%s）", systems[i].name, lab.Count(len(numbers)), lab.Numbers(numbers))
			en, zh = append(en, count.En), append(zh, count.Zh)
		}
	}
	return lab.Text{En: strings.Join(en, ", "), Zh: strings.Join(zh, "，")}
}

// lost are the messages that were not worked on, that their producer takes for delivered, and that no node has any more.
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
// messages. Those may then only be stuck in a connection, where lost does not look.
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

// withTooFar adds why systems have worked on no message, if the link is too long for them.
func (w *world) withTooFar(said lab.Text) lab.Text {
	for _, l := range w.lanes {
		if l.TooFar.En != "" && len(delays(l)) == 0 {
			said = lab.Say("%s; %s", "%s；%s", said, l.TooFar)
		}
	}
	return said
}
