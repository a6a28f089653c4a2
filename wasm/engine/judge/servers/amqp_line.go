package servers

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"grapevine/protocols/amqp"
)

// amqpLine is a connection to an AMQP server.
type amqpLine struct {
	*talk
	reader     amqp.Reader
	fed        int // how much of what came the reader has
	channels   [otherChannel + 1]amqp.Assembler
	frameMax   int                        // as connection.tune-ok says
	tags       [otherChannel + 1][]uint64 // of each channel's deliveries
	on         uint16                     // the channel that publishes and consumes
	channelMax uint16                     // as connection.tune says; 0: any
	opened     uint16                     // the highest one
}

func (l *amqpLine) do(channel uint16, m amqp.Method) error {
	return l.say(amqp.AppendMethod(nil, channel, m))
}

// ask says a method and waits for its answer, of want's type.
func (l *amqpLine) ask(channel uint16, m, want amqp.Method) error {
	if err := l.do(channel, m); err != nil {
		return err
	}
	_, _, err := l.hear(channel, want)
	return err
}

func await[M amqp.Method](l *amqpLine, channel uint16, want M) (M, *amqp.Message, error) {
	got, msg, err := l.hear(channel, want)
	if err != nil {
		var none M
		return none, nil, err
	}
	return got.(M), msg, nil
}

// hear waits for a method of want's type, with the message that it may carry.
func (l *amqpLine) hear(channel uint16, want amqp.Method) (amqp.Method, *amqp.Message, error) {
	name := fmt.Sprintf("%v on channel %d", want.ID(), channel)
	for l.next(); ; {
		f, ok, err := l.reader.Next()
		if err != nil {
			return nil, nil, l.resized(l.fault("expected %s, and what came is no frame: %s", name, plain(err)))
		}
		if !ok {
			if l.fed == len(l.came) {
				if err := l.more(name); err != nil {
					return nil, nil, l.resized(err)
				}
			}
			if l.fed == 0 && l.came[0] == amqp.Header[0] {
				return nil, nil, l.fault("the server answers by a protocol header, as one does that heard a header it does not know; expected %s", name)
			}
			l.reader.Receive(l.came[l.fed:])
			l.fed = len(l.came)
			continue
		}
		if f.Type == amqp.HeartbeatFrame {
			continue
		}
		end := l.fed - l.reader.Waiting()
		if f.Channel > l.opened {
			l.whole(end)
			return nil, nil, l.fault("a frame came on channel %d, which nobody opened; expected %s", f.Channel, name)
		}
		if len(f.Payload) > l.frameMax-8 && channel != 0 {
			l.whole(end)
			return nil, nil, l.fault("a frame has %d bytes, expected at most %d, as connection.tune-ok said", len(f.Payload)+8, l.frameMax)
		}
		m, msg, err := l.channels[f.Channel].Next(f)
		if err != nil {
			l.whole(end)
			return nil, nil, l.fault("expected %s: %s", name, plain(err))
		}
		if m == nil { // its message is still to come
			continue
		}
		l.whole(end)
		if m.ID() != want.ID() || f.Channel != channel {
			return nil, nil, l.wrong(channel, want, "%v came on channel %d, expected %s%s", m.ID(), f.Channel, name, reason(m))
		}
		return m, msg, nil
	}
}

// resized tells of a wrong size if all that came is one frame with another one, or that
// the frame's last octet is wrong, and else returns the fault that was found.
func (l *amqpLine) resized(found error) error {
	const head, end = 7, 0xCE
	b := l.answer()
	if len(b) <= head {
		return found
	}
	size, real := int(binary.BigEndian.Uint32(b[3:])), len(b)-head-1
	if size < real && b[head+size] == end { // it is whole, and others follow
		return found
	}
	want := bytes.Clone(b)
	if last := b[len(b)-1]; last != end && size == real {
		want[len(b)-1] = end
		return l.misread(want, "a frame of %d bytes is followed by the octet %02X, expected CE, the frame-end", size, last)
	}
	binary.BigEndian.PutUint32(want[3:], uint32(real))
	one := amqp.Reader{MaxFrame: l.reader.MaxFrame}
	one.Receive(want)
	if _, ok, err := one.Next(); !ok || err != nil || size == real {
		return found
	}
	return l.misread(want, "a frame says that its payload has %d bytes, and it has %d: neither the 7 before it count nor the frame-end", size, real)
}

// reason is why the server has closed what it closed.
func reason(m amqp.Method) string {
	switch m := m.(type) {
	case *amqp.ChannelClose:
		return fmt.Sprintf("; it says %d, %s", m.ReplyCode, m.ReplyText)
	case *amqp.ConnectionClose:
		return fmt.Sprintf("; it says %d, %s", m.ReplyCode, m.ReplyText)
	}
	return ""
}

// wrong tells of the method that came last, beside what it should have been.
func (l *amqpLine) wrong(channel uint16, want amqp.Method, format string, args ...any) error {
	b := amqp.AppendMethod(nil, channel, want)
	if _, ok := want.(amqp.Carrier); ok {
		b = amqp.AppendMessage(nil, channel, want, &amqp.Message{}, l.frameMax)
	}
	return l.beside(b, format, args...)
}

// bye ends the connection in good order. A server may wait for the hang-up before it tidies up.
func (l *amqpLine) bye() error {
	err := l.ask(0, &amqp.ConnectionClose{Closing: amqp.Closing{ReplyCode: amqp.ReplySuccess, ReplyText: "bye"}}, &amqp.ConnectionCloseOk{})
	l.conn.Close()
	return err
}
