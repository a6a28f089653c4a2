package cmdline

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Code that was handed in by a link stays when a teacher tries it under other faults; all
// else of the link's script goes.
func TestCodeStays(t *testing.T) {
	const link = "own/broadcast?nodes=1&do=0s+send+n+program+abc;2s+crash+n/0"
	for script, want := range map[string]string{
		"1s cut n n; 2s heal":            "[{0 send n program abc} {1000000 cut n n} {2000000 heal}]",
		"0s send n program def; 1s heal": "[{0 send n program def} {1000000 heal}]",
	} {
		var r Request
		if err := r.Parse([]string{"-script", script, "-link", link, "nodes=5"}); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.Run.Script); got != want {
			t.Errorf("-script %q gives %s, expected %s", script, got, want)
		}
	}
}

// What stands behind -script and is no file.
func TestScriptOnTheCommandLine(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("faults", []byte("1s heal"), 0o666); err != nil {
		t.Fatal(err)
	}
	for script, want := range map[string]string{
		"":                   "[] [the script has no actions",
		"\n":                 "[] [the script has no actions",
		"1s heal\n2s heal\n": "[{1000000 heal} {2000000 heal}] []",
		"faults\n":           `-script: "faults": expected a time and an action`,
		"2 crash broker/1":   `; read as actions: the time is "2", expected a number with a unit`,
	} {
		var r Request
		err := r.Parse([]string{"-link", "gossip/rumor?do=3s+heal", "-script", script})
		got := fmt.Sprint(r.Run.Script, r.Notices)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) || !r.Run.Scripted {
			t.Errorf("-script %q gives %s, expected %s", script, got, want)
		}
	}
}

// In a file, '#' begins a comment, except where it is the wildcard of a routing key.
func TestCommentsAndWildcards(t *testing.T) {
	const bind = "send producer/0 bind orders terrace "
	for line, want := range map[string]string{
		bind + "drink.#":                    bind + "drink.#",
		bind + "#.tea":                      bind + "#.tea",
		bind + "#":                          bind + "#",
		bind + "#   # all of them":          bind + "#",
		bind + "drink.# #only drinks":       bind + "drink.#",
		bind + "#; 2s heal":                 bind + "#",
		"send producer/0 record# #1":        "send producer/0 record",
		"send producer/0 record ## mine":    "send producer/0 record",
		"send producer/0 record #":          "send producer/0 record",
		"send producer/0 record #... again": "send producer/0 record",
		bind + "drink #":                    bind + "drink",
		bind + "#.tea.#":                    bind + "#.tea.#",
		"crash broker/0 #":                  "crash broker/0",
	} {
		file := filepath.Join(t.TempDir(), "script.txt")
		if err := os.WriteFile(file, []byte("# send drink.#\n1s "+line+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		var r Request
		if err := r.Parse([]string{"queue/rabbitmq", "-script", file}); err != nil {
			t.Fatal(err)
		}
		if got := r.Run.Script[0].Do; got != want {
			t.Errorf("%q is read as %q, expected %q", line, got, want)
		}
	}
}
