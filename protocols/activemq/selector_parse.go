package activemq

import (
	"slices"
	"strings"
)

// maxDepth is how deep a selector's parentheses may nest.
const maxDepth = 50

// parseSelector reads a selector. The client of one that cannot be read gets it
// back as the error, as from ActiveMQ.
func parseSelector(text string) (*selector, error) {
	p := parser{text: text}
	p.next()
	e := p.either(maxDepth).condition(&p)
	if p.failed || p.kind != atEnd {
		return nil, refuseWith("%s", text)
	}
	return &selector{e}, nil
}

type token uint8

const (
	atEnd token = iota
	word        // a header's name or a keyword
	quoted
	digits
	sign // an operator or a parenthesis
)

// parser reads a selector token by token. After a failure it stands at the end.
type parser struct {
	text   string
	kind   token
	token  string
	failed bool
}

func (p *parser) fail() {
	p.failed, p.kind, p.text, p.token = true, atEnd, "", ""
}

func isWord(c byte) bool {
	return c == '_' || c == '$' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= 0x80
}

func continuesNumber(last, c byte) bool {
	return isWord(c) || c == '.' || (c == '+' || c == '-') && (last == 'e' || last == 'E')
}

func (p *parser) next() {
	p.text = strings.TrimLeft(p.text, " \t\r\n")
	p.token = ""
	if p.text == "" {
		p.kind = atEnd
		return
	}
	n := 1
	switch c := p.text[0]; {
	case c == '\'':
		p.quoted()
		return
	case c >= '0' && c <= '9' || c == '.':
		for n < len(p.text) && continuesNumber(p.text[n-1], p.text[n]) {
			n++
		}
		p.kind = digits
	case isWord(c):
		for n < len(p.text) && isWord(p.text[n]) {
			n++
		}
		p.kind = word
	case strings.HasPrefix(p.text, "<>"), strings.HasPrefix(p.text, "<="), strings.HasPrefix(p.text, ">="):
		n = 2
		p.kind = sign
	case strings.IndexByte("=<>(),-+", c) >= 0:
		p.kind = sign
	default:
		p.fail()
		return
	}
	p.token, p.text = p.text[:n], p.text[n:]
}

// quoted reads a text in single quotes, within which two of them stand for one.
func (p *parser) quoted() {
	var b strings.Builder
	for i := 1; i < len(p.text); i++ {
		if p.text[i] != '\'' {
			b.WriteByte(p.text[i])
			continue
		}
		if i+1 < len(p.text) && p.text[i+1] == '\'' {
			b.WriteByte('\'')
			i++
			continue
		}
		p.kind, p.token, p.text = quoted, b.String(), p.text[i+1:]
		return
	}
	p.fail()
}

// take goes on behind a keyword or a sign, if it is there.
func (p *parser) take(what string) bool {
	if p.kind == word && strings.EqualFold(p.token, what) || p.kind == sign && p.token == what {
		p.next()
		return true
	}
	return false
}

func (p *parser) expect(what string) {
	if !p.take(what) {
		p.fail()
	}
}

// expression is a part of a selector, with what is known of it before there is a
// message.
type expression struct {
	value
	is kind
}

type kind uint8

const (
	aHeader kind = iota
	aText
	aNumber
	aCondition // or TRUE and FALSE
)

// condition is an expression where one is needed that is true or false. Of
// headers only JMSRedelivered can be true.
func (e expression) condition(p *parser) value {
	switch e.is {
	case aCondition:
		return e.value
	case aHeader:
		return func(m *message) any {
			if v := e.value(m); v != nil {
				return v == true
			}
			return nil
		}
	}
	p.fail()
	return nil
}

func condition(v value) expression { return expression{v, aCondition} }

func not(v value) expression {
	return condition(func(m *message) any {
		if is, ok := v(m).(bool); ok {
			return !is
		}
		return nil
	})
}

// One side that is true decides an OR, one that is false an AND. Otherwise null spreads.
func or(a, b value) expression  { return decidedBy(true, a, b) }
func and(a, b value) expression { return decidedBy(false, a, b) }

func decidedBy(decides bool, a, b value) expression {
	return condition(func(m *message) any {
		switch a, b := a(m), b(m); {
		case a == decides || b == decides:
			return decides
		case a == nil || b == nil:
			return nil
		}
		return !decides
	})
}

// either reads conditions joined by OR, both those joined by AND. They bind less
// than what compares, and NOT binds most: NOT a = b is (NOT a) = b.
func (p *parser) either(depth int) expression {
	one := p.both(depth)
	for p.take("OR") {
		one = or(one.condition(p), p.both(depth).condition(p))
	}
	return one
}

func (p *parser) both(depth int) expression {
	one := p.equality(depth)
	for p.take("AND") {
		one = and(one.condition(p), p.equality(depth).condition(p))
	}
	return one
}

func (p *parser) equality(depth int) expression {
	one := p.comparison(depth)
	for {
		switch {
		case p.take("="):
			one = equal(one, p.comparison(depth))
		case p.take("<>"):
			one = not(equal(one, p.comparison(depth)).value)
		case p.take("IS"):
			isNot, v := p.take("NOT"), one.value
			p.expect("NULL")
			one = condition(func(m *message) any { return (v(m) == nil) != isNot })
		default:
			return one
		}
	}
}

