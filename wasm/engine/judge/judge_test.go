package judge

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/labs"
	"grapevine/wasm/labs/own"
	"grapevine/wasm/sim"
)

// The tests' own program is the program of the nodes, too.
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "node" {
		node(os.Args[2])
		return
	}
	// Judged runs wait for the clock and hardly compute, so more go at once than there are processors.
	if err := flag.Set("test.parallel", "12"); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}

// node answers echo, but for what it is said to do wrong.
func node(how string) {
	fmt.Fprintln(os.Stderr, "began", os.Getpid())
	switch how {
	case "late":
		time.Sleep(time.Second)
	case "mute":
		time.Sleep(time.Hour)
	case "early":
		os.Exit(4)
	case "child":
		child := exec.Command("sleep", "1000")
		_ = child.Start() // the test misses it
		fmt.Fprintln(os.Stderr, "began", child.Process.Pid)
	}
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, 1<<20)
	for in.Scan() {
		m, h, _ := maelstrom.Read(in.Bytes())
		send := func(to string, body []byte) { fmt.Printf("%s\n", maelstrom.Write(m.Dest, to, body)) }
		answer := func(body string) { send(m.Src, maelstrom.With([]byte(body), "in_reply_to", h.MsgID)) }
		switch {
		case h.Type == "init" && how == "asks": // a service, which answers with the same msg_id
			send("lin-kv", []byte(`{"type":"read","key":"x","msg_id":"one"}`))
			continue
		case how == "asks" && strings.Contains(string(m.Body), `"in_reply_to":"one"`):
			fmt.Printf("%s\n", maelstrom.Write(m.Dest, "c2", []byte(`{"type":"init_ok","in_reply_to":1}`)))
			continue
		case h.Type == "init" && how == "bare":
			send(m.Src, []byte(`{"type":"init_ok"}`))
			continue
		case h.Type == "init":
			answer(`{"type":"init_ok"}`)
			continue
		case !strings.HasPrefix(in.Text(), `{"id":`):
			os.Exit(5) // Maelstrom numbers messages, and some programs want that
		}
		switch how {
		case "counts":
			answer(strings.Replace(strings.Replace(string(m.Body), "echo", "echo_ok", 1), `"msg_id":`, `"msg_id":1844674407370955161`, 1))
			continue
		case "more":
			answer(strings.Replace(strings.Replace(string(m.Body), "echo", "echo_ok", 1), `"type"`, `"ok":true,"type"`, 1))
			continue
		case "text":
			fmt.Println("hello there")
		case "list":
			fmt.Println("[1, 2]")
		case "nobody":
			send("n7", []byte(`{"type":"x"}`))
		case "stranger":
			fmt.Println(`{"src":"me","dest":"c0","body":{"type":"x"}}`)
		case "long":
			send("n0", fmt.Appendf(nil, `{"type":%q}`, strings.Repeat("x", 1<<21)))
		case "stores":
			send("lin-kv", fmt.Appendf(nil, `{"type":%q}`, strings.Repeat("x", 1<<17)))
		case "backlog": // it answers what has come back whole from a node, in a long message
			backlog := `,"backlog":"` + strings.Repeat("x", 1<<17) + `"}`
			body, back := strings.CutSuffix(string(m.Body), backlog)
			if !back {
				fmt.Printf("%s\n", maelstrom.Write(m.Src, "n0", []byte(body[:len(body)-1]+backlog)))
				continue
			}
			m.Body = []byte(body + "}")
		case "flood":
			for {
				send("n0", []byte(`{"type":"x"}`))
			}
		case "stray":
			send(m.Src, []byte(`{"type":"echo_ok"}`))
			continue
		case "exit":
			os.Exit(3)
		case "once":
			if strings.Contains(string(m.Body), "echo 2") {
				answer(`{"type":"error","code":11}`)
				continue
			}
		case "refuse":
			answer(`{"type":"error","code":10,"text":"not yet"}`)
			continue
		}
		answer(strings.Replace(string(m.Body), "echo", "echo_ok", 1))
	}
}

