package idl

import (
	"fmt"
	"strings"
)

func (g *generator) service(s Service) {
	name := g.declare(s.Name)
	g.line("\n// %s is a service of %s: what a server implements.\ntype %s interface {", name, g.source, name)
	for _, f := range s.Functions {
		g.line("%s(%s) %s", title(f.Name), g.parameters(f), g.results(f))
	}
	g.line("}")
	g.client(name, s.Functions)
	g.processor(name, s.Functions)
}

func (g *generator) client(service string, functions []Function) {
	client := g.declare(service + "Client")
	g.line("\n// %s calls %s: each method begins a call, and the function that is\n// named after it reads what came of that. Service is for a server that has several.", client, service)
	g.line("type %s struct {\nClient *thrift.Client\nService string\n}", client)
	for _, f := range functions {
		name := title(f.Name)
		all := "now int64, o thrift.Options"
		if p := g.parameters(f); p != "" {
			all += ", " + p
		}
		g.line("\nfunc (s %s) %s(%s) (seq int32, err error) {", client, beside(f.Name, "Client", "Service"), all)
		if f.Oneway {
			g.line("o.Oneway = true")
		}
		g.line("return s.Client.Call(now, thrift.Join(s.Service, %q), stub.Arguments(%s), o)\n}", f.Name, g.arguments(f))
		if !f.Oneway {
			of, kind := g.returns(f)
			g.line("\nfunc %s(e thrift.Event) %s {", g.declare(service+name+"Result"), g.results(f))
			g.line("return stub.Result%s(%s)\n}", of, join("e", kind, g.throws(f)))
		}
	}
}

func (g *generator) processor(service string, functions []Function) {
	name, handler := g.declare(service+"Processor"), beside(service, "Process", "Describe")
	g.line("\n// %s answers the calls of %s.\ntype %s struct{ %s %s }", name, service, name, handler, service)
	g.line("\n// Process answers one. What the function is declared to throw is part of the result;\n// other errors are returned.")
	g.line("func (p %s) Process(e *thrift.Event) (thrift.Struct, error) { return stub.Process(e, p.function) }", name)
	g.line("\n// Describe is for a thrift.Dissector.")
	g.line("func (p %s) Describe(method string, result bool) *thrift.Description { return stub.Describe(p.function, method, result) }", name)
	g.line("\nfunc (p %s) function(name string) *stub.Function {\nswitch name {", name)
	for _, f := range functions {
		g.line("case %q:", f.Name)
		var arguments []string
		for _, a := range f.Arguments {
			arguments = append(arguments, parameter(a.Name))
			g.line("var %s %s", parameter(a.Name), g.fieldType(a))
		}
		of, kind := g.returns(f)
		call := fmt.Sprintf("func() %s { return p.%s.%s(%s) }", g.results(f), handler, title(f.Name), strings.Join(arguments, ", "))
		if of = "Returns" + of; f.Oneway {
			of = "Oneway"
		}
		g.line("return stub.%s(%s).\nTakes(%s)", of, join(kind, call, g.throws(f)), g.arguments(f))
	}
	g.line("}\nreturn nil\n}")
}

// arguments is a function literal that goes through a function's arguments.
func (g *generator) arguments(f Function) string {
	var lines []string
	for _, a := range f.Arguments {
		lines = append(lines, g.carry(a, parameter(a.Name)))
	}
	switch len(lines) {
	case 0:
		return "func(*stub.Fields) {}"
	case 1:
		return "func(f *stub.Fields) { " + lines[0] + " }"
	}
	return "func(f *stub.Fields) {\n" + strings.Join(lines, "\n") + "\n}"
}

// returns says which of the stub's functions is for what f returns, and its kind.
func (g *generator) returns(f Function) (of, kind string) {
	switch {
	case f.Result == nil:
		return "Void", ""
	case g.isStruct(*f.Result):
		return "Struct", g.kind(*f.Result)
	}
	return "", g.kind(*f.Result)
}

func (g *generator) throws(f Function) string {
	var all []string
	for _, t := range f.Throws {
		all = append(all, fmt.Sprintf("stub.Throws[%s](%d, %q)", g.file.goType(t.Type), t.ID, t.Name))
	}
	return strings.Join(all, ", ")
}

func (g *generator) parameters(f Function) string {
	var all []string
	for _, a := range f.Arguments {
		all = append(all, parameter(a.Name)+" "+g.fieldType(a))
	}
	return strings.Join(all, ", ")
}

func (g *generator) results(f Function) string {
	if f.Result == nil {
		return "error"
	}
	return "(" + g.fieldType(Field{Type: *f.Result}) + ", error)"
}

// join joins what is there.
func join(parts ...string) string {
	var all []string
	for _, p := range parts {
		if p != "" {
			all = append(all, p)
		}
	}
	return strings.Join(all, ", ")
}
