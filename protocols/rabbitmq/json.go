package rabbitmq

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"grapevine/protocols/amqp"
)

// JSON, as far as definitions have it. encoding/json would be 80 KB of the download of
// every lab in which RabbitMQ runs; the tests compare this with it.

// maxJSONDepth is how deep objects and lists may lie in one another: no deeper than AMQP's tables, as which a broker keeps them.
const maxJSONDepth = 32

// jsonReader reads a text. Its first error stays.
type jsonReader struct {
	text []byte
	at   int
	err  error
}

// readJSON makes an object a table, in the order of its names, and a list an array.
// Numbers are an int64, or an amqp.Float64. at is where an error is.
func readJSON(text []byte) (value any, at int, err error) {
	r := jsonReader{text: text}
	value = r.value(0)
	if r.space(); r.at < len(text) {
		r.fail("there is more behind its end")
	}
	return value, r.at, r.err
}

func (r *jsonReader) fail(why string) {
	if r.err == nil {
		r.err = errors.New(why)
	}
}

func (r *jsonReader) space() {
	for r.at < len(r.text) && (r.text[r.at] == ' ' || r.text[r.at] == '\n' || r.text[r.at] == '\r' || r.text[r.at] == '\t') {
		r.at++
	}
}

// takes skips spaces, and then a character if it is the next one.
func (r *jsonReader) takes(c byte) bool {
	if r.space(); r.err != nil || r.at >= len(r.text) || r.text[r.at] != c {
		return false
	}
	r.at++
	return true
}

func (r *jsonReader) expect(c byte) {
	if !r.takes(c) {
		r.fail("a " + strconv.QuoteRune(rune(c)) + " is missing")
	}
}

func (r *jsonReader) value(depth int) any {
	switch {
	case depth > maxJSONDepth:
		r.fail("it is nested too deep")
	case r.takes('{'):
		return r.object(depth + 1)
	case r.takes('['):
		all := amqp.Array{}
		for more := !r.takes(']'); more && r.err == nil; {
			all = append(all, r.value(depth+1))
			if more = r.takes(','); !more {
				r.expect(']')
			}
		}
		return all
	case r.takes('"'):
		return r.string()
	}
	return r.word()
}

func (r *jsonReader) object(depth int) amqp.Table {
	t := amqp.Table{}
	for more := !r.takes('}'); more && r.err == nil; {
		r.expect('"')
		name := r.string()
		r.expect(':')
		t = append(t, amqp.Entry{Name: name, Value: r.value(depth)})
		if more = r.takes(','); !more {
			r.expect('}')
		}
	}
	// Of a name that comes twice the last counts.
	slices.Reverse(t)
	t = inOrder(t)
	return slices.CompactFunc(t, func(a, b amqp.Entry) bool { return a.Name == b.Name })
}

// word reads what has no quotation marks.
func (r *jsonReader) word() any {
	from := r.at
	for r.at < len(r.text) && (r.text[r.at] >= '0' && r.text[r.at] <= '9' || r.text[r.at] >= 'a' && r.text[r.at] <= 'z' || slices.Contains([]byte("+-.E"), r.text[r.at])) {
		r.at++
	}
	switch word := string(r.text[from:r.at]); word {
	case "null":
		return nil
	case "true", "false":
		return word == "true"
	default:
		if n, ok := readNumber(word); ok {
			return n
		}
	}
	r.at = from
	r.fail("a value is missing")
	return nil
}

// string reads what stands behind a quotation mark.
func (r *jsonReader) string() string {
	var s []byte
	for r.err == nil && r.at < len(r.text) {
		c := r.text[r.at]
		r.at++
		switch {
		case c == '"':
			return string(s)
		case c < ' ':
			r.fail("a text has a line break, or another sign that is to be escaped")
		case c == '\\':
			s = utf8.AppendRune(s, r.escaped())
		default:
			s = append(s, c)
		}
	}
	r.fail("a text has no end")
	return ""
}

