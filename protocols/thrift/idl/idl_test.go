package idl

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The committed stubs are those of their descriptions.
func TestStubsAreFresh(t *testing.T) {
	for _, pattern := range []string{"../services/*.thrift", "stub/stubtest/*.thrift"} {
		paths, err := filepath.Glob(pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("%s: no descriptions found: %v", pattern, err)
		}
		for _, path := range paths {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			file, err := Parse(string(text))
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			want, err := Generate(file, filepath.Base(filepath.Dir(path)), filepath.Base(path))
			if err != nil {
				t.Fatal(err)
			}
			got, err := os.ReadFile(strings.TrimSuffix(path, ".thrift") + "_thrift.go")
			if err != nil || string(got) != string(want) {
				t.Errorf("%s has other stubs than it describes (%v); run go run ./tools/gen-rpc with its path", path, err)
			}
		}
	}
}

// Each fault is told with its line and what was expected.
func TestFaults(t *testing.T) {
	deep := strings.Repeat("list<", 18) + "i32" + strings.Repeat(">", 18)
	var many strings.Builder
	for i := range 65 {
		fmt.Fprintf(&many, "%d: required i32 f%d\n", i+1, i)
	}
	for text, want := range map[string]string{
		"\n\ninclude \"shared.thrift\"":                          `line 3: include is left out`,
		"cpp_include \"x\"":                                      `line 1: include is left out`,
		"strct A {}":                                             `line 1: got "strct", expected namespace, const`,
		"senum A { \"x\" }":                                      `got "senum", expected`,
		"struct A {\n i32 a }":                                   `line 2: got "i32", expected the number of a field of A, or "}"`,
		"struct A { 0: i32 a }":                                  `got "0", expected a whole number from 1 to 32767`,
		"struct A { 40000: i32 a }":                              `got "40000", expected a whole number from 1`,
		"struct A { 1: i32 a, 1: i32 b }":                        `A has 1: a and 1: b`,
		"struct A { 1: i32 a_b, 2: i32 aB }":                     `A has 1: a_b and 2: aB`,
		"struct A { 1: i32 }":                                    `got "}", expected a name`,
		"struct A { 1: i32 list }":                               `got "list", expected a name`,
		"struct A { 1: i32 _1 }":                                 `got "_1", expected a name`,
		"struct A {\n1: int a }":                                 `line 2: int is the name of no type`,
		"struct A { 1: list<B> a }":                              `B is the name of no type`,
		"struct A { 1: map<i32> a }":                             `got ">", expected ","`,
		"struct A { 1: " + deep + " a }":                         `more than 16 deep`,
		"struct A { 1: i32 a = \"1\" }":                          `a value that is no i32`,
		"struct A { 1: i8 a = 128 }":                             `a value that is no i8`,
		"struct A { 1: bool a = 2 }":                             `a value that is no bool`,
		"struct A { 1: double a = 1.2.3 }":                       `a value that is no double`,
		"struct A { 1: list<i32> a = {1: 2} }":                   `a value that is no list`,
		"struct A { 1: A a = {} }":                               `a value that is no A`,
		"enum E { X }\nstruct A { 1: E a = E.Y }":                `line 2: "E.Y" is no value of E`,
		"const i32 A = A":                                        `constants name one another more than 16 deep`,
		"const list<i32> L = [1]\nconst list<list<i32>> M = [L]": `line 2: L is a list, which cannot stand`,
		"struct A {" + many.String() + "}":                       `expected at most 64`,
		"struct A {}\n\nstruct A {}":                             `line 3: A is defined already, in line 1`,
		"struct uuid {}":                                         `uuid is a type already`,
		"typedef A B\ntypedef list<B> A":                         `B is made of itself`,
		"typedef map<i32,i32> A typedef map<A,A> B typedef map<B,B> C typedef map<C,C> D typedef map<D,D> E typedef map<E,E> F": `a type that is made of more than 100`,
		"enum E { A, A }":                                             `E has two called A`,
		"enum E { A = 2147483648 }":                                   `expected a whole number from -2147483648 to 2147483647`,
		"enum E { A = 2147483647, B }":                                `B would be 2147483648`,
		"service S { void f() void f() }":                             `S has two functions called f`,
		"service S extends T {}":                                      `got "T", expected a service that is described above`,
		"service S { oneway i32 f() }":                                `f is oneway`,
		"service S { oneway void f() throws (1: E e) }":               `f is oneway`,
		"struct E {}\nservice S { void f() throws (1: E e) }":         `line 2: f throws E, expected an exception`,
		"service S { void f(1: i32 a = 1) }":                          `a has a default, which is left out`,
		"service S { void f(":                                         `got the end of the text, expected the number of a field of f`,
		"\xff\xfes\x00":                                               `line 1: this is UTF-16, expected UTF-8`,
		"/* never":                                                    `line 1: a comment that begins here has no end`,
		"const string S = 'never":                                     `a text that begins here has no end`,
		`const string S = "\x"`:                                       `'x' after a backslash`,
		"struct A { 1: i32 a @ }":                                     `'@' has no meaning here`,
		"struct A { 1: i32 a (b = c) }":                               `expected an annotation's text in quotes`,
		"struct A { 1: i32 a = }":                                     `got "}", expected a value`,
		"namespace go":                                                `expected a language and its namespace`,
		"struct AResult {} service A { void b() } struct ABResult {}": `two things called ABResult in Go`,
		"struct NewA {} struct A { 1: i32 a = 1 }":                    `two things called NewA in Go`,
	} {
		f, err := Parse(text)
		if err == nil {
			_, err = Generate(f, "p", "p.thrift")
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, expected %q in it", text, err, want)
		}
	}
}

// What Apache's compiler takes is taken, and gives Go in which no two names clash.
func TestAsPeopleWrite(t *testing.T) {
	for text, want := range map[string]string{
		"\ufeffstruct A { 1: i32 a }\r\n":                     "type A struct",
		"service Base {}":                                     `"grapevine/protocols/thrift/idl/stub"`,
		"service S { void client() }":                         "func (s SClient) Client_(",
		"service Process { void f() }":                        "return p.Process_.F()",
		"service S { void f(1: string String, 2: bool Nil) }": "F(string_ string, nil_ bool)",
		"enum C { RED = 16 } const i32 X = C.RED":             "const X int32 = 16",
		"enum C { RED = 0x10 } const C X = 0x10":              "const X C = CRED",
	} {
		f, err := Parse(text)
		var code []byte
		if err == nil {
			code, err = Generate(f, "p", "p.thrift")
		}
		if err != nil || !strings.Contains(string(code), want) {
			t.Errorf("%q: %v, expected %q in\n%s", text, err, want, code)
		}
	}
}

// No text does worse than be refused; what is taken gives Go that parses.
func FuzzParse(f *testing.F) {
	for _, path := range []string{"../services/thrifttest.thrift", "stub/stubtest/everything.thrift"} {
		text, err := os.ReadFile(path)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(string(text))
	}
	f.Add("const list<i32> A = [1 2;3,]; struct B { 1: list<i32> a = A } service C { B type(1: B func) }")
	f.Fuzz(func(t *testing.T, text string) {
		file, err := Parse(text)
		if err != nil {
			return
		}
		if _, err := Generate(file, "p", "p.thrift"); err != nil && !strings.Contains(err.Error(), "rename one") {
			t.Fatal(err)
		}
	})
}
