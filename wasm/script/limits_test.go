package script

import (
	"fmt"
	"strings"
	"testing"
)

// Each way of copying or searching counts its work, once.
func TestWork(t *testing.T) {
	for source, want := range map[string]int64{
		"[...list, 0]":                           4 * copying.item,
		"({ ...object })":                        2 * itemsInField * copying.item,
		"new Set(list)":                          3 * copying.item,
		"new Map([[1, 2]])":                      copying.item,
		"Math.max(0, ...list.values())":          3 * copying.item,
		"const [first, ...rest] = list":          3 * copying.item,
		"let a, rest; ({ a, ...rest } = object)": 2 * itemsInField * copying.item,
		"list.sort()":                            3 * sorting.item,
		"list.slice(2)":                          copying.item,
		"Object.keys(object)":                    2 * copying.item,
		"Object.assign(list, object, { c: 3 })":  3 * itemsInField * copying.item,
		"var copy = list.concat(0)":              4 * copying.item,
		"list.indexOf(1)":                        3 * searching.item,
		"({ list })?.list.includes(1)":           3 * searching.item,
		"list?.push([...list])":                  3 * copying.item,
		`let s = "tea"; s += "pot"; s + 1`:       13 * copying.letter,
		"`${list.length} cups`":                  6 * copying.letter,
		"JSON.parse(JSON.stringify(list))":       14 * spelling.letter,
		"String(list)":                           5 * spelling.letter,
		"2 ** 0.3; Math.log(2)":                  2 * exactCost,
		`send("n0", list)`:                       7 * spelling.letter,
		`rpc("n0", {})`:                          12 * spelling.letter,
		"Promise.all(list)":                      3 * awaiting.item,
		"list.push(4 + 2 ** 3)":                  0,
		"delete Set.prototype.size; new Set()":   0,
		"({ includes() {}, a: 1 }).includes()":   0,
	} {
		code, err := Compile("const list = [1, 2, 3], object = { a: 1, b: 2 }; " + source + "; now()")
		if err != nil {
			t.Fatal(err)
		}
		h := &meter{realm: NewRealm(), work: -1}
		if h.realm.Begin(code, h, "n0", nil); h.work != want {
			t.Errorf("%s costs %d, expected %d", source, h.work, want)
		}
	}
}

// A note goes through all of a set, also deep in the state, and through the last items of a list.
func TestWorkOfNotes(t *testing.T) {
	work := func(source string) int64 {
		h := &meter{realm: NewRealm()}
		code, err := Compile(source + "; log({ x }); log(x); now()")
		if err != nil {
			t.Fatal(err)
		}
		h.realm.Begin(code, h, "n0", nil)
		return h.work
	}
	for source, want := range map[string]int64{
		"const x = new Set(); for (let i = 0; i < %d; i++) x.add(1e6 + i)": 2 * 1000 * copying.item,
		"const x = []; x[%d] = 1": 0,
	} {
		if got := work(fmt.Sprintf(source, 2000)) - work(fmt.Sprintf(source, 1000)); got != want {
			t.Errorf("%s: a thousand more cost %d, expected %d", source, got, want)
		}
	}
}

// When one node has used up its work, the next one is not waited for as long.
func TestTheNextNodeIsStoppedSooner(t *testing.T) {
	code, err := Compile(`const list = Array(100_000); for (;;) { list.slice(); log() }`)
	if err != nil {
		t.Fatal(err)
	}
	realm := NewRealm()
	for _, want := range []int{50, 10} {
		h := &teller{}
		if realm.Begin(code, h, "n0", nil); len(h.said) != want+1 || h.said[want] != "threw line 1: "+ErrTooMuch.Text {
			t.Errorf("%q, expected %d lines of log and the end", h.said, want)
		}
	}
}

func TestEndlessLog(t *testing.T) {
	_, h := begin(t, `for (;;) log("waiting")`)
	if len(h.said) != maxLogs+1 || h.said[maxLogs] != "threw line 1: "+ErrTalkative.Text {
		t.Errorf("%d lines, the last is %s", len(h.said), h.said[len(h.said)-1])
	}
}