// judged judges echo with that program.
func judged(how string, args ...string) (status int, out, problems string) {
	var o, p bytes.Buffer
	status = Main(append(append([]string{"own/echo", "ops=3", "-slow", "3"}, args...), "--", os.Args[0], "node", how), &o, &p)
	return status, o.String(), p.String()
}

// Whatever a program does, there is an end, and words for it.
func TestPrograms(t *testing.T) {
	t.Parallel()
	for how, want := range map[string]struct {
		status int
		text   string
	}{
		"right":    {passed, "PASSED: all 4 checks hold"},
		"asks":     {passed, "PASSED: all 4 checks hold"},
		"counts":   {passed, "PASSED: all 4 checks hold"},
		"more":     {failed, "n0 answered echo with a field that echo_ok does not have: leave out ok"},
		"bare":     {failed, `n0 answered init without "in_reply_to": 1`},
		"early":    {notRun, "n0 ended before it answered init: exit status 4"},
		"exit":     {failed, "n0 ended by itself: exit status 3"},
		"text":     {failed, "n0 wrote a line that is no JSON; what is not a message belongs on standard error: hello there"},
		"list":     {failed, `n0 wrote no message: expected {"src": "n0", "dest": ..., "body": {...}}: [1, 2]`},
		"nobody":   {failed, `n0 wrote a message to "n7", and there is no such node; there are n0, lin-kv, seq-kv`},
		"stranger": {failed, `n0 wrote a message from "me", and there is no such node`},
		"long":     {failed, "n0 wrote a line of more than 1024 KB"},
		"stores":   {failed, "n0 wrote more than 63 KB to lin-kv"},
		"backlog":  {passed, "PASSED: all 4 checks hold"},
		"flood":    {failed, "n0 wrote more than 10000 messages in a second"},
		"stray":    {failed, "n0 does not answer echo, echo Please echo 1: what it sent has no in_reply_to"},
		"refuse":   {failed, "no echo was done: #1 was told error, code 10, text not yet"},
	} {
		t.Run(how, func(t *testing.T) {
			t.Parallel()
			status, out, problems := judged(how)
			if status != want.status || !strings.Contains(out+problems, want.text) {
				t.Errorf("status %d, expected %d and %q:\n%s%s", status, want.status, want.text, out, problems)
			}
			if !strings.Contains(problems, "n0: began") {
				t.Errorf("standard error is not shown with the node's name: %s", problems)
			}
		})
	}
}

// The clock waits for init, so nothing would end such a pause.
func TestPauseBeforeInit(t *testing.T) {
	t.Parallel()
	const want = "the script pauses n0 before it can answer init"
	if status, _, problems := judged("right", "-slow", "1", "-script", "0s pause n/0; 1s resume n/0"); status != notRun || !strings.Contains(problems, want) {
		t.Errorf("status %d, expected %q:\n%s", status, want, problems)
	}
}

// An error is an answer, and no success.
func TestAvailabilityFlag(t *testing.T) {
	t.Parallel()
	const want = "100% succeed.\n            n0 answers echo, echo Please echo 2 with error, code 11; requests without success: 1 of 3"
	if status, out, problems := judged("once", "--availability", "total"); status != failed || !strings.Contains(out, want) {
		t.Errorf("status %d, expected %q:\n%s%s", status, want, out, problems)
	}
}

// A program has to answer topology before clients begin.
func TestTopology(t *testing.T) {
	var out, problems bytes.Buffer
	const want = `n0 answered topology with a field that topology_ok does not have: leave out topology`
	status := Main([]string{"own/broadcast", "nodes=1", "--", os.Args[0], "node", "right"}, &out, &problems)
	if status != failed || !strings.Contains(out.String(), want) {
		t.Errorf("status %d, expected %q:\n%s%s", status, want, &out, &problems)
	}
}

