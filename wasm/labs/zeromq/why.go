package zeromq

import (
	"slices"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Why messages have their fates, and programs wait. Sockets do not tell to whom they give a
// message: where it is in none of them, the packet that carries it does.

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// about is the last of these notes about a message before an event, or of all if that is nil.
func (w *world) about(past *lab.Past, before *sim.Event, number int, codes ...uint16) *sim.Event {
	return past.Last(before, messages.About(w.first, w.receiverID(w.plan.receivers), number, codes...))
}

// readers are the receivers of a group, or all if that is negative.
func (w *world) readers(group int) (ids []sim.NodeID) {
	for i := range w.plan.receivers {
		if group < 0 || w.Groups[group] == w.groupOf(i) {
			ids = append(ids, w.receiverID(i))
		}
	}
	return ids
}

// along gathers the causes of each link from a node to some receivers; by way of the proxy, if there is one.
func (w *world) along(id sim.NodeID, readers []sim.NodeID, of func(a, b sim.NodeID) lab.Causes) (causes lab.Causes) {
	if w.proxies != nil && id != w.proxyID() {
		causes, id = of(id, w.proxyID()), w.proxyID()
	}
	for _, reader := range readers {
		causes = lab.All(causes, of(id, reader))
	}
	return causes
}

// apart is what has stood between a node and some receivers.
func (w *world) apart(past *lab.Past, id sim.NodeID, readers []sim.NodeID, from, until sim.Time) lab.Causes {
	return w.along(id, readers, func(a, b sim.NodeID) lab.Causes { return past.Between(a, b, from, until) })
}

// reordering is what has let the network hold packets back between a node and some receivers, in either direction.
func (w *world) reordering(past *lab.Past, id sim.NodeID, readers []sim.NodeID, from, until sim.Time) lab.Causes {
	return w.along(id, readers, func(a, b sim.NodeID) lab.Causes {
		return lab.All(past.Reordering(a, b, from, until), past.Reordering(b, a, from, until))
	})
}

// carrier is the first packet in which a message has left for one of some nodes; nil if none has.
func carrier(past *lab.Past, number int, to []sim.NodeID) *sim.Event {
	return past.First(nil, func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && slices.Contains(to, e.Peer) && messages.Carries(past.World().Net, e, number)
	})
}

// whyMessage is why a message has its fate.
func (w *world) whyMessage(past *lab.Past, number int) lab.Causes {
	if number < 0 || number >= len(w.All) {
		return nil
	}
	m := &w.All[number]
	if m.Fate != messages.Acked {
		return lab.All(past.Event(w.about(past, nil, number, noteBlocks, noteStuck, noteUnreachable)),
			lab.If(m.Fate == messages.Waiting || w.about(past, nil, number, noteStuck, noteUnreachable) == nil, past.Told(messages.Crash(past, w.senderOf(number), m.Sent, past.Now()))))
	}
	for group := range w.Groups {
		if m.ReadBy[group] == 0 {
			readers := w.readers(group)
			return lab.Or(w.inSocket(past, number, readers), w.whyGone(past, number, readers))
		}
	}
	return past.Event(w.about(past, nil, number, noteReads))
}

// inSocket is why a message is still with a program on its way to some receivers; nil if it is not.
func (w *world) inSocket(past *lab.Past, number int, readers []sim.NodeID) lab.Causes {
	for id := w.first; w.has(id); id++ {
		n := w.node(id)
		if n == nil || !w.net.Up(id) || n.place == receiver && !slices.Contains(readers, id) {
			continue
		}
		if job, ok := w.Number(n.job); n.works && ok && job == number {
			return w.atWork(past, id)
		}
		for _, e := range n.ends {
			for _, p := range e.socket.Look() {
				peer, known := w.peerOf(e, p)
				switch {
				case n.place == receiver && slices.Contains(w.numbers(p.In), number):
					return w.queued(number, id).Because(w.atWork(past, id))
				case n.place == receiver || !slices.Contains(w.numbers(p.Out), number):
				case !known || slices.Contains(readers, peer) || w.node(peer).place == proxy:
					return w.queued(number, id).Because(w.stalled(past, id, e, p))
				}
			}
		}
	}
	return nil
}

func (w *world) queued(number int, id sim.NodeID) lab.Causes {
	return lab.At(0, "#%d waits in the socket of %s", "#%d 在 %s 的套接字里排队", number, w.net.Name(id))
}

