package activemq

import (
	"fmt"
	"slices"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The topic's copies
//
// The broker tells what its queues hold, and what it keeps for durable subscribers.
// What it has for the others is written down here. That works only where each message
// goes into the queue as well: the queue's event says that it has come.

// reader is a subscriber that is not durable, for as long as it is connected.
type reader struct {
	conn   activemq.Conn
	copies []held // that it has not acknowledged
}

// held is a message that the broker has for somebody.
type held struct {
	number int
	given  bool // it was sent to that subscriber, which has not acknowledged it
}

// follow writes down what happens to the topic's copies; number -1: it is about
// none of the lab's messages.
func (s *server) follow(e *activemq.Event, number int) {
	if s.w.plan.durable {
		return
	}
	at := slices.IndexFunc(s.readers, func(r reader) bool { return r.conn == e.Conn })
	switch {
	case e.Kind == activemq.Enqueued && e.Destination == queueName && number >= 0:
		for i := range s.readers {
			s.readers[i].copies = append(s.readers[i].copies, held{number: number})
		}
	case e.Destination != topicName:
	case e.Kind == activemq.Subscribed:
		s.readers = append(s.readers, reader{conn: e.Conn})
	case at < 0:
	case e.Kind == activemq.Unsubscribed:
		s.readers = slices.Delete(s.readers, at, at+1)
	case e.Kind == activemq.Dispatched || e.Kind == activemq.Consumed:
		r := &s.readers[at]
		i := slices.IndexFunc(r.copies, func(c held) bool { return c.number == number })
		switch {
		case i < 0:
		case e.Kind == activemq.Dispatched:
			r.copies[i].given = true
		case i == 0:
			r.copies = r.copies[1:]
		default:
			r.copies = slices.Delete(r.copies, i, i+1)
		}
	}
}

// topicRow shows each message once, and for how many subscribers it is there.
func (w *world) topicRow(b *activemq.Broker, readers []reader) lab.Row {
	row := lab.Row{Label: lab.Text{En: topicName + ": to all", Zh: topicName + "：人手一份"}, Room: 4, Sample: lab.Plain("#00 ×2")}
	var first []held // the messages that are shown are among the first of each subscriber's
	most := 0
	for i := range readers {
		copies := readers[i].copies
		first, most = append(first, copies[:min(len(copies), lab.MaxCardCells)]...), max(most, len(copies))
	}
	for i := range w.plan.subscribers {
		kept := b.Subscriber(subscriberName(i), durableName)
		for _, m := range kept[:min(len(kept), lab.MaxCardCells)] {
			if number, ok := w.Number(m.Body); ok {
				first = append(first, held{number, m.Given})
			}
		}
		most = max(most, len(kept))
	}
	slices.SortFunc(first, func(a, b held) int { return a.number - b.number })
	for len(first) > 0 && len(row.Cells) < lab.MaxCardCells {
		n, given := 0, false
		for n < len(first) && first[n].number == first[0].number {
			given = given || first[n].given
			n++
		}
		row.Cells = append(row.Cells, heldCell(lab.Plain(fmt.Sprintf("#%d ×%d", first[0].number, n)), given))
		first = first[n:]
	}
	row.More = max(0, most-len(row.Cells)) // who is behind has all that the others have
	return row
}

// whoGot says to how many a message went from the queue, and from the topic.
func (w *world) whoGot(number int) lab.Text {
	takers, readers := 0, 0
	w.readers(func(_ sim.NodeID, c *consumer) {
		switch {
		case !c.has(number):
		case c.topic:
			readers++
		default:
			takers++
		}
	})
	if takers == 1 && readers == w.plan.subscribers {
		return lab.Text{En: "The queue gave it to one consumer only, the topic gave every subscriber a copy.", Zh: "队列只把它交给了一个消费者，主题给每个订阅者都发了一份。"}
	}
	return lab.Say("The queue gave it to %d of its %d consumers, the topic gave a copy to %d of its %d subscribers.",
		"队列把它交给了 %[2]d 个消费者中的 %[1]d 个，主题发给了 %[4]d 个订阅者中的 %[3]d 个。", takers, w.plan.consumers, readers, w.plan.subscribers)
}
