package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (w *cluster) card(node sim.NodeID) lab.Card {
	switch role, i := w.split(node); role {
	case roleProducer:
		if s := w.producers.Member(i); s != nil && s.producer != nil {
			return lab.Card{Rows: w.producerRows(s)}
		}
	case roleBroker:
		if b := w.brokers.Member(i); b != nil && b.broker != nil {
			return lab.Card{Rows: w.plan.brokerRows(w, b.keeper())}
		}
	case roleTable:
		if t := w.tables.Member(i); t != nil && t.table != nil {
			return lab.Card{Rows: w.tableRows(t.table)}
		}
	case roleConsumer:
		if r := w.consumers.Member(i); r != nil {
			return lab.Card{Rows: w.consumerRows(r)}
		}
	}
	return lab.Card{}
}

// shown is how many cells a strip of records has.
const shown = 12
