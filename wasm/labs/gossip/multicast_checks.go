package gossip

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// checkAllHear leaves out who has crashed: what was sent meanwhile is lost
// to it whatever the method.
func (m *multicast) checkAllHear() lab.Check {
	deaf := func() (members, misses int) {
		for node := 1; node <= m.config.group; node++ {
			if missed := m.missed(node, m.messages); missed > 0 && !m.crashed[node] {
				members++
				misses += missed
			}
		}
		return members, misses
	}
	return lab.Check{
		Name: "all-hear", Kind: lab.Finally,
		Claim: lab.Text{En: "Every member that did not crash has heard every message.", Zh: "没有崩溃过的成员都收到了每一条消息。"},
		Holds: func() bool { members, _ := deaf(); return members == 0 },
		Detail: func() lab.Text {
			members, misses := deaf()
			switch {
			case m.messages == 0:
				return lab.Text{En: "the source has sent no message", Zh: "源头没有发过消息"}
			case !slices.Contains(m.crashed[1:m.config.group+1], false):
				return lab.Text{En: "every member of the group has crashed, so none is counted", Zh: "组里的成员都崩溃过，所以都不算在内"}
			case members == 0 && slices.Contains(m.crashed[1:m.config.group+1], true):
				return lab.Text{En: "of the members that never crashed, none missed a message", Zh: "没有崩溃过的成员都没有漏掉消息"}
			case members == 0:
				return lab.Text{En: "no member missed a message", Zh: "没有成员漏掉消息"}
			}
			return lab.Say("members that missed some: %d; messages missed in all: %d", "%d 个成员一共漏掉 %d 条", lab.Count(members), lab.Count(misses))
		},
	}.Naming(func() string {
		var who []string
		for node := 1; node <= m.config.group; node++ {
			if m.crashed[node] || m.missed(node, m.messages) == 0 {
				continue
			}
			var numbers []int
			for number := range m.messages {
				if !m.heard[node].Has(uint64(number)) {
					numbers = append(numbers, number+1)
				}
			}
			who = append(who, nodeName(sim.NodeID(node))+": "+lab.Numbers(numbers))
		}
		return lab.Some(who)
	})
}

// checkLoad says how much of one message a single node bears at most.
func (m *multicast) checkLoad() lab.Check {
	most := m.config.mostCopies()
	return lab.Check{
		Name: "load", Kind: lab.Always,
		Claim:  lab.Say("No node sends more than %d copies of one message.", "对同一条消息，任何节点最多发出 %d 份。", lab.Count(most)),
		Holds:  func() bool { return m.copiesMax <= most },
		Detail: func() lab.Text { return lab.Say("%d at most", "最多 %d 份", lab.Count(m.copiesMax)) },
	}
}
