package swim

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (g *group) checks() []lab.Check {
	return []lab.Check{
		{Name: "no-false-alarm", Kind: lab.Always,
			Claim: lab.Text{En: "No healthy member is declared faulty.", Zh: "健康的成员不会被确认故障。"},
			Holds: func() bool { return g.tally.wrong == 0 },
			Detail: func() lab.Text {
				if g.tally.wrong == 0 && len(g.tally.excused) > 0 {
					return lab.Say("declared faulty though they ran, but not counted, as the network was cut: %s", "仍在运行却被确认故障，但当时网络断开，所以不算：%s", lab.Numbers(g.tally.excused))
				}
				if g.tally.wrong == 0 {
					return lab.Text{}
				}
				s := &g.suspicions[g.tally.wrongOne-1]
				return lab.Say("%s is healthy, and was declared faulty (#%d)", "%s 是健康的，却被确认故障（#%d）", g.net.Name(s.node), g.tally.wrongOne)
			}},
		{Name: "one-list", Kind: lab.Finally,
			Claim: lab.Text{En: "At the end all members have the same list, with exactly those who are in the group.", Zh: "最后所有成员的列表都一样，正好是在场的全部成员。"},
			Holds: g.oneList,
			Detail: func() lab.Text {
				_, there := g.staying()
				if there == 0 {
					return lab.Text{En: "no member is left", Zh: "已经没有成员了"}
				}
				if g.oneList() {
					return lab.Text{}
				}
				who, knows, found := g.odd()
				if !found {
					return lab.Say("each knows of %d members, and they are not the same", "每个成员都知道 %d 个成员，但并不相同", lab.Count(there))
				}
				return lab.Say("the group has %d members, but %s knows of %d", "在场的成员有 %d 个，%s 知道的却是 %d 个", lab.Count(there), g.net.Name(who), lab.Count(knows))
			}},
	}
}

// oneList says whether all who stay have the same list: that of all who do.
func (g *group) oneList() bool {
	stays, there := g.staying()
	if there == g.running {
		return g.agreed()
	}
	return g.listJust(stays)
}

// odd is a member whose list is too short, or else too long; false: all are as long as
// they should be.
func (g *group) odd() (who sim.NodeID, knows int, found bool) {
	stays, there := g.staying()
	for i := range stays {
		if !stays[i] {
			continue
		}
		if n := g.member(sim.NodeID(i)).swim.Members(); n != there && (!found || n < knows) {
			who, knows, found = sim.NodeID(i), n, true
		}
	}
	return who, knows, found
}
