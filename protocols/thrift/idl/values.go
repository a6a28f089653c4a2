package idl

import (
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/thrift/wire"
)

// goValue writes a constant as Go, for a type.
func (f *File) goValue(t Type, v Value, depth int) (string, error) {
	wrong := fault(v.line, "a value that is no %s", t.Name)
	if depth > maxDepth {
		return "", fault(v.line, "constants name one another more than %d deep", maxDepth)
	}
	if v.Kind == 'a' {
		if c := f.constant(v.Text); c != nil {
			if depth > 0 && len(c.Value.Items) > 0 { // or a short text could make a long one
				return "", fault(v.line, "%s is a %s, which cannot stand for a part of another constant here", v.Text, c.Type.Name)
			}
			return f.goValue(t, c.Value, depth+1)
		}
	}
	t = f.resolve(t)
	if e := f.enum(t.Name); e != nil {
		return f.enumValue(e, v)
	}
	switch t.Name {
	case "bool":
		if text, ok := map[string]string{"true": "true", "false": "false", "1": "true", "0": "false"}[v.Text]; ok && v.Kind != '"' {
			return text, nil
		}
	case "i8", "i16", "i32", "i64":
		bits, _ := strconv.Atoi(t.Name[1:])
		if n, ok := f.number(v, bits); ok {
			return strconv.FormatInt(n, 10), nil
		}
	case "double":
		// JSON has the same numbers, and the space says that this one has ended.
		r := wire.NewReader(wire.JSON, []byte(v.Text+" "))
		if n := r.Double(); v.Kind == '0' && r.Err() == nil && r.Offset() == len(v.Text) {
			return fmt.Sprintf("%#x", uint64(n)), nil
		}
	case "string":
		if v.Kind == '"' {
			return strconv.Quote(v.Text), nil
		}
	case "binary":
		if v.Kind == '"' {
			return fmt.Sprintf("[]byte(%q)", v.Text), nil
		}
	case "list", "set", "map":
		return f.containerValue(t, v, depth)
	}
	return "", wrong
}

// number reads a whole number of so many bits, for which an enum's value may stand.
func (f *File) number(v Value, bits int) (n int64, ok bool) {
	text := v.Text
	if enum, name, _ := strings.Cut(text, "."); v.Kind == 'a' && f.enum(enum) != nil {
		if one := find(f.enum(enum).Values, name, func(one *EnumValue) string { return one.Name }); one != nil {
			text = strconv.Itoa(int(one.Number))
		}
	}
	n, err := parseInt(text, bits)
	return n, err == nil && v.Kind != '"'
}

// enumValue takes Numberz.ONE, and the number of one.
func (f *File) enumValue(e *Enum, v Value) (string, error) {
	n, isNumber := f.number(v, 32)
	for _, one := range e.Values {
		if v.Kind == 'a' && v.Text == e.Name+"."+one.Name || v.Kind == '0' && isNumber && n == int64(one.Number) {
			return title(e.Name) + title(one.Name), nil
		}
	}
	return "", fault(v.line, "%q is no value of %s", v.Text, e.Name)
}

func (f *File) containerValue(t Type, v Value, depth int) (string, error) {
	// {} is also how an empty list or set is written.
	if isMap := t.Name == "map"; v.Kind != '[' && v.Kind != '{' || len(v.Items) > 0 && isMap != (v.Kind == '{') {
		return "", fault(v.line, "a value that is no %s", t.Name)
	}
	var items []string
	for i, item := range v.Items {
		of := t.Of
		if t.Key != nil && i%2 == 0 {
			of = t.Key
		}
		text, err := f.goValue(*of, item, depth+1)
		if err != nil {
			return "", err
		}
		if t.Key != nil && i%2 == 1 {
			items[len(items)-1] = "{Key: " + items[len(items)-1] + ", Value: " + text + "}"
		} else {
			items = append(items, text)
		}
	}
	return f.goType(t) + "{" + strings.Join(items, ", ") + "}", nil
}
