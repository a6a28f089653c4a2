package own

import (
	"fmt"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// forwards is code that passes a request on to lin-kv.
const forwards = `const pass = ({ msg_id, ...request }) => rpc("lin-kv", request); on("write", pass); on("cas", pass);`

func playRegister(t *testing.T, code, settings string) *lab.Play {
	t.Helper()
	return play(t, lab.Run{Lab: &registerLab.Lab, Seed: 1, Settings: lab.Settings(strings.Fields(settings)...), Script: []lab.Action{{Do: "send n program " + pack(code)}}})
}

// A node of Raft that knows no leader refuses with 11. That says nothing about the value; 20 does.
func TestRefusals(t *testing.T) {
	for code, want := range map[maelstrom.Code]string{maelstrom.Unavailable: "", maelstrom.NoSuchKey: "one-copy"} {
		sometimes := fmt.Sprintf(`const busy = (body) => { if (Math.random() < 0.3) throw { code: %d }; return pass(body) }; on("read", busy); on("cas", busy)`, code)
		if names, details := failed(playRegister(t, strings.TrimSuffix(forwards, `on("cas", pass);`)+sometimes, "")); names != want {
			t.Errorf("refusing with %d breaks %q, expected %q: %v", code, names, want, details)
		}
	}
}

// A key without a value is read as null or as the error 20, and as no number.
func TestKeyWithoutValue(t *testing.T) {
	says := func(value string) string {
		return forwards + `on("read", (body) => pass(body).catch(() => ({ type: "read_ok", value: ` + value + ` })))`
	}
	expect(t, map[string]verdict{
		"null": {lab: registerLab, code: says("null")},
		"0":    {lab: registerLab, code: says("0"), want: "one-copy: #1 asked “read, key 1” and got “read_ok, value 0”"},
		"-1":   {lab: registerLab, code: says("-1"), want: "one-copy: #1 asked “read, key 1” and got “read_ok, value -1”"},
	})
}

// With hundreds of requests of unknown outcome the search ends, and says that it has given up.
func TestTooManyOrders(t *testing.T) {
	stale := `let old; on("read", async (body) => now() > 20000 ? old : old = { type: "read_ok", value: (await pass(body)).value })`
	if c := playRegister(t, forwards+stale, "ops 1000 clients 25 loss 10%").Checks()[0]; c.State != lab.Held || !strings.HasPrefix(c.Detail.En, "not decided") {
		t.Errorf("%v: %s", c.State, c.Detail.En)
	}
}

// The orders that the search leaves out change no verdict: a model that tries all agrees.
func TestNoOrderIsMissed(t *testing.T) {
	plain := porcupine.Model{Init: func() any { return nothing }, Step: func(state, input, _ any) (bool, any) {
		switch is, r := state.(int), input.(*request); {
		case r.Type == "write":
			return true, *r.Value
		case r.Type == "cas" && is == *r.From:
			return r.fate != refused, *r.To
		default:
			return r.Type == "" || r.Type == "read" && is == r.got || r.Type == "cas" && (r.fate == unknown || r.fate == refused && (!r.none || is == nothing)), is
		}
	}}
	luck, right := sim.NewLuck(1, 0), 0
	const histories = 5000
	for range histories {
		var past []*op
		for i := range 8 {
			one, two, began := luck.Intn(3), luck.Intn(3), sim.Time(2*i)
			past = append(past, &op{began: began, ended: began + sim.Time(1+luck.Intn(6)),
				asked:  access{Type: []string{"read", "write", "cas"}[luck.Intn(3)], Value: &one, From: &one, To: &two},
				fate:   []fate{answered, answered, unknown, refused}[luck.Intn(4)],
				code:   []maelstrom.Code{maelstrom.NoSuchKey, maelstrom.Precondition}[luck.Intn(2)],
				answer: fmt.Appendf(nil, `{"value":%d}`, one)})
		}
		want := porcupine.CheckOperations(plain, historyOf(past, 0, sim.Forever))
		if got := linearizable(past, sim.Forever); (got == porcupine.Ok) != want {
			t.Fatalf("%s, expected linearizable: %v", got, want)
		}
		if want {
			right++
		}
	}
	if right < histories/10 || right > histories*9/10 {
		t.Errorf("%d of %d histories are linearizable: they test one verdict only", right, histories)
	}
}
