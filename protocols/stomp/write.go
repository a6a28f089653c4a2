package stomp

import (
	"bytes"
	"strconv"
	"strings"
)

// Append writes a frame behind dst. A body that holds a NUL gets the
// content-length that it needs, if the frame has none. The frame ends by NUL
// and a new line, so that a person can read what was written.
//
// Where a version has no escapes, a line's end within a header becomes a
// space: a value must not be able to inject a header. A colon in a name
// is escaped even there, or the header would be read as another.
func Append(dst []byte, v Version, f *Frame) []byte {
	dst = append(append(dst, f.Command...), '\n')
	escapes := escapesOf(v, f.Command)
	for _, h := range f.Headers {
		if escapes == "" {
			h.Name = strings.ReplaceAll(h.Name, ":", `\c`)
		}
		dst = appendEscaped(dst, h.Name, escapes)
		dst = append(dst, ':')
		dst = append(appendEscaped(dst, h.Value, escapes), '\n')
	}
	if bytes.IndexByte(f.Body, 0) >= 0 {
		if _, ok := f.Look("content-length"); !ok {
			dst = append(dst, "content-length:"...)
			dst = append(strconv.AppendInt(dst, int64(len(f.Body)), 10), '\n')
		}
	}
	dst = append(dst, '\n')
	return append(append(dst, f.Body...), 0, '\n')
}

// escapesOf is the letters that may stand behind a backslash in a frame's
// headers, each at the place of what it stands for in escaped.
func escapesOf(v Version, command string) string {
	if command == "CONNECT" || command == "CONNECTED" || command == "STOMP" {
		return ""
	}
	return [...]string{V10: "", V11: `\nc`, V12: `\ncr`}[v]
}

const escaped = "\\\n:\r"

func appendEscaped(dst []byte, s, escapes string) []byte {
	for i := range len(s) {
		c := s[i]
		at := bytes.IndexByte([]byte(escaped), c)
		switch {
		case at < 0:
			dst = append(dst, c)
		case at < len(escapes):
			dst = append(dst, '\\', escapes[at])
		case c == '\n':
			dst = append(dst, ' ')
		default:
			dst = append(dst, c)
		}
	}
	return dst
}
