package codec

import (
	"fmt"

	"grapevine/protocols/field"
)

// reader walks through the bytes of a message.
type reader struct {
	b       []byte
	at      int
	unknown int
	err     error
	broken  bool // the bytes make no sense from here on
}

// leaf names the bytes up to an offset, and goes on from there.
func (r *reader) leaf(name, value string, end int) field.Field {
	f := field.Field{Name: name, Value: value, Offset: r.at, Length: end - r.at}
	r.at = end
	return f
}

// close sets the length of a field that began at its offset and ends here.
func (r *reader) close(f field.Field) field.Field {
	f.Length = r.at - f.Offset
	return f
}

// fail notes that the message must be refused, and goes on.
func (r *reader) fail(format string, args ...any) {
	if r.err == nil {
		r.err = fmt.Errorf("byte %d: "+format, append([]any{r.at}, args...)...)
	}
}

// mismatch is fail for a value of another type.
func (r *reader) mismatch(d *Def, found string) {
	if r.err == nil {
		r.err = &Mismatch{At: r.at, Def: d, Found: found}
	}
}

// stop notes that from here on nothing can be understood.
func (r *reader) stop(format string, args ...any) {
	r.fail(format, args...)
	r.broken = true
}

// read runs a walk over a whole message and names what it has left over.
func read(s *Schema, b []byte, walk func(*reader) (Value, field.Field)) Reading {
	r := &reader{b: b}
	if len(b) > MaxMessageBytes {
		r.stop("the message has %d bytes, expected at most %d", len(b), MaxMessageBytes)
		return Reading{Value: empty(s), Field: r.leaf("not understood", r.err.Error(), len(b)), Err: r.err}
	}
	v, f := walk(r)
	if r.at < len(b) {
		if !r.broken {
			r.stop("%d bytes follow the message", len(b)-r.at)
		}
		whole := field.Field{Name: s.Name, Children: []field.Field{f}}
		if len(f.Children) > 0 {
			whole.Children = f.Children
		} else if f.Length == 0 {
			whole.Children = nil
		}
		whole.Children = append(whole.Children, r.leaf("not understood", r.err.Error(), len(b)))
		f = r.close(whole)
	}
	return Reading{Value: v, Field: f, Unknown: r.unknown, Err: r.err}
}

// empty is a structure in which nothing is written.
func empty(s *Schema) Value { return Value{Type: Struct, Items: make([]Value, len(s.Fields))} }