// meter looks at what the code has spent when it asks for the time.
type meter struct {
	teller
	realm *Realm
	work  int64
}

func (h *meter) Now() int64 {
	h.work = h.realm.spent.work
	return 0
}

// What is rewritten or replaced means what it means in Node 20.
func TestMeaningIsKept(t *testing.T) {
	for source, want := range map[string]string{
		`log(2 ** 3 ** 2, (-8) ** (1 / 3), 3 ** 33, 1 ** NaN, "4" ** [0.5], 2n ** 70n, 8 ** (1 / 3), 2 ** -1)`:         "512 NaN 5559060566555523 NaN 2 1180591620717411303424 2 0.5",
		`log(Math.log2(8), Math.log10(1000), Math.cbrt(-27), Math.hypot(3, 4), Math.exp(1) === Math.E, Math.log.name)`: "3 3 -3 5 true log",
		`log(1.3 ** 0.37, Math.pow(2.3, 0.37))`: "1.1019427714547527 1.3609410044011587",
		`let x = 2, i = 0; const a = [3, 4], o = { p: 5 }; log(x **= 3, a[i++] **= 2, i, a, (i++, o).p **= 2, i, o)`:                         "8 9 1 [9, 4] 25 2 {p: 25}",
		`const a = [2], b = { c: 2 }; a[0] **= b.c **= 2; log(a, b)`:                                                                         "[16] {c: 4}",
		`class A { #n = 3; get m() { return 2 } set m(v) { log(v, this.#n **= 2) } }; new (class extends A { f() { super.m **= 5 } })().f()`: "32 9",
		`const a = [2, 3], b = { c: 1 }; a[b.c **= 2] **= 2; log(a)`:                                                                         "[2, 9]",
		`const none = null, o = { n: 1, f(x) { return this.n + x } }; o.x = none?.f(...[1]); log(o.x, o.g?.(...[1]).h(), o?.f(...[2]))`:      "undefined undefined 3",
		`const o = { f: (x) => x }; (async () => log(o?.f(...await [4])))()`:                                                                 "4",
		`const o = { p: 2 }; (async () => log(o.p **= await 3))()`:                                                                           "8",
		"const f = (parts, v) => parts.length + v; log(f`a${1}b`, `${1 + 1}`, new Array(...[1, 2]), [[2], [1]].map(String).sort())":          `3 2 [1, 2] ["1", "2"]`,
		`const tick = 1, made = 2, power = 3, holder = { key: 4 }; holder.key **= power; log(tick + made, holder)`:                           "3 {key: 64}",
	} {
		_, h := begin(t, source)
		if got := strings.Join(h.said, "|"); got != "log "+want {
			t.Errorf("%s\ngot %s, expected log %s", source, got, want)
		}
	}
}

// A jump that is switched off changes nothing. Where goja would put it depends on how much code stands before it.
func TestDisabledJump(t *testing.T) {
	for _, branch := range []string{"if (false) { %s break }", "if (false && n > 1) { %s continue }", "if (true) {} else { %s break }",
		"for (let i = 0; false; ) { %s break }", "while (false) { %s continue outer }"} {
		for calls := range 6 {
			source := "const seen = []; outer: for (let n = 1; n < 4; n++) { " + fmt.Sprintf(branch, strings.Repeat("log(n);", calls)) + " seen.push(n) } log(seen)"
			if _, h := begin(t, source); strings.Join(h.said, "|") != "log [1, 2, 3]" {
				t.Errorf("%s\ngot %s", source, h.said)
			}
		}
	}
}

// One large index makes a list of billions of holes. Writing them out would fill the memory.
func TestHugeListIsNotWritten(t *testing.T) {
	for _, sends := range []string{
		`send("n0", { seen })`, `rpc("n0", { seen })`, `return { seen }`,
		`return { é: seen }`, `send("n0", new (class { a = seen })())`, `return { a: { toJSON: () => seen } }`,
		`let a = seen; for (let i = 0; i < 30; i++) a = [a]; return { a }`,
	} {
		n, h := begin(t, `const seen = [{ toJSON: () => log("written") }]; seen[6e6] = true; on("x", () => { `+sends+` })`)
		n.Receive("c1", []byte(`{"type":"x","msg_id":7}`))
		if got := strings.Join(h.said, "|"); strings.Contains(got, "written") || strings.Contains(got, "seen") || !strings.Contains(got, ErrTooMuch.Text) {
			t.Errorf("%s: %.300s; expected it to be stopped before it writes", sends, got)
		}
	}
}

