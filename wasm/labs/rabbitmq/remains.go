package rabbitmq

import (
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// heir is the broker that a dead one's disk is going to make; nil: it cannot.
func (s *server) heir() *rabbitmq.Broker {
	if s.next == nil {
		s.next, _ = rabbitmq.New(int64(s.w.net.Now()), s.w.config(s.member), messages.Glance{Disk: s.w.disks.Member(s.member)})
	}
	return s.next
}

// holder is the broker whose messages are still there: the one that is up, or its heir.
func (w *world) holder(member int) *rabbitmq.Broker {
	switch s := w.servers.Member(member); {
	case s == nil:
		return nil
	case w.net.Up(w.broker(member)):
		return s.broker
	default:
		return s.heir()
	}
}

// onDisk stands for the messages of a quorum queue whose log is not read yet: that takes a broker that is up, and a majority.
var onDisk = lab.Text{En: "on disk, not shown", Zh: "在磁盘上，未显示"}

// remains is the card of a node that is down.
func (w *world) remains(node sim.NodeID) lab.Card {
	if _, s, _ := w.split(node); s != nil && s.heir() != nil {
		return w.brokerCard(s.member, s.heir(), false)
	}
	return w.card(node)
}
