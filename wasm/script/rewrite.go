package script

import (
	"reflect"
	"slices"

	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/token"
	"github.com/dop251/goja/unistring"
)

// The names of what rewritten code uses. With their spaces, they clash with no identifier.
const (
	tick   = "a tick"        // see limits.go
	made   = "what was made" // the same
	filled = "without holes" // see holes.go
	power  = "a power"       // see around.js
	holder = "an object"     // the two parts of o[k] in o[k] **= y; branched uses them too
	key    = "a key"
)

// hidden has them by what they are called in Compile.
var hidden = map[unistring.String]unistring.String{"tick": tick, "made": made, "filled": filled, "power": power, "holder": holder, "key": key}

// rewriter puts a tick into each loop and each function, has what operators copy counted,
// turns ** into a call, and works around faults of goja's (see optional.go, holes.go and unfolded).
type rewriter struct {
	done    map[any]bool // declarations stand in the tree twice
	pauses  int          // how many await and yield it has passed
	inField bool         // it is in the value of a field of a class
}

func (r *rewriter) visit(v reflect.Value) {
	switch v.Kind() {
	case reflect.Interface:
		before := r.pauses
		r.visit(v.Elem())
		if v.Type() == reflect.TypeFor[ast.Expression]() && !v.IsNil() && v.CanSet() {
			v.Set(reflect.ValueOf(replacement(v.Interface().(ast.Expression), r.pauses > before)))
			if n, is := v.Interface().(*ast.NewExpression); is && r.inField {
				v.Set(reflect.ValueOf(&ast.SequenceExpression{Sequence: []ast.Expression{call(made, n), n}}))
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			r.visit(v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			r.visit(v.Field(i))
		}
	case reflect.Pointer:
		if v.IsNil() || r.done[v.Interface()] {
			return
		}
		r.done[v.Interface()] = true
		if chain := chainOf(v.Interface()); chain != nil {
			v = reflect.ValueOf(chain) // past its delete, if it has one: the two are replaced as one
		}
		outer := r.inField
		switch v.Interface().(type) {
		case *ast.FieldDefinition:
			r.inField = true
		case *ast.FunctionLiteral, *ast.ArrowFunctionLiteral:
			r.inField = false
		}
		r.visit(v.Elem())
		r.inField = outer
		r.amend(v.Interface())
	}
}

// amend changes a node in its place.
func (r *rewriter) amend(node any) {
	switch n := node.(type) {
	case *ast.AwaitExpression, *ast.YieldExpression:
		r.pauses++
	case *ast.IfStatement:
		n.Test = unfolded(n.Test)
	case *ast.ForStatement:
		n.Test, n.Body = unfolded(n.Test), ticked(n.Body)
	case *ast.ForInStatement:
		n.Body = ticked(n.Body)
	case *ast.ForOfStatement:
		n.Body = ticked(n.Body)
	case *ast.WhileStatement:
		n.Test, n.Body = unfolded(n.Test), ticked(n.Body)
	case *ast.DoWhileStatement:
		n.Body = ticked(n.Body)
	case *ast.FunctionLiteral:
		n.Body.List = append([]ast.Statement{count(n.Body)}, n.Body.List...)
	case *ast.ArrowFunctionLiteral:
		switch body := n.Body.(type) {
		case *ast.BlockStatement:
			body.List = append([]ast.Statement{count(body)}, body.List...)
		case *ast.ExpressionBody:
			body.Expression = &ast.SequenceExpression{Sequence: []ast.Expression{call(tick, body), body.Expression}}
		}
	case *ast.CallExpression:
		countSpreads(n.ArgumentList)
	case *ast.NewExpression:
		countSpreads(n.ArgumentList)
		if isNew(n, "Set") && !isSpread(n.ArgumentList[0]) {
			n.ArgumentList[0] = call(filled, n, n.ArgumentList[0])
		}
	case *ast.Binding:
		if hasRest(n.Target) && n.Initializer != nil {
			n.Initializer = call(made, n.Initializer, n.Initializer)
		}
	case *ast.AssignExpression:
		if hasRest(n.Left) { // not the whole: in a pattern, that is a target with its default
			n.Right = call(made, n, n.Right)
		}
		if n.Operator == token.EXPONENT {
			target, again := twice(n.Left)
			n.Operator, n.Left, n.Right = token.ASSIGN, target, call(power, n, again, n.Right)
		}
	}
}

// replacement is what stands for an expression; mostly that itself. pauses: it has an await or a yield.
func replacement(e ast.Expression, pauses bool) ast.Expression {
	if chainOf(e) != nil {
		if pauses {
			return branched(e)
		}
		return enclosed(e)
	}
	if n, is := e.(*ast.BinaryExpression); is && n.Operator == token.EXPONENT {
		return call(power, n, n.Left, n.Right)
	}
	if copies(e) {
		return call(made, e, e)
	}
	return e
}

// unfolded is the same test, which goja does not take for a constant. Where it leaves out a branch,
// as that of if (false), it writes the jump of a break or continue there over other code.
func unfolded(test ast.Expression) ast.Expression {
	if test == nil { // as in for (;;)
		return nil
	}
	return &ast.SequenceExpression{Sequence: []ast.Expression{test}}
}

// copies reports whether an expression may make a collection or a text out of another.
func copies(e ast.Expression) bool {
	switch n := e.(type) {
	case *ast.ArrayLiteral:
		return slices.ContainsFunc(n.Value, isSpread)
	case *ast.ObjectLiteral:
		return slices.ContainsFunc(n.Value, isSpread)
	case *ast.NewExpression:
		return isNew(n, "Set") || isNew(n, "Map")
	case *ast.TemplateLiteral:
		return n.Tag == nil && len(n.Expressions) > 0
	case *ast.BinaryExpression:
		return n.Operator == token.PLUS
	case *ast.AssignExpression:
		return n.Operator == token.PLUS
	}
	return false
}

// isNew reports whether an expression makes one of that class out of something.
func isNew(n *ast.NewExpression, class unistring.String) bool {
	callee, named := n.Callee.(*ast.Identifier)
	return named && callee.Name == class && len(n.ArgumentList) > 0
}

// hasRest reports whether a target is like [first, ...rest].
func hasRest(target ast.Expression) bool {
	switch n := target.(type) {
	case *ast.ArrayPattern:
		return n.Rest != nil
	case *ast.ObjectPattern:
		return n.Rest != nil
	}
	return false
}

func isSpread[T ast.Node](part T) bool {
	_, is := any(part).(*ast.SpreadElement)
	return is
}

// countSpreads turns f(...a) into f(...made([...a])): a may be an iterator, which has no size.
func countSpreads(arguments []ast.Expression) {
	for i, a := range arguments {
		if isSpread(a) {
			list := &ast.ArrayLiteral{LeftBracket: a.Idx0(), RightBracket: a.Idx0(), Value: []ast.Expression{a}}
			arguments[i] = &ast.SpreadElement{Expression: call(made, a, list)}
		}
	}
}

// twice is the target of an assignment, and the same for reading it right after. What leads to
// the target is evaluated once: o.p becomes (holder = o).p and holder.p. In o[k], k may have a **=
// of its own: that becomes (holder = o)[[holder, key] = [holder, k], key] and holder[key].
func twice(target ast.Expression) (first, again ast.Expression) {
	switch n := target.(type) {
	case *ast.DotExpression:
		read := *n
		n.Left, read.Left = held(n.Left)
		return n, &read
	case *ast.PrivateDotExpression:
		read := *n
		n.Left, read.Left = held(n.Left)
		return n, &read
	case *ast.BracketExpression:
		read := *n
		n.Left, read.Left = held(n.Left)
		n.Member, read.Member = bothHeld(variable(holder, n), n.Member), variable(key, n)
		return n, &read
	}
	return target, target
}

func held(value ast.Expression) (first, again ast.Expression) {
	if _, super := value.(*ast.SuperExpression); super { // it is no value
		return value, value
	}
	again = variable(holder, value)
	return &ast.AssignExpression{Operator: token.ASSIGN, Left: again, Right: value}, again
}

// bothHeld is ([holder, key] = [a, b], key): whatever b does, holder has a afterwards.
func bothHeld(a, b ast.Expression) ast.Expression {
	both := &ast.AssignExpression{Operator: token.ASSIGN,
		Left:  &ast.ArrayPattern{LeftBracket: a.Idx0(), Elements: []ast.Expression{variable(holder, a), variable(key, a)}},
		Right: &ast.ArrayLiteral{LeftBracket: a.Idx0(), Value: []ast.Expression{a, b}}}
	return &ast.SequenceExpression{Sequence: []ast.Expression{both, variable(key, a)}}
}

func variable(name unistring.String, at ast.Node) ast.Expression {
	return &ast.Identifier{Name: name, Idx: at.Idx0()}
}

func ticked(body ast.Statement) ast.Statement {
	return &ast.BlockStatement{LeftBrace: body.Idx0(), List: []ast.Statement{count(body), body}, RightBrace: body.Idx1()}
}

func count(at ast.Node) ast.Statement { return &ast.ExpressionStatement{Expression: call(tick, at)} }

func call(name unistring.String, at ast.Node, arguments ...ast.Expression) *ast.CallExpression {
	return &ast.CallExpression{Callee: variable(name, at), LeftParenthesis: at.Idx0(), ArgumentList: arguments, RightParenthesis: at.Idx0()}
}
