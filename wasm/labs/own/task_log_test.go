package own

import "testing"

// No poll begins below 0, so a message there is lost.
func TestNegativeOffset(t *testing.T) {
	const code = `const logs = [[], [], []];
		on("send", (b) => (logs[b.key].push([next, b.msg]), { type: "send_ok", offset: next++ }));
		on("poll", (b) => ({ type: "poll_ok", msgs: { ...logs.map((log, key) => log.filter(([at]) => at >= b.offsets[key])) } }));`
	expect(t, map[string]verdict{
		"from -1": {lab: logLab, settings: "nodes 1", code: "let next = -1;" + code, want: "kept: n/0 does not have #"},
		"from 0":  {lab: logLab, settings: "nodes 1", code: "let next = 0;" + code},
	})
}
