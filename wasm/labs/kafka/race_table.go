package kafka

import (
	"bytes"

	"grapevine/protocols/kafka/table"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What becomes of the records that go to the table, which has no leader and no readers.

// forTable says whether there is such a record, and it is sent to the table.
func (r *race) forTable(number int) bool {
	all := r.w.history.All
	return number >= 0 && number < len(all) && r.w.writesTable(int(all[number].Producer))
}

// tableHasLost says that a record was acknowledged, and that its row holds neither it nor a later one.
func (r *race) tableHasLost(number int) bool {
	w, t := r.w, r.w.tables.Member(0)
	if w.history.All[number].Fate != messages.Acked || t == nil || t.table == nil {
		return false
	}
	size := w.plan.size
	r.want = w.history.Value(r.want[:0], number)
	row, _ := t.table.Row(r.want)
	_, err := t.disk.Peek(table.File, r.found, row*int64(size))
	if later, ok := w.history.Number(r.found); ok && later > number {
		r.want = w.history.Value(r.want[:0], later)
	}
	return err != nil || !bytes.Equal(r.found, r.want)
}

// trace tells of a record as in any cluster, until the table has acknowledged it.
func (r *race) trace(number int) lab.Trace {
	w := r.w
	if !r.forTable(number) || w.history.All[number].Fate != messages.Acked {
		return w.trace(number)
	}
	if !r.tableHasLost(number) {
		return lab.Trace{Fate: lab.Text{En: "acknowledged by the table", Zh: "表已确认"}, Place: "table"}
	}
	sent := w.history.All[number].Sent
	return lab.Trace{Fate: lab.Text{En: "lost: it was acknowledged, and the table does not have it", Zh: "丢了：曾经确认过，但表里没有它"}, Place: "lost",
		Has: func(e *sim.Event) bool { return e.Kind == sim.KindCrash && e.Node == w.first && e.At >= sent }}
}
