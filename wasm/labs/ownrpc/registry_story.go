package ownrpc

import (
	"slices"
	"strconv"

	"grapevine/protocols/rpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// registryCall is a call of rpc/registry, as its story needs it.
type registryCall struct {
	client *registryClient // in the life in which it began
	tries  []try
	begun  sim.Time
	fate   registryFate
	answer sim.EventID // the arrival that ended it
}

// try is one server that was asked, and what its client went by.
type try struct {
	server       int
	call         rpc.CallKey
	sent         sim.EventID // the request
	listed       sim.EventID // the registry's note that the server is on the list
	knew         sim.EventID // the client's note of the list that it had
	age          sim.Time    // for how long nobody had confirmed that list
	died         sim.Time    // when the server had crashed, -1: it was up
	registryDied sim.Time    // when the registry had, likewise
	refused      bool        // the server has answered that it has no thread free
}

type registryFate uint8

const (
	fateWaits registryFate = iota
	fateAnswered
	fateFailed
	fateNoServer
)

// trace tells of a call: by which list its server was found, and what became of it there.
func (w *registryWorld) trace(number int) lab.Trace {
	o := w.history.of(number)
	if o == nil {
		return lab.Trace{}
	}
	s := &registryStory{w: w, number: number}
	return lab.Trace{Fate: o.became(w), Place: strconv.Itoa(len(o.tries)), Tell: s.tell}
}

func (o *registryCall) became(w *registryWorld) lab.Text {
	switch {
	case o.fate == fateNoServer:
		return lab.Text{En: "never sent: its client's list was empty", Zh: "没有发出：客户端的列表是空的"}
	case o.fate == fateAnswered && len(o.tries) > 1:
		return lab.Text{En: "answered by another server, after one had failed", Zh: "换了一台服务器后得到应答"}
	case o.fate == fateAnswered:
		return lab.Text{En: "answered", Zh: "得到了应答"}
	case o.fate == fateFailed && o.tries[len(o.tries)-1].refused:
		return lab.Text{En: "failed: its server had no thread free", Zh: "失败：服务器没有空闲线程"}
	case o.fate == fateFailed && o.tries[len(o.tries)-1].died >= 0:
		return lab.Text{En: "failed: its server had crashed, and was still on the list", Zh: "失败：服务器已崩溃，却还在列表上"}
	case o.fate == fateFailed:
		return lab.Text{En: "failed: no answer came in time", Zh: "失败：没有及时等到应答"}
	case w.clients.Member(o.client.member) != o.client || !w.net.Up(sim.NodeID(o.client.member)):
		return lab.Text{En: "its client has crashed", Zh: "它的客户端崩溃了"}
	}
	return lab.Text{En: "its client waits for the answer", Zh: "客户端在等应答"}
}

// registryStory follows a call through the journal, from cause to cause.
type registryStory struct {
	w         *registryWorld
	number    int
	asks      []sim.EventID // its requests, with the network's copies
	runs      []sim.EventID // their arrivals
	ran       []sim.EventID // the timers that ended the work
	replies   []sim.EventID
	works     [maxRegistryServers]bool
	forgotten bool   // its client has crashed
	expired   uint64 // servers whose end the registry has noticed, a bit each
}

func (s *registryStory) tell(e *sim.Event) lab.Text {
	o := s.w.history.of(s.number)
	if o == nil {
		return lab.Text{}
	}
	for i := range o.tries {
		if said := s.tellTry(e, o, &o.tries[i]); said.En != "" {
			return said
		}
	}
	return lab.Text{}
}

func (s *registryStory) tellTry(e *sim.Event, o *registryCall, t *try) lab.Text {
	server := s.w.serverID(t.server)
	switch e.Kind {
	case sim.KindNote:
		if e.ID == t.listed || e.ID == t.knew || s.w.said.about(e) == s.number {
			return s.w.say(e)
		}
		off := (e.Code == noteExpired || e.Code == noteLeft) && e.Node == s.w.registryID() && e.Value == int64(t.server)
		if off && t.died >= 0 && e.ID > t.sent && s.expired>>t.server&1 == 0 {
			s.expired |= 1 << t.server
			return s.w.say(e)
		}
	case sim.KindCrash:
		return s.tellCrash(e, o, t)
	case sim.KindSend, sim.KindCopy:
		switch {
		case e.ID == t.sent:
			s.asks = append(s.asks, e.ID)
			return s.tellSent(e, t)
		case e.Node == server && slices.Contains(s.ran, e.Cause):
			s.replies = append(s.replies, e.ID)
			s.works[t.server] = false
			return lab.Say("has run #%d, and replies", "执行完 #%d，发出应答", s.number)
		case slices.Contains(s.asks, e.Cause):
			s.asks = append(s.asks, e.ID)
			return lab.Say("sent #%d once, but the network delivers it twice", "#%d 只发了一次，网络却传送了两份", s.number)
		case slices.Contains(s.replies, e.Cause):
			s.replies = append(s.replies, e.ID)
		}
	case sim.KindWake:
		if e.Node == server && e.Value >= int64(timerThread) && slices.Contains(s.runs, e.Cause) {
			s.ran = append(s.ran, e.ID)
		}
	case sim.KindDeliver:
		switch {
		case e.Node == server && slices.Contains(s.asks, e.Cause):
			if t.refused {
				return lab.Say("refuses #%d: all its threads are busy", "拒绝 #%d：线程都在忙", s.number)
			}
			s.runs = append(s.runs, e.ID)
			s.works[t.server] = true
			return lab.Say("takes #%d, and runs it", "收到 #%d，开始执行", s.number)
		case e.Peer == server && slices.Contains(s.replies, e.Cause):
			if e.ID == o.answer {
				return lab.Say("has the answer to #%d after %v", "收到 #%d 的应答，用时 %v", s.number, e.At-o.begun)
			}
			return lab.Say("gets an answer to #%d for which it no longer waits, and throws it away", "收到 #%d 的应答，但已不再等它，丢弃", s.number)
		}
	case sim.KindDrop:
		if e.Node == server && slices.Contains(s.asks, e.Cause) || e.Peer == server && slices.Contains(s.replies, e.Cause) {
			return s.tellLost(e)
		}
	}
	return lab.Text{}
}

// tellCrash is about crashes that explain why a server is called that is not there, and
// about the one that ends a call.
func (s *registryStory) tellCrash(e *sim.Event, o *registryCall, t *try) lab.Text {
	switch {
	case o.fate == fateWaits && e.Node == sim.NodeID(o.client.member) && e.ID > t.sent && !s.forgotten:
		s.forgotten = true
		return lab.Say("crashes, and knows nothing of #%d any more", "崩溃，不再记得 #%d", s.number)
	case e.Node == s.w.serverID(t.server) && s.works[t.server]:
		s.works[t.server] = false
		return lab.Say("crashes before it has run #%d", "崩溃，#%d 还没有执行完", s.number)
	case e.Node == s.w.serverID(t.server) && e.At == t.died:
		return lab.Text{En: "crashes", Zh: "崩溃"}
	case e.Node == s.w.registryID() && e.At == t.registryDied && t.died >= 0:
		return lab.Text{En: "crashes: from now on nobody learns who has gone", Zh: "崩溃：从此没有人知道谁已下线"}
	}
	return lab.Text{}
}

func (s *registryStory) tellSent(e *sim.Event, t *try) lab.Text {
	server := s.w.net.Name(e.Peer)
	if t.died < 0 {
		return lab.Say("sends #%d to %s, which is on its list, confirmed %v ago", "把 #%d 发给 %s：它在列表上，列表 %v 前确认过", s.number, server, t.age)
	}
	return lab.Say("sends #%d to %s, which crashed %v ago, but is still on its list, confirmed %v ago", "把 #%d 发给 %s：它 %v 前已崩溃，却还在列表上，列表 %v 前确认过",
		s.number, server, e.At-t.died, t.age)
}

func (s *registryStory) tellLost(e *sim.Event) lab.Text {
	what := lab.Say("#%d", "#%d", s.number)
	if e.Node < s.w.registryID() {
		what = lab.Say("the answer to #%d", "#%d 的应答", s.number)
	}
	switch e.Why {
	case sim.WhyDown:
		return lab.Say("is down, and does not get %s", "已停机，收不到 %s", what)
	case sim.WhyCut:
		return lab.Say("does not get %s: the link is cut", "收不到 %s：链路被切断", what)
	}
	return lab.Say("does not get %s: it is lost on the way", "收不到 %s：途中丢失", what)
}

// note has a client say something about a call.
func (w *registryWorld) note(h *sim.Host, code uint16, value int64, number int) {
	w.said.next(number)
	h.Note(code, value)
}

// refused reports whether a server has refused the call that a client's note is about.
func (w *registryWorld) refused(e *sim.Event, server int64) bool {
	o := w.history.of(w.said.about(e))
	return o != nil && slices.ContainsFunc(o.tries, func(t try) bool { return t.refused && t.server == int(server) })
}

// numberOf finds a call by what its request says, 0 if it is forgotten.
func (w *registryWorld) numberOf(call rpc.CallKey) int {
	for i := len(w.history.kept) - 1; i >= 0; i-- {
		for _, t := range w.history.kept[i].tries {
			if t.call == call {
				return w.history.gone + i + 1
			}
		}
	}
	return 0
}
