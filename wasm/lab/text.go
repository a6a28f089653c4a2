package lab

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/sim"
)

// Text is a label or a sentence in every language of the page.
//
// A Text is also an error: what a visitor did wrong is explained to the
// visitor, in the visitor's language. Such a text is a clause that a sentence
// can be built around: no capital letter, no full stop.
type Text struct{ En, Zh string }

// Error is the English clause, for logs and the command line.
func (t Text) Error() string { return t.En }

// Say fills both languages in with the same values, as fmt.Sprintf does. Where
// the order of the words differs, the Chinese names values by number: %[2]d.
// Times are written as Brief writes them, and a Text in the language at hand.
func Say(en, zh string, args ...any) Text {
	inEn, inZh := slices.Clone(args), slices.Clone(args)
	for i, arg := range args {
		switch arg := arg.(type) {
		case sim.Time:
			inEn[i] = Brief(arg)
			inZh[i] = inEn[i]
		case Text:
			inEn[i], inZh[i] = arg.En, arg.Zh
		}
	}
	return Text{fmt.Sprintf(en, inEn...), fmt.Sprintf(zh, inZh...)}
}

// Brief writes a span of time for people, with three digits: "82.5 ms", "2.48 s".
func Brief(t sim.Time) string {
	unit, name := sim.Second, "s"
	switch {
	case t <= 0 || t >= 1000*sim.Second:
		return t.String()
	case t < sim.Millisecond:
		return strconv.Itoa(int(t)) + " µs"
	case t < sim.Second:
		unit, name = sim.Millisecond, "ms"
	}
	part := sim.Time(1) // as much as the last digit stands for
	for t/part >= 1000 && part < unit {
		part *= 10
	}
	whole := (t + part/2) / part * part
	text := strconv.Itoa(int(whole / unit))
	if rest := strings.TrimRight(strconv.Itoa(int(unit + whole%unit))[1:], "0"); rest != "" {
		text += "." + rest
	}
	return text + " " + name
}

// Count is how many there are of something, as a value for Say. Its digits are grouped as
// the page's figures are: "12,000". Numbers that name something, "#1200" or an offset, are not counts.
type Count int64

// Format writes the count for %d and %v.
func (c Count) Format(f fmt.State, _ rune) {
	digits := strconv.FormatInt(int64(c), 10)
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	fmt.Fprint(f, digits)
}

// Plural chooses between an English singular and its plural.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Counted is a count with its English noun, as a value for Say: "1 message", "1,200 messages".
// The Chinese is the number alone.
func Counted(n int, noun string) Text {
	digits := fmt.Sprint(Count(n))
	return Text{digits + " " + noun + Plural(n, "", "s"), digits}
}

// IfOne is the text with other English words where the number that it tells is 1.
//
// Deprecated: choose the English words with Plural.
func (t Text) IfOne(n int, en string) Text {
	if n == 1 {
		t.En = en
	}
	return t
}

// Plain is a text that is the same in every language: a number, a name.
func Plain(s string) Text { return Text{s, s} }

// Explain puts an error into words: its own, or, if nobody found any in
// Chinese, the English ones as a quotation.
func Explain(err error) Text {
	var t Text
	if errors.As(err, &t) {
		return t
	}
	return Text{err.Error(), "原因（英文）：" + err.Error()}
}
