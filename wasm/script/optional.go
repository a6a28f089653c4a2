package script

import (
	"slices"

	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/token"
)

// Where none?.f(...a) skips its call, goja leaves a value on its stack, which the expression
// around takes for one of its own. So such chains are rewritten.

// spreadsInto reports whether a chain like a.b(c).d() has a call with ... in it.
func spreadsInto(chain ast.Expression) bool {
	switch n := chain.(type) {
	case *ast.CallExpression:
		return slices.ContainsFunc(n.ArgumentList, isSpread) || spreadsInto(n.Callee)
	case *ast.DotExpression:
		return spreadsInto(n.Left)
	case *ast.BracketExpression:
		return spreadsInto(n.Left)
	case *ast.Optional:
		return spreadsInto(n.Expression)
	}
	return false
}

// enclosed is (() => e)(): the end of a function clears the stack.
func enclosed(e ast.Expression) ast.Expression {
	at := e.Idx0()
	function := &ast.ArrowFunctionLiteral{Start: at, ParameterList: &ast.ParameterList{Opening: at, Closing: at}, Body: &ast.ExpressionBody{Expression: e}}
	return &ast.CallExpression{Callee: function, LeftParenthesis: at, RightParenthesis: at}
}

// branched is a chain without its ?., for one with an await or a yield, which cannot be enclosed:
// a?.f(b) becomes (holder = a) == null ? undefined : holder.f(b).
func branched(chain *ast.OptionalChain) ast.Expression {
	null := &ast.NullLiteral{Idx: chain.Idx0()}
	whole, tested := withoutOptionals(chain.Expression)
	for _, value := range slices.Backward(tested) {
		whole = &ast.ConditionalExpression{
			Test:       &ast.BinaryExpression{Operator: token.EQUAL, Left: value, Right: null},
			Consequent: &ast.UnaryExpression{Operator: token.VOID, Idx: null.Idx, Operand: null},
			Alternate:  whole,
		}
	}
	return whole
}

// withoutOptionals cuts a chain at each ?. Each piece goes on from the value that the one before has held.
func withoutOptionals(chain ast.Expression) (last ast.Expression, before []ast.Expression) {
	switch n := chain.(type) {
	case *ast.DotExpression:
		n.Left, before = withoutOptionals(n.Left)
	case *ast.PrivateDotExpression:
		n.Left, before = withoutOptionals(n.Left)
	case *ast.BracketExpression:
		n.Left, before = withoutOptionals(n.Left)
	case *ast.Optional:
		last, before = withoutOptionals(n.Expression)
		first, again := held(last)
		return again, append(before, first)
	case *ast.CallExpression:
		optional, is := n.Callee.(*ast.Optional)
		if !is {
			n.Callee, before = withoutOptionals(n.Callee)
			break
		}
		// o.f?.() reads o.f twice, so that the call keeps its this.
		last, before = withoutOptionals(optional.Expression)
		first, again := twice(last)
		if first == again { // no method
			first, again = held(last)
		}
		n.Callee, before = again, append(before, first)
	}
	return chain, before
}
