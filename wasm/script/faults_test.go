package script

import (
	"errors"
	"strings"
	"testing"

	"github.com/dop251/goja"
	"github.com/dop251/goja/ast"
)

// The values are those that Node gives.
func TestAsInNode(t *testing.T) {
	for source, want := range map[string]string{
		`const a = [5]; a[2] = 5; log(new Set(a.map((x) => x + 1)))`:                                `log {6, undefined}`,
		`const a = [1, 2]; a.length = 1; a[2] = 5; log(new Set(a))`:                                 `log {1, undefined, 5}`,
		`log(new Set(null), new Set("aa"), new Set(...[[1, 1]]), new Set([2, 2]))`:                  `log {} {"a"} {1} {2}`,
		`const { body: { type, ...rest } = { type: 1, a: 2 } } = {}; log(type, rest)`:               `log 1 {a: 2}`,
		`const a = [1, 2]; a.pop(); a[2] = 5; log(a.includes(undefined), a.includes(undefined, 2))`: `log true false`,
		`const a = [1, , 5].map(String); log(1 in a.with(0, 2), 2 in a.toSorted())`:                 `log true true`,
		`let rest; log([[, ...rest] = [1, 2]] = [], rest)`:                                          `log [] [2]`,
	} {
		code, err := Compile(source)
		if err != nil {
			t.Errorf("%s: %v", source, err)
			continue
		}
		h := &teller{}
		NewRealm().Begin(code, h, "n0", nil)
		if got := strings.Join(h.said, "|"); got != want {
			t.Errorf("%s: got %s, expected %s", source, got, want)
		}
	}
}

func TestOptionalCallWithSpreadAndAwait(t *testing.T) {
	for expression, want := range map[string]string{
		`1 + (none?.f(...await a) ?? 2)`:                                    `3`,
		`await (async () => 2 === (none?.f(...await a) ?? 2))()`:            `true`,
		`[1, [][await 0]?.push(...a), 2]`:                                   `[1, undefined, 2]`,
		`[1, o.g?.(...await a), o.f?.(...await a), o?.["f"]?.(...await a)]`: `[1, undefined, 7, 7]`,
		`[1, none?.(...await a), String?.(...await a)]`:                     `[1, undefined, "3"]`,
		`[1, o?.g?.f(...await a).x, o?.f(...await a)?.toFixed(1)]`:          `[1, undefined, "7.0"]`,
		`[1, o?.f(...[none?.f(...await a) ?? await 5])]`:                    `[1, 9]`,
	} {
		_, h := begin(t, `const none = null, a = [3], o = { n: 4, f(x) { return this.n + x } }; (async () => log(`+expression+`))()`)
		if got := strings.Join(h.said, "|"); got != "log "+want {
			t.Errorf("%s: got %s, expected %s", expression, got, want)
		}
	}
}

func TestOptionalChainKeepsItsMeaning(t *testing.T) {
	const before = `let reads = 0; const none = null, a = [3]
		const o = { n: 4, self() { return this }, get f() { reads++; a[0] **= 1; return this.self } }
		const heir = { __proto__: o, n: 5, async ask() { return super.f?.(...await a).n } }
		class Secret { #n = 6; static of(x) { return [1, x?.at(...[0]).#n, 2] } };`
	for expression, want := range map[string]string{
		`delete o?.self(...a).n, o.n`:                             `true undefined`,
		`delete o?.self(...await a).n, o.n`:                       `true undefined`,
		`1, delete none?.f(...a).n, delete none?.f(...await a).n`: `1 true true`,
		`o.f?.(...await a).n, o["f"]?.(...await a).n, reads`:      `4 4 2`,
		`await heir.ask(), reads`:                                 `5 1`,
		`Secret.of(none), Secret.of([new Secret()])`:              `[1, undefined, 2] [1, 6, 2]`,
	} {
		_, h := begin(t, before+`(async () => log(`+expression+`))()`)
		if got := strings.Join(h.said, "|"); got != "log "+want {
			t.Errorf("%s: got %s, expected %s", expression, got, want)
		}
	}
}

// No code is known at which goja's compiler panics, so another stands in for it.
func TestCompilerFails(t *testing.T) {
	defer func() { compileTree = goja.CompileAST }()
	compileTree = func(*ast.Program, bool) (*goja.Program, error) { panic("index out of range") }
	if _, err := Compile("log(me)"); !errors.Is(err, ErrInterpreter) {
		t.Errorf("got %v, expected %v", err, ErrInterpreter)
	}
}
