package own

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func play(t *testing.T, run lab.Run) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	return p
}

// failed are the checks that did not hold, with what was found.
func failed(p *lab.Play) (names string, details []string) {
	var all []string
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			all, details = append(all, s.Check.Name), append(details, s.Detail.En)
		}
	}
	return strings.Join(all, " "), details
}

// The answers are right whatever the luck, and the first drafts have a fault that some
// run shows: the named one.
func TestPrograms(t *testing.T) {
	faults := map[string]string{
		"own/echo": "same", "own/unique-ids": "unique", "own/broadcast": "all", "own/counter": "sum",
		"own/log": "offsets", "own/register": "one-copy", "own/transactions": "committed",
	}
	for _, l := range Labs {
		shown := 0
		for seed := uint64(1); seed <= 20; seed++ {
			var script []lab.Action
			if l == &broadcastLab.Lab {
				script = cutForAWhile
			}
			p := play(t, lab.Run{Lab: l, Seed: seed, Script: script, Settings: lab.Settings("program", "answer")})
			if names, details := failed(p); names != "" {
				t.Errorf("%s, the answer, seed %d: %s: %v", l.ID, seed, names, details)
			}
			names, details := failed(play(t, lab.Run{Lab: l, Seed: seed, Script: script}))
			if strings.Contains(names, faults[l.ID]) {
				if shown++; shown == 1 {
					t.Logf("%s: %v", l.ID, details)
				}
			}
		}
		if t.Logf("%s: the draft's fault shows in %d of 20 runs", l.ID, shown); shown == 0 {
			t.Errorf("%s: no run shows the draft's fault", l.ID)
		}
	}
}

// A request that a crash has swallowed is no fault of the node's, also if it is up again
// when its client gives up; and a node that refuses everything does not pass.
func TestAnswered(t *testing.T) {
	run := lab.Run{Lab: &echoLab.Lab, Seed: 1, Settings: lab.Settings("program", "answer", "every", "10ms", "ops", "100"),
		Script: []lab.Action{{At: 700 * sim.Millisecond, Do: "crash n/0"}, {At: 800 * sim.Millisecond, Do: "restart n/0"}}}
	p := play(t, run)
	if names, details := failed(p); names != "" || p.World.Metrics()[2].Value == 0 {
		t.Errorf("%s: %v, expected requests without an answer, and no fault", names, details)
	}
	run.Settings, run.Script = nil, []lab.Action{{Do: "send n program " + pack("// nothing")}}
	if names, _ := failed(play(t, run)); names != "served" {
		t.Errorf("a node that knows no request breaks %q, expected served", names)
	}
	run.Script = []lab.Action{{Do: "crash c"}}
	if names, details := failed(play(t, run)); names != "served" || details[0] != "not judged: no client has made a request" {
		t.Errorf("without clients the draft breaks %q, %v; expected served", names, details)
	}
}

// Wrong code does not pass because the run ends before the nodes are asked what they have.
func TestRunThatEndsEarly(t *testing.T) {
	for want, run := range map[string]lab.Run{
		"not judged: c/0":             {Lab: &broadcastLab.Lab, Script: []lab.Action{cutForAWhile[0], {At: 2 * sim.Second, Do: "crash c/0"}}},
		"not judged: the time was up": {Lab: &counterLab.Lab, Settings: lab.Settings("delay", "400ms", "ops", "300")},
	} {
		p := play(t, run)
		if c := p.Checks()[0]; c.State != lab.Failed || !strings.HasPrefix(c.Detail.En, want) {
			t.Errorf("%s %v: %s", run.Lab.ID, c.State, c.Detail.En)
		}
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		if why := past.WhyCheck(0); len(why) == 0 || !strings.Contains(why[0].Text.En, "c/0 asks every node") {
			t.Errorf("%s fails because %v", run.Lab.ID, why)
		}
	}
}

// What Maelstrom lets pass, passes.
func TestNothingIsZero(t *testing.T) {
	code := strings.Replace(program("transactions.answer"), "?? null", "?? 0", 1)
	run := lab.Run{Lab: &transactionsLab.Lab, Seed: 1, Script: []lab.Action{{Do: "send n program " + pack(code)}}}
	if names, details := failed(play(t, run)); names != "" || !strings.Contains(code, "?? 0") {
		t.Errorf("%s: %v", names, details)
	}
}

