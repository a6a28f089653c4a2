// Package headless is the engine without a page: `./build.sh run`. It plays a
// lab for one seed or many, as fast as it goes, and prints what came of it
// for people or as JSON. Many seeds can be played by other machines, and a sweep
// that was broken off goes on from its file.
//
// It behaves alike natively and as WebAssembly under Node: that the digests
// agree there is one of the tests.
//
// # Where things are
//
//	run.go     the command; args.go and usage.go: its flags
//	report.go  a run as JSON or CSV; text.go: for people; complain.go: on standard error
//	sweep.go   seeds with -out or -at; progress.go tells how far they are; resume.go reads the file
//	edge.go    -at: shares the seeds out; ask.go: one request, and its retries
//	runs.go    the other end: how an edge plays them, within limits
package headless
