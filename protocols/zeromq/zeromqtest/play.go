package zeromqtest

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
)

// Player does a call. args are the words behind the name for new and connect, and
// the parts for all others. It returns the message that was taken, or what was said:
// "ok", or libzmq's name of the error.
type Player interface {
	Do(verb, name string, args []string) (parts [][]byte, said string)
	// Wait lets a millisecond pass.
	Wait()
}

// maxTries is how often "until" repeats a call.
const maxTries = 2000

// Play plays a script, and returns it with what came of each call.
func Play(script string, to Player) string {
	var out strings.Builder
	m := &made{script: script}
	for line := range strings.Lines(script) {
		call, want, _ := strings.Cut(strings.TrimSpace(line), " -> ")
		if call == "" || call[0] == '#' {
			out.WriteString(line)
			continue
		}
		repeated, until := strings.CutPrefix(call, "until ")
		words := strings.Fields(repeated)
		args := words[2:]
		if words[0] != "new" && words[0] != "connect" {
			args = m.read(args)
		}
		got := ""
		for range maxTries {
			parts, said := to.Do(words[0], words[1], args)
			if got = said; parts != nil {
				got = m.show(parts)
			}
			if !until || got == want {
				break
			}
			to.Wait()
		}
		if out.WriteString(call); got != "" {
			fmt.Fprintf(&out, " -> %s", got)
		}
		out.WriteByte('\n')
	}
	return out.String()
}

// made are the numbers that the sockets made up: the script has no such text.
// One of them may by chance be a text that can be read.
type made struct {
	script string
	seen   [][]byte
}

func (m *made) read(words []string) (parts []string) {
	for _, word := range words {
		what, times, _ := strings.Cut(word, "*")
		n, err := strconv.Atoi(times)
		text, unquoteErr := strconv.Unquote(word)
		var which int
		switch {
		case unquoteErr == nil:
			word = text
		case err == nil:
			word = strings.Repeat(what, n)
		default:
			if _, err := fmt.Sscanf(word, "<%d>", &which); err == nil && which <= len(m.seen) {
				word = string(m.seen[which-1])
			}
		}
		parts = append(parts, word)
	}
	return parts
}

func (m *made) show(parts [][]byte) string {
	var words []string
	for _, part := range parts {
		text := string(part)
		quoted := strconv.Quote(text)
		switch {
		case len(text) > 30 && strings.Count(text, text[:1]) == len(text):
			text = fmt.Sprintf("%s*%d", text[:1], len(text))
		case len(part) > 3 && len(part) < 6 && !strings.Contains(m.script, strings.Trim(quoted, `"`)):
			text = fmt.Sprintf("<%d>", m.number(part))
		case text == "" || quoted != `"`+text+`"`:
			text = quoted
		}
		words = append(words, text)
	}
	return strings.Join(words, " ")
}

func (m *made) number(part []byte) int {
	for i, seen := range m.seen {
		if bytes.Equal(seen, part) {
			return i + 1
		}
	}
	m.seen = append(m.seen, bytes.Clone(part))
	return len(m.seen)
}
