package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"grapevine/wasm/engine/judge"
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
