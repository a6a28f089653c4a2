package thrift

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/field"
	"grapevine/protocols/thrift/wire"
)

// Dissector shows what went over a connection.
type Dissector struct {
	Protocol  wire.Protocol
	Transport Transport
	// Describe, if any, says what the arguments or the result of a method are.
	Describe func(method string, result bool) *Description
	// Method, if any, tells of which method a call was: answers name it without
	// the service that stands in front of it in a call.
	Method func(seq int32) string
}

// Dissect shows one direction of a connection from a message's beginning on. What
// is cut off at the end is shown as far as it came. It takes any bytes, and every
// one is in exactly one leaf.
//
// Messages that end long before the bytes do are one field each: who looks at a
// connection looks at its end, and it may have carried megabytes.
func (d Dissector) Dissect(said []byte, fromClient bool) []field.Field {
	s := dissection{Dissector: d, said: said, end: len(said)}
	if d.Transport == Framed {
		s.frames = newFramed(d.Protocol, defaultMaxMessageBytes)
	}
	var top []field.Field
	for s.at < len(said) {
		f := field.Field{Name: "message", Offset: s.at}
		s.protocol, s.end, s.short, s.fault = d.Protocol, len(said), false, ""
		s.message(&f, fromClient)
		f.Length = s.at - f.Offset
		if s.at < len(said)-detailBytes {
			f.Children = nil
		}
		top = append(top, f)
	}
	return top
}

// detailBytes is how far from the end messages are shown with their parts.
const detailBytes = 256 << 10

// dissection walks along the bytes; at is where it is.
type dissection struct {
	Dissector
	said     []byte
	at       int
	end      int // of the message, as far as it is there
	protocol wire.Protocol
	short    bool // there would be more
	fault    string
	frames   *framed // finds the framed transport's messages; nil: each frame is taken for one
}

// leaf shows the next n bytes, if there are any.
func (s *dissection) leaf(to *[]field.Field, name, value string, n int) {
	if n = min(n, s.end-s.at); n > 0 {
		*to = append(*to, field.Field{Name: name, Value: value, Offset: s.at, Length: n})
		s.at += n
	}
}

// number shows one of n bytes; false: it is not all there.
func (s *dissection) number(to *[]field.Field, name string, n int) (v uint32, ok bool) {
	if s.end-s.at < n {
		s.short = true
		return 0, false
	}
	for _, b := range s.said[s.at : s.at+n] {
		v = v<<8 | uint32(b)
	}
	s.leaf(to, name, strconv.FormatUint(uint64(v), 10), n)
	return v, true
}

// rest shows what nothing could be made of.
func (s *dissection) rest(to *[]field.Field) {
	switch {
	case s.fault != "":
		s.leaf(to, "not understood", s.fault, s.end-s.at)
	case s.short:
		s.leaf(to, "cut off", "", s.end-s.at)
	default:
		s.leaf(to, "left over", "", s.end-s.at)
	}
}

// message shows one, with what its transport puts around it.
func (s *dissection) message(f *field.Field, fromClient bool) {
	if s.frames != nil {
		s.framedMessage(f, fromClient)
		return
	}
	to := &f.Children
	if s.Transport == Buffered || s.Transport == Header && s.isMessage() {
		s.body(f, fromClient)
		if s.short || s.fault != "" {
			s.rest(to) // nobody knows where the next would begin
		}
		return
	}
	understood := false
	if s.Transport == HTTP {
		if ended, chunked := s.httpHead(f); chunked {
			s.chunks(f, fromClient)
		} else {
			understood = ended
		}
	} else if n, ok := s.number(to, "frame length", frameHead); ok {
		s.within(int(n))
		understood = s.Transport == Framed || s.isMessage() || s.header(to)
	}
	if understood && s.at < s.end {
		s.body(f, fromClient)
	}
	s.rest(to)
}

// framedMessage shows the next message that the receiver finds in the frames. One that is
// spread over several is shown without its fields.
func (s *dissection) framedMessage(f *field.Field, fromClient bool) {
	to, left := &f.Children, s.frames.left
	m, err := s.frames.next(s.said[s.at:])
	end := len(s.said)
	if m.bytes > 0 {
		end = s.at + m.bytes
	}
	if err != nil { // the receiver gives up here, but later frames may still be readable
		s.frames = nil
	}
	for isFirst := true; s.at < end; isFirst = false {
		if s.end = end; !isFirst || left == 0 {
			n, ok := s.number(to, "frame length", frameHead)
			if !ok {
				break
			}
			left = int(n)
		}
		s.within(left)
		s.end = min(s.end, end)
		inOneFrame := isFirst && s.end == end && len(m.message) <= end-s.at
		if s.at < s.end && (inOneFrame || err != nil) {
			s.body(f, fromClient)
			s.rest(to)
			return
		}
		s.leaf(to, "part of a message", "", s.end-s.at)
	}
	s.rest(to)
	title(f, wire.NewReader(s.protocol, m.message))
}

// isMessage says whether a message without a header begins here, as the header
// transport finds out.
func (s *dissection) isMessage() bool {
	p, ok := protocolOf(s.said[s.at:s.end])
	if ok {
		s.protocol = p
	}
	return ok
}

// within sets the end of what has n bytes.
func (s *dissection) within(n int) {
	if s.short = n > len(s.said)-s.at; !s.short {
		s.end = s.at + n
	}
}

