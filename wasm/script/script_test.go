package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/dop251/goja"
)

// teller writes down what a node does.
type teller struct {
	now  int64
	luck uint64
	said []string
}

func (h *teller) add(form string, args ...any) { h.said = append(h.said, fmt.Sprintf(form, args...)) }
func (h *teller) Now() int64                   { return h.now }
func (h *teller) Rand() uint64                 { h.luck += 0x9e3779b97f4a7c15; return h.luck }
func (h *teller) Send(to string, body []byte)  { h.add("to %s %s", to, body) }
func (h *teller) After(micros int64, timer int) {
	h.add("after %d: %d", micros, timer)
}
func (h *teller) Threw(m *Mistake)        { h.add("threw %v", m) }
func (h *teller) Log(text string)         { h.add("log %s", text) }
func (h *teller) Quiet(to string, id int) { h.add("nothing for %s's %d", to, id) }

func begin(t *testing.T, source string) (*Node, *teller) {
	t.Helper()
	code, err := Compile(source)
	if err != nil {
		t.Fatal(err)
	}
	h := &teller{now: 5_000}
	return NewRealm().Begin(code, h, "n1", []string{"n0", "n1"}), h
}

func TestCode(t *testing.T) {
	for _, c := range []struct{ name, source, message, want string }{
		{"answers", `on("echo", (body) => ({ type: "echo_ok", echo: body.echo }))`, `{"type":"echo","msg_id":7,"echo":"hi"}`, `to c1 {"type":"echo_ok","echo":"hi","in_reply_to":7}`},
		{"answers later", `on("echo", async (body) => { await null; return { a: 1 } })`, `{"type":"echo","msg_id":7}`, `to c1 {"a":1,"in_reply_to":7}`},
		{"asks", `on("x", async () => { const r = await rpc("kv", { type: "read" }); return { v: r.value } })`, `{"type":"x"}`, `to kv {"type":"read","msg_id":1}|after 1000000: 1`},
		{"sends", `on("x", (_, from) => { for (const n of nodes) if (n !== me) send(n, { from }) })`, `{"type":"x"}`, `to n0 {"from":"c1"}`},
		{"time", `on("x", () => { log(now(), [1, "a"], { b: null }) })`, `{"type":"x"}`, `log 5 [1, "a"] {b: null}`},
		{"refuses", `on("x", () => { throw { code: 20, text: "no such key" } })`, `{"type":"x","msg_id":7}`, `to c1 {"type":"error","code":20,"text":"no such key","in_reply_to":7}`},
		{"mistake", "\n\non(\"x\", () => {\n  nothing.here()\n})", `{"type":"x"}`, `threw line 4: ReferenceError: nothing is not defined`},
		{"mistake later", "on('x', async () => {\n await null\n null.x })", `{"type":"x"}`, `threw line 3: TypeError: Cannot read property 'x' of undefined`},
		{"mistake that nobody waits for", "const f = async (n) => {\n await null\n mesage(n)\n}\non('x', () => { f(1); return {} })", `{"type":"x","msg_id":7}`, `to c1 {"in_reply_to":7}|threw line 3: ReferenceError: mesage is not defined`},
		{"refusal that nobody waits for", "on('x', () => { Promise.reject({ code: 0 }) })", `{"type":"x"}`, ``},
		{"failure that somebody hears of later", "on('x', () => { const p = Promise.reject(new Error('no')); p.catch(() => log('heard')) })", `{"type":"x"}`, `log heard`},
		{"forgets to return", "on('x', () => { ({ type: 'x_ok' }) })", `{"type":"x","msg_id":7}`, `nothing for c1's 7`},
		{"forgets to return later", "on('x', async () => { await null })", `{"type":"x","msg_id":7}`, `nothing for c1's 7`},
		{"forgets await", "const read = async () => 3; on('x', async () => ({ type: 'x_ok', value: read() }))", `{"type":"x","msg_id":7}`, `threw TypeError: value in the answer is a promise: it needs await before it|to c1 {"type":"error","code":13,"text":"TypeError: value in the answer is a promise: it needs await before it","in_reply_to":7}`},
		{"takes our names", "const log = [me]; let state = 1; function now() { return 2 }\non('x', () => ({ log, state, now: now() }))", `{"type":"x","msg_id":7}`, `to c1 {"log":["n1"],"state":1,"now":2,"in_reply_to":7}`},
		{"no handler", `on("x", () => 1)`, `{"type":"y","msg_id":7}`, `to c1 {"type":"error","code":10,"text":"there is no on(\"y\", ...)","in_reply_to":7}`},
		{"the later handler", `on("x", () => log(1)); on("x", () => log(2))`, `{"type":"x"}`, `log 2`},
		{"a number as a type", `on(1, () => log("number")); on("1", () => log("text"))`, `{"type":1}`, `log number`},
		{"a list as a type", `on(["x"], () => log("list")); on("x", () => log("text"))`, `{"type":["x"],"in_reply_to":1}`, ``},
		{"a type in other letters", `on("读", (body) => ({ n: body.n }))`, `{"type":"读","msg_id":7,"n":0.5}`, `to c1 {"n":0.5,"in_reply_to":7}`},
		{"only the body's own type", `on("x", (body) => ({ own: body.a instanceof Object }))`, `{"type":"x","msg_id":7,"a":{"type":"y","msg_id":8}}`, `to c1 {"own":true,"in_reply_to":7}`},
		{"endless", `on("x", () => { while (true) try { nodes.x() } catch {} })`, `{"type":"x"}`, `threw line 1: ` + ErrEndless.Text},
		{"endless further down", "on('x', () => {\n let i = 0\n while (i < 10) {\n  me\n }\n})", `{"type":"x"}`, `threw line 3: ` + ErrEndless.Text},
		{"endless calls", `const f = (n) => n < 2 ? n : f(n - 1) + f(n - 2); on("x", () => f(60))`, `{"type":"x"}`, `threw line 1: ` + ErrEndless.Text},
		{"endless copies", "on('x', () => {\n let a = []\n for (;;)\n  try { a = [...a, 1] } catch {}\n})", `{"type":"x"}`, `threw line 4: ` + ErrTooMuch.Text},
		{"endless searches", `on("x", () => { for (let a = [], i = 0; ; i++) if (!a.includes(i)) a.push(i) })`, `{"type":"x"}`, `threw line 1: ` + ErrTooMuch.Text},
		{"endless text", "on('x', () => { for (let s = ''; ; ) s = `${s}${me} has it, ` })", `{"type":"x"}`, `threw line 1: ` + ErrTooMuch.Text},
		{"a text that doubles", `on("x", () => { for (let s = "a"; ; ) s += s })`, `{"type":"x"}`, `threw line 1: ` + ErrTooMuch.Text},
		{"a list beyond the memory", `on("x", () => { Array.prototype.fill.call(Array(4e9), 0) })`, `{"type":"x"}`, `threw line 1: ` + ErrTooMuch.Text},
		{"what is counted means the same", `class Bag extends Array { includes(x) { return super.includes(x) } }
			const none = undefined, own = { n: 4, keys() { return this.n }, join() { return this.n } }, [, ...rest] = [...[1, 2, 3]], { a = [...rest] } = {}
			log(new Bag(1, 2).includes(2), none?.slice().length, none?.x.includes(1), own.keys(), own.join(), a, "tea".slice(1).includes("e"), new Set(rest).size)`,
			`{"in_reply_to":1}`, `log true undefined undefined 4 4 [2, 3] true 2`},
		{"deep", `const f = () => f() + 1; on("x", f)`, `{"type":"x"}`, `threw line 1: functions call one another more than 1000 deep`},
		{"deep by yield*", `function* g(n) { if (n) yield* g(n - 1); else yield 7 } on("x", () => { log(...g(1100)); log(...g(-1)) })`, `{"type":"x"}`,
			`log 7|threw line 1: functions call one another more than 10000 deep`},
		{"flat", `const a = [1, , [2, [null]]]; on("x", () => { log(a.flat(0), a.flat(1), a.flat(Infinity)); a.push(a); a.flat(11000) })`, `{"type":"x"}`,
			`log [1, [2, [null]]] [1, 2, [null]] [1, 2, null]|threw line 1: functions call one another more than 10000 deep`},
		{"deep by toJSON", `let o = {}; for (let i = 0; i < 10100; i++) o = { toJSON: JSON.stringify.bind(null, o, () => 1) }; on("x", () => log(JSON.stringify(o)))`, `{"type":"x"}`,
			`threw line 1: functions call one another more than 10000 deep`},
		{"replacers", `on("x", () => log(JSON.stringify({ a: 1, b: 2 }, ["b"]), JSON.stringify([1], function (k, v) { return k ? this.length + v : v })))`, `{"type":"x"}`, `log {"b":2} [2]`},
		{"nothing from outside", `on("x", () => log(typeof Date, typeof globalThis, typeof eval, typeof Function, typeof Proxy, typeof (() => 1).constructor, typeof this))`, `{"type":"x"}`,
			`log undefined undefined undefined undefined undefined undefined undefined`},
		{"a number for an answer", `on("x", () => 3)`, `{"type":"x","msg_id":7}`, `threw TypeError: a handler has to return an object, such as { type: "read_ok" }, got 3|to c1 {"type":"error","code":13,"text":"TypeError: a handler has to return an object, such as { type: \"read_ok\" }, got 3","in_reply_to":7}`},
		{"numbers its question itself", `on("x", () => { rpc("kv", { msg_id: 9, a: 1 }) })`, `{"type":"x"}`, `to kv {"msg_id":1,"a":1}|after 1000000: 1`},
		{"answers with an instance", `on("x", () => new (class { a = 1; toJSON() {} })())`, `{"type":"x","msg_id":"é"}`, `to c1 {"a":1,"in_reply_to":"é"}`},
		{"asks what cannot be sent", `on("x", () => { rpc("kv", { n: 1n }).catch((e) => log(e.message)) })`, `{"type":"x"}`, `log Do not know how to serialize a BigInt`},
		{"sends nothing", `on("x", () => send("n0"))`, `{"type":"x"}`, `threw line 1: TypeError: send(to, body): expected an object as body`},
		{"endless while it is written", `on("x", () => { rpc("kv", { a: { toJSON() { for (;;); } } }); log("on") })`, `{"type":"x"}`, `threw line 1: ` + ErrEndless.Text},
		{"all objects have a toJSON", `Object.prototype.toJSON = () => 5; on("x", () => send("n0", {}))`, `{"type":"x"}`, `to n0 5`},
		{"logs an error", `on("x", () => { try { null.x } catch (e) { log(e, [new Error("no")]) } })`, `{"type":"x"}`, `log TypeError: Cannot read property 'x' of undefined [Error: no]`},
		{"logs a promise", `on("x", () => { log((async () => 1)()) })`, `{"type":"x"}`, `log Promise`},
		{"makes a text of an object without a prototype", `on("x", () => { log("seen " + Object.create(null)) })`, `{"type":"x","msg_id":7}`,
			`threw line 1: TypeError: Could not convert an object to primitive|to c1 {"type":"error","code":13,"text":"TypeError: Could not convert an object to primitive","in_reply_to":7}`},
		{"sends that error", `on("x", () => { try { "" + Object.create(null) } catch (e) { send("n0", { why: [e.message, e.message] }) } })`, `{"type":"x"}`,
			`to n0 {"why":["Could not convert an object to primitive","Could not convert an object to primitive"]}`},
		{"sees no names of Go's", `on("x", () => { try { after(-1) } catch (e) { log(now.name, e.stack.split("\n")[1].trim()) } })`, `{"type":"x"}`, `log now at after (native)`},
		{"no global by accident", `on("x", () => { count = 1 })`, `{"type":"x"}`, `threw line 1: ReferenceError: count is not defined`},
	} {
		node, h := begin(t, c.source)
		node.Receive("c1", []byte(c.message))
		if got := strings.Join(h.said, "|"); got != c.want {
			t.Errorf("%s: got %s\nexpected %s", c.name, got, c.want)
		}
	}
}

