package own

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
)

// A cas keeps additions from being lost, but not a reader from the past: as with Maelstrom,
// not even one that only asks whether the value is still the same.
func TestOlderValue(t *testing.T) {
	const cas = `type: "cas", create_if_not_exists: true, key: "sum", from: sum, to:`
	careful := strings.Replace(program("counter.draft"), `type: "write", key: "sum", value:`, cas, 1)
	asksAgain := careful + `on("read", async () => {
  for (;;) {
    const sum = await read();
    if (await rpc("seq-kv", { ` + cas + ` sum }).catch(() => false)) return { type: "read_ok", value: sum };
  }
});`
	for name, code := range map[string]string{"cas": careful, "cas of a value to itself": asksAgain} {
		told := false
		for seed := uint64(1); seed <= 20 && !told; seed++ {
			_, details := failed(play(t, lab.Run{Lab: &counterLab.Lab, Seed: seed, Script: []lab.Action{{Do: "send n program " + pack(code)}}}))
			told = len(details) == 1 && strings.HasSuffix(details[0], "it gave an older value, as it may")
		}
		if !told {
			t.Errorf("%s: no run tells of an older value", name)
		}
	}
}

// A write of what the key once had may go into the past. It then does not take the newest addition away.
func TestLostInThePast(t *testing.T) {
	w, err := newWorld(plan{nodes: 2, clients: 1, services: []string{seqKV}}, &counter{}, 1)
	if err != nil {
		t.Fatal(err)
	}
	s := w.services[0]
	o := &overwrites{keys: map[string]*versions{}}
	ask := func(from, body string, drawn int) {
		o.hear(s, 0, from, []byte(body), s.machine.Answer(from, []byte(body), func(n int) int { return min(drawn, n-1) }))
	}
	write := func(value int) string { return fmt.Sprintf(`{"type":"write","key":"sum","value":%d}`, value) }
	ask("n0", write(10), 0)
	ask("n1", `{"type":"read","key":"sum"}`, 1)
	ask("n0", write(13), 0)
	ask("n0", write(17), 0)
	o.all[0].by = []*op{{number: 1}, {number: 2}, {number: 3}}
	ask("n1", write(13), 1)
	if !slices.Equal(o.lost, []int{2}) || len(o.all[0].values) != 3 {
		t.Errorf("lost %v of %s, expected #2, which made 13, and no new value", o.lost, o.all[0].values)
	}
}

// Who adds up a key of each node may get an older value of any of them.
func TestOlderPart(t *testing.T) {
	const code = `let own = 0;
on("add", (body) => rpc("seq-kv", { type: "write", key: me, value: (own += body.delta) }).then(() => ({ type: "add_ok" })));
on("read", async () => {
  let value = 0;
  for (const key of nodes) value += (await rpc("seq-kv", { type: "read", key }).catch(() => ({ value: 0 }))).value;
  return { type: "read_ok", value };
});`
	wrong := 0
	for seed := uint64(1); seed <= 10; seed++ {
		_, details := failed(play(t, lab.Run{Lab: &counterLab.Lab, Seed: seed, Script: []lab.Action{{Do: "send n program " + pack(code)}}}))
		if wrong += len(details); details != nil && !strings.Contains(details[0], `The service gave it an older value of the key "n`) {
			t.Errorf("seed %d: %s", seed, details[0])
		}
	}
	if wrong == 0 {
		t.Error("no run has a wrong sum")
	}
}

// A service knows a key or a value in any spelling, and so does the search for the lost update.
func TestLostUnderAnotherSpelling(t *testing.T) {
	for _, c := range []struct {
		key, again string
		lost       []int
	}{
		{`{"a":1,"b":2}`, `{"b":2,"a":1}`, []int{2}},
		{`"sum"`, `"\u0073um"`, []int{2}},
		{`[1,2]`, `[1, 2]`, []int{2}},
		{`1`, `"1"`, nil},
		{`"\ud800"`, `"\ud801"`, nil},
	} {
		w, err := newWorld(plan{nodes: 2, clients: 1, services: []string{linKV}}, &counter{}, 1)
		if err != nil {
			t.Fatal(err)
		}
		s, o := w.services[0], &overwrites{keys: map[string]*versions{}}
		ask := func(from, key, rest string) {
			body := []byte(`{"key":` + key + `,` + rest + `}`)
			o.hear(s, 0, from, body, s.machine.Answer(from, body, nil))
		}
		ask("n0", c.key, `"type":"write","value":{"n":1,"m":0}`)
		ask("n1", c.again, `"type":"cas","from":{"m":0,"n":1},"to":{"n":1,"m":0}`) // a read
		ask("n0", c.key, `"type":"write","value":{"n":2,"m":0}`)
		o.all[0].by = []*op{{number: 1}, {number: 2}}
		ask("n1", c.again, `"type":"write","value":{"n":1,"m":3}`)
		if !slices.Equal(o.lost, c.lost) {
			t.Errorf("%s and %s: lost %v, expected %v", c.key, c.again, o.lost, c.lost)
		}
	}
}

// A request that fits gets an answer, also where escapes make the whole one too long.
func TestAnswerTooLong(t *testing.T) {
	asking := func(value, request string, code int) verdict {
		return verdict{lab: registerLab, settings: "nodes 1", code: program("register.answer") + fmt.Sprintf(`
const long = %s;
let told;
rpc("lin-kv", { type: "write", key: "long", value: long }).then(() => rpc("lin-kv", { key: "long", %s })).catch((e) => (told = e.code));
after(400, () => { if (told !== %d) throw new Error("told " + told); });`, value, request, code)}
	}
	expect(t, map[string]verdict{
		"cas":  asking(`Array(6000).fill("a")`, `type: "cas", from: long.slice(1), to: long`, 22),
		"read": asking(`"<".repeat(20000)`, `type: "read"`, 13),
	})
}
