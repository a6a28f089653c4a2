package digests

import (
	"errors"
	"os"
	"sync"
	"testing"
)

const root = "../.."

// TestNodeAgrees plays every run natively and in Node.
func TestNodeAgrees(t *testing.T) {
	if testing.Short() {
		t.Skip("it needs both engines, and they take minutes to compile")
	}
	for _, built := range []string{"build/engine", "build/engine.wasm"} {
		if _, err := os.Stat(root + "/" + built); err != nil {
			t.Fatalf("%s is missing: run this through ./build.sh test, which makes it first", built)
		}
	}
	runs, err := Runs(root)
	if err != nil {
		t.Fatal(err)
	}
	var inNode []string
	var nodeErr error
	var both sync.WaitGroup
	both.Go(func() { inNode, nodeErr = Node.Digests(root, runs...) })
	natively, err := Native.Digests(root, runs...)
	both.Wait()
	if err := errors.Join(err, nodeErr); err != nil {
		t.Fatal(err)
	}
	seen := map[string]string{}
	for i, link := range runs {
		native, node := natively[i], inNode[i]
		if native != node {
			t.Errorf("%s: the digest is %q natively and %q in Node; to see both:\n"+
				"./build.sh run -link '#%s'\nnode tests/digests/engine.mjs build/engine.wasm run -link '#%s'",
				link, native, node, link, link)
		}
		if other := seen[native]; other != "" {
			t.Errorf("%s has the same digest as %s, %s: does it see what is different?", link, other, native)
		}
		seen[native] = link
	}
}
