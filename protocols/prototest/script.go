package prototest

import (
	"fmt"
	"strings"
)

// What the players of brokers' test scripts share. Each player defines its own steps.

// CutStep takes a line of a script apart in which a client says or does something:
// "a> SEND ...", "a.1> channel.open", "a! close", "! restart". ok is false for all others.
func CutStep(line string) (name, text string, ok bool) {
	if i := strings.IndexAny(line, ">!"); i >= 0 && i <= 8 && !strings.ContainsAny(line[:i], " #<") {
		return line[:i], line[i:], true
	}
	return "", "", false
}

// Difference shows the first lines in which two transcripts differ, "" if none do.
func Difference(got, want string) string {
	a, b := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range max(len(a), len(b)) {
		if i >= len(a) || i >= len(b) || a[i] != b[i] {
			some := func(lines []string) string {
				return strings.Join(lines[min(i, len(lines)):min(i+3, len(lines))], "\n     ")
			}
			return fmt.Sprintf("line %d\ngot  %s\nwant %s", i+1, some(a), some(b))
		}
	}
	return ""
}
