package maelstrom

import (
	"bytes"
	"encoding/json"
	"regexp"
	"unicode/utf8"
)

// Canonical is one text for all ways to write a value: all fields in the order of their names,
// and one spelling of each string. 1, 1.0 and "1" stay three values.
func Canonical(value json.RawMessage) []byte {
	if !bytes.ContainsAny(value, "{\\<>&\u2028\u2029") || !utf8.Valid(value) {
		return compact(value) // decoding would change nothing else, or lose bytes
	}
	d := json.NewDecoder(bytes.NewReader(hideHalves(value)))
	d.UseNumber()
	var v any
	if d.Decode(&v) != nil {
		return value
	}
	b, _ := json.Marshal(v) // it came from JSON
	return restoreHalves(b)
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
