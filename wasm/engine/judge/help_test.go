package judge

import (
	"strings"
	"testing"
)

// As with run, help and list need no dash.
func TestWordsForFlags(t *testing.T) {
	for line, want := range map[string]string{
		"help":       "Runs a program of yours",
		"list":       "own/broadcast",
		"kafka help": "tests a Kafka server",
		"stomp list": "heart-beat",
	} {
		var said strings.Builder
		if status := Main(strings.Fields(line), &said, &said); status != passed || !strings.Contains(said.String(), want) {
			t.Errorf("judge %s: status %d, expected %q:\n%s", line, status, want, &said)
		}
	}
}