// Whoever asks for the code before anything has happened gets what the script brings.
func TestExport(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &echoLab.Lab, Seed: 1, Script: []lab.Action{{Do: "send n program " + pack("// mine")}}})
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if code, err := p.World.Export(); string(code) != "// mine" || err != nil {
			t.Errorf("at %v the code is %q, %v", p.Now(), code, err)
		}
		p.Advance(sim.Second, 1<<20)
	}
}

// BenchmarkBroadcast is a whole run with 25 nodes, as a search for a failing one plays.
func BenchmarkBroadcast(b *testing.B) {
	for i := 0; b.Loop(); i++ {
		p, _, err := lab.Open(lab.Run{Lab: &broadcastLab.Lab, Seed: uint64(i + 1), Once: true, Settings: lab.Settings("nodes", "25", "program", "answer")})
		if err != nil {
			b.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
	}
}

// What two transactions have read of one another cannot have been committed.
func TestCircle(t *testing.T) {
	value := func(v int) *int { return &v }
	judged := func(first, second string) string {
		task := &transactions{}
		for i, answer := range []string{first, second} {
			number := i + 1
			asked := txn{"txn", []micro{{"w", i, value(number * 10)}, {"r", 1 - i, nil}}}
			task.told(&op{number: number, asked: asked, fate: answered, answer: []byte(`{"type":"txn_ok","txn":` + answer + `}`)})
		}
		task.judge()
		return task.wrong.first.En
	}
	if got := judged(`[["w",0,10],["r",1,20]]`, `[["w",1,20],["r",0,null]]`); got != "" {
		t.Errorf("one after the other: %s", got)
	}
	if got := judged(`[["w",0,10],["r",1,10]]`, `[["w",1,20],["r",0,null]]`); !strings.Contains(got, "written under the key 0") {
		t.Errorf("the value of another key: %q", got)
	}
	want := "transactions have read from one another in a circle, so none can have been first: #1 from #2, #2 from #1"
	if got := judged(`[["w",0,10],["r",1,20]]`, `[["w",1,20],["r",0,10]]`); got != want {
		t.Errorf("each from the other: %q, expected %q", got, want)
	}
}

// Clients may be told the offset that was committed or the next one, as with Maelstrom, and no later one.
func TestCommits(t *testing.T) {
	for more, want := range []string{"", "", "offsets"} {
		code := strings.Replace(program("log.answer"), "offsets[key] = offset", fmt.Sprint("offsets[key] = offset + ", more), 1)
		run := lab.Run{Lab: &logLab.Lab, Seed: 1, Settings: lab.Settings("commits", "true", "ops", "150"), Script: []lab.Action{{Do: "send n program " + pack(code)}}}
		if names, details := failed(play(t, run)); names != want || want != "" && !strings.Contains(details[0], "no client has committed") {
			t.Errorf("who says %d more breaks %q, expected %q: %v", more, names, want, details)
		}
	}
}

// Programs written for Maelstrom index their logs by a poll's offset, for its clients never poll beyond the end
// of what their own node has.
func TestPollsOfProgramsOutside(t *testing.T) {
	w, err := logLab.build(logLab.Defaults(), 1, struct{ Programs }{})
	if err != nil {
		t.Fatal(err)
	}
	w.task.told(&op{fate: answered, asked: polling{Offsets: map[string]int{"0": 0}}, answer: []byte(`{"msgs":{"0":[[1000,1],[1001,2]]}}`)})
	for node, want := range []string{"[commit map[0:1001] map[0:0] map[0:1002] map[1:0] map[2:0]]", "[map[0:0] map[1:0] map[2:0]]"} {
		luck, named := sim.NewLuck(1, 0), map[string]bool{}
		for number := range 300 {
			switch asked := w.task.ask(number+1, node, luck.Intn).(type) {
			case polling:
				named[fmt.Sprint(asked.Offsets)] = true
			case committing:
				named[fmt.Sprint("commit ", asked.Offsets)] = true
			}
		}
		if got := fmt.Sprint(slices.Sorted(maps.Keys(named))); got != want {
			t.Errorf("clients of n%d name the offsets %s", node, got)
		}
	}
}

// The story of a message that some nodes lack says which copies of it were lost, and by
// what; the verdict says of what it counts so many.
func TestStoryOfALostMessage(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &broadcastLab.Lab, Seed: 1, Script: cutForAWhile, Scripted: true})
	if err != nil {
		t.Fatal(err)
	}
	p.World.Net.Journal.Keep(sim.All)
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	if _, details := failed(p); len(details) != 1 || details[0] != "n/0 does not have #6; missing messages, summed over all nodes: 40" {
		t.Errorf("the verdict is %q", details)
	}
	var told []string
	trace := p.World.Trace(6)
	p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
		if trace.Tell == nil {
			return
		}
		if said := trace.Tell(e); said.En != "" {
			told = append(told, p.World.Net.Name(e.Node)+" "+said.En)
		}
	})
	story := strings.Join(told, "\n")
	if lost := strings.Count(story, "the network is cut between them"); lost == 0 || !strings.Contains(story, "asks n/") {
		t.Errorf("%d copies were lost by the cut; the story is\n%s", lost, story)
	}
	t.Log(story)
}

