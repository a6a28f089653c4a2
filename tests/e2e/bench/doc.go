// Command bench measures the figures that the project holds itself to, and
// prints them as one table:
//
//	./build.sh bench [NAME]
//
// Figures depend on the machine; read them beside the targets, which name
// theirs, and compare two states of the project on one quiet machine. Where
// it can be, a figure is a ratio of two things measured together.
//
// main.go lists them. They are measured in visit.go (first visits), frames.go (drawing
// and clicks), run.go (runs in the tab), speed.go (WebAssembly against native) and
// bridge.go (stock clients). proc.go reads the browser's processor time and memory.
package main
