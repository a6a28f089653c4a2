package dubbo

import "strings"

// primitives are Java's names of the types that a signature has a letter for.
var primitives = map[byte]string{'Z': "boolean", 'B': "byte", 'C': "char", 'S': "short", 'I': "int", 'J': "long", 'F': "float", 'D': "double", 'V': "void"}

// ClassNames are the types of a signature as Java's classes are called:
// "Lgrapevine/Order;I[J" has grapevine.Order, int and [J.
func ClassNames(types string) (names []string) {
	for n := typeBytes(types); n > 0; n = typeBytes(types) {
		name := types[:n]
		types = types[n:]
		if name[0] == 'L' {
			name = name[1 : n-1]
		} else if n == 1 {
			name = primitives[name[0]]
		}
		names = append(names, strings.ReplaceAll(name, "/", "."))
	}
	return names
}

// Signature is the other way round. An array may also be called int[].
func Signature(names []string) string {
	var b strings.Builder
	for _, name := range names {
		b.WriteString(typeOf(name))
	}
	return b.String()
}

func typeOf(name string) string {
	if of, is := strings.CutSuffix(name, "[]"); is {
		return "[" + typeOf(of)
	}
	if strings.HasPrefix(name, "[") {
		return strings.ReplaceAll(name, ".", "/")
	}
	for _, letter := range []byte("ZBCSIJFDV") {
		if primitives[letter] == name {
			return string(letter)
		}
	}
	return "L" + strings.ReplaceAll(name, ".", "/") + ";"
}

// typeBytes is how long the first type is that s begins with; 0: it does not.
func typeBytes(s string) int {
	n := len(s) - len(strings.TrimLeft(s, "["))
	switch {
	case n == len(s):
		return 0
	case s[n] == 'L':
		return strings.IndexByte(s, ';') + 1
	case strings.IndexByte("ZBCSIJFDV", s[n]) >= 0:
		return n + 1
	}
	return 0
}