// A moment that tells of a node's mistake begins with its name, as it is written.
func TestNamesBeginSentences(t *testing.T) {
	p := play(t, lab.Run{Lab: &echoLab.Lab, Seed: 1, Script: []lab.Action{{Do: "send n program " + pack("nothing();")}}})
	for _, m := range p.Moments() {
		if strings.HasPrefix(m.Text.En, "N/") {
			t.Errorf("a moment says %q", m.Text.En)
		}
	}
	if len(p.Moments()) == 0 {
		t.Error("nothing is told of the mistake")
	}
}

// What students write first, and what they are told.
func TestFirstTries(t *testing.T) {
	all := `on("topology", () => ({ type: "topology_ok" })); const seen = []; on("read", () => ({ type: "read_ok", messages: seen }));` + "\n"
	for _, c := range []struct {
		name, code string
		lab        *taskLab
		fails      string
		detail     string
	}{
		{"passes on all that comes", all + "on('broadcast', (body) => {\n seen.push(body.message);\n for (const n of nodes) if (n !== me) send(n, body);\n return { type: 'broadcast_ok' };\n});",
			broadcastLab, "no-mistake", "has a mistake in its code: line 4: more than 10,000 messages sent within a second"},
		{"sends without end", all + "on('broadcast', () => {\n while (true)\n  send('n0', {});\n});",
			broadcastLab, "no-mistake", "has a mistake in its code: line 4: more than 10,000 messages sent within a second"},
		{"takes a copy for a new one", all + "const tell = (n, message) => rpc(n, { type: 'tell', message }, 30).catch(() => tell(n, message));\n" +
			"on('tell', (body) => { seen.push(body.message); return {} });\non('broadcast', (body) => { seen.push(body.message); for (const n of nodes) if (n !== me) tell(n, body.message); return { type: 'broadcast_ok' } })",
			broadcastLab, "once", "n/0 has #2 more than once"},
		{"has a slip where nobody waits", all + "const tell = async (n, message) => {\n await rpc(n, { type: 'tell', mesage });\n};\non('broadcast', (body) => { tell('n0'); return { type: 'broadcast_ok' } })",
			broadcastLab, "no-mistake", "n/0 has a mistake in its code: line 3: ReferenceError: mesage is not defined"},
		{"never waits", "on('echo', (body) => ({ type: 'echo_ok', echo: body.echo }));\nif (me === 'n0') every(0, () => {})",
			echoLab, "no-mistake", "every or after waited for less than 1 ms"},
		{"sets ever more timers", "on('echo', (body) => ({ type: 'echo_ok', echo: body.echo }));\nconst more = () => every(1, more);\nif (me === 'n0') more()",
			echoLab, "no-mistake", "more than a million timers were set"},
		{"sends to nobody", "on('echo', (body) => {\n send('n7', body);\n return { type: 'echo_ok', echo: body.echo };\n})",
			echoLab, "no-mistake", "n/0 has a mistake in its code: line 2: send to n7: there is no such node"},
		{"sends a Set", "const seen = new Set(); on('broadcast', (body) => { seen.add(body.message); return { type: 'broadcast_ok' } }); on('read', () => ({ type: 'read_ok', messages: seen }))",
			broadcastLab, "all", "n/0 does not say which messages it has: read_ok, messages (). A Set is no list: send [...set]"},
		{"thinks of Node", "on('echo', (body) => {\n console.log(body);\n})", echoLab, "no-mistake", "line 2: ReferenceError: console is not defined. Here it is log(...)"},
		{"cancels a timer", "clearTimeout(after(100, () => {}))", echoLab, "no-mistake", "clearTimeout is not defined. Timers cannot be cancelled here"},
		{"answers with all that came", all + "on('broadcast', (body) => ({ ...body, type: 'broadcast_ok' }))",
			broadcastLab, "no-mistake", "n/0 answered broadcast with a field that broadcast_ok does not have: leave out message"},
		{"knows no request", "", echoLab, "served", `no echo was done: #1 was told error, code 10, text there is no on("echo", ...)`},
		{"says other words", program("echo.draft"), echoLab, "same", `#1 asked for "Please echo 1" and got "?"`},
		{"says the words with another type", "on('echo', (body) => ({ type: 'ok', echo: body.echo }))", echoLab, "same", `and got ok, echo Please echo 1`},
		{"says no words", "on('echo', (body) => ({ type: 'echo_ok', text: body.echo }))", echoLab, "same", `and got echo_ok, text Please echo 1`},
		{"forgets the type", "on('echo', (body) => ({ echo: body.echo }))", echoLab, "answered", "n/0 does not answer echo, echo Please echo 1: its answer has no type, such as echo_ok"},
		{"counts from the beginning of a poll", "const log = {};\non('send', (b) => me !== 'n0' ? rpc('n0', b) : { type: 'send_ok', offset: (log[b.key] ??= []).push(b.msg) - 1 });\n" +
			"on('poll', (b) => {\n if (me !== 'n0') return rpc('n0', b);\n const msgs = {};\n for (const k in b.offsets) msgs[k] = (log[k] ?? []).slice(b.offsets[k]).map((m, i) => [i, m]);\n return { type: 'poll_ok', msgs };\n});",
			logLab, "offsets", "a poll of log 2 from offset 1 on got offset 0"},
		{"forgets to return", "on('echo', (body) => { ({ type: 'echo_ok', echo: body.echo }) })",
			echoLab, "answered", `n/0 does not answer echo, echo Please echo 1: what its on("echo", ...) returns is the answer, and it returned nothing`},
		{"does not expect a key that is not there", "on('send', async (body) => {\n const log = (await rpc('lin-kv', { type: 'read', key: body.key })).value;\n return { type: 'send_ok', offset: log.length };\n}); on('poll', () => ({ type: 'poll_ok', msgs: {} }))",
			logLab, "served", "no send was done: #1 was told error, code 20"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			if testing.Short() && c.name == "sets ever more timers" {
				t.Skip("it takes seconds to reach the limit")
			}
			p := play(t, lab.Run{Lab: &c.lab.Lab, Seed: 1, Script: []lab.Action{{Do: "send n program " + pack(c.code)}}})
			found := false
			for _, s := range p.Checks() {
				if s.Check.Name == c.fails && s.State == lab.Failed {
					found = strings.Contains(s.Detail.En, c.detail)
				}
			}
			if !found {
				names, details := failed(p)
				t.Errorf("it breaks %s: %q\nexpected %s: %s", names, details, c.fails, c.detail)
			}
		})
	}
}

