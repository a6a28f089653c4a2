package rabbitmqtest

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
)

// arguments are what methods and properties have in common.
type arguments interface {
	Arguments(see func(name string, value any))
}

// format writes arguments that are not zero: " queue=q durable".
func format(a arguments, leaveOut string) string {
	var out strings.Builder
	a.Arguments(func(name string, value any) {
		text := ""
		switch v := value.(type) {
		case *bool:
			if v != nil && *v {
				out.WriteString(" " + name)
			}
			return
		case *amqp.Table:
			if len(*v) > 0 {
				text = formatValue(*v)
			}
		case *string:
			if v != nil && *v != "" {
				text = formatValue(*v)
			}
		case *amqp.LongString:
			if v != nil && *v != "" {
				text = formatValue(string(*v))
			}
		case *uint8:
			text = strconv.Itoa(int(*v))
		case *uint16:
			if v != nil {
				text = strconv.Itoa(int(*v))
			}
		case *uint32:
			text = strconv.Itoa(int(*v))
		case *uint64:
			text = strconv.FormatUint(*v, 10)
		case *amqp.Time:
			text = strconv.FormatUint(uint64(*v), 10)
		}
		if text != "" && text != "0" && name != leaveOut {
			out.WriteString(" " + name + "=" + text)
		}
	})
	return out.String()
}

// numbers are the types of numbers by their letter on the wire, but for int32,
// which needs none. Those with a point are said by their bits.
var numbers = []struct {
	letter string
	of     func(int64) any
}{
	{"b", func(n int64) any { return int8(n) }},
	{"B", func(n int64) any { return uint8(n) }},
	{"s", func(n int64) any { return int16(n) }},
	{"u", func(n int64) any { return uint16(n) }},
	{"i", func(n int64) any { return uint32(n) }},
	{"l", func(n int64) any { return n }},
	{"T", func(n int64) any { return amqp.Time(n) }},
	{"f", func(n int64) any { return amqp.Float32(n) }},
	{"d", func(n int64) any { return amqp.Float64(n) }},
}

func formatValue(value any) string {
	switch v := value.(type) {
	case string:
		if short := shortened(v); short != v {
			return short
		}
		if q := strconv.Quote(v); q != `"`+v+`"` || v == "" || strings.ContainsAny(v, " ={}[]|") || looksOther(v) {
			return q
		}
		return v
	case amqp.Table:
		parts := make([]string, len(v))
		for i, e := range v {
			parts[i] = formatValue(e.Name) + "=" + formatValue(e.Value)
		}
		return "{" + strings.Join(parts, " ") + "}"
	case amqp.Array:
		parts := make([]string, len(v))
		for i, item := range v {
			parts[i] = formatValue(item)
		}
		return "[" + strings.Join(parts, " ") + "]"
	case int32:
		return strconv.Itoa(int(v))
	case amqp.Float64:
		return fmt.Sprintf("d:%#x", uint64(v))
	case amqp.Float32:
		return fmt.Sprintf("f:%#x", uint32(v))
	case []byte:
		return "x:" + string(v)
	case amqp.Decimal:
		return fmt.Sprintf("D:%d/%d", v.Value, v.Scale)
	case bool, nil:
		return fmt.Sprint(v)
	}
	for _, t := range numbers {
		if reflect.TypeOf(t.of(0)) == reflect.TypeOf(value) {
			return fmt.Sprintf("%s:%d", t.letter, value)
		}
	}
	return fmt.Sprint(value)
}

// looksOther says whether a string would be read as something else.
func looksOther(s string) bool {
	p := parser{rest: s}
	_, isString := p.value().(string)
	return !isString
}

// parser reads what format writes.
type parser struct{ rest string }

func (p *parser) fail(format string, args ...any) {
	panic(fmt.Sprintf(format, args...) + ", before " + strconv.Quote(p.rest))
}

func (p *parser) skip() { p.rest = strings.TrimLeft(p.rest, " ") }

