package script

import (
	"strings"

	"github.com/dop251/goja"
)

// reader reads JSON as nearly all messages have it into JavaScript's values, several times
// faster than JSON.parse. What it does not know it leaves to that.
type reader struct {
	*Realm
	text string
	at   int
	message
}

// message is a body, and its fields type, msg_id and in_reply_to; those that it lacks are undefined.
type message struct{ body, kind, id, inReplyTo goja.Value }

const (
	maxReadDepth  = 20
	maxReadDigits = 15 // of whole numbers: JavaScript has them exactly
)

// read reads a message's body.
func (r *Realm) read(text []byte) (message, error) {
	if m, known := r.readPlain(text); known {
		return m, nil
	}
	parsed, err := r.parse(goja.Undefined(), r.vm.ToValue(string(text)))
	if err != nil {
		return message{}, err
	}
	parts := parsed.(*goja.Object)
	return message{parts.GetIdx(0), parts.GetIdx(1), parts.GetIdx(2), parts.GetIdx(3)}, nil
}

// readPlain reports whether it can do without JSON.parse.
func (r *Realm) readPlain(text []byte) (m message, known bool) {
	none := goja.Undefined()
	in := reader{Realm: r, text: string(text), message: message{kind: none, id: none, inReplyTo: none}}
	if in.next() == '{' {
		in.body = in.value(0)
	}
	return in.message, in.body != nil && in.next() == 0
}

// next is the next letter that is no space; 0: there is none.
func (r *reader) next() byte {
	for ; r.at < len(r.text); r.at++ {
		if c := r.text[r.at]; c != ' ' {
			return c
		}
	}
	return 0
}

// takes reports whether the next letter is this one, and goes on behind it.
func (r *reader) takes(c byte) bool {
	if r.next() != c {
		return false
	}
	r.at++
	return true
}

func (r *reader) value(depth int) goja.Value {
	switch c := r.next(); {
	case depth > maxReadDepth:
		return nil
	case c == '{':
		return r.object(depth + 1)
	case c == '[':
		return r.array(depth + 1)
	case c == '"':
		if text, ok := r.string(); ok {
			return r.vm.ToValue(text)
		}
	case c >= '0' && c <= '9' || c == '-':
		return r.number()
	case r.word("null"):
		return goja.Null()
	case r.word("true"):
		return r.vm.ToValue(true)
	case r.word("false"):
		return r.vm.ToValue(false)
	}
	return nil
}

func (r *reader) word(word string) bool {
	if !strings.HasPrefix(r.text[r.at:], word) {
		return false
	}
	r.at += len(word)
	return true
}

// string reads one of ASCII without escapes.
func (r *reader) string() (string, bool) {
	from := r.at + 1
	end := from + plainLetters(r.text[from:])
	if end == len(r.text) || r.text[end] != '"' {
		return "", false
	}
	r.at = end + 1
	return r.text[from:end], true
}

// plainLetters is how many letters a text begins with that JSON has as they are.
func plainLetters(text string) int {
	for i := range len(text) {
		if c := text[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return i
		}
	}
	return len(text)
}

// number reads an integer. It stops before a fraction or an exponent: the caller then fails, and
// JSON.parse takes over.
func (r *reader) number() goja.Value {
	negative := r.takes('-')
	from, n := r.at, int64(0)
	for ; r.at < len(r.text) && r.text[r.at] >= '0' && r.text[r.at] <= '9'; r.at++ {
		n = n*10 + int64(r.text[r.at]-'0')
	}
	if size := r.at - from; size == 0 || size > maxReadDigits || r.text[from] == '0' && (size > 1 || negative) {
		return nil
	}
	if negative {
		n = -n
	}
	return r.vm.ToValue(n)
}

func (r *reader) array(depth int) goja.Value {
	r.at++
	items := make([]any, 0, 16) // on the stack
	for !r.takes(']') {
		if len(items) > 0 && !r.takes(',') {
			return nil
		}
		v := r.value(depth)
		if v == nil {
			return nil
		}
		items = append(items, v)
	}
	return r.vm.NewArray(items...)
}

func (r *reader) object(depth int) goja.Value {
	r.at++
	object := r.vm.CreateObject(nil) // until it is filled: no setter is to hear of it
	for first := true; !r.takes('}'); first = false {
		if !first && !r.takes(',') || r.next() != '"' {
			return nil
		}
		name, ok := r.string()
		if !ok || !r.takes(':') {
			return nil
		}
		v := r.value(depth)
		if v == nil || object.Set(name, v) != nil {
			return nil
		}
		if depth > 1 {
			continue
		}
		switch name {
		case "type":
			r.kind = v
		case "msg_id":
			r.id = v
		case "in_reply_to":
			r.inReplyTo = v
		}
	}
	must(object.SetPrototype(r.plain))
	return object
}
