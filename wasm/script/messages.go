package script

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/dop251/goja"
)

// What around.js has the host do with messages.

// question is an rpc that waits for its answer.
type question struct {
	id              int64
	to, within      goja.Value
	timer           int
	resolve, reject func(any) error
}

// send is send(to, body).
func (r *Realm) send(c goja.FunctionCall) goja.Value {
	r.post(c.Argument(0), r.write(c.Argument(1)))
	return nil
}

// post hands the host a body; nil stands for a value that JSON cannot encode.
func (r *Realm) post(to goja.Value, body []byte) {
	if body == nil {
		panic(r.vm.NewTypeError("send(to, body): expected an object as body"))
	}
	// The body counts as one item, so maxSize does not apply: the host has a better error for one that is too long.
	if !r.charge(1, int64(len(body))*spelling.letter) {
		return
	}
	if bytes.Contains(body, []byte(noPrimitive)) {
		body = []byte(steady(string(body)))
	}
	r.at.host.Send(to.String(), body)
}

// noPrimitive begins an error of goja's that goes on with an address in memory.
const noPrimitive = "Could not convert &{"

var address = regexp.MustCompile(regexp.QuoteMeta(noPrimitive) + `(?s:.*?) to primitive`)

// steady is a text without such addresses: with them, each run would have another digest.
func steady(text string) string {
	return address.ReplaceAllLiteralString(text, "Could not convert an object to primitive")
}

// ask is rpc(to, body, within). Wrong arguments reject its promise; nothing is thrown.
func (r *Realm) ask(c goja.FunctionCall) goja.Value {
	n, body := r.at, c.Argument(1)
	*n.asked++
	q := &question{id: *n.asked, to: c.Argument(0), within: c.Argument(2)}
	var promise *goja.Promise
	promise, q.resolve, q.reject = r.vm.NewPromise()
	n.questions[q.id] = q
	if thrown := r.vm.Try(func() {
		r.post(q.to, r.writeWith(body, r.plainKeys(body), "msg_id", r.vm.ToValue(q.id)))
		q.timer = r.after(q.within, timer{question: q})
	}); thrown != nil {
		must(q.reject(thrown.Value()))
	}
	return r.vm.ToValue(promise)
}

// takeQuestion removes and returns the question that an answer is for; nil if there is none.
func (n *Node) takeQuestion(inReplyTo goja.Value) *question {
	if !goja.IsNumber(inReplyTo) {
		return nil
	}
	q := n.questions[inReplyTo.ToInteger()]
	if q == nil || float64(q.id) != inReplyTo.ToFloat() {
		return nil
	}
	delete(n.questions, q.id)
	delete(n.timers, q.timer)
	return q
}

// answer ends the question's promise with a body of that type.
func (q *question) answer(kind, body goja.Value) error {
	if goja.IsString(kind) && kind.String() == "error" {
		return q.reject(body)
	}
	return q.resolve(body)
}

// handled is a type of message, as a key: the text "1" is another one than the number.
type handled struct {
	name string
	text bool
}

func handledAs(kind goja.Value) handled {
	if _, object := kind.(*goja.Object); object {
		return handled{} // converting it to a string would run its toString
	}
	return handled{kind.String(), goja.IsString(kind)}
}

// on is on(type, handler).
func (r *Realm) on(c goja.FunctionCall) goja.Value {
	if key := handledAs(c.Argument(0)); key != (handled{}) {
		r.at.handlers[key] = c.Argument(1)
	}
	return nil
}

// Handles reports whether the code has a handler for a type of message.
func (n *Node) Handles(kind string) bool { return n.handlers[handled{kind, true}] != nil }

// receive hands a body to the question that it answers, or else to its handler.
func (n *Node) receive(from string, text []byte) error {
	r := n.realm
	m, err := r.read(text)
	if err != nil {
		return err
	}
	if q := n.takeQuestion(m.inReplyTo); q != nil {
		return q.answer(m.kind, m.body)
	}
	if handler := n.handlers[handledAs(m.kind)]; handler != nil {
		_, err = r.handle(goja.Undefined(), handler, m.body, r.vm.ToValue(from), m.id)
	} else if goja.IsUndefined(m.inReplyTo) {
		_, err = r.refuse(goja.Undefined(), m.kind, r.vm.ToValue(from), m.id)
	}
	return err
}

// settle is settle(from, id, value): what a handler returns goes to whoever asked, if somebody
// waits for it. For a promise it does nothing, and returns false.
func (r *Realm) settle(c goja.FunctionCall) goja.Value {
	from, id, value := c.Argument(0), c.Argument(1), c.Argument(2)
	switch {
	case r.isPromise(value):
		return r.vm.ToValue(false)
	case goja.IsUndefined(id):
	case goja.IsUndefined(value):
		r.at.host.Quiet(from.String(), int(id.ToInteger()))
	default:
		r.reply(from, id, value)
	}
	return r.vm.ToValue(true)
}

func (r *Realm) reply(to, id, value goja.Value) {
	plain := r.plainKeys(value)
	keys := plain
	if plain == nil {
		object, is := value.(*goja.Object)
		if _, function := goja.AssertFunction(value); !is || function {
			panic(r.vm.NewTypeError(`a handler has to return an object, such as { type: "read_ok" }, got %s`, mustCall(r.brief, value, r.vm.ToValue(1))))
		}
		keys = object.Keys()
	}
	if i := slices.IndexFunc(keys, func(name string) bool { return r.isPromise(value.(*goja.Object).Get(name)) }); i >= 0 {
		panic(r.vm.NewTypeError("%s in the answer is a promise: it needs await before it", keys[i]))
	}
	r.post(to, r.writeWith(value, plain, "in_reply_to", id))
}

// isPromise is "instanceof Promise".
func (r *Realm) isPromise(v goja.Value) bool {
	for object, _ := v.(*goja.Object); object != nil; {
		if object = object.Prototype(); object == r.promise {
			return true
		}
	}
	return false
}
