package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Transactions: some messages make an order, and reach their queues together or not at
// all. Their producer waits for the answer to each tx.commit before it goes on.

func transactionParams() []lab.Param {
	return []lab.Param{
		lab.IntParam("together", 1, 1, 100, lab.Text{En: "Messages of an order", Zh: "每份订单的消息数"},
			lab.Text{En: "How many messages belong together. Queues get each as it comes, unless there are transactions.", Zh: "几条消息属于同一份订单。不用事务时，发布一条，队列就收到一条。"}),
		{Name: "transactions", Kind: lab.Choice, Label: lab.Text{En: "Transactions", Zh: "事务"},
			Help: lab.Text{En: "Who publishes each order in a transaction (tx.select, tx.commit). That takes the place of confirms.", Zh: "谁把每份订单放在一个事务里发布（tx.select、tx.commit）。用了事务就没有生产者确认。"},
			Choices: []lab.Option{
				{Value: "none", Label: lab.Text{En: "none", Zh: "不用"}},
				{Value: "all", Label: lab.Text{En: "every producer", Zh: "所有生产者"}},
				{Value: "first", Label: lab.Text{En: "the first producer", Zh: "只有第一个生产者"}},
			}},
		lab.IntParam("rollbacks", 0, 0, 1000, lab.Text{En: "Rollbacks", Zh: "回滚"},
			lab.Text{En: "Of so many transactions, one is taken back (tx.rollback). 0: none.", Zh: "每几个事务里有一个被回滚（tx.rollback）。0 表示没有。"}),
	}
}

// transaction is what a producer publishes as one.
type transaction struct {
	parts     []part
	rollsBack bool
}

// part is a message of it, to be published again if the connection is lost.
type part struct {
	number        int
	exchange, key string
	message       *amqp.Message
}

// transacts says whether a producer publishes in transactions.
func (p *producer) transacts() bool { return p.member < p.w.plan.transacting }

// belongs writes down to which order a message belongs, and says whether that is complete.
func (p *producer) belongs(number int, byHand bool) (complete bool) {
	w := p.w
	if w.plan.together > 1 && !byHand {
		if p.missing == 0 {
			p.missing = min(w.plan.together, w.plan.messages-w.Made[p.member]+1)
			w.orders = append(w.orders, p.missing)
			p.order = len(w.orders)
		}
		w.became[number].order = p.order
		p.missing--
	}
	return p.missing == 0
}

// include publishes a message in the transaction that is open.
func (p *producer) include(h *sim.Host, m part, complete bool) {
	p.open.parts = append(p.open.parts, m)
	p.publish(h, p.open.parts[len(p.open.parts)-1:])
	if complete {
		p.ends++
		n := p.w.plan.rollbacks
		p.open.rollsBack = n > 0 && p.ends%n == 0
		p.ending = append(p.ending, p.open)
		p.open = transaction{}
		p.end(h, &p.ending[len(p.ending)-1])
	}
}

func (p *producer) publish(h *sim.Host, parts []part) {
	for _, m := range parts {
		p.amqp.Publish(int64(h.Now()), m.exchange, m.key, m.message, p.w.plan.mandatory)
	}
}

// end asks the broker for the end of a transaction.
func (p *producer) end(h *sim.Host, t *transaction) {
	method, note := amqp.Method(&amqp.TxCommit{}), noteCommits
	if t.rollsBack {
		method, note = &amqp.TxRollback{}, noteRollsBack
	}
	p.w.note(h, note, t)
	_ = p.amqp.Do(int64(h.Now()), method)
}

// note says something of a transaction; the value is its place in world.told.
func (w *world) note(h *sim.Host, note uint16, t *transaction) {
	var numbers []int
	for _, m := range t.parts {
		numbers = append(numbers, m.number)
	}
	w.told = append(w.told, lab.Numbers(numbers))
	h.Note(note, int64(len(w.told)-1))
}

