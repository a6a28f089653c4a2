package own

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestWhyOfOwnCode: what goes wrong in code that no preset has is traced to a request.
func TestWhyOfOwnCode(t *testing.T) {
	for _, c := range []struct {
		lab                 *taskLab
		code, check, answer string
	}{
		{echoLab, `on("echo", () => { nothing(); })`, "no-mistake", "c/0 asks n/0 for #1"},
		{echoLab, `on("echo", (b) => ({ type: "echo_ok", echo: b.echo, more: 1 }))`, "no-mistake", "more 1"},
		{echoLab, `on("echo", () => {})`, "answered", "the handler on n/0 returns nothing"},
		{echoLab, `on("echo", (b, from) => { send(from, { type: "echo_ok" }); })`, "answered", "n/0"},
		{echoLab, `on("echo", () => { throw { code: 11, text: "busy" }; })`, "served", "text busy"},
		{echoLab, `on("echo", () => { for (;;); })`, "no-mistake", "c/0 asks n/0 for #1"},
		{broadcastLab, `on("broadcast", () => ({ type: "broadcast_ok" })); on("read", () => ({ type: "read_ok", messages: [] }))`, "all", "does not list it"},
		{broadcastLab, `on("broadcast", () => ({ type: "broadcast_ok" })); on("read", () => ({ type: "read_ok", messages: [1, 1] }))`, "once", "n/0 gets #1 from c/0"},
		{broadcastLab, `on("broadcast", () => ({ type: "broadcast_ok" })); on("read", () => {})`, "answered", "sends n/0: read"},
		// What an answer says is not taken for the number of a request.
		{echoLab, `on("echo", (b) => ({ type: "echo_ok", echo: b.echo.endsWith(" 1") ? "#7" : b.echo }))`, "same", "c/0 asks n/0 for #1"},
		{counterLab, `on("add", () => ({ type: "add_ok" })); on("read", () => ({ type: "read_ok", value: 0 }))`, "sum", "read_ok, value 0"},
	} {
		p := play(t, lab.Run{Lab: &c.lab.Lab, Seed: 1, Scripted: true, Script: []lab.Action{{Do: "send n program " + pack(c.code)}}})
		past := p.Recall(sim.Forever)
		for !past.Advance(1 << 20) {
		}
		var said []string
		for _, clause := range past.WhyCheck(slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == c.check })).Clauses() {
			said = append(said, clause.Text.En)
		}
		if got := strings.Join(said, "\n"); !strings.Contains(got, c.answer) || strings.Contains(got, "first draft") || strings.Contains(got, "for #7") {
			t.Errorf("%s: why %s fails lacks %q, or blames the draft or #7:\n%s", c.code, c.check, c.answer, got)
		}
		for node := range sim.NodeID(p.World.Net.Nodes()) {
			if past.WhyNode(node) == nil {
				t.Errorf("%s: nothing is said of %s", c.code, p.World.Net.Name(node))
			}
		}
	}
}
