package dubbo

import (
	"slices"

	"grapevine/protocols/dubbo/hessian"
)

// A generic call needs no class of the interface at the consumer. It is a call of
// $invoke(method, types, arguments), and objects are maps with a "class" in them.
const (
	genericMethod = "$invoke"
	genericAsync  = "$invokeAsync" // the same, for a consumer that does not wait
	genericTypes  = "Ljava/lang/String;[Ljava/lang/String;[Ljava/lang/Object;"
)

// Generic is the generic call for i.
func Generic(i Invocation) Invocation {
	var names, arguments []hessian.Value
	for _, name := range ClassNames(i.Types) {
		names = append(names, hessian.Text(name))
	}
	for _, a := range i.Arguments {
		arguments = append(arguments, generalize(a, +2)) // behind two lists
	}
	i.Arguments = []hessian.Value{hessian.Text(i.Method), hessian.ListOf("[string", names...), hessian.ListOf("[object", arguments...)}
	i.Method, i.Types = genericMethod, genericTypes
	i.Attachments = append(slices.Clip(i.Attachments), Attachment{"generic", "true"})
	return i
}

// FromGeneric is the call that a generic one stands for; false: i is none.
func FromGeneric(i Invocation) (Invocation, bool) {
	if i.Method != genericMethod && i.Method != genericAsync || len(i.Arguments) != 3 {
		return i, false
	}
	var names []string
	for _, name := range i.Arguments[1].Items {
		names = append(names, name.Text)
	}
	arguments, lists := i.Arguments[2].Items, 2
	if i.Arguments[1].IsNull() { // a consumer may leave the types out
		lists = 1
	}
	i.Method, i.Types, i.Arguments = i.Arguments[0].Text, Signature(names), nil
	for _, a := range arguments {
		i.Arguments = append(i.Arguments, realize(a, -lists))
	}
	return i, true
}

// Generalize makes maps of objects, as the result of a generic call has them.
func Generalize(v hessian.Value) hessian.Value { return generalize(v, 0) }

// Realize makes objects of maps that say a class.
func Realize(v hessian.Value) hessian.Value { return realize(v, 0) }

// generalize also moves references, by how many lists more there are before them.
func generalize(v hessian.Value, by int) hessian.Value {
	items := make([]hessian.Value, 0, 2*len(v.Items)+2)
	if v.Kind == hessian.ObjectKind {
		items = append(items, hessian.Text("class"), hessian.Text(v.Class))
	}
	for i, item := range v.Items {
		if v.Kind == hessian.ObjectKind {
			items = append(items, hessian.Text(v.Names[i]))
		}
		items = append(items, generalize(item, by))
	}
	switch v.Kind {
	case hessian.ObjectKind:
		return hessian.MapOf("", items...)
	case hessian.RefKind:
		return hessian.Reference(int(v.Bits) + by)
	}
	v.Items = items
	return v
}

func realize(v hessian.Value, by int) hessian.Value {
	class := v.Get("class")
	items := make([]hessian.Value, 0, len(v.Items))
	var names []string
	for i, item := range v.Items {
		switch {
		case v.Kind != hessian.MapKind || class.Kind != hessian.StringKind:
			items = append(items, realize(item, by))
		case i%2 == 1 && v.Items[i-1].Text != "class":
			names = append(names, v.Items[i-1].Text)
			items = append(items, realize(item, by))
		}
	}
	switch {
	case v.Kind == hessian.MapKind && class.Kind == hessian.StringKind:
		return hessian.Object(class.Text, names, items...)
	case v.Kind == hessian.RefKind:
		return hessian.Reference(int(v.Bits) + by)
	}
	v.Items = items
	return v
}