func TestWrongUsage(t *testing.T) {
	for line, want := range map[string]string{
		"":                              "no task named",
		"own/echo":                      "no program named: expected it behind --",
		"own/eco -- x":                  "did you mean own/echo?",
		"kafka":                         "no address named",
		"kafka example.org:9092":        "is not an address of this machine",
		"cafka 127.0.0.1:1":             `no system "cafka"`,
		"rpc/grpc -- x":                 "no nodes that are yours to write",
		"own/echo program=answer -- x":  "program=answer names code of the page's",
		"own/echo -slow 0 -- x":         "from 1 to 100",
		"own/echo -availability 2 -- x": "expected total, or a share from 0 to 1",
		"own/echo -seeds 3 -- x":        "a range such as 1..10",
		"own/echo -- no-such-program":   "n0 cannot be started",
		"own/echo -- judge_test.go":     "is named with ./ before it",
		"own/echo nodes=0 -- x":         "nodes=0",
		"own/echo -script 1s,jump -- x": "-script",
	} {
		var out, problems bytes.Buffer
		if status := Main(strings.Fields(line), &out, &problems); status != notRun || !strings.Contains(problems.String(), want) {
			t.Errorf("judge %s: status %d, %s; expected %q", line, status, &problems, want)
		}
	}
}

func TestJSON(t *testing.T) {
	t.Parallel()
	status, out, _ := judged("right", "-json", "seed=7")
	var line struct {
		Lab    string
		Seed   int
		Digest *string
		Checks []struct {
			Name string
			OK   bool
		}
	}
	if err := json.Unmarshal([]byte(out), &line); err != nil || status != passed || line.Lab != "own/echo" || line.Seed != 7 || line.Digest != nil || len(line.Checks) != 4 || !line.Checks[0].OK {
		t.Errorf("status %d, %v: %s", status, err, out)
	}
}

// A range of seeds is played until a run fails.
func TestSeeds(t *testing.T) {
	t.Parallel()
	status, out, _ := judged("right", "-seeds", "7..8")
	if status != passed || strings.Count(out, "PASSED") != 2 || !strings.Contains(out, "seed 8") {
		t.Errorf("status %d, expected two runs that pass:\n%s", status, out)
	}
	status, out, _ = judged("refuse", "-seeds", "7-8")
	if status != failed || strings.Count(out, "FAILED") != 1 || !strings.Contains(out, "seed 7") {
		t.Errorf("status %d, expected one run that fails:\n%s", status, out)
	}
}

func TestDoubtfulScript(t *testing.T) {
	t.Parallel()
	_, _, problems := judged("right", "nodes=2", "-script", "0s slow n n 1ms", "-seeds", "1..2")
	if strings.Count(problems, "judge: “0s slow n n 1ms” counts once") != 1 {
		t.Errorf("expected one warning, got:\n%s", problems)
	}
}

var began = regexp.MustCompile(`n0: began (\d+)`)

// A crash ends the process and a restart starts another; meanwhile clients lose requests,
// and nothing is the program's fault.
func TestCrash(t *testing.T) {
	t.Parallel()
	status, out, problems := judged("right", "ops=20", "-script", "700ms crash n/0; 900ms restart n/0; 1s pause n/0; 1.5s resume n/0")
	if status != passed || len(began.FindAllString(problems, -1)) != 2 || !strings.Contains(problems, `the script does "crash n/0"`) {
		t.Errorf("status %d, expected a second start:\n%s%s", status, out, problems)
	}
}

// However long programs take to start, the script's faults find them at work.
func TestLateStart(t *testing.T) {
	t.Parallel()
	var request cmdline.Request
	if err := request.Parse([]string{"own/echo", "ops=3", "-script", "100ms pause n/0; 200ms resume n/0"}); err != nil {
		t.Fatal(err)
	}
	r, err := open(&request, nil, []string{os.Args[0], "node", "late"}, io.Discard)
	if err == nil {
		err = r.play(context.Background())
	}
	if err != nil {
		t.Fatal(err)
	}
	if first := r.lab.Moments()[0]; first.At != 500*sim.Millisecond {
		t.Errorf("the first request comes at %v: %s; expected 500 ms", first.At, first.Text.En)
	}
}

