package ui

import (
	"slices"
	"syscall/js"
)

// place is a Node where it stands in the document.
type place struct {
	node     *Node
	el       js.Value
	children []*place
	id       int // among the document's handlers; 0 when it has none
}

// document makes a part of the page equal to a tree of Nodes, again and again.
//
// A call across syscall/js costs microseconds, so nothing is read back from
// the browser: the last tree says how the document stands. Listeners are few
// and live at the root; an element with handlers only carries a number.
//
// Browsers that translate a page take its texts out, and put elements of their own
// in their places. So a text is looked for before it is touched, and where it is
// gone, what stands around it is built anew.
type document struct {
	root     js.Value
	children []*place
	handlers map[int]*place
	last     int // the number given last
	send     func(Msg)
	release  []func()
}

// eventTypes are those that views may handle.
var eventTypes = []string{"click", "input", "change", "keydown", "pointerover", "focusin"}

// newDocument takes over an element and empties it.
func newDocument(root js.Value, send func(Msg)) *document {
	d := &document{root: root, handlers: make(map[int]*place), send: send}
	for _, event := range eventTypes {
		listener := js.FuncOf(func(_ js.Value, args []js.Value) any {
			d.dispatch(event, args[0])
			return nil
		})
		root.Call("addEventListener", event, listener)
		d.release = append(d.release, func() {
			root.Call("removeEventListener", event, listener)
			listener.Release()
		})
	}
	root.Set("textContent", "")
	return d
}

// Close releases what the browser holds of us.
func (d *document) Close() {
	for _, release := range d.release {
		release()
	}
}

// Show makes the document equal to nodes.
func (d *document) Show(nodes []*Node) { d.children = d.patchAll(d.root, d.children, nodes) }

// dispatch finds the innermost element that handles an event.
func (d *document) dispatch(event string, e js.Value) {
	for at := e.Get("target"); !at.IsNull() && !at.Equal(d.root); at = at.Get("parentNode") {
		number := at.Get("grapevinePlace")
		if number.Type() != js.TypeNumber {
			continue
		}
		p := d.handlers[number.Int()]
		if p == nil {
			continue
		}
		for _, h := range p.node.On {
			if h.Type != event {
				continue
			}
			if m := h.Message(readEvent(event, at, e)); m != nil {
				if event == "keydown" {
					e.Call("preventDefault") // the key has had its meaning
				}
				d.send(m)
			}
			return
		}
	}
}

func readEvent(event string, target, e js.Value) Event {
	var out Event
	switch event {
	case "input", "change":
		out.Value = target.Get("value").String()
		out.Checked = target.Get("checked").Truthy()
	case "keydown":
		out.Key = keyOf(e)
	}
	return out
}

// keyOf is the key that was pressed, "" if it is an input method's: there Enter takes
// the letters as typed, and Escape drops them.
func keyOf(e js.Value) string {
	const composed = 229 // Safari has ended the composition by then, and tells it so
	if e.Get("isComposing").Truthy() || e.Get("keyCode").Equal(js.ValueOf(composed)) {
		return ""
	}
	return e.Get("key").String()
}

// patchAll makes the children of parent equal to nodes. Old places are used
// again for nodes with the same key, or, without a key, for the next of the
// same tag.
func (d *document) patchAll(parent js.Value, old []*place, nodes []*Node) []*place {
	if len(old) == 0 && len(nodes) == 0 {
		return nil
	}
	used := make([]bool, len(old))
	matched := make([]int, len(nodes)) // index in old, or -1
	from := 0                          // all of old before it is used
	for i, n := range nodes {
		matched[i] = -1
		for from < len(old) && used[from] {
			from++
		}
		for j := from; j < len(old); j++ {
			if !used[j] && alike(old[j].node, n) {
				matched[i], used[j] = j, true
				break
			}
		}
	}
	torn := false     // a text is gone that was to be touched
	var kept []*place // in the document's order
	for j, p := range old {
		if used[j] {
			kept = append(kept, p)
		} else {
			torn = torn || p.gone()
			d.forget(p)
			p.el.Call("remove")
		}
	}
	out := make([]*place, len(nodes))
	for i, n := range nodes {
		if matched[i] < 0 {
			out[i] = d.create(n)
			torn = insert(parent, out[i], kept) || torn
			continue
		}
		p := old[matched[i]]
		torn = torn || p.node.Text != n.Text && p.gone()
		d.patch(p, n)
		out[i] = p
		if len(kept) > 0 && kept[0] == p {
			kept = kept[1:]
			continue
		}
		kept = slices.DeleteFunc(kept, func(k *place) bool { return k == p })
		torn = insert(parent, p, kept) || torn
	}
	if torn {
		for _, p := range out {
			d.forget(p)
		}
		parent.Set("textContent", "")
		return d.patchAll(parent, nil, nodes)
	}
	return out
}

