package plain

import (
	"regexp"
	"strings"
)

// Dubbo's telnet reads arguments by fastjson, which takes more than JSON, and people's
// notes are full of it: {id: 7L, 'tags': Set['tea'],}.

// loose finds a text in double or in single quotes, a word with what follows it, or a comma
// before an end. Only the first is JSON already; it is found so that nothing within it is.
var loose = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[\pL\w$.+-]+\s*[:\[]?|,\s*[\]}]`)

var requoted = strings.NewReplacer(`\\`, `\\`, `\'`, `'`, `\"`, `\"`, `"`, `\"`)

// strict makes JSON of what fastjson takes. What that refuses is left for parse to refuse.
func strict(text string) string {
	return loose.ReplaceAllStringFunc(text, func(found string) string {
		rest, last := found[:len(found)-1], found[len(found)-1:]
		switch first := found[0]; {
		case first == '"':
		case first == '\'':
			return `"` + requoted.Replace(rest[1:]) + `"`
		case first == ',':
			return last
		case last == ":":
			return `"` + strings.TrimSpace(rest) + `":`
		case found == "Set[" || found == "TreeSet[":
			return last
		case first == '-' || first >= '0' && first <= '9':
			return strings.TrimRight(found, "LSBFD \t") // Java's kinds of numbers
		}
		return found
	})
}
