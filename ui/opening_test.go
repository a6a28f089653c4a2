package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// TestSlowOpeningIsTold: while a large run is set up, the picture is still that of the run before.
func TestSlowOpeningIsTold(t *testing.T) {
	b := newBrowser(t)
	b.mute = true
	told := func() bool { return strings.Contains(plainText(viewCaption(&b.m)...), "is being prepared") }
	for _, answer := range []Msg{fakeOpened(defaultRun("gossip/rumor")), api.Problem{}} {
		b.send(LuckDrawn{7})
		if !told() {
			t.Error("nothing says that the page waits")
		}
		if b.send(answer); told() {
			t.Errorf("after %T the page still waits", answer)
		}
	}
	if b.m, _ = Update(b.m, LuckDrawn{8}); told() {
		t.Error("it is said at once, and would flicker with each small run")
	}
}
