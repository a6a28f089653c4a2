package idl

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// maxDepth is how deep types, and values, may lie in one another.
const maxDepth = 16

// Parse reads a description. The error names the line.
func Parse(text string) (*File, error) {
	if strings.HasPrefix(text, "\xff\xfe") || strings.HasPrefix(text, "\xfe\xff") {
		return &File{}, fault(1, "this is UTF-16, expected UTF-8: save the file as that")
	}
	text = strings.TrimPrefix(text, "\ufeff") // which Windows puts in front of a file
	p := parser{scanner: scanner{rest: text, line: 1}, file: &File{}, lines: map[string]int{}}
	p.step()
	for p.err == nil && p.word.kind != ' ' {
		p.definition()
	}
	if p.err == nil {
		p.err = p.file.check()
	}
	return p.file, p.err
}

type parser struct {
	scanner
	word  word // the next one
	file  *File
	lines map[string]int // of the definitions, by name
	err   error          // the first; there are no words after it
}

func (p *parser) fail(format string, args ...any) {
	if p.err == nil {
		p.err = fault(p.word.line, format, args...)
	}
	p.word = word{kind: ' '}
}

// step takes the next word and returns the one before.
func (p *parser) step() word {
	taken := p.word
	if p.err == nil {
		next, err := p.next()
		if p.word = next; err != nil {
			p.err, p.word = err, word{kind: ' '}
		}
	}
	return taken
}

// is takes the next word if it is that sign, or that name.
func (p *parser) is(text string) bool {
	if p.word.kind == '"' || p.word.text != text {
		return false
	}
	p.step()
	return true
}

func (p *parser) expect(sign string) {
	if !p.is(sign) {
		p.fail("got %v, expected %q", p.word, sign)
	}
}

// words are those that mean something: no definition, field or function has
// their names.
var words = strings.Fields("namespace include cpp_include const typedef enum struct union exception service extends oneway void throws required optional " +
	"bool byte i8 i16 i32 i64 double string binary list set map senum slist true false")

// name reads a name that is no word of the language.
func (p *parser) name() string {
	text := strings.TrimLeft(p.word.text, "_") // Go's names begin with a letter
	if p.word.kind != 'a' || strings.Contains(text, ".") || slices.Contains(words, text) || text == "" || isDigit(text[0]) {
		p.fail("got %v, expected a name", p.word)
		return "-"
	}
	return p.step().text
}

// define reads the name of something that is defined.
func (p *parser) define() string {
	line, name := p.word.line, p.name()
	if isBasic(name) { // a field may be called uuid, which older descriptions do not know as a type
		p.fail("%s is a type already", name)
	}
	if before := p.lines[name]; before != 0 && p.err == nil {
		p.err = fault(line, "%s is defined already, in line %d", name, before)
	}
	p.lines[name] = line
	return name
}

// end passes over what may stand behind everything: annotations and a separator.
func (p *parser) end() {
	p.annotations()
	if !p.is(",") {
		p.is(";")
	}
}

func (p *parser) annotations() {
	if !p.is("(") {
		return
	}
	for p.err == nil && !p.is(")") {
		if p.word.kind != 'a' {
			p.fail("got %v, expected the name of an annotation, or %q", p.word, ")")
		}
		p.step()
		if p.is("=") {
			if p.word.kind != '"' {
				p.fail("got %v, expected an annotation's text in quotes", p.word)
			}
			p.step()
		}
		if !p.is(",") {
			p.is(";")
		}
	}
}

func (p *parser) definition() {
	switch kind := p.word; {
	case p.is("namespace"):
		if !p.is("*") {
			p.step()
		}
		if p.step().kind != 'a' {
			p.fail("expected a language and its namespace")
		}
	case p.is("const"):
		c := Const{Type: p.typ(0)}
		c.Name = p.define()
		p.expect("=")
		c.Value = p.value(0)
		p.file.Consts = append(p.file.Consts, c)
	case p.is("typedef"):
		d := Typedef{line: kind.line, Type: p.typ(0)}
		d.Name = p.define()
		p.file.Typedefs = append(p.file.Typedefs, d)
	case p.is("enum"):
		p.enum()
	case p.is("struct"), p.is("union"), p.is("exception"):
		s := Struct{Kind: kind.text, Name: p.define()}
		p.expect("{")
		s.Fields = p.fields(s.Name, "}")
		for i := range s.Fields {
			if s.Kind == "union" && s.Fields[i].Need == "" {
				s.Fields[i].Need = "optional"
			}
		}
		p.file.Structs = append(p.file.Structs, s)
	case p.is("service"):
		p.service()
	case kind.text == "include" || kind.text == "cpp_include":
		p.fail("include is left out here: put all that belongs together into one file")
	default:
		p.fail("got %v, expected namespace, const, typedef, enum, struct, union, exception or service", kind)
	}
	p.end()
}

