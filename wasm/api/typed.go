package api

import (
	"strings"
	"unicode"
)

// Plain puts a line that somebody typed, pasted or saved into the signs that
// labs, links and scripts are written in. Whatever a person brings comes
// through here before it is read: files, fields of the page, links, attributes
// of the custom element, words of a command line.
//
// What looks like a plain sign becomes that sign: full-width letters, digits and
// punctuation ("１．５ｓ", "10％"), the Chinese full stop as a point, typographic
// dashes and quotes, every kind of space. What cannot be seen goes: byte-order
// marks, zero-width characters, marks of direction. Text that is free, such as a
// value to be written into a store, must not come here.
func Plain(line string) string { return strings.Map(plainSign, line) }

// alike holds pairs of signs: one that people have on their keyboards, or a text
// program puts in, and the one that is meant.
const alike = "。.｡.、,−-﹘-﹣-“\"”\"„\"«\"»\"「\"」\"‘'’'′'《<》>〈<〉>【[】]×x∕/⁄/"

func plainSign(r rune) rune {
	switch {
	case ' ' <= r && r <= '~':
		return r
	case unicode.IsSpace(r):
		return ' '
	case '！' <= r && r <= '～': // the full-width forms, in the order of ASCII
		return r - '！' + '!'
	case '‐' <= r && r <= '―': // six kinds of hyphens and dashes
		return '-'
	case unicode.Is(unicode.Cf, r): // format characters
		return -1
	}
	found := false
	for i, sign := range []rune(alike) {
		if found {
			return sign
		}
		found = i%2 == 0 && sign == r
	}
	return r
}

// Bare takes off what stands around a word in a sentence: quotes, brackets,
// stars, and punctuation behind it. No name, number or share ends in those.
func Bare(word string) string {
	return strings.TrimLeft(strings.TrimRight(word, " .,;:!?)]}>\"'`*_|\\…"), " ([{<\"'`*_")
}

// compact is a word that has no spaces and no capital letters in it.
func compact(word string) string {
	return strings.ToLower(strings.ReplaceAll(Plain(word), " ", ""))
}

// Value is a parameter's value as typed into a field or a command line:
// "１0 ％" means "10%", and "1,000" means "1000". What it cannot make sense of, such
// as "1,5", it leaves for whoever reads the value to refuse.
func Value(text string) string {
	text = Bare(compact(text))
	groups := strings.Split(text, ",")
	if groups[0] == "" || groups[0][0] == '0' { // "0,100" has a decimal comma
		return text
	}
	for i, group := range groups {
		if strings.Trim(group, "0123456789") != "" || len(group) != 3 && (i > 0 || len(group) > 3) {
			return text
		}
	}
	return strings.Join(groups, "")
}
