package servers

import (
	"time"

	"grapevine/protocols/amqp"
)

// acknowledge sends basic.ack for the last delivery.
func (l *amqpLine) acknowledge() error {
	return l.do(l.on, &amqp.BasicAck{DeliveryTag: l.lastTag()})
}

// following calls get to wait for the next delivery, while the last one is not acknowledged. A server
// may hold it back until then. But an unfinished server may not know basic.ack yet, so that is sent
// only after a wait has timed out.
func (a *amqpServer) following(l *amqpLine, get func() error) error {
	if err := a.makeRoom(l); err != nil {
		return err
	}
	err := get()
	if err != nil && !a.oneByOne && time.Now().After(l.until) && l.acknowledge() == nil && get() == nil {
		a.oneByOne = true
		return nil
	}
	return err
}

// makeRoom acknowledges the last delivery, if the server needs that to send another.
func (a *amqpServer) makeRoom(l *amqpLine) error {
	if a.oneByOne {
		return l.acknowledge()
	}
	return nil
}

// acknowledged sends messages into a new queue, and has a consumer acknowledge the first.
func (a *amqpServer) acknowledged(queue string, bodies ...string) (*amqpLine, error) {
	l, err := a.holding(queue, bodies...)
	if err != nil {
		return nil, err
	}
	return l, l.acknowledge()
}

func (a *amqpServer) ack() error {
	queue := a.fresh()
	l, err := a.acknowledged(queue, "the first tea")
	if err != nil {
		return err
	}
	if err := l.bye(); err != nil {
		return err
	}
	return when("the only message was acknowledged, and its consumer is gone", a.isEmpty(queue))
}

// isEmpty sends a message through a queue, since a server may not count yet. That message may be
// marked as redelivered, by a server that has tried a consumer first which has just left.
func (a *amqpServer) isEmpty(queue string) error {
	const next = "the second tea"
	l, err := a.declared(0, queue)
	if err != nil {
		return err
	}
	if err := l.put(queue, next); err != nil {
		return err
	}
	if err := l.consume(queue); err != nil {
		return err
	}
	return l.takes(queue, next)
}

func (a *amqpServer) lost() error {
	queue := a.fresh()
	l, err := a.acknowledged(queue, "one tea", "two teas")
	if err != nil {
		return err
	}
	if err := l.message(queue, "two teas", false); err != nil {
		return err
	}
	if err := l.redeclare(queue, 0); err != nil {
		return err
	}
	l.conn.Close()
	if l, err = a.consumer(queue); err == nil {
		err = l.message(queue, "two teas", true)
	}
	if err != nil {
		return when("a consumer got two messages, and its connection broke when it had only acknowledged the first", err)
	}
	waiting, err := a.consumer(queue)
	if err != nil {
		return err
	}
	if waiting.gets() {
		return waiting.fault(stillHeld)
	}
	l.conn.Close()
	if err := waiting.message(queue, "two teas", true); err != nil {
		return when(whileWaited, err)
	}
	if err := noMore(waiting); err != nil {
		return when(whileWaited, err)
	}
	if err := a.outOfTurn(); err != nil {
		return err
	}
	return a.othersKeep()
}

// outOfTurn: an acknowledgement means the message with its tag, and no other. The rest may come again in any order.
func (a *amqpServer) outOfTurn() error {
	const first, second, third = "a green tea", "a black tea", "a white tea"
	queue := a.fresh()
	l, err := a.holding(queue, first, second, third)
	if err != nil {
		return err
	}
	if err := a.following(l, func() error { return l.message(queue, second, false) }); err != nil || a.oneByOne {
		return err // who gets one at a time cannot acknowledge out of turn
	}
	ack := &amqp.BasicAck{DeliveryTag: l.lastTag()}
	if err := l.message(queue, third, false); err != nil {
		return err
	}
	if err := l.do(ownChannel, ack); err != nil {
		return err
	}
	if err := l.bye(); err != nil {
		return err
	}
	if l, err = a.consumer(queue); err == nil {
		err = l.again(queue, first, third)
	}
	return when("a consumer got three messages, acknowledged only the second, and closed its connection", err)
}

// othersKeep: a consumer that leaves gives back its own messages, and no others.
func (a *amqpServer) othersKeep() error {
	const held, next = "a green tea", "a black tea"
	queue := a.fresh()
	stays, err := a.through(queue, held)
	if err != nil {
		return err
	}
	leaves, err := a.consumer(queue)
	if err != nil {
		return err
	}
	if err := leaves.bye(); err != nil {
		return err
	}
	if err := a.makeRoom(stays); err != nil {
		return err
	}
	// No answer is asked for, as the delivery may come before it. It may be marked as redelivered,
	// by a server that has tried the other consumer first.
	err = stays.say(amqp.AppendMessage(nil, stays.on, &amqp.BasicPublish{RoutingKey: queue}, &amqp.Message{Body: []byte(next)}, stays.frameMax))
	if err == nil {
		err = stays.takes(queue, next)
	}
	return when("a consumer held a message while another consumer of the queue came and went", err)
}
