package plain

import (
	"slices"
	"strings"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
)

// greeters are the services that Dubbo's documents have people write first, in Java, for
// Go and for Node, and gRPC's, which shows that Triple takes its programs. Their packages
// differ from one version of them to the next, and the methods' first letters, too.
var greeters = []struct{ service, method, answer string }{
	{"DemoService", "sayHello", ""},
	{"DemoService", "hello", ""},
	{"GreetingsService", "sayHi", ""},
	{"GreetingService", "sayHello", ""},
	{"GreetService", "Greet", "greeting"},
	{"GreetService", "sayHello", "greeting"},
	{"ExampleService", "Say", "sentence"},
	{"Greeter", "sayHello", "message"},
	{"Greeter", "greet", "message"},
}

// isNamed says whether a service has that name, in whatever package.
func isNamed(service, name string) bool { return strings.HasSuffix("."+service, "."+name) }

// greeterNames are the greeters' services, each once.
func greeterNames() (names []string) {
	for _, g := range greeters {
		names = append(names, g.service)
	}
	return slices.Compact(names)
}

// greetings are the methods of a service, if it is one of the greeters.
func greetings(service string) (methods []string) {
	for _, g := range greeters {
		if isNamed(service, g.service) {
			methods = append(methods, g.method)
		}
	}
	return methods
}

// mayGreet says, before its arguments have come, whether demo may answer a call.
func mayGreet(i *dubbo.Invocation) bool {
	for _, method := range greetings(i.Service) {
		if strings.EqualFold(i.Method, method) || strings.HasPrefix(i.Method, "$") {
			return true
		}
	}
	return false
}

// noGreeting is the answer to such a call whose arguments do not fit.
func noGreeting(i *dubbo.Invocation) string {
	return i.Method + " of " + i.Service + " takes one text, or an object with one"
}

// demo answers a call of a greeter. A name that comes in an object is greeted in an
// object, if the service has a .proto that says so.
func demo(call *dubbo.Invocation) (r dubbo.Result, ok bool) {
	i, _ := dubbo.FromGeneric(*call)
	if i.Method == "$echo" && len(i.Arguments) == 1 && mayGreet(&i) { // every service has it
		return dubbo.Result{Value: i.Arguments[0]}, true
	}
	for _, g := range greeters {
		if !isNamed(i.Service, g.service) || !strings.EqualFold(i.Method, g.method) || len(i.Arguments) != 1 {
			continue
		}
		name := dubbo.Generalize(i.Arguments[0]) // an object of Java is a map, then
		isObject := name.Kind == hessian.MapKind
		if isObject {
			if name, ok = greeted(name); !ok {
				return r, false
			}
		}
		switch kind := name.Kind; {
		case kind == hessian.StringKind:
		case kind == hessian.LongKind, kind == hessian.IntKind && isObject, kind == hessian.NullKind: // name=7, {"name":7}; Java greets "null"
			name.Text = format(name)
		default:
			return r, false
		}
		r.Value = hessian.Text("Hello " + name.Text)
		if isObject && g.answer != "" {
			r.Value = hessian.MapOf("", hessian.Text(g.answer), r.Value)
		}
		return r, true
	}
	return r, false
}

// greeted is the field that the examples' requests have, or else an object's only one, beside the class that Java's tools add.
// Without a field it is the empty text, which a .proto's messages leave out or call null; false: there are several others.
func greeted(object hessian.Value) (hessian.Value, bool) {
	known := []string{"name", "sentence"}
	for _, field := range known {
		if value := object.Get(field); !value.IsNull() {
			return value, true
		}
	}
	for i := 0; i < len(object.Items); i += 2 {
		if slices.Contains(known, object.Items[i].Text) { // it is null, and no other field stands in for it
			return hessian.Text(""), true
		}
	}
	value, found := hessian.Text(""), false
	for i := 0; i+1 < len(object.Items); i += 2 {
		if object.Items[i].Text == "class" || object.Items[i+1].Kind == hessian.NullKind {
			continue
		}
		if found {
			return hessian.Value{}, false
		}
		value, found = object.Items[i+1], true
	}
	return value, true
}