func TestRPC(t *testing.T) {
	node, h := begin(t, `on("x", async () => { try { log((await rpc("kv", {})).value) } catch (e) { log(e.text) } })`)
	node.Receive("c1", []byte(`{"type":"x"}`))
	node.Receive("kv", []byte(`{"type":"read_ok","in_reply_to":1,"value":[3]}`))
	node.Wake(1) // too late
	node.Receive("c1", []byte(`{"type":"x"}`))
	node.Wake(2)
	node.Receive("kv", []byte(`{"type":"read_ok","in_reply_to":2,"value":[4]}`)) // nobody waits
	want := `to kv {"msg_id":1}|after 1000000: 1|log [3]|to kv {"msg_id":2}|after 1000000: 2|log no answer from kv within 1000 ms`
	if got := strings.Join(h.said, "|"); got != want {
		t.Errorf("got %s\nexpected %s", got, want)
	}
}

// Only the number of a question answers it, in whatever letters the answer comes.
func TestAnswers(t *testing.T) {
	for answer, want := range map[string]string{
		`{"in_reply_to":1,"v":{"type":"error"}}`:    `log yes {in_reply_to: 1, v: {type: "error"}}`,
		`{"in_reply_to":1.0,"v":"é"}`:               `log yes {in_reply_to: 1, v: "é"}`,
		`{"type":"error","in_reply_to":1}`:          `log no {type: "error", in_reply_to: 1}`,
		`{"type":"error","in_reply_to":1,"v":"\n"}`: `log no {type: "error", in_reply_to: 1, v: "\n"}`,
		`{"in_reply_to":"1"}`:                       ``,
		`{"in_reply_to":1.5}`:                       ``,
		`{"type":"x_ok","in_reply_to":2}`:           `log handled`,
		`{"type":"x_ok","v":{"in_reply_to":1}}`:     `log handled`,
	} {
		node, h := begin(t, `on("x_ok", () => log("handled")); rpc("kv").then((b) => log("yes", b), (b) => log("no", b))`)
		h.said = nil
		node.Receive("kv", []byte(answer))
		if got := strings.Join(h.said, "|"); got != want {
			t.Errorf("%s: got %s, expected %s", answer, got, want)
		}
	}
}

