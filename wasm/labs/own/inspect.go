package own

import (
	"encoding/json"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	var facts []lab.Fact
	if i := int(node) - w.plan.clients - w.plan.nodes; i >= 0 {
		w.services[i].machine.Each(func(key string, value json.RawMessage) {
			facts = append(facts, lab.Fact{Label: lab.Plain(key), Value: lab.Plain(string(value))})
		})
	}
	l := w.life(node)
	if l == nil {
		return facts
	}
	for _, row := range l.state() {
		f := lab.Fact{Label: lab.Plain(row.Name), Value: lab.Say("%d in all", "共 %d 项", row.Size)}
		if len(row.Cells) == 1 && row.Size == 1 {
			f.Value = lab.Plain(row.Cells[0])
		} else {
			for _, cell := range row.Cells {
				f.Parts = append(f.Parts, lab.Fact{Value: lab.Plain(cell)})
			}
		}
		facts = append(facts, f)
	}
	return facts
}
