package servers

import (
	"slices"
	"strings"

	"grapevine/protocols/amqp"
)

// message waits for a delivery from a queue, and checks its body and its flag redelivered.
func (l *amqpLine) message(queue, body string, redelivered bool) error {
	_, _, err := l.delivery(queue, body, redelivered)
	return err
}

// delivery is message, and returns what came.
func (l *amqpLine) delivery(queue, body string, redelivered bool) (*amqp.BasicDeliver, *amqp.Message, error) {
	got, msg, err := await(l, l.on, l.nextDelivery(queue, redelivered))
	if err == nil {
		err = l.isDelivery(got, msg, queue, body, redelivered)
	}
	return got, msg, err
}

func (l *amqpLine) nextDelivery(queue string, redelivered bool) *amqp.BasicDeliver {
	return &amqp.BasicDeliver{ConsumerTag: "judge", DeliveryTag: l.lastTag() + 1, Redelivered: redelivered, RoutingKey: queue}
}

// isDelivery checks the one that came last.
func (l *amqpLine) isDelivery(got *amqp.BasicDeliver, msg *amqp.Message, queue, body string, redelivered bool) (err error) {
	want, before := l.nextDelivery(queue, redelivered), l.tags[l.on]
	l.tags[l.on] = append(before, got.DeliveryTag)
	right := *got
	wrong := func(format string, args ...any) error {
		return l.beside(amqp.AppendMessage(nil, l.on, &right, &amqp.Message{Properties: msg.Properties, Body: []byte(body)}, l.frameMax), format, args...)
	}
	switch {
	case got.ConsumerTag != want.ConsumerTag || got.RoutingKey != queue:
		right.ConsumerTag, right.RoutingKey = want.ConsumerTag, queue
		err = wrong("basic.deliver is for the consumer %q and has the routing key %q, expected %q and %q", got.ConsumerTag, got.RoutingKey, want.ConsumerTag, queue)
	case got.Exchange != "":
		right.Exchange = ""
		err = wrong(`basic.deliver names the exchange %q, expected "": the default exchange has no name`, got.Exchange)
	case string(msg.Body) != body:
		err = wrong("the message has the body %s, expected %s", quoted(string(msg.Body)), quoted(body))
	case got.DeliveryTag == 0 || slices.Contains(before, got.DeliveryTag):
		right.DeliveryTag = want.DeliveryTag
		err = wrong("basic.deliver has the delivery-tag %d, expected %d: each delivery on a channel has its own, from 1 on, by which basic.ack names it", got.DeliveryTag, want.DeliveryTag)
	case redelivered && !got.Redelivered:
		right.Redelivered = true
		err = wrong("the message came again, and basic.deliver does not say that it is redelivered")
	case !redelivered && got.Redelivered:
		right.Redelivered = false
		err = wrong("the message's basic.deliver says that it is redelivered, and nobody has had it before")
	}
	return err
}

// oneOf waits for a delivery with one of these bodies, and checks no more of it.
func (l *amqpLine) oneOf(bodies ...string) (*amqp.BasicDeliver, *amqp.Message, error) {
	got, msg, err := await(l, l.on, &amqp.BasicDeliver{})
	if err == nil && !slices.Contains(bodies, string(msg.Body)) {
		err = l.fault(`%s came, expected "%s"`, quoted(string(msg.Body)), strings.Join(bodies, `" or "`))
	}
	return got, msg, err
}

// takes is message for one that may be marked as redelivered or not.
func (l *amqpLine) takes(queue, body string) error {
	got, msg, err := l.oneOf(body)
	if err != nil {
		return err
	}
	return l.isDelivery(got, msg, queue, body, got.Redelivered)
}

// again waits for messages that were given back, in any order, and for no others.
func (l *amqpLine) again(queue string, bodies ...string) error {
	for len(bodies) > 0 {
		got, msg, err := l.oneOf(bodies...)
		if err != nil {
			return err
		}
		if err := l.isDelivery(got, msg, queue, string(msg.Body), true); err != nil {
			return err
		}
		bodies = slices.DeleteFunc(bodies, func(body string) bool { return body == string(msg.Body) })
	}
	return noMore(l)
}

func (l *amqpLine) gets() bool {
	const basicDeliver = "\x00\x3c\x00\x3c" // its class and method
	return l.sees(basicDeliver)
}

// lastTag is that of the channel's last delivery; 0: there was none.
func (l *amqpLine) lastTag() uint64 {
	if tags := l.tags[l.on]; len(tags) > 0 {
		return tags[len(tags)-1]
	}
	return 0
}
