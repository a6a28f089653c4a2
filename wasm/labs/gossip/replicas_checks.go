package gossip

import (
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// checkEqual is the claim of both labs. It looks at the stores themselves,
// not at the books.
func (r *replicas) checkEqual(net *sim.Network) lab.Check {
	apart := func() (different []string, up int) {
		first := -1
		for i := range r.members {
			if !net.Up(sim.NodeID(i)) {
				continue // its store went with it
			}
			up++
			if first < 0 {
				first = i
			} else if r.members[i].Store.Sum() != r.members[first].Store.Sum() {
				different = append(different, net.Name(sim.NodeID(i)))
			}
		}
		return different, up
	}
	return lab.Check{
		Name: "all-equal", Kind: lab.Finally,
		Claim: lab.Text{En: "In the end all nodes that are up hold the same values.", Zh: "最后，所有存活节点的数据完全一致。"},
		Holds: func() bool { different, _ := apart(); return len(different) == 0 },
		Detail: func() lab.Text {
			different, up := apart()
			if up == 0 {
				return noneRuns
			}
			if len(different) > 0 {
				return sayDiffer(net, len(different), up, lab.Some(different))
			}
			for key, v := range r.newest {
				if r.current == 0 && !r.held(key, v) {
					return lab.Say("all %d nodes hold the same data, but a crash has taken the last copy of %s", "%d 个节点的数据完全相同，但 %s的最后一份已在崩溃中丢失",
						lab.Count(up), sayVersion("%s, version %v", "%s 的版本 %v", keyName(key), v))
				}
			}
			return lab.Say(lab.Plural(up, "only %d node is left", "all %d nodes hold the same data"),
				"%d 个节点的数据完全相同", lab.Count(up))
		},
	}
}

// sayDiffer is what the check all-equal has found where it fails, in gossip/backup too.
// Both compare with the first node that is up.
func sayDiffer(net *sim.Network, different, up int, names string) lab.Text {
	first, _ := firstNode(net, net.Up)
	return lab.Say("%d of %d nodes "+lab.Plural(different, "disagrees", "disagree")+" with %s: %s",
		"%[2]d 个节点里有 %[1]d 个的数据与 %[3]s 不同：%[4]s", lab.Count(different), lab.Count(up), net.Name(first), names)
}

// checkForward remembers, apart from the stores, the highest version that
// each node has had of each key.
func (r *replicas) checkForward() lab.Check {
	return lab.Check{
		Name: "forward", Kind: lab.Always,
		Claim: lab.Text{En: "At no node does a version ever go back.", Zh: "任何节点上的版本都不会倒退。"},
		Holds: func() bool { return r.wentBack == 0 },
		Detail: func() lab.Text {
			return lab.Say("times a version went back: %d", "版本倒退了 %d 次", lab.Count(r.wentBack))
		},
	}
}

// watch is told of each version that a node takes.
func (r *replicas) watch(member, key int, v gossip.Version) {
	if r.highest == nil {
		return
	}
	h := &r.highest[member*r.config.keys+key]
	if v.Compare(*h) <= 0 {
		r.wentBack++
	}
	*h = v
}
