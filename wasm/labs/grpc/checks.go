package grpc

import (
	"grapevine/protocols/grpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	// maxUnreadBytes may wait at a reader.
	maxUnreadBytes = 500
	// settingsTimeout is the default of http2.Config.SettingsTimeoutMicros.
	settingsTimeout = 30 * sim.Second
)

func (w *world) checks() []lab.Check {
	t := &w.tally
	return []lab.Check{
		{Name: "nobody-hangs", Kind: lab.Always,
			Claim: lab.Text{En: "No call keeps its caller waiting for more than ten seconds.", Zh: "没有哪次调用让调用者等了十秒以上。"},
			Holds: func() bool { return w.hangs() == 0 },
			Detail: func() lab.Text {
				if number := w.hangs(); number > 0 {
					return lab.Say("#%d kept its caller waiting for more than ten seconds", "#%d 让调用者等了十秒以上", number)
				}
				if n := w.unstarted(); n > 0 {
					return lab.Say("calls that have ended: %d; programs that have not begun, for want of a first connection: %d%s",
						"%d 个调用已经结束；另有 %d 个程序一直没连上，还没有开始调用%s", lab.Count(t.ended), lab.Count(n), w.plan.tooImpatient())
				}
				if t.ended == 0 {
					return lab.Text{En: "no call has ended", Zh: "还没有调用结束"}
				}
				if failed := t.ended - t.codes[grpc.OK]; failed > 0 {
					return lab.Say("calls that have ended: %d, of which %d failed", "%d 个调用已经结束，其中 %d 个的状态不是 OK", lab.Count(t.ended), lab.Count(failed))
				}
				return lab.Say("calls that have ended: %d, all with the status OK", "%d 个调用已经结束，状态都是 OK", lab.Count(t.ended))
			}},
		lab.None("none-lost", lab.Always, lab.Text{En: "No call that a server has begun is lost with its connection.", Zh: "服务器已开始处理的调用，不会随连接一起丢失。"},
			"calls lost with their connection: %d", "有 %d 个调用随连接一起丢失", func() int { return len(w.lost()) }).
			Naming(func() string { return lab.Numbers(w.lost()) }),
		lab.None("both-agree", lab.Always, lab.Text{En: "Client and server agree on whether a call succeeded.", Zh: "一次调用成功与否，客户端和服务器看法一致。"},
			"calls on whose outcome client and server disagree: %d", "有 %d 个调用，客户端和服务器对成败看法不同", func() int { return len(t.disagree) }).
			Naming(func() string { return lab.Numbers(t.disagree) }),
		{Name: "not-flooded", Kind: lab.Always, Counts: true,
			Claim: lab.Text{En: "No call has more than 500 bytes waiting to be read.", Zh: "任何一次调用，积压未读的数据都不超过 500 字节。"},
			Holds: func() bool { return t.unread <= maxUnreadBytes },
			Detail: func() lab.Text {
				if t.unreadAt == 0 {
					return lab.Say("most bytes waiting to be read: %d", "最多积压了 %d 字节", lab.Count(t.unread))
				}
				return lab.Say("most bytes waiting to be read: %d, in call #%d", "最多积压了 %d 字节，属于调用 #%d", lab.Count(t.unread), t.unreadAt)
			}},
	}
}

// unstarted is how many programs wait for their first connection.
func (w *world) unstarted() (n int) {
	for i := range w.plan.clients {
		if c := w.clients.Member(i); c != nil && !c.started && w.net.Up(sim.NodeID(i)) {
			n++
		}
	}
	return n
}

// tooImpatient says so if a client may give a connection up before the server's first words can
// be there: that takes two round trips.
func (p *plan) tooImpatient() lab.Text {
	config := &p.clientConfig.HTTP2
	connecting, patience := 4*lab.Longest(p.link), sim.Time(config.KeepaliveMicros+config.KeepaliveTimeoutMicros)
	switch {
	case patience > 0 && patience <= min(connecting, settingsTimeout):
		return lab.Say("; connecting can take %v, and Keepalive gives up after %v of silence", "；建立连接可能要 %v，而保活机制 %v 收不到数据就放弃连接", connecting, patience)
	case settingsTimeout <= connecting:
		return lab.Say("; connecting can take %v, and HTTP/2 waits only %v for the answer to its SETTINGS", "；建立连接可能要 %v，而 HTTP/2 等 SETTINGS 的确认只等 %v", connecting, settingsTimeout)
	}
	return lab.Text{}
}