// On a machine that has much else to do, programs also need longer to start.
func TestSlowStart(t *testing.T) {
	t.Parallel()
	var request cmdline.Request
	if err := request.Parse([]string{"own/echo"}); err != nil {
		t.Fatal(err)
	}
	r, err := open(&request, nil, []string{os.Args[0], "node", "mute"}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	r.slow, r.patience = 5, 200*time.Millisecond
	if err := r.play(context.Background()); err == nil || r.lived < r.patience-time.Millisecond {
		t.Errorf("after %v of the slow clock: %v; expected it to give up after %v", r.lived, err, r.patience)
	}
}

// Maelstrom lets 10 seconds pass after the last cut, and some programs repeat themselves no more often.
func TestCalmAfterACut(t *testing.T) {
	var request cmdline.Request
	if err := request.Parse([]string{"own/counter", "ops=1", "-script", "0s cut n/0 n/1-2; 4s heal"}); err != nil {
		t.Fatal(err)
	}
	which, err := request.Find(labs.All)
	if err != nil {
		t.Fatal(err)
	}
	var got mailbox
	outside := own.NewOutside(which, &got)
	play, err := request.Open(outside.Lab)
	if err != nil {
		t.Fatal(err)
	}
	play.Advance(0, stepsAtOnce)
	for node := range 3 {
		if err := outside.Say(node, maelstrom.Write(outside.Name(node), "c3", []byte(`{"type":"init_ok","in_reply_to":1}`))); err != nil {
			t.Fatal(err)
		}
	}
	if play.Advance(14*sim.Second, stepsAtOnce); len(got) != 1 {
		t.Errorf("expected only the request until 10 s after the cut: %q", got)
	}
	if play.Advance(16*sim.Second, stepsAtOnce); len(got) != 2 {
		t.Errorf("expected the first read by now: %q", got)
	}
}

// mailbox stands for programs that only take messages.
type mailbox []string

func (*mailbox) Begin(int, []byte)            {}
func (*mailbox) Crash(int)                    {}
func (m *mailbox) Deliver(_ int, line []byte) { *m = append(*m, string(line)) }

// Nobody is left, also of those whom a program has started, and also if the run is broken off.
func TestNobodyIsLeft(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("it looks into /proc")
	}
	var request cmdline.Request
	if err := request.Parse([]string{"own/echo", "ops=2000"}); err != nil {
		t.Fatal(err)
	}
	var problems bytes.Buffer
	ctx, stop := context.WithCancel(context.Background())
	r, err := open(&request, nil, []string{os.Args[0], "node", "child"}, &shared{to: &stopper{&problems, stop}})
	if err != nil {
		t.Fatal(err)
	}
	if err := r.play(ctx); err == nil || !strings.Contains(err.Error(), "stopped before") {
		t.Errorf("a run that was stopped says %v", err)
	}
	all := began.FindAllStringSubmatch(problems.String(), -1)
	if len(all) != 2 {
		t.Fatalf("expected two processes: %s", &problems)
	}
	for _, one := range all {
		for isThere(one[1]) { // it has been told to end: if that is not so, the test does not either
			time.Sleep(10 * time.Millisecond)
		}
	}
}

func isThere(pid string) bool {
	stat, err := os.ReadFile("/proc/" + pid + "/stat")
	return err == nil && !strings.Contains(string(stat), ") Z ") // such a one waits for somebody to ask how it ended
}

// stopper stops the run when the second process has begun.
type stopper struct {
	to   *bytes.Buffer
	stop func()
}

func (s *stopper) Write(b []byte) (int, error) {
	s.to.Write(b)
	if strings.Count(s.to.String(), "began") == 2 {
		s.stop()
	}
	return len(b), nil
}

// A failed run tells when the machine may be to blame.
func TestWarnOfLoad(t *testing.T) {
	for used, want := range map[time.Duration]string{9 * time.Second: "", 18 * time.Second: "kept 1.8 of this machine's 2 cores busy"} {
		var said strings.Builder
		warnOfLoad(&said, used, 10*time.Second, 2)
		if got := said.String(); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v of processor time in 10 s: %q, expected %q", used, got, want)
		}
	}
}
