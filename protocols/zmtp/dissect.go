package zmtp

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"
	"unicode"
	"unicode/utf8"

	"grapevine/protocols/field"
)

// Dissector shows people what one side of a connection said.
type Dissector struct{}

// Dissect names every byte of one direction of a connection, from its beginning on
// or from that of a frame. Both directions look alike. What is cut off at the end is
// shown as far as it came. It takes any bytes, and each is in exactly one leaf.
func (Dissector) Dissect(said []byte) []field.Field {
	d := dissector{said: said}
	if len(said) > 0 && said[0] == signature[0] {
		d.greeting()
	}
	for d.at < len(said) {
		d.frame()
	}
	return d.fields
}

// dissector walks along the bytes; at is where it is. What it finds goes to fields.
type dissector struct {
	said   []byte
	at     int
	fields []field.Field
}

// leaf names up to n bytes. There may be none left, and then it names nothing.
func (d *dissector) leaf(name string, n int, show func(b []byte) string) {
	b := d.said[d.at:min(d.at+n, len(d.said))]
	if len(b) == 0 {
		return
	}
	f := field.Field{Name: name, Offset: d.at, Length: len(b)}
	if len(b) < n {
		f.Value = fmt.Sprintf("%d of %d bytes", len(b), n)
	} else {
		f.Value = show(b)
	}
	d.fields = append(d.fields, f)
	d.at += len(b)
}

// group puts what inside finds under a name, with the value that inside returns.
func (d *dissector) group(name string, inside func() (value string)) {
	above, from := d.fields, d.at
	d.fields = nil
	f := field.Field{Name: name, Offset: from}
	f.Value = inside()
	f.Length, f.Children = d.at-from, d.fields
	d.fields = append(above, f)
}

func (d *dissector) greeting() {
	d.group("greeting", func() string {
		d.leaf("signature", signatureBytes, hex)
		old := d.at < len(d.said) && d.said[d.at] < 3
		d.leaf("version-major", 1, digit)
		if old {
			d.leaf("socket-type", 1, func(b []byte) string {
				if int(b[0]) < len(SocketTypes) {
					return SocketTypes[b[0]].Name
				}
				return digit(b)
			})
			return "ZMTP 2.0"
		}
		d.leaf("version-minor", 1, digit)
		mechanism := ""
		d.leaf("mechanism", mechanismBytes-oldBytes, func(b []byte) string {
			mechanism = text(bytes.TrimRight(b, "\x00"))
			return mechanism
		})
		d.leaf("as-server", 1, digit)
		d.leaf("filler", greetingBytes-mechanismBytes-1, func(b []byte) string { return fmt.Sprintf("%d bytes", len(b)) })
		return "ZMTP 3 " + mechanism
	})
}

func (d *dissector) frame() {
	flags, size, n := header(d.said[d.at:])
	if n == 0 { // cut off
		long := d.said[d.at]&flagLong != 0
		d.group("frame", func() string {
			d.leaf("flags", 1, showFlags)
			if long {
				d.leaf("length", 8, number64)
			}
			return ""
		})
		return
	}
	name := "message"
	if flags&flagCommand != 0 {
		name = "command"
	}
	d.group(name, func() string {
		d.leaf("flags", 1, showFlags)
		d.leaf("length", n-1, number64)
		left := len(d.said) - d.at
		whole := size <= uint64(left)
		if whole {
			left = int(size)
		}
		body := d.said[d.at : d.at+left]
		switch {
		case !whole:
			d.leaf("body", left, text)
			return fmt.Sprintf("%d of %d bytes", left, size)
		case flags&flagCommand != 0:
			return d.command(body)
		}
		d.leaf("body", left, text)
		return text(body)
	})
}

// command names the parts of one. What does not fit its name is shown as it is.
func (d *dissector) command(b []byte) string {
	end := d.at + len(b)
	name, body, ok := command(b)
	if !ok {
		d.leaf("body", len(b), text)
		return text(b)
	}
	d.leaf("name", len(b)-len(body), func([]byte) string { return name })
	switch name {
	case "READY", "INITIATE":
		for d.at < end {
			key, value, _, ok := property(d.said[d.at:end])
			if !ok {
				break
			}
			d.group("property", func() string {
				d.leaf("name", 1+len(key), func([]byte) string { return key })
				d.leaf("length", 4, number64)
				d.leaf("value", len(value), text)
				return key + ": " + text(value)
			})
		}
	case "HELLO":
		for _, part := range [...]string{"username", "password"} {
			if value, _, ok := short(d.said[d.at:end]); ok {
				d.leaf(part, 1+len(value), func([]byte) string { return text([]byte(value)) })
			}
		}
	case "ERROR":
		if reason, _, ok := short(d.said[d.at:end]); ok {
			d.leaf("reason", 1+len(reason), func([]byte) string { return text([]byte(reason)) })
		}
	case "PING":
		if end-d.at >= 2 {
			d.leaf("ttl", 2, func(b []byte) string {
				ttl := binary.BigEndian.Uint16(b)
				return fmt.Sprintf("%d.%d s", ttl/10, ttl%10)
			})
		}
		d.leaf("context", end-d.at, text)
	case "PONG":
		d.leaf("context", end-d.at, text)
	case "SUBSCRIBE", "CANCEL":
		d.leaf("subscription", end-d.at, text)
		return name + " " + text(body)
	}
	d.leaf("body", end-d.at, text)
	return name
}

func showFlags(b []byte) string {
	shown := ""
	for i, name := range [...]string{"more", "long", "command"} {
		if b[0]&(1<<i) != 0 {
			shown += ", " + name
		}
	}
	if shown == "" {
		return "last part"
	}
	return shown[2:]
}

func digit(b []byte) string { return fmt.Sprint(b[0]) }
func hex(b []byte) string   { return fmt.Sprintf("% x", b) }

func number64(b []byte) string {
	var long [8]byte
	copy(long[8-len(b):], b)
	return strconv.FormatUint(binary.BigEndian.Uint64(long[:]), 10)
}

// maxShownBytes is how much of a text is shown.
const maxShownBytes = 64

// text shows bytes as what they are most likely: text, or numbers.
func text(b []byte) string {
	shown, more := shorten(b, maxShownBytes)
	letters := 0
	for _, r := range string(shown) {
		if unicode.IsPrint(r) && r != utf8.RuneError {
			letters += utf8.RuneLen(r)
		}
	}
	if 2*letters >= len(shown) {
		quoted := strconv.Quote(string(shown))
		return quoted[1:len(quoted)-1] + more
	}
	shown, more = shorten(b, maxShownBytes/2)
	return hex(shown) + more
}

// shorten returns the first bytes, and what is said behind them if there are more.
func shorten(b []byte, most int) (shown []byte, more string) {
	if len(b) <= most {
		return b, ""
	}
	return b[:most], fmt.Sprintf(" ... (%d bytes)", len(b))
}
