package rabbitmqtest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
)

// answer is a line of what a broker says: a method, or numbers of messages that it
// confirms or refuses.
type answer struct {
	channel uint16
	method  amqp.Method // nil: text is all
	text    string
	numbers []int
}

// last are answers that the real broker sends at any time between others.
func (a answer) last() bool {
	_, ok := a.method.(*amqp.BasicDeliver)
	return ok
}

// read writes down what a connection hears in answer to a line. want answers are
// known to come; while recording nobody knows, and spoken says that it was asked.
func (p *player) read(name string, want int, spoken bool) {
	c := p.conns[name]
	for !c.closed {
		wait := !p.record && c.heard() < want || p.record && spoken && len(c.answers) == 0
		if came := p.receive(name, c, wait); !came || !p.record && c.heard() >= want {
			break
		}
	}
	slices.SortStableFunc(c.answers, func(a, b answer) int {
		if a.channel != b.channel {
			return int(a.channel) - int(b.channel)
		}
		return btoi(a.last()) - btoi(b.last())
	})
	for _, a := range c.answers {
		from := name
		if a.channel > 0 {
			from += "." + strconv.Itoa(int(a.channel))
		}
		if len(a.numbers) > 0 {
			slices.Sort(a.numbers)
			a.text += " " + strings.Trim(fmt.Sprint(a.numbers), "[]")
		}
		p.out.WriteString(from + "< " + a.text + "\n")
	}
	if c.hungUp {
		p.out.WriteString(name + "< closed\n")
	}
	c.answers, c.hungUp = nil, false
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

// heard is how many things the answers tell.
func (c *conn) heard() (n int) {
	for _, a := range c.answers {
		n += max(1, len(a.numbers))
	}
	return n
}

// receive takes what has come on a connection, and returns whether anything did.
func (p *player) receive(name string, c *conn, wait bool) bool {
	b, closed := p.broker.Read(name, wait)
	c.in.Receive(b)
	if header, _ := c.in.Greeting(); header == amqp.Header {
		c.answers = append(c.answers, answer{text: "raw " + strconv.Quote(amqp.Header)})
	}
	for !c.closed {
		f, ok, err := c.in.Next()
		if !ok && err == nil {
			break
		}
		var m amqp.Method
		var msg *amqp.Message
		if err == nil && f.Type != amqp.HeartbeatFrame {
			m, msg, err = c.channel(f.Channel).in.Next(f)
		}
		if err != nil {
			c.answers = append(c.answers, answer{channel: f.Channel, text: err.Error()})
			closed = true
			break
		}
		if m != nil {
			p.hear(name, c, f.Channel, m, msg)
		}
	}
	if closed && !c.closed {
		c.closed, c.hungUp = true, true
	}
	return len(b) > 0
}

// hear takes an answer.
func (p *player) hear(name string, c *conn, number uint16, m amqp.Method, msg *amqp.Message) {
	ch := c.channel(number)
	if tag, multiple, word := confirm(m); word != "" {
		i := slices.IndexFunc(c.answers, func(a answer) bool { return a.channel == number && a.text == word })
		if i < 0 {
			i = len(c.answers)
			c.answers = append(c.answers, answer{channel: number, text: word})
		}
		ch.unsettled = slices.DeleteFunc(ch.unsettled, func(number int) bool {
			isIt := number == tag || multiple && (number < tag || tag == 0)
			if isIt {
				c.answers[i].numbers = append(c.answers[i].numbers, number)
			}
			return isIt
		})
		return
	}
	if _, isIt := m.(*amqp.ChannelOpenOk); isIt && ch.opening {
		ch.opening = false
		return
	}
	c.answers = append(c.answers, answer{channel: number, method: m, text: p.show(m, msg)})
	switch m.(type) {
	case *amqp.ChannelCloseOk:
		c.channels[number] = nil
	case *amqp.ChannelClose:
		if !c.byHand {
			c.channels[number] = nil
			p.broker.Write(name, amqp.AppendMethod(nil, number, &amqp.ChannelCloseOk{}))
		}
	case *amqp.ConnectionClose:
		if !c.byHand {
			c.closed = true
			p.broker.Write(name, amqp.AppendMethod(nil, 0, &amqp.ConnectionCloseOk{}))
			p.broker.Close(name)
		}
	}
}

// confirm takes a publisher's confirm apart; word is "" if it is none.
func confirm(m amqp.Method) (tag int, multiple bool, word string) {
	switch m := m.(type) {
	case *amqp.BasicAck:
		return int(m.DeliveryTag), m.Multiple, "confirms"
	case *amqp.BasicNack:
		return int(m.DeliveryTag), m.Multiple, "refuses"
	}
	return 0, false, ""
}

var (
	made = regexp.MustCompile(`"?amq\.(gen-|ctag-|rabbitmq\.reply-to\.)[\w./+=-]+"?`)
	when = regexp.MustCompile(`\btime=T:\d+`)
)

// show writes a method as the script does.
func (p *player) show(m amqp.Method, msg *amqp.Message) string {
	if start, ok := m.(*amqp.ConnectionStart); ok {
		// What else it says of itself differs with every broker.
		start.ServerProperties = amqp.Table{{Name: "capabilities", Value: start.ServerProperties.Get("capabilities")}}
	}
	text := m.ID().String() + format(m, "reply-text")
	if msg != nil {
		properties, err := amqp.ReadProperties(msg.Properties)
		if err != nil {
			text += " | " + err.Error()
		} else {
			text += " |" + format(&properties, "")
		}
		text = strings.TrimRight(text+" | "+shortened(string(msg.Body)), " ")
	}
	text = when.ReplaceAllString(text, "time=now")
	return made.ReplaceAllStringFunc(text, func(name string) string {
		name = strings.Trim(name, `"`)
		if known, ok := p.names[name]; ok {
			return known
		}
		kind := map[byte]byte{'g': 'Q', 'c': 'C', 'r': 'R'}[name[len("amq.")]]
		p.counts[kind]++
		short := string(kind) + strconv.Itoa(p.counts[kind])
		p.names[name], p.values[short] = short, name
		return short
	})
}

// value is what the script means by a name.
func (p *player) value(name string) string {
	if known, ok := p.values[name]; ok {
		return known
	}
	return name
}
