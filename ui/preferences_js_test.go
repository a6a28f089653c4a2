package ui

import (
	"syscall/js"
	"testing"
)

// As in embed.html and the element.
func TestPreferencesInCapitals(t *testing.T) {
	query := js.Global().Get("URLSearchParams").New("?lang=ZH&theme=Dark")
	if lang, theme := asked(query, "lang"), chooseTheme(query); lang != "zh" || theme != Dark {
		t.Errorf("got %q and %q, want zh and dark", lang, theme)
	}
}