// atWork says what keeps a receiver from taking a message now; nil if nothing does.
func (w *world) atWork(past *lab.Past, id sim.NodeID) lab.Causes {
	n, stopped := w.node(id), past.StoppedNow(id)
	if number, ok := w.Number(n.job); ok && n.works && w.net.Up(id) {
		return messages.AtWork(n.since, w.net.Name(id), number).Because(lab.Or(stopped, messages.Pace(past, n.member == 0 && w.plan.slow > 1)))
	}
	return stopped
}

// stalled is why a socket does not send what it has for a peer.
func (w *world) stalled(past *lab.Past, id sim.NodeID, e *end, p zeromq.Pipe) lab.Causes {
	now := past.Now()
	peer, known := w.peerOf(e, p)
	queues := lab.If(!w.plan.options.Immediate, lab.At(0, "a socket queues for a peer even while it is not connected", "对端没连上，套接字也照样为它排队").Because(messages.Setting(past, "immediate")))
	switch {
	case !known && !p.Accepted:
		return lab.All(toNobody(past), queues)
	case !known:
		return nil
	case p.State != zeromq.Up:
		return lab.All(lab.At(0, "it is queued for %s, to which there is no connection", "它是给 %s 的，而连接不通", w.net.Name(peer)).Because(past.Between(id, peer, now, now), w.ungreeted(past)), queues)
	}
	causes := past.Between(id, peer, now, now)
	if causes == nil && w.node(peer).place == receiver {
		causes = w.atWork(past, peer)
	}
	return lab.At(0, "the connection to %s takes no more for now", "到 %s 的连接暂时发不了更多", w.net.Name(peer)).Because(causes)
}

func toNobody(past *lab.Past) lab.Causes {
	return lab.At(0, "it is queued for an address at which nobody listens", "它所在的队列通向一个没人监听的地址").Because(past.Setting("absent"))
}

// greetsWithin is the default of HANDSHAKE_IVL.
const greetsWithin = 30 * sim.Second

// ungreeted is why no connection comes about on a link too slow for the handshake's two round trips; nil on others.
func (w *world) ungreeted(past *lab.Past) lab.Causes {
	return lab.If(4*w.plan.link.Delay >= greetsWithin,
		lab.At(0, "a socket gives up a greeting that takes 30 seconds (HANDSHAKE_IVL)", "握手 30 秒还没完成，套接字就会放弃（HANDSHAKE_IVL）").Because(past.Setting("delay")))
}

// whyGone is why some receivers have not read a message that no socket has.
func (w *world) whyGone(past *lab.Past, number int, readers []sim.NodeID) lab.Causes {
	m, now, from := &w.All[number], past.Now(), w.senderOf(number)
	drops := messages.About(w.first, w.receiverID(w.plan.receivers), number, noteDrops)
	if drop := past.First(nil, func(e *sim.Event) bool {
		peer, reason := unpackDrop(e)
		return drops(e) && reason != zeromq.Late && (!w.has(peer) || w.node(peer).place != receiver || slices.Contains(readers, peer))
	}); drop != nil {
		return past.Event(drop)
	}
	sent := carrier(past, number, readers)
	if sent == nil && w.proxies != nil {
		if sent = carrier(past, number, []sim.NodeID{w.proxyID()}); sent != nil {
			// What arrives for a former life of the proxy's is refused.
			if came := arrival(past, sent, number); came != nil && messages.Started(past, came.Node, came.At) <= sent.At {
				sent, from = nil, came.Node
			}
		}
	}
	if sent != nil {
		return w.whyUnarrived(past, sent, number)
	}
	if crash := messages.Crash(past, from, m.Sent, now); crash != nil && !w.isPassed(number, readers[0], crash.At) {
		return lab.At(m.Sent, "#%d is only in the memory of %s", "#%d 只在 %s 的内存里", number, w.net.Name(from)).Because(past.Told(crash))
	}
	if receives[w.plan.pattern] == zeromq.Sub && !isServed(past, from, readers[0], m.Sent) {
		return lab.At(m.Sent, "#%d is published before the subscription of %s has arrived", "发布 #%d 时，%s 的订阅还没有送到", number, w.net.Name(readers[0])).Because(w.unsubscribed(past, from, readers, m.Sent))
	}
	return lab.At(m.Sent, "%s has given #%d to a connection, which has not sent it", "%s 把 #%d 交给了连接，连接还没有把它发出去", w.net.Name(from), number).Because(w.apart(past, from, readers, m.Sent, now))
}

