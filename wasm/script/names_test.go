package script

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dop251/goja"
)

func TestNamesChooseAsInGoja(t *testing.T) {
	for _, value := range []string{`{ a: [{ b: 1, c: 2 }], 1: 1, 2: 2 }`, `circle`, `[shared, shared]`, `Object(1n)`,
		`[Object(1), Object("a"), Object(true), JSON.rawJSON("1"), async () => 1, new Set([1]), Object.create(shared)]`,
		`{ a: { toJSON: () => shared } }`, `new (class { #a = 1; get a() { return this.#a } })`} {
		for _, names := range []string{`[]`, `{}`, `["b", 2, , null, Object("a"), Object(1), "2", ["c"], "size"]`} {
			source := fmt.Sprintf(`const circle = {}, shared = Object.freeze({ a: 1, c: 2 }); circle.a = circle
				try { JSON.stringify(%s, %s, 1) } catch (e) { String(e) }`, value, names)
			want, _ := goja.New().RunString(source)
			if got, err := NewRealm().vm.RunString(source); err != nil || !got.StrictEquals(want) {
				t.Errorf("%s with %s: %v, %v; expected %v", value, names, got, err, want)
			}
		}
	}
}

func TestNamesWithHalvesAndLimits(t *testing.T) {
	for source, want := range map[string]string{
		`log(JSON.stringify({ "\ud83d": 1, "\ud83e": 2 }, ["\ud83e", "\ud83d"]))`:                 `{"\ud83e":2,"\ud83d":1}`,
		`const a = []; a[6e6] = 1; JSON.stringify({ a, get b() { log("went on") } }, ["a", "b"])`: "stopped",
	} {
		if _, h := begin(t, source); len(h.said) != 1 || !strings.Contains(h.said[0], want) {
			t.Errorf("%s: %v, expected %s", source, h.said, want)
		}
	}
}