const (
	escapes = `"\/bfnrt`
	escaped = "\"\\/\b\f\n\r\t"
)

// escaped reads what stands behind a backslash.
func (r *jsonReader) escaped() rune {
	if r.at < len(r.text) {
		c := r.text[r.at]
		r.at++
		if i := slices.Index([]byte(escapes), c); i >= 0 {
			return rune(escaped[i])
		}
		if c == 'u' {
			first := r.unit()
			if utf16.IsSurrogate(first) && r.at+1 < len(r.text) && r.text[r.at] == '\\' && r.text[r.at+1] == 'u' {
				before := r.at
				r.at += 2
				if both := utf16.DecodeRune(first, r.unit()); both != utf8.RuneError {
					return both
				}
				r.at = before // it stands for itself
			}
			return first // AppendRune makes one half the sign for what cannot be read
		}
	}
	r.fail("a text has a backslash before what needs none")
	return 0
}

// unit reads four digits.
func (r *jsonReader) unit() rune {
	if r.at+4 <= len(r.text) {
		if n, err := strconv.ParseUint(string(r.text[r.at:r.at+4]), 16, 16); err == nil {
			r.at += 4
			return rune(n)
		}
	}
	r.fail(`a text has a \u without four digits`)
	return 0
}

// inOneLine is appendJSON's depth where there are to be no line breaks.
const inOneLine = -1

// appendJSON writes a value that lies in so many others, each on lines of its own. The
// entries of tables stand in their order.
func appendJSON(dst []byte, value any, depth int) []byte {
	switch v := value.(type) {
	case nil:
		return append(dst, "null"...)
	case bool:
		return strconv.AppendBool(dst, v)
	case string:
		return appendJSONString(dst, v)
	case []byte:
		return appendJSONString(dst, string(v))
	case amqp.Time:
		return strconv.AppendUint(dst, uint64(v), 10)
	case amqp.Decimal:
		return fmt.Appendf(dst, `{"Scale":%d,"Value":%d}`, v.Scale, v.Value)
	case amqp.Array:
		dst = append(dst, '[')
		for i, one := range v {
			dst = appendJSON(nextLine(dst, i, depth), one, within(depth))
		}
		return append(lastLine(dst, len(v), depth), ']')
	case amqp.Table:
		dst = append(dst, '{')
		for i, e := range v {
			if dst = append(appendJSONString(nextLine(dst, i, depth), e.Name), ':'); depth != inOneLine {
				dst = append(dst, ' ')
			}
			dst = appendJSON(dst, e.Value, within(depth))
		}
		return append(lastLine(dst, len(v), depth), '}')
	}
	if n, ok := amqp.Integer(value); ok {
		return strconv.AppendInt(dst, n, 10)
	}
	return appendFraction(dst, value)
}

func within(depth int) int {
	if depth == inOneLine {
		return depth
	}
	return depth + 1
}

// nextLine begins the i-th entry of what lies so deep.
func nextLine(dst []byte, i, depth int) []byte {
	if i > 0 {
		dst = append(dst, ',')
	}
	return lastLine(dst, 1, within(depth))
}

// lastLine begins the line on which it ends, if it has had any entries.
func lastLine(dst []byte, entries, depth int) []byte {
	if entries == 0 || depth == inOneLine {
		return dst
	}
	return append(append(dst, '\n'), strings.Repeat("  ", depth)...)
}

func appendJSONString(dst []byte, s string) []byte {
	dst = append(dst, '"')
	for _, c := range s {
		switch i := slices.Index([]byte(escaped), byte(c)); {
		case c < utf8.RuneSelf && i >= 0 && c != '/':
			dst = append(dst, '\\', escapes[i])
		case c < ' ', c == '<', c == '>', c == '&', c == '\u2028', c == '\u2029': // so that it can stand in a page
			dst = fmt.Appendf(dst, `\u%04x`, c)
		default:
			dst = utf8.AppendRune(dst, c)
		}
	}
	return append(dst, '"')
}
