package stomp

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/field"
)

// Dissect shows one direction of a connection from a frame's beginning on: its
// frames, each header as it stands on the wire, and the heart-beats between
// them. What is cut off at the end is shown as far as it came. It takes any
// bytes, and every one is in exactly one leaf.
func Dissect(stream []byte) []field.Field {
	d := dissector{stream: stream}
	for d.at < len(stream) {
		if n := lineEnd(stream[d.at:]); n > 0 {
			d.add(&d.top, "heart-beat", "", n)
			continue
		}
		d.frame()
	}
	return d.top
}

// lineEnd is how many bytes of a line's end b begins with.
func lineEnd(b []byte) int {
	switch {
	case b[0] == '\n':
		return 1
	case len(b) > 1 && b[0] == '\r' && b[1] == '\n':
		return 2
	}
	return 0
}

// dissector walks along the bytes; at is where it is.
type dissector struct {
	stream []byte
	at     int
	top    []field.Field
}

func (d *dissector) add(to *[]field.Field, name, value string, n int) {
	*to = append(*to, field.Field{Name: name, Value: value, Offset: d.at, Length: n})
	d.at += n
}

func (d *dissector) frame() {
	f := field.Field{Offset: d.at}
	length, whole := -1, false
	for first := true; d.at < len(d.stream); first = false {
		rest := d.stream[d.at:]
		if n := lineEnd(rest); n > 0 {
			d.add(&f.Children, "end of headers", "", n)
			whole = true
			break
		}
		line, _, ended := bytes.Cut(rest, []byte{'\n'})
		n := len(line)
		text := strings.TrimSuffix(string(line), "\r")
		if ended {
			n++
		} else {
			text += " (cut off)"
		}
		if first {
			f.Name = text
			d.add(&f.Children, "command", text, n)
			continue
		}
		name, value, _ := strings.Cut(text, ":")
		switch {
		case name == "content-length" && length < 0 && hasBody(f.Name):
			if bytes, err := strconv.Atoi(strings.TrimSpace(value)); err == nil && bytes >= 0 {
				length = bytes
			}
		case name == "destination" && f.Value == "":
			f.Value = value
		}
		d.add(&f.Children, name, value, n)
	}
	if whole {
		d.body(&f.Children, length)
	}
	f.Length = d.at - f.Offset
	d.top = append(d.top, f)
}

// maxShownBytes is how much of a body is shown.
const maxShownBytes = 256

// body shows what stands behind the headers, up to and with the NUL.
func (d *dissector) body(to *[]field.Field, length int) {
	rest := d.stream[d.at:]
	if length < 0 {
		if length = bytes.IndexByte(rest, 0); length < 0 {
			length = len(rest)
		}
	}
	if n := min(length, len(rest)); n > 0 {
		value := strings.ToValidUTF8(string(rest[:min(n, maxShownBytes)]), ".")
		switch {
		case n < length:
			value += fmt.Sprintf(" (%d of %d bytes)", n, length)
		case n > maxShownBytes:
			value += fmt.Sprintf("... (%d bytes)", n)
		}
		d.add(to, "body", value, n)
	}
	if d.at == len(d.stream) {
		return
	}
	if d.stream[d.at] != 0 {
		d.add(to, "not understood", "a NUL was to be here", len(d.stream)-d.at)
		return
	}
	d.add(to, "NUL", "end of frame", 1)
	if d.at < len(d.stream) {
		if n := lineEnd(d.stream[d.at:]); n > 0 {
			d.add(to, "end of line", "", n)
		}
	}
}
