package servers

import (
	"encoding/binary"
	"slices"

	"grapevine/protocols/amqp"
)

// twoChannels is a connection whose first channel consumes teas and has got one, and whose second
// has a coffee. Neither is acknowledged. What the line does next goes by the second.
func (a *amqpServer) twoChannels(teas, coffees string, mixed bool) (*amqpLine, error) {
	l, err := a.declared(0, teas, coffees)
	if err != nil {
		return nil, err
	}
	if l.channelMax == 1 {
		return nil, lacking("connection.tune allows only one channel")
	}
	l.opened = otherChannel
	if err := l.ask(otherChannel, &amqp.ChannelOpen{}, &amqp.ChannelOpenOk{}); err != nil {
		return nil, when("a second channel is opened", err)
	}
	tea := amqp.AppendMessage(nil, ownChannel, &amqp.BasicPublish{RoutingKey: teas}, &amqp.Message{Body: []byte("a tea")}, l.frameMax)
	coffee := amqp.AppendMessage(nil, otherChannel, &amqp.BasicPublish{RoutingKey: coffees}, &amqp.Message{Body: []byte("a coffee")}, l.frameMax)
	both, situation := slices.Concat(tea, coffee), "two channels have published a message each"
	if mixed {
		both, situation = inTurns(tea, coffee), situation+", with their frames in turns"
	}
	if err := l.say(both); err != nil {
		return nil, err
	}
	for _, c := range []struct {
		channel     uint16
		queue, body string
	}{{ownChannel, teas, "a tea"}, {otherChannel, coffees, "a coffee"}} {
		l.on = c.channel
		if err = l.consume(c.queue); err == nil {
			err = l.message(c.queue, c.body, false)
		}
		if err != nil {
			return nil, when(situation, err)
		}
	}
	return l, nil
}

// inTurns takes a frame from each, again and again. They have equally many.
func inTurns(a, b []byte) (both []byte) {
	for ; len(a) > 0; a, b = b, a {
		size := 8 + binary.BigEndian.Uint32(a[3:])
		both, a = append(both, a[:size]...), a[size:]
	}
	return both
}

func (a *amqpServer) channels() error {
	// First one after the other, so that the fault tells whether it is the mixing that goes wrong.
	for _, mixed := range []bool{false, true} {
		if _, err := a.twoChannels(a.fresh(), a.fresh(), mixed); err != nil {
			return err
		}
	}
	return nil
}

func (a *amqpServer) channelClose() error {
	teas, coffees := a.fresh(), a.fresh()
	l, err := a.twoChannels(teas, coffees, false)
	if err != nil {
		return err
	}
	if err := l.acknowledge(); err != nil {
		return err
	}
	other, err := a.connect()
	if err != nil {
		return err
	}
	const second, third = "a second coffee", "a third coffee"
	if err = other.put(coffees, second); err == nil {
		err = l.message(coffees, second, false)
	}
	if err != nil {
		return when("channel 2 has acknowledged its message, and another was published", err)
	}
	if err := l.ask(ownChannel, &amqp.ChannelClose{Closing: amqp.Closing{ReplyCode: amqp.ReplySuccess, ReplyText: "bye"}}, &amqp.ChannelCloseOk{}); err != nil {
		return when("channel 2 has acknowledged one message and holds another, and channel 1 is closed", err)
	}
	if err = other.consume(teas); err == nil {
		err = other.message(teas, "a tea", true)
	}
	if err != nil {
		return when("channel 2 has acknowledged its first message, channel 1 was closed without doing so, and another client consumes from that one's queue", err)
	}
	if err = other.put(coffees, third); err == nil {
		err = a.following(l, func() error { return l.message(coffees, third, false) })
	}
	return when("channel 1 was closed, and channel 2 still consumes", err)
}
