package ownrpc

import (
	"grapevine/protocols/rpc"
	"grapevine/protocols/rpc/services"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// CallID is the lab rpc/call-id: the tables by which both ends agree on which
// function is meant.
var CallID = lab.Lab{
	ID: "rpc/call-id", Version: 8, SameSince: 1,
	Corrections: []lab.Correction{callsOutliveCallers, hangsUpAfterTimeouts, {Version: 4, Touches: losesMany}, {Version: 5, Touches: restartsUpgraded}, {Version: 6, Touches: mayRedial},
		{Version: 7, Touches: mayBeAskedAgain}, {Version: 7, Touches: requestsOutlastUpgrade}, {Version: 8, Touches: swappedMayBeLate}},
	Title: lab.Text{En: "Which function? Call IDs", Zh: "调用哪个函数？Call ID"},
	Claim: lab.Text{
		En: "A function pointer means nothing elsewhere. Each function has a Call ID, kept in a hash table at both ends; the tables may differ in size, but an entry they share must agree.",
		Zh: "函数指针到了别的进程毫无意义。每个函数都有一个 Call ID，两端各有一张哈希表；两张表可以大小不同，但共有的项必须一致。"},
	Params: append(append([]lab.Param{
		{Name: "tables", Kind: lab.Choice, Label: lab.Text{En: "The tables", Zh: "两端的表"},
			Help: lab.Text{En: "How the client's table and the server's differ.", Zh: "客户端的表和服务器的表有什么不同。"},
			Choices: []lab.Option{
				{Value: "agree", Label: lab.Text{En: "agree", Zh: "一致"}},
				{Value: "swapped", Label: lab.Text{En: "disagree about two functions", Zh: "有两个函数对不上"}},
				{Value: "missing", Label: lab.Text{En: "the server lacks one", Zh: "服务器缺一个函数"}},
				{Value: "upgrade", Label: lab.Text{En: "the server's changes at 1 s", Zh: "第 1 秒时服务器换表"}},
			}},
		{Name: "ids", Kind: lab.Choice, Label: lab.Text{En: "Kind of Call ID", Zh: "Call ID 的形式"},
			Help: lab.Text{En: "Numbers are short, names say more.", Zh: "数字短，名字一目了然。"},
			Choices: []lab.Option{
				{Value: "numbers", Label: lab.Text{En: "numbers", Zh: "数字"}},
				{Value: "names", Label: lab.Text{En: "names", Zh: "名字"}},
			}},
		lab.BoolParam("check", false, lab.Text{En: "Compare signatures", Zh: "核对函数签名"},
			lab.Text{En: "Each request carries a hash of the function's name, parameters and result. The server compares it with its own, or ignores it.",
				Zh: "每个请求都带着函数名、参数和结果的哈希值。服务器可以拿它和自己的核对，也可以不理会。"}),
		clientsParam(1, 8), eachParam(25, 10_000), transportParam(rpc.OverDatagram)},
		partParams(5*sim.Millisecond, 15*sim.Millisecond, 60*sim.Millisecond)...),
		lab.LinkParams(20*sim.Millisecond, 0, 0)...),
	Moments: callMoments,
	Presets: []lab.Preset{
		{ID: "wrong-function", Label: lab.Text{En: "The wrong function runs", Zh: "执行了错误的函数"}, Fails: "right-function",
			Settings: lab.Settings("tables", "swapped")},
		{ID: "checked", Label: lab.Text{En: "The same, but signatures are compared", Zh: "同样的表，但核对签名"},
			Settings: lab.Settings("tables", "swapped", "check", "true"), Fails: "returns"},
		{ID: "missing", Label: lab.Text{En: "The server does not know it", Zh: "服务器没有这个函数"},
			Settings: lab.Settings("tables", "missing"), Fails: "returns"},
		{ID: "upgrade", Label: lab.Text{En: "The server is upgraded under a running client", Zh: "客户端运行中，服务器升级"},
			Settings: lab.Settings("tables", "upgrade"), Fails: "right-function", Remedy: "ids=names"},
		{ID: "upgrade-names", Label: lab.Text{En: "The same upgrade, with names", Zh: "同样升级，但用名字"},
			Settings: lab.Settings("tables", "upgrade", "ids", "names")},
	},
	States: callStates, Signs: append([]lab.Sign{signFound}, callSigns...), Kinds: callKinds, Layout: "columns", SpeedPermille: 40,
	Orders: []lab.Button{{Role: "server", Form: "send {a} upgrade", Label: lab.Text{En: "Upgrade the server's table", Zh: "升级服务器的表"}}},
	Script: func(v lab.Values, _ uint64) []lab.Action {
		if v.Choice("tables") == "upgrade" {
			return []lab.Action{{At: sim.Second, Do: "send server/0 upgrade"}}
		}
		return nil
	},
	Build: buildCallID,
}

// requestsOutlastUpgrade says whether an upgraded server may get a request when all calls are over. Version 6 ended before.
func requestsOutlastUpgrade(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	return (v.Choice("tables") == "upgrade" || lab.Mentions("upgrade")(v, script)) && (len(script) > 1 || link.Duplicate > 0)
}

// swappedMayBeLate says whether the first request with a swapped ID may arrive when all calls are over. Version 7 ended before.
func swappedMayBeLate(v lab.Values, script []lab.Action) bool {
	return v.Choice("tables") == "swapped" && !v.Bool("check") && (len(script) > 0 || lab.Physics(v).Loss > 0)
}

// restartsUpgraded says whether a server may have restarted after its upgrade. Before version 5, it had its old table again.
func restartsUpgraded(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("upgrade")(v, script) && lab.Mentions("restart server")(v, script)
}

func buildCallID(v lab.Values, seed uint64) (*lab.World, error) {
	names := v.Choice("ids") == "names"
	client := identified(services.CalculatorEntries(), names, 1)
	// The server knows more than this client ever asks for.
	server := append(identified(services.CalculatorEntries(), names, 1), identified(services.CounterEntries(), names, 5)...)
	switch v.Choice("tables") {
	case "swapped": // add and subtract
		client[0].ID, client[1].ID = client[1].ID, client[0].ID
	case "missing": // multiply
		server = append(server[:2:2], server[3:]...)
	}
	// Somebody sorted the new version's functions by name and numbered them anew.
	sorted := services.CalculatorEntries()
	upgraded := identified([]rpc.Entry{sorted[0], sorted[3], sorted[2], sorted[1]}, names, 1)
	upgraded = append(upgraded, identified(services.CounterEntries(), names, 5)...)

	w := &calls{plan: plan{
		transport: transportOf(v), callers: v.Int("clients"), callees: 1, tasks: 1, link: lab.Physics(v),
		stub: v.Time("stub"), execute: v.Time("execute"), think: v.Time("think"), each: v.Int("calls"),
		client:      rpc.ClientConfig{Semantics: rpc.AtLeastOnce},
		server:      rpc.ServerConfig{Semantics: rpc.AtLeastOnce, TrustTables: !v.Bool("check")},
		callerTable: mustTable(rpc.ByFunction, client),
		calleeTable: mustTable(rpc.ByID, server),
		upgraded:    mustTable(rpc.ByID, upgraded),
		next:        sum,
		program:     calculatorStub,
		shows:       shows{tables: true},
	}}
	p := &w.plan
	round := 2*(p.link.Delay+p.link.Jitter) + 4*p.stub + p.execute
	p.client.TimeoutMicros = int64(2 * round)
	world := w.build(seed, sim.Time(p.each)*(round+p.think)*2+5*sim.Second+timeForLosses(v))
	world.Checks = []lab.Check{w.checkRightFunction(), w.checkReturns()}
	// A request that nobody waits for may be the first to meet a table that disagrees.
	swapped := v.Choice("tables") == "swapped"
	w.net.Finished = func() bool {
		misleads := p.server.TrustTables && (swapped || !names && w.disks[0].upgraded)
		return w.over() && !(misleads && w.tally.wrong == 0 && w.executes())
	}
	return world, nil
}

// identified gives functions Call IDs: numbers from first on, or their names.
func identified(entries []rpc.Entry, names bool, first uint32) []rpc.Entry {
	for i := range entries {
		entries[i].ID = rpc.ID{Number: first + uint32(i)}
		if names {
			entries[i].ID = rpc.ID{Name: entries[i].Function}
		}
	}
	return entries
}