// word reads up to one of the characters that end it, or a quoted string.
func (p *parser) word() (s string, quoted bool) {
	if strings.HasPrefix(p.rest, `"`) {
		q, err := strconv.QuotedPrefix(p.rest)
		if err != nil {
			p.fail("%v", err)
		}
		p.rest = p.rest[len(q):]
		s, _ = strconv.Unquote(q)
		return s, true
	}
	end := strings.IndexAny(p.rest, " =]}")
	if end < 0 {
		end = len(p.rest)
	}
	s, p.rest = p.rest[:end], p.rest[end:]
	return s, false
}

func (p *parser) value() any {
	switch {
	case strings.HasPrefix(p.rest, "{"):
		t := amqp.Table{}
		for p.rest = p.rest[1:]; ; {
			if p.skip(); strings.HasPrefix(p.rest, "}") {
				p.rest = p.rest[1:]
				return t
			}
			name, _ := p.word()
			if !strings.HasPrefix(p.rest, "=") {
				p.fail("a table has no = behind %q", name)
			}
			p.rest = p.rest[1:]
			t = append(t, amqp.Entry{Name: name, Value: p.value()})
		}
	case strings.HasPrefix(p.rest, "["):
		a := amqp.Array{}
		for p.rest = p.rest[1:]; ; {
			if p.skip(); strings.HasPrefix(p.rest, "]") {
				p.rest = p.rest[1:]
				return a
			}
			a = append(a, p.value())
		}
	}
	s, quoted := p.word()
	if quoted {
		return s
	}
	switch s {
	case "true":
		return true
	case "false":
		return false
	case "<nil>":
		return nil
	}
	if n, err := strconv.ParseInt(s, 10, 32); err == nil {
		return int32(n)
	}
	if letter, digits, ok := strings.Cut(s, ":"); ok {
		if letter == "x" {
			return []byte(digits)
		}
		if n, err := strconv.ParseInt(digits, 0, 64); err == nil {
			for _, t := range numbers {
				if t.letter == letter {
					return t.of(n)
				}
			}
		}
	}
	return repeated(s)
}

// next goes to the next part of a line, behind a |.
func (p *parser) next() bool {
	rest, ok := strings.CutPrefix(p.rest, "|")
	p.rest = strings.TrimPrefix(rest, " ")
	return ok
}

// repeated reads x*50, which is fifty times the letter.
func repeated(s string) string {
	if letter, times, ok := strings.Cut(s, "*"); ok && len(letter) == 1 {
		if n, err := strconv.Atoi(times); err == nil {
			return strings.Repeat(letter, n)
		}
	}
	return s
}

// fill reads arguments into a method or into properties. say gives the names of
// the broker back.
func (p *parser) fill(a arguments, say func(string) string) {
	for p.skip(); p.rest != "" && p.rest[0] != '|'; p.skip() {
		name, _ := p.word()
		found := false
		a.Arguments(func(of string, value any) {
			if of != name || found {
				return
			}
			found = true
			if bit, ok := value.(*bool); ok {
				*bit = true
				return
			}
			if !strings.HasPrefix(p.rest, "=") {
				p.fail("%s has no value", name)
			}
			p.rest = p.rest[1:]
			if t, ok := value.(*amqp.Table); ok {
				*t = p.value().(amqp.Table)
				return
			}
			s, _ := p.word()
			s = say(repeated(s))
			n, _ := strconv.ParseUint(s, 10, 64)
			switch v := value.(type) {
			case *string:
				*v = s
			case *amqp.LongString:
				*v = amqp.LongString(s)
			case *uint8:
				*v = uint8(n)
			case *uint16:
				*v = uint16(n)
			case *uint32:
				*v = uint32(n)
			case *uint64:
				*v = n
			case *amqp.Time:
				*v = amqp.Time(n)
			}
		})
		if !found {
			p.fail("there is no argument %q", name)
		}
	}
}

// shortened writes a long run of one letter as repeated reads it.
func shortened(s string) string {
	if len(s) > 40 && strings.Trim(s, s[:1]) == "" {
		return s[:1] + "*" + strconv.Itoa(len(s))
	}
	return s
}
