package ui

import (
	"slices"
	"strings"
)

// unbrokenTimes keeps each time in these sentences, "1.5 s", on one line.
func unbrokenTimes(nodes []*Node) (out []*Node) {
	for _, n := range nodes {
		switch n.Tag {
		case "p", "strong":
			n.Children = unbrokenTimes(n.Children)
		case "":
			for from, to := firstTime(n.Text); to > 0; from, to = firstTime(n.Text) {
				out = append(out, &Node{Text: n.Text[:from]}, el("span.unbroken", n.Text[from:to]))
				n.Text = n.Text[to:]
			}
		}
		out = append(out, n)
	}
	return out
}

// firstTime is where a text has its first number with a unit of time; 0, 0 if it has none.
func firstTime(text string) (from, to int) {
	for at := 1; at < len(text); at++ {
		if text[at] != ' ' || text[at-1] < '0' || text[at-1] > '9' {
			continue
		}
		to = len(text) - len(strings.TrimLeft(text[at+1:], "abcdefghijklmnopqrstuvwxyzµ毫秒"))
		if slices.Contains([]string{"µs", "ms", "s", "min", "毫秒", "秒"}, text[at+1:to]) {
			return len(strings.TrimRight(text[:at], "0123456789.")), to
		}
	}
	return 0, 0
}