// gone says that a text is no longer where it was put.
func (p *place) gone() bool { return p.node.Tag == "" && !p.el.Get("isConnected").Bool() }

// insert puts a place before the first of those that are still to come. It says whether
// that one was gone.
func insert(parent js.Value, p *place, rest []*place) bool {
	if len(rest) == 0 {
		parent.Call("appendChild", p.el)
		return false
	}
	rest[0].el.Call("before", p.el)
	return rest[0].gone()
}

func alike(a, b *Node) bool {
	return a.Key == b.Key && (a.Make == nil) == (b.Make == nil) && (a.Make != nil || a.Tag == b.Tag)
}

func (d *document) create(n *Node) *place {
	if n.Make != nil {
		p := d.create(n.Make())
		p.node = &Node{Key: n.Key, Same: n.Same, Make: n.Make, Tag: p.node.Tag, On: p.node.On, Children: []*Node{p.node}}
		return p
	}
	doc := js.Global().Get("document")
	if n.Tag == "" {
		return &place{node: n, el: doc.Call("createTextNode", n.Text)}
	}
	p := &place{node: n, el: doc.Call("createElement", n.Tag)}
	p.children = d.patchAll(p.el, nil, n.Children)
	// After the children: a select takes its value from its options.
	for _, a := range n.Attrs {
		p.set(a)
	}
	d.listen(p, n)
	return p
}

// listen numbers a place when it begins to have handlers.
func (d *document) listen(p *place, n *Node) {
	if len(n.On) > 0 && p.id == 0 {
		d.last++
		p.id = d.last
		d.handlers[p.id] = p
		p.el.Set("grapevinePlace", p.id)
	}
}

func (d *document) patch(p *place, n *Node) {
	if n.Make != nil {
		if p.node.Same == n.Same {
			return
		}
		inner := n.Make()
		was := p.node.Children[0]
		p.node = was
		d.patch(p, inner)
		p.node = &Node{Key: n.Key, Same: n.Same, Make: n.Make, Tag: inner.Tag, On: inner.On, Children: []*Node{inner}}
		return
	}
	old := p.node
	p.node = n
	if n.Tag == "" {
		if old.Text != n.Text {
			p.el.Set("textContent", n.Text)
		}
		return
	}
	d.listen(p, n)
	p.children = d.patchAll(p.el, p.children, n.Children)
	for _, a := range old.Attrs {
		if _, still := n.attr(a.Name); !still {
			p.el.Call("removeAttribute", a.Name)
		}
	}
	rounded := false // a slider's value, to the steps that it had before
	for _, a := range n.Attrs {
		if was, had := old.attr(a.Name); !had || was != a.Value || rounded && a.Name == "value" {
			p.set(a)
			rounded = rounded || a.Name == "step"
		}
	}
}

// set gives an element an attribute, or the property that matters instead.
func (p *place) set(a Attr) {
	switch a.Name {
	case "value":
		// The same value again would move the visitor's cursor.
		if p.node.Tag == "option" {
			p.el.Call("setAttribute", a.Name, a.Value)
		} else if p.el.Get("value").String() != a.Value {
			p.el.Set("value", a.Value)
		}
	case "checked":
		p.el.Set("checked", a.Value == "true")
	case "style":
		// The site's policy forbids the attribute, not the property.
		p.el.Set("style", a.Value)
	default:
		p.el.Call("setAttribute", a.Name, a.Value)
	}
}

func (d *document) forget(p *place) {
	if p.id != 0 {
		delete(d.handlers, p.id)
	}
	for _, c := range p.children {
		d.forget(c)
	}
}
