// Package api is the conversation between the page and the engine.
//
// The page sends Commands, the engine answers with Frames; both are CBOR maps
// (RFC 8949), one message each, over postMessage in the tab. Neither side
// shares anything else: the page never sees the simulator, the engine never
// sees the DOM.
//
// There are two kinds of frame. The small ones are decoded by the page's Go
// side: UnmarshalFrame names them, and package smallcbor writes and reads them.
// The bulk ones (Scene, Picture, Series, Sequence) are read by the canvas renderer,
// so their columns are RFC 8746 typed arrays, little endian, each aligned to its
// element size within the message: JavaScript views them without a copy.
// columns.go writes them. Cards is for the renderer too, but is written as a small one.
//
// A Run, which is the whole truth about one execution, travels inside
// Commands, and as a link in the address bar: see Run and ParseLink.
//
// What people type, paste or save is put into plain signs here before anything
// reads it: see Plain, Value and ParseActions.
//
// # Where things are
//
//	command.go  the Commands; message.go writes and reads them, and the small frames
//	frame.go    the small frames about the open run; others are in catalogue.go,
//	            inspection.go, why.go and search.go
//	scene.go    the renderer's frames, with sequence.go and cards.go
//	run.go      a Run; link.go: as a link; locate.go finds one in pasted text; script.go reads actions
//	typed.go    plain signs; nearest.go: the name that was meant
//	text.go     words in both languages
package api
