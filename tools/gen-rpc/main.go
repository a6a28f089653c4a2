package main

import (
	"fmt"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"grapevine/protocols/rpc/idl"
	thriftidl "grapevine/protocols/thrift/idl"
)

// languages are the interface languages, by the ending of their files.
var languages = map[string]func(text, pkg, source string) ([]byte, error){
	".rpc":    generator(idl.Parse, idl.Generate),
	".thrift": generator(thriftidl.Parse, thriftidl.Generate),
}

func generator[File any](parse func(text string) (*File, error), generate func(f *File, pkg, source string) ([]byte, error)) func(text, pkg, source string) ([]byte, error) {
	return func(text, pkg, source string) ([]byte, error) {
		f, err := parse(text)
		if err != nil {
			return nil, err
		}
		return generate(f, pkg, source)
	}
}

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: gen-rpc FILE.rpc|FILE.thrift ...")
		os.Exit(2)
	}
	for _, path := range os.Args[1:] {
		if err := write(path); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", path, err)
			os.Exit(1)
		}
	}
}

func write(path string) error {
	ending := filepath.Ext(path)
	generate, ok := languages[ending]
	if !ok {
		return fmt.Errorf("expected a file that ends with .rpc or .thrift")
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	dir, err := filepath.Abs(filepath.Dir(path))
	if err != nil {
		return err
	}
	pkg := filepath.Base(dir)
	if !token.IsIdentifier(pkg) {
		return fmt.Errorf("the package would be called %q, after the folder, which Go does not allow: rename the folder", pkg)
	}
	code, err := generate(string(text), pkg, filepath.Base(path))
	if err != nil {
		return err
	}
	return os.WriteFile(strings.TrimSuffix(path, ending)+"_"+ending[1:]+".go", code, 0o644)
}
