package stompclient

import (
	"bytes"
	"strconv"
)

// Kinds are the kinds of packets that frames make, by their command; "" is that of a
// heart-beat.
type Kinds map[string]uint8

// Mark tells what a frame is, and where it ends. Commands that are not in the table are
// of the kind of CONNECT.
func (k Kinds) Mark(b []byte) (kind uint8, length int) {
	if b[0] == '\n' {
		return k[""], 1
	}
	command, _, _ := bytes.Cut(b, []byte{'\n'})
	kind, ok := k[string(command)]
	if !ok {
		kind = k["CONNECT"]
	}
	head := bytes.Index(b, []byte("\n\n"))
	if head < 0 {
		return kind, len(b)
	}
	length = head + 2
	if _, rest, ok := bytes.Cut(b[:head+1], []byte("\ncontent-length:")); ok {
		value, _, _ := bytes.Cut(rest, []byte{'\n'})
		if n, err := strconv.Atoi(string(value)); err == nil && n >= 0 && n <= len(b)-length-2 {
			return kind, length + n + 2
		}
	}
	if end := bytes.IndexByte(b[length:], 0); end >= 0 {
		return kind, min(length+end+2, len(b))
	}
	return kind, len(b)
}

// Heard does nothing: a frame says what it is.
func (Kinds) Heard([]byte) {}
