package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"grapevine/wasm/engine/headless"
	"grapevine/wasm/engine/judge"
	"grapevine/wasm/labs"
)

// The program that docs/own.md begins with passes its task.
func TestOwnProgram(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs Python")
	}
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("no python3 here: the program in docs/own.md is not run")
	}
	text, err := os.ReadFile("../../docs/own.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, found := strings.Cut(string(text), "\n    import json")
	program, _, ended := strings.Cut("    import json"+rest, "\n\nWhat was written")
	if !found || !ended {
		t.Fatal("docs/own.md has no program that begins with import json")
	}
	file := filepath.Join(t.TempDir(), "echo.py")
	if err := os.WriteFile(file, []byte(strings.ReplaceAll("\n"+program, "\n    ", "\n")), 0o666); err != nil {
		t.Fatal(err)
	}
	var out, problems strings.Builder
	if status := judge.Main([]string{"own/echo", "-slow", "3", "--", "python3", file}, &out, &problems); status != 0 {
		t.Errorf("status %d:\n%s%s", status, &out, &problems)
	}
}

// The line that docs/own.md gives to graders leaves no setting to the student's link.
func TestGradersLine(t *testing.T) {
	text, err := os.ReadFile("../../docs/own.md")
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`run (own/\w+) -link '.*' +(program=.*) -script '(.*)'`).FindStringSubmatch(strings.ReplaceAll(string(text), "\\\n", ""))
	if line == nil {
		t.Fatal("docs/own.md has no line that judges a link")
	}
	id, settings, script := line[1], line[2], line[3]
	for _, l := range labs.All {
		for _, p := range l.Params {
			if l.ID == id && !strings.Contains(" "+settings, " "+p.Name+"=") {
				t.Errorf("the line leaves %s to the link", p.Name)
			}
		}
	}
	// At the link's pace the draft's messages are everywhere before the cut.
	var out strings.Builder
	args := append(strings.Fields(settings), "-link", id+"?every=20ms", "-script", script)
	if status := headless.Main(args, &out, &out); status != 1 {
		t.Errorf("the draft ends with status %d, want 1:\n%s", status, &out)
	}
}