// isServed says whether a message has left for a SUB until an instant, in the present lives of both ends.
// One that left before the SUB's last step of the handshake has gone by an old connection, and does not count.
func isServed(past *lab.Past, from, sub sim.NodeID, at sim.Time) bool {
	since := max(messages.Started(past, from, at), messages.Started(past, sub, at))
	last := past.Last(nil, lab.During(since, at, func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && (e.Peer == sub && uint8(e.Code) == kindMessage || e.Node == sub && uint8(e.Code) == kindControl)
	}))
	return last != nil && last.Peer == sub
}

// isPassed says whether a SUB has read a later message of the same PUB, published before an
// instant: so this one was not waiting for it then.
func (w *world) isPassed(number int, reader sim.NodeID, at sim.Time) bool {
	group := w.Group(w.groupOf(int(reader - w.receiverID(0))))
	return receives[w.plan.pattern] == zeromq.Sub && slices.ContainsFunc(w.All[number:], func(m messages.Message) bool {
		return m.Producer == w.All[number].Producer && m.Sent < at && m.ReadBy[group] > 0
	})
}

func arrival(past *lab.Past, sent *sim.Event, number int) *sim.Event {
	return past.First(sent, func(e *sim.Event) bool {
		return e.Kind == sim.KindDeliver && e.Node == sent.Peer && messages.Carries(past.World().Net, e, number)
	})
}

// whyUnarrived is why a message that has left in a packet is not in its receiver's socket.
func (w *world) whyUnarrived(past *lab.Past, sent *sim.Event, number int) lab.Causes {
	now, from, to := past.Now(), w.net.Name(sent.Node), w.net.Name(sent.Peer)
	alone := lab.At(0, "ZeroMQ keeps no copy of what it has sent, and nobody acknowledges", "ZeroMQ 不保留发出去的消息，也没有确认")
	came := arrival(past, sent, number)
	if came != nil {
		if crash := messages.Crash(past, sent.Peer, came.At, now); crash != nil {
			return lab.All(messages.Unfinished(past, came.At, number, crash), alone)
		}
	}
	causes := past.Between(sent.Node, sent.Peer, sent.At, now)
	if born := messages.Started(past, sent.Peer, now); causes == nil && born > 0 && came != nil { // by a connection of its former life
		causes = past.Stopped(sent.Peer, born-1, born-1)
	}
	// A socket with room reads what comes, unless it has given the connection up; its peer learns that within two heartbeats.
	if beat := sim.Time(w.plan.options.HeartbeatMicros); causes == nil && beat > 0 && came != nil && len(w.waitAt(sent.Peer)) < w.plan.hwm/2 {
		causes = past.Between(sent.Node, sent.Peer, sent.At-2*beat, sent.At)
	}
	switch {
	case causes != nil:
		return lab.All(lab.At(sent.At, "%s sends #%d to %s, and it does not get there", "%s 把 #%d 发给 %s，却没有送到", from, number, to).Because(causes),
			lab.If(lab.Severed(w.net, sent.Node, sent.Peer, w.plan.wait, now), alone))
	case came != nil && w.node(sent.Peer).place == receiver:
		if cut := w.unlingered(past, past.Last(nil, lab.Noted(sent.Node, noteExits))); cut != nil && w.over() { // only its beginning has come
			return cut
		}
		return lab.At(came.At, "the socket of %s has not read #%d from its connection yet", "%s 的套接字还没有从连接里读出 #%d", to, number).Because(w.atWork(past, sent.Peer))
	}
	return messages.OnItsWay(sent.At, number, to)
}

// unsubscribed is why a publisher has no subscription of some receivers at an instant.
func (w *world) unsubscribed(past *lab.Past, id sim.NodeID, readers []sim.NodeID, at sim.Time) lab.Causes {
	if w.plan.deaf {
		return past.Setting("subscribe")
	}
	return lab.Or(w.apart(past, id, readers, at, at), w.unaware(past, id, readers[0], at), w.apart(past, id, readers, 0, at), w.early(past, id, readers, at))
}

