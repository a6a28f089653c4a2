package own

import (
	"fmt"
	"strconv"

	"grapevine/wasm/lab"
)

// echo: whatever a client says, the node says it back.
type echo struct {
	baseTask
	wrong fault
}

type echoed struct {
	Type string `json:"type"`
	Echo string `json:"echo"`
}

func (*echo) ask(number, _ int, _ func(int) int) any {
	return echoed{"echo", fmt.Sprint("Please echo ", number)}
}

func (e *echo) told(o *op) {
	if o.fate != answered {
		return
	}
	var answer echoed
	asked, inForm := o.asked.(echoed).Echo, o.read(&answer) && answer.Type == "echo_ok"
	if inForm && answer.Echo == asked {
		return
	}
	got := inWords(o.answer)
	if inForm && answer.Echo != "" { // only the words differ
		got = strconv.Quote(answer.Echo)
	}
	e.wrong.show(o, lab.Say("#%d asked for %q and got %s", "#%d 要的是 %q，得到的是 %s", o.number, asked, got), o.number)
}

func (e *echo) checks() []lab.Check {
	return []lab.Check{e.wrong.check("same", lab.Always, lab.Text{En: "Each answer says what was asked for, as echo_ok.", Zh: "每个应答都是 echo_ok，内容与请求一致。"})}
}

var echoLab = newLab(lab.Lab{
	ID: "own/echo", Title: lab.Text{En: "Your own: echo", Zh: "自己写：回声"},
	Version: 6, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: mayAskNothing},
		{Version: 3, Touches: mayBeMisread},
		{Version: 4, Touches: mayMisreadChainOrHole},
		{Version: 5, Touches: mayParseWithNull},
		{Version: 6, Touches: mayHaveHalves},
		{Version: 6, Touches: mayAskInTwoLives("echo")},
	},
	Claim: lab.Text{En: "A node that you write yourself answers its first messages. Open the code, change it, and run it.", Zh: "你自己写的节点，回答它的第一批消息。打开代码，改一改，运行看看。"},
	Presets: []lab.Preset{
		{ID: "answer", Label: lab.Text{En: "An answer", Zh: "参考答案"}, Settings: lab.Settings("program", "answer")},
	},
}, defaults{nodes: 1, clients: 2, ops: 10}, "echo", func(plan) task { return &echo{} })
