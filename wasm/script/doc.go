// Package script runs JavaScript that somebody has written for a node: as many nodes,
// in one goroutine, and alike on every machine.
//
// What the code can do is in around.js: on, send, rpc, after, every, now, log, and what
// it puts into state is shown. Time and luck come from its Host. What else JavaScript
// knows of the world is taken away. Math.log, ** and their like, whose last digit would
// depend on the processor, are those of package exact. Powers with a whole exponent are goja's,
// which multiplies: alike everywhere too, though their last digits may differ from Node's.
//
//	code, err := script.Compile(source)   // err is a *Mistake: a line, and what is wrong there
//	realm := script.NewRealm()            // one for each run
//	node := realm.Begin(code, host, "n0", []string{"n0", "n1"})
//	node.Receive("c1", body)              // the host hears what comes of it
//	node.Wake(timer)
//
// A call that goes on for too long is ended, with its node: Compile puts a tick into each
// loop and each function (rewrite.go), and a realm counts them, and the items and letters that
// are copied, searched or sent (limits.go), by JavaScript's own functions too (builtins.go).
// goja can only be interrupted by the clock or from another goroutine, and neither would be
// alike everywhere.
//
// What happens for each message is written in Go, because the interpreter is slow: messages.go
// asks and answers, read.go and stringify.go do what JSON's own functions would.
// optional.go, holes.go and halves.go work around faults of goja's; nesting.go and parse.go
// limit its recursion.
//
// Left out: modules, async generators, Date, Proxy, weak references, and code that is made of strings.
package script