// unaware is why a receiver that only listens has not dialled a node since that restarted; nil if
// it has sent anything since the restart, or had heard nothing before the crash.
func (w *world) unaware(past *lab.Past, id, reader sim.NodeID, at sim.Time) lab.Causes {
	if w.proxies != nil {
		id = w.proxyID()
	}
	born := messages.Started(past, reader, at)
	crash := past.Last(nil, lab.During(born, at, lab.OfKind(id, sim.KindCrash)))
	packet := func(kind sim.Kind, from, until sim.Time) bool {
		return past.Last(nil, lab.During(from, until, func(e *sim.Event) bool { return e.Kind == kind && e.Node == reader && e.Peer == id })) != nil
	}
	if crash == nil || !packet(sim.KindDeliver, born, crash.At) || packet(sim.KindSend, max(crash.At, messages.Started(past, id, at)), at) {
		return nil
	}
	return lab.At(crash.At, "%s still listens to its old connection to %s, and does not connect again", "%s 还守着与 %s 的旧连接，没有重新连接", w.net.Name(reader), w.net.Name(id)).
		Because(past.Told(crash), lab.At(0, "a machine that fails closes no connections, and this socket sends no heartbeats to find that out", "机器崩溃时不会关闭连接，而这个套接字不发心跳，也就发现不了"))
}

// early is why a node that has met no other fault is not connected to some receivers at an instant.
func (w *world) early(past *lab.Past, id sim.NodeID, readers []sim.NodeID, at sim.Time) lab.Causes {
	return lab.At(0, "connecting takes some round trips, and the sender does not wait for that", "建立连接要几个来回，发送方却没有等").
		Because(past.Setting("wait"), w.latency(past), w.reordering(past, id, readers, 0, at))
}

// latency are the settings that make all packets take their time.
func (w *world) latency(past *lab.Past) lab.Causes {
	return lab.All(past.Setting("delay"), lab.If(w.plan.link.Jitter > 0, past.Setting("jitter")))
}

// whyEvent knows the causes of the notes, which follow from the rules of sockets.
func (w *world) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	number := int(int32(e.Value))
	if e.Kind != sim.KindNote || number >= len(w.All) {
		return nil
	}
	switch e.Code {
	case noteSends:
		if blocks := w.about(past, e, number, noteBlocks); blocks != nil {
			return lab.At(e.At, "its socket has room again", "套接字又有空间了")
		}
		return messages.Sends(past, e)
	case noteBlocks:
		return w.whyBlocked(past, e, e.At)
	case noteDrops:
		return w.whyDropped(past, e, number)
	case noteUnknown:
		return past.Setting("strays")
	case noteUnreachable:
		return lab.All(w.nameless(past, e, number), past.Setting("mandatory"))
	case noteReads:
		if sent := carrier(past, number, []sim.NodeID{e.Node}); sent != nil {
			return lab.At(sent.At, "%s sends #%d to %s", "%s 把 #%d 发给 %s", w.net.Name(sent.Node), number, w.net.Name(e.Node))
		}
	case noteGivesUp:
		return lab.All(w.unanswered(past, number, e.At), past.Setting("patience"))
	case noteStuck:
		return lab.All(past.Event(past.Last(e, lab.Noted(e.Node, noteGivesUp))),
			lab.At(0, "a REQ asks and hears strictly in turn", "REQ 必须严格地一问一答").Because(past.Setting("relaxed")))
	case noteWrong:
		asked := w.about(past, e, number, noteGivesUp)
		if asked == nil { // it has taken another answer for that one, too
			asked = past.Last(e, lab.Noted(e.Node, noteWrong))
		}
		return lab.All(past.Event(asked), lab.At(0, "its questions have no numbers by which to tell their answers", "问题没有编号，分不清应答属于哪一个").Because(past.Setting("correlate")))
	case noteExits:
		return lab.Or(w.unlingered(past, e), lab.At(e.At, "it has no more messages to send, and its socket has none left", "它没有消息要发了，套接字里也没有剩下的"))
	}
	return nil
}

// whyBlocked is why a program waits with a message, from the note that says so until an instant.
func (w *world) whyBlocked(past *lab.Past, e *sim.Event, until sim.Time) lab.Causes {
	number := int(e.Value)
	if w.plan.pattern == routerDealer {
		dealer := []sim.NodeID{w.dealerOf(number)}
		return lab.At(e.At, "this socket waits rather than drop", "这个套接字宁可等也不丢").
			Because(past.Setting("mandatory"), past.Setting("hwm"), lab.Or(w.apart(past, e.Node, dealer, e.At, until), w.slower(past, e, dealer)))
	}
	causes := w.apart(past, e.Node, w.readers(-1), e.At, until)
	if number < w.plan.hwm { // no queue can be full yet
		return lab.At(e.At, "no peer is connected", "没有已连接的对端").Because(lab.Or(causes, w.early(past, e.Node, w.readers(-1), e.At)), lab.If(w.plan.options.Immediate, messages.Setting(past, "immediate")))
	}
	return lab.At(e.At, "this socket waits rather than drop, and no peer has room", "这种套接字宁可等也不丢，而没有哪个对端还有空间").Because(past.Setting("hwm"), lab.Or(causes, w.slower(past, e, w.readers(-1))))
}

