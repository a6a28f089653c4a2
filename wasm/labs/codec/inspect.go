package codec

import (
	"strconv"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	c, r := w.split(node)
	switch {
	case c != nil:
		return w.inspectWriter(c)
	case r != nil:
		return w.inspectReader(r)
	}
	return nil
}

func (w *world) inspectWriter(c *writer) []lab.Fact {
	pair := &w.pairs[c.member]
	s := w.plan.schema(pair.newWriter)
	fields := lab.Fact{Label: lab.Text{En: "writes by", Zh: "结构定义"}, Value: lab.Plain(s.Name)}
	for i := range s.Fields {
		d := &s.Fields[i]
		fields.Parts = append(fields.Parts, lab.Fact{Label: lab.Plain(strconv.Itoa(d.Number) + " " + d.Name), Value: lab.Plain(d.Kind())})
	}
	return []lab.Fact{
		{Label: lab.Text{En: "format", Zh: "格式"}, Value: nameOf(w.plan.formats[c.member])},
		lab.NumberFact(lab.Text{En: "orders sent", Zh: "发出的订单"}, len(pair.orders)),
		{Label: lab.Text{En: "receipt", Zh: "回执"}, Value: lab.Plain(c.receipt.String())},
		fields,
	}
}

func (w *world) inspectReader(r *reader) []lab.Fact {
	s := w.plan.schema(w.pairs[r.member].newReader)
	fields := lab.Fact{Label: lab.Text{En: "reads by", Zh: "结构定义"}, Value: lab.Plain(s.Name)}
	for _, o := range r.outcomes {
		words := resultWords[o.Result]
		got := o.Got.String()
		fields.Parts = append(fields.Parts, lab.Fact{Label: lab.Plain(strconv.Itoa(o.Def.Number) + " " + o.Def.Name),
			Value: lab.Say("%s (%s)", "%s（%s）", got, words)})
	}
	facts := []lab.Fact{lab.NumberFact(lab.Text{En: "unknown fields skipped", Zh: "跳过的未知字段"}, r.unknown), fields}
	if r.err != nil {
		facts = append(facts, lab.Fact{Label: lab.Text{En: "why refused", Zh: "拒收的原因"}, Value: refusal(r.err)})
	}
	return facts
}
