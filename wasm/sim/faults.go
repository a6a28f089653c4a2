package sim

import "slices"

// Which of the script's faults were in force during some time: the end of most answers
// to "why?".

// Verb is what an action begins with: a Verb of Actions.
func (a *Action) Verb() string { return a.kind.Verb }

// Args are the words behind its verb; of a "send", those behind its nodes. The caller must
// not change them.
func (a *Action) Args() []string { return a.args }

// Concerns says whether a node is among those that an action is done to; of a rule, never.
func (a *Action) Concerns(node NodeID) bool { return a.nodes.Has(node) }

// FaultsOf returns the crashes, pauses and slow disks that a node suffered from at any
// instant from one until another, in their order.
func (n *Network) FaultsOf(node NodeID, from, until Time) []Action {
	return n.inForce(from, until, func(a *Action, standing []Action) []Action {
		end := func(verb string) {
			standing = slices.DeleteFunc(standing, func(b Action) bool { return b.Verb() == verb })
		}
		has := func(verb string) bool {
			return slices.ContainsFunc(standing, func(b Action) bool { return b.Verb() == verb })
		}
		switch verb := a.Verb(); {
		case verb == "heal" && len(a.rules) == 0:
			end("slow disk")
		case !a.nodes.Has(node):
		case a.kind.mendedBy == "": // no fault, but it may end one
			return slices.DeleteFunc(standing, func(b Action) bool { return b.kind.mendedBy == verb })
		case verb == "slow disk":
			if end(verb); a.times > 1 {
				return append(standing, *a)
			}
		case verb == "crash" && !has(verb), verb == "pause" && !has(verb) && !has("crash"):
			end("pause")
			return append(standing, *a)
		}
		return standing
	})
}

// FaultsBetween returns the actions whose rules had their say on the packets of a sender
// to a receiver at any instant from one until another, in their order.
func (n *Network) FaultsBetween(sender, receiver NodeID, from, until Time) []Action {
	return n.inForce(from, until, func(a *Action, standing []Action) []Action {
		concerns := slices.ContainsFunc(a.rules, func(r Rule) bool { return r.From.Has(sender) && r.To.Has(receiver) })
		switch {
		case a.Verb() == "heal" && (concerns || len(a.rules) == 0):
			return nil
		case concerns:
			return append(standing, *a)
		}
		return standing
	})
}

// VerdictBetween is what the script's rules now say of a sender's packets to a receiver, "cut udp" aside.
// Across a cut only its Drop is set.
func (n *Network) VerdictBetween(sender, receiver NodeID) Verdict {
	return ask(n.rules, sender, receiver, nil)
}

// inForce goes through what the script has done. after says which faults stand after an
// action, of those that stood before it.
func (n *Network) inForce(from, until Time, after func(a *Action, standing []Action) []Action) (found []Action) {
	var standing []Action
	i := 0
	for ; i < n.done && n.script[i].At <= from; i++ {
		standing = after(&n.script[i], standing)
	}
	found = slices.Clone(standing)
	for ; i < n.done && n.script[i].At <= until; i++ {
		a := &n.script[i]
		standing = after(a, standing)
		if last := len(standing) - 1; last >= 0 && standing[last].At == a.At && standing[last].Text == a.Text {
			found = append(found, *a)
		}
	}
	return found
}
