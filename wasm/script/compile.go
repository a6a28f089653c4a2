package script

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strconv"

	"github.com/dop251/goja"
	"github.com/dop251/goja/ast"
	"github.com/dop251/goja/parser"
)

// Code is what was written for a node, ready to be run by any realm.
type Code struct {
	Source  string
	program *goja.Program
}

// Mistake is what is wrong with somebody's code.
type Mistake struct {
	Line int // from 1; 0: nobody knows
	Text string
}

func (m *Mistake) Error() string {
	if m.Line == 0 {
		return m.Text
	}
	return fmt.Sprintf("line %d: %s", m.Line, m.Text)
}

const fileName = "node.js"

// compileTree is a variable for the test in which it panics.
var compileTree = goja.CompileAST

// Compile reads code. The error is a *Mistake.
func Compile(source string) (_ *Code, err error) {
	defer func() {
		if recover() != nil { // as in Realm.guard
			err = ErrInterpreter
		}
	}()
	// It is parsed alone first, so that a stray bracket cannot close the function around it.
	if _, err := parse(source); err != nil {
		return nil, mistakeOf(err)
	}
	// In a block of its own: there it may shadow our names, such as "log" or "state".
	tree, err := parse("(function (tick, made, filled, power, me, nodes, state, on, send, rpc, after, every, now, log, holder, key) { 'use strict'; { " + source + "\n}})")
	if err != nil {
		return nil, mistakeOf(err)
	}
	whole := tree.Body[0].(*ast.ExpressionStatement).Expression.(*ast.FunctionLiteral)
	for _, parameter := range whole.ParameterList.List {
		name := &parameter.Target.(*ast.Identifier).Name
		*name = cmp.Or(hidden[*name], *name)
	}
	(&rewriter{done: map[any]bool{}}).visit(reflect.ValueOf(whole.Body))
	program, err := compileTree(tree, false)
	if err != nil {
		return nil, mistakeOf(err)
	}
	return &Code{source, program}, nil
}

func parse(source string) (*ast.Program, error) {
	return parser.ParseFile(nil, fileName, source, 0, parser.WithDisableSourceMaps)
}

// mistakeOf finds the line in an error of goja's.
func mistakeOf(err error) *Mistake {
	if list := (parser.ErrorList)(nil); errors.As(err, &list) && len(list) > 0 {
		return &Mistake{list[0].File.Position(list[0].Offset).Line, list[0].Message}
	}
	if wrong := (*goja.CompilerSyntaxError)(nil); errors.As(err, &wrong) && wrong.File != nil {
		return &Mistake{wrong.File.Position(wrong.Offset).Line, wrong.Message}
	}
	return &Mistake{Text: err.Error()}
}

var stackLine = regexp.MustCompile(regexp.QuoteMeta(fileName) + `:(\d+)`)

// lineOf finds the line in the stack of an error.
func lineOf(stack string) int {
	if found := stackLine.FindStringSubmatch(stack); found != nil {
		line, _ := strconv.Atoi(found[1])
		return line
	}
	return 0
}