// httpHead shows the lines in front of a message, and says whether they are all there,
// and whether chunks follow.
func (s *dissection) httpHead(f *field.Field) (ended, chunked bool) {
	length := 0
	for isFirst := true; s.at < s.end; isFirst = false {
		line, _, whole := bytes.Cut(s.said[s.at:], []byte("\r\n"))
		text, n := show(line), len(line)+2
		name, value, isField := strings.Cut(text, ":")
		switch {
		case !whole:
			s.leaf(&f.Children, "cut off", text, n)
			return false, false
		case isFirst:
			s.leaf(&f.Children, "first line", text, n)
		case len(line) == 0:
			s.leaf(&f.Children, "end of head", "", n)
			if !chunked {
				s.within(length)
			}
			return true, chunked
		case isField:
			if value = strings.TrimSpace(value); strings.EqualFold(name, "content-length") {
				length, _ = strconv.Atoi(value)
				length = max(length, 0)
			}
			chunked = chunked || strings.EqualFold(name, "transfer-encoding")
			s.leaf(&f.Children, name, value, n)
		default:
			s.leaf(&f.Children, "not understood", text, n)
		}
	}
	return false, false
}

// chunks shows a body that comes in them (RFC 9112 section 7.1). A message that is spread
// over several is shown without its fields.
func (s *dissection) chunks(f *field.Field, fromClient bool) {
	to := &f.Children
	for isFirst := true; ; isFirst = false {
		line, rest, whole := bytes.Cut(s.said[s.at:], []byte("\r\n"))
		if s.short = !whole; s.short {
			return
		}
		digits, _, _ := strings.Cut(string(line), ";") // an extension may follow
		length, err := strconv.ParseUint(strings.TrimSpace(digits), 16, 31)
		if err != nil {
			s.fault = "no length of a chunk"
			return
		}
		n := int(length)
		s.leaf(to, "chunk length", strconv.Itoa(n), len(line)+2)
		switch {
		case n == 0:
			trailers := bytes.Index(s.said[s.at-2:], []byte("\r\n\r\n"))
			if s.short = trailers < 0; !s.short {
				s.within(trailers + 2)
				s.leaf(to, "end of chunks", "", s.end-s.at)
			}
			return
		case isFirst && bytes.HasPrefix(rest[min(n, len(rest)):], []byte("\r\n0\r\n")):
			s.within(n)
			s.body(f, fromClient)
			s.rest(to)
			s.end, s.fault = len(s.said), ""
		default:
			s.leaf(to, "part of a message", "", n)
		}
		s.leaf(to, "end of chunk", "", 2)
	}
}

// header shows what the header transport puts in front of a message; false: that
// cannot be read.
func (s *dissection) header(to *[]field.Field) bool {
	switch {
	case s.end-s.at < headerFixed:
		s.short = true
		return false
	case binary.BigEndian.Uint16(s.said[s.at:]) != headerMagic:
		s.fault = "neither a header nor a message"
		return false
	}
	s.leaf(to, "magic", "0FFF", 2)
	s.number(to, "flags", 2)
	s.number(to, "sequence ID", 4)
	words, _ := s.number(to, "header size", 2)
	end := s.end
	s.end = min(s.at+4*int(words), end)
	sealed := ""
	s.varint(to, "protocol", func(v int) string {
		if v >= len(headerProtocols) {
			sealed = "unknown protocol"
			return strconv.Itoa(v)
		}
		s.protocol = headerProtocols[v]
		return s.protocol.String()
	})
	for n := s.varint(to, "transforms", strconv.Itoa); n > 0 && s.at < s.end; n-- {
		s.varint(to, "transform", func(v int) string {
			if sealed = "transformed"; v == transformZlib {
				return "zlib"
			}
			return strconv.Itoa(v)
		})
	}
	for s.at < s.end && s.said[s.at] == infoKeyValue {
		s.leaf(to, "info", "key and value", 1)
		for n := s.varint(to, "headers", strconv.Itoa); n > 0 && s.at < s.end; n-- {
			s.varintText(to, "key")
			s.varintText(to, "value")
		}
	}
	s.leaf(to, "padding", "", s.end-s.at)
	if s.end = end; sealed != "" {
		s.leaf(to, "message", sealed, s.end-s.at)
	}
	return sealed == ""
}

// varint shows a number; 0 if there is none.
func (s *dissection) varint(to *[]field.Field, name string, say func(int) string) int {
	v, n := binary.Uvarint(s.said[s.at:s.end])
	if n <= 0 || v > 1<<31-1 {
		s.leaf(to, "not understood", "no number", s.end-s.at)
		return 0
	}
	s.leaf(to, name, say(int(v)), n)
	return int(v)
}

func (s *dissection) varintText(to *[]field.Field, name string) {
	v, n := binary.Uvarint(s.said[s.at:s.end])
	if n > 0 && v <= uint64(s.end-s.at-n) {
		from := s.at + n
		s.leaf(to, name, show(s.said[from:from+int(v)]), n+int(v))
		return
	}
	s.leaf(to, "not understood", "no text", s.end-s.at)
}

// maxShownBytes is how much of a text is shown.
const maxShownBytes = 256

func show(b []byte) string {
	text := strings.ToValidUTF8(string(b[:min(len(b), maxShownBytes)]), ".")
	if len(b) > maxShownBytes {
		text += fmt.Sprintf("... (%d bytes)", len(b))
	}
	return text
}
