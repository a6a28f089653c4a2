package own

import (
	"strings"

	"grapevine/protocols/field"
	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes. Their value is a request's number, or the place of a text that was kept.
const (
	noteAsks uint16 = iota + 1
	noteAnswer
	noteRefused
	noteSilence
	noteHears
	noteLog     // text
	noteMistake // text
	noteProgram
	noteNeighbours
	noteWaits
)

var moments = []lab.Moment{
	{Note: noteAsks},
	{Note: noteMistake, Slower: 2},
	{Note: noteSilence},
	{Note: noteWaits},
	{Kind: sim.KindDrop, Words: lab.Text{En: "A message from {peer} to {node} is lost.", Zh: "从 {peer} 发往 {node} 的一条消息丢了。"}},
	{Note: noteProgram, Every: true, Words: lab.Text{En: "{node} begins anew, with other code.", Zh: "{node} 换上另一份代码，重新开始。"}},
}

// adds keeps the first request's caption true: it stands for seconds, while dozens more are made.
func adds(e *sim.Event) lab.Text {
	if e.Kind == sim.KindNote && e.Code == noteAsks {
		return lab.Text{En: "That was the run's first request.", Zh: "这是本次运行的第一个请求。"}
	}
	return lab.Text{}
}

// The kinds of packets.
const (
	kindAsk uint8 = iota
	kindAnswer
	kindBetween
	kindService
)

var kinds = []lab.Kind{
	kindAsk:     {ID: "request", Name: lab.Text{En: "request", Zh: "请求"}, Label: lab.Text{En: "a client's request", Zh: "客户端的请求"}, Mark: "Q", Color: lab.Orange},
	kindAnswer:  {ID: "answer", Name: lab.Text{En: "answer", Zh: "应答"}, Label: lab.Text{En: "what a node answers a client", Zh: "节点给客户端的应答"}, Mark: "A", Color: lab.Green},
	kindBetween: {ID: "message", Name: lab.Text{En: "message", Zh: "消息"}, Label: lab.Text{En: "what your nodes say to one another, and to the services", Zh: "你的节点之间、以及发给服务的消息"}, Mark: "M", Color: lab.Blue},
	kindService: {ID: "service", Name: lab.Text{En: "service", Zh: "服务"}, Label: lab.Text{En: "a service's answer", Zh: "服务的应答"}, Mark: "S", Color: lab.Yellow},
}

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateWaits
	stateWrong
)

var states = []lab.State{
	stateIdle:  {ID: "idle", Label: lab.Text{En: "waits for messages", Zh: "等待消息"}, Shape: "ring", Color: lab.Grey},
	stateWaits: {ID: "waits", Label: lab.Text{En: "waits for an answer", Zh: "在等应答"}, Shape: "bar", Color: lab.Blue},
	stateWrong: {ID: "stopped", Label: lab.Text{En: "its code was stopped", Zh: "代码被停止"}, Shape: "ring", Color: lab.Pink},
}

func (w *world) world() *lab.World {
	p := &w.plan
	world := &lab.World{
		Net: w.net, State: w.state, Inspect: w.inspect, Card: w.card, Say: w.say, Trace: w.trace, Metrics: w.metrics, Adds: adds,
		Dissect: func(_ uint8, payload []byte) field.Field { return maelstrom.Dissect(payload) },
		Why:     lab.Reasons{Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck},
		Import:  w.importFile, Export: w.exportFile, Frail: p.frail, Spared: p.clients, Calm: p.calm / 2,
		End:      starts + sim.Time(p.ops)*max(p.every, 20*sim.Millisecond) + p.calm + sim.Time(p.nodes)*p.timeout + p.readingTime() + 60*sim.Second,
		CurveMax: int64(p.ops),
		Curves: []lab.Curve{
			{ID: "answered", Label: lab.Text{En: "requests answered", Zh: "已应答的请求"}, Color: lab.Green, Measure: func() int64 { return int64(w.count(answered)) }},
		},
	}
	world.Checks = w.checks(world.End)
	if p.links != nil {
		world.Edges = w.edges
	}
	return world
}

// life is that of a node's code; nil: it has none now, or the node is another's.
func (w *world) life(node sim.NodeID) *life {
	if i := int(node) - w.plan.clients; i >= 0 && i < w.plan.nodes {
		return w.nodes.lives[i]
	}
	return nil
}

func (w *world) state(node sim.NodeID) uint8 {
	l := w.life(node)
	switch {
	case int(node) < w.plan.clients && w.clients.each[node].now != nil:
		return stateWaits
	case l != nil && (l.ended || l.code != nil && l.code.Over()):
		return stateWrong
	}
	return stateIdle
}

// inWords is a message's body for people: "broadcast, message 7".
func inWords(body []byte) string {
	text := strings.TrimPrefix(strings.TrimPrefix(strings.TrimSuffix(string(body), "}"), `{"type":`), "{")
	return strings.NewReplacer(`,"text":""`, "", "{", "(", "}", ")", `\"`, `"`, `"`, "", ":", " ", ", ", ", ", ",", ", ").Replace(text)
}

// joined is texts one after the other. Each brings its own punctuation, and may be empty.
func joined(texts ...lab.Text) (all lab.Text) {
	for _, t := range texts {
		all.En += t.En
		all.Zh += t.Zh
	}
	return all
}

func (w *world) say(e *sim.Event) lab.Text {
	switch e.Code {
	case noteLog:
		said := w.texts[e.Value]
		return lab.Say("says: %s", "说：%s", said)
	case noteMistake:
		return w.texts[e.Value]
	case noteProgram:
		return lab.Text{En: "begins anew, with other code", Zh: "换上另一份代码，重新开始"}
	case noteNeighbours:
		return lab.Text{En: "is told again who its neighbours are", Zh: "再次得知自己的邻居是谁"}
	case noteWaits:
		return lab.Say("waits for the fault to end, for %v at most, before it asks the nodes what they have", "先等故障结束（最多等 %v），再去问各个节点有什么", patience)
	case noteHears:
		return lab.Say("hears of #%d", "得知 #%d", e.Value)
	}
	o := &w.ops[e.Value-1]
	switch e.Code {
	case noteAsks:
		return lab.Say("asks n/%[2]d for #%[1]d: %[3]s", "向 n/%[2]d 发出 #%[1]d：%[3]s", o.number, o.node, inWords(o.body))
	case noteAnswer:
		return lab.Say("has an answer to #%d: %s", "得到 #%d 的应答：%s", o.number, inWords(o.answer))
	case noteRefused:
		return lab.Say("is told that #%d was not done: %s", "得知 #%d 没有办成：%s", o.number, inWords(o.answer))
	}
	return lab.Say("does not know what became of #%d", "不知道 #%d 的结果", o.number)
}

func (w *world) trace(number int) lab.Trace {
	if number < 1 || number > len(w.ops) {
		return lab.Trace{}
	}
	trace := lab.Trace{Fate: [...]lab.Text{
		open:     {En: "on its way", Zh: "还在途中"},
		answered: {En: "answered", Zh: "已应答"},
		refused:  {En: "refused: its client is told that it was not done", Zh: "被拒绝：客户端得知没有办成"},
		unknown:  {En: "its client cannot know whether it was done", Zh: "客户端无法知道办成没有"},
	}[w.ops[number-1].fate]}
	if w.plan.links != nil {
		trace.Tell = (&story{w: w, number: number}).tell
	}
	return trace
}
