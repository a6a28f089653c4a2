package zeromq

import (
	"slices"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

func (w *world) checks() []lab.Check {
	t := &w.tally
	if w.plan.pattern == reqRep {
		return []lab.Check{
			lab.None("asks", lab.Finally, lab.Text{En: "A program can always ask its next question.", Zh: "程序随时都能问下一个问题。"},
				"questions that the socket refused to send: %d", "套接字不让发出的问题：%d 个", func() int { return len(w.unasked()) }).
				Naming(func() string { return lab.Numbers(w.unasked()) }),
			lab.None("own-answer", lab.Finally, lab.Text{En: "Every answer belongs to the question that was asked last.", Zh: "每个应答都是刚才那个问题的。"},
				"answers to another question: %d", "答非所问的应答：%d 个", func() int { return len(t.wrong) }).
				Naming(func() string { return lab.Numbers(t.wrong) }),
		}
	}
	return []lab.Check{
		{Name: "read", Kind: lab.Finally,
			Claim: lab.Text{En: "Every message that a socket has taken is read by every receiver it is meant for.", Zh: "套接字收下的每条消息，该读的都读到了。"},
			Holds: func() bool { return len(w.unread()) == 0 },
			Detail: func() lab.Text {
				unread := w.unread()
				switch {
				case len(unread) > 0:
					return lab.Say("messages that an intended receiver has not worked on: %d of %d (%s)", "%[2]d 条里有 %[1]d 条没有被该收的一方处理完：%[3]s", lab.Count(len(unread)), lab.Count(len(w.All)), lab.Numbers(unread))
				case w.Acked == 0:
					return lab.Text{En: "no socket took a message", Zh: "套接字没有收下任何消息"}
				case w.Acked < len(w.All):
					return lab.Say("sockets took %d of %s, and all of those were read", "%[2]s 条消息里，套接字收下了 %[1]d 条，这些都读到了", lab.Count(w.Acked), lab.Counted(len(w.All), "message"))
				}
				return lab.Say(lab.Plural(w.Acked, "%d message was read", "all %d messages were read"),
					"%d 条消息全部读到", lab.Count(w.Acked))
			}},
		{Name: "exits", Kind: lab.Finally,
			Claim: lab.Text{En: "Every sender that has not crashed sends all it has, and exits.", Zh: "没有崩溃的发送方，都能发完消息并退出。"},
			Holds: func() bool { return len(w.hanging()) == 0 },
			Detail: func() lab.Text {
				names := w.hanging()
				held := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
					id, _ := w.net.Named(name)
					return !w.node(id).closed || w.net.Paused(id)
				})
				forGood := slices.DeleteFunc(slices.Clone(held), w.awaitsTCP)
				switch {
				case len(forGood) > 0:
					return lab.Say("programs that cannot exit, as their sockets still have messages: %s", "套接字里还有消息、退不出去的程序：%s", lab.Some(forGood))
				case len(held) > 0:
					return lab.Say("programs that can exit only when TCP gives up on a silent peer, and their sockets drop its messages: %s",
						"要等 TCP 放弃没有回应的对端、套接字丢掉发给它的消息，才能退出的程序：%s", lab.Some(held))
				case len(names) > 0:
					return lab.Say("programs that have not come to their end, as they are paused or wait to send: %s", "被暂停或还在等着发送、没有运行完的程序：%s", lab.Some(names))
				case slices.Contains(w.exited, false):
					return lab.Text{En: "all that have not crashed have exited", Zh: "没有崩溃的都退出了"}
				}
				return lab.Text{En: "all have exited", Zh: "全部退出了"}
			}},
	}
}

// awaitsTCP says whether a sender's closed socket is held only by peers that it does not reach, and
// whose queues end with their connections. A run does not wait until TCP gives those up.
func (w *world) awaitsTCP(name string) bool {
	id, _ := w.net.Named(name)
	e := w.node(id).ends[0]
	pipes := e.socket.Look()
	return len(pipes) > 0 && !slices.ContainsFunc(pipes, func(p zeromq.Pipe) bool {
		s := e.Stream(p.ID)
		outlasts := !p.Accepted && !w.plan.options.Immediate && len(p.Out) > 0
		return outlasts || s == nil || lab.Reaches(w.net, id, s.Peer())
	})
}

// unasked are the questions that a socket has refused, and those that still wait for a peer with room.
func (w *world) unasked() []int {
	numbers := slices.Clone(w.tally.stuck)
	for i := range w.plan.senders {
		if one := w.senders.Member(i); one != nil && w.net.Up(w.senderID(i)) && one.blocked {
			numbers = append(numbers, one.number)
		}
	}
	return numbers
}

// hanging are the senders that are up, and have not exited.
func (w *world) hanging() (names []string) {
	for i := range w.plan.senders {
		if one := w.senders.Member(i); one != nil && w.net.Up(w.senderID(i)) && !w.exited[i] {
			names = append(names, w.net.Name(w.senderID(i)))
		}
	}
	return names
}

// unread are the messages that a socket has taken, and that some receiver has yet to work on.
func (w *world) unread() []int {
	return w.Where(func(m *messages.Message) bool { return m.Fate == messages.Acked && w.Missing(m) > 0 })
}
