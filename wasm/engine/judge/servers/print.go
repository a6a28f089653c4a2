package servers

import (
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// How much of an answer is printed; -json has it all.
const (
	shownRows   = 24
	shownAround = 3 // of a difference, on each side
	shownBytes  = 256
	shownWidth  = 44 // of a value
)

// print writes the fault for a person.
func (f *fault) print(w *strings.Builder) {
	fmt.Fprintf(w, "     %s.\n", visible(sentence(f.text)))
	if len(f.sent) > 0 {
		fmt.Fprintf(w, "\n     The server had been sent %s:\n%s", these(f.sent), dump(f.sent))
	}
	switch {
	case len(f.came) == 0 && len(f.rows) > 0:
		fmt.Fprintf(w, "\n     They mean:\n")
	case len(f.came) > 0:
		fmt.Fprintf(w, "\n     The server said %s:\n", these(f.came))
		if len(f.rows) == 0 {
			w.WriteString(dump(f.came))
		}
	}
	table(w, f.rows)
}

// sentence begins with a capital, unless its first word is a name of the protocol.
func sentence(s string) string {
	s = strings.TrimSuffix(s, ".")
	if word, _, _ := strings.Cut(s, " "); strings.ContainsAny(word, "./-") || s == "" {
		return s
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

func these(b []byte) string {
	if len(b) == 1 {
		return "this byte"
	}
	return fmt.Sprintf("these %d bytes", len(b))
}

func dump(b []byte) string {
	rest := len(b) - shownBytes
	text := hex.Dump(b[:min(len(b), shownBytes)])
	if rest > 0 {
		text += fmt.Sprintf("... and %d more\n", rest)
	}
	return "       " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n       ") + "\n"
}

// table prints rows: those that differ, which an arrow marks, with what is around them,
// or the first ones if none does.
func table(w *strings.Builder, rows []row) {
	if len(rows) == 0 {
		return
	}
	shown, compared, marked := make([]bool, len(rows)), false, false
	for i, r := range rows {
		compared, marked = compared || r.Expected != "", marked || r.Differs
		for j := max(0, i-shownAround); r.Differs && j <= min(i+shownAround, len(rows)-1); j++ {
			shown[j] = true
		}
	}
	lines := [][]string{{"", "offset", "bytes", "field", "came", "expected"}}
	left := shownRows
	omitted := map[int]int{} // how many fields are left out after a line
	for i, r := range rows {
		if left == 0 || marked && !shown[i] {
			omitted[len(lines)-1]++
			continue
		}
		left--
		mark, offset, came := "", fmt.Sprint(r.Offset), clip(r.Came)
		if r.Differs {
			mark = ">"
		}
		if r.Offset < 0 {
			offset, came = "-", "nothing"
		}
		lines = append(lines, []string{mark, offset, r.Hex, r.Field, came, clip(r.Expected)})
	}
	var width [6]int
	for _, line := range lines {
		for i, cell := range line {
			width[i] = max(width[i], utf8.RuneCountInString(cell))
		}
	}
	for n, line := range lines {
		text := fmt.Sprintf("     %1s %*s", line[0], width[1], line[1])
		for i, cell := range line[2:] {
			if i < 3 || compared {
				text += "  " + cell + strings.Repeat(" ", width[i+2]-utf8.RuneCountInString(cell))
			}
		}
		fmt.Fprintln(w, strings.TrimRight(text, " "))
		if omitted[n] > 0 {
			fmt.Fprintf(w, "       (%d more)\n", omitted[n])
		}
	}
}

// visible writes signs that a terminal obeys as Go does: \x00. A server may say anything.
func visible(s string) string {
	var b strings.Builder
	for _, r := range s {
		if unicode.IsControl(r) {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// clip makes a value fit into a line.
func clip(s string) string {
	s = visible(strings.TrimSuffix(s, "\n"))
	if r := []rune(s); len(r) > shownWidth {
		return string(r[:shownWidth-3]) + "..."
	}
	return s
}