func (p *parser) enum() {
	e := Enum{Name: p.define()}
	p.expect("{")
	next := int64(0)
	for p.err == nil && !p.is("}") {
		v := EnumValue{Name: p.name()}
		if slices.ContainsFunc(e.Values, func(other EnumValue) bool { return other.Name == v.Name }) {
			p.fail("%s has two called %s", e.Name, v.Name)
		}
		if p.is("=") {
			next = p.integer(math.MinInt32, math.MaxInt32)
		}
		if next > math.MaxInt32 {
			p.fail("%s would be %d, expected at most %d", v.Name, next, math.MaxInt32)
		}
		v.Number = int32(next)
		next++
		e.Values = append(e.Values, v)
		p.end()
	}
	p.file.Enums = append(p.file.Enums, e)
}

func (p *parser) integer(low, high int64) int64 {
	n, err := parseInt(p.word.text, 64)
	if p.word.kind != '0' || err != nil || n < low || n > high {
		p.fail("got %v, expected a whole number from %d to %d", p.word, low, high)
	}
	p.step()
	return n
}

// parseInt reads a whole number: 0x begins a hexadecimal one, and 010 is ten.
func parseInt(text string, bits int) (int64, error) {
	if before, digits, ok := strings.Cut(text, "0x"); ok && strings.Trim(before, "+-") == "" {
		return strconv.ParseInt(before+digits, 16, bits)
	}
	return strconv.ParseInt(text, 10, bits)
}

// fields reads them to the bracket that ends them.
func (p *parser) fields(of, bracket string) (all []Field) {
	for p.err == nil && !p.is(bracket) {
		f := Field{line: p.word.line}
		if p.word.kind != '0' {
			p.fail("got %v, expected the number of a field of %s, or %q", p.word, of, bracket)
		}
		f.ID = int16(p.integer(1, math.MaxInt16))
		p.expect(":")
		if need := p.word.text; p.is("required") || p.is("optional") {
			f.Need = need
		}
		f.Type = p.typ(0)
		p.is("&") // for C++
		f.Name = p.name()
		if p.is("=") {
			v := p.value(0)
			f.Default = &v
		}
		if i := slices.IndexFunc(all, func(other Field) bool { return other.ID == f.ID || title(other.Name) == title(f.Name) }); i >= 0 && p.err == nil {
			p.err = fault(f.line, "%s has %d: %s and %d: %s, expected other numbers and other names", of, all[i].ID, all[i].Name, f.ID, f.Name)
		}
		all = append(all, f)
		p.end()
	}
	return all
}

func (p *parser) typ(depth int) Type {
	t := Type{Name: p.word.text, line: p.word.line}
	if p.word.kind != 'a' || slices.Contains(words, t.Name) && !isBasic(t.Name) && !isContainer(t.Name) {
		p.fail("got %v, expected a type", p.word)
	}
	if depth > maxDepth {
		p.fail("types lie in one another more than %d deep", maxDepth)
	}
	p.step()
	if t.Name == "byte" {
		t.Name = "i8"
	}
	if isContainer(t.Name) {
		p.expect("<")
		if t.Name == "map" {
			key := p.typ(depth + 1)
			t.Key = &key
			p.expect(",")
		}
		of := p.typ(depth + 1)
		t.Of = &of
		p.expect(">")
	}
	p.annotations()
	return t
}

// value reads a constant.
func (p *parser) value(depth int) Value {
	v := Value{Kind: p.word.kind, Text: p.word.text, line: p.word.line}
	if depth > maxDepth {
		p.fail("values lie in one another more than %d deep", maxDepth)
	}
	switch v.Kind {
	case 'a', '0', '"':
		p.step()
	case '[':
		p.step()
		for p.err == nil && !p.is("]") {
			v.Items = append(v.Items, p.value(depth+1))
			p.end()
		}
	case '{':
		p.step()
		for p.err == nil && !p.is("}") {
			v.Items = append(v.Items, p.value(depth+1))
			p.expect(":")
			v.Items = append(v.Items, p.value(depth+1))
			p.end()
		}
	default:
		p.fail("got %v, expected a value", p.word)
	}
	return v
}

func (p *parser) service() {
	s := Service{Name: p.define()}
	if p.is("extends") {
		i := slices.IndexFunc(p.file.Services, func(other Service) bool { return other.Name == p.word.text })
		if i < 0 {
			p.fail("got %v, expected a service that is described above", p.word)
			return
		}
		s.Functions = slices.Clone(p.file.Services[i].Functions)
		p.step()
	}
	p.expect("{")
	for p.err == nil && !p.is("}") {
		s.Functions = append(s.Functions, p.function(&s))
		p.end()
	}
	p.file.Services = append(p.file.Services, s)
}

func (p *parser) function(s *Service) Function {
	f := Function{line: p.word.line, Oneway: p.is("oneway")}
	if !p.is("void") {
		result := p.typ(0)
		f.Result = &result
	}
	f.Name = p.name()
	if slices.ContainsFunc(s.Functions, func(other Function) bool { return title(other.Name) == title(f.Name) }) {
		p.fail("%s has two functions called %s", s.Name, f.Name)
	}
	p.expect("(")
	f.Arguments = p.fields(f.Name, ")")
	if p.is("throws") {
		p.expect("(")
		f.Throws = p.fields(f.Name, ")")
	}
	if f.Oneway && (f.Result != nil || len(f.Throws) > 0) {
		p.fail("%s is oneway, and nobody waits for what it returns or throws: expected void", f.Name)
	}
	return f
}
