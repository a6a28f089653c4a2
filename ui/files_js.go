package ui

import "syscall/js"

// chooseFile has the visitor choose a file, and reads it.
func (p *page) chooseFile() {
	input := js.Global().Get("document").Call("createElement", "input")
	input.Set("type", "file")
	listen(input, "change", func(js.Value) {
		if file := input.Get("files").Index(0); file.Truthy() {
			await(file.Call("arrayBuffer"), func(buffer js.Value, ok bool) {
				if !ok {
					return // it was taken away meanwhile
				}
				p.send(FileRead{fromArray(js.Global().Get("Uint8Array").New(buffer))})
			})
		}
	})
	input.Call("click")
}
