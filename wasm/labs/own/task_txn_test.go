package own

import (
	"runtime/debug"
	"strings"
	"testing"
)

// A small stack stands in for that of a browser.
func TestDeepStepNeedsNoStack(t *testing.T) {
	defer debug.SetMaxStack(debug.SetMaxStack(256 << 10))
	step := `["r",1,null,` + strings.Repeat("[", 9000) + strings.Repeat("]", 9001)
	if new(micro).UnmarshalJSON([]byte(step)) == nil {
		t.Error("a step of four items was read")
	}
}
