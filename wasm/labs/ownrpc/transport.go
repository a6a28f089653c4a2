package ownrpc

import (
	"slices"

	"grapevine/protocols/rpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// Transport is the lab rpc/transport: the same calls, carried four ways.
var Transport = lab.Lab{
	ID: "rpc/transport", Version: 7, SameSince: 1,
	Corrections: []lab.Correction{
		callsOutliveCallers, {Version: 2, Touches: turnsOutlast}, hangsUpAfterTimeouts, {Version: 4, Touches: takesTurns},
		{Version: 5, Touches: losesMany}, {Version: 6, Touches: mayRedial},
		// Also the runs that ended before a late request arrived.
		{Version: 7, Touches: func(v lab.Values, script []lab.Action) bool {
			// Over a stream, a few losses do not outlast this lab's timeout.
			return mayBeAskedAgain(v, script) && (transportOf(v) == rpc.OverDatagram || mayRedial(v, script))
		}},
	},
	Title: lab.Text{En: "By what transport?", Zh: "用什么传送？"},
	Claim: lab.Text{
		En: "Call ID and arguments can travel in datagrams, a stream, HTTP/1.1 or HTTP/2; what is lost, doubled or slow then hurts different calls.",
		Zh: "Call ID 和参数可以装进数据报、流、HTTP/1.1 或 HTTP/2；数据包丢失、重复或变慢时，受影响的调用各不相同。"},
	Params: append(append([]lab.Param{
		transportParam(rpc.OverHTTP2),
		lab.IntParam("tasks", 6, 1, 32, lab.Text{En: "Calls at once", Zh: "同时的调用数"},
			lab.Text{En: "How many calls each client has under way at once, all on one connection.", Zh: "每个客户端同时有多少个调用在路上，它们共用一条连接。"}),
		lab.SpanParam("slow", 200*sim.Millisecond, 60*sim.Second, lab.Text{En: "A slow function", Zh: "慢函数用时"},
			lab.Text{En: "How long the division runs; the other functions take the usual time.", Zh: "除法要运行多久；其他函数用时照常。"}),
		clientsParam(1, 8),
		lab.IntParam("calls", 10, 1, 10_000, lab.Text{En: "Calls of a task", Zh: "每个任务的调用次数"},
			lab.Text{En: "How many calls each task makes, one after the other.", Zh: "每个任务依次发起多少次调用。"})},
		partParams(2*sim.Millisecond, 10*sim.Millisecond, 20*sim.Millisecond)...),
		lab.LinkParams(30*sim.Millisecond, 0, 0)...),
	Moments: callMoments,
	Presets: []lab.Preset{
		{ID: "http1", Label: lab.Text{En: "HTTP/1.1: behind a slow call", Zh: "HTTP/1.1：排在慢调用后面"}, Fails: "nobody-waits", Remedy: "transport=http2",
			Settings: lab.Settings("transport", "http1")},
		{ID: "http2-loss", Label: lab.Text{En: "HTTP/2: a lost packet holds up all", Zh: "HTTP/2：丢一个包，全都等"}, Fails: "nobody-waits", Remedy: "transport=datagram",
			Settings: lab.Settings("loss", "5%")},
		{ID: "stream-loss", Label: lab.Text{En: "A stream: the same", Zh: "流：也一样"}, Fails: "nobody-waits", Remedy: "transport=datagram",
			Settings: lab.Settings("transport", "stream", "loss", "5%")},
		{ID: "datagrams", Label: lab.Text{En: "Datagrams: each call for itself", Zh: "数据报：各走各的"},
			Settings: lab.Settings("transport", "datagram", "loss", "5%")},
		{ID: "doubled", Label: lab.Text{En: "Datagrams that arrive twice", Zh: "数据报重复到达"}, About: "never-twice",
			Settings: lab.Settings("transport", "datagram", "duplicate", "30%")},
	},
	States: callStates, Signs: callSigns[:2], Kinds: callKinds, Layout: "columns", SpeedPermille: 50,
	Build: buildTransport,
}

// repliesKept is for how long the server knows a duplicate. On a slow and lossy link a client asks for longer.
const repliesKept = 30 * sim.Second

func buildTransport(v lab.Values, seed uint64) (*lab.World, error) {
	w := &calls{plan: plan{
		transport: transportOf(v), callers: v.Int("clients"), callees: 1, tasks: v.Int("tasks"), link: lab.Physics(v),
		stub: v.Time("stub"), execute: v.Time("execute"), think: v.Time("think"), each: v.Int("calls"),
		slow:        map[string]sim.Time{"Calculator.divide": v.Time("slow")},
		client:      rpc.ClientConfig{Semantics: rpc.ExactlyOnce, MaxAttempts: 20},
		server:      rpc.ServerConfig{Semantics: rpc.ExactlyOnce, Duplicates: rpc.DuplicateLimits{ExpiryMicros: int64(repliesKept)}},
		callerTable: calculatorByFunction,
		calleeTable: calculatorByID,
		next:        sum,
		program:     calculatorStub,
		shows:       shows{replies: true, waits: true},
	}}
	p := &w.plan
	timeout, end := transportTimes(v, turns(v))
	p.client.TimeoutMicros = int64(timeout)
	if p.transport != rpc.OverDatagram {
		p.client.MaxTimeoutMicros = 4 * p.client.TimeoutMicros
	}
	world := w.build(seed, end+timeForLosses(v))
	world.Checks = []lab.Check{w.checkFlowing(), w.checkOnce(), w.checkReturns()}
	w.net.Finished = func() bool { return w.over() && (w.tally.held > 0 || !w.requestIsLate()) }
	return world, nil
}

// requestIsLate reports whether a call has not been executed, while a request takes longer than the link explains.
func (w *calls) requestIsLate() (some bool) {
	w.net.Flights(func(f sim.Flight) bool {
		some = (f.Kind == kindRequest || f.Kind == kindAgain) && f.Why == sim.Alive &&
			f.Due-f.Sent > w.plan.link.Delay+w.plan.link.Jitter && orders.Runs(w.net, f.To)
		return !some
	})
	return some && slices.ContainsFunc(w.history, func(o outcome) bool { return o.executed == 0 })
}

// turns is how many calls of a client wait for one another.
func turns(v lab.Values) sim.Time {
	if transportOf(v) == rpc.OverHTTP1 {
		return sim.Time(v.Int("tasks"))
	}
	return 1
}

// transportTimes are how long a client waits before it asks again, and when the run ends at
// the latest, if so many calls take turns.
func transportTimes(v lab.Values, turns sim.Time) (timeout, end sim.Time) {
	link, calls := lab.Physics(v), sim.Time(v.Int("calls"))
	round := 2*(link.Delay+link.Jitter) + 4*v.Time("stub") + max(v.Time("execute"), v.Time("slow")) + v.Time("think")
	end = max(4*calls*round+20*sim.Second, (turns*calls+2)*round) // two rounds to connect
	if transportOf(v) == rpc.OverDatagram {
		return 2 * round, end
	}
	// A stream repeats what is lost by itself; the client asks again only after a very long wait.
	return max(10*round, 10*sim.Second, turns*round*3/2), end
}

// takesTurns reports whether requests wait for one another. Version 3 showed those as packets of the transport's own.
func takesTurns(v lab.Values, _ []lab.Action) bool { return turns(v) > 1 }

// turnsOutlast reports whether calls that take turns may need more time than version 1 gave them.
func turnsOutlast(v lab.Values, _ []lab.Action) bool {
	timeout, end := transportTimes(v, turns(v))
	oldTimeout, oldEnd := transportTimes(v, 1)
	return timeout != oldTimeout || end != oldEnd
}
