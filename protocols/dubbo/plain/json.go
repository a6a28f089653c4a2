package plain

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"grapevine/protocols/dubbo/hessian"
)

// maxDepth is how deep lists and objects may lie within one another.
const maxDepth = 100

// parse reads JSON: an object becomes a map, in its own order.
func parse(text string) (hessian.Value, error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	v, err := next(d, maxDepth)
	if err != nil {
		return v, err
	}
	if _, err := d.Token(); err != io.EOF {
		return v, errors.New("there is more behind the JSON")
	}
	return v, nil
}

func next(d *json.Decoder, depth int) (hessian.Value, error) {
	token, err := d.Token()
	if err != nil {
		return hessian.Value{}, whole(err)
	}
	switch t := token.(type) {
	case bool:
		return hessian.Bool(t), nil
	case string:
		return hessian.Text(t), nil
	case json.Number:
		return number(t.String())
	case json.Delim:
		if depth == 0 {
			return hessian.Value{}, fmt.Errorf("more than %d lists and objects lie within one another", maxDepth)
		}
		var items []hessian.Value
		for d.More() { // an object's names come as values of their own
			item, err := next(d, depth-1)
			if err != nil {
				return item, err
			}
			items = append(items, item)
		}
		if _, err := d.Token(); err != nil {
			return hessian.Value{}, whole(err)
		}
		if t == '{' {
			return hessian.MapOf("", items...), nil
		}
		return hessian.ListOf("", items...), nil
	}
	return hessian.Value{}, nil
}

// whole turns io.EOF into an error that says that the text ends too early.
func whole(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}

// number is an int where that is enough, as Java's libraries read JSON.
func number(text string) (hessian.Value, error) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		if n == int64(int32(n)) {
			return hessian.Int(int32(n)), nil
		}
		return hessian.Long(n), nil
	}
	bits, err := hessian.ParseDouble(text)
	return hessian.Double(bits), err
}

// format writes a value as JSON.
func format(v hessian.Value) string { return string(appendJSON(nil, v)) }

func appendJSON(b []byte, v hessian.Value) []byte {
	switch v.Kind {
	case hessian.BoolKind:
		return strconv.AppendBool(b, v.Bits == 1)
	case hessian.IntKind, hessian.LongKind, hessian.DateKind:
		return strconv.AppendInt(b, v.Number(), 10)
	case hessian.DoubleKind:
		return append(b, hessian.DoubleText(v.Bits)...)
	case hessian.StringKind:
		return appendText(b, v.Text)
	case hessian.BinaryKind:
		return appendText(b, base64.StdEncoding.EncodeToString([]byte(v.Text)))
	case hessian.ListKind:
		b = append(b, '[')
		for i, item := range v.Items {
			b = appendJSON(comma(b, i), item)
		}
		return append(b, ']')
	case hessian.MapKind:
		b = append(b, '{')
		for i := 0; i+1 < len(v.Items); i += 2 {
			key := v.Items[i].Text
			if v.Items[i].Kind != hessian.StringKind {
				key = format(v.Items[i])
			}
			b = appendJSON(append(appendText(comma(b, i), key), ':'), v.Items[i+1])
		}
		return append(b, '}')
	case hessian.ObjectKind:
		b = append(b, '{')
		for i, item := range v.Items {
			b = appendJSON(append(appendText(comma(b, i), v.Names[i]), ':'), item)
		}
		return append(b, '}')
	}
	return append(b, "null"...) // also for a reference
}

func comma(b []byte, i int) []byte {
	if i > 0 {
		b = append(b, ',')
	}
	return b
}

func appendText(b []byte, text string) []byte {
	quoted, _ := json.Marshal(text) // of a string it cannot fail
	return append(b, quoted...)
}
