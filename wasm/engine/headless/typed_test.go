package headless

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"
)

// saved is a text in UTF-16, as Windows writes it.
func saved(text string, bigEndian bool) string {
	var b []byte
	for _, u := range utf16.Encode([]rune(text)) {
		if bigEndian {
			b = append(b, byte(u>>8), byte(u))
		} else {
			b = append(b, byte(u), byte(u>>8))
		}
	}
	return string(b)
}

// However a script is saved and typed, it is the same run.
func TestScriptsAsPeopleSaveThem(t *testing.T) {
	script := filepath.Join(t.TempDir(), "script.txt")
	digest := func(text string) string {
		if err := os.WriteFile(script, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		status, out, problems := run(t, "gossip/rumor n=40 -digest -script "+script)
		if status == 2 {
			t.Errorf("%q: %s", text, problems)
		}
		return out
	}
	const plain = "# the town square burns\n1.5s crash gossiper/3\n2s lose gossiper/1 gossiper/2-9 50%   # a storm\n\n6s heal\n"
	want := digest(plain)
	if want == digest("") {
		t.Fatal("the script changes nothing")
	}
	for _, text := range []string{
		"\ufeff" + plain,
		strings.ReplaceAll(plain, "\n", "\r\n"),
		strings.ReplaceAll(plain, "\n", "\r"),
		saved("\ufeff"+strings.ReplaceAll(plain, "\n", "\r\n"), false),
		saved("\ufeff"+plain, true),
		saved(plain, false),
		strings.ReplaceAll(plain, " ", "\t"),
		strings.ReplaceAll(plain, " ", "\u00a0"),
		"\x1b[32m" + strings.ReplaceAll(plain, "\n", "\x1b[0m\n\x1b[1;32m"),
		"1。5s crash gossiper／3\n2s lose gossiper/1 gossiper/2—9 50％　＃ 暴风雨\n6s heal。\n",
		"1.5s crash gossiper/3; 2s lose gossiper/1 gossiper/2-9 50%；6s heal",
	} {
		if got := digest(text); got != want {
			t.Errorf("%q gives %s, expected %s", text, got, want)
		}
	}
}

// A command line as people type it who have not read the help: it does what was
// meant, or says how it is written.
func TestCommandLinesAsTyped(t *testing.T) {
	_, want, _ := run(t, "gossip/rumor n=100 -seed 5 -digest")
	for _, args := range [][]string{
		{"gossip/rumor", "n=100", "--seed", "5"},
		{"gossip/rumor", "n=100", "–seed", "5"},
		{"gossip/rumor", "n=100", "seed=5"},
		{"gossip/rumor", "n", "=", "100", "seed", "=", "5"},
		{"gossip/rumor", "n=", "100", "-seed", "=", "5"},
		{"gossip/rumor n=100 -seed 5"},
		{"“gossip/rumor", "n=100", "seed=5”"},
		{"/gossip/rumor", "n=100,", "seed=5"},
		{"Gossip/Rumor", "N=100", "-Seed=５"},
		{"#gossip/rumor", "n＝１００", "-seed", "５"},
		{"#gossip/rumor?n=100&seed=5"},
		{"http://127.0.0.1:8080/#gossip/rumor?n=100&seed=5."},
		{"-link", "“http://127.0.0.1:8080/%23gossip/rumor?n=100&amp;seed=5”"},
		{"gossip/rumor", "n=100", "-seeds", "5-5"},
		{"gossip/rumor", "n=100", "–seed 5"},
		{"gossip/rumor", "n=100", "-seeds", "5…5"},
	} {
		var out, problems bytes.Buffer
		if Main(append(args, "-digest"), &out, &problems); out.String() != want {
			t.Errorf("run %q: %s%s, expected %s", args, out.String(), problems.String(), want)
		}
	}
	if _, got, problems := run(t, "gossip/rumor n=100 seed=5 -digest -link gossip/rumor?do=1s+crash+gossiper/3;2s+heal"); problems != "" || got == want {
		t.Errorf("the link's script changes nothing: %s", problems)
	} else {
		var out, problems bytes.Buffer
		if Main([]string{"gossip/rumor", "n=100", "seed=5", "-digest", "-script", "1s crash gossiper/3; 2s heal"}, &out, &problems); out.String() != got {
			t.Errorf("actions behind -script: %s%s, expected %s", out.String(), problems.String(), got)
		}
	}
	for line, want := range map[string]string{
		"gossip/rumor --n=100":     "--n=100: there is no flag -n; parameters are given as n=100",
		"gossip/rumor -n 100":      "there is no flag -n; -help lists them, and parameters are given as name=value",
		"gossip/rumour":            `there is no lab "gossip/rumour"; ./build.sh run -list shows them all; did you mean gossip/rumor?`,
		"gossip/rumor -digset":     "did you mean -digest?",
		"gossip/rumor script.txt":  "what is to be done stands behind -script",
		"rumor":                    "did you mean gossip/rumor?",
		"rpc/banana":               "-list shows them all\n",
		"gossip/rumor until=5s":    "the flag is given as -until 5s",
		"gossip/rumor do=":         `the flag is given as -script ""`,
		"gossip/rumor n=1,5":       "n=1,5: expected a whole number",
		"gossip/rumor -until 1,5s": `"1,5s" is not a span of time`,
	} {
		if status, _, problems := run(t, line); status != 2 || !strings.Contains(problems, want) {
			t.Errorf("run %s: status %d, %q; expected %q", line, status, problems, want)
		}
	}
}

// What a run leaves out it says, once, and goes on.
func TestActionsThatComeTooLate(t *testing.T) {
	script := filepath.Join(t.TempDir(), "script.txt")
	if err := os.WriteFile(script, []byte("1s crash gossiper/3\n2s heal\n1000s crash gossiper/4\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const lab = "gossip/rumor n=20"
	if _, out, problems := run(t, lab+" -seeds 1..3 -json -until 1.5s -script "+script); strings.Count(out, "undone") != 3 || strings.Count(problems, "\n") != 1 {
		t.Errorf("three seeds: %s%s", out, problems)
	}
	for _, c := range []struct{ line, undone, want string }{
		{lab + " -script " + script, `"undone":["16m40s crash gossiper/4"]`, `1 of the script's actions did not happen: this lab's time limit is `},
		{lab + " -script " + script + " -until 1.5s", `"undone":["2s heal","16m40s crash gossiper/4"]`, `2 of the script's actions did not happen: the run was stopped at 1.5s, and "2s heal" comes after that`},
		{"-link gossip/rumor?n=20&t=1000s", "", "the link leads to 16m40s, and the run was over at "},
		{"-link gossip/rumor?n=20&do=0s+slow+gossiper+gossiper+1ms", "", "“0s slow gossiper gossiper 1ms” counts once between the nodes that are in both places. Up to Grapevine 1.7 it counted twice"},
		{"-link own/broadcast?t=4s", "", "the link stops at 4s, where not all checks are decided"},
		{"-link own/broadcast?t=4s -until 99h", "", ""},
		{lab, "", ""},
		{lab + " -until 1000s", "", ""},
		{"gossip/faults -until 2s", "", ""}, // its own script goes on, of course
	} {
		status, out, problems := run(t, c.line+" -json")
		if status != 0 || !strings.Contains(out, c.undone) || strings.Contains(out, "undone") != (c.undone != "") {
			t.Errorf("run %s: status %d, %s; expected %s", c.line, status, out, c.undone)
		}
		if !strings.Contains(problems, c.want) || c.want == "" && problems != "" {
			t.Errorf("run %s says %q, expected %q", c.line, problems, c.want)
		}
	}
}
