package maelstrom

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Canonical is one text for all ways to write a value: all fields in the order of their names,
// and one spelling of each string. 1, 1.0 and "1" stay three values.
func Canonical(value json.RawMessage) []byte {
	if !bytes.ContainsAny(value, "{\\<>&\u2028\u2029") || !utf8.Valid(value) {
		return compact(value) // decoding would change nothing else, or lose bytes
	}
	var valid json.RawMessage
	if json.NewDecoder(bytes.NewReader(hideHalves(value))).Decode(&valid) != nil {
		return value
	}
	return restoreHalves(rewrite(valid))
}

// member is an item of a list, or a field of an object with its name, as Canonical writes it.
type member struct {
	name string
	text []byte
}

// rewrite writes valid JSON as json.Marshal would write its value. It does not recurse:
// thousands of levels would overflow a browser's stack.
func rewrite(value []byte) []byte {
	members := []member{{}} // of all lists and objects that are open; the last is being written
	var open []int          // where each one's members begin
	var latest string
	for i := 0; i < len(value); i++ {
		m := &members[len(members)-1]
		switch c := value[i]; c {
		case ' ', '\t', '\r', '\n':
		case '"':
			end := endOfString(value, i)
			_ = json.Unmarshal(value[i:end+1], &latest) // it is valid
			spelled, _ := json.Marshal(latest)
			m.text, i = append(m.text, spelled...), end
		case ':':
			m.name, m.text = latest, append(m.text, c)
		case '[', '{':
			m.text = append(m.text, c)
			open, members = append(open, len(members)), append(members, member{})
		case ',':
			members = append(members, member{})
		case ']', '}':
			from := open[len(open)-1]
			members[from-1].close(members[from:], c)
			open, members = open[:len(open)-1], slices.Delete(members, from, len(members))
		default:
			m.text = append(m.text, c)
		}
	}
	return members[0].text
}

// close ends the list or object that m has begun. Of fields with one name, the last counts.
func (m *member) close(inner []member, bracket byte) {
	slices.SortStableFunc(inner, func(a, b member) int { return strings.Compare(a.name, b.name) })
	for i, each := range inner {
		if i == len(inner)-1 {
			m.text = append(append(m.text, each.text...), bracket)
		} else if bracket == ']' || each.name != inner[i+1].name {
			m.text = append(append(m.text, each.text...), ',')
		}
	}
}

// encoding/json reads every lone half of a surrogate pair as the same character. So a half passes
// through it as a NUL and four digits, \u0000d83c, and so does NUL itself.
// Both expressions also match \\, whose second backslash begins no escape.
var (
	toHide    = regexp.MustCompile(`(?i)\\\\|\\ud[89ab]..\\ud[c-f]..|\\ud[89a-f]..|\\u0000`)
	toRestore = regexp.MustCompile(`(\\\\)|(\\u)0000`)
)

func hideHalves(value []byte) []byte {
	return toHide.ReplaceAllFunc(value, func(escape []byte) []byte {
		if len(escape) != len(`\u0000`) { // a backslash, or a whole pair
			return escape
		}
		return append([]byte(`\u0000`), bytes.ToLower(escape[2:])...)
	})
}

func restoreHalves(value []byte) []byte { return toRestore.ReplaceAll(value, []byte("$1$2")) }

// same reports whether two values are equal. The fields of an object may come in any order:
// some languages write them in another one each time. A character may be escaped or not:
// read itself answers with < escaped.
func same(a, b json.RawMessage) bool {
	a, b = compact(orNull(a)), compact(orNull(b))
	if bytes.Equal(a, b) {
		return true
	}
	mayBeReordered := len(a) == len(b) && bytes.IndexByte(a, '{') >= 0
	hasEscapes := bytes.IndexByte(a, '\\') >= 0 || bytes.IndexByte(b, '\\') >= 0
	return (mayBeReordered || hasEscapes) && bytes.Equal(Canonical(a), Canonical(b))
}

// orNull reads a field that a request leaves out as null, as Maelstrom does.
func orNull(value json.RawMessage) json.RawMessage {
	if len(value) == 0 {
		return json.RawMessage("null")
	}
	return value
}

func compact(value json.RawMessage) []byte {
	var b bytes.Buffer
	if json.Compact(&b, value) != nil {
		return value
	}
	return b.Bytes()
}
