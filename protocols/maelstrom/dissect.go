package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"

	"grapevine/protocols/field"
)

// Dissect names the parts of a message, down to the fields of its body's fields.
func Dissect(line []byte) field.Field {
	whole := field.Field{Name: "message", Length: len(line)}
	if !json.Valid(line) || len(bytes.TrimSpace(line)) == 0 {
		whole.Value = "no JSON"
		return whole
	}
	whole.Children, _ = parts(line, 0, len(line), 0)
	return whole
}

const maxDepth = 4 // below it a value is shown as it is written

// parts are the members of the value in line[from:to], with the signs around them.
func parts(line []byte, from, to, depth int) (all []field.Field, ok bool) {
	d := json.NewDecoder(bytes.NewReader(line[from:to]))
	open, err := d.Token()
	delim, isDelim := open.(json.Delim)
	if err != nil || !isDelim || depth == maxDepth || !d.More() {
		return nil, false
	}
	begin := from
	for i := 0; d.More(); i++ {
		name := fmt.Sprint(i)
		if delim == '{' {
			key, _ := d.Token()
			name = fmt.Sprint(key)
		}
		var value json.RawMessage
		if d.Decode(&value) != nil {
			return nil, false
		}
		end := from + int(d.InputOffset())
		f := field.Field{Name: name, Offset: begin, Length: end - begin}
		at := end - len(value)
		if children, ok := parts(line, at, end, depth+1); ok {
			if at > begin {
				children = append([]field.Field{{Name: "name", Value: name, Offset: begin, Length: at - begin}}, children...)
			}
			f.Children = children
		} else {
			f.Value = string(compact(value))
		}
		all, begin = append(all, f), end
	}
	return append(all, field.Field{Name: "end", Offset: begin, Length: to - begin}), true
}
