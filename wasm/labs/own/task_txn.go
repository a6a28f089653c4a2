package own

import (
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// transactions: several reads and writes at a time, with read committed: nobody sees
// what was aborted, or what another was only half done with.
type transactions struct {
	baseTask
	past      []*op
	judged    int
	wrong     fault
	loose     bool  // its own writes are not judged: Maelstrom's checker leaves that to levels above read committed
	misread   int   // the value, if the first fault is that one was read; else 0
	own       fault // what Maelstrom lets pass, such as an answer that goes against the transaction's own writes
	near, far sight // of what was written at the same node, and at others
}

type txn struct {
	Type string  `json:"type"`
	Txn  []micro `json:"txn"`
}

// micro is a read or a write in a transaction: ["r", 1, null], ["w", 2, 34].
type micro struct {
	what  string
	key   int
	value *int
}

// MarshalJSON writes it as Maelstrom does.
func (m micro) MarshalJSON() ([]byte, error) { return json.Marshal([]any{m.what, m.key, m.value}) }

// UnmarshalJSON reads it.
func (m *micro) UnmarshalJSON(b []byte) error {
	items := 0
	maelstrom.Items(b, func([]byte) { items++ })
	err := json.Unmarshal(b, &[3]any{&m.what, &m.key, &m.value}) // it skips further items, however deep
	if err == nil && items != 3 {
		return errors.New("a step has three items")
	}
	return err
}

const txnKeys = 4

// ask writes each value once in a run: so whoever reads it tells whose it is.
func (*transactions) ask(number, _ int, draw func(int) int) any {
	t := txn{Type: "txn"}
	for i := range 1 + draw(4) {
		m := micro{what: "r", key: draw(txnKeys)}
		if draw(2) == 0 {
			value := number*10 + i
			m.what, m.value = "w", &value
		}
		t.Txn = append(t.Txn, m)
	}
	return t
}

func (t *transactions) told(o *op) { t.past = append(t.past, o) }

// write is where a value comes from.
type write struct {
	by      *op
	key     int
	replace bool // the same transaction has written something else there after it
}

func (t *transactions) judge() bool {
	if t.judged == len(t.past) {
		return t.wrong.count == 0
	}
	t.judged, t.wrong, t.misread = len(t.past), fault{}, 0
	t.own, t.near, t.far = fault{}, sight{}, sight{}
	writes := map[int]write{} // only looked up
	for _, o := range t.withOpen(t.past) {
		list := o.asked.(txn).Txn
		for i, m := range list {
			if m.what != "w" {
				continue
			}
			w := write{by: o, key: m.key}
			for _, later := range list[i+1:] {
				w.replace = w.replace || later.what == "w" && later.key == m.key
			}
			writes[*m.value] = w
		}
	}
	var readings []reading
	for _, o := range t.past {
		var got txn
		if o.fate != answered {
			continue
		}
		if !o.read(&got) || !slices.EqualFunc(got.Txn, o.asked.(txn).Txn, func(a, b micro) bool { return a.what == b.what && a.key == b.key }) {
			t.wrong.show(o, orText(o, lab.Say("the answer to #%d does not have its reads and writes: %s", "#%d 的应答里没有它的读写操作：%s", o.number, inWords(o.answer))), o.number)
			continue
		}
		for i, m := range got.Txn {
			if said := againstItself(o, i, m); said.En != "" {
				t.own.show(o, said, o.number)
			}
			again := slices.ContainsFunc(got.Txn[:i], func(before micro) bool { return before.what == "w" && before.key == m.key })
			// Some say 0 for a key that nobody has written yet, and pass with Maelstrom.
			found := m.what == "r" && m.value != nil && *m.value != 0
			if m.what == "r" && !again {
				t.notice(o, m.key, found)
			}
			if found {
				t.read(o, m, writes)
				if w, written := writes[*m.value]; written && w.by != o {
					t.from(w.by, o).any = true
					if !again {
						readings = append(readings, reading{w.by, o})
					}
				}
			}
		}
	}
	if found := circle(readings); found != nil {
		t.wrong.show(found[0], inACircle(found), found[0].number, found[1].number)
	}
	if t.wrong.count == 0 && !t.loose {
		t.wrong = t.own // told only if there is no other: of a value that another has half written, that tells more
	}
	return t.wrong.count == 0
}

// againstItself says how the i-th step of a transaction, which came out as got, contradicts the
// transaction's own writes; empty: it does not.
func againstItself(o *op, i int, got micro) (said lab.Text) {
	steps, value := o.asked.(txn).Txn, "null"
	if got.value != nil {
		value = strconv.Itoa(*got.value)
	}
	if got.what == "w" {
		if asked := *steps[i].value; value != strconv.Itoa(asked) {
			return lab.Say("#%d was to write %d under the key %d, and its answer has %s there", "#%[1]d 要在键 %[3]d 下写 %[2]d，应答里却是 %[4]s", o.number, asked, got.key, value)
		}
		return said
	}
	for _, m := range slices.Backward(steps[:i]) {
		if m.what == "w" && m.key == got.key {
			if value == strconv.Itoa(*m.value) {
				return said
			}
			return lab.Say("#%d has written %d under the key %d, and then read %s there", "#%[1]d 在键 %[3]d 下写了 %[2]d，随后却在那里读到 %[4]s", o.number, *m.value, m.key, value)
		}
	}
	if slices.ContainsFunc(steps[i:], func(m micro) bool { return m.what == "w" && value == strconv.Itoa(*m.value) }) {
		return lab.Say("#%d has read %s, which it writes only later", "#%d 读到了 %s，可这是它后面才写的", o.number, value)
	}
	return said
}

// read judges what a transaction has read.
func (t *transactions) read(o *op, m micro, writes map[int]write) {
	var what lab.Text
	switch w, written := writes[*m.value]; {
	case !written:
		what = lab.Say("#%d has read %d, which nobody wrote", "#%d 读到了 %d，可谁也没写过", o.number, *m.value)
		if t.loose && *m.value < 0 { // it stands for null, and Maelstrom takes it for the key's initial value
			t.own.show(o, what, o.number)
			return
		}
	case w.key != m.key:
		what = lab.Say("#%d has read %d under the key %d, which was written under the key %d", "#%d 在键 %[3]d 下读到了 %[2]d，可它是写在键 %[4]d 下的", o.number, *m.value, m.key, w.key)
	case w.by == o:
		return
	case w.by.fate == refused:
		what = lab.Say("#%d has read %d, which #%d wrote, and #%[3]d was aborted", "#%d 读到了 %d，是 #%d 写的，而 #%[3]d 已经中止", o.number, *m.value, w.by.number)
	case w.replace:
		what = lab.Say("#%d has read %d, which #%d wrote and then replaced: it saw a transaction half done", "#%d 读到了未完成事务的中间值 %d：#%d 写下这个值，随后又改掉了", o.number, *m.value, w.by.number)
	default:
		return
	}
	if t.wrong.show(o, what, o.number); t.wrong.count == 1 {
		t.misread = *m.value
	}
}

func (t *transactions) checks() []lab.Check {
	claim := lab.Text{En: "A transaction reads its own writes, and otherwise only what others have committed.", Zh: "事务读到的是自己写过的值，否则只能是别人已经提交的内容。"}
	if t.loose {
		claim = lab.Text{En: "Transactions read only what others have committed.", Zh: "事务只能读到别人已经提交的内容。"}
	}
	check := t.wrong.check("committed", lab.Finally, claim)
	found := check.Detail
	check.Holds = t.judge
	check.Detail = func() lab.Text {
		if t.judge() {
			return t.letPass()
		}
		return found()
	}
	if t.loose {
		return []lab.Check{check}
	}
	return []lab.Check{check, t.checkKept()}
}

var transactionsLab = newLab(lab.Lab{
	ID: "own/transactions", Title: lab.Text{En: "Your own: transactions", Zh: "自己写：事务"},
	Version: 11, SameSince: 1,
	Corrections: []lab.Correction{
		// Code that keeps nothing passed.
		{Version: 2, Touches: mayKeepNothing},
		// So did code that aborts all that writes.
		{Version: 3, Touches: mayKeepNothing},
		{Version: 3, Touches: mayAskNothing},
		{Version: 4, Touches: mayBeMisread},
		{Version: 5, Touches: lab.Mentions("program")}, // steps of two or four items passed
		{Version: 6, Touches: lab.Mentions("program")}, // the service took a key with its fields in another order for another key
		{Version: 7, Touches: mayMisreadChainOrHole},
		{Version: 7, Touches: mayHaveHalves},
		{Version: 8, Touches: mayAskService},
		{Version: 9, Touches: mayParseWithNull},
		{Version: 10, Touches: mayHaveHalves},
		{Version: 10, Touches: mayAskInTwoLives("transactions")},
		{Version: 11, Touches: mayAskService},
	},
	Claim: lab.Text{En: "Requests read and write several values at a time, and no other may see them half done.", Zh: "一次请求要读写好几个值，别的请求不能看到做了一半的结果。"},
	Presets: []lab.Preset{
		{ID: "answer", Label: lab.Text{En: "An answer", Zh: "参考答案"}, Settings: lab.Settings("program", "answer")},
	},
}, defaults{nodes: 2, clients: 4, ops: 60, every: 20 * sim.Millisecond, service: linKV, frail: true}, "transactions", func(p plan) task { return &transactions{loose: p.programs != nil} })

// mayKeepNothing reports whether a run has a student's code, or the draft with requests that may not come through.
func mayKeepNothing(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("program")(v, script) || !runsAnswer(v, script) && (len(script) > 0 || lab.Physics(v).Loss > 0)
}
