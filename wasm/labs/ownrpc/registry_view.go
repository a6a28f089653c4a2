package ownrpc

import (
	"strconv"
	"strings"

	"grapevine/protocols/field"
	"grapevine/protocols/rpc"
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes of rpc/registry.
const (
	noteListed    uint16 = iota // the registry: the server
	noteLeft                    // likewise
	noteExpired                 // likewise
	noteStanding                // a server: from<<8 | to
	noteKnows                   // a client: knowledge<<16 | length of the list
	noteMissed                  // a client: how many changes
	noteMoved                   // a client: how many users
	noteFailed                  // a client: the server
	noteElsewhere               // a client: the server<<16 | the next one
	noteNoServer                // a client: the user
)

// The kinds of packets: those of calls, as pipe.go has them, then the registry's.
const (
	kindRegister = kindCancel + 1 + iota
	kindBeat
	kindGranted
	kindAsk
	kindList
	kindChange
)

var registryKinds = append(append([]lab.Kind{}, callKinds...),
	lab.Kind{ID: "register", Name: lab.Text{En: "(de)registration", Zh: "注册或注销"}, Label: lab.Text{En: "list me; or take me off", Zh: "把我加入列表，或移出列表"}, Mark: "N", Color: lab.Orange},
	lab.Kind{ID: "heartbeat", Name: lab.Text{En: "heartbeat", Zh: "心跳"}, Label: lab.Text{En: "a heartbeat: I am alive", Zh: "心跳：我还在运行"}, Mark: "H", Color: lab.Orange},
	lab.Kind{ID: "granted", Name: lab.Text{En: "answer", Zh: "应答"}, Label: lab.Text{En: "the registry's answer: a lease, or I do not know you", Zh: "注册中心的应答：准予租约，或者不认识你"}, Mark: "G", Color: lab.Green},
	lab.Kind{ID: "ask", Name: lab.Text{En: "lookup", Zh: "查询"}, Label: lab.Text{En: "who is there? I have this version", Zh: "现在有谁？我手里是这一版"}, Mark: "W", Color: lab.Blue},
	lab.Kind{ID: "list", Name: lab.Text{En: "list", Zh: "列表"}, Label: lab.Text{En: "the list of instances, or: yours is the newest", Zh: "实例列表，或者：你的已是最新"}, Mark: "L", Color: lab.Yellow},
	lab.Kind{ID: "change", Name: lab.Text{En: "change", Zh: "变更"}, Label: lab.Text{En: "a change of the list, to those who watch", Zh: "列表有变，通知监听者"}, Mark: "C", Color: lab.Yellow},
)

var kindOfLetter = [...]uint8{
	registry.Register: kindRegister, registry.Deregister: kindRegister, registry.Heartbeat: kindBeat,
	registry.Granted: kindGranted, registry.Unknown: kindGranted, registry.Removed: kindGranted, registry.Refused: kindGranted,
	registry.Lookup: kindAsk, registry.Watch: kindAsk, registry.List: kindList, registry.Same: kindList,
	registry.Up: kindChange, registry.Down: kindChange,
}

// The states of nodes.
const (
	registryIdle uint8 = iota
	registryBusy
	registryStale
	registryUnlisted
)

var registryStates = []lab.State{
	registryIdle:     {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	registryBusy:     {ID: "busy", Label: lab.Text{En: "works, or waits for an answer", Zh: "正在执行，或在等应答"}, Shape: "disc", Color: lab.Orange},
	registryStale:    {ID: "stale", Label: lab.Text{En: "goes by an old list; knows not everybody yet", Zh: "列表已过时，或者还不完整"}, Shape: "bar", Color: lab.Blue},
	registryUnlisted: {ID: "unlisted", Label: lab.Text{En: "is not on the list, or not sure", Zh: "不在列表上，或状态不确定"}, Shape: "ring", Color: lab.Pink},
}

func (w *registryWorld) world() *lab.World {
	p := &w.plan
	w.net.Finished = w.over
	kinds := []uint8{kindRequest, kindReply, kindRegister, kindBeat, kindGranted, kindAsk, kindList}
	if p.watch {
		kinds = append(kinds, kindChange)
	}
	checks := []lab.Check{w.checkDeadCalls(), w.checkAddresses()}
	if p.hashes() {
		checks = append(checks, w.checkUsersStay())
	}
	return &lab.World{
		Net: w.net, End: p.length + sim.Time(p.servers+1)*p.timeout + 30*sim.Second,
		State: w.state, Inspect: w.inspect, Card: w.card, Say: w.say, Trace: w.trace, Why: w.reasons(), Kinds: kinds,
		Talk: func(t lab.Talk) lab.Dissect {
			switch t.Port {
			case registryPort:
				return func(said []byte) []field.Field { return []field.Field{registry.Dissect(said)} }
			case rpcPort:
				return func(said []byte) []field.Field {
					fields := rpc.DissectStream(rpc.OverDatagram, said)
					w.nameClients(fields)
					return fields
				}
			}
			return nil
		},
		Metrics: w.metrics,
		Curves: []lab.Curve{
			{ID: "alive", Label: lab.Text{En: "servers that are up", Zh: "运行中的服务器"}, Color: lab.Orange, Measure: w.alive},
			{ID: "listed", Label: lab.Text{En: "listed by the registry", Zh: "注册中心列出的"}, Color: lab.Green, Measure: w.listed},
			{ID: "known", Label: lab.Text{En: "on client/0's list", Zh: "client/0 列表上的"}, Color: lab.Blue, Measure: w.known},
		},
		CurveMax: int64(p.servers) + 1,
		Checks:   checks,
	}
}

// nameClients adds a client's name to the fields that have its serverLink.id, and a call's
// number to those that name the call.
func (w *registryWorld) nameClients(fields []field.Field) {
	for i := range fields {
		f := &fields[i]
		call := w.numberIn(f.Value)
		number := f.Value
		if f.Name != "client" {
			_, number, _ = strings.Cut(f.Value, " of client ")
		}
		if n, err := strconv.ParseUint(number, 10, 64); err == nil && n>>32 > 0 && int(n>>16&0xffff) < w.plan.clients {
			f.Value += " (client/" + strconv.Itoa(int(n>>16&0xffff)) + ")"
		}
		if call > 0 {
			f.Value += ": #" + strconv.Itoa(call)
		}
		w.nameClients(f.Children)
	}
}

// numberIn finds the number, for its story, of the call that a field is about; 0: of none.
func (w *registryWorld) numberIn(value string) int {
	value, isCall := strings.CutPrefix(value, "call ")
	call, client, _ := strings.Cut(value, " of client ")
	number, err := strconv.ParseUint(call, 10, 64)
	id, err2 := strconv.ParseUint(client, 10, 64)
	if !isCall || err != nil || err2 != nil {
		return 0
	}
	return w.numberOf(rpc.CallKey{Client: id, Number: number})
}

func (w *registryWorld) alive() (n int64) {
	for i := range w.plan.servers {
		if w.net.Up(w.serverID(i)) {
			n++
		}
	}
	return n
}

func (w *registryWorld) listed() int64 {
	k := w.registry.Member(0)
	if k == nil || !w.net.Up(w.registryID()) {
		return 0
	}
	list, _ := k.Machine.Entries(serviceName)
	return int64(len(list))
}

func (w *registryWorld) known() int64 {
	if c := w.clients.Member(0); c != nil && w.net.Up(0) {
		return int64(c.length)
	}
	return 0
}

// split finds out what a node is, and its app in the life that it is in.
func (w *registryWorld) split(node sim.NodeID) (*registryClient, *registryNode, *registryServer) {
	switch i := int(node) - w.plan.clients; {
	case i < 0:
		return w.clients.Member(int(node)), nil, nil
	case i == 0:
		return nil, w.registry.Member(0), nil
	default:
		return nil, nil, w.servers.Member(i - 1)
	}
}

func (w *registryWorld) state(node sim.NodeID) uint8 {
	c, k, s := w.split(node)
	switch {
	case c != nil:
		view, _ := c.registry.View(int64(w.net.Now()), serviceName)
		if view.Knowledge == registry.Stale || view.Knowledge == registry.Behind {
			return registryStale
		}
		if len(c.open) > 0 {
			return registryBusy
		}
	case k != nil && k.Machine.Young(int64(w.net.Now())):
		return registryStale
	case s != nil && s.listing.Standing() != registry.Listed:
		return registryUnlisted
	case s != nil && s.busy() > 0:
		return registryBusy
	}
	return registryIdle
}

var (
	standingWords = [...]lab.Text{
		registry.Away: {En: "away", Zh: "未注册"}, registry.Asking: {En: "asks to be listed", Zh: "请求注册"}, registry.Listed: {En: "listed", Zh: "已注册"},
		registry.Doubtful: {En: "not sure: no answer", Zh: "状态不确定：没有应答"}, registry.Leaving: {En: "asks to be taken off", Zh: "请求注销"}, registry.Gone: {En: "off the list", Zh: "已注销"},
	}
	knowledgeWords = [...]lab.Text{
		registry.Ignorant: {En: "knows nobody yet", Zh: "还没有列表"}, registry.Fresh: {En: "fresh", Zh: "最新"},
		registry.Behind: {En: "missed a change", Zh: "漏了变更"}, registry.Stale: {En: "stale", Zh: "过时"},
	}
)

func (w *registryWorld) say(e *sim.Event) lab.Text {
	switch e.Code {
	case noteListed:
		return lab.Say("lists server/%d", "把 server/%d 加入列表", e.Value)
	case noteLeft:
		return lab.Say("takes server/%d off the list: it left", "把 server/%d 移出列表：它注销了", e.Value)
	case noteExpired:
		return lab.Say("takes server/%d off the list: its lease ended", "把 server/%d 移出列表：租约到期", e.Value)
	case noteStanding:
		words := standingWords[e.Value&0xff]
		return lab.Say("registration: %s", "注册状态：%s", words)
	case noteKnows:
		return lab.Say("has a list of %d, %s", "列表上有 %d 台服务器（%s）", e.Value&0xffff, knowledgeWords[e.Value>>16])
	case noteMissed:
		return lab.Say("notices that it missed a change (%d), and asks", "发现漏了变更（%d 个），去问", e.Value)
	case noteMoved:
		if e.Value == 1 {
			return lab.Text{En: "sends 1 user to another server", Zh: "把 1 个用户改派到别的服务器"}
		}
		return lab.Say("sends %d users to another server", "把 %d 个用户改派到别的服务器", e.Value)
	case noteFailed:
		if w.refused(e, e.Value) {
			return lab.Say("is refused #%d by server/%d", "调用 #%d 失败：被 server/%d 拒绝", w.said.about(e), e.Value)
		}
		return lab.Say("gets no answer to #%d from server/%d", "调用 #%d 失败：server/%d 没有应答", w.said.about(e), e.Value)
	case noteElsewhere:
		if w.refused(e, e.Value>>16) {
			return lab.Say("is refused #%d by server/%d: tries server/%d", "调用 #%d 被 server/%d 拒绝：改试 server/%d", w.said.about(e), e.Value>>16, e.Value&0xffff)
		}
		return lab.Say("gets no answer to #%d from server/%d: tries server/%d", "调用 #%d 没有得到 server/%d 的应答：改试 server/%d", w.said.about(e), e.Value>>16, e.Value&0xffff)
	}
	return lab.Say("has nobody to call for #%d", "没有服务器可以执行 #%d", w.said.about(e))
}
