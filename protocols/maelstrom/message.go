package maelstrom

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// Message goes from a node, a client or a service to another.
type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

// Head is what every body has.
type Head struct {
	Type      string `json:"type"`
	MsgID     int    `json:"msg_id,omitempty"`
	InReplyTo int    `json:"in_reply_to,omitempty"`
}

// Read reads a message, and its body's head. Its msg_id may be anything, as between nodes
// and services: ID has one that is no int.
func Read(line []byte) (m Message, h Head, err error) {
	if err = json.Unmarshal(line, &m); err == nil {
		err = json.Unmarshal(m.Body, &h)
	}
	if other := (*json.UnmarshalTypeError)(nil); errors.As(err, &other) && other.Field == "msg_id" {
		err = nil
	}
	if err == nil && h.Type == "" {
		err = errors.New("the body has no type")
	}
	return m, h, err
}

// Write writes a message with a body that is JSON already. Names have letters, digits and
// hyphens only.
func Write(src, dest string, body []byte) []byte {
	line := make([]byte, 0, len(body)+48)
	line = append(append(line, `{"src":"`...), src...)
	line = append(append(line, `","dest":"`...), dest...)
	line = append(append(line, `","body":`...), body...)
	return append(line, '}')
}

// Cut takes apart what Write wrote, without reading the body.
func Cut(line []byte) (src string, body []byte) {
	from, rest, _ := bytes.Cut(bytes.TrimPrefix(line, []byte(`{"src":"`)), []byte(`","dest":"`))
	_, body, _ = bytes.Cut(rest, []byte(`","body":`))
	return string(from), body[:max(len(body)-1, 0)]
}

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

// ID is a body's msg_id as it is written; 0: it has none.
func ID(body []byte) json.RawMessage {
	id := json.RawMessage("0")
	Fields(body, func(name, value []byte) {
		if string(name) == "msg_id" {
			id = value
		}
	})
	return id
}

// With adds a field to a body, such as msg_id or in_reply_to.
func With(body []byte, name string, value any) []byte {
	b, err := json.Marshal(value)
	if err != nil {
		panic("maelstrom: " + err.Error())
	}
	comma := ","
	if len(body) <= len("{}") {
		comma = ""
	}
	return fmt.Appendf(nil, "%s%s%q:%s}", body[:len(body)-1], comma, name, b)
}

// Code is the code of an error.
type Code int

// The codes.
const (
	Timeout      Code = 0
	NodeNotFound Code = 1
	NotSupported Code = 10
	Unavailable  Code = 11
	Malformed    Code = 12
	Crash        Code = 13
	Abort        Code = 14
	NoSuchKey    Code = 20
	KeyExists    Code = 21
	Precondition Code = 22
	TxnConflict  Code = 30
)

// Definite reports whether what was asked for has surely not been done, and will not be.
// Codes from 1000 on are a program's own, and promise nothing.
func (c Code) Definite() bool { return c != Timeout && c != Crash && c < 1000 }

// Error is the body of an error.
type Error struct {
	Type string `json:"type"`
	Code Code   `json:"code"`
	Text string `json:"text,omitempty"`
}

// Fail is one, as JSON.
func Fail(code Code, text string) []byte {
	b, _ := json.Marshal(Error{"error", code, text}) // it cannot fail
	return b
}