// equal says whether two are the same; two that are not there are. It is null if the left alone is.
func equal(left, right expression) expression {
	return condition(func(m *message) any {
		a, b := left.value(m), right.value(m)
		switch {
		case b == nil:
			return a == nil
		case a == nil:
			return nil
		}
		order, ok := compare(a, b)
		return ok && order == 0
	})
}

func (p *parser) comparison(depth int) expression {
	one := p.operand(depth)
	for {
		switch {
		case p.take(">"):
			one = p.ordered(one, p.operand(depth), func(order int) bool { return order > 0 })
		case p.take(">="):
			one = p.ordered(one, p.operand(depth), func(order int) bool { return order >= 0 })
		case p.take("<"):
			one = p.ordered(one, p.operand(depth), func(order int) bool { return order < 0 })
		case p.take("<="):
			one = p.ordered(one, p.operand(depth), func(order int) bool { return order <= 0 })
		case p.take("BETWEEN"):
			one = and(p.bounds(one, depth, func(order int) bool { return order >= 0 }))
		case p.isWord("IN"), p.isWord("LIKE"):
			one = p.set(one)
		case p.take("NOT"):
			if p.take("BETWEEN") { // what is no number lies neither between nor outside
				one = or(p.bounds(one, depth, func(order int) bool { return order < 0 }))
			} else {
				one = not(p.set(one).value)
			}
		default:
			return one
		}
	}
}

func (p *parser) isWord(w string) bool { return p.kind == word && strings.EqualFold(p.token, w) }

// ordered compares numbers, and headers read as such.
func (p *parser) ordered(left, right expression, fits func(order int) bool) expression {
	if left.is == aText || right.is == aText || left.is == aCondition || right.is == aCondition {
		p.fail()
	}
	return condition(func(m *message) any {
		a, b := left.value(m), right.value(m)
		if a == nil || b == nil {
			return nil
		}
		order, ok := compare(a, b)
		return ok && fits(order)
	})
}

// bounds reads "low AND high", and says whether left fits low, and whether high fits left.
func (p *parser) bounds(left expression, depth int, fits func(order int) bool) (low, high value) {
	low = p.ordered(left, p.operand(depth), fits).value
	p.expect("AND")
	return low, p.ordered(p.operand(depth), left, fits).value
}

// set reads IN or LIKE.
func (p *parser) set(left expression) expression {
	switch {
	case p.take("IN"):
		p.expect("(")
		all := []string{p.quotedText()}
		for p.take(",") {
			all = append(all, p.quotedText())
		}
		p.expect(")")
		return p.textTest(left, nil, func(text string) bool { return slices.Contains(all, text) })
	case p.take("LIKE"):
		pattern, escape := []rune(p.quotedText()), rune(0)
		if p.take("ESCAPE") {
			if letters := []rune(p.quotedText()); len(letters) == 1 {
				escape = letters[0]
			} else {
				p.fail()
			}
		}
		return p.textTest(left, false, func(text string) bool { return like([]rune(text), pattern, escape) })
	}
	p.fail()
	return left
}

func (p *parser) quotedText() string {
	text := p.token
	if p.kind != quoted {
		p.fail()
		return ""
	}
	p.next()
	return text
}

// textTest is for headers alone. With one that is no text, such as JMSPriority, it comes to otherwise.
func (p *parser) textTest(left expression, otherwise any, fits func(string) bool) expression {
	if left.is != aHeader {
		p.fail()
	}
	return condition(func(m *message) any {
		switch v := left.value(m).(type) {
		case string:
			return fits(v)
		case decimal, bool:
			return otherwise
		}
		return nil
	})
}

// operand reads a header's name, a text, a number, TRUE and FALSE, and what
// stands in parentheses.
func (p *parser) operand(depth int) expression {
	literal := func(v any, is kind) expression { return expression{func(*message) any { return v }, is} }
	if depth == 0 {
		p.fail()
	}
	switch {
	case p.failed:
		return literal(nil, aHeader)
	case p.take("NOT"):
		return not(p.operand(depth - 1).condition(p))
	case p.take("("):
		e := p.either(depth - 1)
		p.expect(")")
		return e
	case p.take("TRUE"):
		return literal(true, aCondition)
	case p.take("FALSE"):
		return literal(false, aCondition)
	case p.take("-"):
		return literal(p.number().negated(), aNumber)
	case p.take("+"), p.kind == digits:
		return literal(p.number(), aNumber)
	case p.kind == quoted:
		return literal(p.quotedText(), aText)
	case p.kind == word && !p.isWord("NULL"):
		name := p.token
		p.next()
		return expression{header(name), aHeader}
	}
	p.fail()
	return literal(nil, aHeader)
}

func (p *parser) number() decimal {
	d, ok := parseLiteral(p.token)
	if p.kind != digits || !ok {
		p.fail()
	}
	p.next()
	return d
}