// A value that holds the same part many times, or is very deep, is cheap to make and slow to write.
func TestWritingEndsAtTheLimit(t *testing.T) {
	for _, value := range []string{
		`Array(100).fill(Array(100))`, `Array(100).fill("x".repeat(200))`, `Array(100).fill({ ["x".repeat(200)]: 1 })`,
		`[...Array(13)].reduce((a) => [a, a], 1)`, `[...Array(13)].reduce((a) => ({ a, b: a }), 1)`,
		`[...Array(900)].reduce((a) => [a], 1)`,
	} {
		for _, name := range []string{"e", "é"} {
			n, h := begin(t, `const v = `+value+`; on("x", () => ({ `+name+`: v, last: [{ toJSON: () => log("written") }] }))`)
			n.realm.maxWork = 10_000 * spelling.letter
			n.Receive("c1", []byte(`{"type":"x","msg_id":7}`))
			if got := strings.Join(h.said, "|"); strings.Contains(got, "written") || strings.Contains(got, "in_reply_to") || !strings.Contains(got, ErrTooMuch.Text) {
				t.Errorf("%s: %s: %.300s; expected it to be stopped midway", name, value, got)
			}
		}
	}
}

// The code's own calls on such a value end at the limit too.
func TestBuiltinsEndAtTheLimit(t *testing.T) {
	for _, use := range []string{`JSON.stringify(v)`, `JSON.stringify(v, (k, x) => x)`, `v.join()`} {
		n, h := begin(t, `const v = [[...Array(13)].reduce((a) => [a, a], 1), [state]]
			state.toJSON = state.toString = [].push.bind(state.reached = [], 1); on("x", () => { `+use+` })`)
		n.realm.maxWork = 10_000 * spelling.letter
		n.Receive("c1", []byte(`{"type":"x"}`))
		reached := n.state.ToObject(n.realm.vm).Get("reached").String()
		if got := strings.Join(h.said, "|"); reached != "" || !strings.Contains(got, ErrTooMuch.Text) {
			t.Errorf("%s: %s, reached %q; expected it to be stopped midway", use, got, reached)
		}
	}
}

// Between two of JavaScript's own functions, an interrupt goes unnoticed.
func TestStringifyReturnsNoPartialText(t *testing.T) {
	n, h := begin(t, `const v = ["x".repeat(20000)], keep = [].push.bind(state.kept = [])
		on("x", () => { Promise.resolve(v).then(JSON.stringify).then(keep) })`)
	n.realm.maxWork = 10_000 * spelling.letter
	n.Receive("c1", []byte(`{"type":"x"}`))
	if got := strings.Join(h.said, "|"); !strings.Contains(got, ErrTooMuch.Text) {
		t.Fatalf("said %q; expected it to be stopped", got)
	}
	if kept := n.state.ToObject(n.realm.vm).Get("kept").String(); kept != "" {
		t.Errorf("the code was given %.50s", kept)
	}
}

// Nor do join and flat pass billions of holes one by one. With so few as here, a getter shows whether they did.
func TestHolesOfHugeListAreSkipped(t *testing.T) {
	stopped := "threw line 1: " + ErrTooMuch.Text
	for use, want := range map[string]string{
		`s.join()`: stopped, `s.join(" ")`: stopped, `String([s])`: stopped, `s.join("")`: "log 12",
		`s.flat()`: "log [1, 2]", `[s].flat()`: "log [1, [2]]", `[s].flat(2)`: "log [1, 2]",
	} {
		_, h := begin(t, `const s = [1]; s[6e6] = [2]; s[-1] = s.x = 3; Object.defineProperty(Object.prototype, 99, { get() { throw "passed" } }); log(`+use+`)`)
		if got := strings.Join(h.said, "|"); got != want {
			t.Errorf("%s: %s, expected %s", use, got, want)
		}
	}
}
