package amqp

import (
	"cmp"
	"strings"

	"grapevine/protocols/machine"
)

// What a client makes of what the broker says.

// Receive takes bytes of the transport. They are the caller's again afterwards.
func (c *Client) Receive(now int64, b []byte) {
	if c.state == Ended || len(b) == 0 {
		return
	}
	c.pulse.Heard(now)
	c.in.Receive(b)
	for c.state != Ended {
		if c.state == Greeting && c.in.Waiting() > 0 && c.in.in[c.in.at] == Header[0] {
			c.finish(Errorf(NotImplemented, "the broker does not speak AMQP 0-9-1: it answers by a header of its own"))
			return
		}
		f, ok, err := c.in.Next()
		if err != nil {
			c.fail(now, err)
		}
		if !ok {
			return
		}
		if f.Type != HeartbeatFrame {
			c.frame(now, f)
		}
	}
}

func (c *Client) frame(now int64, f Frame) {
	if int(f.Channel) >= len(c.channels) {
		c.fail(now, Errorf(ChannelError, "channel %d is not open", f.Channel))
		return
	}
	m, msg, err := c.channels[f.Channel].Next(f)
	if err != nil {
		c.fail(now, err)
		return
	}
	if m == nil {
		return // a message is to come, or more of it
	}
	s, ok := stepFor(f.Channel, m)
	move := moves[c.state][s]
	if !ok || !move.ok {
		c.fail(now, Errorf(CommandInvalid, "%v came on channel %d to a client that is %v", m.ID(), f.Channel, c.state))
		return
	}
	if move.to != Ended { // finish goes there
		c.state = move.to
	}
	switch {
	case f.Channel == 0:
		c.hear(now, m)
	case s == getMethod && (c.state == Shut || c.state == Opening): // it belongs to the channel that was closed
	default:
		c.hearOnChannel(now, m, msg)
	}
}

// stepFor says what a method is for the table of states; ok is false if no broker
// says it there.
func stepFor(channel uint16, m Method) (s step, ok bool) {
	if channel == 0 {
		switch m.(type) {
		case *ConnectionStart:
			return getStart, true
		case *ConnectionTune:
			return getTune, true
		case *ConnectionOpenOk:
			return getEntered, true
		case *ConnectionBlocked, *ConnectionUnblocked:
			return getNotice, true
		case *ConnectionClose:
			return getClose, true
		case *ConnectionCloseOk:
			return getCloseOk, true
		}
		return 0, false
	}
	switch m.(type) {
	case *BasicDeliver, *BasicAck, *BasicNack, *BasicReturn, *BasicCancel, *BasicGetEmpty:
		return getMethod, true
	case *ChannelOpenOk:
		return getOpened, true
	case *ChannelClose:
		return getShut, true
	case *ChannelCloseOk:
		return 0, false
	}
	return getMethod, m.ID().Class() != connectionClass && strings.HasSuffix(m.ID().String(), "-ok")
}

// capabilities are what a broker may say to us.
var capabilities = Table{{"publisher_confirms", true}, {"basic.nack", true}, {"consumer_cancel_notify", true}, {"connection.blocked", true}, {"authentication_failure_close", true}}

func (c *Client) hear(now int64, m Method) {
	switch m := m.(type) {
	case *ConnectionStart:
		properties := Table{{"product", "Grapevine"}, {"capabilities", capabilities}}
		if c.config.Name != "" {
			properties = append(properties, Entry{"connection_name", c.config.Name})
		}
		c.say(now, 0, &ConnectionStartOk{ClientProperties: properties, Mechanism: "PLAIN", Locale: "en_US",
			Response: LongString("\x00" + c.config.User + "\x00" + c.config.Password)})
	case *ConnectionTune:
		c.tune(now, m)
	case *ConnectionOpenOk:
		c.pulse = c.agreed
		c.pulse.Begin(now)
		c.say(now, 1, &ChannelOpen{})
	case *ConnectionBlocked:
		c.blocked = true
		c.tell(Event{Kind: Blocked, Text: m.Reason})
	case *ConnectionUnblocked:
		c.blocked = false
		c.tell(Event{Kind: Unblocked})
	case *ConnectionClose:
		c.say(now, 0, &ConnectionCloseOk{})
		c.finish(&Error{Code: m.ReplyCode, Text: m.ReplyText})
	case *ConnectionCloseOk:
		c.finish(nil)
	}
}

// defaultFrameMax is for a broker that has no limit.
const defaultFrameMax = 128 << 10

// tune takes the broker's limits, and the shorter heartbeat.
func (c *Client) tune(now int64, offer *ConnectionTune) {
	answer := ConnectionTuneOk{*offer}
	answer.ChannelMax = 1
	if answer.FrameMax = cmp.Or(answer.FrameMax, defaultFrameMax); answer.FrameMax < MinFrameMax {
		c.fail(now, Errorf(NotAllowed, "the broker offers a frame-max of %d, expected %d at least", answer.FrameMax, MinFrameMax))
		return
	}
	if beat := c.config.HeartbeatSeconds; offer.Heartbeat == 0 || beat < offer.Heartbeat {
		answer.Heartbeat = beat
	}
	c.frameMax = int(answer.FrameMax)
	c.in.MaxFrame = c.frameMax
	micros := int64(answer.Heartbeat) * 1_000_000
	c.agreed = machine.Pulse{SendMicros: micros / 2, LostMicros: 2 * micros}
	c.say(now, 0, &answer)
	c.say(now, 0, &ConnectionOpen{VirtualHost: c.config.VirtualHost})
}

func (c *Client) hearOnChannel(now int64, m Method, msg *Message) {
	switch m := m.(type) {
	case *BasicDeliver:
		c.lastTag = c.oldTags + m.DeliveryTag
		c.tell(Event{Kind: Delivered, Again: m.Redelivered, Tag: c.lastTag, Consumer: m.ConsumerTag, Exchange: m.Exchange, Key: m.RoutingKey, Message: msg})
	case *BasicAck:
		c.settle(now, Confirmed, m.DeliveryTag, m.Multiple)
	case *BasicNack:
		c.settle(now, Refused, m.DeliveryTag, m.Multiple)
	case *BasicReturn:
		c.tell(Event{Kind: Returned, Seq: c.confirms.returned(m.Exchange, m.RoutingKey, msg), Code: m.ReplyCode, Text: m.ReplyText,
			Exchange: m.Exchange, Key: m.RoutingKey, Message: msg})
	case *BasicCancel:
		c.tell(Event{Kind: Cancelled, Consumer: m.ConsumerTag})
		if !m.NoWait {
			c.say(now, 1, &BasicCancelOk{BasicConsumeOk{m.ConsumerTag}})
		}
	case *ChannelOpenOk:
		c.oldTags = c.lastTag
		c.confirms.end()
		if c.state == Open {
			c.tell(Event{Kind: Opened})
		}
	case *ChannelClose:
		c.say(now, 1, &ChannelCloseOk{})
		c.tell(Event{Kind: Closed, Code: m.ReplyCode, By: ID(m.ByClass)<<16 | ID(m.ByNumber), Text: m.ReplyText})
	case *BasicGetOk:
		c.lastTag = c.oldTags + m.DeliveryTag
		m.DeliveryTag = c.lastTag
		c.tell(Event{Kind: Answered, Method: m, Message: msg})
	default:
		c.tell(Event{Kind: Answered, Method: m})
	}
}
