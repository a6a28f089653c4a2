package servers

import (
	"fmt"
	"slices"
	"strings"

	"grapevine/protocols/stomp"
)

// stompLine is a connection to a STOMP server.
type stompLine struct {
	*talk
	reader   stomp.Reader
	fed      int // how much of what came the reader has
	receipts int
	mode     string   // its subscription's header ack
	ids      []string // of the messages that it has got
}

func headers(pairs ...string) (list []stomp.Header) {
	for i := 0; i < len(pairs); i += 2 {
		list = append(list, stomp.Header{Name: pairs[i], Value: pairs[i+1]})
	}
	return list
}

func frame(command string, body string, pairs ...string) *stomp.Frame {
	return &stomp.Frame{Command: command, Headers: headers(pairs...), Body: []byte(body)}
}

func (l *stompLine) send(f *stomp.Frame) error {
	return l.say(stomp.Append(nil, l.reader.Version, f))
}

// hear waits for the next frame.
func (l *stompLine) hear(what string) (stomp.Frame, error) {
	for l.next(); ; {
		f, ok, err := l.reader.Next()
		if err != nil {
			return f, l.fault("expected %s, and what came is no frame: %s", what, plain(err))
		}
		if ok {
			l.whole(l.fed - l.reader.Waiting())
			l.unpad(&f)
			return f, nil
		}
		if l.fed == len(l.came) {
			if err := l.more(what); err != nil {
				return f, unended(err)
			}
		}
		l.reader.Receive(l.came[l.fed:])
		l.fed = len(l.came)
	}
}

// unended says what a frame lacks that has only come in part: printed, it may look whole.
func unended(err error) error {
	if f, ok := err.(*fault); ok && len(f.came) > 0 && !slices.Contains(f.came, 0) {
		f.text += ". A frame ends with the byte 00 (NUL), and none has come"
	}
	return err
}

// unpad takes the spaces off the headers' values in version 1.0, whose specification has them in
// its examples. A CONNECTED is of the version that it names.
func (l *stompLine) unpad(f *stomp.Frame) {
	if named, _ := stomp.ParseVersion(strings.Trim(f.Get("version"), " ")); max(named, l.reader.Version) > stomp.V10 {
		return
	}
	for i := range f.Headers {
		f.Headers[i].Value = strings.Trim(f.Headers[i].Value, " ")
	}
}

// wrong tells of the frame that came last, beside what it should have been.
func (l *stompLine) wrong(want *stomp.Frame, format string, args ...any) error {
	b := stomp.Append(nil, l.reader.Version, want)
	return l.beside(b[:len(b)-1], format, args...) // without the new line behind the frame
}

// expect waits for a frame with this command, these headers and this body. It may have
// other headers, too.
func (l *stompLine) expect(want *stomp.Frame) (stomp.Frame, error) {
	name := want.Command
	if len(want.Headers) > 0 {
		name += " with " + want.Headers[0].Name + ":" + want.Headers[0].Value
	}
	got, err := l.hear(name)
	if err != nil {
		return got, err
	}
	return l.match(got, want, name)
}

// match checks the frame that came last. name is what a fault calls the expected one.
func (l *stompLine) match(got stomp.Frame, want *stomp.Frame, name string) (stomp.Frame, error) {
	if got.Command != want.Command {
		text := got.Command
		if message := got.Get("message"); message != "" {
			text += " (" + message + ")"
		}
		return got, l.wrong(want, "%s came, expected %s", text, name)
	}
	right := stomp.Frame{Command: got.Command, Headers: append([]stomp.Header(nil), got.Headers...), Body: want.Body}
	var wrong []string
	for _, h := range want.Headers {
		value, ok := got.Look(h.Name)
		if ok && value == h.Value {
			continue
		}
		if !ok {
			right.Add(h.Name, h.Value)
			wrong = append(wrong, fmt.Sprintf("lacks the header %s:%s", h.Name, h.Value))
			continue
		}
		for i := range right.Headers {
			if right.Headers[i].Name == h.Name {
				right.Headers[i].Value = h.Value
				break
			}
		}
		wrong = append(wrong, fmt.Sprintf("has %s:%s, expected %s", h.Name, value, h.Value))
	}
	if string(got.Body) != string(want.Body) {
		for i := range right.Headers {
			if right.Headers[i].Name == "content-length" {
				right.Headers[i].Value = fmt.Sprint(len(want.Body))
			}
		}
		wrong = append(wrong, fmt.Sprintf("has the body %q, expected %q", got.Body, want.Body))
	}
	if wrong != nil {
		return got, l.wrong(&right, "%s %s", got.Command, strings.Join(wrong, " and "))
	}
	return got, nil
}
