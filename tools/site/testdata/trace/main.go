// Trace needs the tables of Go's runtime: its stack grows and holds pointers while
// garbage is collected, a panic runs through deferred calls, and it names its callers.
package main

import (
	"fmt"
	"runtime"
)

func main() {
	fmt.Println(deep(10_000, new(int)))
	fmt.Println(valueOf(nil))
	fmt.Println(passesBy(&indirect{}))
	defer func() {
		fmt.Println("recovered:", recover())
		pc, file, line, _ := runtime.Caller(0)
		fmt.Println(runtime.FuncForPC(pc).Name(), file, line)
	}()
	panic("as planned")
}

// valueOf returns -1 for nil, by way of the panic that the compiler has put there.
func valueOf(p *int) (value int) {
	defer func() {
		if recover() != nil {
			value = -1
		}
	}()
	return *p
}

// passesBy reports whether a panic passes by c's Close, when that is deferred.
func passesBy(c interface{ Close() }) (passed bool) {
	defer func() { passed = recover() != nil }()
	defer c.Close()
	panic("for the outer one")
}

// indirect calls recover one call too deep to stop a panic. Its Close is inlined in the wrapper for pointers.
type indirect struct{}

func (indirect) Close() { tryRecover() }

func tryRecover() { _ = recover() }

// deep returns n, one step on each frame of the stack.
func deep(n int, from *int) int {
	if n == 0 {
		runtime.GC()
		return *from
	}
	next := new(int)
	*next = *from + 1
	got := deep(n-1, next)
	if *next != *from+1 {
		panic("the collector took what a frame held")
	}
	return got
}
