package ui

import (
	"syscall/js"
	"time"

	"grapevine/wasm/api"
)

// do carries an effect out. It must not wait: what takes time answers later by
// a message.
func (p *page) do(e Effect) {
	switch e := e.(type) {
	case Send:
		p.glue.Call("post", toArray(api.MarshalCommand(e.Command)))
	case PushURL:
		method := "pushState"
		if !js.Global().Get("parent").Equal(js.Global().Get("window")) {
			method = "replaceState" // a frame adds nothing to the history of the page around it
		}
		history(method, "#"+e.Link)
	case ReplaceURL:
		history("replaceState", "#"+e.Link)
	case After:
		time.AfterFunc(time.Duration(e.Millis)*time.Millisecond, func() { p.send(e.Msg) })
	case DrawLuck:
		// Few digits: a teacher may want to read it out.
		p.send(LuckDrawn{uint64(js.Global().Get("Math").Call("random").Float()*99_999) + 1})
	case FetchLesson:
		await(p.glue.Call("fetchLesson", e.For), func(text js.Value, ok bool) {
			came := LessonCame{For: e.For, OK: ok}
			if ok {
				came.Text = text.String()
			}
			p.send(came)
		})
	case TellAnswer:
		p.glue.Call("tellHost", "answer", map[string]any{
			"question": e.Question, "of": e.Of, "text": e.Text, "choice": e.Words, "number": e.Choice, "right": e.Right, "guess": e.Guess})
	case CopyText:
		p.copy(e)
	case ChooseFile:
		p.chooseFile()
	case SavePicture:
		await(p.glue.Call("savePicture", e.Kind, e.Title), func(done js.Value, ok bool) {
			p.send(Saved{What: e.Kind, OK: ok && done.Bool(), Away: !ok})
		})
	case SaveFile:
		p.glue.Call("saveFile", e.File.Name, toArray(e.File.Bytes))
	case SelectOnStage:
		if stage := p.glue.Get("stage"); stage.Truthy() {
			stage.Call("select", map[string]any{"node": e.Node, "second": e.Second, "packet": float64(e.Packet), "message": e.Message, "way": e.Way})
		}
		if sequence := p.glue.Get("sequence"); sequence.Truthy() {
			sequence.Call("select", float64(e.Packet))
		}
	case ShowBoth:
		p.glue.Get("both").Call("show", e.Link, e.Now, e.Before, e.Close)
	case Remember:
		remember(e.Name, e.Value)
	case Reveal:
		reveal(".hex")
	case Focus:
		focus(e.ID)
	case PassFocus:
		if js.Global().Get("document").Call("querySelector", "#"+e.From+":focus-visible").Truthy() {
			focus(e.To)
		}
	}
}

func focus(id string) {
	if el := js.Global().Get("document").Call("getElementById", id); el.Truthy() {
		el.Call("focus")
	}
}

// toArray copies bytes into a Uint8Array, and fromArray out of one.
func toArray(bytes []byte) js.Value {
	array := js.Global().Get("Uint8Array").New(len(bytes))
	js.CopyBytesToJS(array, bytes)
	return array
}

func fromArray(array js.Value) []byte {
	bytes := make([]byte, array.Length())
	js.CopyBytesToGo(bytes, array)
	return bytes
}

// history calls a method of the browser's history with an address.
func history(method, url string) { js.Global().Get("history").Call(method, nil, "", url) }

func (p *page) copy(e CopyText) {
	clipboard := js.Global().Get("navigator").Get("clipboard")
	if !clipboard.Truthy() {
		p.send(DidCopy{e.What, copyShown(e.What)})
		return
	}
	await(clipboard.Call("writeText", e.Text), func(_ js.Value, ok bool) { p.send(DidCopy{e.What, ok || copyShown(e.What)}) })
}

// copyShown copies as a visitor does: it selects the text where it is shown. A
// page that came without https has no other way.
func copyShown(what Share) bool {
	document := js.Global().Get("document")
	shown := document.Call("getElementById", "share-"+string(what))
	if !shown.Truthy() {
		return false // the panel was closed meanwhile
	}
	js.Global().Call("getSelection").Call("selectAllChildren", shown)
	return document.Call("execCommand", "copy").Bool()
}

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

// reveal scrolls a list, and nothing around it, to what is lit in it. What is
// under the pointer is in sight already and does not move.
func reveal(list string) {
	box := js.Global().Get("document").Call("querySelector", list)
	if !box.Truthy() {
		return
	}
	lit := box.Call("querySelector", ".lit")
	if !lit.Truthy() {
		return
	}
	top, height := lit.Get("offsetTop").Int(), box.Get("clientHeight").Int()
	if shown := box.Get("scrollTop").Int(); top < shown || top+lit.Get("offsetHeight").Int() > shown+height {
		box.Set("scrollTop", top-height/3)
	}
}

// await calls done with a promise's result, once, and releases what it needed.
func await(promise js.Value, done func(result js.Value, ok bool)) {
	var kept, broken js.Func
	settle := func(ok bool) js.Func {
		return js.FuncOf(func(_ js.Value, args []js.Value) any {
			kept.Release()
			broken.Release()
			done(args[0], ok)
			return nil
		})
	}
	kept, broken = settle(true), settle(false)
	promise.Call("then", kept, broken)
}
