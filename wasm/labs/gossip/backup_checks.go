package gossip

import (
	"slices"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// checks look at the stores themselves, not at the books about them.
func (b *backupRole) checks(net *sim.Network) []lab.Check {
	some := func(members []int) string {
		var names []string
		for _, m := range members {
			names = append(names, net.Name(sim.NodeID(m)))
		}
		return lab.Some(names)
	}
	return []lab.Check{
		{Name: "all-equal", Kind: lab.Finally,
			Claim: lab.Text{En: "In the end all nodes that are up hold the same data.", Zh: "最后，所有存活节点的数据完全一致。"},
			Holds: func() bool { return len(b.apart()) == 0 },
			Detail: func() lab.Text {
				if b.living == 0 {
					return noneRuns
				}
				if apart := b.apart(); len(apart) > 0 {
					return sayDiffer(net, len(apart), b.living, some(apart))
				}
				return lab.Say(lab.Plural(b.living, "only %d node is left", "all %d nodes hold the same data"),
					"%d 个节点的数据完全相同", lab.Count(b.living))
			}},
		{Name: "stays-deleted", Kind: lab.Finally,
			Claim: lab.Text{En: "In the end no node that is up has what was deleted.", Zh: "最后，存活的节点上都没有已删除的数据。"},
			Holds: func() bool { return len(b.undead()) == 0 },
			Detail: func() lab.Text {
				switch back, away := b.undead(), b.undeadAway(); {
				case b.erased.Counter == 0:
					return lab.Text{En: "nothing was deleted", Zh: "没有删除过数据"}
				case len(back) > 0:
					return lab.Say("%d of %d nodes "+lab.Plural(len(back), "has", "have")+" the deleted value: %s", "%[2]d 个节点里有 %[1]d 个还有已删除的数据：%[3]s", lab.Count(len(back)), lab.Count(b.living), some(back))
				case away != nil:
					return lab.Say("no running node has the deleted value, but it is still on the disk of %s", "运行中的节点都没有已删除的数据，但它还在 %s 的磁盘上", some(away))
				case b.returned > 0:
					return lab.Text{En: "the deleted value came back for a while, and nobody has it now", Zh: "已删除的数据一度卷土重来，现在没有节点还有它"}
				}
				return lab.Text{En: "nobody has the deleted value", Zh: "没有节点还有已删除的数据"}
			}},
		{Name: "newer-lives", Kind: lab.Finally,
			Claim: lab.Text{En: "What was written after a deletion lives.", Zh: "删除之后新写入的数据不会丢。"},
			Holds: func() bool { return b.deleted || b.erased.Counter == 0 || b.holders() != nil },
			Detail: func() lab.Text {
				switch holders := b.holders(); {
				case b.deleted || b.erased.Counter == 0:
					return lab.Text{En: "nothing was written after a deletion", Zh: "删除之后没有写入过数据"}
				case holders == nil:
					return lab.Text{En: "the old deletion has cancelled the new value: nobody has it", Zh: "新写入的值被以前的删除误删了：所有节点上都没有它了"}
				case !slices.ContainsFunc(holders, func(m int) bool { return !b.nodesNow[m].down }):
					return lab.Say("no running node has the new value, but it is still on the disk of %s", "运行中的节点都没有新写入的值，但它还在 %s 的磁盘上", some(holders))
				}
				return lab.Text{En: "the new value is still there", Zh: "新写入的值还在"}
			}},
	}
}

// value is what a node that is up would answer if it were asked for the key.
func (b *backupRole) value(m int) (gossip.Version, bool) {
	e, found := b.members[m].Store.Get(theKey)
	if b.nodesNow[m].down || !found || e.Dead() {
		return gossip.Version{}, false
	}
	return e.Version, true
}

// apart are the nodes that are up and differ from the first of them: in the value, or in having one.
func (b *backupRole) apart() (different []int) {
	first := -1
	for m := range b.members {
		if b.nodesNow[m].down {
			continue
		}
		if first < 0 {
			first = m
		}
		mine, has := b.value(m)
		if v, had := b.value(first); v != mine || has != had {
			different = append(different, m)
		}
	}
	return different
}

// undead are the nodes with a value that was deleted.
func (b *backupRole) undead() (members []int) {
	for m := range b.members {
		if v, has := b.value(m); has && v.Compare(b.erased) <= 0 {
			members = append(members, m)
		}
	}
	return members
}

// undeadAway are the nodes that are down, and would come back with a value that was deleted.
func (b *backupRole) undeadAway() (members []int) {
	for m := range b.members {
		if e, found := b.members[m].Store.Get(theKey); b.nodesNow[m].down && found && !e.Dead() && e.Version.Compare(b.erased) <= 0 {
			members = append(members, m)
		}
	}
	return members
}

// holders are the nodes that have what was written last, if only on their disks while they are down.
func (b *backupRole) holders() (members []int) {
	for m := range b.members {
		if e, _ := b.members[m].Store.Get(theKey); e.Version == b.latest {
			members = append(members, m)
		}
	}
	return members
}
