package ui

import "strings"

// markdown turns a lesson's text into nodes. It knows what our lessons use and
// no more:
//
//	# Heading, ## Heading, ### Heading
//	Paragraphs with *emphasis*, **strong**, `code`, and [steps](?name=value)
//	in this lab or [in another](#family/lab?name=value).
//	- lists        1. numbered lists
//	??? A question to guess first
//	    The answer, indented by four spaces; it may hold all of the above.
//	??? A question with choices
//	    - [ ] A wrong one
//	    - [x] The right one
//
//	    Why that is so.
//
// Where none of the choices is the right one, they are a guess that nobody judges.
// There is no raw HTML and there are no other links: a text is text. A step is an
// <a> whose Key is what stands in its brackets; see steps.
func markdown(text string) []*Node {
	const maxLessonBytes = 256 << 10 // more than public/given.js takes, which adds words of its own
	if len(text) > maxLessonBytes {
		text = text[:maxLessonBytes]
	}
	return blocks(strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n"))
}

func blocks(lines []string) []*Node {
	var out []*Node
	for len(lines) > 0 {
		line := lines[0]
		switch {
		case strings.TrimSpace(line) == "":
			lines = lines[1:]
		case heading(line) > 0:
			level := heading(line)
			// The page's own headings are h1 and h2: a lesson's begin at h3.
			tag := [...]string{"", "h3", "h4", "h5"}[level]
			out = append(out, el(tag, inline(strings.TrimSpace(line[level:]))))
			lines = lines[1:]
		case strings.HasPrefix(line, "??? "):
			var answer []string
			rest := lines[1:]
			for len(rest) > 0 && (strings.HasPrefix(rest[0], "    ") || strings.TrimSpace(rest[0]) == "") {
				answer = append(answer, strings.TrimPrefix(rest[0], "    "))
				rest = rest[1:]
			}
			out = append(out, question(inline(line[4:]), blocks(answer)))
			lines = rest
		case item(line) != "":
			tag := "ul"
			if line[0] != '-' {
				tag = "ol"
			}
			number, _, _ := strings.Cut(line, ". ")
			list := el(tag, when(tag == "ol" && number != "1", attr("start", number)))
			for len(lines) > 0 && item(lines[0]) != "" && (lines[0][0] == '-') == (tag == "ul") {
				text := item(lines[0])
				lines = lines[1:]
				for len(lines) > 0 && strings.HasPrefix(lines[0], "  ") && strings.TrimSpace(lines[0]) != "" {
					text = join(text, strings.TrimSpace(lines[0]))
					lines = lines[1:]
				}
				list.add(el("li", inline(text)))
			}
			out = append(out, list)
		default:
			text := strings.TrimSpace(line)
			lines = lines[1:]
			for len(lines) > 0 && strings.TrimSpace(lines[0]) != "" && heading(lines[0]) == 0 &&
				item(lines[0]) == "" && !strings.HasPrefix(lines[0], "??? ") {
				text = join(text, strings.TrimSpace(lines[0]))
				lines = lines[1:]
			}
			out = append(out, el("p", inline(text)))
		}
	}
	return out
}

// question is one with its answer, which a click opens. If the answer begins with
// choices, it is a fieldset, and ask lets the reader choose: the right one has a Key.
// public/choices.js reads them alike.
func question(text, answer []*Node) *Node {
	if len(answer) == 0 || answer[0].Tag != "ul" || !hasBox(answer[0].Children[0]) {
		return el("details.question", el("summary", text), el("div", answer))
	}
	found := false
	for _, choice := range answer[0].Children {
		mark, words, spaced := strings.Cut(choice.Children[0].Text, "] ")
		if !spaced || !hasBox(choice) {
			continue
		}
		choice.Children[0].Text = words
		if !found && (mark == "[x" || mark == "[X") {
			choice.Key, found = "right", true
		}
	}
	return el("fieldset.question", el("legend", text), answer[0], el("div", answer[1:]))
}

// hasBox reports whether a list's item begins with brackets, and these are no link's.
func hasBox(item *Node) bool {
	_, behind, _ := strings.Cut(plainText(item), "]")
	return strings.HasPrefix(item.Children[0].Text, "[") && !strings.HasPrefix(behind, "(")
}

// heading is the level of a heading's line, 0 for any other.
func heading(line string) int {
	for level := 1; level <= 3; level++ {
		if strings.HasPrefix(line, strings.Repeat("#", level)+" ") {
			return level
		}
	}
	return 0
}

// item is the text of a list's line, "" for any other.
func item(line string) string {
	if rest, ok := strings.CutPrefix(line, "- "); ok {
		return rest
	}
	number, rest, ok := strings.Cut(line, ". ")
	if ok && number != "" && len(number) < 3 && strings.Trim(number, "0123456789") == "" {
		return rest
	}
	return ""
}

// join puts a wrapped line behind the one before: with a space, except between
// Chinese characters, which have none.
func join(a, b string) string {
	last, first := []rune(a), []rune(b)
	if len(last) > 0 && len(first) > 0 && last[len(last)-1] > 0x2e7f && first[0] > 0x2e7f {
		return a + b
	}
	return a + " " + b
}

// marks are the inline marks, longest first. What is inside code is taken as
// it stands.
var marks = []struct{ mark, tag string }{{"**", "strong"}, {"*", "em"}, {"`", "code"}}

func inline(text string) []*Node {
	var out []*Node
	plain := 0
	for i := 0; i < len(text); i++ {
		if words, address, size := link(text[i:]); size > 0 {
			if plain < i {
				out = append(out, &Node{Text: text[plain:i]})
			}
			out = append(out, &Node{Tag: "a", Key: address, Children: inline(words)})
			plain = i + size
			i = plain - 1
			continue
		}
		for _, m := range marks {
			if !strings.HasPrefix(text[i:], m.mark) {
				continue
			}
			inner := text[i+len(m.mark):]
			end := strings.Index(inner, m.mark)
			// "2 * 3" is no emphasis: a mark touches what it encloses.
			if end <= 0 || inner[0] == ' ' || inner[end-1] == ' ' {
				continue
			}
			if plain < i {
				out = append(out, &Node{Text: text[plain:i]})
			}
			if m.tag == "code" {
				out = append(out, el("code", inner[:end]))
			} else {
				out = append(out, el(m.tag, inline(inner[:end])))
			}
			plain = i + end + 2*len(m.mark)
			i = plain - 1
			break
		}
	}
	if plain < len(text) {
		out = append(out, &Node{Text: text[plain:]})
	}
	return out
}

// link reads a step at the beginning of a text; size is 0 if there is none.
func link(text string) (words, address string, size int) {
	if !strings.HasPrefix(text, "[") {
		return "", "", 0
	}
	words, rest, _ := strings.Cut(text[1:], "](")
	address, _, closed := strings.Cut(rest, ")")
	if !closed || address == "" || address[0] != '?' && address[0] != '#' || words == "" || strings.ContainsAny(words, "[]") {
		return "", "", 0
	}
	return words, address, len("[]()") + len(words) + len(address)
}
