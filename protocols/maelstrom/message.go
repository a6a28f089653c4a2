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

// Read reads a message, and its body's head. A msg_id that is no int is no error, as nodes
// may send any to services: MsgID is 0 then, and ID returns it.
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
