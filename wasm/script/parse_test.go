package script

import (
	"fmt"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/dop251/goja"
)

// A small stack stands in for that of a browser.
func TestDeepJSONNeedsNoStack(t *testing.T) {
	defer debug.SetMaxStack(debug.SetMaxStack(512 << 10))
	n, h := begin(t, `const levels = (a) => { let n = 0; for (; a; a = a[0]) n++; return n }
		on("x", (body) => log(levels(body.a), levels(JSON.parse(body.text))))`)
	text := strings.Repeat("[", 5000) + strings.Repeat("]", 5000)
	n.Receive("c1", fmt.Appendf(nil, `{"type":"x","b":"\"","a":%s,"text":%[1]q}`, text))
	if got := strings.Join(h.said, "|"); got != "log 5000 5000" {
		t.Errorf("got %s, expected 5000 levels twice", got)
	}
}

func TestJSONIsReadAsByGoja(t *testing.T) {
	for _, inner := range []string{`{"b":1,"2":[null,true],"__proto__":{},"b":"é\n"}`, `-0,1.5,1e400`, `1,`, `{"a"}`, `[`, `]`, `"`} {
		for _, reviver := range []string{`undefined`, `(k, v) => k === "1" || k === "b" ? undefined : v`, `(k) => { throw k }`,
			`function (k, v) { delete this[1]; Object.freeze(this); calls.push(k, typeof v) }`} {
			source := fmt.Sprintf(`const calls = []
				try { JSON.stringify([JSON.parse(%q, %s), calls], (k, v) => typeof v === "number" ? "" + 1 / v : v) }
				catch (e) { String(e) }`, "[["+inner+"]]", reviver)
			want, _ := goja.New().RunString(source)
			if got, err := NewRealm().vm.RunString(source); err != nil || !got.StrictEquals(want) {
				t.Errorf("%s with %s: %v, %v; expected %v", inner, reviver, got, err, want)
			}
		}
	}
}

func TestParseTakesAnyArguments(t *testing.T) {
	_, h := begin(t, `log(JSON.parse("[1]", null, 2), JSON.parse(null), JSON.parse(["2"]))
		for (const v of [undefined, {}, Symbol("1")]) try { JSON.parse(v) } catch (e) { log(e.name) }`)
	if got, want := strings.Join(h.said, "|"), "log [1] null 2|log SyntaxError|log SyntaxError|log TypeError"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}

func TestHalvesOfSurrogatePairsAreKept(t *testing.T) {
	const want = `{"\ud83d":["\ude00\ud83d","\"\\ud83d\b\f\n\r\t/é"],"\ud83e":1}`
	n, h := begin(t, `on("x", ({ v }) => {
		const text = JSON.stringify(v), raw = text.replace("\\ude00", "\ude00").replace("/", "\\/")
		for (const each of [v, JSON.parse(raw), JSON.parse(text, (k, v) => v)]) log(JSON.stringify(each))
		log(JSON.stringify(JSON.parse(text, (k, v) => k === "\ud83d" ? undefined : v)), JSON.parse('"\ud83d"') === "\ud83d")
	})`)
	n.Receive("c1", []byte(`{"type":"x","v":`+want+`}`))
	if got := strings.Join(h.said, "|"); got != strings.Repeat("log "+want+"|", 3)+`log {"\ud83e":1} true` {
		t.Errorf("%s became %s", want, got)
	}
}