// What is shown of the state, and that looking at it runs none of the node's code.
func TestState(t *testing.T) {
	node, h := begin(t, `state.n = 3; state.seen = new Set([1, "a"]); state.logs = { k: [1, 2] }; state.map = new Map([["x", { y: 1 }]]); state.all = Array(100).fill(0).map((_, i) => i);
		Object.defineProperty(state, "trap", { enumerable: true, get() { log("looked") } }); state.text = { toString() { log("looked") }, toJSON() { log("looked") } }`)
	got := fmt.Sprint(node.State())
	if want := `[{n 1 [3]} {seen 2 [1 "a"]} {logs 1 [k: [1, 2]]} {map 1 ["x": {y: 1}]} {all 100 [60`; !strings.HasPrefix(got, want) {
		t.Errorf("got %s, expected %s", got, want)
	}
	if h.said != nil {
		t.Errorf("looking has run code: %v", h.said)
	}
	node, _ = begin(t, `state.last = new RangeError("far"); state.answer = rpc("kv", {})`)
	if got, want := fmt.Sprint(node.State()), `[{last 1 [RangeError: far]} {answer 1 [Promise]}]`; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}

// A list that is shown from its second item on must not look as if it had lost the first.
func TestOmissionsAreMarked(t *testing.T) {
	for _, value := range []string{"a", "new Set(a)", "new Map(a.entries())", "{ ...a }"} {
		for items, marks := range map[int]int{40: 0, 41: 1} {
			node, _ := begin(t, fmt.Sprintf("const a = [...Array(%d).keys()]; state.x = [%s]; state.y = state.x[0]", items, value))
			rows := node.State()
			if strings.Count(rows[0].Cells[0], "…, 1") != marks || rows[1].Size != items || len(rows[1].Cells) != 40 {
				t.Errorf("%s of %d items: %v", value, items, rows)
			}
		}
	}
	_, h := begin(t, `log([...Array(50).keys()]); log("7".repeat(200)); log("7".repeat(201))`)
	whole := "log " + strings.Repeat("7", 200)
	if !strings.HasPrefix(h.said[0], "log […, 10, 11") || h.said[1] != whole || h.said[2] != whole+"…" {
		t.Errorf("notes: %q", h.said)
	}
}