// transact hears what becomes of transactions.
func (p *producer) transact(h *sim.Host, e *amqp.Event) {
	switch e.Kind {
	case amqp.Opened: // the broker has forgotten what was not committed; if an answer was lost, it comes twice
		_ = p.amqp.Do(int64(h.Now()), &amqp.TxSelect{})
		for i := range p.ending {
			p.publish(h, p.ending[i].parts)
			p.end(h, &p.ending[i])
		}
		p.publish(h, p.open.parts)
	case amqp.Answered:
		switch e.Method.(type) {
		case *amqp.TxCommitOk:
			p.w.note(h, noteCommitted, &p.ending[0])
			p.settleFirst(h, messages.Acked)
		case *amqp.TxRollbackOk:
			p.settleFirst(h, messages.Aborted)
		}
	case amqp.Closed: // and with the channel all that was not committed
		p.ending, p.open, p.missing = append(p.ending, p.open), transaction{}, 0
		for len(p.ending) > 0 {
			p.settleFirst(h, messages.Failed)
		}
	}
}

// settleFirst settles the messages of the transaction that was to end first.
func (p *producer) settleFirst(h *sim.Host, fate messages.Fate) {
	for _, m := range p.ending[0].parts {
		if fate == messages.Aborted {
			p.w.Abort(h.Now(), m.number)
		} else {
			p.w.Settle(h.Now(), m.number, fate, 0, -1)
		}
	}
	p.ending = p.ending[1:]
	p.noteIfAllAnswered(h)
	p.next(h)
}

// noteIfAllAnswered notes how long a producer took to get an answer for all its messages. It does so
// only where commits can be compared with confirms.
func (p *producer) noteIfAllAnswered(h *sim.Host) {
	if w := p.w; w.plan.races() && w.Made[p.member] == w.plan.messages && w.Waiting[p.member] == 0 {
		h.Note(noteSafe, int64(h.Now()-p.began))
	}
}

// races reports whether some producers use transactions and others do not.
func (p *plan) races() bool { return p.transacting > 0 && p.transacting < p.producers }

// torn is what came of the first order of which queues got a part only; 0: there is none.
func (w *world) torn() (order int, came []int) {
	all := make([][]int, len(w.orders)+1)
	for number := range w.became {
		if b := &w.became[number]; b.order > 0 && b.queues != 0 {
			all[b.order] = append(all[b.order], number)
		}
	}
	for order, came := range all {
		if len(came) > 0 && len(came) < w.orders[order-1] {
			return order, came
		}
	}
	return 0, nil
}

// isMidOrder says whether the last of a producer's messages that queues have got is followed by more of its order.
func (w *world) isMidOrder(producer int) bool {
	next := 0
	for number := len(w.All) - 1; number >= 0; number-- {
		if b := &w.became[number]; int(w.All[number].Producer) == producer && b.order > 0 {
			if b.queues != 0 {
				return b.order == next
			}
			next = b.order
		}
	}
	return false
}

// checkWhole: nobody makes half an order.
func (w *world) checkWhole() lab.Check {
	return lab.Check{Name: "whole", Kind: lab.Finally,
		Claim: lab.Text{En: "Of every order the queues get all messages, or none.", Zh: "每份订单的消息，队列要么全部收到，要么一条也没有。"},
		Holds: func() bool { order, _ := w.torn(); return order == 0 },
		Detail: func() lab.Text {
			order, came := w.torn()
			if order == 0 {
				done := w.count(workedOn)
				return lab.Say("no order reached the queue incomplete: %d "+lab.Plural(done, "message was", "messages were")+" worked on%s, %d "+lab.Plural(len(w.All)-done, "was", "were")+" not",
					"没有哪份订单只有一部分进了队列：处理了 %d 条消息%s，其余 %d 条都没有处理", lab.Count(done), w.fromEveryQueue(done), lab.Count(len(w.All)-done))
			}
			return lab.Say("an order has %d messages, but for one order the queue got only %s", "每份订单有 %d 条消息，可有一份，队列只收到 %s", w.orders[order-1], lab.Numbers(came))
		}}
}
