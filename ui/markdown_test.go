package ui

import "testing"

func TestNumbersGoOn(t *testing.T) {
	got := el("div", markdown("1. Play\n\n2. Crash\n3. Look")).HTML()
	if want := `<div><ol><li>Play</li></ol><ol start="2"><li>Crash</li><li>Look</li></ol></div>`; got != want {
		t.Errorf("it gave\n%s, expected\n%s", got, want)
	}
}
