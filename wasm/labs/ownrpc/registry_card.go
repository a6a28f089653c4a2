package ownrpc

import (
	"strconv"

	"grapevine/protocols/rpc"
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *registryWorld) card(node sim.NodeID) lab.Card {
	c, k, s := w.split(node)
	switch {
	case c != nil:
		return lab.Card{Rows: w.clientRows(c)}
	case k != nil:
		return lab.Card{Rows: w.registryRows(k)}
	case s != nil:
		return lab.Card{Rows: w.serverRows(s)}
	}
	return lab.Card{}
}

// seconds writes a time to tenths of a second, so that it does not flicker.
func seconds(t sim.Time) string {
	tenths := int64(max(t, 0) / (100 * sim.Millisecond))
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10) + " s"
}

// registryRows show the list, each entry with what is left of its lease.
func (w *registryWorld) registryRows(k *registryNode) []lab.Row {
	now := w.net.Now()
	entries, version := k.Machine.Entries(serviceName)
	table := lab.Row{Label: lab.Text{En: "leases", Zh: "租约"}, Form: lab.Table}
	for _, e := range entries {
		left := sim.Time(e.Until) - now
		cell := lab.Cell{Text: lab.Plain(seconds(left)), Color: lab.Orange, Value: int64(left), Max: e.Lease}
		if left < w.plan.lease-w.plan.heartbeat-2*w.plan.link.Delay-2*w.plan.link.Jitter {
			cell.Color = lab.Pink // a heartbeat is overdue
		}
		table.Cells = append(table.Cells, lab.Cell{Text: lab.Plain(e.ID)}, cell)
	}
	row := lab.Row{Label: lab.Text{En: "version", Zh: "版本"}, Cells: []lab.Cell{{Text: lab.Plain(version.String())}}}
	if k.Machine.Young(int64(now)) {
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Text{En: "just started", Zh: "刚启动"}, Color: lab.Pink, Look: lab.Lit})
	}
	return []lab.Row{table, row}
}

func (w *registryWorld) serverRows(s *registryServer) []lab.Row {
	standing := lab.Cell{Text: standingWords[s.listing.Standing()], Color: lab.Pink, Look: lab.Lit}
	if s.listing.Standing() == registry.Listed {
		standing = lab.Cell{Text: standing.Text, Color: lab.Orange}
	}
	lease := lab.Row{Label: lab.Text{En: "its lease", Zh: "租约"}, Form: lab.Gauge}
	if until := s.listing.Until(); until != registry.Never {
		left := sim.Time(until) - w.net.Now()
		lease.Cells = []lab.Cell{{Text: lab.Plain(seconds(left)), Color: lab.Orange, Value: max(int64(left), 0), Max: int64(w.plan.lease)}}
	}
	threads := lab.Row{Label: lab.Text{En: "runs", Zh: "正在执行"}}
	for i := range s.running {
		switch {
		case s.running[i].Step != rpc.Execute:
		case len(threads.Cells) == maxCallNames:
			threads.More++
		default:
			threads.Cells = append(threads.Cells, lab.Cell{Text: callName(w.numberOf(s.running[i].Call)), Color: lab.Orange})
		}
	}
	return []lab.Row{{Cells: []lab.Cell{standing}}, lease, threads}
}

// clientRows show the list as the client has it, and how old it is.
func (w *registryWorld) clientRows(c *registryClient) []lab.Row {
	view, _ := c.registry.View(int64(w.net.Now()), serviceName)
	how := lab.Cell{Text: knowledgeWords[view.Knowledge], Color: lab.Orange}
	if view.Knowledge != registry.Fresh {
		how.Color, how.Look = lab.Pink, lab.Lit
	}
	age := lab.Cell{Text: lab.Text{En: "-", Zh: "-"}, Look: lab.Faded}
	if view.Knowledge != registry.Ignorant {
		age.Text = lab.Say("%s old", "%s 前", seconds(sim.Time(view.AgeMicros)))
	}
	list := lab.Row{Label: lab.Text{En: "instances", Zh: "实例"}, Form: lab.Table}
	for _, i := range view.Instances {
		s := w.serverAt(i.Address)
		if s < 0 {
			continue
		}
		l := &c.links[s]
		name, calls := lab.Cell{Text: lab.Plain(i.ID)}, lab.Cell{Text: w.load(c, s), Look: lab.Hatched, Color: lab.Blue}
		if l.active == 0 {
			calls.Look, calls.Color = lab.Usual, ""
		}
		if s == c.last {
			name.Look, name.Color = lab.Lit, lab.Orange
		}
		if l.failed { // that is all it knows: the registry has not said so
			calls = lab.Cell{Text: lab.Text{En: "no answer", Zh: "没有应答"}, Color: lab.Pink, Look: lab.Crossed}
			if l.refused {
				calls.Text = lab.Text{En: "refused", Zh: "被拒绝"}
			}
		}
		list.Cells = append(list.Cells, name, calls)
	}
	calls := lab.Row{Label: lab.Text{En: "waits for", Zh: "在等应答"}, Room: 2, Sample: callName(100)}
	for _, o := range c.open[:min(len(c.open), maxCallNames)] {
		calls.Cells = append(calls.Cells, lab.Cell{Text: callName(o.call), Look: lab.Hatched, Color: lab.Blue})
	}
	calls.More = len(c.open) - len(calls.Cells)
	return []lab.Row{{Label: lab.Text{En: "its list is", Zh: "列表"}, Cells: []lab.Cell{how, age}}, list, calls}
}

// maxCallNames is how many calls a card names: each is another text at another instant,
// and costs the page time.
const maxCallNames = 6

// callName is how a card names a call, whose number leads to its story.
func callName(number int) lab.Text { return lab.Plain("#" + strconv.Itoa(number)) }

// load says what a client has given a server to do.
func (w *registryWorld) load(c *registryClient, server int) lab.Text {
	if !w.plan.hashes() {
		l := &c.links[server]
		if l.calls == 1 {
			return lab.Say("1 call, %d open", "1 次，%d 未返回", l.active)
		}
		return lab.Say("%d calls, %d open", "%d 次，%d 未返回", l.calls, l.active)
	}
	users := 0
	for _, owner := range c.owners {
		if owner == server {
			users++
		}
	}
	return lab.Say("users: %d, open: %d", "%d 个用户，%d 未返回", users, c.links[server].active)
}