func TestMistakes(t *testing.T) {
	for source, want := range map[string]Mistake{
		"on('x'":             {1, "Unexpected end of input"},
		"let a\nlet a":       {2, "Identifier 'a' has already been declared"},
		"})\n(function () {": {1, "Unexpected token }"},
	} {
		_, err := Compile(source)
		if m := (*Mistake)(nil); !errors.As(err, &m) || *m != want {
			t.Errorf("%q: %v, expected %v", source, err, &want)
		}
	}
}

// Nodes share nothing but their code, and equal luck gives equal numbers.
func TestNodesAreApart(t *testing.T) {
	code, err := Compile(`let n = 0; on("x", () => log(++n, Math.random()))`)
	if err != nil {
		t.Fatal(err)
	}
	realm := NewRealm()
	var said []string
	for range 2 {
		h := &teller{}
		node := realm.Begin(code, h, "n0", nil)
		node.Receive("c", []byte(`{"type":"x"}`))
		said = append(said, h.said...)
	}
	if len(said) != 2 || said[0] != said[1] || !strings.HasPrefix(said[0], "log 1 0.6180") {
		t.Errorf("%q", said)
	}
}

func BenchmarkReceive(b *testing.B) {
	code, err := Compile(`const seen = state.seen = new Set(); on("broadcast", (body, from) => { if (seen.has(body.message)) return; seen.add(body.message); for (const n of nodes) send(n, body) })`)
	if err != nil {
		b.Fatal(err)
	}
	node := NewRealm().Begin(code, &teller{}, "n0", []string{"n1", "n2"})
	for i := 0; b.Loop(); i++ {
		node.Receive("c", []byte(`{"type":"broadcast","message":`+fmt.Sprint(i%100)+`}`))
	}
}