// A loop does not go on for long in a node that is stopped: that would take seconds for each node.
func TestStoppedLoop(t *testing.T) {
	for _, turn := range []string{"rpc('c0', {}).then(() => { ok = true })", "after(0, () => { ok = true })"} {
		code := "let ok = false;\nfor (let i = 0; !ok; i++) {\n " + turn + ";\n if (i === 20000) log('still here');\n}"
		w, err := echoLab.build(play(t, lab.Run{Lab: &echoLab.Lab}).Values, 1, nil)
		if err != nil {
			t.Fatal(err)
		}
		if w.code, err = compile([]byte(code)); err != nil {
			t.Fatal(err)
		}
		w.net.Advance(0, 1<<20)
		if len(w.texts) != 1 || !strings.Contains(w.texts[0].En, "line 3") {
			t.Errorf("%s: the notes are %v, expected only the mistake in line 3", turn, w.texts)
		}
	}
}

// A verdict says where it went wrong: which update was lost, and what was said before.
func TestPlaces(t *testing.T) {
	for l, want := range map[*taskLab]string{
		counterLab:  "n/0 says the counter is 50, but 107 were added; faults in all: 3. The first addition lost was #4: at 712 ms n/1 overwrote it, counting from an old value",
		registerLab: "#22 found nothing under key 1 at 1.05 s: a store with only one copy could not give that answer. Just before: #21 write, key 1, value 2",
	} {
		if _, details := failed(play(t, lab.Run{Lab: &l.Lab, Seed: 1})); len(details) != 1 || details[0] != want {
			t.Errorf("%s says %q, expected %q", l.ID, details, want)
		}
	}
	for code, want := range map[string]string{
		"send(me， {})":                            "line 1 of the code: Unexpected token ILLEGAL. It has a full-width ，; code needs ,",
		"// 好的；\nif (":                            "line 2 of the code: Unexpected end of input",
		"```js\non('x', f)\n```":                  "line 1 of the code: this is no code. Only what stands between the lines with ``` is code",
		"Here is the code:\n```\non('x', f)\n```": "line 1 of the code: Unexpected identifier. Only what stands between the lines with ``` is code",
		"import fs from 'fs'":                     "line 1 of the code: Unexpected reserved word. There are no modules here: leave out import and export",
		"const seen: Set<number> = new Set()":     "line 1 of the code: Unexpected token :. It looks like TypeScript: JavaScript has no types",
		"on('x', (body: Body) => {})":             "line 1 of the code: Unexpected token :. It looks like TypeScript: JavaScript has no types",
		"on('x', () => {\nawait rpc(me, {})\n})":  "line 2 of the code: Unexpected identifier. await works only in a function with async before it: async (body) => ...",
		"log([…nodes])":                           "line 1 of the code: Unexpected token ILLEGAL. It has …; code needs ...",
		"log(\u200bme)":                           "line 1 of the code: Unexpected token ILLEGAL. It has a sign that cannot be seen: type the line anew",
	} {
		if _, err := compile([]byte(code)); err == nil || err.Error() != want {
			t.Errorf("%s: %v, expected %s", code, err, want)
		}
	}
}

