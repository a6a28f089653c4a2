package servers

import (
	"flag"
	"testing"
)

func TestMain(m *testing.M) {
	// These tests wait for servers that say nothing, and hardly compute: more can run at once than there are cores.
	if err := flag.Set("test.parallel", "12"); err != nil {
		panic(err)
	}
	m.Run()
}
