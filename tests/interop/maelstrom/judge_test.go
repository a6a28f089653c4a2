package maelstrom

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"grapevine/wasm/engine/judge"
)

// slow lets the network's clock go slower than the machine's: right programs pass on a
// busy one, too.
const slow = "-slow=2"

// judged returns the checks that did not hold.
func judged(t *testing.T, lab string, settings []string, program ...string) (broken []string) {
	t.Helper()
	var out, problems bytes.Buffer
	args := append(append([]string{lab, "-json"}, settings...), "--")
	status := judge.Main(append(args, program...), &out, &problems)
	var line struct {
		Checks []struct {
			Name, Detail string
			OK           bool
		}
	}
	if err := json.Unmarshal(out.Bytes(), &line); err != nil {
		t.Fatalf("%v, status %d: %s%s", err, status, &out, &problems)
	}
	for _, c := range line.Checks {
		if !c.OK {
			broken = append(broken, c.Name)
			t.Logf("%s: %s", c.Name, c.Detail)
		}
	}
	if (status == 0) != (len(broken) == 0) {
		t.Errorf("status %d, and these checks are broken: %v", status, broken)
	}
	return broken
}

// What is written three times passes, and its faults are found.
func TestLanguages(t *testing.T) {
	inGo := filepath.Join(t.TempDir(), "node")
	if out, err := exec.Command("go", "build", "-o", inGo, "./node").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	programs := map[string][]string{"Go": {inGo}, "Python": {"python3", "testdata/node.py"}, "Node": {"node", "testdata/node.js"}}
	for _, task := range []struct {
		name, lab, fault string
		settings         []string
	}{
		{"echo", "own/echo", "same", nil},
		{"ids", "own/unique-ids", "unique", []string{"ops=20", "every=20ms"}},
		{"broadcast", "own/broadcast", "all", []string{"nodes=3", "ops=8", "-script", "1s cut n/0 n/1-2; 2s heal"}},
		{"counter", "own/counter", "sum", []string{"ops=20"}},
		{"log", "own/log", "offsets", []string{"ops=30"}},
	} {
		for language, program := range programs {
			t.Run(language+"/"+task.name, func(t *testing.T) {
				t.Parallel()
				if broken := judged(t, task.lab, append(task.settings, slow), append(program, task.name)...); len(broken) > 0 {
					t.Errorf("the right one breaks %v", broken)
				}
			})
			t.Run(language+"/"+task.name+"-wrong", func(t *testing.T) {
				t.Parallel()
				if broken := judged(t, task.lab, task.settings, append(program, task.name, "wrong")...); len(broken) == 0 || broken[0] != task.fault {
					t.Errorf("the wrong one breaks %v, expected %s", broken, task.fault)
				}
			})
		}
	}
}

// The page saves a node's code as a program for Maelstrom: the labs' answers pass as such.
func TestSavedByThePage(t *testing.T) {
	const save = `import(process.argv[1]).then(async ({ forMaelstrom }) => {
		process.stdout.write(forMaelstrom(require("node:fs").readFileSync(process.argv[2], "utf8")));
	})`
	page, err := filepath.Abs("../../../public/maelstrom.js")
	if err != nil {
		t.Fatal(err)
	}
	// One who knows all nodes has no use for the message topology.
	alone := filepath.Join(t.TempDir(), "alone.answer.js")
	if err := os.WriteFile(alone, []byte(`const all = [];
on("broadcast", (body) => { all.push(body.message); return { type: "broadcast_ok" }; });
on("read", () => ({ type: "read_ok", messages: all }));`), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, lab := range map[string]string{"alone": "own/broadcast", "echo": "own/echo", "ids": "own/unique-ids", "broadcast": "own/broadcast", "counter": "own/counter",
		"log": "own/log", "register": "own/register", "transactions": "own/transactions"} {
		t.Run(name, func(t *testing.T) {
			code, settings := "../../../wasm/labs/own/programs/"+name+".answer.js", []string{"ops=20", slow}
			if name == "alone" {
				code, settings = alone, []string{"ops=3", "nodes=1", slow}
			}
			program, err := exec.Command("node", "-e", save, page, code).Output()
			if err != nil {
				t.Fatal(err)
			}
			dir := t.TempDir()
			file := filepath.Join(dir, "node.js")
			if err := os.WriteFile(file, program, 0o700); err != nil {
				t.Fatal(err)
			}
			if name == "echo" { // as in a student's project
				if err := os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"type": "module"}`), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			// Only now: a process that another test starts meanwhile holds the file open, and then it cannot be run.
			t.Parallel()
			if broken := judged(t, lab, settings, file); len(broken) > 0 { // it says itself who runs it
				t.Errorf("it breaks %v", broken)
			}
		})
	}
}
