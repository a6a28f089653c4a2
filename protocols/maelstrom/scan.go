package maelstrom

import "bytes"

// Fields calls visit for each field of a body, in their order. It trusts that the body is
// JSON, and does not look into values: so it is much faster than to read it all.
func Fields(body []byte, visit func(name, value []byte)) {
	var name []byte
	depth, from := 0, 0
	for i := 0; i < len(body); i++ {
		switch body[i] {
		case '"':
			i = endOfString(body, i)
		case '{', '[':
			if depth++; depth == 1 {
				from = i + 1
			}
		case ':':
			if depth == 1 {
				name, from = bytes.TrimSpace(body[from:i]), i+1
			}
		case ',', '}', ']':
			if depth == 1 && name != nil {
				visit(bytes.Trim(name, `"`), bytes.TrimSpace(body[from:i]))
				name = nil
			}
			if depth == 1 {
				from = i + 1
			}
			if body[i] != ',' {
				depth--
			}
		}
	}
}

// Items does the same for the values in a list. What is no list has none.
func Items(list []byte, visit func(value []byte)) {
	if len(list) == 0 || list[0] != '[' {
		return
	}
	depth, from := 0, 1
	for i := 0; i < len(list); i++ {
		switch list[i] {
		case '"':
			i = endOfString(list, i)
		case '{', '[':
			depth++
		case ',', '}', ']':
			if depth == 1 {
				if value := bytes.TrimSpace(list[from:i]); len(value) > 0 {
					visit(value)
				}
				from = i + 1
			}
			if list[i] != ',' {
				depth--
			}
		}
	}
}

// endOfString is where the quote stands that closes the one at i.
func endOfString(text []byte, i int) int {
	for i++; i < len(text) && text[i] != '"'; i++ {
		if text[i] == '\\' {
			i++
		}
	}
	return i
}
