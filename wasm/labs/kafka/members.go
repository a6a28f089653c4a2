package kafka

import (
	"cmp"
	"slices"

	"grapevine/wasm/sim"
)

// Who was in each generation of a group, and when consumers left: kept for why_members.go.

// membership says who is in a generation of a group. The coordinator's note has only its number.
type membership struct {
	note    sim.EventID
	at      sim.Time
	group   int
	members []groupMember
	late    []string // ids of the members for which the rebalance has waited in vain
}

// groupMember is a consumer as a coordinator knows it: one that it has given up comes back as another.
type groupMember struct {
	node sim.NodeID
	id   string
}

// leave is when a consumer began to leave, as it was told to.
type leave struct {
	node      sim.NodeID
	at        sim.Time
	rejoining bool     // it had asked for its group's next generation
	back      sim.Time // when it began to read anew; 0 if it has not
}

// cameBack writes down that a consumer begins to read anew, if it had left.
func (w *cluster) cameBack(node sim.NodeID) {
	for i, l := range w.history.leaves {
		if l.node == node && l.back == 0 {
			w.history.leaves[i].back = w.net.Now()
		}
	}
}

// rememberMembers writes down who is in the generation that a broker has just made a note of.
func (w *cluster) rememberMembers(coordinator, group int) {
	r := membership{note: sim.EventID(w.net.Journal.Total()), at: w.net.Now(), group: group}
	for _, g := range w.brokers.Member(coordinator).broker.Groups() {
		if g.ID != w.history.Groups[group] {
			continue
		}
		r.late = slices.Clone(g.Late)
		for i := range w.plan.consumers {
			for _, m := range g.Members {
				if m.ClientID == clientID(i) {
					r.members = append(r.members, groupMember{w.consumerID(i), cmp.Or(m.Instance, m.ID)})
				}
			}
		}
	}
	w.history.memberships = append(w.history.memberships, r)
}

// membershipsOf are a group's generations up to and including an event, or until now if that is nil.
func (w *cluster) membershipsOf(group int, until *sim.Event) (memberships []membership) {
	for _, r := range w.history.memberships {
		if r.group == group && (until == nil || r.note <= until.ID) {
			memberships = append(memberships, r)
		}
	}
	return memberships
}

func (r *membership) has(node sim.NodeID) bool {
	return slices.ContainsFunc(r.members, func(m groupMember) bool { return m.node == node })
}
