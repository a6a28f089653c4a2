package orders

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// MaxWait is how long a program may wait for the end of its call.
const MaxWait = 10 * sim.Second

// The checks take several books where a lab has several lanes.

// Only names the orders of a lab that has one book.
func Only(_, order int) string { return Name(order) }

// CheckOnce: no order is executed twice. name says which order, of which book.
func CheckOnce(name func(book, order int) string, books ...*Book) lab.Check {
	twice := func() (n int) {
		for _, b := range books {
			n += b.Twice
		}
		return n
	}
	return lab.Check{Name: "once", Kind: lab.Finally,
		Claim: lab.Text{En: "No order is executed more than once.", Zh: "没有订单被重复执行。"},
		Holds: func() bool { return twice() == 0 },
		Detail: func() lab.Text {
			for i, b := range books {
				if b.ExecutedMost > 1 {
					return lab.Say("%s was executed %d times; orders executed more than once: %d", "%s 执行了 %d 次；重复执行的订单共 %d 份", name(i, b.ExecutedWho), lab.Count(b.ExecutedMost), lab.Count(twice()))
				}
			}
			return lab.Text{En: "each order was executed once, or not at all", Zh: "每份订单至多执行一次"}
		}}
}

// FirstOverdue is the order that broke CheckAnswered, and that its verdict names: the first to
// take too long, though another may have taken longer since. It is -1 if there is none.
func FirstOverdue(now sim.Time, books ...*Book) (book, order int) {
	order = -1
	for i, b := range books {
		n := slices.IndexFunc(b.All, func(o Order) bool {
			due := o.Begun + MaxWait
			return due < now && (o.Fate == Open || o.Ended > due) && (b.Crash == nil || b.Crash(o.Client, o.Begun) > due)
		})
		if n >= 0 && (order < 0 || b.All[n].Begun < books[book].All[order].Begun) {
			book, order = i, n
		}
	}
	return book, order
}

// CheckAnswered: nobody waits for ever.
func CheckAnswered(now func() sim.Time, name func(book, order int) string, books ...*Book) lab.Check {
	longest := func() (most sim.Time, book, order int) {
		for i, b := range books {
			if wait, who := b.Longest(now()); wait > most {
				most, book, order = wait, i, who
			}
		}
		return most, book, order
	}
	return lab.Check{Name: "answered", Kind: lab.Always,
		Claim: lab.Text{En: "No call keeps its client waiting for more than ten seconds.", Zh: "没有哪次调用让客户端等了十秒以上。"},
		Holds: func() bool { most, _, _ := longest(); return most <= MaxWait },
		Detail: func() lab.Text {
			if !slices.ContainsFunc(books, func(b *Book) bool { return len(b.All) > 0 }) {
				return lab.Text{En: "no call has begun", Zh: "还没有发起过调用"}
			}
			most, book, order := longest()
			if most == 0 {
				return lab.Text{En: "nobody had to wait", Zh: "没有人需要等待"}
			}
			if most > MaxWait { // the call may still wait, so there is no figure yet
				return lab.Say("%s kept its client waiting for more than ten seconds", "%s 让客户端等了十秒以上", name(book, order))
			}
			return lab.Say("the longest wait: %v, for %s", "等得最久的一次：%v（%s）", most, name(book, order))
		}}
}