// Comments and texts may have any sign: the mistake is elsewhere.
func TestHintsAreAboutCode(t *testing.T) {
	for code, want := range map[string]string{
		"log(me nodes) // 原样返回，不要改":     "line 1 of the code: Unexpected identifier",
		"log(me nodes) /* (note: x) */": "line 1 of the code: Unexpected identifier",
		"if (me) {\n// 完了。":             "line 2 of the code: Unexpected end of input",
		`log("收到：" me, '好。')`:           "line 1 of the code: Unexpected identifier",
		`on("x", () => (type: "x_ok"))`: "line 1 of the code: Unexpected token :",
		`log("收到："，me)`:                 "line 1 of the code: Unexpected token ILLEGAL. It has a full-width ，; code needs ,",
		`send("n1”, { type: "x" })`:     `line 1 of the code: Unexpected identifier. It has a full-width ”; code needs "`,
	} {
		if _, err := compile([]byte(code)); err == nil || err.Error() != want {
			t.Errorf("%s: %v, expected %s", code, err, want)
		}
	}
}

// Its caption stands while later requests are made.
func TestFirstRequestIsCalledSo(t *testing.T) {
	p := play(t, lab.Run{Lab: &echoLab.Lab, Seed: 1})
	if got, want := p.Moments()[0].Text.En, "c/0 asks n/0 for #1: echo, echo Please echo 1. That was the run's first request."; got != want {
		t.Errorf("the first moment says %q, expected %q", got, want)
	}
}

// Where no request is answered, the slowest answer did not take 0 s.
func TestNoAnswerHasNoTime(t *testing.T) {
	p := play(t, lab.Run{Lab: &echoLab.Lab, Seed: 1, Script: []lab.Action{{Do: "crash n/0"}}})
	for _, m := range p.World.Metrics() {
		if m.Unit == "us" && !math.IsNaN(m.Value) {
			t.Errorf("%s is %v, expected that it is not measured", m.Name, m.Value)
		}
	}
}
