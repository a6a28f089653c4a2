package script

import (
	"slices"

	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/token"
)

// Where none?.f(...a) skips its call, goja leaves a value on its stack, which the expression
// around takes for one of its own. So such chains are rewritten.

// chainOf is the chain that a node is, or that it deletes, if that has to be rewritten; otherwise nil.
func chainOf(node any) *ast.OptionalChain {
	if n, is := node.(*ast.UnaryExpression); is && n.Operator == token.DELETE {
		node = n.Operand
	}
	if chain, is := node.(*ast.OptionalChain); is && spreadsInto(chain.Expression) {
		return chain
	}
	return nil
}

// spreadsInto reports whether a chain like a.b(c).d() has a call with ... in it.
func spreadsInto(chain ast.Expression) bool {
	switch n := chain.(type) {
	case *ast.CallExpression:
		return slices.ContainsFunc(n.ArgumentList, isSpread) || spreadsInto(n.Callee)
	case *ast.Optional:
		return spreadsInto(n.Expression)
	}
	owner := ownerIn(chain)
	return owner != nil && spreadsInto(*owner)
}

// ownerIn is the place of o in o.p, o.#p or o[k]; nil for other expressions.
func ownerIn(e ast.Expression) *ast.Expression {
	switch n := e.(type) {
	case *ast.DotExpression:
		return &n.Left
	case *ast.PrivateDotExpression:
		return &n.Left
	case *ast.BracketExpression:
		return &n.Left
	}
	return nil
}

// enclosed is (() => e)(): the end of a function clears the stack.
func enclosed(e ast.Expression) ast.Expression {
	at := e.Idx0()
	function := &ast.ArrowFunctionLiteral{Start: at, ParameterList: &ast.ParameterList{Opening: at, Closing: at}, Body: &ast.ExpressionBody{Expression: e}}
	return &ast.CallExpression{Callee: function, LeftParenthesis: at, RightParenthesis: at}
}

// branched is a chain, or its delete, without ?., for one with an await or a yield, which cannot be enclosed:
// a?.f(b) becomes (holder = a) == null ? undefined : holder.f(b).
func branched(e ast.Expression) ast.Expression {
	null := &ast.NullLiteral{Idx: e.Idx0()}
	skipped := &ast.UnaryExpression{Operator: token.VOID, Idx: null.Idx, Operand: null}
	whole, tested := withoutOptionals(chainOf(e).Expression)
	if deletion, is := e.(*ast.UnaryExpression); is {
		deletion.Operand, whole = whole, deletion
		skipped.Operator = token.NOT // a delete that is skipped gives true
	}
	for _, value := range slices.Backward(tested) {
		whole = &ast.ConditionalExpression{
			Test:       &ast.BinaryExpression{Operator: token.EQUAL, Left: value, Right: null},
			Consequent: skipped,
			Alternate:  whole,
		}
	}
	return whole
}

// withoutOptionals cuts a chain at each ?. Each piece goes on from the value that the one before has held.
func withoutOptionals(chain ast.Expression) (last ast.Expression, before []ast.Expression) {
	switch n := chain.(type) {
	case *ast.Optional:
		last, before = withoutOptionals(n.Expression)
		first, again := held(last)
		return again, append(before, first)
	case *ast.CallExpression:
		if optional, is := n.Callee.(*ast.Optional); is && ownerIn(optional.Expression) != nil {
			last, before = withoutOptionals(optional.Expression)
			return n, append(before, holdMethod(n, last))
		}
		n.Callee, before = withoutOptionals(n.Callee)
	default:
		if owner := ownerIn(n); owner != nil {
			*owner, before = withoutOptionals(*owner)
		}
	}
	return chain, before
}

// holdMethod turns o.f?.(a) into key.call(holder, a), and returns what has to come before:
// ([holder, key] = [holder = o, holder.f], key). So o.f is read once, and the call keeps its this.
func holdMethod(n *ast.CallExpression, method ast.Expression) ast.Expression {
	at, owner := n.LeftParenthesis, ownerIn(method)
	var this ast.Expression = &ast.ThisExpression{Idx: at}
	if _, super := (*owner).(*ast.SuperExpression); !super {
		this, *owner = held(*owner)
	}
	n.Callee = &ast.DotExpression{Left: variable(key, method), Identifier: ast.Identifier{Name: "call", Idx: at}}
	n.ArgumentList = slices.Insert(n.ArgumentList, 0, variable(holder, method))
	return bothHeld(this, method)
}
