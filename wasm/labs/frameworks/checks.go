package frameworks

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

func (w *world) checks() []lab.Check {
	books := make([]*orders.Book, len(w.lanes))
	for i := range w.lanes {
		books[i] = &w.lanes[i].book
	}
	name := func(book, order int) string { return frameworks[book].name + " " + orders.Name(order) }
	return []lab.Check{orders.CheckOnce(name, books...), orders.CheckAnswered(w.net.Now, name, books...)}
}
