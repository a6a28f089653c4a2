package script

import (
	"encoding/json"
	"errors"

	"github.com/dop251/goja"
)

// Node is one life of a node's code.
type Node struct {
	realm *Realm
	host  Host

	state    goja.Value
	handlers map[handled]goja.Value // only looked up

	set       int                 // how many timers
	timers    map[int]timer       // that are not due yet; only looked up
	asked     *int64              // how many questions, in earlier lives too: their answers may still come
	questions map[int64]*question // that wait, by their msg_id; only looked up
	over      bool                // it went on for too long
}

// timer is what is to be called, or a question that then has waited for long enough.
type timer struct {
	call     goja.Value
	question *question
}

// Begin begins a node's life: its code runs once, and says what it listens to.
func (r *Realm) Begin(code *Code, host Host, me string, nodes []string) *Node {
	n := &Node{realm: r, host: host, handlers: map[handled]goja.Value{}, timers: map[int]timer{}, questions: map[int64]*question{}}
	if r.asked[me] == nil {
		r.asked[me] = new(int64)
	}
	n.asked = r.asked[me]
	names := make([]any, len(nodes))
	for i, name := range nodes {
		names[i] = name
	}
	err := r.enter(n, func() error {
		function, err := r.vm.RunProgram(code.program)
		if err == nil {
			n.state, err = r.begin(goja.Undefined(), function, r.vm.ToValue(me), r.vm.NewArray(names...))
		}
		return err
	})
	if err != nil {
		r.alone = nil
		n.end(err)
		return n
	}
	n.tellMissed()
	return n
}

func (n *Node) end(err error) {
	n.over = true
	m := (*Mistake)(nil)
	if !errors.As(err, &m) {
		m = &Mistake{Text: err.Error()}
	}
	if m.Text == ErrTooMuch.Text {
		n.realm.maxWork = maxWorkAgain
	}
	n.host.Threw(m)
}

// Over reports whether the code was stopped, and does nothing any more.
func (n *Node) Over() bool { return n.over }

// Receive hands the code a message's body. Bytes that are no JSON have to be sorted out
// before.
func (n *Node) Receive(from string, body []byte) {
	n.do(func() error { return n.receive(from, body) })
}

// Wake tells it that a timer is due.
func (n *Node) Wake(timer int) {
	t, waits := n.timers[timer]
	if !waits {
		return
	}
	delete(n.timers, timer)
	q := t.question
	if q == nil {
		n.call(n.realm.wake, t.call)
		return
	}
	delete(n.questions, q.id)
	n.do(func() error {
		why, err := n.realm.silence(goja.Undefined(), q.to, q.within)
		if err != nil {
			return err
		}
		return q.reject(why)
	})
}

func (n *Node) call(f goja.Callable, args ...goja.Value) {
	n.do(func() error {
		_, err := f(goja.Undefined(), args...)
		return err
	})
}

func (n *Node) do(run func() error) {
	if n.over {
		return
	}
	if err := n.realm.enter(n, run); err != nil {
		n.end(err)
	}
	n.tellMissed()
}

// tellMissed tells of mistakes in what the code has begun and does not wait for.
func (n *Node) tellMissed() {
	alone := n.realm.alone
	n.realm.alone = nil
	for _, p := range alone {
		n.call(n.realm.missed, p.Result())
	}
}

// Row is one thing that the code has put into its state.
type Row struct {
	Name  string
	Size  int      // how many there are
	Cells []string // the last ones
}

// State is what the code shows of itself.
func (n *Node) State() (rows []Row) {
	if n.over {
		return nil
	}
	var text goja.Value
	err := n.realm.enter(n, func() (err error) {
		text, err = n.realm.look(goja.Undefined(), n.state)
		return err
	})
	if err != nil {
		return nil
	}
	_ = json.Unmarshal([]byte(steady(text.String())), &rows) // it is ours
	return rows
}
