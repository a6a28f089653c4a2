package script

import "github.com/dop251/goja"

// effort is what one call of a node's code has done so far.
type effort struct {
	ticks int   // loops and functions begun
	news  int   // fields of classes begun that have a new
	logs  int   // calls of log
	work  int64 // on items and letters, each by its cost
}

// cost is the work for each item of a collection, and for each letter of a text. The
// proportions are roughly those of the times that goja takes.
type cost struct{ item, letter int64 }

const (
	itemCopied   = 500
	itemsInField = 5 // a field of an object takes as long as so many items
)

var (
	copying   = cost{item: itemCopied, letter: 1}
	searching = cost{item: itemCopied / 10, letter: 1}
	spelling  = cost{item: itemCopied, letter: itemCopied / 5} // a text that is put together or taken apart
	sorting   = cost{item: itemCopied * 5}
	awaiting  = cost{item: itemCopied * 50}
)

// What one call may do: each limit is reached within a few seconds.
const (
	maxTicks = 200_000
	maxLogs  = 5_000
	maxSize  = 5_000_000 // of one collection or text
	maxWork  = maxSize * itemCopied

	// maxWorkAgain holds once a node has been stopped for its work. The others have the same
	// code, and whoever wrote it would wait for each of them in turn.
	maxWorkAgain = maxWork / 5
)

// Why a call was ended.
var (
	ErrEndless   = &Mistake{Text: "the code does not come to an end: after 200,000 loops and calls it was stopped"}
	ErrTalkative = &Mistake{Text: "the code does not come to an end: after 5,000 calls of log it was stopped"}
	ErrTooMuch   = &Mistake{Text: "the code does not come to an end: after copying or searching millions of items it was stopped"}
)

// tick ends what goes on for too long. No code can catch that.
func (r *Realm) tick(goja.FunctionCall) goja.Value {
	if r.spent.ticks++; r.spent.ticks > maxTicks {
		r.vm.Interrupt(&Mistake{r.Line(), ErrEndless.Text})
	}
	relieveStack(r.spent.ticks) // getters and callbacks recurse through Go, each level with a tick
	return nil
}

// lastTicks are what Hurry leaves to a call: enough for a handler to end.
const lastTicks = 1_000

// Hurry ends the call that runs now soon, if it does not end by itself. It is for a host
// that has stopped the node, and takes nothing from it any more.
func (r *Realm) Hurry() { r.spent.ticks = max(r.spent.ticks, maxTicks-lastTicks) }

// log hands the host a line.
func (r *Realm) log(c goja.FunctionCall) goja.Value {
	if r.spent.logs++; r.spent.logs > maxLogs {
		r.vm.Interrupt(&Mistake{r.Line(), ErrTalkative.Text})
		return nil
	}
	text := []rune(steady(c.Argument(0).String()))
	if len(text) > maxLogChars {
		text = append(text[:maxLogChars], '…')
	}
	r.at.host.Log(string(text))
	return nil
}

// charge counts the work on so many items or letters, and reports whether the code may go on.
// Without that, an endless loop that copies a growing list would take many minutes to use up its
// ticks, and one that doubles a text would fill the memory first.
func (r *Realm) charge(size, each int64) bool {
	if size <= maxSize {
		if r.spent.work += size * each; r.spent.work <= r.maxWork {
			return true
		}
	}
	r.vm.Interrupt(&Mistake{r.Line(), ErrTooMuch.Text})
	return false
}

func (r *Realm) chargeFor(v goja.Value, c cost) bool {
	switch v := v.(type) {
	case goja.String:
		return r.charge(int64(v.Length()), c.letter)
	case *goja.Object:
		if v.Prototype() == r.plain {
			c.item *= itemsInField
		}
		return r.charge(r.sizeOf(v), c.item)
	}
	return true
}

// made counts its argument as a copy, and returns it. It is called without one before a field's new:
// class A { a = new A() } recurses through Go, and has no tick.
func (r *Realm) made(c goja.FunctionCall) goja.Value {
	if len(c.Arguments) == 0 {
		r.spent.news++
		relieveStack(r.spent.news)
	}
	r.chargeFor(c.Argument(0), copying)
	return c.Argument(0)
}

// sizeOf is how many items a list, a set, a map or a plain object has; 0 for other objects.
func (r *Realm) sizeOf(object *goja.Object) int64 {
	if object.ClassName() == "Array" {
		return object.Get("length").ToInteger()
	}
	switch object.Prototype() {
	case r.plain:
		return int64(len(object.Keys()))
	case r.set, r.dictionary:
		if size := object.Get("size"); size != nil { // the code can delete it
			return max(0, size.ToInteger())
		}
	}
	return 0
}
