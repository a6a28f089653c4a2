package judge

import (
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/sim"
)

// opened is a run of echo with one request, which has not begun.
func opened(t *testing.T, how string, problems io.Writer, script string, settings ...string) *run {
	t.Helper()
	var request cmdline.Request
	if err := request.Parse(append([]string{"own/echo", "ops=1", "-script", script}, settings...)); err != nil {
		t.Fatal(err)
	}
	r, err := open(&request, nil, []string{os.Args[0], "node", how}, &shared{to: problems})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// restarted plays echo with a program that is restarted at 1 ms, and then these actions.
func restarted(t *testing.T, how, actions string, patience time.Duration) (r *run, problems string, err error) {
	t.Helper()
	var said bytes.Buffer
	r = opened(t, how, &said, "0s crash n/0; 1ms crash n/0; 1ms restart n/0; "+actions)
	r.patience = patience
	err = r.play(t.Context())
	return r, said.String(), err
}

// Clients wait while a program starts anew. A fault within that time would meet no request.
func TestScriptWaitsForARestart(t *testing.T) {
	t.Parallel()
	r, problems, err := restarted(t, "right", "1ms pause n/0; 11ms resume n/0", patience)
	script := r.lab.World.Net.Script()
	if err != nil || len(script) != 5 || script[2].At != sim.Millisecond {
		t.Fatalf("%v, expected all actions:\n%s", err, problems)
	}
	if from, until := script[3].At, script[4].At; from <= sim.Millisecond || until-from < 10*sim.Millisecond-1 {
		t.Errorf("the pause is from %v until %v, expected 10 ms after the start", from, until)
	}
}

// However long a start takes, no fault begins in it.
func TestScriptWaitsForASlowRestart(t *testing.T) {
	t.Parallel()
	_, problems, err := restarted(t, "mute", "2ms cut n lin-kv; 3ms heal; 4ms crash n/0", 100*time.Millisecond)
	if err == nil || strings.Contains(problems, "cut n") {
		t.Errorf("%v, expected neither a verdict nor a cut:\n%s", err, problems)
	}
}

// liftUntilStarted plays the script's wait as if the start were overdue.
func liftUntilStarted(r *run) {
	for r.hold != nil {
		r.follow()
		r.tendHold(true)
		r.advance(r.lab.Now() + 100)
		select {
		case s := <-r.heard:
			r.take(s)
		case <-time.After(100 * time.Microsecond):
		}
	}
}

// A node that the script crashes once loses its memory once, and misses nothing after its init.
func TestProgramThatStartedEarlyStaysUp(t *testing.T) {
	t.Parallel()
	r := opened(t, "asks", io.Discard, "0s crash n; 0s pause lin-kv; 1ms restart n/0; 2ms restart n/1; 2ms resume lin-kv", "nodes=2")
	defer r.end()
	r.advance(sim.Millisecond)
	liftUntilStarted(r)
	r.follow()
	p := r.nodes[1]
	if p == nil || p.paused || !r.lab.World.Net.Up(r.outside.Node(1)) {
		t.Fatal("expected that n1 is up, and its process runs")
	}
	r.advance(r.lab.Now() + sim.Millisecond)
	if r.follow(); r.nodes[1] != p || p.paused || r.outside.Starting() >= 0 {
		t.Error("expected that the same process goes on, without another init")
	}
}

// A program may need the end of a fault before it can answer init. Clients still have to meet that fault.
func TestLiftedFaultsArePutBack(t *testing.T) {
	t.Parallel()
	r := opened(t, "asks", io.Discard, "0s crash n/0; 1ms pause lin-kv; 1ms cut n seq-kv; 1ms crash lww-kv; 1ms restart n/0; 2ms resume lin-kv; 2ms heal; 2ms restart lww-kv")
	defer r.end()
	net := r.lab.World.Net
	r.advance(sim.Millisecond)
	before := faultsOf(net)
	liftUntilStarted(r)
	if after := faultsOf(net); len(before) != 4 || !slices.Equal(before, after) || r.outside.Starting() >= 0 {
		t.Errorf("clients go on with %q, expected %q", after, before)
	}
}

// Graders compare the report's script with theirs.
func TestReportHasTheScriptAsWritten(t *testing.T) {
	t.Parallel()
	_, out, _ := judged("exit", "-slow", "1", "-json", "-script", "1ms crash n/0; 2ms restart n/0; 3ms heal; 50s heal")
	if want := `"script":["1ms crash n/0","2ms restart n/0","3ms heal","50s heal"],"undone":["50s heal"]`; !strings.Contains(out, want) {
		t.Errorf("%s, expected %s", out, want)
	}
}

// Clients do not wait for a program that is paused for good as it starts.
func TestLastingPauseDuringARestart(t *testing.T) {
	t.Parallel()
	r := opened(t, "right", io.Discard, "0s crash n/1; 501ms restart n/1; 501ms pause n/1", "nodes=2")
	if err := r.play(t.Context()); err != nil || r.acted != 3 {
		t.Errorf("expected a verdict after 3 actions: %v after %d", err, r.acted)
	}
}
