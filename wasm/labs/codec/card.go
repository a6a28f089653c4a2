package codec

import (
	"slices"
	"strconv"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *world) card(node sim.NodeID) lab.Card {
	c, r := w.split(node)
	switch {
	case c != nil:
		return lab.Card{Rows: w.writerRows(c)}
	case r != nil:
		return lab.Card{Rows: w.readerRows(r)}
	}
	return lab.Card{}
}

// writerRows show how long the latest order is, and what of it each field takes; of
// one format alone, with the values.
func (w *world) writerRows(c *writer) []lab.Row {
	pair := &w.pairs[c.member]
	newer := pair.newWriter
	if len(pair.orders) > 0 {
		newer = pair.lastNew
	}
	s := w.plan.schema(newer)
	name := lab.Row{Cells: []lab.Cell{{Text: nameOf(w.plan.formats[c.member]), Color: lab.Orange}}}
	size := lab.Row{Label: lab.Text{En: "order", Zh: "订单"}, Form: lab.Gauge}
	if pair.last > 0 {
		size.Cells = []lab.Cell{{Text: numberText(len(pair.orders), lab.Say("%d B", "%d B", pair.last)), Color: lab.Yellow, Value: int64(pair.last), Max: w.largest()}}
	}
	row := lab.Row{Label: versioned("bytes", "字节", newer), Form: lab.Table}
	values := w.plan.order(s)
	for i, n := range pair.fields {
		text := strconv.Itoa(n)
		if len(w.pairs) == 1 {
			text += ": " + short(values.Items[i].String())
		}
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Plain(s.Fields[i].Name)}, lab.Cell{Text: lab.Plain(text)})
	}
	if pair.others > 0 {
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Text{En: "rest", Zh: "其他"}, Look: lab.Faded}, lab.Cell{Text: lab.Plain(strconv.Itoa(pair.others)), Look: lab.Faded})
	}
	return []lab.Row{name, size, row}
}

// largest is the length of the longest of the latest orders: the full gauge.
func (w *world) largest() int64 {
	most := 1
	for i := range w.pairs {
		most = max(most, w.pairs[i].last)
	}
	return int64(most)
}

// readerRows show what the reader makes of each of its fields.
func (w *world) readerRows(r *reader) []lab.Row {
	newer := w.pairs[r.member].newReader
	verdict := lab.Cell{Text: lab.Plain("-"), Look: lab.Faded}
	if r.knows {
		newer = r.newer
		verdict = lab.Cell{Text: numberText(r.order, resultWords[r.worst]), Color: resultColors[r.worst], Look: resultLooks[r.worst]}
	}
	row := lab.Row{Label: versioned("reads", "读到", newer), Form: lab.Table}
	// What is not plainly kept comes first: a small card cuts the rest.
	outcomes := slices.Clone(r.outcomes)
	slices.SortStableFunc(outcomes, func(a, b codec.Outcome) int { return int(b.Result) - int(a.Result) })
	for _, o := range outcomes {
		look, color := resultLooks[o.Result], resultColors[o.Result]
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Plain(o.Def.Name), Look: look, Color: color}, lab.Cell{Text: lab.Plain(short(o.Got.String())), Look: look, Color: color})
	}
	return []lab.Row{{Cells: []lab.Cell{verdict}}, row}
}

// versioned is a row's label that says which version of the structure it goes by.
func versioned(en, zh string, newer bool) lab.Text {
	if newer {
		return lab.Text{En: en + " (new)", Zh: zh + "（新版）"}
	}
	return lab.Text{En: en + " (old)", Zh: zh + "（旧版）"}
}

// numberText is how a card names an order, whose number leads to its story.
func numberText(number int, about lab.Text) lab.Text {
	if number == 0 {
		return about
	}
	return lab.Say("#%d: %s", "#%d：%s", number, about)
}