// slower is why the queues for some peers fill: their work is too slow, if a socket of theirs has stopped
// reading, or else the connection is. It adds the faults since the last message that they finished was sent.
func (w *world) slower(past *lab.Past, e *sim.Event, peers []sim.NodeID) lab.Causes {
	reads := lab.Noted(sim.Nobody, noteReads)
	read := past.Last(e, func(b *sim.Event) bool { return reads(b) && slices.Contains(peers, b.Node) })
	var since sim.Time
	if read != nil {
		since = w.All[read.Value].Sent
	}
	from := e.Node
	if w.proxies != nil && from == w.proxyID() { // what was held up on its way here comes all at once
		number := int(int32(e.Value))
		from, since = w.senderOf(number), min(since, w.All[number].Sent)
	}
	faults := w.apart(past, from, peers, since, e.At)
	filled := func(peer sim.NodeID) bool {
		n := w.node(peer)
		return n != nil && n.place == receiver && w.filled[n.member] != 0 && w.filled[n.member] <= e.At
	}
	if slices.ContainsFunc(peers, filled) && w.plan.work*sim.Time(w.plan.senders) > w.plan.every {
		return lab.At(0, "messages come faster than they are worked on", "消息到达的速度超过了处理的速度").
			Because(faults, past.Setting("every"), past.Setting("work"), lab.If(w.plan.senders > 1, past.Setting("senders")))
	}
	return lab.At(0, "messages come faster than the connection takes them", "消息来得太快，连接来不及发").Because(faults, past.Setting("every"), past.Setting("size"))
}

// nameless is why a ROUTER knows nobody of the name that a message is for.
func (w *world) nameless(past *lab.Past, e *sim.Event, number int) lab.Causes {
	if stray := w.about(past, e, number, noteUnknown); stray != nil {
		return past.Event(stray)
	}
	dealer := w.dealerOf(number)
	if slices.Contains(w.ignored, number) {
		return lab.At(messages.Started(past, dealer, e.At), "%s has connected again while its old connection still had the name", "%s 重新连上时，名字还被它的旧连接占着", w.net.Name(dealer)).
			Because(past.Between(e.Node, dealer, 0, e.At),
				lab.At(0, "a ROUTER ignores a second connection of one name, even after the first has ended (ROUTER_HANDOVER is off)",
					"同名的第二条连接，ROUTER 不予理会，第一条断开之后也是如此（ROUTER_HANDOVER 没有打开）"))
	}
	return lab.At(e.At, "%s is not connected", "%s 没有连上", w.net.Name(dealer)).
		Because(lab.Or(w.unaware(past, e.Node, dealer, e.At), past.Between(e.Node, dealer, 0, e.At), w.early(past, e.Node, []sim.NodeID{dealer}, e.At)))
}