func BenchmarkRealm(b *testing.B) {
	for b.Loop() {
		NewRealm()
	}
}

// Who forgets to declare a variable "log" writes to the function. That must not reach other nodes.
func TestLogIsEachNodesOwn(t *testing.T) {
	code, err := Compile(`log[me] = 1; log(Object.keys(log))`)
	if err != nil {
		t.Fatal(err)
	}
	realm, h := NewRealm(), &teller{}
	for _, me := range []string{"n0", "n1"} {
		realm.Begin(code, h, me, nil)
	}
	if got, want := strings.Join(h.said, "|"), `log ["n0"]|log ["n1"]`; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}

// A fault of the interpreter's ends the nodes of that run, and not the program.
func TestInterpreterFails(t *testing.T) {
	code, err := Compile(`on("x", async () => { await null; fails() }); on("y", () => log("on"))`)
	if err != nil {
		t.Fatal(err)
	}
	realm, h := NewRealm(), &teller{}
	realm.define(realm.vm.GlobalObject(), "fails", func(goja.FunctionCall) goja.Value { panic("index out of range") })
	one, other := realm.Begin(code, h, "n0", nil), realm.Begin(code, h, "n1", nil)
	one.Receive("c1", []byte(`{"type":"x"}`))
	other.Receive("c1", []byte(`{"type":"y"}`))
	late := realm.Begin(code, h, "n2", nil)
	if want := slices.Repeat([]string{"threw " + ErrInterpreter.Text}, 3); !slices.Equal(h.said, want) || !one.Over() || !other.Over() || !late.Over() {
		t.Errorf("got %q, expected %q", h.said, want)
	}
}