// whyDropped is why a socket throws a message away.
func (w *world) whyDropped(past *lab.Past, e *sim.Event, number int) lab.Causes {
	peers := w.readers(-1)
	peer, reason := unpackDrop(e)
	if w.has(peer) {
		peers = []sim.NodeID{peer}
	}
	switch reason {
	case zeromq.Full:
		return lab.All(lab.At(e.At, "this socket drops rather than wait when a queue is at its mark", "队列到了 HWM，这种套接字不等待，直接丢").
			Because(past.Setting("hwm"), lab.If(w.plan.pattern == routerDealer, past.Setting("mandatory"))),
			lab.Or(w.apart(past, e.Node, peers, e.At, e.At), w.slower(past, e, peers)))
	case zeromq.Unwanted:
		return w.unsubscribed(past, e.Node, peers, e.At)
	case zeromq.Unknown:
		if w.plan.pattern == routerDealer {
			return lab.All(w.nameless(past, e, number), lab.At(0, "a ROUTER does not report what it cannot deliver", "ROUTER 送不到也不报错").Because(past.Setting("mandatory")))
		}
		asker := w.senderOf(number)
		return lab.At(0, "who has asked is connected no more", "提问的一方已经断开").
			Because(lab.Or(past.Told(past.Last(e, lab.Noted(asker, noteExits))), past.Between(e.Node, asker, w.All[number].Sent, e.At)))
	case zeromq.Late:
		return lab.All(past.Event(w.about(past, e, number, noteGivesUp)), lab.If(w.plan.options.ReqCorrelate, past.Setting("correlate")))
	case zeromq.Cut:
		if w.node(e.Node).place == receiver && w.plan.options.Immediate {
			return lab.At(e.At, "its connection ends, and the socket forgets what that has brought", "连接断了，套接字把这条连接送来的消息也丢掉").
				Because(past.Told(past.Last(e, lab.Noted(w.senderOf(number), noteExits))), messages.Setting(past, "immediate"))
		}
		return lab.At(e.At, "its connection ends, and the queue with it", "连接断了，队列也随之清空").Because(w.apart(past, w.senderOf(number), w.readers(-1), w.All[number].Sent, e.At))
	case zeromq.Lingered:
		if w.has(peer) || w.plan.absent == 0 {
			return lab.All(w.unlingered(past, e), w.apart(past, e.Node, peers, e.At, e.At))
		}
		// After a fault, a queue without a stream may be that of a receiver.
		return lab.All(w.unlingered(past, e), lab.If(w.apart(past, e.Node, peers, 0, e.At) == nil, toNobody(past)))
	}
	return nil
}

// unlingered says that the node of an event has closed its socket without waiting; nil if there
// is no event, or sockets linger.
func (w *world) unlingered(past *lab.Past, e *sim.Event) lab.Causes {
	if e == nil || w.plan.options.LingerMicros != 0 {
		return nil
	}
	return lab.At(e.At, "the program %s has closed its socket, which does not wait until all is sent", "程序 %s 关闭了套接字，而套接字不等消息发完", w.net.Name(e.Node)).Because(past.Setting("linger"))
}

// whyNode is why a program is in its state.
func (w *world) whyNode(past *lab.Past, id sim.NodeID, _ *sim.Event) lab.Causes {
	n, now := w.node(id), past.Now()
	switch state := w.state(id); {
	case n == nil:
		return nil
	case state == stateOver:
		return past.Event(past.Last(nil, lab.Noted(id, noteExits)))
	case state == stateWorks:
		return w.atWork(past, id)
	case n.place == proxy:
		return lab.At(0, "it passes each message on at once", "它收到消息就立即转发")
	case n.place == receiver:
		var causes lab.Causes
		for i := range w.plan.senders {
			apart := w.apart(past, w.senderID(i), []sim.NodeID{id}, now, now)
			if apart == nil && (w.plan.pattern.senderBinds() || w.plan.pattern == proxied) { // it is for this one to connect
				apart = w.unaware(past, w.senderID(i), id, now)
			}
			causes = lab.All(causes, apart)
		}
		return lab.At(0, "no message waits in its socket", "它的套接字里没有消息").Because(causes, lab.If(w.plan.deaf && receives[w.plan.pattern] == zeromq.Sub, past.Setting("subscribe")))
	case n.closed:
		for _, p := range n.ends[0].socket.Look() {
			if left := w.numbers(p.Out); len(left) > 0 {
				return lab.All(w.queued(left[0], id).Because(w.stalled(past, id, n.ends[0], p)),
					lab.At(0, "a closed socket lets its program exit only when all is sent", "套接字关闭后，要等消息发完，程序才能退出").Because(past.Setting("linger")))
			}
		}
		return lab.At(0, "it has closed its socket, whose connections have not ended yet", "它关闭了套接字，但连接还没有结束").Because(w.apart(past, id, w.readers(-1), now, now))
	case n.blocked:
		if blocks := past.Last(nil, lab.Noted(id, noteBlocks)); blocks != nil {
			return past.Told(blocks).Because(w.whyBlocked(past, blocks, now))
		}
	case state == stateWaits:
		if asks := past.Last(nil, lab.Noted(id, noteSends)); asks != nil {
			return w.unanswered(past, int(asks.Value), now)
		}
	}
	return messages.Progress(past, w.Made[n.member], w.plan.messages)
}

// whyCheck is for the checks that are not about the fate of a message.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "exits":
		id, _ := w.net.Named(w.hanging()[0])
		return lab.Or(past.StoppedNow(id), w.whyNode(past, id, nil))
	case "own-answer":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteWrong)))
	}
	return nil
}
